@echo off
rem Starts the command line with the Java of JAVA_HOME, or else that of the PATH; JAVA_OPTS is for its options.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
rem Most commands end before the second compiler has paid for itself, so that it waits longer than it would.
set "PATIENCE=-XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=20000 -XX:Tier4CompileThreshold=100000 -XX:Tier4BackEdgeThreshold=200000"
set "INLINING=-XX:MaxInlineLevel=5 -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000"
set "JAR=%~dp0..\lib\synod.jar"
if not exist "%JAR%" set "JAR=%~dp0..\synod.jar"
"%JAVA%" %PATIENCE% %INLINING% %JAVA_OPTS% -jar "%JAR%" %*
exit /b %ERRORLEVEL%

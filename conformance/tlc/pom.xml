<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod-conformance</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>synod-tlc</artifactId>
  <name>Synod :: Conformance :: TLC</name>
  <description>Runs SANY and TLC, and repairs the known faults of TLC.</description>
  <properties>
    <tests.forks>2</tests.forks>
  </properties>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-files</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-spec</artifactId></dependency>
    <dependency><groupId>${tla2tools.groupId}</groupId><artifactId>${tla2tools.artifactId}</artifactId></dependency>
    <!-- Puts the repairs of TLC's faults into its classes. -->
    <dependency><groupId>dev.synod</groupId><artifactId>synod-shaded</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Some repairs need the private parts of two packages of TLC. The jar has these classes as resources, because on a module path
             no two jars may have the same package. Repairs puts them beside TLC. -->
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>classes-in-packages-of-tlc</id>
            <phase>compile</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/META-INF/synod-tlc</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.build.outputDirectory}</directory>
                  <includes><include>tlc2/value/impl/*</include><include>tlc2/tool/liveness/*</include></includes>
                  <excludes><exclude>**/package-info.class</exclude></excludes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <excludes><exclude>tlc2/value/**</exclude><exclude>tlc2/tool/liveness/**</exclude></excludes>
            </configuration>
          </execution>
          <execution>
            <!-- Small specifications and a TLC that crashes, which the tests of synod-check use too. -->
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <excludes><exclude>tlc2/**</exclude><exclude>**/*Test.class</exclude><exclude>**/*Test$*.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- A newer TLC has these features itself, and the classes that add them to 2.18 do not compile against it. -->
      <id>upstream-tla2tools</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <excludes>
                <exclude>%regex[tlc2.tool.extension.(?!Launch).*]</exclude>
              </excludes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

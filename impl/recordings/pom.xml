<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod-impl</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>synod-recordings</artifactId>
  <name>Synod :: Recordings</name>
  <description>The base of the traces that each algorithm records.</description>
  <!-- What the tests of an algorithm say of the traces worth keeping; a module of its own, since it tampers with JSON. -->
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-runtime</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-files</artifactId></dependency>
  </dependencies>
</project>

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
  <artifactId>synod-engine</artifactId>
  <name>Synod :: Conformance :: Engine</name>
  <description>Compiles and evaluates TLA+ formulas, and enumerates the states of models.</description>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-spec</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-trace</artifactId></dependency>
    <!-- Reads the classes of users' Java operators before any of them is loaded. -->
    <dependency><groupId>dev.synod</groupId><artifactId>synod-shaded</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>

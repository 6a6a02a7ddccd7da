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
  <artifactId>synod-junit</artifactId>
  <name>Synod :: Conformance :: JUnit and jqwik</name>
  <description>Checks specifications, programs and planted mistakes in JUnit tests.</description>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-explorer</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-engine</artifactId></dependency>
    <!-- Whoever tests brings an engine: Jupiter, jqwik, or both. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-algorithms</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-algorithms</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

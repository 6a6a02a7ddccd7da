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
  <artifactId>synod-trace-reader</artifactId>
  <name>Synod :: Conformance :: Trace reader</name>
  <description>Reads traces and logs, and merges those of several processes.</description>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-files</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-trace</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-shaded</artifactId></dependency>
    <!-- 6 MB of native code, which cannot be relocated. The command line and the plugin bring it. -->
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>

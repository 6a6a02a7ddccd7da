<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.synod</groupId>
    <artifactId>synod</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>synod-specs</artifactId>
  <packaging>pom</packaging>
  <name>Synod :: Specifications</name>
  <description>The TLA+ specifications of distributed algorithms, with their models.</description>
  <properties>
    <synod.brief>true</synod.brief>
    <synod.failing>${models.failing}</synod.failing>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>dev.synod</groupId>
        <artifactId>synod-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- With the phase named here, Maven needs the plugin from verify on only, when the reactor has built it. -->
            <id>check-models</id>
            <phase>verify</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

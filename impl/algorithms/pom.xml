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
  <artifactId>synod-algorithms</artifactId>
  <name>Synod :: Algorithms</name>
  <description>Distributed algorithms as state machines, from logical clocks to PBFT.</description>
  <properties>
    <!-- The mutants and recordings among the tests are part of the command line. -->
    <tests.skipCompile>false</tests.skipCompile>
    <tests.forks>2</tests.forks>
  </properties>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-runtime</artifactId></dependency>
    <!-- Annotations only: what they generate needs nothing at run time. -->
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.google.auto.service</groupId><artifactId>auto-service-annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-recordings</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <!-- A listener measures what each algorithm's tests cost. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>com.github.ekryd.echo-maven-plugin</groupId>
        <artifactId>echo-maven-plugin</artifactId>
        <configuration><message>Compiled the algorithms.</message></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>io.soabase.record-builder</groupId>
              <artifactId>record-builder-processor</artifactId>
              <version>${record-builder.version}</version>
            </path>
            <path>
              <groupId>com.google.auto.service</groupId>
              <artifactId>auto-service</artifactId>
              <version>${auto-service.version}</version>
            </path>
          </annotationProcessorPaths>
          <compilerArgs combine.children="append">
            <!-- The builder of a state that is nested in its machine is named by the state alone. -->
            <arg>-AprefixEnclosingClassNames=false</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- The mutants live in the tests, for the kit's tests to use as well. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- For: mvn -q test-compile synod:audit -pl impl/algorithms -Dsynod.algorithm=NAME -->
      <id>one-algorithm</id>
      <activation><property><name>synod.algorithm</name></property></activation>
      <properties>
        <synod.specs>${maven.multiModuleProjectDirectory}/specs</synod.specs>
        <synod.traces>${maven.multiModuleProjectDirectory}/traces</synod.traces>
        <synod.work>${maven.multiModuleProjectDirectory}/specs/target/synod</synod.work>
        <synod.brief>true</synod.brief>
        <synod.quick>true</synod.quick>
      </properties>
    </profile>
  </profiles>
</project>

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
  <artifactId>synod-spec</artifactId>
  <name>Synod :: Conformance :: Specifications</name>
  <description>Reads TLA+ modules, configurations and manifests.</description>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-files</artifactId></dependency>
    <dependency><groupId>${tla2tools.groupId}</groupId><artifactId>${tla2tools.artifactId}</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes><include>LICENSE</include></includes>
      </resource>
      <resource>
        <!-- For tests that have no specification of their own; see RuleModules. -->
        <directory>${project.basedir}/../../specs/paxos</directory>
        <targetPath>dev/synod/spec/library</targetPath>
        <includes><include>any-*/*.tla</include></includes>
        <excludes><exclude>*/MC*</exclude><exclude>*/*_proof.tla</exclude></excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The validation by a JSON schema, which the tests of synod-check use too. -->
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes><include>**/PublishedSchema.class</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

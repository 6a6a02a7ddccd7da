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
  <artifactId>synod-course</artifactId>
  <name>Synod :: Conformance :: Coursework</name>
  <description>Coursework on distributed algorithms, and its judge.</description>
  <properties>
    <tests.forks>2</tests.forks>
  </properties>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-audit</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-web</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-prove</artifactId></dependency>
    <!-- Simulates the nodes of a submitted service. Its failures are those of opentest4j, which a test engine would bring. -->
    <dependency><groupId>dev.synod</groupId><artifactId>synod-junit</artifactId></dependency>
    <dependency><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId><version>1.3.0</version></dependency>
    <dependency><groupId>org.pitest</groupId><artifactId>pitest</artifactId></dependency>
    <!-- Reads the classes of a submission before they run. -->
    <dependency><groupId>dev.synod</groupId><artifactId>synod-shaded</artifactId></dependency>
    <!-- Reads tables of points that a spreadsheet saved. -->
    <!-- Makes a page of a handout. -->
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-explore</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-web</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- What students get of each lab, and nothing else. -->
        <directory>labs</directory>
        <targetPath>dev/synod/course/labs</targetPath>
        <includes>
          <include>*/lab.json</include>
          <include>*/handout.md</include>
          <include>*/withdrawn.txt</include>
          <include>*/starter/**</include>
        </includes>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>teachers</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/teachers</outputDirectory>
              <resources>
                <resource>
                  <directory>labs</directory>
                  <targetPath>dev/synod/course/labs</targetPath>
                </resource>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <targetPath>META-INF</targetPath>
                  <includes>
                    <include>LICENSE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Solutions, seeds and mistakes: a jar of its own, which only teachers need. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>teachers</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>teachers</classifier>
              <classesDirectory>${project.build.directory}/teachers</classesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>synod-explore</artifactId>
  <name>Synod :: Conformance :: Explorer, audit and benchmarks</name>
  <description>Has no classes. Depends on the three modules into which the released synod-explore was divided.</description>
  <dependencies>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-explorer</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-audit</artifactId></dependency>
    <dependency><groupId>dev.synod</groupId><artifactId>synod-bench</artifactId></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- Maven Central requires a Javadoc jar beside every jar. -->
      <id>central</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>no-javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>src/main/about</classesDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

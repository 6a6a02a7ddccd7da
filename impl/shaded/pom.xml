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
  <artifactId>synod-shaded</artifactId>
  <name>Synod :: Shaded libraries</name>
  <description>Copies of libraries in the package synod.shaded, where a project's own versions cannot replace them. Internal to Synod.</description>
  <dependencies>
    <!-- They are optional, so that no other module and no user's project gets the originals. -->
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><optional>true</optional></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><optional>true</optional></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId><optional>true</optional></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>bundled</id><phase>generate-test-resources</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>generate-resources</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <skip>false</skip>
              <outputFile>${project.build.directory}/relocated.zip</outputFile>
              <artifactSet>
                <excludes><exclude>dev.synod:*</exclude></excludes>
              </artifactSet>
              <relocations>
                <relocation><pattern>org.apache.commons</pattern><shadedPattern>synod.shaded.commons</shadedPattern></relocation>
                <relocation><pattern>org.tukaani.xz</pattern><shadedPattern>synod.shaded.xz</shadedPattern></relocation>
                <relocation><pattern>org.objectweb.asm</pattern><shadedPattern>synod.shaded.asm</shadedPattern></relocation>
                <!-- Jackson 3 shares its annotations with Jackson 2, and fails with the older ones that Spring Boot 3 imposes. -->
                <relocation><pattern>com.fasterxml.jackson</pattern><shadedPattern>synod.shaded.jackson</shadedPattern></relocation>
                <relocation><pattern>tools.jackson</pattern><shadedPattern>synod.shaded.jackson</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <!-- THIRD-PARTY.txt has the licences and notices. -->
                    <exclude>META-INF/**</exclude>
                    <exclude>module-info.class</exclude>
                    <!-- Pack200 and phonetic codes, which are large and which nothing calls. -->
                    <exclude>org/apache/commons/compress/harmony/**</exclude>
                    <exclude>org/apache/commons/codec/language/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The other modules compile against the relocated classes, also in a build that makes no jars. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>unpack</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <unzip src="${project.build.directory}/relocated.zip" dest="${project.build.outputDirectory}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Javadoc refuses a module without a class of its own, and Maven Central requires the jar. It gets the list of libraries. -->
      <id>release</id>
      <properties>
        <maven.javadoc.skip>true</maven.javadoc.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>documentation</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <includes><include>META-INF/**</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dsim</groupId>
    <artifactId>dsim</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>sim-core</artifactId>
  <name>sim-core</name>
  <description>The simulator: actors, wires, network, faults, checks, traces, and the live host.</description>

  <dependencies>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <proc>full</proc>
              <!-- The one processor is JMH's; it claims no annotation of JUnit. -->
              <compilerArgs combine.self="override">
                <arg>-Xlint:all,-processing</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!--
            Package dsim.testkit, for the tests of the other modules. Not of type test-jar: exec:java resolves the test
            scope, and at phase compile, with no test class compiled, Maven finds a module's test-jar nowhere, but an
            artifact of type jar in the module's classes. Made as early as test-compile, so that every later phase has it.
          -->
          <execution>
            <id>testkit</id>
            <phase>test-compile</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>testkit</classifier>
              <classesDirectory>${project.build.testOutputDirectory}</classesDirectory>
              <includes>
                <include>dsim/testkit/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -q -Pbench test-compile: runs the benchmarks among the tests; -Dbench="regex and other options of JMH". -->
    <profile>
      <id>bench</id>
      <properties>
        <bench>.*</bench>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <!-- A process of its own: JMH starts others with its class path, which inside Maven is Maven's. -->
              <execution>
                <id>bench</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-classpath %classpath org.openjdk.jmh.Main ${bench} -rf json -rff "${project.build.directory}/jmh.json"</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

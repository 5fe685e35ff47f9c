<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dsim</groupId>
    <artifactId>dsim</artifactId>
    <version>0.24.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>browser</artifactId>
  <name>browser</name>
  <description>Compiles the simulator for browsers, adds it to the jars, and packs the release. Built by the profile "dist" only.</description>

  <properties>
    <teavm.version>0.16.0</teavm.version>
    <selenium.version>4.55.0</selenium.version>
    <scenarios>${project.basedir}/..</scenarios>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dsim</groupId>
      <artifactId>sim-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dsim</groupId>
      <artifactId>reports</artifactId>
    </dependency>
    <dependency>
      <groupId>dsim</groupId>
      <artifactId>scenarios</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dsim</groupId>
      <artifactId>scenarios</artifactId>
      <version>${project.version}</version>
      <classifier>testkit</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dsim</groupId>
      <artifactId>sim-core</artifactId>
      <classifier>testkit</classifier>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>${selenium.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- This plugin comes first, so that Maven keeps the order of the others when a profile of the parent names one of them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <workingDirectory>${scenarios}</workingDirectory>
          <!-- BrowserIT takes longest, so it starts first. -->
          <runOrder>alphabetical</runOrder>
        </configuration>
        <executions>
          <!-- The tests need the compiled simulator and the archive. -->
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
          <!-- The tests of the module "scenarios" that have more to check now. -->
          <execution>
            <id>scenarios</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <testClassesDirectory>${scenarios}/target/test-classes</testClassesDirectory>
              <includes combine.self="override">
                <include>**/DocsTest.java</include>
                <include>**/PackagedJarsIT.java</include>
              </includes>
              <groups>dist</groups>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Both jars of the module "scenarios" once more, with the classes of this one and the compiled simulator. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <includes>
              <include>dsim:browser</include>
            </includes>
          </artifactSet>
          <filters>
            <filter>
              <artifact>dsim:browser</artifact>
              <excludes>
                <exclude>META-INF/**</exclude>
              </excludes>
            </filter>
          </filters>
        </configuration>
        <executions>
          <execution>
            <id>executable</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/dsim.jar</outputFile>
              <extraJars>
                <extraJar>${scenarios}/target/dsim.jar</extraJar>
              </extraJars>
            </configuration>
          </execution>
          <execution>
            <id>library</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/dsim-library.jar</outputFile>
              <extraJars>
                <extraJar>${scenarios}/target/dsim-library.jar</extraJar>
              </extraJars>
              <relocations>
                <relocation>
                  <pattern>org.bouncycastle.</pattern>
                  <shadedPattern>dsim.shaded.org.bouncycastle.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.objectweb.</pattern>
                  <shadedPattern>dsim.shaded.org.objectweb.</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- PageCompiler keeps its last result while the classes that TeaVM has read stay the same. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.teavm</groupId>
            <artifactId>teavm-tooling</artifactId>
            <version>${teavm.version}</version>
          </dependency>
          <dependency>
            <groupId>org.teavm</groupId>
            <artifactId>teavm-classlib</artifactId>
            <version>${teavm.version}</version>
          </dependency>
          <dependency>
            <groupId>org.teavm</groupId>
            <artifactId>teavm-jso-impl</artifactId>
            <version>${teavm.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>simulator-for-browsers</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="dsim.scenarios.browser.compiler.PageCompiler" fork="true" maxmemory="3g" failonerror="true">
                  <jvmarg line="${optimize.hottest}"/>
                  <jvmarg line="-XX:+UseSerialGC -Xms1g -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages"/>
                  <jvmarg value="-XX:MetaspaceSize=256m"/>
                  <classpath>
                    <path refid="maven.compile.classpath"/>
                    <path refid="maven.plugin.classpath"/>
                  </classpath>
                  <arg value="${project.build.outputDirectory}"/>
                  <arg value="${project.build.directory}/browser"/>
                  <arg value="dsim."/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>replace-jars</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <move todir="${scenarios}/target">
                  <fileset dir="${project.build.directory}" includes="dsim.jar,dsim-library.jar"/>
                </move>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>release</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/release.xml</descriptor>
              </descriptors>
              <outputDirectory>${scenarios}/target</outputDirectory>
              <finalName>dsim-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

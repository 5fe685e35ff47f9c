<?xml version="1.0" encoding="UTF-8"?>
<!-- The licences and notices of all that dsim bundles. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <fileSets>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}/scenarios/src/main/release</directory>
      <outputDirectory/>
    </fileSet>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}/algorithms/src/main/resources/dsim/algorithms/bitcoin/protocol/peer</directory>
      <outputDirectory>notices/bitcoin-blocks</outputDirectory>
      <includes>
        <include>*.txt</include>
      </includes>
    </fileSet>
  </fileSets>
  <dependencySets>
    <!-- The licences and notices that the bundled libraries bring along. -->
    <dependencySet>
      <useProjectArtifact>false</useProjectArtifact>
      <outputDirectory>notices/${artifact.artifactId}-${artifact.version}</outputDirectory>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>META-INF/*LICENSE*</include>
          <include>META-INF/*NOTICE*</include>
        </includes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</component>

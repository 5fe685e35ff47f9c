<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>notices</id>
  <formats>
    <format>jar</format>
  </formats>
  <baseDirectory>META-INF/dsim</baseDirectory>
  <componentDescriptors>
    <componentDescriptor>src/main/assembly/credits.xml</componentDescriptor>
  </componentDescriptors>
</assembly>

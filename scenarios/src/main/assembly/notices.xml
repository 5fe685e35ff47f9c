<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>notices</id>
  <formats>
    <!-- A jar would bring a manifest, which overlaps with another manifest in the shaded jars. -->
    <format>zip</format>
  </formats>
  <baseDirectory>META-INF/dsim</baseDirectory>
  <componentDescriptors>
    <componentDescriptor>src/main/assembly/credits.xml</componentDescriptor>
  </componentDescriptors>
</assembly>

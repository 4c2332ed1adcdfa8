<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>hpi</id>
  <formats>
    <format>war</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <files>
    <file>
      <source>${project.build.directory}/plugin/${project.build.finalName}-plugin.jar</source>
      <outputDirectory>WEB-INF/lib</outputDirectory>
      <destName>${project.artifactId}.jar</destName>
    </file>
    <file>
      <source>${project.build.directory}/plugin/licenses.xml</source>
      <outputDirectory>WEB-INF</outputDirectory>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>src/main/webapp</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
  </fileSets>
  <dependencySets>
    <!-- Only what no API plugin of Jenkins offers -->
    <dependencySet>
      <outputDirectory>WEB-INF/lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <useTransitiveDependencies>false</useTransitiveDependencies>
      <includes>
        <include>com.j2html:j2html</include>
        <include>org.dmfs:lib-recur</include>
        <include>org.dmfs:rfc5545-datetime</include>
        <include>org.dmfs:jems2</include>
        <include>org.sonarsource.sonarqube:sonar-ws</include>
        <include>com.google.protobuf:protobuf-java</include>
        <include>io.airlift:aircompressor</include>
      </includes>
    </dependencySet>
  </dependencySets>
</assembly>

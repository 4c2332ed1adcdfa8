<?xml version="1.0" encoding="UTF-8"?>
<l:dependencies xmlns:l="licenses" artifactId="grey-release" groupId="io.jenkins.plugins" version="${project.version}">
  <l:dependency artifactId="grey-release" groupId="io.jenkins.plugins" name="Grey Release" version="${project.version}">
    <l:license name="MIT License" url="https://opensource.org/licenses/MIT"/>
  </l:dependency>
  <l:dependency artifactId="j2html" groupId="com.j2html" name="j2html" version="${j2html.version}">
    <l:license name="Apache License, Version 2.0" url="https://www.apache.org/licenses/LICENSE-2.0"/>
  </l:dependency>
  <l:dependency artifactId="lib-recur" groupId="org.dmfs" name="lib-recur" version="${lib-recur.version}">
    <l:license name="Apache License, Version 2.0" url="https://www.apache.org/licenses/LICENSE-2.0"/>
  </l:dependency>
  <l:dependency artifactId="rfc5545-datetime" groupId="org.dmfs" name="rfc5545-datetime" version="0.3">
    <l:license name="Apache License, Version 2.0" url="https://www.apache.org/licenses/LICENSE-2.0"/>
  </l:dependency>
  <l:dependency artifactId="jems2" groupId="org.dmfs" name="jems2" version="2.23.1">
    <l:license name="Apache License, Version 2.0" url="https://www.apache.org/licenses/LICENSE-2.0"/>
  </l:dependency>
  <l:dependency artifactId="aircompressor" groupId="io.airlift" name="aircompressor" version="${aircompressor.version}">
    <l:license name="Apache License, Version 2.0" url="https://www.apache.org/licenses/LICENSE-2.0"/>
  </l:dependency>
  <l:dependency artifactId="sonar-ws" groupId="org.sonarsource.sonarqube" name="SonarQube client" version="${sonar-ws.version}">
    <l:license name="GNU LGPL 3" url="https://www.gnu.org/licenses/lgpl.txt"/>
  </l:dependency>
  <l:dependency artifactId="protobuf-java" groupId="com.google.protobuf" name="Protocol Buffers" version="${protobuf.version}">
    <l:license name="BSD-3-Clause" url="https://opensource.org/licenses/BSD-3-Clause"/>
  </l:dependency>
</l:dependencies>

version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/extension]
    schedule:
      interval: monthly
    ignore:
      # Jenkins and its plugins supply these libraries. Update them with jenkins.version and plugin.dependencies.
      - dependency-name: com.fasterxml.jackson*
      - dependency-name: com.github.spotbugs:spotbugs-annotations
      - dependency-name: com.google.guava:*
      - dependency-name: com.squareup.okhttp3:*
      - dependency-name: com.thoughtworks.xstream:*
      - dependency-name: commons-codec:*
      - dependency-name: commons-io:*
      - dependency-name: io.fabric8:*
      - dependency-name: jakarta.*
      - dependency-name: net.java.sezpoz:*
      - dependency-name: org.apache.commons:*
      - dependency-name: org.codehaus.groovy:*
      - dependency-name: org.jvnet.localizer:*
      - dependency-name: org.springframework.security:*
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly

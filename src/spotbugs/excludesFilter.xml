<?xml version="1.0" encoding="UTF-8"?>
<!-- What SpotBugs reports and what is right all the same. Jenkins' parent POM takes this file by its name. -->
<FindBugsFilter>
  <!-- Generated from src/main/openapi, never edited -->
  <Match>
    <Package name="~io\.jenkins\.plugins\.greyrelease\.(harbor|jira)\.api.*"/>
  </Match>
  <!-- Where Kubernetes mounts the ServiceAccount of every pod -->
  <Match>
    <Class name="io.jenkins.plugins.greyrelease.kube.client.ClusterLogin$ServiceAccount"/>
    <Bug pattern="DMI_HARDCODED_ABSOLUTE_FILENAME"/>
  </Match>
  <!-- It has all constants of its enum -->
  <Match>
    <Class name="io.jenkins.plugins.greyrelease.release.fleet.FleetTracker"/>
    <Method name="reached"/>
    <Bug pattern="SF_SWITCH_NO_DEFAULT"/>
  </Match>
</FindBugsFilter>

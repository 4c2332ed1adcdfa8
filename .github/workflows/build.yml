name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    name: ${{ matrix.pom }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # jenkins-pom.xml builds the plugin from Jenkins' repository and runs the harness tests
        pom: [pom.xml, jenkins-pom.xml]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
          cache-dependency-path: ${{ matrix.pom }}
      - run: mvn -B -ntp -f ${{ matrix.pom }} verify

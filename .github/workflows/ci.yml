name: CI

on: [push, pull_request]

permissions:
  contents: read

jobs:
  all-checks:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: .ci/run

  readme-commands:
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    defaults:
      run:
        working-directory: with space
    steps:
      - uses: actions/checkout@v5
        with: {path: with space}
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -q
      - run: mvn -B verify

  first-command:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: mvn -q
      - run: mvn -q -DskipTests package
      - if: runner.os == 'macOS'
        run: scenarios/target/dsim run bully-leader-crash
      - if: runner.os == 'Windows'
        name: Run the launcher with a quoted JAVA_HOME
        shell: cmd
        run: |
          set JAVA_HOME="%JAVA_HOME%"
          scenarios\target\dsim.cmd run bully-leader-crash

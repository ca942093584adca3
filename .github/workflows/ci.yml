name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # This job hasn't run on GitHub yet.
  check:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - run: npm ci
      - run: npm run check

  # .ci/run has the list of checks and their prerequisites. This job hasn't run on GitHub yet.
  check-all:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      # Ubuntu's AppArmor policy blocks the user namespaces that bubblewrap needs.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # The script installs the prerequisites as root, and then tests as another user.
      - run: sudo env "PATH=$PATH" .ci/run

  # The test suite has never run on these platforms, and these commands have only run under Wine.
  # Remove continue-on-error once the job has passed.
  smoke:
    name: Smoke test on ${{ matrix.os }} (unverified)
    runs-on: ${{ matrix.os }}
    continue-on-error: true
    timeout-minutes: 10
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: node dist/workbench.js grade 1.1 --file solutions/1-naive-broadcast/1-basic-broadcast/solution.ts
      - run: node dist/workbench.js fanout --nodes 25 --target 0.99 --rounds 5
      - run: node dist/workbench.js hint 1.1

# The build bundles devDependencies into dist/, where a user's own `npm audit` can't see them.
name: Audit

on:
  schedule:
    - cron: "17 6 * * 1"
  pull_request:
    paths: [package.json, package-lock.json]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm audit --package-lock-only --include=dev

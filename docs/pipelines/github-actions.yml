# Grades a class in eight parallel jobs and uploads the report as an artifact. Save this in .github/workflows/ in a
# private repository that depends on the workbench and has the class export in submissions/. Put a random number of 12
# digits in a secret named GRADING_SEED, and change it for each assignment. Each run starts a new report. See ../teaching.md.
name: Grade the class
on:
  workflow_dispatch:
    inputs:
      tasks:
        description: Tasks to grade, separated by spaces
        required: true
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
        with:
          # Don't leave the token on disk, where a submission might read it.
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap
      # Ubuntu forbids the user namespaces that bubblewrap needs.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Grade one shard
        env:
          TASKS: ${{ inputs.tasks }}
          SEED: ${{ secrets.GRADING_SEED }}
          PART: ${{ matrix.part }}
        run: |
          # shellcheck disable=SC2086 # TASKS is a list.
          npx workbench class submissions --task $TASKS --seed "$SEED" \
            --shard "$PART/8" --report "out/$PART"
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.part }}
          path: out
  report:
    needs: grade
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          path: out
          pattern: part-*
          merge-multiple: true
      - run: npx workbench class merge out/* --report report
      - uses: actions/upload-artifact@v7
        with:
          name: report
          path: report

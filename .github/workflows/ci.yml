# Runs the checks and tests of .ci/run as parallel jobs. tools/tests/workflows.test.ts checks that the jobs leave none out.
name: CI

on:
  push:
    branches: [main]
  # No path filter, because a required check that never starts would block the pull request.
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  tests:
    name: ${{ matrix.args }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        args:
          - types format lint
          - build "unit tests" --shard 1/3
          - build "unit tests" --shard 2/3
          - build "unit tests" --shard 3/3
          - build journeys --shard 1/3
          - build journeys --shard 2/3
          - build journeys --shard 3/3
          - build scripts
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test --silent -- --tier ci ${{ matrix.args }}

  # The one check for a branch rule to require. It must also run after a failure, because GitHub counts a skipped job as passed.
  test:
    needs: tests
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.tests.result }}

# Runs the checks and tests of .ci/run. A change to the folder `course` alone needs none: pages.yml validates the course.
name: CI

on:
  push:
    branches: [main]
    paths-ignore: ['course/**']
  pull_request:
    paths-ignore: ['course/**']
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 20 # The oldest supported version.
          cache: npm
      - run: bash .ci/run

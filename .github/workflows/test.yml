name: test
on:
  push:
  pull_request:
  schedule:
    - cron: '0 4 * * 1'

permissions:
  contents: read

jobs:
  linux:
    runs-on: ${{ matrix.runner }}
    container: node:${{ matrix.node }}-bookworm
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-latest]
        node: [20, 22, 24, 26]
        include:
          - runner: ubuntu-24.04-arm
            node: 24
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the long tests read earlier releases
      # The files belong to the runner's user, and the tests ignore git's global configuration.
      - run: git config --system safe.directory '*'
      - run: .ci/run ${{ github.event_name == 'schedule' && 'release' || '' }}

  # As a learner has it: without root, ZooKeeper or libfaketime, so some tests are skipped.
  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: brew install etcd # conda-forge has no build for Apple silicon
      - run: npm test

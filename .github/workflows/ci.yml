# Forgejo also reads this file, if a runner has the label ubuntu-latest. The images are Debian's, and run as root.
name: CI
on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        stages: [e2e, 'checks,unit,sim']
    container: { image: 'node:26-bookworm', options: --init --shm-size=2g }
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run --only ${{ matrix.stages }} ${{ startsWith(github.ref, 'refs/tags/') && '--release' || '' }}

  quick:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        image: ['26-bookworm', latest]
    container: { image: 'node:${{ matrix.image }}', options: --init --shm-size=2g }
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - run: npm test

  release:
    if: startsWith(github.ref, 'refs/tags/')
    needs: [gate, quick]
    runs-on: ubuntu-latest
    container: node:26-bookworm
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - run: npm pack
      - uses: softprops/action-gh-release@v3
        with:
          files: flotilla-*.tgz
          fail_on_unmatched_files: true

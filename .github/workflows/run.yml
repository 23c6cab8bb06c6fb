# Runs the gate, or one part of the full run. The other workflows call it.
name: Run

on:
  workflow_call:
    inputs:
      part:
        description: A part of the full run. Without one, the gate runs.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # `.ci/run` installs Debian's packages, as root. Its tests of networks create namespaces.
    container:
      image: node:20-bookworm
      options: --init --privileged --shm-size 1g
    steps:
      - uses: actions/checkout@v4
        with:
          # The last release is built from the history.
          fetch-depth: 0
      - name: Let git read the checkout, which belongs to another user
        run: git config --global --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/run ${PART:+--full "$PART"}
        env:
          PART: ${{ inputs.part }}

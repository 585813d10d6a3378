# Runs the README's commands on another system. Tests that need Linux, or a tool that the runner lacks, report a skip.
name: Portability

on:
  workflow_call:
    inputs:
      system:
        description: The label of the runner
        type: string
        required: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ${{ inputs.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        run: |
          rustup toolchain install 1.95 --profile minimal
          rustup default 1.95
      # The build that `cargo xtask serve` serves.
      - run: cargo xtask site
      - run: cargo test --workspace --no-fail-fast

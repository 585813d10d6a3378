name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        description: Run the three slow jobs for a release instead of the default run
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(inputs.full && '["native", "web", "release"]' || '["default"]') }}
    runs-on: ubuntu-24.04
    # The drill needs Debian 12's packages, and the privilege to create namespaces.
    container:
      image: rust:1.95-bookworm
      options: --privileged --init
    timeout-minutes: ${{ inputs.full && 120 || 90 }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # PowerShell, shellcheck and actionlint are installed with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run ${{ inputs.full && format('--full {0}', matrix.job) || '' }}

  # A release calls these itself, so that a failure holds back only the files of that system.
  portability:
    if: ${{ !inputs.full }}
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    uses: ./.github/workflows/portability.yml
    with:
      system: ${{ matrix.system }}

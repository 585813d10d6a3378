# Builds some files of a release, and uploads them as an artifact.
name: Release files

on:
  workflow_call:
    inputs:
      name:
        description: The name of the artifact
        type: string
        required: true
      options:
        description: The options of `cargo xtask release`
        type: string
        required: true
      system:
        description: The label of the runner
        type: string
        default: ubuntu-24.04
      container:
        description: An image with Rust, or nothing to build on the runner. The default is what `.ci/run --full release` tests.
        type: string
        default: rust:1.95-bookworm

permissions:
  contents: read

jobs:
  build:
    runs-on: ${{ inputs.system }}
    container: ${{ inputs.container }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        if: inputs.container == ''
        run: |
          rustup toolchain install 1.95 --profile minimal
          rustup default 1.95
      - name: Check that the tag matches the version
        run: |
          if ! grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml has another version."
            exit 1
          fi
      - run: cargo xtask release ${{ inputs.options }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}
          path: target/assets/${{ github.ref_name }}
          if-no-files-found: error

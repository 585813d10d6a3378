# Tests a tagged commit, then drafts a release with the CLI for three systems, the npm package and the web app.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      full: true

  build:
    needs: test
    strategy:
      matrix:
        include:
          # The system and the targets that `.ci/run --full` tests.
          - system: ubuntu-24.04
            container: rust:1.95-bookworm
            options: --target x86_64-unknown-linux-musl --target x86_64-pc-windows-gnu
          - system: macos-15
            container: ''
            options: --cli-only
    runs-on: ${{ matrix.system }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        if: matrix.container == ''
        run: |
          rustup toolchain install 1.95 --profile minimal
          rustup default 1.95
      - name: Check that the tag matches the version
        run: |
          if ! grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml has another version."
            exit 1
          fi
      - run: cargo xtask release ${{ matrix.options }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.system }}
          path: target/assets/${{ github.ref_name }}
          if-no-files-found: error

  release:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: builds
      - name: Merge and verify the checksums
        run: |
          mkdir assets
          cat builds/*/SHA256SUMS > assets/SHA256SUMS
          mv builds/*/headroom* assets
          cd assets
          sha256sum --check --strict SHA256SUMS
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" assets/* --draft --verify-tag \
            --title "Headroom ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

# Tests a tagged commit, then drafts a release with the CLI and the npm package attached.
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

  release:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install Rust
        run: |
          rustup toolchain install 1.95 --profile minimal
          rustup default 1.95
      - run: cargo xtask cli
      - name: Check that the tag matches the version
        run: |
          version=$(target/native/headroom --version)
          if [[ "$version" != "headroom ${GITHUB_REF_NAME#v}" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the CLI reports $version."
            exit 1
          fi
      - run: cargo xtask npm
      - name: Pack the CLI and the npm package
        run: |
          mkdir target/assets
          tar -czf "target/assets/headroom-$GITHUB_REF_NAME-x86_64-linux.tar.gz" \
            LICENSE-APACHE LICENSE-MIT -C target/native headroom
          npm pack ./target/npm/headroom --pack-destination target/assets
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/assets/* --draft --verify-tag \
            --title "Headroom ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

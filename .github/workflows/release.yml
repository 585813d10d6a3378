# Tests a tagged commit, then drafts a release with the web app, the npm package and the CLI for Linux. The CLIs for
# Windows and macOS are added to it, each only if the tests pass on its own system.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  GH_REPO: ${{ github.repository }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      full: true

  test-windows:
    uses: ./.github/workflows/portability.yml
    with:
      system: windows-2025

  test-macos:
    uses: ./.github/workflows/portability.yml
    with:
      system: macos-15

  linux:
    needs: test
    uses: ./.github/workflows/release-files.yml
    with:
      name: linux
      options: --target x86_64-unknown-linux-musl

  windows:
    needs: [test, test-windows]
    uses: ./.github/workflows/release-files.yml
    with:
      name: windows
      options: --target x86_64-pc-windows-gnu --cli-only

  macos:
    needs: [test, test-macos]
    uses: ./.github/workflows/release-files.yml
    with:
      name: macos
      options: --cli-only
      system: macos-15
      container: ''

  draft:
    needs: linux
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: linux
      - run: sha256sum --check --strict SHA256SUMS
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" headroom* SHA256SUMS --draft --verify-tag \
            --title "Headroom ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."

  add-other-systems:
    needs: [draft, windows, macos]
    if: >-
      !cancelled() && needs.draft.result == 'success'
      && (needs.windows.result == 'success' || needs.macos.result == 'success')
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
          cp builds/*/headroom* assets
          cd assets
          sha256sum --check --strict SHA256SUMS
      - name: Add the files to the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          rm -r builds/linux
          gh release upload "$GITHUB_REF_NAME" builds/*/headroom* assets/SHA256SUMS --clobber

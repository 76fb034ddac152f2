# Builds and tests the installers for a version tag, and attaches them to a draft release. See docs/desktop-internals.md.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash

jobs:
  tag:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - name: Check the tag against the version
        run: npm run -s check:release -- tag "$GITHUB_REF_NAME" > notes.md
      - uses: actions/upload-artifact@v4
        with:
          name: notes
          path: notes.md

  build:
    needs: tag
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      WITH_DISPLAY: ${{ matrix.os == 'ubuntu-latest' && 'xvfb-run -a' || '' }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: ./.github/actions/test-tools
      # Before the tests, because it fetches the Electron that they then run on.
      - name: Build installers
        # A missing secret arrives as an empty string, which electron-builder would take for a certificate's path.
        run: |
          [ -n "$CSC_LINK" ] || unset CSC_LINK
          [ -n "$WIN_CSC_LINK" ] || unset WIN_CSC_LINK
          npm run dist -- installers
        env:
          QUORUM_UPDATE_FEED: ${{ vars.QUORUM_UPDATE_FEED }}
          QUORUM_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
          QUORUM_MAINTAINER: ${{ vars.QUORUM_MAINTAINER }}
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.CSC_LINK || '' }}
          CSC_KEY_PASSWORD: ${{ secrets.CSC_KEY_PASSWORD }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
          WIN_CSC_LINK: ${{ secrets.WIN_CSC_LINK }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WIN_CSC_KEY_PASSWORD }}
      - name: Start the packed app
        run: $WITH_DISPLAY npm run check:release -- start
      - name: Run the tests
        run: $WITH_DISPLAY npm test
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          path: |
            dist/package/[qQ]uorum*
            dist/package/latest*.yml
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          merge-multiple: true
      - run: |
          mv notes.md "$RUNNER_TEMP"
          gh release create "$GITHUB_REF_NAME" --draft --notes-file "$RUNNER_TEMP/notes.md" --repo "$GITHUB_REPOSITORY" ./*
        env:
          GH_TOKEN: ${{ github.token }}

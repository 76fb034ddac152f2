# Runs every test that a push does not, and the random tests with many cases. See docs/contributing.md.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: nightly
defaults:
  run:
    shell: bash

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: slow
            command: npm run test:slow
          - name: release
            command: npm run test:release
          - name: nightly
            command: npm run test:nightly
          - name: network
            command: npm run test:net
          # Each night has another seed, which a failure prints.
          - name: random
            command: |
              export QUORUM_SEED=$((GITHUB_RUN_NUMBER * 1000))
              status=0
              QUORUM_MERGES=20000 npm test -- merge/random typists/random corrections/rule || status=1
              QUORUM_MEETINGS=100 npm test -- merge/undo merge/conflicts merge/large-deletions times-add-up || status=1
              QUORUM_LEAKS=60 npm test -- convergence/leaks || status=1
              QUORUM_QUARTERS=30 npm test -- convergence/quarter || status=1
              QUORUM_TEXTS=300 npm test -- doc/texts doc/restore-version readable-gfm || status=1
              QUORUM_CLIPBOARDS=100 npm test -- pasted-as-seen || status=1
              QUORUM_PDF_TEXTS=30 npm test -- pdf-samples || status=1
              exit $status
    runs-on: ubuntu-latest
    # The tests install their programs as root on Debian, and the network lab makes namespaces and devices.
    container:
      image: node:24-bookworm
      options: --privileged --init --shm-size=2g
    timeout-minutes: 300
    env:
      QUORUM_PAYLOADS: 1000
    steps:
      - uses: actions/checkout@v5
        with:
          # One test builds the last release from the history.
          fetch-depth: 0
      - name: Trust the checkout, and allow user namespaces
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          [ ! -e "$setting" ] || echo 0 > "$setting"
      # It fetches veraPDF, and the Electron that the shell's tests run on.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ${{ matrix.command }}
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: results-${{ matrix.name }}
          path: |
            dist/test-times
            dist/test-failures
          if-no-files-found: ignore

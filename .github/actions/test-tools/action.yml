name: Test tools
description: Installs what `npm test` needs besides the runner's Chrome.
runs:
  using: composite
  steps:
    - name: Install poppler, and allow Electron's sandbox
      if: runner.os == 'Linux'
      shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y poppler-utils xvfb
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
    - name: Install poppler
      if: runner.os == 'macOS'
      shell: bash
      run: brew install poppler
    - name: Install poppler
      if: runner.os == 'Windows'
      shell: bash
      run: |
        "$CONDA/Scripts/conda" create -y -p "$RUNNER_TEMP/poppler" --override-channels -c conda-forge poppler
        echo "$RUNNER_TEMP/poppler/Library/bin" >> "$GITHUB_PATH"

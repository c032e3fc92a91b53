name: All tests

on:
  schedule:
    - cron: "17 3 * * 1" # on Mondays
  workflow_dispatch: # before a release

permissions:
  contents: read

jobs:
  test-all:
    name: make test-all
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the tests of pickles run earlier releases
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - name: Install pdflatex
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends texlive-latex-recommended
      # The runner comes with Chromium. If either program were missing, its tests would be skipped silently.
      - name: Check Chromium and pdflatex
        run: chromium --version && pdflatex --version && kpsewhich booktabs.sty
      - run: make test-all PYTHON=python

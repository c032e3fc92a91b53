# Read the Docs builds the same site as `make docs`.
version: 2
build:
  os: ubuntu-24.04
  tools:
    python: "3.15"
  jobs:
    install:
      - python -m pip install --constraint constraints.txt . --group docs
    build:
      html:
        - python -m sphinx -W --keep-going -c docs -d build/doctrees . "$READTHEDOCS_OUTPUT/html"

# The commands of the README. `.ci/run` adds the tests that need root.
name: Tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
          cache: pip
          cache-dependency-path: requirements*.txt
      - name: make run
        run: |
          make run &
          trap 'kill %1' EXIT
          curl --fail --silent --show-error --location --output /dev/null \
            --retry 120 --retry-delay 5 --retry-connrefused http://127.0.0.1:8000/
      - run: make test
      - run: make lint

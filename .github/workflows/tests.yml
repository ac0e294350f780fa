name: Tests
on:
  pull_request:
  # pages.yml calls this workflow for each push to main.
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # With CI set, the tests fail without the published manifests, which are not in the repository.
      CI: ""
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests/compatibility reads the previous release
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: make lint test integration
  newest:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.x"
          check-latest: true
      - run: make newest NEWEST=python3

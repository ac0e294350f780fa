# Runs the exercise's public checks after each push. It has not run on GitHub.
# It needs the k8slab wheel (k8slab-VERSION-py3-none-any.whl) beside README.md.
name: Check
on:
  push:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: python -m pip install "$(ls ./k8slab-*.whl)[grading]"
      - run: k8slab check

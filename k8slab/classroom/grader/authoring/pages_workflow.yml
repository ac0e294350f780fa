# Publishes this course as a browser site with GitHub Pages. It passes actionlint, but has not run on GitHub.
# 1. Commit the k8slab wheel (k8slab-VERSION-py3-none-any.whl) beside course.yaml.
# 2. In the repository's settings, set the source of Pages to "GitHub Actions".
# The site has no solutions or hidden checks, but this repository has: keep it private.
name: Publish the site
on:
  push:
    branches: [main]
  workflow_dispatch:
concurrency: pages
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - run: python -m pip install "$(ls ./k8slab-*.whl)[grading]"
      - run: k8slab site "$RUNNER_TEMP/site" --course .
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v5

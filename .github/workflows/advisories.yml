# New advisories appear without any change to the code, so this runs on a schedule.
name: Advisories

on:
  schedule:
    - cron: "43 6 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny
      - run: make advisories
      # Only the packages that reach users' browsers.
      - if: ${{ !cancelled() }}
        run: npm audit --prefix web --omit=dev

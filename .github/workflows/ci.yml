name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 7 * * *"

permissions:
  contents: read

env:
  NODE: 20
  RUST: "1.95"

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ env.NODE }}
      - run: rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt && rustup default "$RUST"
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-nextest
      # Lets scripts/setup.sh install PostgreSQL and RabbitMQ without root.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: ${{ runner.temp }}/deskbell
          key: check-${{ env.RUST }}-${{ hashFiles('Cargo.lock', 'scripts/setup.sh') }}
          restore-keys: check-${{ env.RUST }}-
      - run: .ci/run "$SUITE"
        env:
          # The full suite runs nightly and before a release.
          SUITE: ${{ (github.event_name == 'schedule' || startsWith(github.ref, 'refs/tags/v')) && 'test-all' || 'test' }}
          CI_CACHE: ${{ runner.temp }}/deskbell

  package:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: check
    runs-on: ubuntu-24.04
    # Build on Debian 12, because the build host's glibc sets the minimum supported version.
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # The container user doesn't own the clone, and the build runs git to detect a release.
      - run: git config --global --add safe.directory "$PWD"
      - name: The tag is the version
        run: |
          grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml ||
            { echo "$GITHUB_REF_NAME is not the version in Cargo.toml: change that, commit and tag again"; exit 1; }
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ env.NODE }}
      - run: make package
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: target/package

  image:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: |
          : "${REGISTRY:?set this variable of the repository to the host of the container registry of GitHub}"
          image=$REGISTRY/${GITHUB_REPOSITORY,,}
          docker build --file deploy/Dockerfile --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" .
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push --all-tags "$image"
        env:
          REGISTRY: ${{ vars.REGISTRY }}
          TOKEN: ${{ github.token }}

  release:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: package
      - run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

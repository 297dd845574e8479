name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 7 * * *"

permissions:
  contents: read

env:
  NODE: 26
  RUST: "1.100"
  REGISTRY: ${{ vars.REGISTRY || 'ghcr.io' }}
  # For a tag such as v1.1.0-rc.1.
  IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}

jobs:
  check:
    runs-on: ubuntu-24.04
    # The full suite alone takes 90 minutes on two cores, and a cold cache adds the build.
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ env.NODE }}
      - run: rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt && rustup default "$RUST"
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-nextest
      # Lets scripts/setup.sh install PostgreSQL and RabbitMQ without root.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          path: ${{ runner.temp }}/deskbell
          key: check-${{ env.RUST }}-${{ hashFiles('Cargo.lock', 'scripts/setup.sh') }}
          restore-keys: check-${{ env.RUST }}-
      # The full-disk tests mount a small file system in a user namespace.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb xauth
      - run: .ci/run "$SUITE"
        env:
          # The full suite runs nightly and before a release.
          SUITE: ${{ (github.event_name == 'schedule' || startsWith(github.ref, 'refs/tags/v')) && 'test-all' || 'test' }}
          CI_CACHE: ${{ runner.temp }}/deskbell

  # Otherwise a release would be the first time that the image is compiled.
  nightly-image:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --file deploy/Dockerfile --target deskbell --tag deskbell:local .
      - run: docker run --rm deskbell:local --version

  package:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: check
    strategy:
      matrix:
        arch: [amd64, arm64]
    runs-on: ${{ matrix.arch == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    # Build on Debian 12, because the build host's glibc sets the minimum supported version.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # The container user doesn't own the clone, and the build runs git to detect a release.
      - run: git config --global --add safe.directory "$PWD"
      - name: The tag is the version
        run: |
          grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml ||
            { echo "$GITHUB_REF_NAME is not the version in Cargo.toml: change that, commit and tag again"; exit 1; }
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ env.NODE }}
      - run: make package
      - uses: actions/upload-artifact@v7
        with:
          name: package-${{ matrix.arch }}
          path: target/package/deskbell*

  image:
    needs: package
    strategy:
      matrix:
        arch: [amd64, arm64]
    runs-on: ${{ matrix.arch == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 90
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # conda-forge has no SeaweedFS for arm64, so the off-site test is skipped there.
      - if: matrix.arch == 'amd64'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: matrix.arch == 'amd64'
        run: micromamba create --yes --prefix "$PWD/target/seaweedfs" --override-channels --channel conda-forge seaweedfs
      - run: make test-compose
      - name: Push the tested image
        run: |
          image=$REGISTRY/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}-$ARCH
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker tag deskbell:local "$image"
          docker push "$image"
        env:
          ARCH: ${{ matrix.arch }}
          TOKEN: ${{ github.token }}

  release:
    needs: image
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - name: Tag the image for both architectures
        run: |
          image=$REGISTRY/${GITHUB_REPOSITORY,,} version=${GITHUB_REF_NAME#v}
          tags=(--tag "$image:$version")
          if [ "$IS_PRERELEASE" = false ]; then tags+=(--tag "$image:latest"); fi
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx imagetools create "${tags[@]}" "$image:$version-amd64" "$image:$version-arm64"
      - uses: actions/download-artifact@v8
        with:
          pattern: package-*
          merge-multiple: true
      - run: |
          sha256sum deskbell* >SHA256SUMS
          gh release view "$GITHUB_REF_NAME" ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$IS_PRERELEASE"
          gh release upload "$GITHUB_REF_NAME" --clobber ./*

#!/usr/bin/env bash
# Tests the native app against a real server, under both platform presets. `all` also checks the native builds.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/test-build.sh
bin_dir=$(realpath --canonicalize-missing "${CARGO_TARGET_DIR:-target}/debug")

scripts/web.sh
build_tests

cd mobile
if ! cmp --silent package-lock.json node_modules/.installed; then
  npm ci --prefer-offline --no-progress
  cp package-lock.json node_modules/.installed
fi

export DESKBELL_HARNESS=$bin_dir/deskbell-harness EXPO_OFFLINE=1 EXPO_NO_TELEMETRY=1
npm run lint
npm test -- --cacheDirectory "$bin_dir/../jest"
if [ "${1:-}" = all ]; then npm run test:builds; fi

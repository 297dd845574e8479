#!/usr/bin/env bash
# Tests the native app against a real server, under both platform presets. `all` also checks the native builds.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/test-build.sh
bin_dir=$(realpath --canonicalize-missing "${CARGO_TARGET_DIR:-target}/debug")

# Before switching Node.js, because the rest of the project supports an older version.
scripts/web.sh
build_tests

if ! node --eval 'process.exit(+(parseInt(process.versions.node) < 24))'; then
  if ! command -v micromamba >/dev/null; then echo "The app's tests need Node.js 24, or micromamba to install it." >&2; exit 1; fi
  node=${XDG_CACHE_HOME:-$HOME/.cache}/deskbell-node-24
  [ -x "$node/bin/node" ] || micromamba create --yes --quiet --prefix "$node" --override-channels --channel conda-forge nodejs=24
  PATH=$node/bin:$PATH
fi

cd mobile
if ! cmp --silent package-lock.json node_modules/.installed; then
  npm ci --prefer-offline --no-progress
  cp package-lock.json node_modules/.installed
fi

export DESKBELL_HARNESS=$bin_dir/deskbell-harness EXPO_OFFLINE=1 EXPO_NO_TELEMETRY=1
npm run lint
npm test -- --cacheDirectory "$bin_dir/../jest"
if [ "${1:-}" = all ]; then npm run test:builds; fi

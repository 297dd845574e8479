#!/usr/bin/env bash
# Runs a test suite against dedicated servers: `quick` (make test) or `all` (make test-all).
# test-rust.sh selects the quick suite's Rust tests, and the @quick tag selects its browser tests.
set -euo pipefail
cd "$(dirname "$0")/.."

case ${1:-} in
  quick | all) ;;
  *) echo "usage: $0 quick|all" >&2; exit 2 ;;
esac
export DESKBELL_TEST_SUITE=$1
. scripts/timed-steps.sh
. scripts/test-build.sh

if ! command -v npm >/dev/null; then
  if [ -n "${CI:-}" ]; then echo "The web tests need Node.js and npm." >&2; exit 1; fi
  echo "Node.js isn't installed, so the web tests are skipped."
fi

part packages scripts/setup.sh || finish
part web scripts/web.sh || finish
part build build_tests || finish
# Tests create and delete about a thousand databases, which is cheaper in memory. Containers often have too little of it.
if [ -z "${TMPDIR:-}" ] && [ -w /dev/shm ] && [ "$(df --output=avail --block-size=1G /dev/shm | tail -n 1)" -ge 6 ]; then
  export TMPDIR=/dev/shm
fi
part rust "$with_servers" scripts/test-rust.sh || true
if [ "$DESKBELL_TEST_SUITE" = all ]; then DESKBELL_IS_BUILT=1 part fuzz "$with_servers" scripts/fuzz.sh || true; fi
if command -v npm >/dev/null; then
  part web-units npm run units --prefix web || true
  part browsers scripts/test-web.sh || true
  if [ "$DESKBELL_TEST_SUITE" = all ]; then part mobile scripts/test-mobile.sh all || true; fi
fi
finish

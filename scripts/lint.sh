#!/usr/bin/env bash
# Runs every linter and type checker, except the native app's (see test-mobile.sh).
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/timed-steps.sh

part web scripts/web.sh || finish
part rules make --no-print-directory rules || true
part clippy cargo clippy --workspace --all-targets --features deskbell-fuzz/targets --quiet -- -D warnings || true
part deploy scripts/lint-deployment.sh || true
if command -v npm >/dev/null; then
  web_part web-lint npm run lint --prefix web || true
  part baseline sh -c 'npm ci --prefix bench/baseline --silent && npm run lint --prefix bench/baseline' || true
fi
finish

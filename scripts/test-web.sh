#!/usr/bin/env bash
# Tests the widget and admin panel in Chromium, against both mock servers and the binaries built by `make test`.
# Arguments are passed to Playwright.
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/web.sh
bin_dir=${CARGO_TARGET_DIR:-target}/debug
DESKBELL_HARNESS=$(realpath "$bin_dir/deskbell-harness")
export DESKBELL_HARNESS
"$bin_dir/with-servers" npm run e2e --prefix web -- "$@"

#!/usr/bin/env bash
# Tests widget and panel in Chromium, on fake servers and on the real ones, whose programs `make test` has built. Arguments go
# to Playwright.
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/web.sh
programs=${CARGO_TARGET_DIR:-target}/debug
DESKBELL_STAGE=$(realpath "$programs/deskbell-stage")
export DESKBELL_STAGE
"$programs/with-servers" npm run e2e --prefix web -- "$@"

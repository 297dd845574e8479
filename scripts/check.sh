#!/usr/bin/env bash
# Runs the unit tests, which need no servers or browser.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/timed-steps.sh

# `--lib` overrides the store's `test = false`.
part units cargo test --quiet --workspace --exclude deskbell-store --lib || true
if command -v npm >/dev/null; then
  part web scripts/web.sh && web_part web-units npm run units --prefix web || true
fi
finish

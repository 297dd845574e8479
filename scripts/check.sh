#!/usr/bin/env bash
# Fast checks to run after every change. Needs no servers or browser.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/timed-steps.sh

part lint make --no-print-directory lint || true
part units cargo test --quiet --workspace --lib || true
if command -v npm >/dev/null; then
  part web scripts/web.sh && web_part web-units npm run units --prefix web || true
fi
finish

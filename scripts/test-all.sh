#!/usr/bin/env bash
# Everything that must pass, on servers of its own.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/parts.sh

if ! command -v npm >/dev/null; then
  if [ -n "${CI:-}" ]; then echo "node and npm are needed for the tests in browsers" >&2; exit 1; fi
  echo "node is not installed: the tests in browsers are left out"
fi
if cargo nextest --version >/dev/null 2>&1; then
  # Half of what the tests do is waiting for servers.
  runner=(cargo nextest run --no-fail-fast --test-threads $((3 * $(nproc))))
else
  runner=(cargo test --no-fail-fast)
fi
with_servers=${CARGO_TARGET_DIR:-target}/debug/with-servers
# Clippy compiles while it looks, so that nothing has to be built a second time.
export RUSTC_WORKSPACE_WRAPPER=clippy-driver CLIPPY_ARGS=-Dwarnings

part packages scripts/setup.sh || finish
part web scripts/web.sh || finish
part rules make --no-print-directory rules || true
part build cargo build --quiet --lib --bins --tests --examples --workspace || finish
part rust "$with_servers" "${runner[@]}" --workspace || true
DESKBELL_IS_BUILT=1 part fuzz "$with_servers" scripts/fuzz.sh || true
if command -v npm >/dev/null; then
  part stories scripts/test-web.sh --project=embedded --project=services || true
  web_part units npm run units --prefix web
  web_part browsers npm run e2e --prefix web -- --project=widget --project=panel
fi
finish

#!/usr/bin/env bash
# Runs the Rust tests of the suite in DESKBELL_TEST_SUITE. Expects the servers from `with-servers`.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! cargo nextest --version >/dev/null 2>&1; then
  echo "Without cargo-nextest, every Rust test runs, which is much slower. To install it: cargo install --locked cargo-nextest"
  exec cargo test --no-fail-fast
fi

# Tests spend about half of their time waiting for servers.
threads=$((2 * $(nproc)))
export NEXTEST_TEST_THREADS=$threads
if [ "$DESKBELL_TEST_SUITE" = all ]; then exec cargo nextest run --no-fail-fast; fi

# A push shouldn't fail by chance, so only `make test-all` draws new cases for property tests.
export PROPTEST_RNG_SEED=${PROPTEST_RNG_SEED:-1}

# nextest starts a process for each test, and loading phone number patterns and keywords costs more than most tests do.
# So the unit, store, and API tests share one process per binary, and with it the limit on open files.
export RUST_TEST_THREADS=$((threads < 8 ? threads : 8))
shared() { timeout --foreground --verbose 15m cargo test --quiet --no-fail-fast "$@"; }
status=0

# These API tests read process-wide state: metrics and proxy warnings.
isolated=(live::disconnects:: live::handshake::)
filter='not (kind(lib) | binary(contract) | binary(api))'
for module in "${isolated[@]}"; do filter+=" | test($module)"; done

# `--lib` overrides `test = false`.
shared --lib --workspace --exclude deskbell-store --exclude deskbell || status=1
shared --test contract || status=1
shared --test api -- --skip=on_sqlite:: "${isolated[@]/#/--skip=}" || status=1
DESKBELL_SIM_SEEDS=${DESKBELL_SIM_SEEDS:-25} cargo nextest run --no-fail-fast --profile quick -E "$filter" || status=1
exit $status

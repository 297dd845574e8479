#!/usr/bin/env bash
# Benchmarks release builds of the services against dedicated PostgreSQL and RabbitMQ servers.
# SEED_STACK=folder also benchmarks a copy of that stack, in alternating runs. Arguments are passed to the benchmark
# runner (see --help).
set -euo pipefail
cd "$(dirname "$0")/.."

cargo build --release --bin chat-api --bin sms-notifier --bin admin-api --bin deskbell-bench --bin websocket-echo --bin deskbell \
  --package deskbell --package deskbell-chat-api --package deskbell-sms-notifier --package deskbell-admin-api --package deskbell-bench

peer=()
if [ -n "${SEED_STACK:-}" ]; then
  command -v npm >/dev/null || { echo "SEED_STACK requires Node.js and npm." >&2; exit 1; }
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  cp -R "$SEED_STACK/peer" "$copy/peer"
  npm ci --prefix "$copy/peer" --no-audit --no-fund --silent
  peer=(--seed-peer "$copy/peer")
fi

target/release/deskbell-bench "${peer[@]}" "$@"

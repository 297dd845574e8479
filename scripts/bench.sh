#!/usr/bin/env bash
# Benchmarks Deskbell and the Node.js baseline against dedicated PostgreSQL and RabbitMQ servers. Arguments are passed to
# the benchmark runner (see --help). Set PROFILE=profiling for a faster build that keeps symbols.
set -euo pipefail
cd "$(dirname "$0")/.."

command -v npm >/dev/null || { echo "The benchmarks need Node.js and npm." >&2; exit 1; }
profile=${PROFILE:-release}
scripts/web.sh >&2
npm ci --prefix bench/baseline --silent
cargo build --profile "$profile" --bins \
  --package deskbell --package deskbell-chat-api --package deskbell-sms-notifier --package deskbell-admin-api --package deskbell-bench

"${CARGO_TARGET_DIR:-target}/$profile/deskbell-bench" "$@"

#!/usr/bin/env bash
# Runs selected tests against dedicated PostgreSQL and RabbitMQ servers. Arguments are passed to the test runner.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/test-build.sh

if cargo nextest --version >/dev/null 2>&1; then runner=(cargo nextest run --no-fail-fast); else runner=(cargo test --no-fail-fast); fi
build_tests
"$with_servers" "${runner[@]}" --workspace "$@"

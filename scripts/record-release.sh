#!/usr/bin/env bash
# Snapshots this release's databases, attachments, export, and APIs in tests/releases/VERSION for compatibility tests.
set -euo pipefail
cd "$(dirname "$0")/.."
[ $# -eq 1 ] || { echo "Usage: scripts/record-release.sh VERSION (for example, 0.2.0)" >&2; exit 2; }

if [ -z "${DESKBELL_TEST_POSTGRES_URL:-}" ]; then
  scripts/setup.sh
  cargo build --quiet --workspace --bins
  exec target/debug/with-servers scripts/record-release.sh "$1"
fi
PATH=$PWD/target/debug:$PWD/target/servers/bin:$PATH
release=$PWD/tests/releases/$1
export DESKBELL__FILES__STORE=$release/files
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

admin() { # admin PATH CURL_OPTIONS…
  curl --silent --show-error --fail --noproxy '*' "http://localhost:8081/api/v1/$1" "${@:2}"
}

seed_demo_data() { # seed_demo_data DATABASE_URL
  (cd "$work" && DATABASE_URL=$1 deskbell migrate >/dev/null)
  DEMO_DATABASE_URL=$1 scripts/demo.sh >"$work/log" 2>&1 &
  local demo=$!
  until grep --quiet 'the demo is ready' "$work/log"; do
    kill -0 $demo || { cat "$work/log" >&2; exit 1; }
    sleep 1
  done
  scripts/send-photo.sh http://localhost:8080 'Here is a photo of the leak.'
  admin session --cookie-jar "$work/cookies" --header 'Content-Type: application/json' --data "@$release/login.json"
  admin export/everything --cookie "$work/cookies" --output "$release/everything.jsonl"
  kill $demo
  wait $demo || true
}

mkdir -p "$release"
echo '{"email": "owner@brighthomes.example", "password": "demo-password"}' >"$release/login.json"
seed_demo_data "sqlite://$work/deskbell.sqlite"
(cd "$work" && DATABASE_URL=sqlite://deskbell.sqlite deskbell backup copy.sqlite && mv copy.sqlite "$release/deskbell.sqlite")
seed_demo_data "$DESKBELL_TEST_POSTGRES_URL"
# Older versions of psql and PostgreSQL reject these lines.
pg_dump --no-owner --no-privileges "$DESKBELL_TEST_POSTGRES_URL" |
  grep --invert-match --extended-regexp '^(\\(un)?restrict |SET transaction_timeout)' >"$release/postgres.sql"
cp web/api-client/openapi/*.json "$release"
# Compressed, so that searches of the repository skip them.
gzip --best --no-name --force "$release"/{*-api.json,everything.jsonl,postgres.sql}

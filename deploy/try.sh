#!/usr/bin/env bash
# Tests docker-compose.yml in a temporary Compose project, with the Twilio simulator. See docs/docker-compose.md.
#
#   deploy/try.sh                uses existing images
#   deploy/try.sh --build        builds the images first
#   deploy/try.sh -k restore     runs only the tests that match
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "${1:-}" = --build ]; then
  docker compose --env-file deploy/demo.env --profile demo build
  shift
fi
exec python3 -B -m unittest discover --start-directory tests/compose --verbose --failfast --catch "$@"

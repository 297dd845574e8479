#!/usr/bin/env bash
# Generates .env for docker-compose.yml, with three subdomains of your domain and random passwords.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "$1" >&2; exit 1; }

# Accept a URL pasted from a browser.
domain=$(tr '[:upper:]' '[:lower:]' <<<"${1:-}" | sed -E 's|^https?://||; s|^www\.||; s|\.?/?$||')
[[ $# -eq 1 && $domain =~ ^[a-z0-9-]+(\.[a-z0-9-]+)*$ && $domain != -* && $domain == *[a-z]* ]] ||
  fail "Usage: deploy/make-env.sh example.com (for an internationalized domain, use its xn-- form)"
[ ! -e .env ] || fail ".env already exists, and the database may be using its passwords. Edit it, or move it and try again."

umask 077
while IFS= read -r line; do
  case $line in
    POSTGRES_*PASSWORD= | RABBITMQ_*PASSWORD=) echo "$line$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')" ;;
    *) echo "${line//example.com/$domain}" ;;
  esac
done <deploy/compose.env.example >.env

echo "Wrote .env. Point chat.$domain, desk.$domain, and sms.$domain to this machine,"
echo "then fill in OWNER_PHONE_NUMBER and the three TWILIO_ settings, and run deploy/up.sh."

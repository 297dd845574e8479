#!/usr/bin/env bash
# Writes the .env for docker-compose.yml: three host names below one domain, and new passwords.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "$1" >&2; exit 1; }

# As it may be pasted from a browser.
domain=$(tr '[:upper:]' '[:lower:]' <<<"${1:-}" | sed -E 's|^https?://||; s|^www\.||; s|\.?/?$||')
[[ $# -eq 1 && $domain =~ ^[a-z0-9-]+(\.[a-z0-9-]+)*$ && $domain != -* && $domain == *[a-z]* ]] ||
  fail "Name your domain, in ASCII letters (xn--… for others): deploy/make-env.sh example.com"
[ ! -e .env ] || fail ".env exists, and the database may know its passwords: edit it, or move it away first"

umask 077
while IFS= read -r line; do
  case $line in
    POSTGRES_*PASSWORD= | RABBITMQ_*PASSWORD=) echo "$line$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')" ;;
    *) echo "${line//example.com/$domain}" ;;
  esac
done <deploy/compose.env.example >.env

echo "Wrote .env. Point chat.$domain, desk.$domain and sms.$domain at this machine,"
echo "and fill in OWNER_PHONE_NUMBER and Twilio's three fields."

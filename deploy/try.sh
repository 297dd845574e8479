#!/usr/bin/env bash
# Smoke test for docker-compose.yml. Starts two replicas of each service, sends a chat, and waits for the text in the
# Twilio simulator. Then kills one replica of each service and repeats the check. Cleans up on exit.
#
#   deploy/try.sh             uses existing images
#   deploy/try.sh --build     builds the images first
set -euo pipefail
cd "$(dirname "$0")/.."

compose=(docker compose)
docker compose version >/dev/null 2>&1 || compose=(docker-compose)
compose+=(--project-name deskbell-try --env-file deploy/demo.env --profile demo)
services=(chat-api admin-api sms-notifier)
ca_cert=$(mktemp)

clean_up() {
  trap - EXIT INT TERM
  "${compose[@]}" down --volumes --timeout 30
  rm -f "$ca_cert"
}
trap clean_up EXIT INT TERM

retry_for() { # retry_for SECONDS ERROR COMMAND…: retries until the command succeeds
  local deadline=$((SECONDS + $1)) error=$2
  shift 2
  until "$@"; do
    if [ $SECONDS -ge $deadline ]; then
      "${compose[@]}" ps
      "${compose[@]}" logs --tail 20
      echo "failed: $error" >&2
      return 1
    fi
    sleep 0.2
  done
}

has_ca_cert() { "${compose[@]}" exec -T caddy cat /data/caddy/pki/authorities/local/root.crt >"$ca_cert" 2>/dev/null; }
request() { curl --silent --fail --max-time 10 --cacert "$ca_cert" --resolve '*:443:127.0.0.1' "$@"; }
responds() { request --output /dev/null "$1"; }
sent() { curl --silent http://127.0.0.1:8090/control/messages | grep -c -- "$1" >/dev/null; }
containers() { docker ps --quiet --filter label=com.docker.compose.project=deskbell-try --filter "label=com.docker.compose.service=$1"; }

chat() { # chat NAME: starts a chat and waits for the text to the owner
  local started
  started=$(date +%s%3N)
  request --output /dev/null --header 'Content-Type: application/json' https://chat.localhost/api/v1/conversations \
    --data "{\"client_message_id\":\"$(cat /proc/sys/kernel/random/uuid)\",\"name\":\"$1\",\"body\":\"Hello, can you come today?\"}"
  echo "$1: chat accepted after $(($(date +%s%3N) - started)) ms"
  retry_for 30 "no text received about $1" sent "$1"
  echo "$1: text received after $(($(date +%s%3N) - started)) ms"
}

"${compose[@]}" up --detach "$@" --scale chat-api=2 --scale admin-api=2 --scale sms-notifier=2
retry_for 120 "Caddy didn't issue certificates" has_ca_cert
for address in https://chat.localhost/healthz https://desk.localhost/healthz; do
  retry_for 120 "$address isn't responding" responds "$address"
done

chat Ada
docker stats --no-stream --format 'table {{.Name}}\t{{.MemUsage}}\t{{.CPUPerc}}'

for service in "${services[@]}"; do
  docker kill "$(containers "$service" | head -n 1)" >/dev/null
  echo "Killed one of $(($(containers "$service" | wc -l) + 1)) $service replicas."
done
chat Grace
echo "Passed: the owner got a text for both chats."

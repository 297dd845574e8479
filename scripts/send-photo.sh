#!/usr/bin/env bash
# Starts a chat with a photo, as the chat widget does, and checks that the stored photo downloads.
set -euo pipefail
[ $# -eq 2 ] || { echo "Usage: scripts/send-photo.sh CHAT_URL MESSAGE" >&2; exit 2; }

request() { curl --silent --show-error --fail --noproxy '*' --max-time 30 "$@"; }
field() { grep --only-matching --perl-regexp "\"$1\":\"\K[^\"]+" | sed -n 1p; }

id=$(cat /proc/sys/kernel/random/uuid)
created=$(request "$1/api/v1/conversations" --header 'Content-Type: application/json' \
  --data "{\"client_message_id\": \"$id\", \"name\": \"Ada\", \"body\": \"$2\", \"files\": [{\"id\": \"$id\", \"kind\": \"photo\"}]}")
chat=$1/api/v1/conversations/$(field conversation_id <<<"$created")
authorization="Authorization: Bearer $(field visitor_token <<<"$created")"
request "$chat/files/$id" --header "$authorization" --upload-file "$(dirname "$0")/../docs/images/phone.png" --output /dev/null
url=$(request "$chat/messages" --header "$authorization" | field url)
[[ $(request "$1/files/${url#*/files/}" --output /dev/null --write-out '%{content_type}') == image/* ]]

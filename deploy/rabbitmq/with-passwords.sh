#!/bin/sh
# Prints definitions.json with hashes of the passwords in the environment. Without this step, its users have no
# passwords and can't log in.
#
#   RABBITMQ_CHAT_API_PASSWORD=… RABBITMQ_SMS_NOTIFIER_PASSWORD=… RABBITMQ_ADMIN_API_PASSWORD=… \
#     sh with-passwords.sh definitions.json > /var/lib/rabbitmq/definitions.json
set -eu

definitions=$1

# Converts hexadecimal digits to bytes.
bytes() {
  for byte in $(printf %s "$1" | sed 's/../& /g'); do
    printf "\\$(printf %03o "0x$byte")"
  done
}

# RabbitMQ's hash format: base64(salt + sha256(salt + password)), with a four-byte salt.
hash_password() {
  salt=$(od -An -tx1 -N4 /dev/urandom | tr -d ' \n')
  digest=$({ bytes "$salt"; printf %s "$1"; } | sha256sum | cut -d ' ' -f 1)
  { bytes "$salt"; bytes "$digest"; } | base64 | tr -d '\n'
}

# Prints a sed command that sets one user's password hash.
edit() {
  [ -n "$2" ] || { echo "The password for RabbitMQ user $1 is empty." >&2; exit 1; }
  printf '/"name": "%s"/s|"password_hash": "[^"]*"|"password_hash": "%s"|\n' "$1" "$(hash_password "$2")"
}

edits=$(
  edit chat-api "${RABBITMQ_CHAT_API_PASSWORD:?is not set}"
  edit sms-notifier "${RABBITMQ_SMS_NOTIFIER_PASSWORD:?is not set}"
  edit admin-api "${RABBITMQ_ADMIN_API_PASSWORD:?is not set}"
)
exec sed "$edits" "$definitions"

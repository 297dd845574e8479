#!/usr/bin/env bash
# Starts or upgrades the Docker Compose stack, or applies a change to .env. A mistake in .env stops this script before
# it touches a container, and an upgrade starts with a backup. It returns once the services are running. See docs/docker-compose.md.
#
#   deploy/up.sh [--env-file FILE] [--start-over] [options of `docker compose up`, such as --no-build]
#
# If the database was lost, --start-over sets up an empty one instead of restoring it. The backups move to a subfolder.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=deploy/compose-functions.sh
. "$root/deploy/compose-functions.sh"
cd "$root"

has_option() { [[ " ${arguments[*]} " == *" $1 "* ]]; }

# A new database has nothing to back up.
has_data_to_migrate() {
  local has_schema applied folder version
  has_schema=$(sql --command="SELECT to_regclass('__diesel_schema_migrations') IS NOT NULL") || exit
  [ "$has_schema" = t ] || return 1

  applied=$(sql --command='SELECT version FROM __diesel_schema_migrations') || exit
  for folder in crates/store/migrations/postgres/*; do
    version=$(basename "$folder" | sed 's/_.*//; s/-//g')
    grep --quiet --line-regexp "$version" <<<"$applied" || return 0
  done
  return 1
}

if has_option --help || has_option -h; then
  sed -n '2,7s/^# \?//p' deploy/up.sh
  exit
fi

# Some earlier versions lose the settings in a nested `extends`.
version=$(docker compose version --short)
printf '%s\n' 2.26 "${version#v}" | sort --version-sort --check=quiet ||
  fail "Deskbell needs Docker Compose 2.26 or later, and this is $version."

IFS=, read -ra env_files <<<"${COMPOSE_ENV_FILES:-.env}"
[ -e "${env_files[0]}" ] || fail "Create .env first, with deploy/make-env.sh."

# check-settings sees only what's left after Compose has replaced a $word, or dropped a #comment.
unquoted_hash="[^\"'].* #[^ ]"
unescaped_dollar="([^'\\\$]|[^'].*[^\\\$])?[\$][A-Za-z_]"
cut_short=$(sed -nE "s/^([A-Z_0-9]+)=($unquoted_hash|$unescaped_dollar).*/\1/p" "${env_files[@]}")
[ -z "$cut_short" ] || fail "Compose would cut this short: ${cut_short//$'\n'/, }
Put single quotes around a value that contains \$, or double quotes around one that contains #. No container was changed."

docker compose config --quiet || fail "Correct the settings, and run this again. No container was changed."

has_option --no-build || docker compose build
docker compose --progress quiet run --rm -T check-settings </dev/null ||
  fail "Correct the settings, and run this again. No container was changed."

# The previous release can't run on a migrated database, so going back takes this backup.
quietly docker compose up --detach --wait --no-recreate postgres
if has_data_to_migrate </dev/null; then
  backup=backups/before-upgrade-$(date -u +%Y%m%d-%H%M%S)
  echo "Backing up the database before it's upgraded..."
  deploy/backup.sh "$backup" || fail "Deskbell wasn't upgraded, because the backup failed. No service was stopped."
  echo "Delete it once you're sure that you won't go back to the previous release."
  docker compose stop chat-api admin-api sms-notifier backup
fi

start_postgres

# `up` would run this too, but wouldn't show why it failed. Without the backup folder, it doesn't look for lost data.
migrate=(docker compose --progress quiet run --rm -T)
if has_option --start-over; then
  migrate+=(--env DESKBELL__BACKUP__FOLDER=)
  # They set up the new database and the backup folder as they start.
  docker compose stop chat-api admin-api sms-notifier backup
fi
quietly "${migrate[@]}" migrate </dev/null

up=(docker compose up --detach --wait --wait-timeout 600)
for option in "$@"; do
  [ "$option" = --start-over ] || up+=("$option")
done
"${up[@]}"

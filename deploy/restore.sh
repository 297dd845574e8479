#!/usr/bin/env bash
# Restores a Docker Compose installation from a nightly backup or its dump, a folder written by backup.sh, a SQLite backup,
# or an S3 bucket. The live database is replaced only after the backup has loaded. See docs/backup-and-restore.md.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=deploy/compose-functions.sh
. "$root/deploy/compose-functions.sh"

services=(chat-api admin-api sms-notifier)
nightly=/var/lib/deskbell-backups
staging=deskbell_restoring
replaced=deskbell_replaced_$(date -u +%Y%m%d_%H%M%S)

# Without the backup folder, an empty staging database doesn't look like a lost one.
deskbell() {
  DATABASE_URL=$1 quietly docker compose run --rm -T --env DATABASE_URL --env DESKBELL__BACKUP__FOLDER= migrate "${@:2}"
}

# Attachments never change, so this only adds to the live ones, and only complete files.
extract_files() {
  in_files 'mkdir -p files restoring/files
    tar --extract --directory=restoring/files
    find restoring/files -type f -exec mv --target-directory=files {} +'
}

load_dump() {
  in_postgres pg_restore --exit-on-error --no-owner --dbname=$staging
  deskbell "$staging_url" migrate </dev/null
}

load_folder() {
  load_dump <"$backup/deskbell.dump"
  extract_files <"$backup/files.tar"
}

# Prints each nightly backup's name, oldest first: DATE, or SUBFOLDER/DATE for an earlier installation's.
nightly_names() {
  in_files "cd $nightly && ls -d deskbell-*.dump earlier-*/deskbell-*.dump 2>/dev/null || true" |
    sed -n 's/deskbell-\([0-9-]*\)\.dump$/\1/p'
}

nightly_dump() { echo "$nightly/${1%"${1##*/}"}deskbell-${1##*/}.dump"; }

# latest_nightly NAMES: the one that this installation made last. Deskbell 3.0 didn't record that, so its latest is the
# newest that isn't dated in the future.
latest_nightly() {
  local recorded
  recorded=$(in_files "cat $nightly/latest 2>/dev/null || true" | sed 's/^deskbell-//; s/\.dump$//')
  grep --line-regexp --fixed-strings -- "${recorded:-none}" <<<"$1" ||
    awk -v tomorrow="$(date -u --date=tomorrow +%F)" '!/\// && ($0 <= tomorrow || !name) { name = $0 } END { print name }' <<<"$1"
}

# list_nightly NAMES LATEST: adds each backup's number of chats.
list_nightly() {
  local name lines chats
  for name in $1; do
    # The table's rows are between a COPY line and an end marker.
    lines=$(in_files "pg_restore --data-only --table=conversations --file=- $(nightly_dump "$name") 2>/dev/null |
      sed -n '/^COPY /,/^\\\\\.\$/p' | wc -l")
    case $lines in
      0 | 1) chats=unreadable ;;
      3) chats="1 chat" ;;
      *) chats="$((lines - 2)) chats" ;;
    esac
    [ "$name" != "$2" ] || chats+=" (latest)"
    echo "$name  $chats"
  done
}

load_nightly() {
  in_files "cat $dump" | load_dump
  if in_files "test -d $dump.files"; then
    in_files "tar --create --file=- --exclude=incomplete --directory=$dump.files ." | extract_files
  fi
}

load_sqlite() {
  in_files 'mkdir restoring && cat >restoring/deskbell.sqlite' <"$backup"
  deskbell sqlite://restoring/deskbell.sqlite move --to "$staging_url"
  load_files_beside_backup
}

load_dump_file() {
  load_dump <"$backup"
  load_files_beside_backup
}

load_files_beside_backup() {
  if [ -d "$backup.files" ]; then
    tar --create --file=- --exclude=incomplete --directory="$backup.files" . | extract_files
  else
    echo "There is no $backup.files folder, so no attachments were copied."
  fi
}

starts_with() { [ -f "$1" ] && cmp --silent --bytes=${#2} "$1" <(echo "$2"); }
files_kb() { if [ -d "$backup.files" ]; then du -sk "$backup.files" | cut -f 1; else echo 0; fi; }

# Attachments go straight to the live folder, and the database stays in `download` until a restore succeeds.
load_bucket() {
  local status=0
  in_files 'mkdir -p restoring download'
  in_backup restore "$backup" --download-to restoring/database "$@" || status=$?
  in_files '[ ! -f restoring/database ] || mv restoring/database download'

  if ((status != 0)); then
    if in_files 'test -f download/database'; then
      echo "To go on without the remaining attachments, run: deploy/restore.sh --downloaded" >&2
    fi
    return 1
  fi
  load_download
}

load_download() {
  in_files 'test -f download/database' || fail "There is no unfinished download."
  require_space $(($(in_files 'wc -c <download/database') * 10 / 1024)) "$(in_files 'df -Pk .')"
  if [ "$(in_files 'head -c 6 download/database')" = SQLite ]; then
    deskbell sqlite://download/database move --to "$staging_url"
  else
    in_files 'cat download/database' | load_dump
  fi
}

clean_up() {
  quietly in_postgres dropdb --if-exists --force $staging
  in_files 'rm -rf restoring'
}

if [[ ${1:-} == s3://* || $* == --downloaded || $* =~ ^--nightly(\ --list|\ --backup\ [a-z0-9/-]+)?$ ]]; then
  backup=$1
else
  [[ $# -eq 1 && $1 == [!-]* ]] || fail "Usage: deploy/restore.sh --nightly [--list | --backup NAME]
       deploy/restore.sh s3://BUCKET [--list | --backup ID]
       deploy/restore.sh BACKUP_FOLDER | BACKUP.dump | BACKUP.sqlite | --downloaded"
  [ -r "$1" ] || fail "Couldn't read $1. Check the path, or use sudo."
  backup=$(realpath "$1")
fi
cd "$root"
exec </dev/null

description=$1
if [ "$backup" = --nightly ]; then
  names=$(nightly_names)
  [ -n "$names" ] || fail "This server has no nightly backups. To see why, run: docker compose logs backup"
  latest=$(latest_nightly "$names")
  if [ "${2:-}" = --list ]; then
    list_nightly "$names" "$latest"
    exit
  fi

  name=${3:-$latest}
  [ -n "$name" ] || fail "Only an earlier installation has backups. Choose one with --backup:"$'\n'"$names"
  grep --quiet --line-regexp -- "$name" <<<"$names" || fail "There is no backup of $name. Choose one of:"$'\n'"$names"
  dump=$(nightly_dump "$name")
  description="the nightly backup of $name"
  load=load_nightly
  needed_kb=$(($(in_files "wc -c <$dump") * 10 / 1024 + $(in_files "du -sk $dump.files 2>/dev/null || echo 0" | cut -f 1)))
elif [[ $backup == s3://* ]]; then
  load=load_bucket
  needed_kb=0
elif [ "$backup" = --downloaded ]; then
  description="the downloaded backup"
  load=load_download
  needed_kb=0
elif [ -f "$backup/SHA256SUMS" ]; then
  (cd "$backup" && quietly sha256sum --check SHA256SUMS) || fail "$1 is damaged or incomplete. Nothing was changed."
  load=load_folder
  # A dump is compressed and has no indexes.
  needed_kb=$((($(wc -c <"$backup/deskbell.dump") * 10 + $(wc -c <"$backup/files.tar")) / 1024))
elif starts_with "$backup" PGDMP; then
  load=load_dump_file
  needed_kb=$(($(wc -c <"$backup") * 10 / 1024 + $(files_kb)))
elif starts_with "$backup" "SQLite format 3"; then
  [ ! -s "$backup-wal" ] || fail "$1 is a live database. Create a copy with \`deskbell backup\`, and restore that."
  load=load_sqlite
  needed_kb=$(($(wc -c <"$backup") * 5 / 1024 + $(files_kb)))
else
  fail "$1 isn't a backup. Use a nightly dump, a folder from deploy/backup.sh, or a file from \`deskbell backup\`."
fi

docker compose config --quiet || fail "Create .env first, with deploy/make-env.sh."
echo "Loading the backup..."
# On a new server, this builds the image, starts PostgreSQL, and makes Deskbell the owner of the files volume.
deskbell "" --version
quietly docker compose run --rm -T check-settings
if [[ " ${*:2} " == *" --list "* ]]; then
  in_backup restore "$backup" --list
  exit
fi
require_space "$needed_kb" "$(in_files 'df -Pk .')"
staging_url=postgres://deskbell:$(in_postgres printenv POSTGRES_PASSWORD)@postgres/$staging
trap 'clean_up; fail "The restore failed. Your current data is unchanged."' EXIT
clean_up
start_postgres
in_postgres createdb $staging
$load "${@:2}"

echo "Stopping the services..."
start=(docker compose up --detach --wait --wait-timeout 600)
for service in "${services[@]}"; do
  replicas=$(docker compose ps --all --quiet "$service" | wc -w)
  if ((replicas > 0)); then start+=(--scale "$service=$replicas"); fi
done
trap 'fail "The restore stopped early, and Deskbell is down. Run this command again to finish."' EXIT
# The database may have been dropped.
in_postgres createdb deskbell 2>/dev/null || true
quietly docker compose stop "${services[@]}" backup rabbitmq
sql --dbname=$staging <deploy/postgres/restored.sql
has_schema=$(sql --command="SELECT to_regclass('silenced') IS NOT NULL")
carried_over="- There was no database to replace. Make any changes to users, recipients, webhooks, API tokens, blocks, and opt-outs \
since the backup again."
if [ "$has_schema" = t ]; then
  carried_over=$(sql --set=restored=$staging <deploy/postgres/carry-over.sql) ||
    fail "Couldn't copy the latest opt-outs and changes of access. If the current database is beyond repair, delete it with:
  docker compose exec postgres dropdb --username=deskbell deskbell"
fi
sql --dbname=postgres --single-transaction --file=- >/dev/null <<SQL
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'deskbell';
ALTER DATABASE deskbell RENAME TO $replaced;
ALTER DATABASE $staging RENAME TO deskbell;
SQL
# Queued events may be about chats that aren't in the backup. Deskbell publishes the others again.
quietly docker compose run --rm -T --entrypoint rm rabbitmq -rf /var/lib/rabbitmq/mnesia
clean_up
in_files 'rm -rf download'

echo "Starting the services..."
quietly "${start[@]}"
trap - EXIT
cat <<TEXT
Restored $description.
- Everyone has to log in again, and links that were sent to your team have expired.
- Opt-outs, blocks, and changes of access that were recorded on this server still apply. Deskbell reads texted opt-outs from
  Twilio before it texts any customer.
${carried_over:+${carried_over/deskbell admin create/docker compose exec admin-api deskbell admin create}
}- The backup's recipients and notification types apply. To see how they differ from .env, run:
  docker compose exec admin-api deskbell doctor
- Once you've verified the restore, delete the previous data:
TEXT
sql --command="SELECT '  docker compose exec postgres dropdb --username=deskbell ' || datname FROM pg_database
  WHERE datname LIKE 'deskbell_replaced_%' ORDER BY datname"

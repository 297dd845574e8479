#!/usr/bin/env bash
# Backs up a running Docker Compose installation now, besides its nightly backups. See docs/backup-and-restore.md.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=deploy/compose-functions.sh
. "$root/deploy/compose-functions.sh"

if [ "$*" = --upload ]; then
  cd "$root"
  in_backup backup --upload </dev/null
  exit
fi

[[ $# -eq 1 && $1 == [!-]* ]] || fail "Usage: deploy/backup.sh NEW_FOLDER or deploy/backup.sh --upload"
[ ! -e "$1" ] || fail "$1 already exists. Choose a new folder name."
umask 077
mkdir -p "$(dirname "$1")"
backup=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
cd "$root"
exec </dev/null

database_kb=$(sql --command="SELECT pg_database_size('deskbell') / 1024") ||
  fail "Couldn't reach PostgreSQL. Start it with: docker compose up --detach postgres"
files_kb=$(in_files 'mkdir -p files && du -sk files | cut -f 1')
require_space $((database_kb + files_kb)) "$(df -Pk "$(dirname "$backup")")"

unfinished=$(mktemp -d "$backup.unfinished.XXXXXX")
trap 'rm -rf "$unfinished"' EXIT
# The database goes first, so that every attachment it lists already exists.
in_postgres pg_dump --format=custom --no-privileges >"$unfinished/deskbell.dump"
# tar returns 1 if files were added or deleted while it ran.
in_files 'tar --create --warning=none --directory=files . || [ $? -eq 1 ]' >"$unfinished/files.tar"
(cd "$unfinished" && sha256sum deskbell.dump files.tar >SHA256SUMS && sync ./*)
mv "$unfinished" "$backup"

echo "Wrote $backup ($(du -sh "$backup" | cut -f 1)). It contains customer chats, so store it securely."
echo "It doesn't include .env, or attachments in an S3 bucket."

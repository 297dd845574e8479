# shellcheck shell=bash
# Sourced by up.sh, backup.sh, and restore.sh.

fail() { echo "$1" >&2; exit 1; }

# Takes --env-file out of the script's arguments. Unlike Compose's own option, the variable also tells check-settings
# which file to read.
arguments=()
while (($#)); do
  case $1 in
    --env-file=*) set -- --env-file "${1#*=}" "${@:2}" ;;
    --env-file)
      [ -r "${2:-}" ] || fail "Couldn't read the file after --env-file: ${2:-}"
      COMPOSE_ENV_FILES=$(realpath "$2")
      export COMPOSE_ENV_FILES
      shift 2
      ;;
    *) arguments+=("$1") && shift ;;
  esac
done
set -- "${arguments[@]}"

# Shows a command's output only if it fails.
quietly() {
  local output
  output=$("$@" 2>&1) || { echo "$output" >&2; return 1; }
}

in_postgres() { docker compose exec -T --env PGUSER=deskbell postgres "$@"; }
sql() { in_postgres psql --no-psqlrc --quiet --no-align --tuples-only --set=ON_ERROR_STOP=1 "$@"; }
in_files() { docker compose --progress quiet run --rm -T files-shell "$1"; }
in_backup() { docker compose --progress quiet run --rm --no-deps -T backup "$@"; }

# PostgreSQL reads POSTGRES_PASSWORD only when it creates the database, and .env may have changed since.
start_postgres() {
  quietly docker compose up --detach --wait postgres
  sql --dbname=postgres <<'SQL'
\getenv password POSTGRES_PASSWORD
ALTER ROLE deskbell PASSWORD :'password';
SQL
}

# require_space KILOBYTES DF_OUTPUT: fails unless the data fits on that disk beside Deskbell's reserve, which is defined
# in crates/runtime/src/disk_space.rs.
require_space() {
  local total free reserve
  read -r _ total _ free _ < <(tail -n 1 <<<"$2")
  reserve=$((total / 10 < 50000 ? 50000 : total / 10 > 2000000 ? 2000000 : total / 10))
  ((free - $1 >= reserve)) ||
    fail "Not enough disk space: this needs $(($1 / 1000 + 1)) MB plus a reserve of $((reserve / 1000)) MB, and $((free / 1000)) MB is free."
}

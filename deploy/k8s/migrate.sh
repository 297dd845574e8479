#!/usr/bin/env bash
# Migrates the database and prints the migration's log. The previous release can't run on the new schema, so stop its
# services first. It's safe to run again, also after a failure.
set -euo pipefail

kubectl=(kubectl --namespace deskbell)
timeout_seconds=1800

# A Job runs once and can't be edited, so the last one has to go.
"${kubectl[@]}" delete job/migrate --ignore-not-found --cascade=foreground
"${kubectl[@]}" apply --filename "$(dirname "$0")/migrate.yaml"

# `kubectl wait` takes one condition, so it would wait out the timeout after a failure.
last_status=
while ((SECONDS < timeout_seconds)); do
  conditions=$("${kubectl[@]}" get job/migrate --output 'jsonpath={.status.conditions[?(@.status=="True")].type}')
  case $conditions in *Complete* | *Failed*) break ;; esac

  # Shows why a pod doesn't start, such as ImagePullBackOff.
  status=$("${kubectl[@]}" get pods --selector job-name=migrate --output 'jsonpath={..waiting.reason} {..waiting.message}')
  if [ "$status" != "$last_status" ] && [ "$status" != " " ]; then echo "Waiting: $status"; fi
  last_status=$status
  sleep 2
done

"${kubectl[@]}" logs job/migrate || true
if [[ $conditions != *Complete* ]]; then
  echo "The migration didn't finish. Fix the cause above, and run this again." >&2
  exit 1
fi

#!/usr/bin/env bash
# Checks project conventions that Clippy can't, and prints each violation.
set -uo pipefail
cd "$(dirname "$0")/.."
status=0
code=('*.rs' '*.ts' '*.tsx' '*.js' '*.mjs')
tests=(':(glob)**/tests/**' ':(glob)**/tests.rs' '*.test.*')

report() { # report ADVICE FINDINGS
  if [ -n "$2" ]; then printf '%s\n  ^ %s\n' "$2" "$1"; status=1; fi
}
forbid() { # forbid ADVICE PATTERN PATHSPEC…
  report "$1" "$(git grep --untracked -nIP -e "$2" -- "${@:3}" ':!scripts/rules.sh' ':!Cargo.lock' ':!*.svg')"
}
# Runs an awk program on the sources. `in_tests` is true once a Rust file's test module starts.
sources() {
  git grep --untracked -lz '' -- "${code[@]}" ':(glob,exclude)**/tests/**' ':!*/tests.rs' ':!*.test.*' |
    xargs -0 awk 'FNR == 1 { in_tests = 0 } /^#\[cfg\(test\)\]/ { in_tests = 1 } '"$1"
}

forbid 'Finish the work or remove the marker.' '\b(TODO|FIXME|XXX)\b' .
forbid 'Make the test run, or delete it.' '#\[ignore' '*.rs'
forbid 'Use expect(…, reason = "…"), which warns when it is no longer needed.' '#!?\[allow\(' '*.rs'
forbid 'This path is machine-specific. Make it relative or configurable.' '(?<![\w.}$])/(home|root|Users|work)/' . ':!deploy'
forbid "Don't hard-code a package registry. Each machine configures its own." \
  'registry[.]npmjs|(index|static)[.]crates[.]io|pypi[.]org|python[h]osted|deb[.]debian[.]org|arti[f]actory' .
forbid 'Versions belong in the root Cargo.toml. Use `name.workspace = true`.' '^[\w-]+ = (\{ *version *= *)?"[\d.]+"' '*/Cargo.toml'
forbid "This target is built without tests. Move the test to a tests folder." '#\[cfg\(test\)\]' \
  crates/store/src '*/src/bin/*' '*/src/main.rs' ':(glob)services/deskbell/src/*.rs'
forbid 'Import crate::run_query::RunQueryDsl, which compiles much faster.' 'diesel_async::.*RunQueryDsl' crates/store/src/queries
# stack.py implements that wait for the Compose tests.
forbid 'Wait on a condition with a deadline.' '\bsleep\(' "${tests[@]}" ':!tests/compose/stack.py'
report 'Wait on a condition with a deadline.' "$(sources 'in_tests && /[^_a-z]sleep\(/ { print FILENAME ":" FNR }')"
report "Don't treat a query error as an empty result. Handle or propagate it." \
  "$(grep -rlPz '\.await\??\s*\.unwrap_or_default\(\)' crates/store/src services/*/src)"
report 'PostgreSQL and SQLite must have the same migrations.' "$(cd crates/store/migrations && diff <(ls postgres) <(ls sqlite))"
report '.config/nextest.toml refers to a missing test or module. Update the name there.' "$(
  grep -oP '\btest\(\K[^ ]+' .config/nextest.toml | grep -oP '\b[a-z]\w*[a-z]\b' |
    while read -r name; do git grep --untracked -qP "(fn|mod|\\\$test,) $name\b|^ +$name: [\"A-Z]" -- '*.rs' || echo "$name"; done
)"
report 'Regenerate it: scripts/configuration-docs.sh > docs/settings.md' \
  "$(scripts/configuration-docs.sh | diff --brief - docs/settings.md)"
report 'Describe this error code in the OpenAPI document, such as in services/admin-api/src/error_codes.md.' "$(
  grep -rhozP '(Problem|Self)::((conflict|bad_request)\(|new\(\s*StatusCode::\w+,)\s*"\K\w+' crates/http/src/problem.rs services/*-api/src |
    sort -zu | while read -rd '' name; do grep -qF "\`$name\`" web/api-client/openapi/*.json || echo "$name"; done
)"
report 'This page of the manual does not exist.' "$(
  git grep --untracked -ohIP '(?<!\w/)docs/[\w/-]+\.md' -- . ':!tests/releases' | sort -u |
    while read -r page; do [ -f "$page" ] || echo "$page"; done
)"
# Prints the paths in ARCHITECTURE.md's feature table, without extensions.
feature_paths() {
  sed -n '/^| Feature/,/^$/p' ARCHITECTURE.md | tail -n +3 | sed 's/[`,]\|None//g' |
    while IFS='|' read -r _ _ rules queries entry_points screens; do
      for name in $rules; do echo "crates/domain/src/$name"; done
      for name in $queries; do echo "crates/store/src/queries/$name"; done
      for name in $entry_points; do echo "services/${name%%/*}/src/${name#*/}"; done
      for name in $screens; do echo "web/admin/src/features/$name"; done
    done
}
report "ARCHITECTURE.md's feature table names a module that doesn't exist." "$(
  feature_paths | while read -r path; do [ -d "$path" ] || [ -f "$path.rs" ] || [ -f "$path.tsx" ] || echo "$path"; done
)"
report "admin-api's top-level modules import each other in a cycle. Move the shared part to a lower module." "$(
  cd services/admin-api/src && grep -roP 'crate::\K(\w+|\{[^}]*)' . |
    awk -F : '{ split($1, path, /[.\/]+/); split($2, used, /[{, ]+/); for (i in used) if (used[i]) print path[2], used[i] }' |
    tsort 2>&1 >/dev/null
)"
report "Change a chat's status, wait, or assignee with a lifecycle event." "$(
  grep -rlPz '\.set\((?:(?!\.(filter|execute|returning))[^;])*::(status|closed_at|is_blocked|(waiting|urgent)_since|undelivered_seq|assignee_id|assigned_recipient_id)\.eq' \
    crates/store/src/queries
)"
forbid 'Bind one value per statement.' '^\s*let \([^=]*,[^=]*\) = \((.*, .*\);)?$' '*.rs'
forbid 'Bind one value per statement.' '^\s*(const|let) \[[^=]*,[^=]*\] = \[(.*\];)?$' "${code[@]}"
# Prints "SUBJECT IMPORTED_SUBJECT" for each `super::` path in the store's queries.
query_imports() {
  cd crates/store/src/queries || return
  for file in *.rs */*.rs; do
    sed 's|//.*||' "$file" | grep -ozP '\bsuper::(super::)*\K(\w+|\{[^;]*)' | tr '\0' '\n' | grep -oP '(?<!::)\b\w+' |
      while read -r name; do [ ! -f "$name.rs" ] || echo "${file%%[./]*} $name"; done
  done
}
report "The store's query subjects import each other in a cycle. Move the code that needs both to a higher subject." \
  "$(query_imports | tsort 2>&1 >/dev/null)"
# Prints "MODULE IMPORTED_MODULE" for each `crate::` path in the domain, outside comments and tests.
domain_imports() {
  cd crates/domain/src || return
  find -- * -name '*.rs' ! -name tests.rs ! -path '*/tests/*' ! -name lib.rs | while read -r file; do
    sed -z 's/\n#\[cfg(test)\]\n[a-z() ]*mod tests {.*//' "$file" | sed 's|//.*||' |
      grep -ozP '\bcrate::\K(\w+|\{[^;]*)' | tr '\0' '\n' | grep -oP '(?<!::)\b\w+' |
      while read -r name; do [ ! -f "$name.rs" ] || echo "${file%%[./]*} $name"; done
  done
}
# Puts each module between its layer and the one below, so that an import from a higher layer makes a cycle too.
domain_layers() {
  awk -F '[ ;]' '/^\/\/ Layer:/ { layer++ } /^pub mod/ { print "layer-" layer, $3; print $3, "layer-" (layer - 1) }' \
    crates/domain/src/lib.rs
}
report "The domain's modules import each other in a cycle, or from a higher layer of lib.rs. Move the shared part down." \
  "$({ domain_layers; domain_imports; } | tsort 2>&1 >/dev/null)"
features() { cargo tree --quiet --edges "$1" --prefix none --format '{p} {f}' | sed '/^deskbell-testkit/d; s/ (\*)$//' | sort -u; }
report 'Tests enable more features of this crate, so `make test` would compile it again. Enable them in tests/Cargo.toml.' \
  "$(comm -23 <(features normal,build) <(features normal,build,dev))"
exit $status

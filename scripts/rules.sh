#!/usr/bin/env bash
# The house rules that clippy cannot check. Prints each line that breaks one.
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
# Runs an awk program on the sources; `in_tests` is true from a Rust file's own tests on.
sources() {
  git grep --untracked -lz '' -- "${code[@]}" ':(glob,exclude)**/tests/**' ':!*/tests.rs' ':!*.test.*' |
    xargs -0 awk 'FNR == 1 { in_tests = 0 } /^#\[cfg\(test\)\]/ { in_tests = 1 } '"$1"
}

forbid 'Finish it or leave it out.' '\b(TODO|FIXME|XXX)\b' .
forbid 'Make the test run, or delete it.' '#\[ignore' '*.rs'
forbid 'Write expect(…, reason = "…"), which tells when it is no longer needed.' '#!?\[allow\(' '*.rs'
forbid 'A path of one machine: make it relative, or a setting.' '(?<![\w.}$])/(home|root|Users|work)/' . ':!deploy'
forbid "Which package registry is used is each machine's own business." \
  'registry[.]npmjs|(index|static)[.]crates[.]io|pypi[.]org|python[h]osted|deb[.]debian[.]org|arti[f]actory' .
forbid 'Versions stand in the root Cargo.toml: write `name.workspace = true`.' '^[\w-]+ = (\{ *version *= *)?"[\d.]+"' '*/Cargo.toml'
forbid "The store's library is built without tests: put this into crates/store/tests." '#\[cfg\(test\)\]' crates/store/src
forbid 'Wait on a condition with a deadline.' '\bsleep\(' "${tests[@]}"
report 'Wait on a condition with a deadline.' "$(sources 'in_tests && /[^_a-z]sleep\(/ { print FILENAME ":" FNR }')"
report '400 lines without tests is the limit: split the file.' "$(sources '!in_tests && FNR == 401 { print FILENAME }')"
report "A query's error is not an empty answer: handle it or pass it on." \
  "$(grep -rlPz '\.await\??\s*\.unwrap_or_default\(\)' crates/store/src services/*/src)"
report 'Both databases have the same migrations.' "$(cd crates/store/migrations && diff <(ls postgres) <(ls sqlite))"
report '.config/nextest.toml names a test or module that is gone: rename it there too.' "$(
  grep -oP '\btest\(\K[^ ]+' .config/nextest.toml | grep -oP '\b[a-z]\w*[a-z]\b' |
    while read -r name; do git grep --untracked -qP "(fn|mod|\\\$story,) $name\b" -- '*.rs' || echo "$name"; done
)"
exit $status

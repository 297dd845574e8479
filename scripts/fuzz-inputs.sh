#!/usr/bin/env bash
# Runs the named targets in tests/fuzz, or all of them, for FUZZ_SECONDS each. An input fails if it panics, or exceeds
# the time or memory limit. Failing inputs are saved in target/fuzz-inputs.
set -euo pipefail
cd "$(dirname "$0")/.."
cargo fuzz --version >/dev/null || { echo "Run: cargo install --locked cargo-fuzz" >&2; exit 1; }
work=$PWD/target/fuzz-inputs
targets=("$@")
if [ $# = 0 ]; then mapfile -t targets < <(cargo fuzz list --fuzz-dir tests/fuzz); fi
export CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_OPT_LEVEL=1 CARGO_PROFILE_RELEASE_STRIP=none

for target in "${targets[@]}"; do
  corpus=$work/corpus/$target
  mkdir -p "$corpus"
  options=()
  number=0
  while IFS= read -r seed; do printf '%b' "$seed" >"$corpus/seed-$((++number))"; done <"tests/fuzz/seeds/$target.txt"
  case $target in
    form) cp crates/domain/src/contact_forms/tests/fixtures/* "$corpus" ;;
    media)
      cp crates/media/tests/recordings/* "$corpus"
      # The decoder process has its own limits, so slow and large inputs are saved without ending the run.
      options=(-fork=1 -ignore_timeouts=1 -ignore_ooms=1)
      ;;
  esac
  # The workspace forbids unsafe code, and without a sanitizer, stable Rust is enough.
  cargo fuzz run --fuzz-dir tests/fuzz --target-dir "$work" --features libfuzzer --sanitizer none --codegen-units 16 \
    "$target" "$corpus" -- -max_total_time="${FUZZ_SECONDS:-300}" -timeout=3 -rss_limit_mb=512 \
    -artifact_prefix="$work/$target-" -print_final_stats=1 "${options[@]}"
done

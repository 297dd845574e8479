# Sourced by the scripts that run Rust tests. They share a build with `make run`: other flags or features would compile it again.

with_servers=${CARGO_TARGET_DIR:-target}/debug/with-servers

# `--tests` includes the binaries of packages that have integration tests.
build_tests() { cargo build --quiet --bin deskbell --tests --examples; }

# Sourced by the scripts that run Rust tests. They share one build: other flags or targets would compile the workspace again.

# Clippy lints while it compiles.
export RUSTC_WORKSPACE_WRAPPER=clippy-driver CLIPPY_ARGS=-Dwarnings
with_servers=${CARGO_TARGET_DIR:-target}/debug/with-servers

build_tests() { cargo build --quiet --lib --bins --tests --examples --workspace; }

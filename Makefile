# Run `make` with no arguments to list the available commands.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

.PHONY: help run demo check test test-all test-web test-mobile test-compose lint rules advisories bench chaos simulate fuzz fuzz-inputs screenshots web setup package package-test

help: ## List these commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: web ## Run Deskbell locally on ports 8080, 8081, and 8082, with settings from .env
	@echo "Starting Deskbell for local use. To deploy it, see docs/installation.md."
	@exec cargo run --bin deskbell

demo: web ## Run Deskbell with sample data and the Twilio simulator on port 8090
	@scripts/demo.sh

check: lint ## After each change: linters, and Rust and web unit tests
	@scripts/check.sh

test: ## Before each push: unit and API tests, and the main flows on real servers and in a browser
	@scripts/test-suite.sh quick

test-all: ## Before a release: every test on every database, all crash tests and seeds, and API fuzzing
	@scripts/test-suite.sh all

test-web: ## Run the browser tests against the binaries from `make test` (ARGS is passed to Playwright)
	@scripts/test-web.sh $(ARGS)

test-mobile: ## Lint and type-check the native app, and run its screens against a real server
	@scripts/test-mobile.sh

test-compose: ## Build the images, then test scaling, restarts, backups, and restores on Docker Compose
	@deploy/try.sh --build $(ARGS)

lint: ## Check formatting and project rules, and run Clippy and the other linters and type checkers
	@scripts/lint.sh

rules: ## Check formatting and project rules, plus licenses, the Caddyfile, and alerts if their tools are installed
	cargo fmt --all --check
	scripts/rules.sh
	@if cargo deny --version >/dev/null 2>&1; then cargo deny --offline check bans licenses sources; \
	else echo "Skipping license and source checks: cargo-deny is not installed."; fi
	@if [ -x target/servers/bin/caddy ]; then \
	  target/servers/bin/caddy adapt --envfile deploy/demo.env --config deploy/caddy/Caddyfile >/dev/null; fi
	@if command -v promtool >/dev/null; then promtool test rules deploy/prometheus/alerts.test.yml; fi

advisories: ## Check dependencies for known vulnerabilities (cargo-deny downloads the advisory database)
	cargo deny check advisories

bench: setup ## Benchmark Deskbell against a Node.js baseline (ARGS=--help lists options)
	@scripts/bench.sh $(ARGS)

chaos: setup ## Run the long crash tests, which kill each process at every step (ARGS is passed to the test runner)
	DESKBELL_TEST_CHAOS=long scripts/test.sh --test chaos $(ARGS)

simulate: ## Run the notifier simulation with new seeds (FIRST: first seed; SEEDS: seeds for each of ten shards)
	DESKBELL_SIM_FIRST="$${FIRST:-$$(date +%s)000000}" DESKBELL_SIM_SEEDS="$${SEEDS:-2000}" \
	  cargo test --test simulation

fuzz: setup ## Fuzz both APIs using their OpenAPI documents (options: FUZZ_SEED, FUZZ_EXAMPLES)
	@scripts/fuzz.sh $(ARGS)

fuzz-inputs: ## Fuzz the parsers of public input with cargo-fuzz (ARGS names targets; option: FUZZ_SECONDS)
	@scripts/fuzz-inputs.sh $(ARGS)

package: ## Build a Debian package and a tarball in target/package
	@scripts/package.sh

package-test: package ## Install and test the package on a minimal Debian system (requires root, debootstrap, and systemd-nspawn)
	@scripts/package-test.sh

screenshots: web ## Redraw docs/images from the demo (ARGS is passed to Playwright)
	@scripts/screenshots.sh $(ARGS)

web: ## Build the chat widget and admin panel, if Node.js is installed
	@scripts/web.sh

setup: ## Install missing test dependencies (OLD_SERVERS=1 uses Debian's PostgreSQL and RabbitMQ)
	@scripts/setup.sh

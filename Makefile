# The commands of this repository. `make` alone lists them.
SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

.PHONY: help run demo check test test-all test-web lint rules advisories bench chaos simulate fuzz web setup package package-test

help: ## List these commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: web ## Try Deskbell: one process on ports 8080, 8081 and 8082 (settings: .env)
	@echo "This is for trying Deskbell out. To put it on a website, follow docs/hosting.md."
	@exec cargo run --bin deskbell

demo: web ## The same with a stand-in for Twilio on port 8090 and a company that has had a busy day
	@scripts/demo.sh

check: ## After every change: format, clippy, house rules, unit tests, the web's lint and units
	@scripts/check.sh

test: ## Before each push: linters, unit and API tests, and the main flows on real servers and in a browser
	@scripts/test-suite.sh quick

test-all: ## Before a release: every test on every database, all kill tests and seeds, and API fuzzing
	@scripts/test-suite.sh all

test-web: ## Only what runs in browsers, on the servers that `make test` has built (ARGS for Playwright)
	@scripts/test-web.sh $(ARGS)

lint: rules ## Format, house rules, clippy
	cargo clippy --workspace --all-targets --quiet -- -D warnings

rules: ## Format and house rules; licences, the Caddyfile and the alerts where their tools are installed
	cargo fmt --all --check
	scripts/rules.sh
	@if cargo deny --version >/dev/null 2>&1; then cargo deny --offline check bans licenses sources; \
	else echo "cargo-deny is not installed: licences and sources are not checked"; fi
	@if [ -x target/servers/bin/caddy ]; then \
	  target/servers/bin/caddy adapt --envfile deploy/demo.env --config deploy/caddy/Caddyfile >/dev/null; fi
	@if command -v promtool >/dev/null; then promtool test rules deploy/prometheus/alerts.test.yml; fi

advisories: ## Look for published holes in what this is built on (cargo-deny downloads their list)
	cargo deny check advisories

bench: setup ## Measure it (SEED_STACK=folder compares with that stack in the same run; ARGS=--help lists more)
	@scripts/bench.sh $(ARGS)

chaos: setup ## Kill every process at every step, many times over (ARGS for the test's own options)
	DESKBELL_TEST_CHAOS=long scripts/test.sh --test chaos $(ARGS)

simulate: ## New seeds of the notifier's simulation (FIRST; SEEDS for each of the ten shards)
	DESKBELL_SIM_FIRST="$${FIRST:-$$(date +%s)000000}" DESKBELL_SIM_SEEDS="$${SEEDS:-2000}" \
	  cargo test --package deskbell-sms-notifier --test simulation

fuzz: setup ## Send both APIs what their OpenAPI documents allow and do not (FUZZ_SEED, FUZZ_EXAMPLES)
	@scripts/fuzz.sh $(ARGS)

package: ## Make a Debian package and a tarball in target/package
	@scripts/package.sh

package-test: package ## Install that package into a minimal Debian and chat with it (needs root and debootstrap)
	@scripts/package-test.sh

web: ## Build the widget and the panel, if node is here
	@scripts/web.sh

setup: ## Install what tests need and is missing (OLD_SERVERS=1: Debian's PostgreSQL and RabbitMQ)
	@scripts/setup.sh

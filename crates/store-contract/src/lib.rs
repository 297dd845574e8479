//! The store's contract tests, in `tests/contract`, which run on each database.

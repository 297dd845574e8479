//! Taking everything out, and bringing it back. docs/export-and-import.md has the formats.

pub(crate) mod coverage;
pub(crate) mod download;
pub(crate) mod everything;
mod format;
pub(crate) mod import;
pub(crate) mod tables;

//! Data export and import. The formats are described in docs/export-and-import.md.

pub(crate) mod coverage;
pub(crate) mod download;
pub(crate) mod everything;
mod format;
pub(crate) mod import;
pub(crate) mod tables;

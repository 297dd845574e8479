//! Data export and import. The formats are described in docs/export-and-import.md.

pub(crate) mod all_data;
pub(crate) mod coverage;
pub(crate) mod download;
mod format;
pub(crate) mod import;
pub(crate) mod tabular;

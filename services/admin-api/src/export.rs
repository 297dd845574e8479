//! Data export and import. The formats are described in docs/formats.md.

pub(crate) mod all_data;
pub(crate) mod csv_and_json;
pub(crate) mod download;
pub(crate) mod excluded_data;
mod format;
pub(crate) mod import;

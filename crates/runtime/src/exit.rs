//! Exit codes (`sysexits.h`) and the final error message.

use std::error::Error;
use std::process::ExitCode;

use crate::settings::SettingsError;
use crate::startup_retry::StartError;

/// `EX_UNAVAILABLE`: the database or the broker could not be reached, or a port is in use.
pub const UNAVAILABLE: u8 = 69;
/// `EX_SOFTWARE`: anything unexpected.
pub const SOFTWARE: u8 = 70;
/// `EX_CONFIG`: a setting is unknown, invalid or missing.
pub const CONFIG: u8 = 78;

/// Searches the whole error chain, so added context does not change the code.
pub fn code_for(error: &anyhow::Error) -> u8 {
    for cause in error.chain() {
        if cause.is::<SettingsError>() {
            return CONFIG;
        }
        if let Some(error) = cause.downcast_ref::<StartError>() {
            return match error {
                StartError::Unavailable { .. } => UNAVAILABLE,
                StartError::Rejected { .. } => SOFTWARE,
                StartError::Interrupted => 0,
            };
        }
        let in_use = |error: &std::io::Error| error.kind() == std::io::ErrorKind::AddrInUse;
        if cause.downcast_ref::<std::io::Error>().is_some_and(in_use) {
            return UNAVAILABLE;
        }
    }
    SOFTWARE
}

/// Prints the error to standard error and returns its exit code.
pub fn fatal(process: &str, error: &anyhow::Error) -> ExitCode {
    let code = code_for(error);
    if code != 0 {
        eprintln!("{process}: {}", format_chain(error.as_ref()));
    }
    ExitCode::from(code)
}

/// An error and its causes in one line: `outer: inner: innermost`. A cause that its parent already quotes is left out.
pub fn format_chain(error: &(dyn Error + 'static)) -> String {
    let mut line = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let text = cause.to_string();
        if !line.ends_with(&text) {
            line.push_str(": ");
            line.push_str(&text);
        }
        source = cause.source();
    }
    line
}

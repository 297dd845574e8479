//! Builds one part of `web/` in a copy of it: a build script may write only below `OUT_DIR`.

use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

const NEEDED: &str = "Install Node.js 20.19 or newer with npm, and try again";

/// Returns the folder with the built files, or one line that says what to do.
pub(crate) fn build(web: &Path, part: &str, workshop: &Path) -> Result<PathBuf, String> {
    crate::copy_folder(web, workshop);
    let npm = |arguments: &[&str]| {
        // Cargo reads standard output as instructions, and shows standard error after a failure.
        match Command::new("npm").args(arguments).current_dir(workshop).stdout(io::stderr()).status() {
            Ok(status) if status.success() => Ok(()),
            Ok(_) => Err(format!(
                "`npm {}` failed for web/{part}. It needs the network, and Node.js 20.19 or newer; `make web` shows more",
                arguments[0]
            )),
            Err(error) => Err(format!(
                "the chat window and the panel are built with npm, which cannot be run ({error}). {NEEDED}"
            )),
        }
    };
    npm(&["ci", "--include=dev", "--engine-strict", "--no-audit", "--no-fund"])?;
    npm(&["run", "build", "--workspace=api-client", &format!("--workspace={part}")])?;
    Ok(workshop.join(part).join("dist"))
}

//! Builds one workspace in a copy of `web/`, because build scripts may only write under `OUT_DIR`.

use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

const INSTALL_HINT: &str = "Install Node.js 26 or newer with npm, and try again";

/// Returns the output folder, or a one-line error with the fix.
pub(crate) fn build(web: &Path, part: &str, build_dir: &Path) -> Result<PathBuf, String> {
    let web_copy = build_dir.join("web");
    crate::copy_folder(web, &web_copy);
    // The admin panel includes the manual.
    crate::copy_folder(&web.join("../docs"), &build_dir.join("docs"));

    let npm = |arguments: &[&str]| {
        // Cargo reads standard output as instructions, and shows standard error after a failure.
        match Command::new("npm").args(arguments).current_dir(&web_copy).stdout(io::stderr()).status() {
            Ok(status) if status.success() => Ok(()),
            Ok(_) => Err(format!(
                "`npm {}` failed for web/{part}. It requires network access and Node.js 26 or newer. \
                 Run `make web` for details",
                arguments[0]
            )),
            Err(error) => Err(format!(
                "couldn't run npm to build the chat widget and admin panel ({error}). {INSTALL_HINT}"
            )),
        }
    };

    npm(&["ci", "--include=dev", "--engine-strict", "--no-audit", "--no-fund"])?;
    npm(&["run", "build", "--workspace=api-client", &format!("--workspace={part}")])?;
    Ok(web_copy.join(part).join("dist"))
}

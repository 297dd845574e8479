//! Build script helper that embeds the built web assets in a binary.
//!
//! If `make web` hasn't been run, a release build runs npm itself. A debug build doesn't need Node.js: it
//! embeds a placeholder with build instructions. The output is a `deskbell_http::WebFiles` expression:
//!
//! `static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));`

mod codegen;
mod npm;

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The fallback folder, next to the build script.
const PLACEHOLDER: &str = "placeholder";

/// Relative to a service's folder.
const WEB: &str = "../../web";

/// Embeds `web/{part}/dist`, which counts as built if all `required_files` exist.
///
/// # Panics
/// On an I/O error.
#[expect(clippy::print_stdout, reason = "build scripts send instructions to Cargo on stdout")]
pub fn embed(part: &str, required_files: &[&str]) {
    let package = env_path("CARGO_MANIFEST_DIR");
    let out = env_path("OUT_DIR");
    let web = package.join(WEB);
    let build_dir = out.join("npm");
    let copy = out.join("web");
    let dist = web.join(part).join("dist");

    let is_release = env_path("PROFILE") == Path::new("release");
    let source = choose_source(&dist, required_files, is_release);
    let (root, watched) = match source {
        Source::Built => (dist.clone(), dist),
        Source::Npm => match npm::build(&web, part, &build_dir) {
            Ok(dist) => (dist, web),
            Err(problem) => return println!("cargo::error={problem}"),
        },
        // Watch the folder in which `dist` will appear.
        Source::Placeholder => (package.join(PLACEHOLDER), web.join(part)),
    };
    println!("cargo::rerun-if-changed={PLACEHOLDER}");
    println!("cargo::rerun-if-changed={}", watched.display());

    // Copy the files: the compiler reads them later, possibly during a rebuild of the web files.
    copy_folder(&root, &copy);
    let _may_not_exist = fs::remove_dir_all(build_dir);
    fs::write(out.join("web_files.rs"), codegen::generate(&copy, source != Source::Placeholder))
        .expect("the output folder should be writable");
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Built,
    Npm,
    Placeholder,
}

fn choose_source(dist: &Path, required_files: &[&str], is_release: bool) -> Source {
    match required_files.iter().all(|file| dist.join(file).is_file()) {
        true => Source::Built,
        false if is_release => Source::Npm,
        false => Source::Placeholder,
    }
}

/// Replaces `to` with a copy of `from`, skipping `node_modules`.
fn copy_folder(from: &Path, to: &Path) {
    let _may_not_exist = fs::remove_dir_all(to);
    fs::create_dir_all(to).expect("the output folder should be writable");
    for entry in fs::read_dir(from).expect("the folder should be readable") {
        let entry = entry.expect("the folder should be readable");
        let path = entry.path();
        let copy = to.join(entry.file_name());
        if !path.is_dir() {
            fs::copy(&path, &copy).expect("the file should be readable");
        } else if entry.file_name() != "node_modules" {
            copy_folder(&path, &copy);
        }
    }
}

fn env_path(name: &str) -> PathBuf {
    env::var_os(name).expect("Cargo should set this variable for build scripts").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn release_build_never_uses_placeholder() {
        let dist = tempfile::tempdir().unwrap();
        let sources =
            || [false, true].map(|is_release| choose_source(dist.path(), &["one.js", "two.js"], is_release));
        fs::write(dist.path().join("one.js"), "").unwrap();
        assert_eq!(sources(), [Source::Placeholder, Source::Npm]);
        fs::write(dist.path().join("two.js"), "").unwrap();
        assert_eq!(sources(), [Source::Built, Source::Built]);
    }
}

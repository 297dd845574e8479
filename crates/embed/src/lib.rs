//! For build scripts: embeds the built web files in a binary, or a placeholder that says how to build them.
//!
//! It builds nothing itself and needs no network. With `REQUIRE_WEB=1`, as in releases, missing files are an error.
//! The output is a `deskbell_http::WebFiles` expression:
//!
//! `static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));`

mod table;

use std::path::{Path, PathBuf};
use std::{env, fs};

/// The fallback folder, next to the build script.
const PLACEHOLDER: &str = "placeholder";

/// Embeds `{web}/dist`, which counts as built when all of `needed` are there. `web` is relative to the package.
///
/// # Panics
/// When required files are missing, or on an I/O error.
#[expect(clippy::print_stdout, reason = "it is how a build script tells cargo something")]
pub fn embed(web: &str, needed: &[&str]) {
    let package = variable("CARGO_MANIFEST_DIR");
    let dist = package.join(web).join("dist");
    println!("cargo::rerun-if-env-changed=REQUIRE_WEB");
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed={PLACEHOLDER}");
    let is_required = env::var_os("REQUIRE_WEB").is_some_and(|value| value == "1");
    let is_built = is_built(&dist, needed, is_required);
    let (root, watched) = if is_built {
        (dist.clone(), dist)
    } else {
        // Watch the folder in which `dist` will appear.
        (package.join(PLACEHOLDER), package.join(web))
    };
    println!("cargo::rerun-if-changed={}", watched.display());
    let out = variable("OUT_DIR");
    // Copy the files: the compiler reads them later, possibly during a rebuild of the web files.
    let copy = out.join("web");
    if copy.exists() {
        fs::remove_dir_all(&copy).expect("the output folder can be written");
    }
    copy_folder(&root, &copy);
    fs::write(out.join("web_files.rs"), table::of(&copy, is_built))
        .expect("the output folder can be written");
}

fn is_built(dist: &Path, needed: &[&str], is_required: bool) -> bool {
    let is_built = needed.iter().all(|file| dist.join(file).is_file());
    assert!(
        is_built || !is_required,
        "REQUIRE_WEB=1, but {} is not built: run `make web` first",
        dist.display()
    );
    is_built
}

fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("the output folder can be written");
    for entry in fs::read_dir(from).expect("the folder can be read") {
        let entry = entry.expect("the folder can be read");
        let (path, copy) = (entry.path(), to.join(entry.file_name()));
        if path.is_dir() {
            copy_folder(&path, &copy);
        } else {
            fs::copy(&path, &copy).expect("a file that was found can be read");
        }
    }
}

fn variable(name: &str) -> PathBuf {
    env::var_os(name).expect("cargo tells build scripts").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_count_as_built_when_all_are_there() {
        let dist = tempfile::tempdir().unwrap();
        let needed = ["one.js", "two.js"];
        fs::write(dist.path().join("one.js"), "").unwrap();
        assert!(!is_built(dist.path(), &needed, false), "a placeholder stands in");
        fs::write(dist.path().join("two.js"), "").unwrap();
        assert!(is_built(dist.path(), &needed, true));
    }

    #[test]
    #[should_panic(expected = "run `make web` first")]
    fn a_release_without_them_is_refused() {
        is_built(Path::new("/nowhere"), &["one.js"], true);
    }
}

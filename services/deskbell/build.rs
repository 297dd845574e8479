//! Sets the version for `deskbell --version`: `0.2.0` at tag `v0.2.0` or outside git, otherwise
//! `0.2.0+git20270131.120000.abc1234`, which dpkg sorts by commit time.

use std::path::Path;
use std::process::Command;

fn main() {
    let release = env!("CARGO_PKG_VERSION");
    let tags = git(&["tag", "--points-at", "HEAD"]).unwrap_or_default();
    let is_release = tags.lines().any(|tag| tag == format!("v{release}"));

    let commit = git(&[
        "log",
        "-1",
        "--no-show-signature",
        "--abbrev=7",
        "--date=format-local:%Y%m%d.%H%M%S",
        "--format=+git%cd.%h",
    ]);
    let suffix = if is_release { String::new() } else { commit.unwrap_or_default() };
    println!("cargo::rustc-env=DESKBELL_BUILD={release}{suffix}");

    println!("cargo::rerun-if-changed=build.rs");
    for watched in ["logs/HEAD", "refs/tags"] {
        if let Some(path) = git(&["rev-parse", "--git-path", watched]).filter(|path| Path::new(path).exists())
        {
            println!("cargo::rerun-if-changed={path}");
        }
    }
}

fn git(arguments: &[&str]) -> Option<String> {
    // Without this check, git could report on an enclosing repository.
    Path::new("../../.git").exists().then_some(())?;
    let output = Command::new("git").args(arguments).env("TZ", "UTC").output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

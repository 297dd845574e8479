use std::fmt::Write as _;
use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

/// A `WebFiles` expression for every file below `root`; precompressed variants are attached to their originals.
pub(crate) fn generate(root: &Path, is_built: bool) -> String {
    let mut files = Vec::new();
    collect(root, &mut files);
    files.sort();

    let mut table = format!("WebFiles {{ is_built: {is_built}, files: &[\n");
    for file in files.iter().filter(|file| !is_compressed(file)) {
        let path = file.strip_prefix(root).expect("the file should be under the root").display();
        writeln!(
            table,
            "    WebFile {{ path: \"/{path}\", media_type: {:?}, tag: \"{:016x}\", plain: include_bytes!({file:?}), \
             brotli: {}, gzip: {} }},",
            media_type(file),
            content_hash(file),
            compressed(file, "br"),
            compressed(file, "gz"),
        )
        .expect("writing to a String can't fail");
    }
    table + "] }\n"
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the folder should be readable") {
        let path = entry.expect("the folder should be readable").path();
        if path.is_dir() {
            collect(&path, files);
        } else {
            files.push(path);
        }
    }
}

fn content_hash(file: &Path) -> u64 {
    let bytes = fs::read(file).expect("the file should be readable");
    let mut hasher = DefaultHasher::new();
    bytes.hash(&mut hasher);
    hasher.finish()
}

fn is_compressed(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "br" || extension == "gz")
}

/// An `Option` expression for the precompressed variant.
fn compressed(file: &Path, coding: &str) -> String {
    let mut name = file.as_os_str().to_owned();
    name.push(".");
    name.push(coding);
    let path = PathBuf::from(name);
    if path.is_file() { format!("Some(include_bytes!({path:?}))") } else { "None".to_owned() }
}

fn media_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("html") => "text/html; charset=utf-8",
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("svg") => "image/svg+xml",
        Some("tgz") => "application/gzip",
        Some("txt") => "text/plain; charset=utf-8",
        Some("png") => "image/png",
        Some("webp") => "image/webp",
        Some("woff2") => "font/woff2",
        _ => panic!("{} has an unsupported file type; add it to crates/embed", file.display()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_is_listed_once_with_compressed_variants() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("assets")).unwrap();
        for file in ["index.html", "assets/app-1a2b.js", "assets/app-1a2b.js.br"] {
            fs::write(folder.path().join(file), file).unwrap();
        }
        let table = generate(folder.path(), true);
        assert!(table.starts_with("WebFiles { is_built: true, files: &["), "{table}");
        assert_eq!(table.matches("WebFile {").count(), 2, "{table}");
        assert!(
            table.contains(r#"path: "/assets/app-1a2b.js", media_type: "text/javascript; charset=utf-8""#)
        );
        assert_eq!(table.matches("brotli: Some(").count(), 1, "{table}");
        assert_eq!(table.matches("gzip: None").count(), 2, "{table}");
    }

    #[test]
    #[should_panic(expected = "notes.odt has an unsupported file type")]
    fn unsupported_file_type_panics() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("notes.odt"), "?").unwrap();
        generate(folder.path(), true);
    }
}

//! The manual's transcripts are excerpts from the scripts, so they can't drift from what Deskbell does.

use std::fs;
use std::path::Path;

/// A transcript is a table that starts with these lines.
const TABLE_HEADER: &str = "| Time | What happens |\n|---|---|\n";

#[test]
fn manual_transcripts_match_scripts() {
    let scripts: Vec<_> = read_all("tests/days", "txt").iter().map(|script| as_table_rows(script)).collect();

    let pages = read_all("../docs", "md");
    let tables: Vec<_> = pages.iter().flat_map(|page| page.split(TABLE_HEADER).skip(1)).collect();
    assert!(!tables.is_empty(), "the manual has no transcripts");

    for table in tables {
        let rows: Vec<_> = table.lines().take_while(|line| line.starts_with('|')).collect();
        let rows = rows.join("\n");
        assert!(scripts.iter().any(|script| script.contains(&rows)), "no script plays this:\n{rows}");
    }
}

/// Leaves out the commentary, which has no time.
fn as_table_rows(script: &str) -> String {
    let timed =
        script.lines().filter_map(|line| line.split_once("  ")).filter(|(time, _)| time.contains(':'));
    let rows: Vec<_> = timed.map(|(time, event)| format!("| {time} | {} |", event.trim())).collect();
    rows.join("\n")
}

fn read_all(folder: &str, extension: &str) -> Vec<String> {
    fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder))
        .expect("the folder exists")
        .map(|entry| entry.expect("the folder is readable").path())
        .filter(|path| path.extension().is_some_and(|actual| actual == extension))
        .map(|path| fs::read_to_string(path).expect("the file is text"))
        .collect()
}

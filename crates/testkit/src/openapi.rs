use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

/// Compares the document with the file that clients are generated from. `UPDATE_OPENAPI=1` rewrites the file;
/// review it before committing.
///
/// Panics on a stale file, a dangling reference, a duplicate operation ID, or an undescribed enum value.
pub fn check_openapi(file: &Path, document: &str) {
    let parsed: Value = serde_json::from_str(document).expect("the document is JSON");
    let dangling = dangling_references(&parsed);
    assert!(dangling.is_empty(), "dangling references: {dangling:?}");
    let duplicates = duplicate_operation_ids(&parsed);
    assert!(duplicates.is_empty(), "duplicate operation IDs: {duplicates:?}");
    let undescribed = undescribed_values(&parsed);
    assert!(undescribed.is_empty(), "add doc comments, and call `describe_values`, for: {undescribed:?}");

    check_generated_file(file, document);
}

/// Panics unless `file` holds `document`. With `UPDATE_OPENAPI` set, writes it first.
pub fn check_generated_file(file: &Path, document: &str) {
    if std::env::var_os("UPDATE_OPENAPI").is_some() {
        std::fs::write(file, document).expect("failed to write the file");
    }
    let on_disk = std::fs::read_to_string(file).unwrap_or_default();
    assert!(
        on_disk == document,
        "{} is stale: run this test with UPDATE_OPENAPI=1, then `make web`",
        file.display()
    );
}

fn dangling_references(document: &Value) -> BTreeSet<&str> {
    let resolves =
        |reference: &str| reference.strip_prefix('#').is_some_and(|path| document.pointer(path).is_some());
    let references = members(document).filter(|(name, _)| *name == "$ref");
    references.filter_map(|(_, target)| target.as_str()).filter(|target| !resolves(target)).collect()
}

fn duplicate_operation_ids(document: &Value) -> BTreeSet<&str> {
    let mut seen = BTreeSet::new();
    let ids = members(&document["paths"]).filter(|(name, _)| *name == "operationId");
    ids.filter_map(|(_, id)| id.as_str()).filter(|id| !seen.insert(*id)).collect()
}

fn undescribed_values(document: &Value) -> Vec<String> {
    let mut found = Vec::new();
    for (name, schema) in document["components"]["schemas"].as_object().into_iter().flatten() {
        let description = schema["description"].as_str().unwrap_or_default();
        for value in schema["enum"].as_array().into_iter().flatten().filter_map(Value::as_str) {
            let text = description.lines().find_map(|line| line.strip_prefix(&format!("- `{value}`: ")));
            if text.is_none_or(str::is_empty) {
                found.push(format!("{name}.{value}"));
            }
        }
    }
    found
}

/// Iterates recursively over all object members in `value`.
fn members(value: &Value) -> Box<dyn Iterator<Item = (&str, &Value)> + '_> {
    match value {
        Value::Object(object) => Box::new(
            object
                .iter()
                .flat_map(|(name, inner)| std::iter::once((name.as_str(), inner)).chain(members(inner))),
        ),
        Value::Array(items) => Box::new(items.iter().flat_map(members)),
        _ => Box::new(std::iter::empty()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn detects_dangling_references() {
        let document = json!({
            "paths": { "/a": { "get": { "schema": { "oneOf": [
                { "$ref": "#/components/schemas/Known" },
                { "$ref": "#/components/schemas/Unknown" },
                { "$ref": "elsewhere.json" },
            ] } } } },
            "components": { "schemas": { "Known": {} } },
        });
        let dangling: Vec<_> = dangling_references(&document).into_iter().collect();
        assert_eq!(dangling, ["#/components/schemas/Unknown", "elsewhere.json"]);
    }

    #[test]
    fn detects_undescribed_enum_values() {
        let size = json!({ "enum": ["s", "m", "l"], "description": "A size.\n\n- `s`: Small.\n- `m`: " });
        let document = json!({ "components": { "schemas": { "Size": size } } });
        assert_eq!(undescribed_values(&document), ["Size.m", "Size.l"]);
    }

    #[test]
    fn detects_duplicate_operation_ids() {
        let named = |id: &str| json!({ "get": { "operationId": id } });
        let document = json!({ "paths": { "/a": named("one"), "/b": named("two"), "/c": named("one") } });
        assert_eq!(duplicate_operation_ids(&document).into_iter().collect::<Vec<_>>(), ["one"]);
    }
}

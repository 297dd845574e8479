use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

/// Compares the document with the file that clients are generated from. `UPDATE_OPENAPI=1` rewrites the file;
/// review it before committing.
///
/// Panics on a stale file, a dangling reference or a duplicate operation id.
pub fn check_openapi(file: &Path, document: &str) {
    let parsed: Value = serde_json::from_str(document).expect("the document is JSON");
    let dangling = dangling_references(&parsed);
    assert!(dangling.is_empty(), "dangling references: {dangling:?}");
    let twice = operation_ids_given_twice(&parsed);
    assert!(twice.is_empty(), "duplicate operation IDs: {twice:?}");

    if std::env::var_os("UPDATE_OPENAPI").is_some() {
        std::fs::write(file, document).expect("failed to write the OpenAPI file");
    }
    let written = std::fs::read_to_string(file).unwrap_or_default();
    assert!(
        written == document,
        "{} is stale: run this test with UPDATE_OPENAPI=1, then `make web`",
        file.display()
    );
}

fn dangling_references(document: &Value) -> BTreeSet<&str> {
    let leads_somewhere =
        |reference: &str| reference.strip_prefix('#').is_some_and(|path| document.pointer(path).is_some());
    let references = members(document).filter(|(name, _)| *name == "$ref");
    references.filter_map(|(_, target)| target.as_str()).filter(|target| !leads_somewhere(target)).collect()
}

fn operation_ids_given_twice(document: &Value) -> BTreeSet<&str> {
    let mut seen = BTreeSet::new();
    let ids = members(&document["paths"]).filter(|(name, _)| *name == "operationId");
    ids.filter_map(|(_, id)| id.as_str()).filter(|id| !seen.insert(*id)).collect()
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
    fn a_reference_to_nothing_is_found() {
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
    fn a_name_given_twice_is_found() {
        let named = |id: &str| json!({ "get": { "operationId": id } });
        let document = json!({ "paths": { "/a": named("one"), "/b": named("two"), "/c": named("one") } });
        assert_eq!(operation_ids_given_twice(&document).into_iter().collect::<Vec<_>>(), ["one"]);
    }
}

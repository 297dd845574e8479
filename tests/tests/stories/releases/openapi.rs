//! Finds breaking changes between two OpenAPI documents.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

/// Schemas may refer to themselves.
const DEPTH_MAX: usize = 12;

#[derive(Clone, Copy, PartialEq)]
enum Side {
    Request,
    Response,
}

/// A schema with references and combinators resolved. Alternatives are merged into the union of their fields
/// and values.
#[derive(Default)]
struct Shape {
    types: BTreeSet<String>,
    values: BTreeSet<String>,
    /// An array's items are the field `[]`.
    fields: Map<String, Value>,
    required: BTreeSet<String>,
}

pub(super) fn breaks(old: &Value, new: &Value) -> Vec<String> {
    let mut comparison = Comparison { old, new, breaks: Vec::new() };
    for (path, methods) in entries(&old["paths"]) {
        for (method, was) in entries(methods) {
            comparison.call(&format!("{method} {path}"), was, &new["paths"][path][method]);
        }
    }
    comparison.breaks
}

struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    breaks: Vec<String>,
}

impl Comparison<'_> {
    fn call(&mut self, at: &str, was: &Value, is: &Value) {
        if is.is_null() {
            return self.breaks.push(format!("{at} is gone"));
        }
        self.schema(at, Side::Request, &parameters(was), &parameters(is), 0);
        self.content(at, Side::Request, &was["requestBody"], &is["requestBody"]);
        for (status, response) in entries(&was["responses"]).filter(|(status, _)| status.starts_with('2')) {
            match is["responses"].get(status) {
                Some(now) => self.content(&format!("{at} {status}"), Side::Response, response, now),
                None => self.breaks.push(format!("{at} no longer answers {status}")),
            }
        }
    }

    fn content(&mut self, at: &str, side: Side, was: &Value, is: &Value) {
        for (media_type, body) in entries(&was["content"]) {
            self.schema(at, side, &body["schema"], &is["content"][media_type]["schema"], 0);
        }
    }

    fn schema(&mut self, at: &str, side: Side, was: &Value, is: &Value, depth: usize) {
        let (was, is) = (Shape::of(self.old, was), Shape::of(self.new, is));
        // The server must still accept old requests and return the old response fields. New enum values are
        // allowed.
        let (sent, accepted) = if side == Side::Request { (&was, &is) } else { (&is, &was) };
        if !accepted.types.is_empty() {
            self.breaks.extend(
                sent.types
                    .difference(&accepted.types)
                    .map(|kind| format!("{at}: the type {kind} is a problem")),
            );
        }
        self.breaks.extend(
            accepted
                .required
                .difference(&sent.required)
                .map(|name| format!("{at}.{name} is needed, and not given")),
        );
        if !is.values.is_empty() {
            self.breaks
                .extend(was.values.difference(&is.values).map(|value| format!("{at}: {value} is gone")));
        }
        for (name, field) in &was.fields {
            match is.fields.get(name) {
                None => self.breaks.push(format!("{at}.{name} is gone")),
                Some(now) if depth < DEPTH_MAX => {
                    self.schema(&format!("{at}.{name}"), side, field, now, depth + 1);
                }
                Some(_) => {}
            }
        }
    }
}

impl Shape {
    fn of(document: &Value, schema: &Value) -> Self {
        let mut shape = Self::default();
        shape.add(document, schema, true);
        shape
    }

    fn add(&mut self, document: &Value, schema: &Value, always: bool) {
        if let Some(pointer) = schema["$ref"].as_str() {
            return self.add(document, document.pointer(&pointer[1..]).expect("reference resolves"), always);
        }
        self.types.extend(words(&schema["type"]));
        self.values.extend(words(&schema["enum"]));
        self.required.extend(words(&schema["required"]).filter(|_| always));
        let items = schema.get("items").map(|items| ("[]", items));
        for (name, field) in
            entries(&schema["properties"]).map(|(name, field)| (name.as_str(), field)).chain(items)
        {
            let earlier = self.fields.remove(name);
            self.fields.insert(
                name.to_owned(),
                earlier.map_or_else(|| field.clone(), |earlier| json!({ "oneOf": [earlier, field] })),
            );
        }
        for (combination, always) in [("allOf", always), ("oneOf", false), ("anyOf", false)] {
            for part in schema[combination].as_array().into_iter().flatten() {
                self.add(document, part, always);
            }
        }
    }
}

/// Converts an operation's parameters to one object schema.
fn parameters(call: &Value) -> Value {
    let all = || call["parameters"].as_array().into_iter().flatten();
    let name = |parameter: &Value| parameter["name"].as_str().unwrap_or_default().to_owned();
    let properties: Map<String, Value> =
        all().map(|parameter| (name(parameter), parameter["schema"].clone())).collect();
    let required: Vec<String> = all().filter(|parameter| parameter["required"] == true).map(name).collect();
    json!({ "properties": properties, "required": required })
}

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Accepts a single string or an array of strings.
fn words(value: &Value) -> impl Iterator<Item = String> {
    let values = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    values.iter().filter_map(Value::as_str).map(str::to_owned)
}

#[test]
fn each_kind_of_break_is_found_and_additions_are_none() {
    let body = json!({ "content": { "application/json": { "schema": { "$ref": "#/chat" } } } });
    let old = json!({
        "paths": { "/chats": { "post": { "requestBody": body, "responses": { "201": body } } } },
        "chat": { "required": ["id"], "properties": { "id": { "type": "string" }, "tags": { "items": { "enum": ["a", "b"] } } } },
    });
    for (pointer, value, found) in [
        ("/paths/~1chats", json!({}), "post /chats is gone"),
        ("/paths/~1chats/post/responses", json!({}), "no longer answers 201"),
        ("/chat/properties", json!({ "id": {} }), ".tags is gone"),
        ("/chat/required", json!([]), "201.id is needed"),
        ("/chat/required", json!(["id", "tags"]), "/chats.tags is needed"),
        ("/chat/properties/id/type", json!(["string", "null"]), "201.id: the type null"),
        ("/chat/properties/tags/items/enum", json!(["a"]), "b is gone"),
        ("/chat/properties/tags/items/enum", json!(["a", "b", "c"]), ""),
    ] {
        let mut new = old.clone();
        *new.pointer_mut(pointer).unwrap() = value;
        let breaks = breaks(&old, &new).join("\n");
        assert!(breaks.contains(found) && breaks.is_empty() == found.is_empty(), "{pointer}: {breaks}");
    }
}

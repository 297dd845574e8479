//! Shows an OpenAPI document as one page, without scripts and without any other host.

use std::collections::BTreeMap;

use maud::{DOCTYPE, Markup, PreEscaped, html};
use serde_json::Value;

pub(crate) const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

struct Operation<'a> {
    method: String,
    path: &'a str,
    about: &'a Value,
}

pub(crate) fn page(document: &Value) -> String {
    let mut by_tag: BTreeMap<&str, Vec<Operation<'_>>> = BTreeMap::new();
    for (path, item) in fields(&document["paths"]) {
        for (method, about) in fields(item) {
            let operation = Operation { method: method.to_uppercase(), path, about };
            by_tag.entry(text(&about["tags"][0])).or_default().push(operation);
        }
    }
    let (info, components) = (&document["info"], &document["components"]);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            meta charset="utf-8";
            meta name="viewport" content="width=device-width, initial-scale=1";
            title { (text(&info["title"])) }
            style { (PreEscaped(include_str!("api_docs.css"))) }
            main {
                h1 { (text(&info["title"])) }
                (prose(&info["description"]))
                p { "For code generators, all of this is in " a href="openapi.json" { "openapi.json" } "." }
                dl { @for (name, scheme) in fields(&components["securitySchemes"]) {
                    dt { code { (name) } } dd { (prose(&scheme["description"])) }
                } }
                (contents(&by_tag))
                @for (tag, operations) in &by_tag {
                    h2 { (tag) }
                    @for one in operations { (operation(one)) }
                }
                h2 { "Types" }
                @for (name, about) in fields(&components["schemas"]) {
                    section id=(name) { h3 { (name) } small { (kind(about)) } (prose(&about["description"])) (parts(about)) }
                }
            }
        }
    };
    page.into_string()
}

fn contents(by_tag: &BTreeMap<&str, Vec<Operation<'_>>>) -> Markup {
    html! { nav aria-label="Contents" { @for (tag, operations) in by_tag {
        details open[by_tag.len() < 3] {
            summary { (tag) }
            ul { @for Operation { about, .. } in operations {
                li { a href={ "#" (text(&about["operationId"])) } { (text(&about["summary"])) } }
            } }
        }
    } } }
}

fn operation(Operation { method, path, about }: &Operation<'_>) -> Markup {
    let content = |of: &Value| {
        html! { @for (media_type, body) in fields(&of["content"]) {
            " " small { (kind(&body["schema"])) " (" (media_type) ")" }
        } }
    };
    html! { section id=(text(&about["operationId"])) {
        h3 { (text(&about["summary"])) }
        p { code { b { (method) } " " (path) } }
        (prose(&about["description"]))
        @if about["parameters"].is_array() {
            h4 { "Parameters" }
            dl { @for one in items(&about["parameters"]) {
                (field(text(&one["name"]), &one["schema"], &one["description"], one["required"] == true))
            } }
        }
        @if about["requestBody"].is_object() {
            h4 { "Body" }
            p { (content(&about["requestBody"])) }
        }
        h4 { "Answers" }
        dl { @for (status, answer) in fields(&about["responses"]) {
            dt { code { (status) } (content(answer)) } dd { (prose(&answer["description"])) }
        } }
    } }
}

fn field(name: &str, schema: &Value, description: &Value, is_required: bool) -> Markup {
    html! {
        dt { code { (name) } " " small { (kind(schema)) @if !is_required { ", optional" } } }
        dd {
            (prose(description))
            @if let Some(example) = schema.get("example") { p { small { "For example " code { (example) } } } }
            (parts(schema))
        }
    }
}

/// The fields of an object, also of those that it is made of.
fn parts(schema: &Value) -> Markup {
    let inner = items(&schema["oneOf"]).chain(items(&schema["allOf"])).chain(schema.get("items"));
    html! {
        @if schema["properties"].is_object() { dl { @for (name, about) in fields(&schema["properties"]) {
            (field(name, about, &about["description"], items(&schema["required"]).any(|required| required == name)))
        } } }
        @for part in inner {
            @if part["properties"].is_object() && schema["oneOf"].is_array() { h4 { "One form" } }
            (prose(&part["description"]))
            (parts(part))
        }
    }
}

/// A type in a few words.
fn kind(schema: &Value) -> Markup {
    let joined = |all: Vec<Markup>, word: &str| {
        let mut all: Vec<String> = all.into_iter().map(Markup::into_string).collect();
        all.dedup();
        PreEscaped(all.join(word))
    };
    let of = |list: &str, word| joined(items(&schema[list]).map(kind).collect(), word);
    html! {
        @if let Some((_, name)) = text(&schema["$ref"]).rsplit_once('/') { a href={ "#" (name) } { (name) } }
        @else if schema["oneOf"].is_array() { (of("oneOf", " or ")) }
        @else if schema["allOf"].is_array() { (of("allOf", " and ")) }
        @else if schema["enum"].is_array() { (joined(items(&schema["enum"]).map(|one| html! { code { (one) } }).collect(), " or ")) }
        @else if schema["items"].is_object() { "list of " (kind(&schema["items"])) }
        @else {
            (text(&schema["type"]))
            (joined(items(&schema["type"]).map(|one| html! { (text(one)) }).collect(), " or "))
            @if let Some(format) = schema["format"].as_str() { " (" (format) ")" }
        }
    }
}

/// Of Markdown, the documents use only paragraphs and code.
fn prose(markdown: &Value) -> Markup {
    html! { @for paragraph in text(markdown).split_terminator("\n\n") { p {
        @for (place, piece) in paragraph.split('`').enumerate() {
            @if place % 2 == 1 { code { (piece) } } @else { (piece) }
        }
    } } }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn fields(object: &Value) -> impl Iterator<Item = (&str, &Value)> {
    object.as_object().into_iter().flatten().map(|(name, value)| (name.as_str(), value))
}

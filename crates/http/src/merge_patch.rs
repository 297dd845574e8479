//! JSON merge patches (RFC 7396). A patch's schema is derived from its document's, so the two can't disagree.

use std::borrow::Cow;
use std::marker::PhantomData;

use actix_web::ResponseError as _;
use actix_web::http::StatusCode;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};
use validator::{Validate, ValidationErrors};

use crate::Problem;
use crate::body_schema::{BodySchema, REFERENCE_PREFIX, is_nullable, referenced_name};
use crate::json::parse;

const RETRIES_MAX: usize = 5;

/// A document that a [`MergePatch`] can change.
pub trait Patchable: ToSchema + Serialize + DeserializeOwned + Validate {
    /// Optional fields that keep their value when they're omitted, so null couldn't clear them.
    const UNCHANGED_IF_OMITTED: &[&str];
}

/// Changes to a `T`. Extract it with [`StrictJsonBody`](crate::StrictJsonBody), which rejects unknown names.
#[derive(Debug, Deserialize)]
#[serde(transparent, bound = "")]
pub struct MergePatch<T> {
    changes: Map<String, Value>,
    #[serde(skip)]
    document: PhantomData<T>,
}

impl<T: Patchable> MergePatch<T> {
    /// Repeats `read_and_save` if someone else saved first, unless the patch is for one `version` of the document.
    pub async fn retry_conflicts(
        &self,
        read_and_save: impl AsyncFn() -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let mut retries_left = if self.changes.contains_key("version") { 0 } else { RETRIES_MAX };
        loop {
            match read_and_save().await {
                Err(problem) if problem.status_code() == StatusCode::CONFLICT && retries_left > 0 => {
                    retries_left -= 1;
                }
                result => return result,
            }
        }
    }

    /// Applies the patch, then checks the result as if it had been sent whole.
    pub fn apply(&self, document: &T) -> Result<T, Problem> {
        let mut document = serde_json::to_value(document).expect("documents are plain JSON");
        json_patch::merge(&mut document, &Value::Object(self.changes.clone()));
        parse(document.to_string().as_bytes())
    }

    fn patch_schema() -> BodySchema {
        let BodySchema { root, mut components } = BodySchema::of::<T>();
        let root = patch_object(&root, T::UNCHANGED_IF_OMITTED, &mut components);
        BodySchema { root, components }
    }
}

impl<T> Validate for MergePatch<T> {
    fn validate(&self) -> Result<(), ValidationErrors> {
        // Only the patched document can be validated.
        Ok(())
    }
}

impl<T: Patchable> PartialSchema for MergePatch<T> {
    fn schema() -> RefOr<Schema> {
        from_json(Self::patch_schema().root)
    }
}

impl<T: Patchable> ToSchema for MergePatch<T> {
    fn name() -> Cow<'static, str> {
        format!("{}Patch", T::name()).into()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        let components = Self::patch_schema().components.into_iter();
        schemas.extend(components.map(|(name, schema)| (name, from_json(schema))));
    }
}

fn from_json(schema: Value) -> RefOr<Schema> {
    serde_json::from_value(schema).expect("a patch's schema is as valid as its document's")
}

/// Makes every field optional, and lets null remove the ones that the document can do without.
fn patch_object(object: &Value, unchanged_if_omitted: &[&str], components: &mut Map<String, Value>) -> Value {
    let required = object["required"].as_array().map_or(&[][..], Vec::as_slice);

    let mut fields = Map::new();
    for (name, field) in object["properties"].as_object().into_iter().flatten() {
        let is_needed =
            required.iter().any(|other| other == name) || unchanged_if_omitted.contains(&name.as_str());
        let field = patch_field(field, components);
        fields.insert(name.clone(), if is_needed { field } else { or_null(field) });
    }

    let description = object["description"].as_str().unwrap_or_default();
    json!({
        "type": "object",
        "description": format!("{description} Omitted fields are unchanged."),
        "properties": fields,
        "additionalProperties": false,
    })
}

/// Objects and maps are merged, so they take patches too. Anything else is replaced whole.
fn patch_field(field: &Value, components: &mut Map<String, Value>) -> Value {
    let mut patch = field.clone();
    if field["additionalProperties"].is_object() {
        patch["additionalProperties"] = or_null(field["additionalProperties"].clone());
    }

    let Some(name) = referenced_name(field) else { return patch };
    let Some(object) = components.get(name).filter(|schema| schema["properties"].is_object()).cloned() else {
        return patch;
    };
    let nested = patch_object(&object, &[], components);
    components.insert(format!("{name}Patch"), nested);

    let mut reference = json!({ "$ref": format!("{REFERENCE_PREFIX}{name}Patch") });
    let descriptions =
        [field, &field["oneOf"][0], &field["oneOf"][1]].map(|schema| schema.get("description"));
    if let Some(description) = descriptions.into_iter().flatten().next() {
        reference["description"] = description.clone();
    }
    reference
}

fn or_null(mut schema: Value) -> Value {
    if is_nullable(&schema) {
        return schema;
    }
    if !schema["type"].is_string() {
        return json!({ "oneOf": [schema, { "type": "null" }] });
    }
    schema["type"] = json!([schema["type"], "null"]);
    schema
}

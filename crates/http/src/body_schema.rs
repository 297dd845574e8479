//! Checks the field names of a JSON body against its OpenAPI schema.
//!
//! serde can't do this for a type that is also stored, because stored documents must load even if another release
//! added a field. It also never sees a name that a merge patch sets to null, and stops at the first missing field.

use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::Problem;
use crate::validation::escape_pointer_segment;

pub(crate) const REFERENCE_PREFIX: &str = "#/components/schemas/";

/// A schema as JSON, with the named schemas that it refers to.
pub(crate) struct BodySchema {
    pub(crate) root: Value,
    pub(crate) components: Map<String, Value>,
}

impl BodySchema {
    pub(crate) fn of<T: ToSchema>() -> Self {
        let mut components = Vec::new();
        T::schemas(&mut components);

        let to_json = |schema| serde_json::to_value(schema).expect("a schema is plain JSON");
        Self {
            root: to_json(T::schema()),
            components: components.into_iter().map(|(name, schema)| (name, to_json(schema))).collect(),
        }
    }

    /// Rejects the first name that the schema lacks, and null where the schema doesn't allow it.
    pub(crate) fn check(&self, body: &Map<String, Value>) -> Result<(), Problem> {
        self.check_object(&self.root, body, "")
    }

    fn check_value(&self, schema: &Value, value: &Value, pointer: &str) -> Result<(), Problem> {
        match value {
            Value::Null if !is_nullable(schema) => Err(Problem::invalid_field(pointer, "can't be null")),
            Value::Object(object) => self.check_object(self.resolve(schema), object, pointer),
            Value::Array(items) => items.iter().enumerate().try_for_each(|(index, item)| {
                self.check_value(&self.resolve(schema)["items"], item, &format!("{pointer}/{index}"))
            }),
            _ => Ok(()),
        }
    }

    fn check_object(
        &self,
        schema: &Value,
        object: &Map<String, Value>,
        pointer: &str,
    ) -> Result<(), Problem> {
        // A map takes any name. If the schema isn't an object at all, serde reports the wrong type.
        let Some(fields) = schema["properties"].as_object() else { return Ok(()) };

        for (name, value) in object {
            let pointer = format!("{pointer}/{}", escape_pointer_segment(name));
            let Some(field) = fields.get(name) else {
                let known = Vec::from_iter(fields.keys().map(String::as_str)).join(", ");
                return Err(Problem::invalid_field(
                    pointer,
                    format!("isn't a known field. Use one of: {known}"),
                ));
            };
            self.check_value(field, value, &pointer)?;
        }
        Ok(())
    }

    /// The pointers of the required fields that `body` lacks, at any depth.
    pub(crate) fn missing_fields(&self, body: &Value) -> Vec<String> {
        let mut missing = Vec::new();
        self.collect_missing(&self.root, body, "", &mut missing);
        missing
    }

    fn collect_missing(&self, schema: &Value, value: &Value, pointer: &str, missing: &mut Vec<String>) {
        let schema = self.resolve(schema);
        let child = |name: &str| format!("{pointer}/{}", escape_pointer_segment(name));

        if let Value::Object(object) = value {
            let required = schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
            missing.extend(required.filter(|name| !object.contains_key(*name)).map(child));
            for (name, value) in object {
                self.collect_missing(&schema["properties"][name], value, &child(name), missing);
            }
        }
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            self.collect_missing(&schema["items"], item, &format!("{pointer}/{index}"), missing);
        }
    }

    /// The schema itself, or the one that it refers to.
    fn resolve<'a>(&'a self, schema: &'a Value) -> &'a Value {
        referenced_name(schema).and_then(|name| self.components.get(name)).unwrap_or(schema)
    }
}

/// utoipa writes an optional reference as `oneOf` null and the reference.
fn alternatives(schema: &Value) -> &[Value] {
    schema["oneOf"].as_array().map_or(std::slice::from_ref(schema), Vec::as_slice)
}

pub(crate) fn referenced_name(schema: &Value) -> Option<&str> {
    alternatives(schema).iter().find_map(|schema| schema["$ref"].as_str()?.strip_prefix(REFERENCE_PREFIX))
}

pub(crate) fn is_nullable(schema: &Value) -> bool {
    alternatives(schema).iter().any(|schema| match &schema["type"] {
        Value::Array(types) => types.iter().any(|name| name == "null"),
        name => name == "null",
    })
}

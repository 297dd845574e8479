//! The JSON that lists a message's attachments in its database row.

use serde::Deserialize;

use super::{Attachment, Attachments, FileKind};

/// Version 1.1 stored video and audio as documents, with their kind in a second field.
#[derive(Deserialize)]
struct StoredAttachment {
    #[serde(flatten)]
    file: Attachment,
    actual_kind: Option<FileKind>,
}

impl Attachments {
    pub fn to_json(&self) -> Option<String> {
        (!self.is_empty()).then(|| serde_json::to_string(&self.0).expect("attachments always serialize"))
    }
}

impl TryFrom<Option<String>> for Attachments {
    type Error = serde_json::Error;

    fn try_from(json: Option<String>) -> Result<Self, Self::Error> {
        let stored: Vec<StoredAttachment> =
            json.map_or(Ok(Vec::new()), |json| serde_json::from_str(&json))?;
        let restore = |StoredAttachment { file, actual_kind }| Attachment {
            kind: actual_kind.unwrap_or(file.kind),
            ..file
        };
        Ok(Self(stored.into_iter().map(restore).collect()))
    }
}

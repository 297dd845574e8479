//! The JSON that lists a message's attachments in its database row.

use serde::{Deserialize, Serialize};

use super::{Attachment, Attachments, FileKind};

/// The previous release can't load a chat that has a `kind` it doesn't know, but it ignores unknown fields.
#[derive(Serialize, Deserialize)]
struct StoredAttachment {
    #[serde(flatten)]
    file: Attachment,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    actual_kind: Option<FileKind>,
}

impl Attachments {
    pub fn to_json(&self) -> Option<String> {
        let stored = self.iter().map(|file| {
            let kind = file.kind.for_previous_release();
            let actual_kind = (kind != file.kind).then_some(file.kind);
            StoredAttachment { file: Attachment { kind, ..file.clone() }, actual_kind }
        });
        (!self.is_empty()).then(|| {
            serde_json::to_string(&stored.collect::<Vec<_>>()).expect("attachments always serialize")
        })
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

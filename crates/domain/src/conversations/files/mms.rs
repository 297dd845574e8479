//! The attachments of an MMS, which are declared before they're downloaded.

use super::{Attachment, Attachments, FILES_PER_MESSAGE, FileKind};
use crate::conversations::vcard::is_vcard_type;
use crate::{Clock, FileId};

/// No upload can have this name, because theirs end in `.pdf`.
const CARD_NAME: &str = "card.vcf";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MmsPart {
    File(FileKind),
    /// A contact or location, whose summary may be in the message text.
    Card {
        is_summarized: bool,
    },
    Unsupported,
}

impl MmsPart {
    pub fn from_media_type(media_type: &str) -> Self {
        if is_vcard_type(media_type) {
            return Self::Card { is_summarized: false };
        }
        FileKind::from_mms_type(media_type).map_or(Self::Unsupported, Self::File)
    }

    /// Whether the reader misses this part entirely unless its file is stored.
    pub const fn needs_file(self) -> bool {
        !matches!(self, Self::Card { is_summarized: true })
    }
}

impl Attachments {
    pub fn for_mms(parts: &[MmsPart], clock: &dyn Clock) -> Self {
        let new = |kind| Attachment::new(FileId::mint(clock), kind);
        let files = parts.iter().filter_map(|part| match part {
            MmsPart::File(kind) => Some(new(*kind)),
            MmsPart::Card { .. } => {
                Some(Attachment { name: Some(CARD_NAME.to_owned()), ..new(FileKind::Document) })
            }
            MmsPart::Unsupported => None,
        });
        Self(files.take(FILES_PER_MESSAGE).collect())
    }
}

impl Attachment {
    pub(super) fn is_card(&self) -> bool {
        self.name.as_deref() == Some(CARD_NAME)
    }
}

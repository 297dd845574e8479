//! Describes attachments in text-only channels: `(photo) Water under the sink`. The label comes first so it
//! survives truncation.

use super::{Attachment, Attachments, FileKind};

impl Attachments {
    /// For staff, in English.
    pub fn marked(&self, words: &str) -> String {
        self.marked_in("en", words)
    }

    /// For a customer, in one of the widget's languages.
    pub fn marked_in(&self, locale: &str, words: &str) -> String {
        if self.is_empty() {
            return words.to_owned();
        }
        let [photo, photos, voice] = match &*locale.split('-').next().unwrap_or(locale).to_ascii_lowercase() {
            "es" | "pt" => ["foto", "fotos", "audio"],
            "fr" => ["photo", "photos", "message vocal"],
            "de" => ["Foto", "Fotos", "Sprachnachricht"],
            "ar" => ["صورة", "صور", "رسالة صوتية"],
            _ => ["photo", "photos", "voice"],
        };
        let of = |kind| self.iter().filter(move |file| file.kind == kind);
        let counted = |kind, one: &str, many: &str| match of(kind).count() {
            0 => None,
            1 => Some(one.to_owned()),
            count => Some(format!("{count} {many}")),
        };
        let seconds =
            (of(FileKind::Voice).filter_map(|file: &Attachment| file.duration_ms).sum::<u32>() + 500) / 1_000;
        let length =
            if seconds > 0 { format!(" {}:{:02}", seconds / 60, seconds % 60) } else { String::new() };
        let parts = [
            counted(FileKind::Photo, photo, photos),
            counted(FileKind::Document, "PDF", "PDFs"),
            of(FileKind::Voice).next().map(|_| format!("{voice}{length}")),
        ];
        let mark = parts.into_iter().flatten().collect::<Vec<_>>().join(", ");
        format!("({mark}) {words}").trim_end().to_owned()
    }
}

//! Describes attachments in text-only channels: `(photo) Water under the sink`. The label comes first so it
//! survives truncation.

use super::{Attachment, Attachments, FileKind, UploadState};
use crate::conversations::vcard::without_summaries;

impl Attachments {
    /// For staff, in English.
    pub fn with_label(&self, text: &str) -> String {
        self.with_localized_label("en", text)
    }

    /// For a customer, in one of the widget's languages.
    pub fn with_localized_label(&self, locale: &str, text: &str) -> String {
        let has_card_summary = without_summaries(text) != text;
        // Files that will never arrive are left out, unless there's nothing else to say.
        let is_listed = |file: &&Attachment| {
            let is_rejected = file.content == UploadState::Rejected;
            let is_summarized_card = file.is_card() && has_card_summary;
            text.is_empty() || !(is_rejected || is_summarized_card)
        };
        if !self.iter().any(|file| is_listed(&file)) {
            return text.to_owned();
        }

        let language = locale.split('-').next().unwrap_or(locale).to_ascii_lowercase();
        let [photo, photos, video, videos, audio, voice] = match &*language {
            "es" | "pt" => ["foto", "fotos", "video", "videos", "audio", "audio"],
            "fr" => ["photo", "photos", "vidéo", "vidéos", "audio", "message vocal"],
            "de" => ["Foto", "Fotos", "Video", "Videos", "Audio", "Sprachnachricht"],
            "ar" => ["صورة", "صور", "فيديو", "مقاطع فيديو", "ملف صوتي", "رسالة صوتية"],
            _ => ["photo", "photos", "video", "videos", "audio", "voice"],
        };

        let of_kind =
            |kind| self.iter().filter(is_listed).filter(move |file| file.kind == kind && !file.is_card());
        let pluralize = |kind, one: &str, many: &str| match of_kind(kind).count() {
            0 => None,
            1 => Some(one.to_owned()),
            count => Some(format!("{count} {many}")),
        };
        let voice_ms: u32 = of_kind(FileKind::Voice).filter_map(|file: &Attachment| file.duration_ms).sum();
        let seconds = (voice_ms + 500) / 1_000;
        let length =
            if seconds > 0 { format!(" {}:{:02}", seconds / 60, seconds % 60) } else { String::new() };

        let parts = [
            pluralize(FileKind::Photo, photo, photos),
            pluralize(FileKind::Video, video, videos),
            pluralize(FileKind::Document, "PDF", "PDFs"),
            self.iter().filter(is_listed).any(Attachment::is_card).then(|| "vCard".to_owned()),
            of_kind(FileKind::Audio).next().map(|_| audio.to_owned()),
            of_kind(FileKind::Voice).next().map(|_| format!("{voice}{length}")),
        ];
        let label = parts.into_iter().flatten().collect::<Vec<_>>().join(", ");
        format!("({label}) {text}").trim_end().to_owned()
    }
}

//! Attachments on a chat's page.

use deskbell_domain::conversations::files::{ChatFile, FileKind, FileState};
use maud::{Html, html};

use super::icons::{CAMERA, MICROPHONE, icon};

/// Matches `ACCEPT` in `web/files/prepare.js`.
const ACCEPT: &str = "image/jpeg,image/png,image/gif,image/webp,image/avif,image/tiff,video/*,audio/*,\
     .mp3,.m4a,.aac,.wav,.ogg,.opus,.amr,application/pdf";

/// `from` completes the accessible label, as in "from Maria, 14:02".
pub(super) fn attachment(file: &ChatFile, from: &str, is_uploading: bool) -> Html {
    let (noun, title) = match file.kind {
        FileKind::Photo => ("photo", "Photo"),
        FileKind::Document => ("file", "File"),
        FileKind::Video => ("video", "Video"),
        FileKind::Audio => ("recording", "Recording"),
        FileKind::Voice => ("voice message", "Voice message"),
    };
    let is_uploading = is_uploading && !file.refused;
    let label = format!("{title} {from}");

    html! {
        @match (&file.url, file.kind) {
            (None, _) if file.state == FileState::Removed => p.absent { (title) " removed" },
            (None, _) => p.absent data-coming=(file.id) data-moving[is_uploading] {
                @if is_uploading { "A " (noun) " is on its way." } @else { "The " (noun) " didn't upload." }
            },
            (Some(url), FileKind::Photo) => a.photo href=(url) target="_blank" {
                img src=[&file.small_url] width=[file.width] height=[file.height] alt=(label) loading="lazy";
            },
            (Some(url), FileKind::Document) => p {
                a href=(url) { bdi { (file.name.as_deref().unwrap_or(title)) } }
                " (" (format_size(file.bytes.unwrap_or_default())) ")"
            },
            // Audio players show no duration until the metadata has loaded.
            (Some(url), FileKind::Voice) => audio id=(file.id) controls preload="metadata" src=(url) aria-label=(label) {},
            (Some(url), FileKind::Video | FileKind::Audio) => {
                @if file.kind == FileKind::Video {
                    video id=(file.id) controls playsinline preload="metadata" src=(url) aria-label=(label) {}
                } @else {
                    audio id=(file.id) controls preload="metadata" src=(url) aria-label=(label) {}
                }
                a.download href={ (url) "?download" } {
                    "Won't play? Download it (" (format_size(file.bytes.unwrap_or_default())) ")"
                }
            },
        }
    }
}

fn format_size(bytes: i64) -> String {
    if bytes < 999_000 {
        format!("{} kB", ((bytes + 500) / 1_000).max(1))
    } else {
        format!("{:.1} MB", bytes as f64 / 1e6)
    }
}

/// Hidden until the script loads.
pub(super) fn camera_button() -> Html {
    html! {
        input id="chooser" type="file" accept=(ACCEPT) multiple hidden;
        button.sign id="camera" type="button" aria-label="Send a photo" hidden { (icon(CAMERA)) }
    }
}

pub(super) fn microphone_button() -> Html {
    html! { button.sign id="microphone" type="button" aria-label="Record a voice message" hidden { (icon(MICROPHONE)) } }
}

/// The file input for browsers without JavaScript.
pub(super) fn fallback_input() -> Html {
    html! {
        details id="upload" {
            summary { "Add a photo" }
            input type="file" name="file" accept=(ACCEPT) multiple aria-label="Photos, videos, or PDFs";
        }
    }
}

//! SVG icons that inherit the surrounding text color.

use maud::{Html, html};

pub(super) const BACK: &str = "M12.5 4.5 7 10l5.5 5.5";
pub(super) const BELL: &str = "M3.5 14.5h13M5 12.5a5 5 0 0 1 10 0ZM10 7.5V5.5M8.5 5.5h3";
pub(super) const CAMERA: &str = "M3 7.5A1.5 1.5 0 0 1 4.5 6h2l1.2-2h4.6l1.2 2h2A1.5 1.5 0 0 1 17 7.5v7a1.5 1.5 0 0 1-1.5 1.5h-11A1.5 1.5 0 0 1 3 14.5ZM10 8.2a2.6 2.6 0 1 0 0 5.2 2.6 2.6 0 0 0 0-5.2Z";
pub(super) const MICROPHONE: &str =
    "M7.5 5.5a2.5 2.5 0 0 1 5 0v4a2.5 2.5 0 0 1-5 0ZM5 9.5a5 5 0 0 0 10 0M10 14.5V17";
pub(super) const MORE: &str = "M4.6 10h.8M5 9.6v.8M9.6 10h.8M10 9.6v.8M14.6 10h.8M15 9.6v.8";
pub(super) const PHONE: &str = "M5 3.5h2.5l1.3 3.3-1.7 1.3a9 9 0 0 0 4.8 4.8l1.3-1.7 3.3 1.3V15a1.5 1.5 0 0 1-1.5 1.5A11.5 11.5 0 0 1 3.5 5 1.5 1.5 0 0 1 5 3.5Z";
pub(super) const SEND: &str = "m3.5 10 13-6.5-4.5 13-2.5-5.5z";

pub(super) fn icon(outline: &str) -> Html {
    html! { svg viewBox="0 0 20 20" width="20" height="20" aria-hidden="true" { path d=(outline) {} } }
}

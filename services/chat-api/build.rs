//! Embeds the widget, its loader, and the demo page in the binary.

fn main() {
    deskbell_embed::embed("widget", &["widget.js", "demo/index.html", "chat/index.html"]);
}

//! Puts the chat's loader, its window and the demo page into the program.

fn main() {
    deskbell_embed::embed("../../web/widget", &["widget.js", "demo/index.html", "chat/index.html"]);
}

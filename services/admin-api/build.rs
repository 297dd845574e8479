//! Embeds the panel in the binary.

fn main() {
    deskbell_embed::embed("admin", &["index.html"]);
}

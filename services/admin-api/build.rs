//! Embeds the panel in the binary.

fn main() {
    deskbell_embed::embed("../../web/admin", &["index.html"]);
}

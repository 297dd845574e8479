//! Embeds the admin panel in the binary.

fn main() {
    deskbell_embed::embed("admin", &["index.html"]);
}

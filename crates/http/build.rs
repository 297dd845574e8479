//! Embeds the API reference viewer, which every service serves at `/docs`.

fn main() {
    deskbell_embed::embed("api-docs", &["index.html", "rapidoc-min.js"]);
}

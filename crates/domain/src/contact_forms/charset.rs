//! Turns the bytes of a URL-encoded or multipart form into text, in the charset that its sender declared.

use encoding_rs::{Encoding, UTF_8};

/// Browsers fill in a hidden field of this name with the form's charset (RFC 7578, section 4.6).
const CHARSET_FIELD: &str = "_charset_";

#[derive(Debug)]
pub struct MultipartField {
    /// The multipart parser reads it from a header, as UTF-8.
    pub name: String,
    pub value: Vec<u8>,
    /// From the field's own `Content-Type`.
    pub charset: Option<String>,
}

/// Takes and returns names and values. `charset` is from the request's `Content-Type`.
pub(super) fn decode_url_encoded(
    fields: Vec<(Vec<u8>, Vec<u8>)>,
    charset: Option<&str>,
) -> Vec<(String, String)> {
    let (declarations, answers): (Vec<_>, Vec<_>) =
        fields.into_iter().partition(|(name, _)| name == CHARSET_FIELD.as_bytes());
    let encoding = form_encoding(charset, declarations.first().map(|(_, value)| &**value));

    answers.into_iter().map(|(name, value)| (decode(&name, encoding), decode(&value, encoding))).collect()
}

pub(super) fn decode_multipart(fields: Vec<MultipartField>, charset: Option<&str>) -> Vec<(String, String)> {
    let (declarations, answers): (Vec<_>, Vec<_>) =
        fields.into_iter().partition(|field| field.name == CHARSET_FIELD);
    let default = form_encoding(charset, declarations.first().map(|field| &*field.value));

    let decode_field = |field: MultipartField| {
        let encoding = field.charset.and_then(encoding).unwrap_or(default);
        (field.name, decode(&field.value, encoding))
    };
    answers.into_iter().map(decode_field).collect()
}

fn decode(bytes: &[u8], encoding: &'static Encoding) -> String {
    encoding.decode(bytes).0.into_owned()
}

/// An unknown charset counts as none, since refusing the form would lose the lead.
fn form_encoding(in_header: Option<&str>, in_field: Option<&[u8]>) -> &'static Encoding {
    in_header.and_then(encoding).or_else(|| in_field.and_then(encoding)).unwrap_or(UTF_8)
}

/// Browsers submit a UTF-16 page's form in UTF-8, which `output_encoding` accounts for.
fn encoding(label: impl AsRef<[u8]>) -> Option<&'static Encoding> {
    Encoding::for_label(label.as_ref()).map(Encoding::output_encoding)
}

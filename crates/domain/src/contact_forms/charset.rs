//! Turns the bytes of a form into text, in the charset that its sender declared.

use encoding_rs::{Encoding, UTF_8};

/// Browsers fill in a hidden field of this name with the form's charset (RFC 7578, section 4.6).
const CHARSET_FIELD: &str = "_charset_";

#[derive(Debug)]
pub struct FormField {
    pub name: Vec<u8>,
    pub value: Vec<u8>,
    /// From a multipart field's own `Content-Type`.
    pub charset: Option<String>,
}

/// Decodes one submission.
#[derive(Default)]
pub(super) struct Decoder {
    /// Whether any bytes weren't valid in their charset, and became `\u{fffd}`.
    pub(super) has_errors: bool,
}

impl Decoder {
    /// JSON is always UTF-8.
    pub(super) fn json(&mut self, body: &[u8]) -> String {
        self.decode(body, UTF_8)
    }

    /// Returns names and values. `charset` is from the request's `Content-Type`.
    pub(super) fn fields(&mut self, fields: Vec<FormField>, charset: Option<&str>) -> Vec<(String, String)> {
        let (declarations, answers): (Vec<_>, Vec<_>) =
            fields.into_iter().partition(|field| field.name == CHARSET_FIELD.as_bytes());
        let default = form_encoding(charset, declarations.first().map(|field| &*field.value));

        let decode_field = |field: FormField| {
            let own = field.charset.and_then(encoding).unwrap_or(default);
            (self.decode(&field.name, default), self.decode(&field.value, own))
        };
        answers.into_iter().map(decode_field).collect()
    }

    fn decode(&mut self, bytes: &[u8], encoding: &'static Encoding) -> String {
        let (text, _, has_errors) = encoding.decode(bytes);
        self.has_errors |= has_errors;
        text.into_owned()
    }
}

/// An unknown charset counts as none, since refusing the form would lose the lead.
fn form_encoding(in_header: Option<&str>, in_field: Option<&[u8]>) -> &'static Encoding {
    in_header.and_then(encoding).or_else(|| in_field.and_then(encoding)).unwrap_or(UTF_8)
}

/// Browsers submit a UTF-16 page's form in UTF-8, which `output_encoding` accounts for.
fn encoding(label: impl AsRef<[u8]>) -> Option<&'static Encoding> {
    Encoding::for_label(label.as_ref()).map(Encoding::output_encoding)
}

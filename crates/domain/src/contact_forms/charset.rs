//! Turns the bytes of a form into text, in the charset that its sender declared.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8};

/// Browsers fill in a hidden field of this name with the form's charset (RFC 7578, section 4.6).
const CHARSET_FIELD: &str = "_charset_";

#[derive(Debug)]
pub struct FormField {
    pub name: Vec<u8>,
    pub value: Vec<u8>,
    /// From a multipart field's own `Content-Type`.
    pub charset: Option<String>,
    /// Whether we kept only the start of the name or value, which may then end in the middle of a character.
    pub is_cut: bool,
}

/// Decodes one submission.
#[derive(Default)]
pub(super) struct Decoder {
    /// Whether any bytes weren't valid in their charset, and became `\u{fffd}`.
    pub(super) has_errors: bool,
}

impl Decoder {
    /// JSON is always UTF-8.
    pub(super) fn json<'a>(&mut self, body: &'a [u8]) -> Cow<'a, str> {
        let (text, _, has_errors) = UTF_8.decode(body);
        self.has_errors |= has_errors;
        text
    }

    /// Returns names and values. `charset` is from the request's `Content-Type`.
    pub(super) fn fields(&mut self, fields: Vec<FormField>, charset: Option<&str>) -> Vec<(String, String)> {
        let (declarations, answers): (Vec<_>, Vec<_>) =
            fields.into_iter().partition(|field| field.name == CHARSET_FIELD.as_bytes());
        let default = form_encoding(charset, declarations.first().map(|field| &*field.value));

        let decode_field = |field: FormField| {
            let own = field.charset.and_then(encoding).unwrap_or(default);
            (self.decode(&field.name, default, field.is_cut), self.decode(&field.value, own, field.is_cut))
        };
        answers.into_iter().map(decode_field).collect()
    }

    fn decode(&mut self, bytes: &[u8], encoding: &'static Encoding, is_cut: bool) -> String {
        let (mut text, _, mut has_errors) = encoding.decode(bytes);

        // Half a character at the end is our doing, not the sender's.
        if is_cut && let Some(whole) = text.strip_suffix(char::REPLACEMENT_CHARACTER) {
            has_errors = whole.contains(char::REPLACEMENT_CHARACTER);
            text = Cow::Owned(whole.to_owned());
        }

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

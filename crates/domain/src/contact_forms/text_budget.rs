//! Cuts long values before they're decoded, which can turn each byte outside ASCII into three.
//!
//! Only those bytes count. A file in a `data:` URL has none, so it's never cut, and neither is the JSON around it when
//! a sender puts the whole submission in one value.

/// For all values together. Once it's used up, each value keeps only its start.
const TOTAL_BYTES_MAX: usize = 1_000_000;
/// Leaves room for the values after a huge one.
const VALUE_BYTES_MAX: usize = 250_000;
const VALUE_BYTES_MIN: usize = 200;

const LONGEST_CHARACTER: usize = 4;

#[derive(Default)]
pub(super) struct TextBudget {
    used: usize,
}

impl TextBudget {
    /// How many bytes of a value to keep.
    pub(super) fn take(&mut self, value: impl Iterator<Item = u8>) -> usize {
        let allowed = TOTAL_BYTES_MAX.saturating_sub(self.used).clamp(VALUE_BYTES_MIN, VALUE_BYTES_MAX);
        let limit = self.used + allowed;

        let fits = |byte: &u8| {
            self.used += usize::from(!byte.is_ascii());
            self.used <= limit
        };
        value.take_while(fits).count()
    }
}

/// Copies JSON, with its strings cut to fit one budget.
pub(super) fn cut_json_strings(mut json: &[u8]) -> Vec<u8> {
    let mut budget = TextBudget::default();
    let mut cut = Vec::new();

    while let Some(quote) = json.iter().position(|byte| *byte == b'"') {
        let (syntax, rest) = json.split_at(quote + 1);
        let (string, rest) = rest.split_at(string_length(rest));
        let (closing_quote, rest) = rest.split_at(rest.len().min(1));

        let kept = whole_characters(string, budget.take(string.iter().copied()));
        cut.extend([syntax, kept, closing_quote].into_iter().flatten());
        json = rest;
    }

    cut.extend_from_slice(json);
    cut
}

/// The bytes up to the first quote that isn't escaped.
fn string_length(json: &[u8]) -> usize {
    let mut length = 0;
    while let Some(byte) = json.get(length).filter(|byte| **byte != b'"') {
        length += if *byte == b'\\' { 2 } else { 1 };
    }
    length.min(json.len())
}

/// At most `length` bytes of UTF-8 that may be invalid, without half a character at the end.
fn whole_characters(text: &[u8], length: usize) -> &[u8] {
    let is_inside_character =
        |at: &usize| text.get(*at).is_some_and(|byte| byte & 0b1100_0000 == 0b1000_0000);
    let end = (0..=length).rev().take(LONGEST_CHARACTER).find(|at| !is_inside_character(at));
    &text[..end.unwrap_or(length)]
}

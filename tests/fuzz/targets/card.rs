//! Texted contact cards.
#![no_main]

use std::hint::black_box;

use deskbell_domain::conversations::{Author, vcard};
use deskbell_fuzz::stretch;

libfuzzer_sys::fuzz_target!(|input: &[u8]| read(input));

fn read(input: &[u8]) {
    let file = stretch(input, 256 * 1_024);
    black_box(vcard::summarize(&file, Author::Agent));
    if let Some(summary) = vcard::summarize(&file, Author::Visitor) {
        assert_eq!(vcard::without_summaries(&summary), "");
    }
}

//! File types and voice messages. Libraries decode photos.
#![no_main]

use std::hint::black_box;
use std::panic;

use deskbell_media::{Format, sanitize_voice};

libfuzzer_sys::fuzz_target!(init: allow_library_panics(), |input: &[u8]| read(input));

fn read(input: &[u8]) {
    black_box(Format::identify(input));
    black_box(panic::catch_unwind(|| sanitize_voice(input.to_vec())).ok());
}

/// Symphonia panics on some damaged files, which ends only the decoder process.
fn allow_library_panics() {
    let report = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        if !panic.location().is_some_and(|location| location.file().contains("symphonia")) {
            report(panic);
        }
    }));
}

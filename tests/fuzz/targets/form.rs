//! Contact form submissions.
#![no_main]

use std::hint::black_box;

use deskbell_domain::contact_forms::{ChosenRoles, FormBody, Lead, Submission};
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::phone::Country;
use deskbell_fuzz::{SETTINGS, stretch};

libfuzzer_sys::fuzz_target!(|input: &[u8]| read(input));

fn read(input: &[u8]) {
    let Ok(mut form) = FormBody::parse(&stretch(input, 200_000), None) else { return };
    let files = form.payload.take_inline_files();
    let submission = Submission::read(&form, "Zm9ybS1rZXk");
    let mut lead = Lead::new(&submission, &ChosenRoles::new(), &SETTINGS, Country::US);
    lead.note_refused_files(files.len());
    assert!(MessageBody::parse(&lead.body).is_ok());
    black_box(lead.sender(Country::US));
    black_box(submission.into_sample(&lead));
}

//! A customer's details and tokens, before any length check.
#![no_main]

use std::hint::black_box;

use deskbell_domain::business::widget_settings::WebOrigin;
use deskbell_domain::conversations::files::{Attachment, Attachments, FileKind};
use deskbell_domain::conversations::message_input::{
    ContactEmail, ContactPhone, CustomerName, Locale, MessageBody, PageUrl, mailto_uri, normalize_email,
};
use deskbell_domain::conversations::rating::sanitize_comment;
use deskbell_domain::integrations::identity_token;
use deskbell_domain::integrations::secrets::Secrets;
use deskbell_domain::phone::{Country, PhoneNumber, extract_number};
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_domain::{FileId, ManualClock, Timestamp};
use deskbell_fuzz::stretch_text;

libfuzzer_sys::fuzz_target!(|input: &[u8]| read(input));

fn read(input: &[u8]) {
    let text = stretch_text(input, 65_536);
    black_box(MessageBody::parse(&text).ok());
    black_box(CustomerName::new(&text));
    black_box(ContactEmail::new(&text));
    black_box(normalize_email(&text));
    black_box(mailto_uri(&text));
    black_box(ContactPhone::new(&text));
    black_box(PhoneNumber::parse(&text, Country::US).ok());
    black_box(PhoneNumber::from_e164_stored(&text).ok());
    black_box(extract_number(&text, Country::US));
    black_box(PageUrl::parse(&text).ok());
    black_box(WebOrigin::from_page_url(&text).ok());
    black_box(Locale::parse(&text).ok());
    black_box(sanitize_comment(&text));
    black_box(VisitorToken::parse(&text).ok());

    let mut secrets = Secrets::default();
    secrets.current = Some("secret".to_owned());
    black_box(identity_token::verify(&text, &secrets, Timestamp::default()).ok());

    let file = Attachment::new(FileId::mint(&ManualClock::new(Timestamp::default())), FileKind::Document);
    black_box(Attachments::parse(vec![Attachment { name: Some(text), ..file }]).ok());
}

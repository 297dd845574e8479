//! Everything that reads a chat message, a text, or a voicemail.
#![no_main]

#[path = "../../../services/admin-api/src/link_pages/linkify.rs"]
mod linkify;
#[path = "../../../services/admin-api/src/link_pages/map_link.rs"]
mod map_link;

use std::hint::black_box;
use std::time::Duration;

use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::BODY_MAX_CHARS;
use deskbell_domain::conversations::no_reply_needed;
use deskbell_domain::conversations::search::{SearchDocument, SearchQuery, SearchedText};
use deskbell_domain::incoming_calls::{add_speech, missed_call_message};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::templates::{ComposeInput, EmailText, PushText, SmsText};
use deskbell_domain::offline_replies::{is_opt_out_request, message_from_sms, says_wrong_number};
use deskbell_domain::phone::Country;
use deskbell_domain::urgency::detect::detect_urgency;
use deskbell_domain::urgency::offer;
use deskbell_domain::{phone_auto_replies, urgent_keywords};
use deskbell_fuzz::{SETTINGS, stretch_text};
use uuid::Uuid;

libfuzzer_sys::fuzz_target!(|input: &[u8]| read(input));

fn read(input: &[u8]) {
    let text: String = stretch_text(input, 4 * BODY_MAX_CHARS).chars().take(BODY_MAX_CHARS).collect();
    let start: String = text.chars().take(100).collect();
    black_box(detect_urgency(&text, false, &SETTINGS));
    black_box(urgent_keywords::is_hazard(&text).then(|| urgent_keywords::hazard_language(&text, "en")));
    black_box(no_reply_needed::needs_no_reply(&text));
    black_box(no_reply_needed::is_acknowledgment(&text));
    black_box(offer::accepts_offer(&text, true));
    black_box(offer::says_only_urgent(&text));
    black_box(phone_auto_replies::is_automatic(&text, &SETTINGS, Duration::ZERO));
    black_box(phone_auto_replies::is_approving_reaction(&text, &SETTINGS));
    black_box(phone_auto_replies::own_words(&text, &SETTINGS.business_name));
    black_box(phone_auto_replies::should_ignore(&text, &SETTINGS.business_name));
    black_box(is_opt_out_request(&text));
    black_box(says_wrong_number(&text));
    black_box(message_from_sms("+14155550134", &text, &Attachments::default(), false));
    black_box(missed_call_message(&add_speech(&add_speech("", 0, &start, true), 0, &text, true)));
    black_box(linkify::linkify(&text, Country::US));
    black_box(linkify::linkify_job_details(&text, Country::US));
    black_box(SearchDocument::new(&text));

    let searched = SearchedText { id: Uuid::nil(), body: text.clone() };
    black_box(SearchQuery::new(&start).best_match(&[searched], &[]));

    let preview = Quote::new(None, &text).words;
    let facts = NoticeFacts::first_message(Some(&start), &preview);
    let kind = NoticeKind::Chat(NoticeType::NewChat);
    let notice = ComposeInput::new(kind, &facts, Duration::ZERO, "https://a.example", SETTINGS.other_scripts);
    black_box(SmsText::compose(&notice));
    black_box(EmailText::notice(&notice, true));
    black_box(PushText::notice(&notice));
}

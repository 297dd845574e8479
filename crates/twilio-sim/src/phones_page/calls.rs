//! Renders recent calls, each as a separate phone.

use std::fmt::Write as _;

use super::escape;
use crate::call::PhoneCall;

const CALLS_MAX: usize = 3;

/// Each value is the body for `/control/calls/…`.
const KEYS: &str = concat!(
    r#"<li class="keys"><button value='{"press":"1"}'>Press 1</button>"#,
    r#"<button value='{"press":"2"}'>Press 2</button>"#,
    r#"<button value='"voicemail"'>Voicemail</button>"#,
    r#"<button value='"busy"'>Decline</button></li>"#,
);

/// Renders the newest calls, plus older ones that are still active.
pub(super) fn push_latest(html: &mut String, calls: &[PhoneCall]) {
    for (index, call) in calls.iter().rev().enumerate().take(super::PHONES_MAX) {
        if index < CALLS_MAX || !call.has_ended() {
            push_call(html, call);
        }
    }
}

fn push_call(html: &mut String, call: &PhoneCall) {
    let (sid, to, from) = (&call.sid, escape(&call.to), escape(&call.from));
    let _ = write!(
        html,
        "<section class=\"phone call\" data-call=\"{sid}\"><h2>{to} <small>call from {from}</small></h2><ol>"
    );
    for speech in std::iter::once(&call.said).chain(&call.replies) {
        let _ = write!(html, "<li class=\"theirs\"><p>{}</p></li>", escape(speech));
    }
    let keys = if call.has_ended() { "" } else { KEYS };
    let _ = write!(html, "<li><small><b>{}</b></small></li>{keys}</ol></section>", call.status.as_str());
}

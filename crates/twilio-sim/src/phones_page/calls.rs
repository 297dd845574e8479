//! Renders recent calls, each as a separate phone.

use std::fmt::Write as _;

use super::{escape, label};
use crate::call::{Leg, PhoneCall};
use crate::state::State;

const CALLS_MAX: usize = 4;

/// Each value is the body for `/control/calls/…`.
const CALLEE_KEYS: &str = concat!(
    r#"<button value='{"press":"1"}'>Press 1</button><button value='{"press":"2"}'>Press 2</button>"#,
    r#"<button value='"voicemail"'>Voicemail</button><button value='"busy"'>Decline</button>"#,
);
const PRESS_1: &str = r#"<button value='{"press":"1"}'>Press 1</button>"#;
const PRESS_9: &str = r#"<button value='{"press":"9"}'>Press 9</button>"#;
const WAIT: &str = r#"<button value='"wait"'>Stay silent</button>"#;
const HANG_UP: &str = r#"<button value='"hang_up"'>Hang up</button>"#;
const SPEAK: &str = concat!(
    r#"<form><label><span>What you say</span><input name="speech" autocomplete="off" "#,
    r#"placeholder="What you say" required></label><button>Say</button></form>"#,
);

/// Renders the newest calls, plus older ones that are still active.
pub(super) fn push_latest(html: &mut String, state: &State) {
    for (index, call) in state.calls.iter().rev().enumerate().take(super::PHONES_MAX) {
        if index < CALLS_MAX || !call.has_ended() {
            push_call(html, state, call);
        }
    }
}

fn push_call(html: &mut String, state: &State, call: &PhoneCall) {
    let sid = &call.sid;
    let to = label(state, &call.to);
    let from = label(state, &call.from);
    let is_caller = matches!(call.leg, Leg::Inbound { .. });
    let title = if is_caller {
        format!("{from} <small>calling {to}</small>")
    } else {
        format!("{to} <small>call from {from}</small>")
    };
    let _ = write!(html, "<section class=\"phone call\" data-call=\"{sid}\"><h2>{title}</h2><ol>");

    for speech in &call.heard {
        let _ = write!(html, "<li class=\"theirs\"><p>{}</p></li>", escape(speech));
    }

    let is_bridged = matches!(call.leg, Leg::Dialed { is_bridged: true, .. });
    let status = if is_bridged && !call.has_ended() { "connected" } else { call.status.as_str() };
    let _ = write!(html, "<li><small><b>{status}</b></small></li>");

    if !call.has_ended() {
        let is_unbridged_callee = !is_caller && !is_bridged;
        let keys: &[&str] = match &call.script.gather {
            _ if is_unbridged_callee => &[CALLEE_KEYS],
            Some(gather) if gather.takes_speech || gather.is_announcement() => {
                &[SPEAK, PRESS_9, WAIT, HANG_UP]
            }
            Some(_) => &[PRESS_1, PRESS_9, WAIT, HANG_UP],
            None => &[HANG_UP],
        };
        let _ = write!(html, "<li class=\"keys\">{}</li>", keys.concat());
    }
    html.push_str("</ol></section>");
}

//! The webhook with which Twilio delivers an incoming text.

use std::net::SocketAddr;

use deskbell_twilio::signature;
use secrecy::SecretString;

use crate::stack::{TWILIO_AUTH_TOKEN, TWILIO_NUMBER};

const PATH: &str = "/twilio/inbound";

/// A signed HTTP request for the notifier.
pub fn incoming_text(notifier: SocketAddr, from: &str, body: &str) -> String {
    let sid = format!("SM{:032x}", rand::random::<u128>());
    let fields = [("MessageSid", &*sid), ("From", from), ("To", TWILIO_NUMBER), ("Body", body)];
    let fields = fields.map(|(name, value)| (name.to_owned(), value.to_owned()));

    let url = format!("http://{notifier}{PATH}");
    let signature = signature::sign(&SecretString::from(TWILIO_AUTH_TOKEN), &url, &fields);
    let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(&fields).finish();

    format!(
        "POST {PATH} HTTP/1.1\r\nHost: {notifier}\r\n{}: {signature}\r\n\
         Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {}\r\n\r\n{form}",
        signature::HEADER,
        form.len()
    )
}

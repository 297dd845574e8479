//! The server-rendered page of simulated phones. A small script refreshes it and sends replies.

mod calls;

use std::fmt::Write as _;

use hyper::StatusCode;
use hyper::header::{
    CACHE_CONTROL, CONTENT_SECURITY_POLICY, HeaderValue, REFERRER_POLICY, X_CONTENT_TYPE_OPTIONS,
};

use crate::message::{Direction, Message, strftime};
use crate::server::{Reply, reply};
use crate::state::{Sim, State};

const PHONES_MAX: usize = 24;
const MESSAGES_PER_PHONE_MAX: usize = 30;

const HTML: &str = "text/html; charset=utf-8";
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
                      form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

pub(crate) fn handle(sim: &Sim, path: &str) -> Reply {
    let mut reply = match path {
        "/" => reply(
            StatusCode::OK,
            HTML,
            include_str!("phones_page/index.html").replace("<main></main>", &render_phones(sim)),
        ),
        "/phones" => reply(StatusCode::OK, HTML, render_phones(sim)),
        "/sim.js" => {
            reply(StatusCode::OK, "text/javascript; charset=utf-8", include_str!("phones_page/sim.js"))
        }
        "/sim.css" => reply(StatusCode::OK, "text/css; charset=utf-8", include_str!("phones_page/sim.css")),
        _ => reply(StatusCode::NOT_FOUND, "text/plain", "Not found.\n"),
    };

    for (name, value) in [
        (CONTENT_SECURITY_POLICY, POLICY),
        (X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (REFERRER_POLICY, "no-referrer"),
        (CACHE_CONTROL, "no-store"),
    ] {
        reply.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    reply
}

/// A phone's thread with one of the business's numbers, newest message first.
struct Phone<'a> {
    number: &'a str,
    business: &'a str,
    messages: Vec<&'a Message>,
}

/// Renders the fragment that the script refreshes.
fn render_phones(sim: &Sim) -> String {
    let state = sim.state();
    let phones = phones(&state);
    let first = state
        .messages
        .iter()
        .map(|message| participants(message).1)
        .chain(state.account.numbers.keys().map(String::as_str))
        .find(|business| business.starts_with('+'));
    let first = escape(first.unwrap_or_default());

    let mut html = format!("<main id=\"phones\" aria-live=\"polite\" data-first-company=\"{first}\">");
    calls::push_latest(&mut html, &state);
    if phones.is_empty() && state.calls.is_empty() {
        html.push_str("<p class=\"none\">No texts yet. New texts appear here automatically.</p>");
    }
    for phone in &phones {
        push_phone(&mut html, &state, phone);
    }
    html.push_str("</main>");
    html
}

/// The most recently active phones, newest first.
fn phones(state: &State) -> Vec<Phone<'_>> {
    let mut phones: Vec<Phone<'_>> = Vec::new();
    for message in state.messages.iter().rev() {
        let (number, business) = participants(message);
        match phones.iter().position(|phone| phone.number == number && phone.business == business) {
            Some(index) if phones[index].messages.len() < MESSAGES_PER_PHONE_MAX => {
                phones[index].messages.push(message);
            }
            None if phones.len() < PHONES_MAX => {
                phones.push(Phone { number, business, messages: vec![message] });
            }
            Some(_) | None => {}
        }
    }
    phones
}

/// Returns the phone's number and the business's number or sender name.
fn participants(message: &Message) -> (&str, &str) {
    match message.direction {
        Direction::Inbound => (&message.from, &message.to),
        Direction::Outbound | Direction::Reply => (&message.to, &message.from),
    }
}

/// The number's name, if it has one, as HTML.
fn label(state: &State, number: &str) -> String {
    escape(state.names.get(number).map_or(number, String::as_str))
}

fn push_phone(html: &mut String, state: &State, phone: &Phone<'_>) {
    let number = escape(phone.number);
    let business = escape(phone.business);
    let name = label(state, phone.number);
    let business_name = label(state, phone.business);

    let _ = write!(
        html,
        "<section class=\"phone\" data-number=\"{number}\" data-company=\"{business}\"><h2>{name} \
         <small>with {business_name}</small></h2><ol>"
    );
    for message in phone.messages.iter().rev() {
        push_message(html, message);
    }
    let _ = write!(
        html,
        "</ol><form><label><span>Reply as {name}</span><input name=\"body\" maxlength=\"1600\" autocomplete=\"off\" \
         placeholder=\"Reply\"></label><button>Send</button><input type=\"file\" name=\"media\" multiple \
         aria-label=\"Photos\"></form></section>"
    );
}

fn push_message(html: &mut String, message: &Message) {
    let step = message.current_step();
    let side = if message.direction == Direction::Inbound { "mine" } else { "theirs" };
    let body = "(attachment) ".repeat(message.media.len()) + &linkify(&message.body);
    let status = escape(step.status.as_str());
    let code = step.error_code.map_or_default(|code| format!(" · {code}"));
    let segments = match message.segments() {
        1 => "1 segment".to_owned(),
        count => format!("{count} segments"),
    };
    let at = message.created_at;
    let clock_time = strftime(at, "%H:%M:%S");

    let _ = write!(
        html,
        "<li class=\"{side}\"><p>{body}</p><small><time datetime=\"{at}\">{clock_time} UTC</time> · {segments} · \
         <b class=\"{status}\">{status}</b>{code}</small></li>"
    );
}

/// Escapes `text` and turns HTTP(S) URLs into links.
fn linkify(text: &str) -> String {
    let mut html = String::with_capacity(text.len() + 64);
    let mut rest = text;
    while let Some(start) = find_link(rest) {
        let (before, tail) = rest.split_at(start);
        let end =
            tail.find(|c: char| c.is_whitespace() || matches!(c, '<' | '>' | '"')).unwrap_or(tail.len());
        let link = tail[..end].trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '\'']);
        html.push_str(&escape(before));
        let escaped = escape(link);
        let _ =
            write!(html, "<a href=\"{escaped}\" target=\"_blank\" rel=\"noopener noreferrer\">{escaped}</a>");
        rest = &tail[link.len()..];
    }
    html.push_str(&escape(rest));
    html
}

fn find_link(text: &str) -> Option<usize> {
    text.match_indices("http").map(|(start, _)| start).find(|&start| {
        let rest = &text[start..];
        let host = rest.strip_prefix("https://").or_else(|| rest.strip_prefix("http://"));
        host.is_some_and(|host| host.starts_with(|c: char| c.is_alphanumeric() || c == '['))
    })
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
        .replace('\'', "&#39;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn linkify_links_urls_and_escapes_markup() {
        assert_eq!(
            linkify("<b>\"Hi\" https://a.example/r/x?y=1&z. Bye"),
            "&lt;b&gt;&quot;Hi&quot; <a href=\"https://a.example/r/x?y=1&amp;z\" target=\"_blank\" rel=\"noopener \
             noreferrer\">https://a.example/r/x?y=1&amp;z</a>. Bye"
        );
        assert_eq!(linkify("javascript:alert(1) http:// https://"), "javascript:alert(1) http:// https://");
        assert!(linkify("https://x\" onclick=\"y").starts_with("<a href=\"https://x\" target"));
    }
}

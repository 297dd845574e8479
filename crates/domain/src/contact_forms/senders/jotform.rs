//! Jotform sends the answers as JSON in `rawRequest`, under names such as `q3_yourName`. Their labels are only in
//! `pretty`, which reads `Your name:Ada Holt, Phone:415 5550134`.

use crate::contact_forms::answers::{Answer, Answers, named_value};
use crate::contact_forms::field::{InputKind, readable};
use crate::contact_forms::payload::Payload;

/// How far ahead an answer is looked for in `pretty`.
const LOOKAHEAD_BYTES: usize = 2_000;
/// How much of an answer identifies it.
const PREFIX_BYTES: usize = 20;

pub(super) fn read(envelope: &Payload, answers: &mut Answers) {
    let parsed = envelope.text("rawRequest").and_then(|json| Payload::from_json(json).ok());
    let Some(request) = parsed.as_ref().or_else(|| envelope.get("rawRequest")) else { return };
    let mut pretty = envelope.text("pretty").unwrap_or_default();
    for (key, node) in request.entries() {
        let texts = node.texts();
        let Some(first) = texts.first().filter(|text| !text.starts_with("data:")) else { continue };
        let is_upload = node.is_list() && first.starts_with("http");
        let Some(name) = question_name(key).or(is_upload.then_some(key)) else { continue };
        let answer = named_value(name, node)
            .unwrap_or_else(|| Answer::new(name, None, texts.join(" "), InputKind::Unknown));
        let label = take_label(&mut pretty, &texts).map_or_else(|| readable(name), str::to_owned);
        answers.push(Answer::new(name, Some(&label), answer.value, answer.kind));
    }
}

fn question_name(key: &str) -> Option<&str> {
    let (number, name) = key.strip_prefix('q')?.split_once('_')?;
    number.parse::<u32>().is_ok().then_some(name)
}

/// Returns the label in front of these texts, and moves `pretty` past them. Nothing in it is escaped.
fn take_label<'a>(pretty: &mut &'a str, texts: &[&str]) -> Option<&'a str> {
    let first = texts.first()?;
    let window = &pretty[..pretty.floor_char_boundary(LOOKAHEAD_BYTES)];
    let colon = window.find(&format!(":{}", &first[..first.floor_char_boundary(PREFIX_BYTES)]))?;
    let label = pretty[..colon].trim_end_matches(':');
    let mut rest = &pretty[colon + 1..];
    for text in texts {
        rest = rest.strip_prefix(text).map_or(rest, |rest| rest.trim_start_matches([' ', ',']));
    }
    let is_consumed = pretty[..pretty.len() - rest.len()].ends_with(", ");
    *pretty = if is_consumed { rest } else { &pretty[colon..] };
    // A colon means that an earlier answer is still in front of the label.
    let label = if label.contains(':') { label.rsplit(", ").next()? } else { label };
    Some(label).filter(|label| !label.is_empty())
}

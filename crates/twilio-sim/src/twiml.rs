//! Parses a call's TwiML. Unsupported verbs are rejected rather than silently ignored.

use std::time::Duration;

use url::Url;

const ENTITIES: [(&str, char); 5] =
    [("amp;", '&'), ("lt;", '<'), ("gt;", '>'), ("quot;", '"'), ("apos;", '\'')];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Script {
    /// The spoken text, up to the first pause that follows speech.
    pub speech: String,
    pub gather: Option<Gather>,
    pub dial: Option<Dial>,
    /// Without `<Hangup>`, the end of a dialed number's script connects the call.
    pub hangs_up: bool,
    pub rejects: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Gather {
    pub action: Url,
    pub takes_speech: bool,
    pub takes_keys: bool,
    pub partial_callback: Option<Url>,
    /// The timeout plus all pauses, in seconds.
    pub silence_s: u64,
    pub posts_empty_result: bool,
}

impl Gather {
    /// Whether it moves on too soon to be a question, like a greeting.
    pub const fn is_announcement(&self) -> bool {
        !self.takes_speech && self.silence_s <= 1
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Dial {
    pub number: String,
    pub caller_id: Option<String>,
    pub timeout: Duration,
    pub action: Url,
    /// Returns the script that the dialed phone hears before it's connected.
    pub screening_url: Option<Url>,
}

impl Script {
    /// `source` is the URL that returned the document. Returns `None` if the TwiML is invalid.
    pub fn parse(twiml: &str, source: Option<&Url>) -> Option<Self> {
        let mut rest = twiml.trim();
        if rest.starts_with("<?xml ") {
            rest = rest.split_once("?>")?.1;
        }
        let mut parser = Parser { source, ..Parser::default() };
        while !rest.is_empty() {
            let (text, markup) = rest.split_once('<')?;
            let (tag, after) = markup.split_once('>')?;
            parser.text(text)?;
            parser.tag(tag)?;
            rest = after;
        }
        (parser.has_root && parser.open.is_empty())
            .then(|| Self { speech: parser.speech.join(" "), ..parser.script })
    }
}

#[derive(Default)]
struct Parser<'a> {
    source: Option<&'a Url>,
    open: Vec<&'a str>,
    has_root: bool,
    is_round_over: bool,
    speech: Vec<String>,
    script: Script,
}

impl<'a> Parser<'a> {
    fn text(&mut self, text: &str) -> Option<()> {
        if let (Some(&"Number"), Some(dial)) = (self.open.last(), &mut self.script.dial) {
            dial.number = unescape(text)?;
            return Some(());
        }
        if self.open.last() != Some(&"Say") {
            return text.trim().is_empty().then_some(());
        }
        let spoken = unescape(text)?;
        if !self.is_round_over {
            self.speech.push(spoken);
        }
        Some(())
    }

    fn tag(&mut self, tag: &'a str) -> Option<()> {
        if let Some(name) = tag.strip_prefix('/') {
            return (self.open.pop() == Some(name)).then_some(());
        }

        let inside = tag.trim_end_matches('/');
        let (name, attributes) = inside.split_once(' ').unwrap_or((inside, ""));
        let attributes = parse_attributes(attributes)?;
        let attribute =
            |wanted: &str| attributes.iter().find(|(name, _)| *name == wanted).map(|(_, value)| &**value);
        let url = |name| Url::options().base_url(self.source).parse(attribute(name).unwrap_or_default()).ok();

        match (self.open.last().copied(), name) {
            (None, "Response") if !self.has_root => self.has_root = true,
            (Some("Response"), "Gather") => {
                self.script.gather = Some(Gather {
                    action: url("action")?,
                    takes_speech: attribute("input").is_some_and(|input| input.contains("speech")),
                    takes_keys: attribute("input").is_none_or(|input| input.contains("dtmf")),
                    partial_callback: attribute("partialResultCallback").and(url("partialResultCallback")),
                    silence_s: attribute("timeout").unwrap_or("5").parse().ok()?,
                    posts_empty_result: attribute("actionOnEmptyResult") == Some("true"),
                });
            }
            (Some("Response"), "Dial") => {
                self.script.dial = Some(Dial {
                    number: String::new(),
                    caller_id: attribute("callerId").map(str::to_owned),
                    timeout: Duration::from_secs(attribute("timeout").unwrap_or("30").parse().ok()?),
                    action: url("action")?,
                    screening_url: None,
                });
            }
            (Some("Dial"), "Number") => {
                self.script.dial.as_mut()?.screening_url = attribute("url").and(url("url"));
            }
            (Some("Response"), "Hangup") => self.script.hangs_up = true,
            (Some("Response"), "Reject") => self.script.rejects = true,
            (Some("Response" | "Gather"), "Pause") => {
                self.is_round_over = !self.speech.is_empty();
                if let Some(gather) = &mut self.script.gather {
                    gather.silence_s += attribute("length").unwrap_or("1").parse::<u64>().ok()?;
                }
            }
            (Some("Response" | "Gather"), "Say") => {}
            _ => return None,
        }

        if !tag.ends_with('/') {
            self.open.push(name);
        }
        Some(())
    }
}

fn parse_attributes(mut rest: &str) -> Option<Vec<(&str, String)>> {
    let mut attributes = Vec::new();
    while !rest.trim().is_empty() {
        let (name, quoted) = rest.split_once("=\"")?;
        let (value, after) = quoted.split_once('"')?;
        attributes.push((name.trim(), unescape(value)?));
        rest = after;
    }
    Some(attributes)
}

/// `None` if the text has a bare `&`, or a character that XML forbids.
fn unescape(text: &str) -> Option<String> {
    let mut pieces = text.split('&');
    let mut plain = pieces.next()?.to_owned();
    for piece in pieces {
        let (character, after) =
            ENTITIES.iter().find_map(|(name, character)| Some((*character, piece.strip_prefix(*name)?)))?;
        plain.push(character);
        plain.push_str(after);
    }
    let is_allowed = |c: char| matches!(c, '\t' | '\n' | '\r' | ' '..='\u{FFFD}' | '\u{10000}'..);
    plain.chars().all(is_allowed).then_some(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_twiml_is_rejected() {
        assert_eq!(Script::parse("<Response/>", None), Some(Script::default()));
        for twiml in [
            "",
            "<Say>Hi</Say>",
            "<Response><Say>Hi</Response>",
            "<Response><Say>A & B</Say></Response>",
            "<Response><Say>\u{1b}</Say></Response>",
            "<Response><Gather><Hangup/></Gather></Response>",
            "<Response><Gather action=\"/key\"/></Response>",
        ] {
            assert_eq!(Script::parse(twiml, None), None, "{twiml}");
        }
    }
}

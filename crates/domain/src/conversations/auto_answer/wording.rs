//! Renders auto-reply templates. Sentences with a placeholder that can't be filled are dropped.

use super::language::Language;
use super::safety::emergency_number;
use super::{AutoFacts, AutoKind, AutoRules};
use crate::time::Timestamp;

pub(super) const OPENS: &str = "{opens}";
pub(super) const EMERGENCY: &str = "{emergency}";
pub(super) const PHONE: &str = "{phone}";

impl AutoKind {
    /// Placeholders are left unfilled.
    pub fn standard_text(self, language: &str) -> String {
        Language::of([Some(language), None]).standard(self)
    }
}

impl AutoRules {
    /// The text a customer would see now, assuming the team was notified. Empty if every sentence is dropped.
    pub fn preview(&self, kind: AutoKind, language: &str, now: Timestamp) -> String {
        let facts = AutoFacts {
            is_alerted: true,
            has_contact: true,
            locale: Some(language.to_owned()),
            ..AutoFacts::default()
        };
        self.text(kind, &facts, now).unwrap_or_default()
    }

    /// Falls back to the default template if the custom one renders empty. `None` if both do.
    pub(super) fn text(&self, kind: AutoKind, facts: &AutoFacts, now: Timestamp) -> Option<String> {
        let language = Language::of([facts.locale.as_deref(), self.site.widget.locale.as_deref()]);
        let own = self.answers.of(kind).texts.get(language.tag);
        let opens = self.opens_at(now).and_then(|at| self.when(at, language, now));
        // Isolate the number, or its digit groups would be reversed in right-to-left text.
        let phone = self.site.emergency_phone.as_ref().map(|phone| {
            if language.tag == "ar" { format!("\u{2066}{phone}\u{2069}") } else { phone.clone() }
        });

        // The first sentence of `urgent` claims that the team is being notified.
        let untrue = usize::from(kind == AutoKind::Urgent && !facts.is_alerted);
        let emergency = emergency_number(self.settings.country.unwrap_or(self.default_country));
        let filled = |text: &str| {
            let text = text.replace(EMERGENCY, emergency.unwrap_or(language.emergency_number));
            let filled: String = sentences(text.trim())
                .into_iter()
                .skip(untrue)
                .filter_map(|sentence| {
                    fill(&fill(sentence, OPENS, opens.as_deref())?, PHONE, phone.as_deref())
                })
                .collect();
            Some(filled.trim().to_owned()).filter(|text| !text.is_empty())
        };
        let asks = kind == AutoKind::Late && !facts.has_contact;
        let standard =
            format!("{} {}", language.standard(kind), if asks { language.ask_for_number } else { "" });
        own.and_then(|text| filled(text)).or_else(|| filled(&standard))
    }

    /// For example, "tomorrow at 08:00", in the business's time zone.
    fn when(&self, at: Timestamp, language: &Language, now: Timestamp) -> Option<String> {
        let instant = jiff::Timestamp::from_microsecond(at.as_micros()).ok()?;
        let local = instant.to_zoned_datetime(self.settings.local_time_zone());
        let day = match self.settings.day_at(at).number - self.settings.day_at(now).number {
            0 => language.today.to_owned(),
            1 => language.tomorrow.to_owned(),
            2..=6 => {
                let weekday = local.date().weekday().to_monday_zero_offset();
                language.weekdays[usize::from(weekday.unsigned_abs())].to_owned()
            }
            _ => {
                let month = language.months[usize::from(local.month().unsigned_abs()) - 1];
                local.strftime(&language.date.replace("%B", month)).to_string()
            }
        };
        let time = match language.time {
            Some(time) => local.strftime(time).to_string(),
            None => format!("at {}", self.settings.clock(self.default_country, at).show(at)),
        };
        Some(format!("{day} {time}"))
    }
}

fn fill(sentence: &str, blank: &str, value: Option<&str>) -> Option<String> {
    if sentence.contains(blank) { Some(sentence.replace(blank, value?)) } else { Some(sentence.to_owned()) }
}

/// Splits into sentences, keeping trailing whitespace. A newline also ends a sentence.
fn sentences(text: &str) -> Vec<&str> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (place, _) in text.char_indices().filter(|(_, c)| !c.is_whitespace()) {
        let before = &text[start..place];
        let words = before.trim_end();
        let gap = &before[words.len()..];
        if gap.contains('\n') || (!gap.is_empty() && words.ends_with(['.', '!', '?', '؟'])) {
            sentences.push(before);
            start = place;
        }
    }
    sentences.push(&text[start..]);
    sentences
}

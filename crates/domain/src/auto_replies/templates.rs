//! Renders auto-reply templates. Sentences with a placeholder that can't be filled are dropped.

use super::default_texts::Language;
use super::safety::emergency_number;
use super::{AutoReplyContext, AutoReplyKind, AutoReplyRules};
use crate::time::Timestamp;

pub(super) const OPENS: &str = "{opens}";
pub(super) const EMERGENCY: &str = "{emergency}";
pub(super) const PHONE: &str = "{phone}";

impl AutoReplyKind {
    /// Placeholders are left unfilled.
    pub fn default_template(self, language: &str) -> String {
        Language::for_locales([Some(language), None]).default_template(self)
    }
}

impl AutoReplyRules {
    /// The text a customer would see now, assuming the team was notified. Empty if every sentence is dropped.
    pub fn preview(&self, kind: AutoReplyKind, language: &str, now: Timestamp) -> String {
        let context = AutoReplyContext {
            is_team_notified: true,
            has_contact: true,
            locale: Some(language.to_owned()),
            ..AutoReplyContext::default()
        };
        self.render(kind, &context, now).unwrap_or_default()
    }

    /// Falls back to the default template if the custom one renders empty. `None` if both do.
    pub(super) fn render(
        &self,
        kind: AutoReplyKind,
        context: &AutoReplyContext,
        now: Timestamp,
    ) -> Option<String> {
        let language = Language::for_locales([context.locale.as_deref(), self.site.widget.locale.as_deref()]);
        let custom = self.replies.for_kind(kind).texts.get(language.tag);
        let opens = self.opens_at(now).and_then(|at| self.format_opening_time(at, language, now));
        // Isolate the number, or its digit groups would be reversed in right-to-left text.
        let phone = self
            .emergency_phone()
            .map(|phone| if language.tag == "ar" { format!("\u{2066}{phone}\u{2069}") } else { phone });

        // The first sentence of `urgent` claims that the team is being notified.
        let skip_count = usize::from(kind == AutoReplyKind::Urgent && !context.is_team_notified);
        let emergency = emergency_number(self.settings.country.unwrap_or(self.default_country));
        let filled = |text: &str| {
            let text = text.replace(EMERGENCY, emergency.unwrap_or(language.emergency_number));
            let filled: String = sentences(text.trim())
                .into_iter()
                .skip(skip_count)
                .filter_map(|sentence| {
                    fill(&fill(sentence, OPENS, opens.as_deref())?, PHONE, phone.as_deref())
                })
                .collect();
            Some(filled.trim().to_owned()).filter(|text| !text.is_empty())
        };

        let asks_for_number = kind == AutoReplyKind::Late && !context.has_contact;
        let number_request = if asks_for_number { language.ask_for_number } else { "" };
        let fallback = format!("{} {number_request}", language.default_template(kind));
        custom.and_then(|text| filled(text)).or_else(|| filled(&fallback))
    }

    /// For example, "tomorrow at 08:00", in the business's time zone.
    fn format_opening_time(&self, at: Timestamp, language: &Language, now: Timestamp) -> Option<String> {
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
            None => format!("at {}", self.settings.clock(self.default_country, at).format_time(at)),
        };
        Some(format!("{day} {time}"))
    }
}

fn fill(sentence: &str, placeholder: &str, value: Option<&str>) -> Option<String> {
    if sentence.contains(placeholder) {
        Some(sentence.replace(placeholder, value?))
    } else {
        Some(sentence.to_owned())
    }
}

/// Splits into sentences, keeping trailing whitespace. A newline also ends a sentence.
fn sentences(text: &str) -> Vec<&str> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (index, _) in text.char_indices().filter(|(_, c)| !c.is_whitespace()) {
        let before = &text[start..index];
        let trimmed = before.trim_end();
        let gap = &before[trimmed.len()..];
        if gap.contains('\n') || (!gap.is_empty() && trimmed.ends_with(['.', '!', '?', '؟'])) {
            sentences.push(before);
            start = index;
        }
    }
    sentences.push(&text[start..]);
    sentences
}

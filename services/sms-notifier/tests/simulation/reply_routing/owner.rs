//! An owner who knows who each of his texts is for, and otherwise only what his phone shows.

use super::CUSTOMERS;

/// An index into [`CUSTOMERS`], or `None` for anyone else.
pub type Person = Option<usize>;

const RECEIPT: &str = "Your reply: ";

pub struct Text {
    pub intended_for: Person,
    /// Whether his phone said that it wasn't sent.
    pub is_reported: bool,
    /// Whether that report also offered to send it.
    pub is_still_offered: bool,
}

#[derive(Default)]
pub struct Owner {
    /// Each contains its index as a tag: `#3#`.
    pub texts: Vec<Text>,
    /// Who his phone has shown since he last wrote, and when.
    pub on_his_mind: Vec<(Person, u64)>,
    pub questions_seen: usize,
    /// The customers whose alerts he called false alarms.
    pub false_alarms: Vec<usize>,
    /// Whether he has just texted 0 about one, and so expects to confirm it.
    expects_to_confirm: bool,
    question: Option<String>,
    last_shown: String,
}

pub fn tags(text: &str) -> impl Iterator<Item = usize> {
    text.split('#').skip(1).step_by(2).filter_map(|tag| tag.parse().ok())
}

fn first_named(text: &str) -> Person {
    (0..CUSTOMERS.len()).filter_map(|who| Some((text.find(CUSTOMERS[who].0)?, who))).min().map(|(_, who)| who)
}

fn number_before(options: &str, label: &str) -> Option<String> {
    (1..10).map(|number| number.to_string()).find(|number| options.contains(&format!("{number} {label}")))
}

impl Owner {
    pub fn read(&mut self, shown: &str, now_s: u64) {
        shown.clone_into(&mut self.last_shown);
        let Some((_, receipt)) = shown.split_once(RECEIPT) else {
            return self.on_his_mind.push((first_named(shown), now_s));
        };
        let (outcome, unsent) = receipt.split_once("Not sent: ").unwrap_or((receipt, ""));
        for tag in tags(unsent) {
            self.texts[tag].is_reported = true;
            self.texts[tag].is_still_offered = unsent.contains(" to send ");
        }

        if outcome.contains('?') && !outcome.contains("claim the chat") && !outcome.contains("no reply") {
            self.question = Some(outcome.to_owned());
            self.questions_seen += 1;
        }
    }

    pub fn write(&mut self, intended_for: Person, prefix: &str) -> String {
        self.texts.push(Text { intended_for, is_reported: false, is_still_offered: false });
        self.on_his_mind.clear();
        self.question = None;
        format!("{prefix}see you #{}#", self.texts.len() - 1)
    }

    pub const fn has_question(&self) -> bool {
        self.question.is_some()
    }

    pub fn sees_urgent_alert(&self) -> bool {
        self.last_shown.contains("URGENT") && !self.last_shown.contains(RECEIPT)
    }

    /// The only customer in the alert at the bottom of his thread.
    pub fn alerted_customer(&self) -> Person {
        let named = CUSTOMERS.iter().filter(|(name, _)| self.last_shown.contains(name)).count();
        first_named(&self.last_shown).filter(|_| self.sees_urgent_alert() && named == 1)
    }

    pub fn report_false_alarm(&mut self) -> Option<String> {
        self.false_alarms.push(self.alerted_customer()?);
        self.expects_to_confirm = true;
        Some("0".to_owned())
    }

    /// Habit makes him type 2 without reading who the question is about, or its numbers.
    fn answer_about_urgency(&self, question: &str, from_habit: bool) -> Option<String> {
        if from_habit {
            return Some("2".to_owned());
        }

        let is_false_alarm = self.false_alarms.contains(&first_named(question)?);
        number_before(question, if is_false_alarm { "yes" } else { "claim" })
    }

    /// Answers the last question he saw, however old, thinking only of the last text that it quotes. If it
    /// starts with the right name or offers no "yes", habit makes him type 1 without looking at the numbers.
    pub fn answer(&mut self, from_habit: bool) -> Option<String> {
        let question = self.question.take()?;
        let expects_to_confirm = std::mem::take(&mut self.expects_to_confirm);
        if question.contains("Not urgent?") {
            return self.answer_about_urgency(&question, from_habit && expects_to_confirm);
        }
        // He doesn't mean a stray digit for anyone.
        let holds =
            |digit| ["send", "gets"].iter().any(|verb| question.contains(&format!("{verb} \"{digit}\"")));
        if (0..10).any(holds) {
            return Some("0".to_owned());
        }

        let latest = self.texts.len().checked_sub(1)?;
        let tag = tags(&question).last().unwrap_or(latest);
        let who = self.texts[tag].intended_for;
        let options = question.rsplit('#').next()?;
        let is_first = who.is_some() && first_named(options) == who;
        let offers_yes = options.contains("yes");
        if from_habit && (is_first || !offers_yes) {
            return Some("1".to_owned());
        }
        if is_first && offers_yes {
            return number_before(options, "yes");
        }

        let Some(name) = who.map(|who| CUSTOMERS[who].0) else { return Some("0".to_owned()) };
        number_before(options, name).or_else(|| (tag == latest).then(|| name.to_owned()))
    }
}

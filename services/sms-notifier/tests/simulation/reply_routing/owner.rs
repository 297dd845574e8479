//! An owner who knows who each of his texts is for, and otherwise only what his phone shows.

use super::CUSTOMERS;

/// An index into [`CUSTOMERS`], or `None` for anyone else.
pub type Person = Option<usize>;

const RECEIPT: &str = "Your reply: ";

pub struct Text {
    pub intended_for: Person,
    /// Whether his phone said that it wasn't sent.
    pub is_reported: bool,
}

#[derive(Default)]
pub struct Owner {
    /// Each contains its index as a tag: `#3#`.
    pub texts: Vec<Text>,
    /// Who his phone has shown since he last wrote, and when.
    pub on_his_mind: Vec<(Person, u64)>,
    pub questions_seen: usize,
    question: Option<String>,
    last_shown: String,
}

pub fn tags(text: &str) -> impl Iterator<Item = usize> {
    text.split('#').skip(1).step_by(2).filter_map(|tag| tag.parse().ok())
}

fn first_named(text: &str) -> Person {
    (0..CUSTOMERS.len()).filter_map(|who| Some((text.find(CUSTOMERS[who].0)?, who))).min().map(|(_, who)| who)
}

impl Owner {
    pub fn read(&mut self, shown: &str, now_s: u64) {
        shown.clone_into(&mut self.last_shown);
        let Some((_, receipt)) = shown.split_once(RECEIPT) else {
            return self.on_his_mind.push((first_named(shown), now_s));
        };
        let (outcome, unsent) = receipt.split_once("Not sent: ").unwrap_or((receipt, ""));
        tags(unsent).for_each(|tag| self.texts[tag].is_reported = true);
        if outcome.contains('?') && !outcome.contains("claim the chat") {
            self.question = Some(outcome.to_owned());
            self.questions_seen += 1;
        }
    }

    pub fn write(&mut self, intended_for: Person, prefix: &str) -> String {
        self.texts.push(Text { intended_for, is_reported: false });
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

    /// Answers the last question he saw, however old, thinking only of the last text that it quotes. If it
    /// starts with the right name or offers no "yes", habit makes him type 1 without looking at the numbers.
    pub fn answer(&mut self, from_habit: bool) -> Option<String> {
        let question = self.question.take()?;
        let latest = self.texts.len().checked_sub(1)?;
        let tag = tags(&question).last().unwrap_or(latest);
        let who = self.texts[tag].intended_for;
        let options = question.rsplit('#').next()?;
        let is_first = who.is_some() && first_named(options) == who;
        let offers_yes = options.contains("yes");
        if (is_first && offers_yes) || (from_habit && !offers_yes) {
            return Some("1".to_owned());
        }
        let Some(name) = who.map(|who| CUSTOMERS[who].0) else { return Some("0".to_owned()) };
        let number = (1..10).find(|number| options.contains(&format!("{number} {name}")));
        number.map(|number| number.to_string()).or_else(|| (tag == latest).then(|| name.to_owned()))
    }
}

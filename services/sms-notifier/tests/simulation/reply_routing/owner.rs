//! An owner who knows who each of his texts is for, and otherwise only what his phone shows.

use super::CUSTOMERS;

/// An index into [`CUSTOMERS`], or `None` for anyone else.
pub type Person = Option<usize>;

const RECEIPT: &str = "Your reply: ";

pub struct Text {
    pub intended_for: Person,
    /// Whether his phone said that it wasn't sent.
    pub is_reported: bool,
    /// Whether it starts with no name.
    pub is_plain: bool,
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
    /// When his phone last showed each customer.
    pub last_shown_at: [Option<u64>; CUSTOMERS.len()],
    question: Option<String>,
    last_shown: String,
}

pub fn tags(text: &str) -> impl Iterator<Item = usize> {
    text.split('#').skip(1).step_by(2).filter_map(|tag| tag.parse().ok())
}

/// He makes one up for a customer who left none.
pub fn typed_number(phone: Option<&str>) -> String {
    phone.unwrap_or("+447400888888").replace("+44", "0")
}

fn first_named(text: &str) -> Person {
    (0..CUSTOMERS.len()).filter_map(|who| Some((text.find(CUSTOMERS[who].0)?, who))).min().map(|(_, who)| who)
}

impl Owner {
    pub fn read(&mut self, shown: &str, now_s: u64) {
        shown.clone_into(&mut self.last_shown);
        let Some((_, receipt)) = shown.split_once(RECEIPT) else {
            let who = first_named(shown);
            if let Some(who) = who {
                self.last_shown_at[who] = Some(now_s);
            }
            return self.on_his_mind.push((who, now_s));
        };
        let (outcome, unsent) = receipt.split_once("Not sent: ").unwrap_or((receipt, ""));
        for tag in tags(unsent) {
            self.texts[tag].is_reported = true;
        }

        if outcome.contains("who gets ") || outcome.contains("can wait") {
            self.question = Some(outcome.to_owned());
            self.questions_seen += 1;
        }
    }

    pub fn write(&mut self, intended_for: Person, prefix: &str) -> String {
        self.texts.push(Text { intended_for, is_reported: false, is_plain: prefix.is_empty() });
        self.on_his_mind.clear();
        self.question = None;
        // The tag comes early, so that a shortened quote still has it.
        format!("{prefix}a#{}# see you", self.texts.len() - 1)
    }

    pub const fn has_question(&self) -> bool {
        self.question.is_some()
    }

    pub fn sees_our_response(&self) -> bool {
        self.last_shown.contains(RECEIPT)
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
        Some("0".to_owned())
    }

    /// Answers the last question that he read, however old.
    pub fn answer(&mut self) -> Option<String> {
        let question = self.question.take()?;
        if question.contains("can wait") {
            let mut false_alarms =
                self.false_alarms.iter().map(|who| format!("{} not urgent", CUSTOMERS[*who].0));
            return false_alarms.rfind(|words| question.contains(words));
        }

        let (_, quotes) = question.split_once("who gets ")?;
        let quoted: Vec<_> = tags(quotes).collect();
        let first = *quoted.first()?;
        let last = *quoted.last()?;

        // A late question doesn't mention the plain text that he's written since, so he waits for the next one.
        if self.texts[last + 1..].iter().any(|text| text.is_plain) {
            return None;
        }

        let who = self.texts[first].intended_for;
        let are_for_one_person = quoted.iter().all(|tag| self.texts[*tag].intended_for == who);
        // Once the question has expired, no rule can tell a name that no customer has from a one-word reply. We've told
        // him that there's no such customer, by name or by number.
        let is_hopeless = |who: usize| {
            let addresses = [CUSTOMERS[who].0.to_owned(), typed_number(CUSTOMERS[who].1)];
            let is_unknown = addresses
                .iter()
                .any(|address| question.contains(&format!("no customer named \"{address}\"")));
            is_unknown && self.texts[first].is_reported
        };
        let Some(who) = who.filter(|who| are_for_one_person && !is_hopeless(*who)) else {
            // He doesn't discard a text that he knows is gone.
            return (!self.texts[first].is_reported).then(|| "No".to_owned());
        };
        Some(format!("{}{}", CUSTOMERS[who].0, if quoted.len() > 1 { " all" } else { "" }))
    }

    /// Without reading, he assumes that his last plain text drew a question, and sends its customer's name.
    pub fn guess_answer(&self) -> Option<String> {
        let last = self.texts.last().filter(|text| text.is_plain)?;
        Some(CUSTOMERS[last.intended_for?].0.to_owned())
    }
}

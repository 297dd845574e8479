//! The messages that a notice quotes. They stay a list until it's composed, so that no rule has to read a text's wording.

use super::excerpt::{Quote, QuoteExtent, fit_excerpt, join};
use super::{Content, NoticeFacts};

impl NoticeFacts {
    /// What follows the headline.
    pub fn words(&self) -> String {
        match &self.content {
            Content::Chat(_) => join(&self.fitted_quotes()),
            Content::Assignment { topic: Some(topic), .. } => format!("{} \"{topic}\"", self.preview),
            _ => self.preview.clone(),
        }
    }

    /// Every message that a notice about a chat stands for, oldest first.
    pub fn quotes(&self) -> Vec<Quote> {
        self.quotes_after(<[Quote]>::to_vec)
    }

    /// The ones that it has room for.
    pub fn fitted_quotes(&self) -> Vec<Quote> {
        self.quotes_after(fit_excerpt)
    }

    /// The emergency's cause and the warning are added after `fit`, so that they take no room from new messages.
    fn quotes_after(&self, fit: fn(&[Quote]) -> Vec<Quote>) -> Vec<Quote> {
        let Some(chat) = self.chat() else { return Vec::new() };

        let mut quotes = fit(&chat.quotes);
        if quotes.is_empty() && !self.preview.is_empty() {
            quotes.push(Quote { seq: None, words: self.preview.clone() });
        }
        if let Some(first) = quotes.first_mut() {
            first.words.insert_str(0, &chat.warning);
        }

        chat.emergency.cause.iter().cloned().chain(quotes).collect()
    }

    /// Takes a changed copy of [`Self::quotes`], which already has the cause and the warning.
    pub(crate) fn replace_quotes(&mut self, quotes: Vec<Quote>) {
        let Content::Chat(chat) = &mut self.content else { return };

        chat.quotes = quotes;
        chat.emergency.cause = None;
        chat.warning.clear();
        self.preview.clear();
    }

    /// What it quotes of each message. `None` if its event didn't say which messages they are.
    pub(crate) fn extents(&self) -> Option<Vec<QuoteExtent>> {
        let extents: Option<Vec<_>> = self.fitted_quotes().iter().map(Quote::extent).collect();
        extents.filter(|extents| !extents.is_empty())
    }
}

//! One versioned body for both GET and PUT.

use std::collections::BTreeMap;

use deskbell_domain::conversations::auto_answer::{AutoAnswers, AutoKind, AutoText, language_tags};
use deskbell_http::Problem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::problems::store_problem;
use crate::state::AppState;

/// Auto-replies: while the business is `closed`, when a chat is `urgent`, when a reply is `late`, and for `safety`.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = AutoAnswers)]
pub(crate) struct AnswersBody {
    /// The version of these settings. When updating, send the version you last retrieved. If the settings
    /// have changed since then, the request returns 409 and nothing is saved.
    #[validate(range(min = 0))]
    pub(super) version: i64,
    closed: AnswerBody,
    urgent: AnswerBody,
    late: AnswerBody,
    /// Safety advice for gas, carbon monoxide, and fire. `{emergency}` is replaced with the country's
    /// emergency number. Unchanged if omitted.
    #[schema(nullable = false)]
    safety: Option<AnswerBody>,
    /// How long a new chat waits before the `late` auto-reply is sent, in minutes. Urgent chats wait 5
    /// minutes.
    #[schema(minimum = 2, maximum = 120, example = 10)]
    late_after_min: u32,
}

/// An auto-reply. Messages are keyed by language: `en`, `es`, `fr`, `de`, `pt`, or `ar`.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AutoAnswer)]
struct AnswerBody {
    /// Whether the auto-reply is enabled.
    on: bool,
    /// Custom messages, 1 to 500 characters each. `{phone}` is replaced with the business's emergency phone
    /// number. In `closed`, `{opens}` is replaced with the next opening time. A sentence is omitted if its
    /// placeholder has no value. The first sentence of `urgent` is omitted if no one could be notified.
    texts: BTreeMap<String, String>,
    /// The default messages, used for languages without a custom message. Ignored in requests.
    #[serde(default)]
    standard: BTreeMap<String, String>,
    /// The messages as a customer would see them right now. Ignored in requests.
    #[serde(default)]
    reads_now: BTreeMap<String, String>,
}

impl AnswersBody {
    pub(super) async fn read(state: &AppState) -> Result<Self, Problem> {
        let (rules, version) =
            state.store.auto_rules(state.site.default_country).await.map_err(store_problem)?;
        let answer = |kind: AutoKind| {
            let AutoText { on, texts } = rules.answers.of(kind).clone();
            let standard = language_tags().map(|tag| (tag.to_owned(), kind.standard_text(tag)));
            let reads_now =
                language_tags().map(|tag| (tag.to_owned(), rules.preview(kind, tag, state.now())));
            AnswerBody { on, texts, standard: standard.into(), reads_now: reads_now.into() }
        };
        let [closed, urgent, late, safety] = AutoKind::ALL.map(answer);
        Ok(Self {
            version,
            closed,
            urgent,
            late,
            safety: Some(safety),
            late_after_min: rules.answers.late_after_min,
        })
    }

    pub(super) fn apply_to(self, stored: AutoAnswers) -> Result<AutoAnswers, Problem> {
        let text = |AnswerBody { on, texts, .. }| AutoText { on, texts };
        let [closed, urgent, late] = [self.closed, self.urgent, self.late].map(text);
        let safety = self.safety.map_or(stored.safety, text);
        let answers = AutoAnswers { closed, urgent, late, safety, late_after_min: self.late_after_min };
        answers
            .validate()
            .map_err(|error| Problem::invalid_field(format!("/{}", error.field), error.expected))?;
        Ok(answers)
    }
}

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::connections::hook::{Hook, OffReason};
use deskbell_store::model::connection::{ApiToken, OutgoingFilter};
use deskbell_store::{Store, StoreResult};

use crate::Check;

const NAME: &str = "Connections";
/// Shorter failures aren't reported, since retries may fix them.
const FAILING_FOR: Duration = Duration::from_secs(3_600);
const TOKEN_NOTICE: Duration = Duration::from_secs(14 * 86_400);
const TROUBLES_MAX: usize = 5;

/// Reports webhook, transcript, and API token issues, most severe first.
pub async fn connections(store: &Store, now: Timestamp) -> StoreResult<Option<Check>> {
    let transcripts = OutgoingFilter { hook: Some(None), ..OutgoingFilter::default() };
    let latest = store.outgoing(&transcripts, 1).await?.pop();
    // A one-off mistyped address isn't a server problem.
    let copies_to = store.after_chat().await?.0.copies_to;
    let unmailed = latest
        .filter(|mail| mail.next_at.is_some() || mail.address == copies_to)
        .and_then(|mail| mail.last_error);
    let hooks = store.hooks().await?;
    let tokens = store.api_tokens().await?;
    let (troubles, mut remedies): (Vec<String>, Vec<&str>) = hooks
        .iter()
        .filter_map(switched_off)
        .chain(hooks.iter().filter_map(|hook| failing(hook, now)))
        .chain(unmailed.as_deref().map(|error| ("transcript emails aren't being sent".to_owned(), error)))
        .chain(tokens.iter().filter_map(|token| ending(token, now)))
        .take(TROUBLES_MAX)
        .unzip();
    remedies.dedup();
    Ok((!troubles.is_empty())
        .then(|| Check::warning(NAME, troubles.join("; ")).with_remedy(remedies.join(" "))))
}

/// A finding and its remedy.
type Trouble<'a> = (String, &'a str);

fn switched_off(hook: &Hook) -> Option<Trouble<'_>> {
    let why = match hook.off_reason? {
        OffReason::ByHand => return None,
        OffReason::Gone => "the endpoint no longer exists",
        OffReason::Failing => "it failed for five days",
    };
    Some((
        format!("the webhook for {} was turned off because {why}", hook.host()),
        "In Settings > Integrations, fix the webhook's URL and turn it back on, or delete it.",
    ))
}

fn failing(hook: &Hook, now: Timestamp) -> Option<Trouble<'_>> {
    hook.failing_since.filter(|since| hook.off_reason.is_none() && now.since(*since) >= FAILING_FOR)?;
    Some((
        format!("the webhook for {} keeps failing", hook.host()),
        "Check the webhook's log in Settings > Integrations. Webhooks are turned off after five days \
         of failures.",
    ))
}

fn ending(token: &ApiToken, now: Timestamp) -> Option<Trouble<'_>> {
    let is_in_use = token.last_used_at.is_some_and(|at| now.since(at) < TOKEN_NOTICE);
    let is_for_long = token.expires_at.since(token.created_at) > TOKEN_NOTICE;
    let what = if token.expires_at <= now { "has expired" } else { "expires within two weeks" };
    (is_in_use && is_for_long && token.expires_at.since(now) < TOKEN_NOTICE).then(|| {
        (
            format!("the API token “{}” {what}", token.name),
            "In Settings > Integrations, create a replacement token and revoke the old one.",
        )
    })
}

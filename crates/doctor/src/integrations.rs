use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::integrations::webhooks::{Webhook, WebhookDisabledReason};
use deskbell_store::model::integration::{ApiToken, OutboundJobFilter};
use deskbell_store::{Store, StoreResult};

use crate::{Check, Subject};

/// Shorter failures aren't reported, since retries may fix them.
const FAILURE_GRACE_PERIOD: Duration = Duration::from_secs(3_600);
const TOKEN_EXPIRY_WARNING: Duration = Duration::from_secs(14 * 86_400);
const ISSUES_MAX: usize = 5;

/// Reports webhook, contact form, transcript, and API token issues, most severe first.
pub async fn check_integrations(store: &Store, now: Timestamp) -> StoreResult<Option<Check>> {
    let transcripts = OutboundJobFilter { webhook: Some(None), ..OutboundJobFilter::default() };
    let latest = store.outbound_jobs(&transcripts, 1).await?.pop();
    // A one-off mistyped address isn't a server problem.
    let copies_to = store.post_chat_settings().await?.0.copies_to;
    let transcript_error = latest
        .filter(|email| email.next_at.is_some() || email.address == copies_to)
        .and_then(|email| email.last_error);

    let webhooks = store.webhooks().await?;
    let has_encoding_errors = store.has_form_encoding_errors().await?;
    let tokens = store.api_tokens().await?;
    let (issues, mut remedies): (Vec<String>, Vec<&str>) = webhooks
        .iter()
        .filter_map(exposing_webhook)
        .chain(webhooks.iter().filter_map(disabled_webhook))
        .chain(webhooks.iter().filter_map(|webhook| failing_webhook(webhook, now)))
        .chain(has_encoding_errors.then(misencoded_form))
        .chain(
            transcript_error
                .as_deref()
                .map(|error| ("transcript emails aren't being sent".to_owned(), error)),
        )
        .chain(tokens.iter().filter_map(|token| expiring_token(token, now)))
        .take(ISSUES_MAX)
        .unzip();
    if issues.is_empty() {
        return Ok(None);
    }

    remedies.dedup();
    Ok(Some(Check::warning(Subject::Integrations, issues.join("; ")).with_remedy(remedies.join(" "))))
}

/// A finding and its remedy.
type Issue<'a> = (String, &'a str);

fn exposing_webhook(webhook: &Webhook) -> Option<Issue<'_>> {
    (webhook.off_reason.is_none() && webhook.exposes_chats()).then(|| {
        (
            format!(
                "the webhook for {} publishes whole chats, with customers' contact details",
                webhook.host()
            ),
            "In Settings > Integrations, change the webhook's format to Plain text.",
        )
    })
}

fn disabled_webhook(webhook: &Webhook) -> Option<Issue<'_>> {
    let reason = match webhook.off_reason? {
        WebhookDisabledReason::ByHand => return None,
        WebhookDisabledReason::Gone => "the endpoint no longer exists",
        WebhookDisabledReason::Failing => "it failed for five days",
    };
    Some((
        format!("the webhook for {} was turned off because {reason}", webhook.host()),
        "In Settings > Integrations, fix the webhook's URL and turn it back on, or delete it.",
    ))
}

fn failing_webhook(webhook: &Webhook, now: Timestamp) -> Option<Issue<'_>> {
    webhook
        .failing_since
        .filter(|since| webhook.off_reason.is_none() && now.since(*since) >= FAILURE_GRACE_PERIOD)?;
    Some((
        format!("the webhook for {} keeps failing", webhook.host()),
        "Check the webhook's log in Settings > Integrations. Webhooks are turned off after five days \
         of failures.",
    ))
}

fn misencoded_form() -> Issue<'static> {
    (
        "the latest contact form submission had unreadable characters, which can hide an emergency"
            .to_owned(),
        "Have the form send UTF-8. See Settings > Integrations > Contact forms.",
    )
}

fn expiring_token(token: &ApiToken, now: Timestamp) -> Option<Issue<'_>> {
    let is_in_use = token.last_used_at.is_some_and(|at| now.since(at) < TOKEN_EXPIRY_WARNING);
    let is_long_lived = token.expires_at.since(token.created_at) > TOKEN_EXPIRY_WARNING;
    let status = if token.expires_at <= now { "has expired" } else { "expires within two weeks" };
    (is_in_use && is_long_lived && token.expires_at.since(now) < TOKEN_EXPIRY_WARNING).then(|| {
        (
            format!("the API token “{}” {status}", token.name),
            "In Settings > Integrations, create a replacement token and revoke the old one.",
        )
    })
}

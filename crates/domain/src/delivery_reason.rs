//! Every reason for a delivery's state, with its explanation and remedy.

use serde::{Deserialize, Serialize};

/// Why a notification was skipped, delayed, or not delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum DeliveryReason {
    /// Suppressed: there are no recipients.
    NoRecipients,
    /// Suppressed: a recipient earlier in the list has the same number.
    SameNumber,
    /// Suppressed: the number opted out or can't receive texts.
    RecipientDisabled,
    /// Suppressed: all notifications are turned off.
    SwitchedOff,
    /// Suppressed: the recipient's number isn't verified.
    Unverified,
    /// Suppressed: this notification type is turned off for the recipient.
    TypeOff,
    /// Suppressed: the recipient was removed while the notification was queued.
    RecipientRemoved,
    /// Suppressed: someone replied or closed the chat while the notification was queued.
    Answered,
    /// Suppressed: a later text or a summary to the same recipient covers this chat.
    #[serde(rename = "overtaken")]
    Superseded,
    /// Suppressed: the recipient viewed the chat after its push notification or claimed it, or it's assigned
    /// to a teammate or marked not urgent.
    #[serde(rename = "taken_up")]
    AlreadyHandled,
    /// Ready: the number was texted recently, so the next text will summarize all waiting chats.
    ManyChats,
    /// Ready: the business reached its daily limit, so the notification waits until the next day, or up to 10
    /// minutes for a new emergency. Suppressed: it never fit within the limit.
    DailyCap,
    /// Failed: the notification expired before it could be sent.
    TooOld,
    /// Retrying: the request never left the server.
    NotSent,
    /// Retrying: the provider's rate limit was exceeded.
    RateLimited,
    /// Retrying: there's a problem with the provider account or its settings.
    Configuration,
    /// Retrying: the provider's daily limit was reached.
    ProviderDailyLimit,
    /// Failed: the number can't receive texts.
    BadNumber,
    /// Failed: the recipient opted out.
    OptedOut,
    /// Failed: the provider doesn't allow texts to this number from this account or sender.
    NotAllowed,
    /// Failed: the provider rejected this message.
    Refused,
    /// Ambiguous: the provider returned an error or didn't respond, but may have accepted the message.
    NoClearAnswer,
    /// Ambiguous: the service stopped during the request.
    Interrupted,
    /// Ambiguous: the message isn't in the provider's records yet.
    LookingUp,
    /// Retrying: the provider has no record of the message.
    NotFound,
    /// Unknown: the provider has no record of the message, and it wasn't eligible for a retry.
    NeverFound,
    /// Unknown: the provider didn't respond before the notification expired.
    ProviderSilent,
    /// Retrying: the carrier reported a temporary failure.
    CarrierBusy,
    /// Undelivered or failed: the carrier didn't deliver the message.
    CarrierRefused,
    /// Suppressed: the customer already read the reply in the chat.
    Seen,
    /// Suppressed: the reply was removed from the chat.
    MessageRemoved,
    /// Suppressed: the customer didn't provide a number.
    NoNumber,
    /// Suppressed: the customer's number isn't a mobile number.
    NotTextable,
    /// Suppressed: texts aren't turned on for the customer's country.
    Country,
    /// Suppressed: the customer's number belongs to a recipient.
    OwnNumber,
    /// Suppressed: the customer opted out of texts.
    Silenced,
    /// Suppressed: the customer didn't agree to texts.
    NoConsent,
    /// Suppressed: the customer wasn't asked to agree to texts, because the URL of the terms or the privacy policy is
    /// missing.
    TermsMissing,
    /// Suppressed: the number doesn't belong to the customer.
    WrongNumber,
    /// Suppressed: the per-number text limit was reached.
    NumberLimit,
    /// Suppressed: the daily limit on texts to new numbers was reached.
    NewNumbersLimit,
    /// Suppressed: the daily limit on customer texts was reached.
    CustomerCap,
    /// Suppressed: customer texts are turned off or aren't set up.
    CustomerTextsOff,
    /// Suppressed: the text was delivered, so the fallback email wasn't needed.
    TextArrived,
    /// Suppressed: email is turned off for this person, or the mail server is no longer configured.
    MailOff,
    /// Failed or suppressed: the email address doesn't exist.
    BadAddress,
    /// Suppressed: the email address doesn't belong to the customer.
    WrongAddress,
    /// Suppressed: the customer unsubscribed from emails.
    Unsubscribed,
    /// Suppressed: the daily email limit for this customer or for all customers was reached.
    MailLimit,
    /// Suppressed: the customer's number is blocked.
    Blocked,
    /// Suppressed: automatic texts, and texts that you start, stop once half of the daily limit on customer texts
    /// is used.
    KeptForAnswers,
    /// Retrying: sending from the per-chat number failed, so the main number will be used.
    ChatNumberFailed,
    /// Failed: the recipient no longer has a device with push notifications turned on.
    NoDevice,
    /// Failed: the push service rejected the notification.
    PushRefused,
    /// Suppressed: a teammate or another group is notified first.
    #[serde(rename = "not_in_turn")]
    RoutedToOthers,
    /// Suppressed: the recipient has time off, so a teammate is notified instead.
    Away,
    /// Suppressed: the hourly or daily call limit was reached.
    CallLimit,
    /// Failed or suppressed: there's no number to place calls from.
    NoCaller,
    /// Failed: the provider rejected the call.
    CallRefused,
    /// Undelivered: the line was busy, or no one picked up.
    NotPickedUp,
    /// Undelivered: the call was answered, possibly by voicemail, but no one pressed 1.
    NoKey,
}

crate::stable_names!(DeliveryReason {
    NoRecipients = "no_recipients",
    SameNumber = "same_number",
    RecipientDisabled = "recipient_disabled",
    SwitchedOff = "switched_off",
    Unverified = "unverified",
    TypeOff = "type_off",
    RecipientRemoved = "recipient_removed",
    Answered = "answered",
    Superseded = "overtaken",
    AlreadyHandled = "taken_up",
    ManyChats = "many_chats",
    DailyCap = "daily_cap",
    TooOld = "too_old",
    NotSent = "not_sent",
    RateLimited = "rate_limited",
    Configuration = "configuration",
    ProviderDailyLimit = "provider_daily_limit",
    BadNumber = "bad_number",
    OptedOut = "opted_out",
    NotAllowed = "not_allowed",
    Refused = "refused",
    NoClearAnswer = "no_clear_answer",
    Interrupted = "interrupted",
    LookingUp = "looking_up",
    NotFound = "not_found",
    NeverFound = "never_found",
    ProviderSilent = "provider_silent",
    CarrierBusy = "carrier_busy",
    CarrierRefused = "carrier_refused",
    Seen = "seen",
    MessageRemoved = "message_removed",
    NoNumber = "no_number",
    NotTextable = "not_textable",
    Country = "country",
    OwnNumber = "own_number",
    Silenced = "silenced",
    NoConsent = "no_consent",
    TermsMissing = "terms_missing",
    WrongNumber = "wrong_number",
    NumberLimit = "number_limit",
    NewNumbersLimit = "new_numbers_limit",
    CustomerCap = "customer_cap",
    CustomerTextsOff = "customer_texts_off",
    TextArrived = "text_arrived",
    MailOff = "mail_off",
    BadAddress = "bad_address",
    WrongAddress = "wrong_address",
    Unsubscribed = "unsubscribed",
    MailLimit = "mail_limit",
    Blocked = "blocked",
    KeptForAnswers = "kept_for_answers",
    ChatNumberFailed = "chat_number_failed",
    NoDevice = "no_device",
    PushRefused = "push_refused",
    RoutedToOthers = "not_in_turn",
    Away = "away",
    CallLimit = "call_limit",
    NoCaller = "no_caller",
    CallRefused = "call_refused",
    NotPickedUp = "not_picked_up",
    NoKey = "no_key",
});

impl DeliveryReason {
    /// The remedy for outcomes that are part of normal operation.
    pub const NO_ACTION: &str = "No action needed.";

    /// Whether the customer's consent would let the text through.
    pub const fn is_lack_of_consent(self) -> bool {
        matches!(self, Self::NoConsent | Self::TermsMissing)
    }

    /// Whether the notice is waiting to be bundled with others.
    pub const fn is_held_back(self) -> bool {
        matches!(self, Self::ManyChats | Self::DailyCap)
    }

    /// What happened, as a sentence for users.
    pub const fn title(self) -> &'static str {
        self.title_and_remedy().0
    }

    /// What users can do about it, or what happens automatically.
    pub const fn remedy(self) -> &'static str {
        self.title_and_remedy().1
    }

    const fn title_and_remedy(self) -> (&'static str, &'static str) {
        const NOTHING: &str = DeliveryReason::NO_ACTION;
        const CALL: &str = "Call the customer.";
        const WILL_RETRY: &str = "We'll retry automatically. Watch Live Chat until it's sent.";
        const WILL_CHECK: &str =
            "We'll check the message's status before resending it. Watch Live Chat until it's sent.";
        const ASK: &str = "Ask the recipient if it arrived, and check that the customer got a reply.";
        match self {
            Self::NoRecipients => ("There are no recipients to notify.", "Add a recipient."),
            Self::SameNumber => ("Another recipient with the same number was notified.", NOTHING),
            Self::RecipientDisabled => (
                "This recipient was turned off because they opted out or can't receive texts.",
                "If they opted out, ask them to text START. Otherwise, update the number and turn the recipient back on.",
            ),
            Self::SwitchedOff => ("Notifications are turned off.", "Turn them on in Mobile Notifications."),
            Self::Unverified => (
                "The recipient's number hasn't been confirmed.",
                "Confirm that the number is theirs in Mobile Notifications > Recipients. In the API, set `verified`.",
            ),
            Self::TypeOff => (
                "This notification type is turned off.",
                "Turn it on in Mobile Notifications > Rules or in the recipient's preferences.",
            ),
            Self::RecipientRemoved => ("The recipient was removed.", NOTHING),
            Self::Answered => ("Someone had already replied, or the chat was closed.", NOTHING),
            Self::Superseded => ("This chat is included in another notification.", NOTHING),
            Self::AlreadyHandled => (
                "The recipient had already seen or claimed the chat, or it was reassigned or marked not urgent.",
                NOTHING,
            ),
            Self::ManyChats => (
                "The recipient was just notified. Waiting chats will be grouped in the next notification.",
                NOTHING,
            ),
            Self::DailyCap => (
                "The daily text limit was reached.",
                "Raise the limit in Mobile Notifications > Usage, or texts will resume tomorrow. Unless the limit is 0, new emergencies are still texted within 10 minutes.",
            ),
            Self::TooOld => (
                "The message expired before it could be sent.",
                "Make sure the customer got a reply, then check Settings > Health for the cause.",
            ),
            Self::NotSent => ("Couldn't connect to the provider. The message wasn't sent.", WILL_RETRY),
            Self::RateLimited => ("The provider is temporarily limiting messages.", WILL_RETRY),
            Self::Configuration => (
                "There's a problem with the provider account or its settings.",
                "Run `deskbell doctor` to find out what needs fixing.",
            ),
            Self::ProviderDailyLimit => (
                "The provider account reached its daily message limit.",
                "We'll retry every hour. If this keeps happening, ask the provider for a higher limit.",
            ),
            Self::BadNumber => (
                "This number can't receive texts.",
                "Check the number. It may be a landline or disconnected.",
            ),
            Self::OptedOut => (
                "The recipient opted out of texts.",
                "To opt back in, they need to text START from their phone.",
            ),
            Self::NotAllowed => (
                "The provider account isn't allowed to text this number.",
                "Verify or allow the number in your provider account.",
            ),
            Self::Refused => (
                "The provider rejected this message.",
                "Send a test notification. If that fails too, check the provider's logs.",
            ),
            Self::NoClearAnswer => {
                ("The provider didn't confirm the message, but it may have been sent.", WILL_CHECK)
            }
            Self::Interrupted => ("The service was interrupted while sending this message.", WILL_CHECK),
            Self::LookingUp => ("The message isn't in the provider's logs yet.", WILL_CHECK),
            Self::NotFound => (
                "The provider has no record of the message.",
                "We'll resend it once, so it may arrive twice.",
            ),
            Self::NeverFound => ("The provider has no record of the message.", ASK),
            Self::ProviderSilent => ("The provider never confirmed the message.", ASK),
            Self::CarrierBusy => ("The carrier was temporarily unable to deliver the text.", WILL_RETRY),
            Self::CarrierRefused => (
                "The carrier didn't deliver the text.",
                "Check that the phone is on and has a signal, then send a test notification.",
            ),
            Self::MessageRemoved => ("The reply was removed before it was sent.", NOTHING),
            Self::Seen => ("The customer already read the reply in the chat.", NOTHING),
            Self::NoNumber => (
                "The customer didn't leave a phone number.",
                "They'll see your reply if they return to the website.",
            ),
            Self::NotTextable => ("This isn't a mobile number, or it's mistyped.", CALL),
            Self::Country => (
                "Texts to this country are turned off.",
                "Call the customer, or add the country in Settings > Replies > Offline replies.",
            ),
            Self::OwnNumber => {
                ("Replies aren't texted to your team's own numbers.", "Try a different number.")
            }
            Self::Silenced => {
                ("The customer opted out of texts.", "Call them instead. They can text START to opt back in.")
            }
            Self::NoConsent => (
                "The customer hasn't agreed to texts.",
                "Call them instead. You can text them once they agree or text you.",
            ),
            Self::TermsMissing => (
                "The customer wasn't asked to agree to texts, because your terms and privacy policy URLs are missing. Add them in Settings > Replies.",
                "Call them instead. You can text them once they agree or text you.",
            ),
            Self::WrongNumber => ("This wasn't the customer's number.", "Update the number and reply again."),
            Self::NumberLimit => ("The text limit for this number was reached.", CALL),
            Self::NewNumbersLimit => ("The daily limit for texting new numbers was reached.", CALL),
            Self::CustomerCap => (
                "The daily limit for texts to customers was reached.",
                "Call the customer, or raise the limit and reply again.",
            ),
            Self::TextArrived => ("The text was delivered, so no email was needed.", NOTHING),
            Self::MailOff => (
                "Email is turned off or isn't set up.",
                "Connect email, then turn it on for the recipient, or in Settings > Replies for customers.",
            ),
            Self::BadAddress => ("This address can't receive email.", "Update the email address."),
            Self::WrongAddress => ("The email address was missing or wrong.", "Update it and reply again."),
            Self::Unsubscribed => ("The customer unsubscribed from emails.", "Contact them another way."),
            Self::Blocked => {
                ("This number is blocked.", "Unblock it in Settings > Replies > Blocked numbers.")
            }
            Self::KeptForAnswers => ("Today's remaining texts are reserved for replies.", NOTHING),
            Self::ChatNumberFailed => (
                "Couldn't send from this chat's number. We'll use the main number instead.",
                "If this happens again, check TWILIO_CHAT_NUMBERS with `deskbell doctor`.",
            ),
            Self::NoDevice => (
                "Push notifications are turned off on the recipient's devices or on this server.",
                "Ask them to open My notifications for details.",
            ),
            Self::PushRefused => (
                "The push service rejected the notification.",
                "If this happens again, check Settings > Health.",
            ),
            Self::RoutedToOthers => {
                ("The recipient isn't on call, or another teammate or group has the chat.", NOTHING)
            }
            Self::Away => ("The recipient is taking time off.", NOTHING),
            Self::CallLimit => ("The hourly or daily call limit was reached.", NOTHING),
            Self::NoCaller => (
                "No phone number is set up for outgoing calls.",
                "Set TWILIO_CALL_NUMBER, or turn off calls in Mobile Notifications > Routing.",
            ),
            Self::CallRefused => {
                ("Twilio rejected the call.", "Run `deskbell doctor` to check the outgoing number.")
            }
            Self::NotPickedUp => ("The line was busy or no one answered.", NOTHING),
            Self::NoKey => ("The call connected, but no one pressed 1.", NOTHING),
            Self::MailLimit => ("The daily email limit was reached.", "Email the customer directly."),
            Self::CustomerTextsOff => (
                "Texts to customers are turned off or aren't set up.",
                "Call the customer. To send texts, set up Twilio, then go to Settings > Replies.",
            ),
        }
    }
}

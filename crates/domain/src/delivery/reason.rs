//! Every reason for a delivery's state, with its explanation and remedy.

use serde::{Deserialize, Serialize};

/// Why a notice was not sent, is not sent yet, or did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum DeliveryReason {
    /// Suppressed: the list of recipients is empty.
    NoRecipients,
    /// Suppressed: a recipient further up has the same number.
    SameNumber,
    /// Suppressed: the number opted out, or cannot be texted.
    RecipientDisabled,
    /// Suppressed: the company has switched all notices off.
    SwitchedOff,
    /// Suppressed: nobody has shown yet that the number is the recipient's.
    Unverified,
    /// Suppressed: neither the company nor the recipient wants this type.
    TypeOff,
    /// Suppressed: the recipient was taken off the list before its turn came.
    RecipientRemoved,
    /// Suppressed: the customer was answered, or the chat closed, before its turn came.
    Answered,
    /// Suppressed: another text to the same recipient tells of the chat, a later one or a summary.
    Overtaken,
    /// Suppressed: the recipient has looked at the chat after its alert, or has taken it up; or it is a colleague's.
    TakenUp,
    /// Ready: the phone was texted shortly before, and the next text tells of all who still wait.
    ManyChats,
    /// Ready: the company's own limit for a day is used up, and the notice waits for the next. Suppressed: no day had
    /// room for it.
    DailyCap,
    /// Failed: its turn came too late to be of use.
    TooOld,
    /// Ready again: the request did not leave this machine.
    NotSent,
    /// Ready again: the provider was asked too often.
    RateLimited,
    /// Ready again: the provider's account or the settings for it are not right.
    Configuration,
    /// Ready again: the provider's limit for a day is used up.
    ProviderDailyLimit,
    /// Failed: the number cannot receive texts.
    BadNumber,
    /// Failed: the recipient answered STOP.
    OptedOut,
    /// Failed: the provider's account may not text this number, or not from this sender.
    NotAllowed,
    /// Failed: the provider refused this one message.
    Refused,
    /// Ambiguous: the provider answered with an error after which it may have the message all the same, or not at all.
    NoClearAnswer,
    /// Ambiguous: this service ended in the middle of the request.
    Interrupted,
    /// Ambiguous: not in the provider's list yet.
    LookingUp,
    /// Ready again: the provider has no record of it.
    NotFound,
    /// Unknown: the provider has no record of it, and it was not to be sent once more.
    NeverFound,
    /// Unknown: the provider did not answer for as long as the notice was of use.
    ProviderSilent,
    /// Ready again: the carrier could not deliver it at that moment.
    CarrierBusy,
    /// Undelivered or failed: the carrier did not deliver it.
    CarrierRefused,
    /// Suppressed: the customer has read the answer in the chat meanwhile.
    Seen,
    /// Suppressed: the customer left no number.
    NoNumber,
    /// Suppressed: the customer's number is not that of a mobile phone.
    NotTextable,
    /// Suppressed: the customer's number is of a country that is not texted.
    Country,
    /// Suppressed: the customer's number is a recipient's.
    OwnNumber,
    /// Suppressed: the customer has asked for no more texts.
    Silenced,
    /// Suppressed: the number has turned out not to be the customer's.
    WrongNumber,
    /// Suppressed: the number has had as many texts as one may get.
    NumberLimit,
    /// Suppressed: as many new numbers were texted as may be in a day.
    NewNumbersLimit,
    /// Suppressed: the day's limit of texts to customers is used up.
    CustomerCap,
    /// Suppressed: customers are not texted.
    CustomerTextsOff,
    /// Suppressed: the mail was to go only if the text did not arrive.
    TextArrived,
    /// Suppressed: mails to this person were switched off, or the mail server was taken out of the settings.
    MailOff,
    /// Failed or suppressed: there is no such mailbox.
    BadAddress,
    /// Suppressed: the address has turned out not to be the customer's.
    WrongAddress,
    /// Suppressed: the customer has asked for no more mails.
    Unsubscribed,
    /// Suppressed: the day's limit of mails to customers, or to this one, is used up.
    MailLimit,
    /// Suppressed: the company has blocked the customer's number.
    Blocked,
    /// Suppressed: half of the day's limit of texts to customers is used up, so no receipt is sent.
    KeptForAnswers,
    /// Ready again: it failed from the chat's own number, and goes from the main one.
    ChatNumberFailed,
    /// Failed: the recipient has alerts switched on nowhere any more.
    NoDevice,
    /// Failed: the push service refused the alert.
    PushRefused,
    /// Suppressed: a colleague or another group is told first.
    NotInTurn,
    /// Suppressed: the recipient is away, and a colleague is told.
    Away,
    /// Suppressed: the hourly or daily call limit was reached.
    CallLimit,
    /// Failed or suppressed: there is no number from which to call.
    NoCaller,
    /// Failed: the provider refused the call.
    CallRefused,
    /// Undelivered: the line was busy, or nobody picked up.
    NotPickedUp,
    /// Undelivered: the call was picked up, perhaps by voicemail, and ended without the key.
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
    Overtaken = "overtaken",
    TakenUp = "taken_up",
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
    NoNumber = "no_number",
    NotTextable = "not_textable",
    Country = "country",
    OwnNumber = "own_number",
    Silenced = "silenced",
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
    NotInTurn = "not_in_turn",
    Away = "away",
    CallLimit = "call_limit",
    NoCaller = "no_caller",
    CallRefused = "call_refused",
    NotPickedUp = "not_picked_up",
    NoKey = "no_key",
});

impl DeliveryReason {
    /// Whether the notice is waiting to be bundled with others.
    pub const fn is_held_back(self) -> bool {
        matches!(self, Self::ManyChats | Self::DailyCap)
    }

    /// Whether the release before cannot read it. The store keeps these apart, so each must be final: no query finds them.
    pub const fn is_new(self) -> bool {
        matches!(
            self,
            Self::NotInTurn
                | Self::Away
                | Self::CallLimit
                | Self::NoCaller
                | Self::CallRefused
                | Self::NotPickedUp
                | Self::NoKey
        )
    }

    /// What happened, as a sentence for users.
    pub const fn title(self) -> &'static str {
        self.words().0
    }

    /// What users can do about it, or what happens automatically.
    pub const fn remedy(self) -> &'static str {
        self.words().1
    }

    #[expect(clippy::too_many_lines, reason = "a table")]
    const fn words(self) -> (&'static str, &'static str) {
        const NOTHING: &str = "Nothing to do.";
        const CALL: &str = "Call the customer.";
        const AGAIN: &str = "Nothing to do: it is tried again by itself.";
        const LOOKED_UP: &str = "Nothing to do: it is looked up before anything is sent again.";
        const ASK: &str = "Ask the recipient whether it arrived, and see whether the customer was answered.";
        match self {
            Self::NoRecipients => ("There is nobody to tell.", "Add a recipient."),
            Self::SameNumber => ("Another recipient has the same number and was told.", NOTHING),
            Self::RecipientDisabled => (
                "This recipient's number was switched off, because it opted out or cannot be texted.",
                "Correct the number, or have the recipient text START, and switch the recipient on again.",
            ),
            Self::SwitchedOff => ("Notifications are switched off.", "Switch them on in the settings."),
            Self::Unverified => {
                ("The recipient's number is not verified.", "Confirm that the number is theirs.")
            }
            Self::TypeOff => {
                ("This type of notice is switched off.", "Switch it on in the settings or for the recipient.")
            }
            Self::RecipientRemoved => ("The recipient has been taken off the list.", NOTHING),
            Self::Answered => ("The customer had been answered, or the chat closed.", NOTHING),
            Self::Overtaken => ("Another message to them tells of this chat.", NOTHING),
            Self::TakenUp => ("They had seen to the chat, or it was no longer theirs.", NOTHING),
            Self::ManyChats => ("Told just before: the next message tells of all who still wait.", NOTHING),
            Self::DailyCap => ("The daily limit of texts is reached.", "Raise it, or this is sent tomorrow."),
            Self::TooOld => (
                "It had become too old to be worth sending.",
                "See whether the customer was answered, and on the page Health why nothing was sent for so long.",
            ),
            Self::NotSent => ("The provider could not be reached; nothing was sent.", AGAIN),
            Self::RateLimited => ("The provider asked to try again later.", AGAIN),
            Self::Configuration => (
                "The provider's account or its settings are not right.",
                "Correct them; `deskbell doctor` helps to find out what is wrong.",
            ),
            Self::ProviderDailyLimit => (
                "The provider's account has reached its daily number of messages.",
                "Nothing to do: it is tried again every hour. Ask the provider for a higher limit if this happens again.",
            ),
            Self::BadNumber => (
                "The number cannot receive texts.",
                "Correct the number: it may be a landline, or no longer in use.",
            ),
            Self::OptedOut => (
                "The recipient answered STOP.",
                "Only they can change that: they text START from their phone.",
            ),
            Self::NotAllowed => {
                ("The account may not text this number.", "Verify or allow it at the provider.")
            }
            Self::Refused => (
                "The provider refused this message.",
                "Send a test notification; if that is refused too, look at the provider's own log.",
            ),
            Self::NoClearAnswer => {
                ("The provider gave no clear answer; the message may have been taken.", LOOKED_UP)
            }
            Self::Interrupted => ("The service was interrupted while it sent this.", LOOKED_UP),
            Self::LookingUp => ("The provider does not list the message yet.", LOOKED_UP),
            Self::NotFound => (
                "The provider has no record of the message.",
                "Nothing to do: it is sent once more, and could then arrive twice.",
            ),
            Self::NeverFound => ("The provider has no record of the message.", ASK),
            Self::ProviderSilent => ("The provider never said whether it took the message.", ASK),
            Self::CarrierBusy => ("The carrier could not deliver it at that moment.", AGAIN),
            Self::CarrierRefused => (
                "The carrier did not deliver it.",
                "See that the phone is on and has a signal, then send it a test notification.",
            ),
            Self::Seen => ("The customer has read it in the chat.", NOTHING),
            Self::NoNumber => ("The customer left no number.", "They see the answer when they come back."),
            Self::NotTextable => ("This is not a mobile number.", CALL),
            Self::Country => (
                "Numbers of this country are not texted.",
                "Call, or add the country under Texts to customers.",
            ),
            Self::OwnNumber => ("This is a phone of yours: not texted.", "Try it with another number."),
            Self::Silenced => {
                ("The customer wants no texts.", "Call them. They get texts again after START.")
            }
            Self::WrongNumber => ("The number was not the customer's.", "Answer again once it is corrected."),
            Self::NumberLimit => ("This number has had its limit of texts.", CALL),
            Self::NewNumbersLimit => ("Today's limit of new numbers is reached.", CALL),
            Self::CustomerCap => {
                ("Today's limit of texts to customers is reached.", "Call, or raise it and answer again.")
            }
            Self::TextArrived => ("The text has arrived, so no mail was needed.", NOTHING),
            Self::MailOff => (
                "Mails are off, or not set up.",
                "Set MAIL_URL, and switch them on under Mobile Notifications.",
            ),
            Self::BadAddress => ("This address cannot receive mail.", "Correct the address."),
            Self::WrongAddress => ("The address was missing or wrong.", "Answer again once it is right."),
            Self::Unsubscribed => ("The customer wants no mails.", "Reach them another way."),
            Self::Blocked => ("This number is blocked.", "Unblock it under Mobile Notifications."),
            Self::KeptForAnswers => ("The rest of today's limit is kept for answers.", NOTHING),
            Self::ChatNumberFailed => (
                "It failed from the chat's own number, and goes from the main one.",
                "If this happens again, check TWILIO_CHAT_NUMBERS with `deskbell doctor`.",
            ),
            Self::NoDevice => {
                ("Alerts are off, on their devices or on this server.", "The page Your phone tells them why.")
            }
            Self::PushRefused => {
                ("The phone's maker refused the alert.", "If this happens again, Health says what to do.")
            }
            Self::NotInTurn => ("It is not their turn, or not their group's chat.", "Nothing to do."),
            Self::Away => ("They are away.", "Nothing to do."),
            Self::CallLimit => ("The hourly or daily call limit was reached.", "Nothing to do."),
            Self::NoCaller => (
                "This server has no number to call from.",
                "Set TWILIO_CALL_NUMBER, or switch calls off under Who is told.",
            ),
            Self::CallRefused => {
                ("Twilio refused the call.", "Run `deskbell doctor`: it checks the number that calls.")
            }
            Self::NotPickedUp => ("The line was busy, or nobody picked up.", "Nothing to do."),
            Self::NoKey => ("It rang, and nobody pressed 1.", "Nothing to do."),
            Self::MailLimit => ("Today's limit of mails is reached.", "Write from your own mailbox."),
            Self::CustomerTextsOff => (
                "Texts to customers are off, or not set up.",
                "Call. They need a Twilio account, and the settings under Texts to customers.",
            ),
        }
    }
}

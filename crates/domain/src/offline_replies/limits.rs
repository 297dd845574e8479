//! Limits on texts to customers. They are counted separately from notices, so that neither starves the other.

use std::collections::HashSet;
use std::time::Duration;

use crate::conversations::message_input::is_same_mailbox;
use crate::delivery::DeliveryReason;
use crate::notices::budget::EMAILS_PER_DAY;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// The window of the monthly limit per number.
pub const LIMITS_WINDOW: Duration = Duration::from_secs(30 * 86_400);
/// An unconfirmed number may be a stranger's.
const UNCONFIRMED_PER_DAY: usize = 10;
const UNCONFIRMED_PER_MONTH: usize = 30;
const UNCONFIRMED_NUMBERS_PER_DAY: usize = 40;
const CONFIRMED_PER_DAY: usize = 30;

/// A text to a customer that was sent, may have been, or is about to be.
#[derive(Clone, Debug)]
pub struct SentText {
    /// An E.164 number or email address.
    pub phone: String,
    /// Whether, at send time, someone had texted from the number or opened a link sent to it, or staff had
    /// recorded its consent.
    pub is_confirmed: bool,
    pub segments: u32,
    /// When the send request began.
    pub at: Timestamp,
}

/// `earlier` holds that day's texts, plus texts to the same number within [`LIMITS_WINDOW`].
pub fn check_limits(
    text: &SentText,
    earlier: &[SentText],
    settings: &NotificationSettings,
) -> Result<(), DeliveryReason> {
    let day = settings.day_at(text.at);
    let today: Vec<&SentText> = earlier.iter().filter(|sent| settings.day_at(sent.at) == day).collect();

    let to_number_today = today.iter().filter(|sent| sent.phone == text.phone).count();
    let to_number = earlier.iter().filter(|sent| sent.phone == text.phone).count();
    let is_number_used_up = if text.is_confirmed {
        to_number_today >= CONFIRMED_PER_DAY
    } else {
        to_number_today >= UNCONFIRMED_PER_DAY || to_number >= UNCONFIRMED_PER_MONTH
    };
    if is_number_used_up {
        return Err(DeliveryReason::NumberLimit);
    }

    let with_this = || today.iter().copied().chain([text]);
    if with_this().map(|sent| sent.segments).sum::<u32>() > settings.customer_texts.daily_cap_segments {
        return Err(DeliveryReason::CustomerCap);
    }

    let unconfirmed: HashSet<&str> =
        with_this().filter(|sent| !sent.is_confirmed).map(|sent| &*sent.phone).collect();
    if !text.is_confirmed && unconfirmed.len() > UNCONFIRMED_NUMBERS_PER_DAY {
        return Err(DeliveryReason::NewNumbersLimit);
    }

    Ok(())
}

/// Anyone can trigger a receipt, and a script can start many chats, so half of the daily limit is reserved for
/// replies. Texts about emergencies may use another quarter.
pub fn check_receipt_limit(
    receipt: &SentText,
    is_about_emergency: bool,
    earlier: &[SentText],
    settings: &NotificationSettings,
) -> Result<(), DeliveryReason> {
    let today = earlier.iter().filter(|sent| settings.day_at(sent.at) == settings.day_at(receipt.at));
    let segments: u32 = today.chain([receipt]).map(|sent| sent.segments).sum();

    let allowed_quarters = if is_about_emergency { 3 } else { 2 };
    let has_room = segments * 4 <= settings.customer_texts.daily_cap_segments * allowed_quarters;
    if has_room { Ok(()) } else { Err(DeliveryReason::KeptForAnswers) }
}

/// `earlier` holds that day's emails.
pub fn check_email_limits(
    email: &SentText,
    earlier: &[SentText],
    settings: &NotificationSettings,
) -> Result<(), DeliveryReason> {
    let day = settings.day_at(email.at);
    let today: Vec<_> = earlier.iter().filter(|sent| settings.day_at(sent.at) == day).collect();
    let to_address = today.iter().filter(|sent| is_same_mailbox(&sent.phone, &email.phone)).count();
    let has_room = to_address < CONFIRMED_PER_DAY && today.len() < EMAILS_PER_DAY as usize;
    if has_room { Ok(()) } else { Err(DeliveryReason::MailLimit) }
}

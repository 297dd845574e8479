//! Simulates inbound texts to the account's numbers.

use std::time::Duration;

use deskbell_twilio::MessageStatus::Queued;
use deskbell_twilio::callback::{OptOutType, opt_out_keyword};
use serde::{Deserialize, Serialize};

use crate::account::DEMO_SMS_URL;
use crate::api::{ROOT, is_phone_number};
use crate::media::{Media, NewMedia};
use crate::message::{Direction, Message, plan_steps};
use crate::settings::Outcome;
use crate::state::{Sim, State, new_sid};
use crate::webhooks::Form;

const DEMO_REPLY: &str = "This is Twilio's demo reply. Configure this number's webhook to change it.";

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NewInbound {
    pub from: String,
    /// Defaults to the number that last texted `from`.
    pub to: Option<String>,
    pub body: String,
    pub media: Vec<NewMedia>,
    /// How many times to call the webhook, since Twilio may send duplicates. Defaults to 1.
    pub times: Option<u32>,
    /// Posts to the webhook with an invalid signature, without recording the message.
    pub forged: bool,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct InboundReceipt {
    /// The HTTP status of each webhook request, or `None` if there was no response.
    pub answers: Vec<Option<u16>>,
    /// Texts from the webhook's TwiML responses.
    pub replies: Vec<String>,
}

pub(crate) async fn receive(sim: &Sim, sms: NewInbound) -> Result<InboundReceipt, &'static str> {
    let mut receipt = InboundReceipt::default();
    let (message, behavior, url) = {
        let mut state = sim.state();
        let message = build_message(&sms, &sim.owner_sid(&state), &mut state)?;
        if state.account.discards_texts {
            return Ok(receipt);
        }
        if !sms.forged {
            apply_opt_out(&mut state, &message);
            state.messages.push(message.clone());
        }
        let url = state.account.webhooks(&message.to).sms_url.clone();
        (message, state.behavior.clone(), url)
    };

    match url.as_deref() {
        None => {}
        Some(DEMO_SMS_URL) => receipt.replies.push(DEMO_REPLY.to_owned()),
        Some(url) => {
            let form = webhook_form(&message, behavior.advanced_opt_out);
            for _ in 0..sms.times.unwrap_or(1) {
                let response = sim.webhooks.post(url, &form, sms.forged).await;
                receipt.answers.push(response.as_ref().map(|(status, _)| *status));
                if let Some((200..=299, twiml)) = response {
                    receipt.replies.extend(parse_reply(&twiml));
                }
            }
        }
    }

    let mut state = sim.state();
    for text in &receipt.replies {
        let reply = Message {
            direction: Direction::Reply,
            service_sid: message.service_sid.clone(),
            steps: plan_steps(&[Queued], &Outcome::default(), Duration::from_millis(behavior.step_ms)),
            ..Message::new(new_sid(), &message.account_sid, &message.to, &message.from, text)
        };
        state.messages.push(reply);
    }
    Ok(receipt)
}

fn build_message(sms: &NewInbound, account: &str, state: &mut State) -> Result<Message, &'static str> {
    if !is_phone_number(&sms.from) {
        return Err("from must be a phone number in international format");
    }
    let sid = new_sid();
    let media = sms.media.iter().map(|new| Media::new(new_sid().replace("SM", "ME"), new)).collect();
    let last = state.messages.iter().rfind(|message| message.to == sms.from);
    let to = sms.to.as_ref().or(last.map(|last| &last.from));
    let to = to.ok_or("to is required because this phone hasn't received any texts yet")?;
    Ok(Message {
        service_sid: last.and_then(|last| last.service_sid.clone()),
        media,
        ..Message::new(sid, account, &sms.from, to, &sms.body)
    })
}

/// Twilio keeps its own opt-out list, per number and per Messaging Service.
fn apply_opt_out(state: &mut State, message: &Message) {
    for sender in std::iter::once(&message.to).chain(&message.service_sid) {
        let pair = (message.from.clone(), sender.clone());
        match opt_out_keyword(&message.body) {
            Some(OptOutType::Stop) => state.opt_outs.insert(pair),
            Some(OptOutType::Start) => state.opt_outs.remove(&pair),
            Some(OptOutType::Help) | None => return,
        };
    }
}

fn webhook_form(message: &Message, advanced_opt_out: bool) -> Form {
    let mut form = Form::for_message(message);
    form.add("SmsStatus", "received");
    form.add("Body", &message.body);
    form.add("NumMedia", message.media.len().to_string());

    for (index, media) in message.media.iter().enumerate() {
        let url = format!(
            "https://api.twilio.com{ROOT}{}/Messages/{}/Media/{}",
            message.account_sid, message.sid, media.sid
        );
        form.add(&format!("MediaUrl{index}"), url);
        form.add(&format!("MediaContentType{index}"), &media.content_type);
    }

    match opt_out_keyword(&message.body).filter(|_| advanced_opt_out) {
        Some(OptOutType::Stop) => form.add("OptOutType", "STOP"),
        Some(OptOutType::Start) => form.add("OptOutType", "START"),
        Some(OptOutType::Help) => form.add("OptOutType", "HELP"),
        None => {}
    }
    form
}

/// Supports only the TwiML that the notifier emits: at most one plain `<Message>`.
fn parse_reply(twiml: &str) -> Option<String> {
    let (text, _) = twiml.split_once("<Message>")?.1.split_once("</Message>")?;
    Some(text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))
}

//! Reads how Deskbell's numbers and their Messaging Services are configured at Twilio.

use deskbell_runtime::connections::TwilioConnection;
use deskbell_runtime::settings::sms_provider::{SmsSender, TwilioAccount};
use deskbell_twilio::{Client, IncomingNumber, MessagingService, Page, ReadError};
use futures_util::future::{join_all, try_join_all};

/// How many of a Messaging Service's numbers are checked when it's the sender.
const SERVICE_NUMBERS_MAX: usize = 10;

pub(super) struct Inventory {
    pub numbers: Vec<Number>,
    /// The services that may contain these numbers.
    pub services: Result<Page<Service>, ReadError>,
    /// Whether `TWILIO_MESSAGING_SERVICE_SID` is the sender, so all of the service's numbers are Deskbell's.
    pub sends_from_service: bool,
}

pub(super) struct Number {
    pub e164: String,
    /// The setting that names it, or `None` if it's only used for calls.
    pub sms_setting: Option<&'static str>,
    pub config: Result<Option<IncomingNumber>, ReadError>,
    /// Set if this number was connected in the admin panel.
    pub connection: Option<TwilioConnection>,
}

pub(super) struct Service {
    pub config: MessagingService,
    pub numbers: Page<String>,
}

impl Inventory {
    pub async fn read(client: &Client, account: &TwilioAccount) -> Self {
        let texting = |setting, number: &String| (number.clone(), Some(setting));
        match &account.sender {
            SmsSender::MessagingService(sid) => {
                let service = async { read_service(client, client.fetch_service(sid).await?).await }.await;
                let senders = service.iter().flat_map(|service| &service.numbers.items);
                let senders = senders.take(SERVICE_NUMBERS_MAX);
                let senders = senders.map(|number| texting("TWILIO_MESSAGING_SERVICE_SID", number)).collect();

                Self {
                    numbers: read_numbers(client, account, senders).await,
                    services: service.map(|service| Page { items: vec![service], has_more: false }),
                    sends_from_service: true,
                }
            }
            SmsSender::PhoneNumber(main) | SmsSender::SenderId(main) => {
                let setting =
                    if account.connection.is_some() { "your number" } else { "TWILIO_PHONE_NUMBER" };
                // Short codes and sender IDs aren't phone number resources.
                let main = main.starts_with('+').then(|| texting(setting, main));
                let others = account.chat_numbers.iter().map(|number| texting("TWILIO_CHAT_NUMBERS", number));

                Self {
                    numbers: read_numbers(client, account, main.into_iter().chain(others).collect()).await,
                    services: read_services(client).await,
                    sends_from_service: false,
                }
            }
        }
    }

    pub const fn is_denied(&self) -> bool {
        matches!(self.services, Err(ReadError::Api { status: 401 | 403, .. }))
    }

    /// `Ok(None)` if the number is in no service. The error says why that's unknown.
    pub fn service_of(&self, number: &Number) -> Result<Option<&Service>, String> {
        let services = self.services.as_ref().map_err(ToString::to_string)?;
        let found = services.items.iter().find(|service| service.numbers.items.contains(&number.e164));
        let is_partial = services.has_more || services.items.iter().any(|service| service.numbers.has_more);
        if found.is_none() && is_partial {
            return Err("the account has too many Messaging Services to search".to_owned());
        }
        Ok(found)
    }

    /// Whether changing the service would affect numbers that Deskbell doesn't text from.
    pub fn is_shared(&self, service: &Service) -> bool {
        let is_ours =
            |e164: &String| self.numbers.iter().any(|ours| ours.sms_setting.is_some() && ours.e164 == *e164);
        service.numbers.has_more || !service.numbers.items.iter().all(is_ours)
    }
}

async fn read_numbers(
    client: &Client,
    account: &TwilioAccount,
    mut numbers: Vec<(String, Option<&'static str>)>,
) -> Vec<Number> {
    let caller_id = account.call_number.clone().filter(|id| numbers.iter().all(|(number, _)| number != id));
    numbers.extend(caller_id.map(|number| (number, None)));
    let read = async |(e164, sms_setting): (String, _)| Number {
        config: client.find_number(&e164).await,
        connection: account.connection.clone().filter(|connection| connection.phone_number == e164),
        e164,
        sms_setting,
    };
    join_all(numbers.into_iter().map(read)).await
}

pub(super) async fn read_services(client: &Client) -> Result<Page<Service>, ReadError> {
    let Page { items, has_more } = client.list_services().await?;
    let items = try_join_all(items.into_iter().map(|config| read_service(client, config))).await?;
    Ok(Page { items, has_more })
}

async fn read_service(client: &Client, config: MessagingService) -> Result<Service, ReadError> {
    Ok(Service { numbers: client.list_service_numbers(&config.sid).await?, config })
}

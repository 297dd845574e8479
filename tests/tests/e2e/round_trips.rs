//! Counts round trips and writes from a customer's message to the SMS request; timings depend on the machine.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use deskbell_e2e::{Database, Deployment, FirstMessage, Mode, SOON, Service, Setup, eventually};
use deskbell_testkit::{PostgresServer, shared_servers};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::timeout;

/// Round trips to PostgreSQL.
const ROUND_TRIPS_MAX: usize = 8;
/// Write transactions: the message with its event, the notice with its attempt, and marking the event
/// published (an asynchronous commit). The third flush on the path is the broker's.
const WRITES_MAX: u64 = 3;
/// Background work and split responses can inflate a count but never lower it, so one good chat is enough.
const CHATS_MAX: usize = 40;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn single_notice_stays_within_round_trip_and_write_limits() {
    let server = PostgresServer::start().expect("PostgreSQL starts");
    let database = server.create_database("way").expect("database is created");
    let broker = shared_servers::vhost();
    let proxy = CountingProxy::to(database.url()).await;
    let mut twilio = ManualTwilio::listen().await;
    let poll_settings = ["OUTBOX__SWEEP_INTERVAL_MS", "NOTIFIER__CLAIM_POLL_MS"];
    let setup = poll_settings
        .iter()
        .fold(Setup::standard(), |setup, name| setup.with(&format!("DESKBELL__{name}"), "10000"));
    let setup = setup.with("TWILIO_API_BASE_URL", &twilio.url).with_servers(&proxy.url, &broker.url());
    let mut deskbell = Deployment::start(Mode::Services, setup).await;
    // admin-api isn't on the critical path, and its polling would be counted.
    deskbell.terminate(Service::AdminApi);
    let rows = Database::Postgres(database.url().to_owned());

    let mut counted = Vec::new();
    for number in 0..CHATS_MAX {
        let before = (proxy.round_trips(), rows.writes().await);
        deskbell.website.start_chat(FirstMessage::new(format!("Number {number}"))).await;
        let request = twilio.request().await;
        let count = (proxy.round_trips() - before.0, rows.writes().await - before.1);
        if count.0 <= ROUND_TRIPS_MAX && count.1 <= WRITES_MAX {
            return;
        }
        counted.push(count);
        twilio.accept(request, number).await;
        eventually("the response is recorded", SOON, async || {
            (rows.count("deliveries WHERE state = 'sending'").await == 0).then_some(())
        })
        .await;
    }
    panic!("every chat exceeded the limits (round trips, writes): {counted:?}");
}

/// A TCP proxy to the database that counts round trips.
struct CountingProxy {
    url: String,
    round_trips: Arc<AtomicUsize>,
}

impl CountingProxy {
    async fn to(database_url: &str) -> Self {
        let (_, location) = database_url.split_once('@').expect("the URL has a user");
        let (address, _) = location.split_once('/').expect("the URL names a database");
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("port is available");
        let local_address = listener.local_addr().expect("listener has an address").to_string();
        let url = database_url.replace(address, &local_address);
        let address = address.to_owned();
        let round_trips = Arc::<AtomicUsize>::default();
        let counter = Arc::clone(&round_trips);
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let server = TcpStream::connect(&address).await.expect("PostgreSQL is reachable");
                tokio::spawn(forward(client, server, Arc::clone(&counter)));
            }
        });
        Self { url, round_trips }
    }

    fn round_trips(&self) -> usize {
        self.round_trips.load(Ordering::SeqCst)
    }
}

async fn forward(mut client: TcpStream, mut server: TcpStream, round_trips: Arc<AtomicUsize>) {
    let mut request = vec![0; 65_536];
    let mut response = vec![0; 65_536];
    let mut is_waiting = false;
    loop {
        let result = tokio::select! {
            read = client.read(&mut request) => match read {
                Ok(0) | Err(_) => return,
                Ok(length) => {
                    round_trips.fetch_add(usize::from(!is_waiting), Ordering::SeqCst);
                    is_waiting = true;
                    server.write_all(&request[..length]).await
                }
            },
            read = server.read(&mut response) => match read {
                Ok(0) | Err(_) => return,
                Ok(length) => {
                    is_waiting = false;
                    client.write_all(&response[..length]).await
                }
            },
        };
        if result.is_err() {
            return;
        }
    }
}

/// A fake Twilio that responds only on demand, so the notifier stays idle while the test counts.
struct ManualTwilio {
    url: String,
    listener: TcpListener,
}

impl ManualTwilio {
    async fn listen() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("port is available");
        let url = format!("http://{}", listener.local_addr().expect("listener has an address"));
        Self { url, listener }
    }

    /// Waits for the next POST.
    async fn request(&mut self) -> TcpStream {
        let next = async {
            loop {
                let (mut stream, _) = self.listener.accept().await.expect("connection is accepted");
                let mut request = Vec::new();
                // The form ends with the text, which ends with a link.
                while !String::from_utf8_lossy(&request).contains("%2Fr%2F")
                    && stream.read_buf(&mut request).await.is_ok_and(|length| length > 0)
                {}
                if request.starts_with(b"POST") {
                    return stream;
                }
            }
        };
        timeout(SOON, next).await.expect("the SMS is sent")
    }

    async fn accept(&self, mut request: TcpStream, number: usize) {
        let body = format!(r#"{{"sid": "SM{number:032x}", "status": "queued"}}"#);
        let length = body.len();
        let response = format!(
            "HTTP/1.1 201 Created\r\ncontent-type: application/json\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n{body}"
        );
        request.write_all(response.as_bytes()).await.expect("notifier is still connected");
    }
}

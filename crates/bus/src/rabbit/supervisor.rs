//! The supervisor, which reconnects whenever a session ends.

use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::OptionFuture;
use lapin::tcp::OwnedTLSConfig;
use lapin::uri::AMQPUri;
use lapin::{Connection, ConnectionProperties, Event};
use tokio::sync::{broadcast, mpsc, watch};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

use super::declare;
use super::hints::HINTS_MAX;
use super::live::Live;
use super::open_connection::OpenConnection;
use super::publisher::PublishLimits;
use crate::backoff::Backoff;
use crate::health::TOPOLOGY_MISSING;
use crate::{BusSettings, Health, Hint, Role, hint};

const RECONNECT: Backoff = Backoff { min: Duration::from_millis(100), max: Duration::from_secs(1) };
/// After a session of this length the reconnect delay starts at its minimum again.
const STABLE_AFTER: Duration = Duration::from_secs(10);
/// Two missed heartbeats end the session.
const HEARTBEAT_S: u16 = 10;
/// In bytes. lapin allocates two buffers of 32 frames, so the broker's own limit of 128 KiB would cost each
/// process 8 MB.
const FRAME_MAX: u32 = 16 * 1024;
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
/// Without the live exchange, the services reread the database this often instead.
const LIVE_RETRY_INTERVAL: Duration = Duration::from_secs(5);
/// Hints that follow others this closely wait and share a message, which leaves the broker free for events.
const HINT_INTERVAL: Duration = Duration::from_millis(5);

pub(super) struct SessionSenders {
    pub(super) connections: watch::Sender<Option<Arc<OpenConnection>>>,
    pub(super) health: watch::Sender<Health>,
    pub(super) hints: broadcast::Sender<Hint>,
}

pub(super) struct Supervisor {
    uri: AMQPUri,
    tls: OwnedTLSConfig,
    connection_name: String,
    role: Role,
    publish_limits: PublishLimits,
    connect_timeout: Duration,
    senders: SessionSenders,
    hints_to_send: mpsc::Receiver<Hint>,
    closed: CancellationToken,
}

struct Session {
    link: Arc<OpenConnection>,
    events: futures_util::stream::BoxStream<'static, Event>,
    live: lapin::Result<Live>,
}

impl Supervisor {
    pub(super) fn new(
        mut uri: AMQPUri,
        settings: &BusSettings,
        senders: SessionSenders,
        hints_to_send: mpsc::Receiver<Hint>,
        closed: CancellationToken,
    ) -> Self {
        uri.query.heartbeat.get_or_insert(HEARTBEAT_S);
        uri.query.frame_max.get_or_insert(FRAME_MAX);

        Self {
            uri,
            tls: OwnedTLSConfig { identity: None, cert_chain: settings.tls_ca_pem.clone() },
            connection_name: settings.connection_name.clone(),
            role: settings.role,
            publish_limits: PublishLimits {
                concurrency: settings.publish_concurrency,
                timeout: settings.publish_timeout,
            },
            connect_timeout: settings.connect_timeout,
            senders,
            hints_to_send,
            closed,
        }
    }

    /// Runs until the bus is closed.
    pub(super) async fn run(mut self) {
        let closed = self.closed.clone();
        let mut failures = 0;
        while !closed.is_cancelled() {
            let started = Instant::now();
            let Some(end) = closed.run_until_cancelled(self.open()).await else { break };
            let end = match end {
                Ok(session) => self.run_session(session).await,
                Err(error) => error,
            };
            if closed.is_cancelled() {
                break;
            }

            if started.elapsed() > STABLE_AFTER {
                failures = 0;
            }
            let delay = RECONNECT.jittered_delay(failures);
            failures = failures.saturating_add(1);
            self.report_down(&end, delay);
            closed.run_until_cancelled(sleep(delay)).await;
        }

        metrics::gauge!("bus_connected").set(0.0);
        let disconnected = Health { connected: false, blocked: None, last_error: None };
        self.senders.health.send_replace(disconnected);
    }

    async fn open(&self) -> Result<Session, String> {
        match timeout(self.connect_timeout, self.try_open()).await {
            Ok(Ok(session)) => Ok(session),
            Ok(Err(error)) if declare::is_not_found(&error) => Err(format!("{TOPOLOGY_MISSING} ({error})")),
            Ok(Err(error)) => Err(error.to_string()),
            Err(_elapsed) => Err("timed out waiting for the broker".to_owned()),
        }
    }

    async fn try_open(&self) -> lapin::Result<Session> {
        let properties =
            ConnectionProperties::default().with_connection_name(self.connection_name.as_str().into());
        let runtime = lapin::runtime::default_runtime()?;
        let connection =
            Connection::connect_uri_with_config(self.uri.clone(), properties, self.tls.clone(), runtime)
                .await?;
        // Listen before anything can fail: an event without a listener is lost, and two listeners split the events.
        let events = connection.events_listener().boxed();

        declare::ensure_topology(&connection, self.role).await?;
        let live = Live::open(&connection, &self.connection_name).await;
        let link = Arc::new(OpenConnection::new(connection, self.publish_limits));
        Ok(Session { link, events, live })
    }

    /// Returns why the session ended.
    async fn run_session(&mut self, mut session: Session) -> String {
        self.report_up(&session);
        let end = self.run_event_loop(&mut session).await;
        self.senders.connections.send_replace(None);
        // Fail in-flight requests now instead of letting them time out.
        session.link.fail(&end);
        let _ = timeout(CLOSE_TIMEOUT, session.link.close()).await;
        end
    }

    async fn run_event_loop(&mut self, session: &mut Session) -> String {
        let mut to_send = Vec::with_capacity(HINTS_MAX);
        let mut send_at = Instant::now();
        let mut retry_at = Instant::now() + LIVE_RETRY_INTERVAL;

        loop {
            let pending_hints = async {
                sleep_until(send_at).await;
                self.hints_to_send.recv_many(&mut to_send, HINTS_MAX).await
            };
            let lacks_live = session.live.is_err();
            let received = OptionFuture::from(session.live.as_mut().ok().map(Live::receive));

            tokio::select! {
                () = self.closed.cancelled() => return "the bus was closed".to_owned(),
                reason = session.link.failure() => return reason,
                event = session.events.next() => {
                    if let Some(end) = self.on_connection_event(&session.link, event) {
                        return end;
                    }
                }
                () = sleep_until(retry_at), if lacks_live => {
                    self.retry_live(session).await;
                    retry_at = Instant::now() + LIVE_RETRY_INTERVAL;
                }
                Some(hints) = received => match hints {
                    Some(hints) => hints.into_iter().for_each(|hint| drop(self.senders.hints.send(hint))),
                    None => return "the connection was closed".to_owned(),
                },
                count @ 1.. = pending_hints => {
                    if count < HINTS_MAX {
                        send_at = Instant::now() + HINT_INTERVAL;
                    }
                    self.send_hints(session.live.as_ref().ok(), &to_send).await;
                    to_send.clear();
                }
            }
        }
    }

    /// Returns the reason if the connection has ended.
    fn on_connection_event(&self, link: &OpenConnection, event: Option<Event>) -> Option<String> {
        match event {
            Some(Event::ConnectionBlocked(reason)) => {
                tracing::warn!(bus.reason = %reason, "broker is blocking publishers");
                self.senders.health.send_modify(|health| health.blocked = Some(reason));
            }
            Some(Event::ConnectionUnblocked) => {
                tracing::info!("broker unblocked publishers");
                self.senders.health.send_modify(|health| health.blocked = None);
            }
            Some(Event::Error(error)) if !link.is_usable() => return Some(error.to_string()),
            // A channel error, such as a rejected declaration. The code using the channel also receives it.
            Some(_) => {}
            None => return Some("the connection was closed".to_owned()),
        }
        None
    }

    async fn retry_live(&self, session: &mut Session) {
        let open = Live::open(session.link.connection(), &self.connection_name);
        if let Ok(Ok(live)) = timeout(self.connect_timeout, open).await {
            tracing::info!("live updates are working again");
            session.live = Ok(live);
            self.senders.health.send_modify(|health| health.last_error = None);
        }
        let _may_have_no_receivers = self.senders.hints.send(Hint::resync());
    }

    async fn send_hints(&self, live: Option<&Live>, hints: &[Hint]) {
        let is_blocked = self.senders.health.borrow().blocked.is_some();
        let is_sent = match live {
            Some(live) if !is_blocked => live.send(hints).await,
            _ => false,
        };
        if !is_sent {
            hints.iter().for_each(|_| hint::count_dropped());
        }
    }

    fn report_up(&self, Session { link, live, .. }: &Session) {
        tracing::info!(bus.host = %self.uri.authority.host, bus.port = self.uri.authority.port, "connected to the broker");
        metrics::gauge!("bus_connected").set(1.0);
        let last_error = live.as_ref().err().map(ToString::to_string);
        if let Some(error) = &last_error {
            tracing::warn!(
                bus.error = error,
                "live updates are delayed; import the output of deploy/rabbitmq/with-passwords.sh again"
            );
        }
        self.senders.health.send_replace(Health { connected: true, blocked: None, last_error });
        self.senders.connections.send_replace(Some(Arc::clone(link)));
        // Fails only when there are no receivers yet.
        let _ = self.senders.hints.send(Hint::resync());
    }

    /// A repeated error is logged only once.
    fn report_down(&self, end: &str, retry_in: Duration) {
        let down = Health { connected: false, blocked: None, last_error: Some(end.to_owned()) };
        if *self.senders.health.borrow() == down {
            return;
        }
        tracing::warn!(
            bus.host = %self.uri.authority.host,
            bus.port = self.uri.authority.port,
            bus.error = %end,
            retry_in_ms = retry_in.as_millis(),
            "broker connection unavailable",
        );
        metrics::gauge!("bus_connected").set(0.0);
        self.senders.health.send_replace(down);
    }
}

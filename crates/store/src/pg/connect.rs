//! PostgreSQL connections: TLS if the URL asks for it, and timeouts on everything.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use diesel::{ConnectionError, ConnectionResult};
use diesel_async::pooled_connection::{AsyncDieselConnectionManager, ManagerConfig, RecyclingMethod};
use diesel_async::{AsyncPgConnection, SimpleAsyncConnection as _};
use futures_util::FutureExt as _;
use rustls::{ClientConfig, RootCertStore};
use tokio_postgres::config::{Host, SslMode, TargetSessionAttrs};
use tokio_postgres::{Config, NoTls};
use tokio_postgres_rustls::MakeRustlsConnect;
use url::form_urlencoded;

use super::connection_queue::ConnectionQueue;
use crate::error::{StoreError, StoreResult};

/// None of our statements should take seconds; one that does blocks others on its locks. The last timeout frees
/// the locks of a process that was stopped in mid-transaction.
pub(super) const TIMEOUTS_SQL: &str =
    "SET statement_timeout = '30s'; SET lock_timeout = '3s'; SET idle_in_transaction_session_timeout = '30s'";
/// For migrations, which may take as long as they need.
pub(crate) const NO_TIMEOUTS_SQL: &str =
    "SET statement_timeout = 0; SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0";
/// The PostgreSQL manual's advice for SSDs. With the default, statements planned on an empty table keep using
/// sequential scans until the next `ANALYZE`, while a busy first minute fills the table.
const PLANNER_COST_SQL: &str = "SET random_page_cost = 1.1";
/// How long the server may be unresponsive before the connection is dropped.
const TCP_USER_TIMEOUT: Duration = Duration::from_secs(20);

/// Does not quote the URL: if the password is not escaped properly, any part of the URL may belong to it.
const INVALID_URL_MESSAGE: &str = "expected postgres://user:password@host:5432/database (in the password, encode @ / \
    ? # % as %40 %2F %3F %23 %25)";

pub(super) fn manager(
    url: &str,
    timeout: Duration,
) -> StoreResult<AsyncDieselConnectionManager<AsyncPgConnection>> {
    let (mut settings, roots) = parse_url(url)?;
    tracing::info!("using database {}", describe_database(&settings));

    if settings.get_tcp_user_timeout().is_none() {
        settings.tcp_user_timeout(TCP_USER_TIMEOUT);
    }
    let tls = match settings.get_ssl_mode() {
        SslMode::Require => Some(tls(roots.as_deref())?),
        _ => None,
    };

    let mut config = ManagerConfig::default();
    config.recycling_method = RecyclingMethod::Fast;
    let queue = Arc::new(ConnectionQueue::new(timeout));
    config.custom_setup = Box::new(move |_url| {
        let connecting = connect_for_writing(settings.clone(), tls.clone());
        let queue = Arc::clone(&queue);
        async move { queue.open(connecting).await }.boxed()
    });
    Ok(AsyncDieselConnectionManager::new_with_config(url, config))
}

fn parse_url(url: &str) -> StoreResult<(Config, Option<String>)> {
    let invalid_url = || StoreError::BadUrl(INVALID_URL_MESSAGE.to_owned());
    let (address, query) = url.split_once('?').unwrap_or((url, ""));
    if address.matches('@').count() > 1 {
        return Err(invalid_url());
    }
    let (plain, roots) = extract_tls_options(url);
    match plain.parse::<Config>() {
        Ok(settings) => Ok((settings, roots)),
        // The error quotes a query option, so show it only if that cannot be part of a password.
        Err(error) if address.contains('@') && !query.contains('@') && !query.contains("password=") => {
            Err(StoreError::BadUrl(format!("{error}{}", format_source(std::error::Error::source(&error)))))
        }
        Err(_) => Err(invalid_url()),
    }
}

/// Describes the database for the log.
fn describe_database(settings: &Config) -> String {
    let host = |host: &Host| match host {
        Host::Tcp(name) => name.clone(),
        Host::Unix(folder) => folder.display().to_string(),
    };
    let hosts: Vec<String> = settings.get_hosts().iter().map(host).collect();
    let name = settings.get_dbname().or(settings.get_user()).unwrap_or_default();
    format!("{name:?} on PostgreSQL at {}", hosts.join(", "))
}

/// Connects to the writable server, even after a failover. Falls back to a read-only one so reads still work;
/// the heartbeat drops those connections.
async fn connect_for_writing(
    mut settings: Config,
    tls: Option<MakeRustlsConnect>,
) -> ConnectionResult<AsyncPgConnection> {
    settings.target_session_attrs(TargetSessionAttrs::ReadWrite);
    match connect(&settings, tls.clone()).await {
        Err(ConnectionError::BadConnection(reason)) if reason.contains("does not allow writes") => {
            settings.target_session_attrs(TargetSessionAttrs::Any);
            connect(&settings, tls).await
        }
        connected => connected,
    }
}

async fn connect(settings: &Config, tls: Option<MakeRustlsConnect>) -> ConnectionResult<AsyncPgConnection> {
    let mut connection = match tls {
        Some(tls) => {
            let (client, connection) =
                settings.connect(tls).await.map_err(|error| connection_error(&error))?;
            AsyncPgConnection::try_from_client_and_connection(client, connection).await?
        }
        None => {
            let (client, connection) =
                settings.connect(NoTls).await.map_err(|error| connection_error(&error))?;
            AsyncPgConnection::try_from_client_and_connection(client, connection).await?
        }
    };
    let settings = format!("{TIMEOUTS_SQL}; {PLANNER_COST_SQL}");
    connection.batch_execute(&settings).await.map_err(ConnectionError::CouldntSetupConfiguration)?;
    Ok(connection)
}

/// Strips the libpq options that the driver lacks: `sslmode=verify-full`, which is what `require` means here,
/// and `sslrootcert`, the CA file.
fn extract_tls_options(url: &str) -> (String, Option<String>) {
    let Some((address, query)) = url.split_once('?') else { return (url.to_owned(), None) };
    let mut roots = None;
    let mut kept = form_urlencoded::Serializer::new(String::new());
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match (name.as_ref(), value.as_ref()) {
            ("sslrootcert", file) => roots = Some(file.to_owned()),
            ("sslmode", "verify-full") => drop(kept.append_pair("sslmode", "require")),
            (name, value) => drop(kept.append_pair(name, value)),
        }
    }
    (format!("{address}?{}", kept.finish().replace('+', "%20")), roots)
}

/// Verifies the server's name and certificate against the CAs in `file`, or else the system's.
fn tls(file: Option<&str>) -> StoreResult<MakeRustlsConnect> {
    let found = match file {
        Some(file) => rustls_native_certs::load_certs_from_paths(Some(Path::new(file)), None),
        None => rustls_native_certs::load_native_certs(),
    };
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(found.certs);

    if roots.is_empty() {
        let remedy = match file {
            Some(file) => format!("sslrootcert: no certificate found in {file}"),
            None => "no trusted CA certificates found for TLS: install ca-certificates, or specify a \
                     PEM file with sslrootcert="
                .to_owned(),
        };
        return Err(StoreError::BadUrl(remedy));
    }

    let provider = rustls::crypto::aws_lc_rs::default_provider();
    let config = ClientConfig::builder_with_provider(provider.into())
        .with_safe_default_protocol_versions()
        .map_err(|error| StoreError::BadUrl(format!("TLS: {error}")))?
        .with_root_certificates(roots)
        .with_no_client_auth();
    Ok(MakeRustlsConnect::new(config))
}

fn connection_error(error: &tokio_postgres::Error) -> ConnectionError {
    ConnectionError::BadConnection(format!("{error}{}", format_source(std::error::Error::source(error))))
}

fn format_source(source: Option<&(dyn std::error::Error + 'static)>) -> String {
    source.map_or_default(|source| format!(": {source}"))
}

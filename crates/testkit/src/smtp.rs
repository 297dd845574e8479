//! A mock SMTP server that records emails. It requires a login, supports TLS and STARTTLS, and can inject
//! faults.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use mail_parser::MessageParser;
use tempfile::NamedTempFile;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWrite, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::aws_lc_rs;

const USER: &str = "chat@bright.example";
const PASSWORD: &str = "s3cr/t#";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmtpSecurity {
    Plain,
    Tls,
    /// Offers only the `LOGIN` mechanism, as Microsoft's server does.
    StartTls,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmtpFault {
    /// The reply to `RCPT`; 4xx simulates greylisting.
    Recipient(&'static str),
    /// The reply to the message content, which is discarded.
    Content(&'static str),
    /// Records the email, then closes the connection without replying.
    HangUp,
    /// Records the email and never replies.
    NoResponse,
}

#[derive(Clone, Debug)]
pub struct ReceivedEmail {
    /// The envelope recipient.
    pub to: String,
    /// The name in `From`.
    pub sender_name: String,
    pub subject: String,
    /// Decoded, with `\n` between lines.
    pub body: String,
    pub raw: String,
}

impl ReceivedEmail {
    fn parse(to: String, raw: String) -> Option<Self> {
        let email = MessageParser::default().parse(&raw)?;
        let sender_name = email.from()?.first()?.name()?.to_owned();
        let subject = email.subject()?.to_owned();
        let body = email.body_text(0)?.trim_end().replace("\r\n", "\n");
        Some(Self { to, sender_name, subject, body, raw })
    }

    /// Returns the raw, undecoded header value.
    pub fn header(&self, name: &'static str) -> Option<String> {
        let email = MessageParser::default().parse(&self.raw)?;
        let value = email.headers().get(name)?.raw_value();
        Some(str::from_utf8(value).ok()?.trim().to_owned())
    }
}

#[derive(Debug, Default)]
struct State {
    emails: Vec<ReceivedEmail>,
    faults: VecDeque<SmtpFault>,
}

/// Serves until the test's runtime shuts down.
#[derive(Clone, Debug)]
pub struct SmtpServer {
    security: SmtpSecurity,
    port: u16,
    certificate: Arc<NamedTempFile>,
    state: Arc<Mutex<State>>,
}

trait Stream: AsyncRead + AsyncWrite + Unpin {}

impl<S: AsyncRead + AsyncWrite + Unpin> Stream for S {}

impl SmtpServer {
    pub async fn start(security: SmtpSecurity) -> Self {
        let generated = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])
            .expect("failed to generate a certificate");
        let certificate = NamedTempFile::new().expect("failed to create a temp file");
        std::fs::write(&certificate, generated.cert.pem()).expect("failed to write the certificate");
        let key = generated.signing_key.serialize_der().try_into().expect("key should be PKCS #8");
        let config = ServerConfig::builder_with_provider(aws_lc_rs::default_provider().into())
            .with_safe_default_protocol_versions()
            .expect("provider should support the default TLS versions")
            .with_no_client_auth()
            .with_single_cert(vec![generated.cert.der().clone()], key);
        let tls = TlsAcceptor::from(Arc::new(config.expect("key should match the certificate")));

        let listener = TcpListener::bind("127.0.0.1:0").await.expect("failed to bind a port");
        let port = listener.local_addr().expect("listener should have an address").port();
        let server = Self { security, port, certificate: Arc::new(certificate), state: Arc::default() };

        let serving = server.clone();
        tokio::spawn(async move {
            while let Ok((socket, _)) = listener.accept().await {
                tokio::spawn(serving.clone().serve(socket, tls.clone()));
            }
        });
        server
    }

    /// The `MAIL_URL` for this server.
    pub fn url(&self) -> String {
        let authority = format!("{USER}:{PASSWORD}@127.0.0.1:{}", self.port);
        let ca = self.certificate.path().display();
        match self.security {
            SmtpSecurity::Plain => format!("smtp://{authority}"),
            SmtpSecurity::Tls => format!("smtps://{authority}?ca={ca}"),
            SmtpSecurity::StartTls => format!("smtp://{authority}?tls=required&ca={ca}"),
        }
    }

    /// The body for connecting this server in the admin panel.
    pub fn form(&self) -> serde_json::Value {
        serde_json::json!({ "host": "127.0.0.1", "port": self.port, "username": USER, "password": PASSWORD, "from": USER })
    }

    pub fn certificate_file(&self) -> &std::path::Path {
        self.certificate.path()
    }

    /// Queues faults, one per subsequent email.
    pub fn queue_faults(&self, faults: impl IntoIterator<Item = SmtpFault>) {
        self.state().faults.extend(faults);
    }

    /// Oldest first.
    pub fn emails(&self) -> Vec<ReceivedEmail> {
        self.state().emails.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("lock poisoned")
    }

    async fn serve(self, socket: TcpStream, tls: TlsAcceptor) -> io::Result<()> {
        let mut plain = BufReader::new(socket);
        match self.security {
            SmtpSecurity::Plain => self.run_session(plain, "220 ready\r\n", "PLAIN").await,
            SmtpSecurity::Tls => self.run_session(tls.accept(plain).await?, "220 ready\r\n", "PLAIN").await,
            SmtpSecurity::StartTls => {
                exchange(&mut plain, "220 ready").await?;
                if exchange(&mut plain, "250-hello\r\n250 STARTTLS").await? != "STARTTLS" {
                    return plain.write_all(b"530 5.7.0 STARTTLS first\r\n").await;
                }
                plain.write_all(b"220 go on\r\n").await?;
                self.run_session(tls.accept(plain).await?, "", "LOGIN").await
            }
        }
    }

    async fn run_session(&self, stream: impl Stream, greeting: &str, mechanism: &str) -> io::Result<()> {
        let stream = &mut BufReader::new(stream);
        stream.write_all(greeting.as_bytes()).await?;
        let ehlo_response = format!("250-hello\r\n250 AUTH {mechanism}");

        let mut command = read_line(stream).await?;
        let mut is_logged_in = false;
        let mut to = String::new();
        let mut fault = None;

        loop {
            let response = match command.split_once(' ').unwrap_or((&command, "")) {
                ("EHLO", name) if name.contains('.') && !name.starts_with('[') => &ehlo_response,
                ("AUTH", login) => {
                    is_logged_in = log_in(stream, login).await?;
                    if is_logged_in { "235 welcome" } else { "535 5.7.8 wrong password" }
                }
                ("MAIL", _) => "250 ok",
                ("RCPT", _) if !is_logged_in => "554 5.7.1 no relaying without a login",
                ("RCPT", path) => {
                    to = path.trim_start_matches("TO:<").trim_end_matches('>').to_owned();
                    fault = self.state().faults.pop_front();
                    if let Some(SmtpFault::Recipient(rejection)) = fault { rejection } else { "250 ok" }
                }
                ("DATA", _) => self.receive_data(stream, to.clone(), fault).await?,
                ("QUIT", _) => "221 bye",
                _ => "504 5.5.2 not like that",
            };
            command = exchange(stream, response).await?;
        }
    }

    async fn receive_data(
        &self,
        stream: &mut BufReader<impl Stream>,
        to: String,
        fault: Option<SmtpFault>,
    ) -> io::Result<&'static str> {
        let mut raw = String::new();
        let mut next = exchange(stream, "354 go on").await?;
        while next != "." {
            raw.extend([next.strip_prefix('.').unwrap_or(&next), "\r\n"]);
            next = read_line(stream).await?;
        }

        if let Some(SmtpFault::Content(rejection)) = fault {
            return Ok(rejection);
        }
        let Some(email) = ReceivedEmail::parse(to, raw) else { return Ok("550 5.6.0 malformed message") };
        self.state().emails.push(email);

        match fault {
            Some(SmtpFault::HangUp) => Err(io::ErrorKind::ConnectionAborted.into()),
            Some(SmtpFault::NoResponse) => std::future::pending().await,
            _ => Ok("250 queued"),
        }
    }
}

async fn log_in(stream: &mut BufReader<impl Stream>, login: &str) -> io::Result<bool> {
    let encoded = |text: &str| BASE64_STANDARD.encode(text);
    if let Some(credentials) = login.strip_prefix("PLAIN ") {
        return Ok(credentials == encoded(&format!("\0{USER}\0{PASSWORD}")));
    }
    let user = exchange(stream, &format!("334 {}", encoded("Username:"))).await?;
    let password = exchange(stream, &format!("334 {}", encoded("Password:"))).await?;
    Ok([user, password] == [USER, PASSWORD].map(encoded))
}

async fn exchange(stream: &mut BufReader<impl Stream>, response: &str) -> io::Result<String> {
    stream.write_all(format!("{response}\r\n").as_bytes()).await?;
    stream.flush().await?;
    read_line(stream).await
}

async fn read_line(stream: &mut BufReader<impl Stream>) -> io::Result<String> {
    let mut line = String::new();
    stream.read_line(&mut line).await?;
    line.strip_suffix("\r\n").map(str::to_owned).ok_or_else(|| io::ErrorKind::UnexpectedEof.into())
}

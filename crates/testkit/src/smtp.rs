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
    Silence,
}

#[derive(Clone, Debug)]
pub struct ReceivedMail {
    /// The envelope recipient.
    pub to: String,
    /// The name in `From`.
    pub sender_name: String,
    pub subject: String,
    /// Decoded, with `\n` between lines.
    pub body: String,
    pub raw: String,
}

impl ReceivedMail {
    fn read(to: String, raw: String) -> Option<Self> {
        let mail = MessageParser::default().parse(&raw)?;
        let (sender_name, subject) = (mail.from()?.first()?.name()?.to_owned(), mail.subject()?.to_owned());
        let body = mail.body_text(0)?.trim_end().replace("\r\n", "\n");
        Some(Self { to, sender_name, subject, body, raw })
    }

    /// Returns the raw, undecoded header value.
    pub fn header(&self, name: &'static str) -> Option<String> {
        Some(MessageParser::default().parse(&self.raw)?.header_raw(name)?.trim().to_owned())
    }
}

#[derive(Debug, Default)]
struct State {
    mails: Vec<ReceivedMail>,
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
        let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])
            .expect("failed to generate a certificate");
        let certificate = NamedTempFile::new().expect("failed to create a temp file");
        std::fs::write(&certificate, made.cert.pem()).expect("failed to write the certificate");
        let key = made.signing_key.serialize_der().try_into().expect("key should be PKCS #8");
        let config = ServerConfig::builder()
            .with_no_client_auth()
            .with_single_cert(vec![made.cert.der().clone()], key);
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
        let (place, ca) =
            (format!("{USER}:{PASSWORD}@127.0.0.1:{}", self.port), self.certificate.path().display());
        match self.security {
            SmtpSecurity::Plain => format!("smtp://{place}"),
            SmtpSecurity::Tls => format!("smtps://{place}?ca={ca}"),
            SmtpSecurity::StartTls => format!("smtp://{place}?tls=required&ca={ca}"),
        }
    }

    /// Queues faults, one per subsequent email.
    pub fn script(&self, faults: impl IntoIterator<Item = SmtpFault>) {
        self.state().faults.extend(faults);
    }

    /// Oldest first.
    pub fn mails(&self) -> Vec<ReceivedMail> {
        self.state().mails.clone()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("lock poisoned")
    }

    async fn serve(self, socket: TcpStream, tls: TlsAcceptor) -> io::Result<()> {
        let mut plain = BufReader::new(socket);
        match self.security {
            SmtpSecurity::Plain => self.converse(plain, "220 ready\r\n", "PLAIN").await,
            SmtpSecurity::Tls => self.converse(tls.accept(plain).await?, "220 ready\r\n", "PLAIN").await,
            SmtpSecurity::StartTls => {
                ask(&mut plain, "220 ready").await?;
                if ask(&mut plain, "250-hello\r\n250 STARTTLS").await? != "STARTTLS" {
                    return plain.write_all(b"530 5.7.0 STARTTLS first\r\n").await;
                }
                plain.write_all(b"220 go on\r\n").await?;
                self.converse(tls.accept(plain).await?, "", "LOGIN").await
            }
        }
    }

    async fn converse(&self, stream: impl Stream, greeting: &str, mechanism: &str) -> io::Result<()> {
        let stream = &mut BufReader::new(stream);
        stream.write_all(greeting.as_bytes()).await?;
        let offer = format!("250-hello\r\n250 AUTH {mechanism}");
        let (mut command, mut is_logged_in, mut to, mut fault) =
            (line(stream).await?, false, String::new(), None);
        loop {
            let answer = match command.split_once(' ').unwrap_or((&command, "")) {
                ("EHLO", name) if name.contains('.') && !name.starts_with('[') => &offer,
                ("AUTH", login) => {
                    is_logged_in = log_in(stream, login).await?;
                    if is_logged_in { "235 welcome" } else { "535 5.7.8 wrong password" }
                }
                ("MAIL", _) => "250 ok",
                ("RCPT", _) if !is_logged_in => "554 5.7.1 no relaying without a login",
                ("RCPT", path) => {
                    to = path.trim_start_matches("TO:<").trim_end_matches('>').to_owned();
                    fault = self.state().faults.pop_front();
                    if let Some(SmtpFault::Recipient(refusal)) = fault { refusal } else { "250 ok" }
                }
                ("DATA", _) => self.take(stream, to.clone(), fault).await?,
                ("QUIT", _) => "221 bye",
                _ => "504 5.5.2 not like that",
            };
            command = ask(stream, answer).await?;
        }
    }

    async fn take(
        &self,
        stream: &mut BufReader<impl Stream>,
        to: String,
        fault: Option<SmtpFault>,
    ) -> io::Result<&'static str> {
        let (mut raw, mut next) = (String::new(), ask(stream, "354 go on").await?);
        while next != "." {
            raw.extend([next.strip_prefix('.').unwrap_or(&next), "\r\n"]);
            next = line(stream).await?;
        }
        if let Some(SmtpFault::Content(refusal)) = fault {
            return Ok(refusal);
        }
        let Some(mail) = ReceivedMail::read(to, raw) else { return Ok("550 5.6.0 not a mail") };
        self.state().mails.push(mail);
        match fault {
            Some(SmtpFault::HangUp) => Err(io::ErrorKind::ConnectionAborted.into()),
            Some(SmtpFault::Silence) => std::future::pending().await,
            _ => Ok("250 queued"),
        }
    }
}

async fn log_in(stream: &mut BufReader<impl Stream>, login: &str) -> io::Result<bool> {
    let encoded = |text: &str| BASE64_STANDARD.encode(text);
    if let Some(given) = login.strip_prefix("PLAIN ") {
        return Ok(given == encoded(&format!("\0{USER}\0{PASSWORD}")));
    }
    let user = ask(stream, &format!("334 {}", encoded("Username:"))).await?;
    let password = ask(stream, &format!("334 {}", encoded("Password:"))).await?;
    Ok([user, password] == [USER, PASSWORD].map(encoded))
}

async fn ask(stream: &mut BufReader<impl Stream>, words: &str) -> io::Result<String> {
    stream.write_all(format!("{words}\r\n").as_bytes()).await?;
    stream.flush().await?;
    line(stream).await
}

async fn line(stream: &mut BufReader<impl Stream>) -> io::Result<String> {
    let mut line = String::new();
    stream.read_line(&mut line).await?;
    line.strip_suffix("\r\n").map(str::to_owned).ok_or_else(|| io::ErrorKind::UnexpectedEof.into())
}

//! Decodes each photo and recording in a child process, so that a crafted file can only take down its own upload.
//!
//! The child is this same binary. It reads the file from standard input and writes the result to standard output.

mod child;
mod output;

use std::fs::File;
use std::io;
use std::os::unix::process::ExitStatusExt as _;
use std::path::PathBuf;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use deskbell_domain::conversations::files::{FILE_BYTES_MAX, FileKind};
use deskbell_media::{MediaRejection, SanitizedFile};
use rustix::process::Signal;
use tokio::io::AsyncReadExt as _;
use tokio::process::Command;
use tokio::sync::Mutex;
use tokio::time::timeout;

use crate::FileError;

pub use child::run_if_requested;

const ARGUMENT: &str = "--decode-upload";
/// Longer than the child's CPU limit, so only a busy machine reaches it.
const TIMEOUT: Duration = Duration::from_secs(45);

/// A 256 MB container has room for one child.
static RUNNING: Mutex<()> = Mutex::const_new(());

#[derive(Clone)]
pub(crate) struct Decoder {
    program: PathBuf,
}

impl Decoder {
    pub(crate) fn new(program: Option<PathBuf>) -> io::Result<Self> {
        let program = match program {
            Some(program) => program,
            // Unlike the binary's path, this still works after a package upgrade replaces the file.
            None if cfg!(target_os = "linux") => "/proc/self/exe".into(),
            None => std::env::current_exe()?,
        };
        Ok(Self { program })
    }

    pub(crate) async fn decode(&self, kind: FileKind, file: File) -> Result<SanitizedFile, FileError> {
        let _running = RUNNING.lock().await;
        let ended = timeout(TIMEOUT, self.run(kind, file)).await.map_err(|_| FileError::Busy)?;
        let (status, output) = ended.map_err(FileError::Decoder)?;
        interpret_exit(kind, status, &output)
    }

    async fn run(&self, kind: FileKind, file: File) -> io::Result<(ExitStatus, Vec<u8>)> {
        let mut child = Command::new(&self.program)
            .arg0("deskbell")
            .args([ARGUMENT, kind.as_str()])
            .env_clear()
            .stdin(file)
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()?;
        let mut output = Vec::new();
        let stdout = child.stdout.take().expect("standard output is piped");
        stdout.take(FILE_BYTES_MAX as u64).read_to_end(&mut output).await?;
        Ok((child.wait().await?, output))
    }
}

/// Rejects the file only if the child started decoding it and wasn't killed externally.
fn interpret_exit(kind: FileKind, status: ExitStatus, output: &[u8]) -> Result<SanitizedFile, FileError> {
    let signal = status.signal().and_then(Signal::from_named_raw);
    let was_stopped = matches!(signal, Some(Signal::TERM | Signal::INT | Signal::HUP | Signal::KILL));
    let Some(output) = output.strip_prefix(output::STARTED).filter(|_| !was_stopped) else {
        return Err(FileError::Decoder(io::Error::other(format!("decoder exited with {status}"))));
    };
    if let Some(result) = output::parse(output).filter(|_| status.success()) {
        return Ok(result?);
    }
    tracing::info!(%status, %kind, "rejected an upload that crashed the decoder or exceeded its limits");
    Err(FileError::Rejected(match (kind, signal) {
        (FileKind::Voice, _) => MediaRejection::NoRecording,
        // A failed allocation aborts.
        (_, Some(Signal::ABORT | Signal::XCPU)) => MediaRejection::TooManyPixels,
        _ => MediaRejection::Unreadable,
    }))
}

#[cfg(test)]
mod tests {
    use actix_web::ResponseError as _;
    use deskbell_http::Problem;

    use super::*;

    #[test]
    fn only_file_caused_failures_are_permanent() {
        let exit = |code: i32| code << 8;
        let started = output::STARTED;
        for (status, output, expected) in [
            (Signal::ABORT.as_raw(), started, 413),
            (Signal::XCPU.as_raw(), started, 413),
            (Signal::SEGV.as_raw(), started, 415),
            (exit(101), started, 415),
            (Signal::TERM.as_raw(), started, 503),
            (Signal::KILL.as_raw(), started, 503),
            (Signal::ABORT.as_raw(), b"", 503),
            (exit(1), b"", 503),
        ] {
            let error = interpret_exit(FileKind::Photo, ExitStatus::from_raw(status), output).unwrap_err();
            assert_eq!(error.is_permanent(), expected < 500, "{status}");
            assert_eq!(Problem::from(error).status_code(), expected, "{status}");
        }
    }

    #[tokio::test]
    async fn failed_spawn_is_retryable() {
        let decoder = Decoder::new(Some("/no/such/program".into())).unwrap();
        let error = decoder.decode(FileKind::Photo, tempfile::tempfile().unwrap()).await.unwrap_err();
        let response = Problem::from(error).error_response();
        assert_eq!((response.status().as_u16(), response.headers().contains_key("retry-after")), (503, true));
    }
}

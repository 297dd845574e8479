use std::io;
use std::time::Duration;

use actix_web::http::StatusCode;
use deskbell_http::Problem;
use deskbell_media::MediaRejection;
use deskbell_store::StoreError;

const RETRY_AFTER: Duration = Duration::from_secs(5);

/// The error messages are shown to the uploader.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    #[error(transparent)]
    Rejected(#[from] MediaRejection),
    #[error("This file is over {} MB. Choose a smaller one.", bytes_max / 1_000_000)]
    TooLarge { bytes_max: usize },
    #[error("The upload was interrupted. Try again.")]
    Interrupted,
    #[error("This file isn't attached to any of your messages. Send the message first.")]
    NotAnnounced,
    #[error("Attachments aren't available in this chat. Send a message instead.")]
    Disabled,
    #[error("We can't store any more files right now. Send a message instead.")]
    Full,
    #[error("This chat has reached its attachment limit. Send a message instead.")]
    ChatFull,
    #[error("Too many uploads are in progress. Try again in a moment.")]
    Busy,
    #[error("You've reached today's upload limit. Describe it in a message instead.")]
    OverQuota,
    #[error("We can't process this file right now. Try again in a moment.")]
    Decoder(#[source] io::Error),
    #[error("Couldn't save this file. Try again in a moment.")]
    Storage(#[source] io::Error),
    #[error("Couldn't save this file. Try again in a moment.")]
    Database(#[from] StoreError),
}

impl FileError {
    /// Whether the client should stop retrying.
    pub(crate) fn is_permanent(&self) -> bool {
        matches!(
            self,
            Self::Rejected(_)
                | Self::TooLarge { .. }
                | Self::Disabled
                | Self::Full
                | Self::ChatFull
                | Self::OverQuota
        )
    }
}

impl From<io::Error> for FileError {
    fn from(error: io::Error) -> Self {
        if error.kind() != io::ErrorKind::StorageFull {
            return Self::Storage(error);
        }
        tracing::warn!(error = %error, "rejected an attachment; free up disk space");
        Self::Full
    }
}

impl From<FileError> for Problem {
    fn from(error: FileError) -> Self {
        let (status, code) = match &error {
            FileError::Rejected(MediaRejection::TooManyPixels) => {
                (StatusCode::PAYLOAD_TOO_LARGE, "too_many_pixels")
            }
            FileError::Rejected(_) => (StatusCode::UNSUPPORTED_MEDIA_TYPE, "unreadable_file"),
            FileError::TooLarge { .. } => (StatusCode::PAYLOAD_TOO_LARGE, "body_too_large"),
            FileError::Interrupted => (StatusCode::BAD_REQUEST, "broken_body"),
            FileError::NotAnnounced => (StatusCode::NOT_FOUND, "file_not_found"),
            FileError::Disabled => (StatusCode::FORBIDDEN, "files_off"),
            FileError::ChatFull | FileError::OverQuota => (StatusCode::CONFLICT, "chat_files_full"),
            FileError::Full => (StatusCode::SERVICE_UNAVAILABLE, "files_full"),
            FileError::Busy | FileError::Decoder(_) => (StatusCode::SERVICE_UNAVAILABLE, "overloaded"),
            FileError::Storage(_) | FileError::Database(_) => {
                (StatusCode::SERVICE_UNAVAILABLE, "storage_unavailable")
            }
        };

        let mut problem = Self::new(status, code, "Upload failed").with_detail(error.to_string());
        if status.is_server_error() {
            problem = problem.with_retry_after(RETRY_AFTER);
        }

        match error {
            FileError::Storage(cause) => problem.with_cause(cause),
            FileError::Database(cause) => problem.with_cause(cause),
            FileError::Decoder(cause) => {
                problem.with_cause(io::Error::other(format!("couldn't run the upload decoder: {cause}")))
            }
            _ => problem,
        }
    }
}

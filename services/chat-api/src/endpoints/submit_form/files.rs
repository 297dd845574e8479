//! Holds a submission's files until its chat exists. A refused file is only counted, so it never costs the lead.

use actix_web::web::Bytes;
use deskbell_domain::contact_forms::file_id;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::{
    Attachment, Attachments, FILE_BYTES_MAX, FILES_PER_MESSAGE, FileKind, MEDIA_BYTES_MAX,
};
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_files::{FileError, NetworkUpload, SpooledFile, Upload};
use deskbell_http::{NetworkKey, Problem};
use futures_util::Stream;

use crate::state::AppState;

/// Later files aren't even looked at.
const ATTEMPTS_MAX: usize = 2 * FILES_PER_MESSAGE;

pub(super) struct FormFiles<'a> {
    state: &'a AppState,
    network: NetworkKey,
    /// All files count as one upload, from when the first one arrives.
    permit: Option<NetworkUpload<'a>>,
    received: Vec<ReceivedFile>,
    sent: usize,
}

struct ReceivedFile {
    kind: FileKind,
    content: SpooledFile,
}

impl<'a> FormFiles<'a> {
    pub(super) const fn new(state: &'a AppState, network: NetworkKey) -> Self {
        Self { state, network, permit: None, received: Vec::new(), sent: 0 }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.received.is_empty()
    }

    pub(super) const fn refused(&self) -> usize {
        self.sent - self.received.len()
    }

    pub(super) fn sizes(&self) -> Vec<usize> {
        self.received.iter().map(|file| file.content.bytes()).collect()
    }

    pub(super) async fn receive<E>(
        &mut self,
        content: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
        hint: Option<FileKind>,
    ) {
        self.sent += 1;
        if self.sent > ATTEMPTS_MAX || self.received.len() == FILES_PER_MESSAGE || !self.state.accepts_files()
        {
            return;
        }
        match self.spool(content, hint).await {
            Ok(file) => self.received.push(file),
            Err(error) => tracing::info!(%error, "refused a form's file"),
        }
    }

    async fn spool<E>(
        &mut self,
        content: &mut (impl Stream<Item = Result<Bytes, E>> + Unpin),
        hint: Option<FileKind>,
    ) -> Result<ReceivedFile, FileError> {
        let limits = &self.state.limits;
        if self.permit.is_none() {
            let has_reply = false;
            self.permit = Some(limits.uploads.admit(self.network, has_reply)?);
        }

        let bytes_left = MEDIA_BYTES_MAX - self.sizes().iter().sum::<usize>();
        let content = self.state.files.receive(content, bytes_left).await?;
        let kind = content.kind(hint).await?;
        if content.bytes() > kind.bytes_max() {
            return Err(FileError::TooLarge { bytes_max: kind.bytes_max() });
        }

        limits
            .count_file(self.network, content.bytes().min(FILE_BYTES_MAX))
            .map_err(|_| FileError::OverQuota)?;
        Ok(ReceivedFile { kind, content })
    }

    pub(super) fn declare(&self, message: ClientMessageId) -> Result<Attachments, Problem> {
        let files = self
            .received
            .iter()
            .enumerate()
            .map(|(index, file)| Attachment::new(file_id(message, index), file.kind));
        Attachments::parse(files.collect()).map_err(Problem::internal)
    }

    pub(super) async fn attach(self, chat: ConversationId, declared: &Attachments) {
        for (file, attachment) in self.received.iter().zip(declared.iter()) {
            let upload = Upload {
                chat,
                file: attachment.id,
                author: Author::Visitor,
                is_allowed: true,
                network: self.permit.as_ref(),
            };
            if let Err(error) = self.state.files.attach(upload, &file.content).await {
                tracing::info!(%error, "refused a form's file");
            }
        }
    }
}

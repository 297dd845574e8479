//! Saves the Twilio and email accounts. A change takes effect when the services restart.

use deskbell_http::Problem;
use deskbell_runtime::connections::{Connections, TwilioConnection};
use deskbell_runtime::{CancellationToken, Settings};
use tokio::sync::{Mutex, MutexGuard, watch};
use tokio::task::spawn_blocking;
use tokio_util::sync::DropGuard;

#[derive(Clone, Copy)]
pub(crate) enum Provider {
    Twilio,
    Email,
}

pub(crate) struct SavedConnections {
    /// What the services started with.
    pub(crate) settings: Settings,
    saved: watch::Sender<Connections>,
    editing: Mutex<()>,
    stop_services: CancellationToken,
}

/// An exclusive change to the saved accounts.
pub(crate) struct Edit<'a> {
    pub(crate) draft: Connections,
    before: Connections,
    owner: &'a SavedConnections,
    _lock: MutexGuard<'a, ()>,
}

impl SavedConnections {
    pub(crate) fn new(settings: &Settings, stop_services: CancellationToken) -> Self {
        Self {
            settings: settings.clone(),
            saved: watch::Sender::new(settings.connections.saved.clone()),
            editing: Mutex::default(),
            stop_services,
        }
    }

    pub(crate) fn saved(&self) -> Connections {
        self.saved.borrow().clone()
    }

    /// The server setting that overrides a saved account.
    pub(crate) fn set_by(&self, provider: Provider) -> Option<String> {
        match provider {
            Provider::Twilio => self.settings.connections.twilio_set_by.clone(),
            Provider::Email => self.settings.connections.email_set_by.clone(),
        }
    }

    pub(crate) fn is_editable(&self, provider: Provider) -> bool {
        self.settings.connections.file.is_some() && self.set_by(provider).is_none()
    }

    pub(crate) fn edit(&self, provider: Provider) -> Result<Edit<'_>, Problem> {
        if !self.is_editable(provider) {
            return Err(Problem::conflict(
                "set_on_server",
                "This account is managed in the server's settings.",
            ));
        }
        match self.editing.try_lock() {
            Ok(lock) if !self.stop_services.is_cancelled() => {
                Ok(Edit { draft: self.saved(), before: self.saved(), owner: self, _lock: lock })
            }
            _ => Err(Problem::conflict(
                "settings_changed",
                "Another change is being saved. Try again in a moment.",
            )),
        }
    }
}

impl Edit<'_> {
    /// The settings that the services would restart with.
    pub(crate) fn preview(&self) -> Settings {
        self.owner.settings.clone().with_connections(self.draft.clone())
    }

    pub(crate) fn dropped_numbers(&self) -> impl Iterator<Item = &TwilioConnection> {
        self.before
            .numbers()
            .filter(|old| self.draft.numbers().all(|kept| kept.phone_number != old.phone_number))
    }

    /// If the revision changed, the services restart when the guard is dropped, even if the client has disconnected.
    pub(crate) async fn write(&self) -> Result<Option<DropGuard>, Problem> {
        let running = &self.owner.settings.connections;
        let file = running.file.clone().expect("only a saved account can be edited");
        let draft = self.draft.clone();
        let stop = (draft.revision != running.saved.revision).then(|| self.owner.stop_services.clone());
        let write = move || draft.write(&file).map(|()| stop.map(CancellationToken::drop_guard));
        let restart = spawn_blocking(write).await.map_err(Problem::internal)?.map_err(|error| {
            Problem::unavailable("Couldn't save the settings. Check the server's free disk space.", error)
        })?;
        self.owner.saved.send_replace(self.draft.clone());
        Ok(restart)
    }
}

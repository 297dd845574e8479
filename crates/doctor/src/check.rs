//! The result of one diagnostic check.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// Identifies the check in the API, so it must not change. Display [`Self::label`] instead.
    pub name: &'static str,
    pub status: Status,
    /// The finding.
    pub title: String,
    pub remedy: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Ok,
    /// Working, but needs attention.
    Warning,
    Failed,
}

impl Check {
    pub fn ok(name: &'static str, title: impl Into<String>) -> Self {
        Self { name, status: Status::Ok, title: title.into(), remedy: None }
    }

    pub fn warning(name: &'static str, title: impl Into<String>) -> Self {
        Self { name, status: Status::Warning, title: title.into(), remedy: None }
    }

    pub fn failed(name: &'static str, title: impl Into<String>) -> Self {
        Self { name, status: Status::Failed, title: title.into(), remedy: None }
    }

    pub fn label(&self) -> &'static str {
        match self.name {
            "Alerts in the app" => "Push notifications",
            "Chat numbers" => "Per-chat phone numbers",
            "Connections" => "Integrations",
            "Customers who have left" => "Offline replies",
            "Dead letters" => "Failed events",
            "Files" => "Attachments",
            "Mail server" => "Email server",
            "Mails" => "Email",
            "Notices" => "Notification queue",
            "Public addresses" => "Public URLs",
            "Times in texts" => "Time zone",
            name => name,
        }
    }

    #[must_use]
    pub fn with_remedy(mut self, remedy: impl Into<String>) -> Self {
        self.remedy = Some(remedy.into());
        self
    }
}

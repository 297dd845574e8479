//! A deployment's backing services: a SQLite file and no broker, or its own database and virtual host.

use std::path::Path;

use deskbell_testkit::{TestDatabase, TestVhost, shared_servers};

use crate::{Mode, Setup};

#[derive(Debug)]
pub(super) struct Backends {
    pub(super) database_url: String,
    amqp_url: String,
    _database: Option<TestDatabase>,
    pub(super) vhost: Option<TestVhost>,
}

impl Backends {
    pub(super) fn provision(mode: Mode, setup: &Setup, folder: &Path) -> Self {
        if mode == Mode::Embedded {
            let database_url = format!("sqlite://{}", folder.join("deskbell.sqlite").display());
            return Self { database_url, amqp_url: "memory:".to_owned(), _database: None, vhost: None };
        }

        let database = setup.database_url.is_none().then(shared_servers::database);
        let vhost = setup.amqp_url.is_none().then(shared_servers::vhost);
        let own_database = database.as_ref().map(|database| database.url().to_owned());
        let own_vhost = vhost.as_ref().map(TestVhost::url);

        Self {
            database_url: setup
                .database_url
                .clone()
                .or(own_database)
                .expect("database was provided or created"),
            amqp_url: setup.amqp_url.clone().or(own_vhost).expect("vhost was provided or created"),
            _database: database,
            vhost,
        }
    }

    pub(super) fn database_url(&self) -> &str {
        &self.database_url
    }

    pub(super) fn amqp_url(&self) -> &str {
        &self.amqp_url
    }
}

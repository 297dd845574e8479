//! Harness for the end-to-end and chaos tests in `tests/`: real processes, real servers, and a Twilio
//! simulator.
//!
//! The services aren't linked in; their binaries are tested through HTTP, the broker, and signals. The
//! [`checker`] reads the database directly, because "nothing lost or duplicated" applies to every row. Only
//! `tests/days` runs the services in-process, so that it can control their clock.

mod admin_client;
mod database;
mod deployment;
mod deployment_settings;
mod http_client;
pub mod invariant_checker;
mod load_generator;
mod message_ledger;
mod mobile_app_client;
mod self_check;
mod visitor_client;
mod wait;

pub use admin_client::{Admin, ChatLink};
pub use database::{Backlog, Database, ScheduledWork};
pub use deployment::{Deployment, Service, is_ready};
pub use deployment_settings::{
    ACCOUNT_SID, ADMIN_EMAIL, ADMIN_PASSWORD, AUTH_TOKEN, BUSINESS, MANAGER, Mode, OWNER, SENDER, Setup,
};
pub use http_client::{TestResponse, client};
pub use load_generator::Load;
pub use message_ledger::{Ledger, SentMessage};
pub use mobile_app_client::MobileApp;
pub use visitor_client::{Chat, FirstMessage, StoredMessage, Website};
pub use wait::eventually;

use std::time::Duration;

/// Timeout for something that should happen immediately.
pub const SOON: Duration = Duration::from_secs(15);
/// Timeout for something that follows a delay in the product, such as a lease expiry or an SMS lookup.
pub const EVENTUALLY: Duration = Duration::from_secs(60);

/// Runs a test, waits for the deployment to settle, checks that nothing is lost or duplicated, and asserts a
/// clean shutdown.
pub async fn run_e2e_test(mode: Mode, setup: Setup, e2e_test: impl AsyncFnOnce(&mut Deployment)) {
    let mut deployment = Deployment::start(mode, setup).await;
    e2e_test(&mut deployment).await;
    deployment.wait_until_settled().await;
    deployment.check_invariants().await;
    deployment.stop();
}

/// Runs each test as both `name::embedded` and `name::services`. A test is a function that takes a
/// [`Deployment`], optionally listed `with` its own [`Setup`].
#[macro_export]
macro_rules! e2e_tests {
    ($($test:ident $(with $setup:expr)?),+ $(,)?) => {$(
        mod $test {
            use super::*;

            $crate::e2e_test!($test, embedded, Embedded $(, $setup)?);
            $crate::e2e_test!($test, services, Services $(, $setup)?);
        }
    )+};
}

/// Runs each test only as `name::services`.
#[macro_export]
macro_rules! services_e2e_tests {
    ($($test:ident $(with $setup:expr)?),+ $(,)?) => {$(
        mod $test {
            use super::*;

            $crate::e2e_test!($test, services, Services $(, $setup)?);
        }
    )+};
}

#[doc(hidden)]
#[macro_export]
macro_rules! e2e_test {
    ($test:ident, $name:ident, $mode:ident) => {
        $crate::e2e_test!($test, $name, $mode, $crate::Setup::standard());
    };
    ($test:ident, $name:ident, $mode:ident, $setup:expr) => {
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn $name() {
            Box::pin($crate::run_e2e_test($crate::Mode::$mode, $setup, super::$test)).await;
        }
    };
}

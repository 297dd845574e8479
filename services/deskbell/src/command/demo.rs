//! `deskbell demo`: runs the three services with two months of sample data, for trying the admin panel and
//! taking screenshots. Requires an empty database and sends no real texts.
//!
//! The last day is replayed through the public APIs, with a clock that starts in the past and catches up. Earlier
//! chats are written to the database directly.

mod client;
mod clock;
mod configure;
mod history;
mod phones;
mod sample_business;
mod seed;

use std::sync::Arc;

use anyhow::{Context as _, ensure};
use client::DemoClient;
use clock::DemoClock;
use deskbell::{open_exclusive_store, run_services};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use deskbell_store::model::conversation::ConversationFilter;
use tokio_util::sync::CancellationToken;

pub(super) async fn execute(settings: &Settings, shutdown: CancellationToken) -> anyhow::Result<()> {
    // The demo's numbers may belong to real people.
    ensure!(
        !settings.sms_provider()?.reaches_real_phones(),
        "the demo can't use a real Twilio account; set TWILIO_API_BASE_URL to the simulator's URL"
    );

    let clock = Arc::new(DemoClock::starting_behind(seed::START_OFFSET, SystemClock));
    let store = open_exclusive_store(settings, &*clock, &shutdown).await?;
    ensure!(is_empty(&store).await?, "the demo needs an empty database: set DATABASE_URL to a new one");

    let shared_store = Store::clone(&store);
    let services = run_services(settings, store, clock.clone(), shutdown.clone());
    let seeding = async {
        let seed_result = seed_demo(settings, &shared_store, &clock).await;
        // On success the services keep running.
        if seed_result.is_err() {
            shutdown.cancel();
        }
        seed_result
    };

    let (run_result, seed_result) = tokio::join!(services, seeding);
    // Prefer the service error, which is more informative than the seeding error.
    run_result.and(seed_result)
}

async fn seed_demo(settings: &Settings, store: &Store, clock: &DemoClock) -> anyhow::Result<()> {
    let mut client = DemoClient::connect(settings).await?;
    let history_end = clock.now();
    configure::run(&mut client).await.context("couldn't set up the demo business")?;
    seed::run(&client, clock).await.context("couldn't load the demo data")?;
    phones::run(&client, settings, store).await.context("couldn't set up the simulated phones")?;
    configure::add_rotation(&client).await?;
    history::insert(store, history_end).await.context("couldn't load the demo history")?;
    tracing::info!(
        mail = client.email(),
        "the demo is ready: admin panel {}, simulated phones {}",
        settings.public.admin_url,
        settings.sms.twilio.api_base_url,
    );
    Ok(())
}

async fn is_empty(store: &Store) -> anyhow::Result<bool> {
    let chats = store.conversations(&ConversationFilter::default(), 1).await?;
    Ok(chats.is_empty() && store.count_users().await? == 0)
}

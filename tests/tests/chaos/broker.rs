//! RabbitMQ crashes, stays down for a while, and restarts without its data.

use std::time::Duration;

use deskbell_e2e::{Deployment, Load, Mode, Service, client};
use deskbell_testkit::{RabbitServer, shared_servers};

use crate::{MESSAGES_BETWEEN_KILLS, chaos_setup, is_long, start, start_load_with, stop_and_verify};

/// Kept low, because they keep sending during the broker's slow startup.
const VISITORS: usize = 3;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn notices_survive_broker_crash_outage_and_data_loss() {
    let mut broker = RabbitServer::start().expect("RabbitMQ starts");
    let database = shared_servers::database();
    let setup = chaos_setup().with_servers(database.url(), &broker.url());
    let deskbell = start(Mode::Services, setup).await;

    let kills = if is_long() { 8 } else { 1 };
    let load = warm_up(&deskbell).await;
    for _kill in 0..kills {
        load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
        broker.kill9();
        broker.start_again().expect("RabbitMQ restarts");
    }
    stop_and_verify(&deskbell, load, &format!("RabbitMQ killed {kills} times")).await;

    let downtime = Duration::from_secs(if is_long() { 60 } else { 3 });
    let load = warm_up(&deskbell).await;
    broker.stop().expect("RabbitMQ stops");
    load.run_for(downtime).await;
    let status = client().get(format!("{}/statusz", deskbell.url(Service::AdminApi))).send().await;
    assert_eq!(status.expect("admin-api responds").status(), 503);
    broker.start_again().expect("RabbitMQ restarts");
    stop_and_verify(&deskbell, load, &format!("RabbitMQ away for {} s", downtime.as_secs())).await;

    let load = warm_up(&deskbell).await;
    broker.kill9();
    broker.wipe_data().expect("RabbitMQ data is deleted");
    load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
    broker.start_again().expect("RabbitMQ restarts");
    stop_and_verify(&deskbell, load, "RabbitMQ's data deleted").await;
}

async fn warm_up(deskbell: &Deployment) -> Load {
    let load = start_load_with(deskbell, VISITORS);
    load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
    load
}

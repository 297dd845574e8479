//! PostgreSQL is killed under load.

use deskbell_e2e::Mode;
use deskbell_testkit::{PostgresServer, shared_servers};

use crate::{MESSAGES_BETWEEN_KILLS, chaos_setup, kill_count, start, start_load, stop_and_verify};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_messages_survive_postgres_crash() {
    let mut server = PostgresServer::start().expect("PostgreSQL starts");
    let database = server.create_database("deskbell").expect("database is created");
    let vhost = shared_servers::vhost();
    let setup = chaos_setup().with_servers(database.url(), &vhost.url());
    let deskbell = start(Mode::Services, setup).await;
    let load = start_load(&deskbell);
    for _kill in 0..kill_count() {
        load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
        server.restart().expect("PostgreSQL restarts");
    }
    stop_and_verify(&deskbell, load, &format!("PostgreSQL killed {} times", kill_count())).await;
}

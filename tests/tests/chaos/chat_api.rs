//! Kills the process that customers write to: chat-api, or the single process in embedded mode.

use deskbell_e2e::{Mode, Service};

use crate::{MESSAGES_BETWEEN_KILLS, chaos_setup, kill_count, start, start_load, stop_and_verify};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_survive_chat_api_crash() {
    kill_repeatedly(Mode::Services, "chat-api").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_survive_single_process_crash() {
    kill_repeatedly(Mode::Embedded, "deskbell").await;
}

async fn kill_repeatedly(mode: Mode, name: &str) {
    let mut deskbell = start(mode, chaos_setup()).await;
    let load = start_load(&deskbell);
    for _kill in 0..kill_count() {
        load.wait_for_acks(MESSAGES_BETWEEN_KILLS).await;
        deskbell.kill9(Service::ChatApi);
        deskbell.start_service(Service::ChatApi).await;
    }
    stop_and_verify(&deskbell, load, &format!("{name} killed {} times", kill_count())).await;
}

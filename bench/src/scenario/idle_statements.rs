//! How many statements the three services send to PostgreSQL without any traffic.

use std::time::Duration;

use anyhow::Result;
use tokio::time::sleep;

use super::Sample;
use crate::metrics;
use crate::servers::Servers;
use crate::stack::{Deployment, Installation, Stack};

/// Long enough for the work at startup to finish.
const SETTLE: Duration = Duration::from_secs(10);
const MINUTE: Duration = Duration::from_secs(60);

pub(super) async fn run(stack: &Stack) -> Result<Vec<Sample>> {
    // Counting would slow down the other scenarios, so this one has its own servers.
    let servers = Servers::start(&[("shared_preload_libraries", "pg_stat_statements")])?;
    let installation = Installation::create(&servers, stack, Deployment::Postgres).await?;
    let database = installation.connect_to_postgres().await?;
    database.batch_execute("CREATE EXTENSION pg_stat_statements").await?;
    let running = installation.start().await?;
    sleep(SETTLE).await;

    database.batch_execute("SELECT pg_stat_statements_reset()").await?;
    sleep(MINUTE).await;
    let total = database.query_one("SELECT sum(calls)::float8 FROM pg_stat_statements", &[]).await?;

    running.stop();
    Ok(vec![(&metrics::IDLE_STATEMENTS, total.try_get(0)?)])
}

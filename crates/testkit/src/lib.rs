//! Servers and processes for tests.
//!
//! Servers run on free loopback ports and in temporary folders; a PostgreSQL or RabbitMQ already on the machine
//! is never touched. They die with the test process, however it ends. Starting and stopping block the calling
//! thread; waits during which a test's own tasks must run are async.
//!
//! Most tests use [`shared`]: their own database or virtual host on a server that the whole run shares. Tests
//! that kill a server start their own.

#[cfg(feature = "service")]
pub mod in_process_service;
mod openapi;
mod photo;
mod postgres;
pub mod postgres_roles;
mod process;
mod process_group;
mod rabbit;
mod rabbit_management;
mod s3;
mod s3_proxy;
mod server_binaries;
pub mod shared_servers;
mod small_disk;
mod smtp;
mod tcp_proxy;
mod wait;
mod web_socket;
mod webhook_receiver;

pub use openapi::{check_generated_file, check_openapi};
pub use photo::{PHOTO_LOCATION, photo};
pub use postgres::{Postgres, PostgresServer, TestDatabase};
pub use process::{Process, free_port, workspace_binary};
pub use rabbit::{Broker, RabbitServer, TestVhost};
pub use s3::S3Server;
pub use s3_proxy::{S3Fault, start_s3_proxy};
pub use server_binaries::postgres_program;
pub use small_disk::on_small_disk;
pub use smtp::{ReceivedEmail, SmtpFault, SmtpSecurity, SmtpServer};
pub use tcp_proxy::TcpProxy;
pub use wait::{wait_until, wait_until_blocking};
pub use web_socket::{HandshakeRejection, ReceivedFrame, WebSocket};
pub use webhook_receiver::{WebhookReceiver, WebhookRequest};

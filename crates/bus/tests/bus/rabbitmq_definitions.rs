//! `deploy/rabbitmq` matches the code's topology and gives each service least privilege.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use deskbell_bus::topology::{
    Argument, BINDINGS, DEAD_EXCHANGE, DEAD_QUEUE, EVENTS_QUEUE, EXCHANGES, LIVE_EXCHANGE, QUEUES,
};
use deskbell_bus::{BusSettings, Hint, MAX_EVENT_BODY_BYTES, Role};
use deskbell_testkit::{RabbitServer, wait_until};
use lapin::options::{BasicConsumeOptions, BasicPublishOptions, ConfirmSelectOptions, QueueDeclareOptions};
use lapin::types::FieldTable;
use lapin::{BasicProperties, Channel, Connection, ConnectionProperties};
use serde_json::{Value, json};

use crate::harness::{WAIT_TIMEOUT, connect, next, publish, settings, with_timeout};

const USERS: [&str; 3] = ["chat-api", "sms-notifier", "admin-api"];
const VHOST: &str = "deskbell";

fn deploy_path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/rabbitmq").join(file)
}

fn read(file: &str) -> String {
    std::fs::read_to_string(deploy_path(file)).unwrap()
}

fn definitions() -> Value {
    serde_json::from_str(&read("definitions.json")).unwrap()
}

fn from_definitions(list: &str) -> BTreeSet<BTreeMap<String, String>> {
    let definitions = definitions();
    let entries = definitions[list].as_array().unwrap().iter();
    entries.map(|entry| fields(entry.as_object().unwrap().iter())).collect()
}

fn from_code(entries: impl Iterator<Item = Value>) -> BTreeSet<BTreeMap<String, String>> {
    entries.map(|entry| fields(entry.as_object().unwrap().iter())).collect()
}

fn fields<'a>(entry: impl Iterator<Item = (&'a String, &'a Value)>) -> BTreeMap<String, String> {
    entry.map(|(name, value)| (name.clone(), value.to_string())).collect()
}

#[test]
fn definitions_match_exchanges() {
    let code = from_code(EXCHANGES.iter().map(|exchange| {
        json!({
            "name": exchange.name, "vhost": VHOST, "type": format!("{:?}", exchange.kind).to_lowercase(), "durable": exchange.durable,
            "auto_delete": false, "internal": false, "arguments": {},
        })
    }));
    assert_eq!(from_definitions("exchanges"), code);
}

#[test]
fn definitions_match_queues() {
    let code = from_code(QUEUES.iter().map(|queue| {
        let arguments = queue.arguments.iter().map(|(name, value)| {
            let value = match *value {
                Argument::Text(text) => json!(text),
                Argument::Number(number) => json!(number),
            };
            ((*name).to_owned(), value)
        });
        let arguments: serde_json::Map<_, _> = arguments.collect();
        json!({
            "name": queue.name, "vhost": VHOST, "durable": true, "auto_delete": false, "arguments": arguments,
        })
    }));
    assert_eq!(from_definitions("queues"), code);
}

#[test]
fn definitions_match_bindings() {
    let code = from_code(BINDINGS.iter().map(|binding| {
        json!({
            "source": binding.exchange, "vhost": VHOST, "destination": binding.queue,
            "destination_type": "queue", "routing_key": binding.routing_key, "arguments": {},
        })
    }));
    assert_eq!(from_definitions("bindings"), code);
}

#[test]
fn definitions_list_only_service_users_without_passwords() {
    let definitions = definitions();
    let users = definitions["users"].as_array().unwrap();
    assert_eq!(users.iter().map(|user| user["name"].as_str().unwrap()).collect::<Vec<_>>(), USERS);
    assert!(users.iter().all(|user| user["password_hash"] == "" && user["tags"] == json!([])));
}

#[test]
fn broker_message_limit_matches_event_limit() {
    assert!(read("rabbitmq.conf").contains(&format!("\nmax_message_size = {MAX_EVENT_BODY_BYTES}\n")));
}

#[test]
fn missing_password_is_an_error() {
    let output = with_passwords().env_remove("RABBITMQ_ADMIN_API_PASSWORD").output().unwrap();
    assert!(!output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).contains("RABBITMQ_ADMIN_API_PASSWORD"));
}

/// As after a restart, the broker has no live exchange.
fn start_deployed_broker(change: impl FnOnce(&mut Value)) -> RabbitServer {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("definitions.json");
    let output = with_passwords().output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let mut definitions: Value = serde_json::from_slice(&output.stdout).unwrap();
    definitions["exchanges"].as_array_mut().unwrap().retain(|exchange| exchange["name"] != LIVE_EXCHANGE);
    change(&mut definitions);
    std::fs::write(&file, definitions.to_string()).unwrap();
    let configuration = read("rabbitmq.conf")
        .replace("/var/lib/rabbitmq/definitions.json", &file.to_string_lossy())
        .replace("disk_free_limit.absolute = 1GB", "disk_free_limit.absolute = 50MB");
    RabbitServer::start_with(&configuration).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn events_flow_while_no_user_can_declare_the_live_exchange() {
    let server = start_deployed_broker(|definitions| {
        definitions["permissions"][1]["configure"] = json!(r"^deskbell\.live\..*$");
    });
    let open = async |user: &str, role| {
        connect(&BusSettings {
            connection_name: user.to_owned(),
            ..settings(url(&server, user)).with_role(role)
        })
        .await
    };
    let notifier = open("sms-notifier", Role::Consumer).await;
    publish(&notifier, "hello").await;
    assert_eq!(next(&mut notifier.events()).await.body, "hello");
    assert!(notifier.health().last_error.unwrap().contains(LIVE_EXCHANGE));
    assert!(with_timeout("a resync instead of hints", notifier.hints().recv()).await.unwrap().is_resync());

    open("chat-api", Role::Publisher).await;
    wait_until("hints are back", WAIT_TIMEOUT, async || notifier.health().last_error.is_none()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn deployed_broker_grants_least_privilege() {
    let server = start_deployed_broker(|_| {});
    assert_services_have_required_access(&server).await;
    for user in ["chat-api", "admin-api"] {
        assert_cannot_consume(&server, user, EVENTS_QUEUE).await;
        assert_cannot_consume(&server, user, DEAD_QUEUE).await;
    }
    for user in USERS {
        assert_cannot_declare(&server, user).await;
        assert_cannot_forge_dead_letters(&server, user).await;
    }
    assert_other_logins_fail(&server).await;
}

async fn assert_services_have_required_access(server: &RabbitServer) {
    let bus = |user, role| {
        let settings = settings(url(server, user)).with_role(role);
        async move { connect(&BusSettings { connection_name: user.to_owned(), ..settings }).await }
    };
    let chat_api = bus("chat-api", Role::Publisher).await;
    let admin_api = bus("admin-api", Role::Publisher).await;
    let notifier = bus("sms-notifier", Role::Consumer).await;

    let mut consumer = notifier.events();
    for publisher in [&chat_api, &admin_api, &notifier] {
        publish(publisher, "hello").await;
        next(&mut consumer).await.ack().await.unwrap();
    }
    publish(&chat_api, "poison").await;
    next(&mut consumer).await.reject().await.unwrap();
    assert_eq!(next(&mut notifier.dead_letters()).await.body, "poison");

    // `deskbell doctor`, in a service's container.
    for user in USERS {
        let settings = settings(url(server, user)).with_role(Role::LiveOnly);
        connect(&BusSettings { connection_name: "doctor".to_owned(), ..settings }).await;
    }

    let mut hints = admin_api.hints();
    let hint = Hint { topic: "conversation.1".into(), body: "{}".into() };
    chat_api.send_hint(hint.clone());
    assert_eq!(with_timeout("the hint", hints.recv()).await.unwrap(), hint);
}

async fn assert_cannot_consume(server: &RabbitServer, user: &str, queue: &str) {
    let channel = channel(server, user).await;
    let options = BasicConsumeOptions::default();
    let result = channel.basic_consume(queue.into(), "".into(), options, FieldTable::default()).await;
    assert_refused(result.map(drop), &format!("{user} consumes {queue}"));
}

async fn assert_cannot_declare(server: &RabbitServer, user: &str) {
    for queue in ["other", EVENTS_QUEUE, "deskbell.live.other.1"] {
        let options = QueueDeclareOptions { durable: true, ..Default::default() };
        let channel = channel(server, user).await;
        let result = channel.queue_declare(queue.into(), options, FieldTable::default()).await;
        assert_refused(result.map(drop), &format!("{user} declares {queue}"));
    }
}

async fn assert_cannot_forge_dead_letters(server: &RabbitServer, user: &str) {
    let channel = channel(server, user).await;
    channel.confirm_select(ConfirmSelectOptions::default()).await.unwrap();
    let options = BasicPublishOptions::default();
    let properties = BasicProperties::default();
    let publish = channel.basic_publish(DEAD_EXCHANGE.into(), "x".into(), options, b"x", properties);
    assert_refused(publish.await.unwrap().await.map(drop), &format!("{user} publishes dead letters"));
}

async fn assert_other_logins_fail(server: &RabbitServer) {
    for (user, password) in [("guest", "guest"), ("chat-api", ""), ("chat-api", "wrong")] {
        let url = server.broker().url_for(user, password, VHOST);
        let connection = Connection::connect(&url, ConnectionProperties::default()).await;
        assert!(connection.is_err(), "{user}");
    }
}

async fn channel(server: &RabbitServer, user: &str) -> Channel {
    let properties = ConnectionProperties::default();
    let connection = Connection::connect(&url(server, user), properties).await.unwrap();
    connection.create_channel().await.unwrap()
}

fn assert_refused(result: lapin::Result<()>, what: &str) {
    let error = result.expect_err(what).to_string();
    assert!(error.contains("ACCESS_REFUSED"), "{what}: {error}");
}

fn url(server: &RabbitServer, user: &str) -> String {
    server.broker().url_for(user, &password(user), VHOST)
}

/// Contains shell and regex metacharacters, but none that a URL must escape.
fn password(user: &str) -> String {
    format!("{user}-$e*r&t.'_")
}

fn with_passwords() -> Command {
    let mut command = Command::new("/bin/sh");
    command.arg(deploy_path("with-passwords.sh")).arg(deploy_path("definitions.json"));
    for user in USERS {
        let variable = format!("RABBITMQ_{}_PASSWORD", user.to_uppercase().replace('-', "_"));
        command.env(variable, password(user));
    }
    command
}

//! Checks what each service's database role is denied. The service and e2e tests connect as these roles, so
//! they cover the required grants.

use deskbell_domain::team::recipient::RecipientRole;
use deskbell_store::{Store, StoreOptions};
use deskbell_testkit::postgres_roles::{ROLES, apply_roles, url_as};
use diesel_async::{AsyncConnection as _, AsyncPgConnection, SimpleAsyncConnection as _};

use crate::delivery_leases::{SENDER, lease_due};
use crate::delivery_transitions::accepted;
use crate::fixtures::{NEW_CHAT, create_chat, plan_notices, recipient};
use crate::test_database::Db;

async fn database() -> Db {
    let db = Db::postgres().await;
    apply_roles(&db.url());
    db
}

async fn assert_denied(db: &Db, role: &str, statements: &[&str]) {
    for statement in statements {
        let mut connection = AsyncPgConnection::establish(&url_as(role, &db.url())).await.unwrap();
        let error = connection.batch_execute(statement).await.expect_err(&format!("{role}: {statement}"));
        assert!(error.to_string().contains("permission denied"), "{role}: {statement}: {error}");
    }
}

#[tokio::test]
async fn reapplying_roles_revokes_extra_grants() {
    let db = database().await;
    apply_roles(&db.url());
    db.execute("GRANT SELECT ON users TO chat_api; GRANT SELECT (phone) ON recipients TO chat_api").await;
    apply_roles(&db.url());
    assert_denied(&db, "chat_api", &["SELECT email FROM users", "SELECT phone FROM recipients"]).await;
}

/// Lists every table on which a role has any privilege; a new table must be added here to be used.
#[tokio::test]
async fn roles_access_only_expected_tables() {
    let db = database().await;
    let expected = [
        (
            "chat_api",
            "__diesel_schema_migrations blocked_numbers chat_calls chat_handling conversation_extras conversations customer_reach customer_texts daily_secrets \
             emergencies files form_submissions heartbeats hooks inbox installations messages outbox outgoing \
             sender_budgets settings silenced users visitor_keys visitor_presence",
        ),
        (
            "sms_notifier",
            "__diesel_schema_migrations absences attempts blocked_numbers chat_handling chat_numbers conversations customer_reach customer_texts \
             dead_letters deliveries files follow_ups heartbeats hooks inbound_polling inbound_sms inbox link_chats links \
             outbox outgoing push_devices push_keys reached_limits recipients reply_topics sender_budgets sessions settings silenced sms_answers \
             twilio_report visitor_keys",
        ),
        (
            "admin_api",
            "__diesel_schema_migrations absences api_tokens attempts audit blocked_numbers chat_calls chat_handling chat_numbers configured_values conversation_extras conversations customer_reach \
             customer_texts daily_secrets dead_letters deliveries duties emergencies files follow_ups form_submissions heartbeats hooks inbound_sms inbox \
             installations invitations link_chats links messages notes offers opened_chats outbox outgoing passkey_challenges passkeys password_resets \
             push_devices push_keys reached_limits receipt_chats recipients recovery_codes reply_topics search_documents search_queue sender_budgets sessions settings setup_codes silenced sms_answers \
             sms_threads totp twilio_report users visitor_keys visitor_presence",
        ),
    ];
    for (role, tables) in expected {
        let sql = format!(
            "SELECT relname::text COLLATE \"C\" AS value FROM pg_class \
             WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND (has_any_column_privilege('{role}', oid, \
             'SELECT, INSERT, UPDATE') OR has_table_privilege('{role}', oid, 'DELETE, TRUNCATE')) ORDER BY 1"
        );
        assert_eq!(db.query_strings(&sql).await.join(" "), tables, "{role}");
    }
    let privileged_roles = "SELECT count(*) AS value FROM pg_roles WHERE rolname IN ('chat_api', 'admin_api', 'sms_notifier') \
                  AND (rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls OR rolinherit)";
    assert_eq!(db.query_i64(privileged_roles).await, 0);
}

#[tokio::test]
async fn no_role_can_run_ddl_or_destructive_statements() {
    let db = database().await;
    for role in ROLES {
        let statements = [
            "CREATE TABLE mine (id int)",
            "CREATE TEMPORARY TABLE mine (id int)",
            "CREATE SCHEMA mine",
            "TRUNCATE settings",
            "TRUNCATE outbox",
            "DELETE FROM messages",
            "DELETE FROM attempts",
            "DELETE FROM users",
            "DELETE FROM settings",
            "UPDATE messages SET author = ''",
            "UPDATE audit SET actor = ''",
            "UPDATE conversations SET token_hash = ''",
            "UPDATE __diesel_schema_migrations SET version = ''",
            "INSERT INTO __diesel_schema_migrations (version) VALUES ('1')",
            "SELECT rolpassword FROM pg_authid",
        ];
        assert_denied(&db, role, &statements).await;
    }
    let create_role = "DO $$ BEGIN CREATE ROLE passer_by LOGIN; EXCEPTION WHEN OTHERS THEN NULL; END $$";
    db.execute(create_role).await;
    let outsider = AsyncPgConnection::establish(&url_as("passer_by", &db.url())).await;
    assert!(outsider.is_err(), "only service roles may connect");
}

#[tokio::test]
async fn only_admin_api_can_read_webhook_secrets_and_payloads() {
    let db = database().await;
    let statements = [
        "SELECT secrets FROM hooks",
        "SELECT url FROM hooks",
        "SELECT body FROM outgoing",
        "UPDATE hooks SET url = ''",
    ];
    for role in ["chat_api", "sms_notifier"] {
        assert_denied(&db, role, &statements).await;
    }
}

#[tokio::test]
async fn only_notifier_can_read_push_private_key() {
    let db = database().await;
    assert_denied(&db, "admin_api", &["SELECT private_key FROM push_keys", "DELETE FROM push_keys"]).await;
    assert_denied(
        &db,
        "sms_notifier",
        &["UPDATE push_keys SET private_key = ''", "UPDATE push_devices SET endpoint = ''"],
    )
    .await;
}

#[tokio::test]
async fn chat_api_cannot_access_staff_data() {
    let statements = [
        "SELECT phone FROM recipients",
        "SELECT count(*) FROM recipients",
        "SELECT phone FROM deliveries",
        "SELECT facts FROM deliveries",
        "SELECT body FROM attempts",
        "SELECT token_hash FROM links",
        "SELECT email FROM users",
        "SELECT password_hash FROM users",
        "SELECT role FROM users",
        "UPDATE users SET name = ''",
        "UPDATE messages SET body = ''",
        "UPDATE conversations SET seen_by_agent = 1",
        "SELECT token_hash FROM sessions",
        "SELECT actor FROM audit",
        "SELECT payload FROM dead_letters",
        "SELECT segments FROM sender_budgets",
        "INSERT INTO inbox VALUES ('notifier', gen_random_uuid(), now())",
        "UPDATE settings SET version = 1",
        "UPDATE outbox SET payload = ''",
        "UPDATE conversations SET assignee_id = NULL",
        "UPDATE customer_reach SET look_at = now()",
        "UPDATE customer_reach SET told_seq = 0",
        "INSERT INTO deliveries (id) VALUES (gen_random_uuid())",
        "DELETE FROM conversations",
        "INSERT INTO messages (conversation_id, seq, id, author, author_id, client_message_id, body, created_at) \
         SELECT id, 9, id, 'agent', id, id, '', now() FROM conversations",
        "INSERT INTO messages (conversation_id, seq, id, author, auto, client_message_id, body, created_at) \
         SELECT id, 9, id, 'agent', 'closed', id, '', now() FROM conversations",
    ];
    assert_denied(&database().await, "chat_api", &statements).await;
}

#[tokio::test]
async fn sms_notifier_cannot_read_messages_or_users() {
    let statements = [
        "SELECT email FROM conversations",
        "SELECT token_hash FROM conversations",
        "UPDATE conversations SET status = 'closed'",
        "SELECT body FROM messages",
        "SELECT body FROM customer_texts",
        "SELECT token_hash FROM visitor_keys",
        "SELECT email FROM users",
        "SELECT user_id FROM sessions",
        "UPDATE sessions SET expires_at = now()",
        "SELECT actor FROM audit",
        "SELECT payload FROM outbox",
        "SELECT token_hash FROM links",
        "UPDATE links SET expires_at = now()",
        "SELECT payload FROM dead_letters",
        "INSERT INTO outbox VALUES (gen_random_uuid(), '', '', now(), now())",
        "UPDATE settings SET version = 1",
        "UPDATE recipients SET phone = ''",
        "UPDATE deliveries SET facts = 'null'",
        "UPDATE attempts SET body = ''",
        "UPDATE messages SET body = ''",
        "INSERT INTO recipients (id) VALUES (gen_random_uuid())",
        "DELETE FROM deliveries",
        "DELETE FROM inbox",
    ];
    assert_denied(&database().await, "sms_notifier", &statements).await;
}

#[tokio::test]
async fn admin_api_cannot_read_visitor_tokens_or_send_texts() {
    let statements = [
        "SELECT token_hash FROM conversations",
        "SELECT * FROM conversations",
        "SELECT body FROM customer_texts",
        "SELECT token_hash FROM visitor_keys",
        "UPDATE deliveries SET state = 'ready'",
        "UPDATE deliveries SET phone = ''",
        "INSERT INTO attempts (id) VALUES (gen_random_uuid())",
        "UPDATE sender_budgets SET segments = 0",
        "INSERT INTO links (token_hash) VALUES ('')",
        "UPDATE links SET expires_at = now()",
        "UPDATE sessions SET user_id = NULL",
        "UPDATE conversations SET seen_by_visitor = 1",
    ];
    assert_denied(&database().await, "admin_api", &statements).await;
}

pub fn store_as(role: &str, db: &Db) -> Store {
    Store::open(&StoreOptions::new(url_as(role, &db.url()))).unwrap()
}

/// No e2e test has data old enough to exercise these grants.
#[tokio::test]
async fn admin_api_can_purge_old_rows() {
    let db = database().await;
    let chat = create_chat(&db, "Hello").await;
    let owner = recipient(&db, RecipientRole::Owner, 1);
    db.store.add_recipient(&owner, &db.audit_entry("recipient.add")).await.unwrap();
    plan_notices(&db, &owner, NEW_CHAT, 1).await;
    db.store
        .apply_delivery_changes(SENDER, &[accepted(&db, lease_due(&db).await[0].attempt_id)])
        .await
        .unwrap();
    let store = store_as("admin_api", &db);
    let later = db.in_s(9_999);
    assert_eq!(store.purge_links(later).await.unwrap(), 1);
    assert_eq!(store.purge_deliveries(later).await.unwrap(), 1);
    assert_eq!(store.purge_audit_log(later).await.unwrap(), 1);
    assert_eq!(store.purge_conversations(later, later).await.unwrap(), 1);
    assert_eq!(store.conversation(chat.conversation_id).await.unwrap(), None);
}

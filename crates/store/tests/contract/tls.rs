//! TLS connections to PostgreSQL.

use std::assert_matches;
use std::path::Path;
use std::time::Duration;

use deskbell_store::{Store, StoreError, StoreOptions};
use deskbell_testkit::{PostgresServer, wait_until};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair};

const TIMEOUT: Duration = Duration::from_secs(10);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tls_verifies_ca_and_hostname() {
    let folder = tempfile::tempdir().unwrap();
    let server = PostgresServer::start().unwrap();
    let (certificate, key) = certificates(folder.path());
    server.enable_tls(&certificate, &key).unwrap();
    let port = server.url().rsplit_once(':').unwrap().1.split_once('/').unwrap().0.to_owned();
    let url = |host: &str, query: &str| format!("postgres://postgres@{host}:{port}/postgres?{query}");
    let trusted = folder.path().join("authority.pem").display().to_string();

    let store = open(&url("localhost", &format!("sslmode=verify-full&sslrootcert={trusted}")));
    wait_until("TLS is on", TIMEOUT, || async { store.ping().await.is_ok() }).await;

    let other = folder.path().join("other.pem");
    std::fs::write(&other, authority().pem()).unwrap();
    let wrong_ca = open(&url("localhost", &format!("sslmode=require&sslrootcert={}", other.display())));
    let reason = wrong_ca.ping().await.unwrap_err().to_string();
    assert!(reason.contains("certificate"), "{reason}");

    let wrong_host = open(&url("127.0.0.1", &format!("sslmode=require&sslrootcert={trusted}")));
    let reason = wrong_host.ping().await.unwrap_err().to_string();
    assert!(reason.contains("certificate"), "{reason}");
}

#[test]
fn missing_ca_file_error_includes_path() {
    let url = "postgres://nobody@localhost/x?sslmode=verify-full&sslrootcert=/nowhere/ca.pem";
    let error = Store::open(&StoreOptions::new(url)).unwrap_err();
    assert_matches!(error, StoreError::BadUrl(_), "{error}");
    assert!(error.to_string().contains("/nowhere/ca.pem"), "{error}");
}

#[test]
fn unknown_parameter_error_names_setting() {
    for query in ["sslmode=verify-ca", "sslmode=perhaps", "no_such=1"] {
        let error = Store::open(&StoreOptions::new(format!("postgres://localhost/x?{query}"))).unwrap_err();
        assert!(error.to_string().contains("DATABASE_URL"), "{query}: {error}");
    }
}

fn open(url: &str) -> Store {
    Store::open(&StoreOptions::new(url)).unwrap()
}

fn authority() -> CertifiedIssuer<'static, KeyPair> {
    let mut authority = CertificateParams::default();
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    CertifiedIssuer::self_signed(authority, KeyPair::generate().unwrap()).unwrap()
}

/// Returns a certificate for `localhost` and its key, and writes the CA certificate to `folder`.
fn certificates(folder: &Path) -> (String, String) {
    let authority = authority();
    std::fs::write(folder.join("authority.pem"), authority.pem()).unwrap();
    let key = KeyPair::generate().unwrap();
    let server =
        CertificateParams::new(["localhost".to_owned()]).unwrap().signed_by(&key, &authority).unwrap();
    (server.pem(), key.serialize_pem())
}

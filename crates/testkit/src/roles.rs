//! The services' PostgreSQL roles. Tests run each service as its role, so that a missing grant fails them.

use crate::installed::postgres_program;

const DEPLOY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/postgres");
pub const ROLES: [&str; 3] = ["chat_api", "admin_api", "sms_notifier"];

/// Runs the deployment's scripts on a migrated database. Roles are server-wide, so conflicts with parallel tests are retried.
pub fn apply_roles(url: &str) {
    let mut refusals = Vec::new();
    while refusals.len() < 20 {
        let mut psql = postgres_program("psql").expect("psql is installed");
        psql.args(["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--single-transaction"]);
        for file in ["roles.sql", "passwords.sql"] {
            psql.arg(format!("--file={DEPLOY}/{file}"));
        }
        for role in ROLES {
            psql.env(format!("POSTGRES_{}_PASSWORD", role.to_uppercase()), format!("it's {role}'s"));
        }
        let output = psql.arg(url).output().expect("psql is installed");
        let complaint = String::from_utf8_lossy(&output.stderr).into_owned();
        if output.status.success() {
            assert_eq!(complaint, "", "psql printed warnings");
            return;
        }
        assert!(complaint.contains("concurrently"), "{complaint}");
        refusals.push(complaint);
    }
    panic!("{refusals:?}");
}

pub fn url_as(role: &str, url: &str) -> String {
    let (_, server) = url.split_once('@').expect("the URL should include a user");
    format!("postgres://{role}@{server}")
}

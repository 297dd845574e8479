//! The services' PostgreSQL roles. Tests run each service as its role, so that a missing grant fails them.

use crate::server_binaries::postgres_program;

const DEPLOY_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/postgres");
pub const ROLES: [&str; 3] = ["chat_api", "admin_api", "sms_notifier"];

/// Runs the deployment's scripts on a migrated database. Roles are server-wide, so conflicts with parallel tests are retried.
pub fn apply_roles(url: &str) {
    let mut conflicts = Vec::new();
    while conflicts.len() < 20 {
        let mut psql = postgres_program("psql").expect("psql is installed");
        psql.args(["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--single-transaction"]);
        for file in ["roles.sql", "passwords.sql"] {
            psql.arg(format!("--file={DEPLOY_DIR}/{file}"));
        }
        for role in ROLES {
            psql.env(format!("POSTGRES_{}_PASSWORD", role.to_uppercase()), format!("it's {role}'s"));
        }

        let output = psql.arg(url).output().expect("psql is installed");
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        if output.status.success() {
            assert_eq!(stderr, "", "psql printed warnings");
            return;
        }

        assert!(stderr.contains("concurrently"), "{stderr}");
        conflicts.push(stderr);
    }
    panic!("{conflicts:?}");
}

pub fn url_as(role: &str, url: &str) -> String {
    let (_, server) = url.split_once('@').expect("the URL should include a user");
    format!("postgres://{role}@{server}")
}

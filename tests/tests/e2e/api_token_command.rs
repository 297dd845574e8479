//! `deskbell admin token`.

use deskbell_e2e::{ADMIN_EMAIL, Deployment, Service, client, e2e_tests};

e2e_tests! {
    token_is_created_used_and_revoked,
}

fn create(deskbell: &Deployment, arguments: &[&str]) -> String {
    let output = deskbell.run_cli(&[&["admin", "token", "create"], arguments].concat());
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).trim_end().to_owned()
}

async fn token_is_created_used_and_revoked(deskbell: &mut Deployment) {
    let audit_url = format!("{}/api/v1/audit", deskbell.url(Service::AdminApi));
    let status = async |token: &str| {
        client().get(&audit_url).bearer_auth(token).send().await.expect("admin-api responds").status()
    };
    let refusal = |arguments: &[&str]| {
        deskbell.run(&[&["admin", "token"], arguments].concat()).expect_err("the command fails")
    };

    let script = create(deskbell, &["Script"]);
    assert_eq!(status(&script).await, 200);
    assert!(refusal(&["create", "Forever", "--days", "9999"]).contains("1,100"));

    deskbell.run(&["admin", "create", "second@example.com"]).expect("an admin is added");
    assert!(refusal(&["create", "Bot"]).contains(ADMIN_EMAIL));
    assert!(refusal(&["create", "Bot", "--user", "third@example.com"]).contains("isn't an active admin"));
    let bot = create(deskbell, &["Bot", "--user", "Second@example.com", "--role", "agent"]);
    assert_eq!(status(&bot).await, 403);

    deskbell.run(&["admin", "token", "revoke", "Script"]).expect("the token exists");
    assert_eq!(status(&script).await, 401);
    assert!(refusal(&["revoke", "Script"]).contains("no token"));

    create(deskbell, &["Bot", "--user", ADMIN_EMAIL]);
    assert!(refusal(&["revoke", "Bot"]).contains("several tokens"));
    let listed = String::from_utf8(deskbell.run_cli(&["admin", "token", "list"]).stdout).expect("it's UTF-8");
    let (first_id, _) = listed.split_once(' ').expect("tokens are listed");
    deskbell.run(&["admin", "token", "revoke", first_id]).expect("the token exists");
    assert_eq!(status(&bot).await, 401);

    let audit = deskbell.admin().await.get("/api/v1/audit").await.to_string();
    assert!(audit.contains("token.remove") && audit.contains("command line"), "{audit}");
}

//! `deskbell check-settings` rejects whatever would stop a start.

use std::process::Command;

use deskbell_testkit::workspace_binary;

fn check(settings: &[(&str, &str)]) -> Result<(), String> {
    let folder = tempfile::tempdir().expect("the folder is created");
    let mut command = Command::new(workspace_binary("deskbell"));
    command.arg("check-settings").env_clear().envs(settings.iter().copied()).current_dir(&folder);
    let output = command.output().expect("deskbell runs");
    if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stderr).into_owned()) }
}

#[test]
fn values_that_stop_a_first_start_are_named() {
    let valid = [
        ("OWNER_PHONE_NUMBER", "+1 415 555 2671"),
        ("ADMIN_PASSWORD", "correct horse battery staple"),
        ("POSTGRES_PASSWORD", "a1-b2_c3"),
    ];
    assert_eq!(check(&valid), Ok(()));

    for (name, value) in [
        ("OWNER_PHONE_NUMBER", "+1 415 055 2671"),
        ("MANAGER_PHONE_NUMBERS", "+1 415 555 2672, +1 415 555 267"),
        ("BUSINESS_NAME", &"Plumbing ".repeat(10)),
        ("ADMIN_PASSWORD", "short"),
        ("ADMIN_PASSWORD", "password1"),
        ("ADMIN_EMAIL", "owner"),
        ("POSTGRES_PASSWORD", "p@ss/word"),
    ] {
        let error = check(&[&valid[..], &[(name, value)]].concat()).expect_err(name);
        assert!(error.contains(name), "{error}");
    }
}

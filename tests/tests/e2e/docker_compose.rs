use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use deskbell_runtime::settings::{COMPOSE_VARIABLES, SHORT_NAMES, keys};

const COMPOSE: &str = include_str!("../../../docker-compose.yml");
const COMPOSE_SETTINGS: &str = include_str!("../../../deploy/compose-settings.yml");

/// The settings that connect the containers, which docker-compose.yml and the image choose.
const SET_BY_THE_STACK: [&str; 7] = [
    "backup.folder",
    "database.url",
    "bus.url",
    "chat_api.bind",
    "admin_api.bind",
    "sms_notifier.bind",
    "http.trusted_proxies",
];

/// Each variable in compose-settings.yml, and the group that lists it.
fn passed_variables() -> BTreeMap<&'static str, &'static str> {
    let mut passed = BTreeMap::new();
    let mut group = "";
    for line in COMPOSE_SETTINGS.lines() {
        if let Some(name) = line.strip_prefix("      - ") {
            assert_eq!(passed.insert(name, group), None, "{name} is listed twice");
        } else if !line.starts_with("    ") {
            group = line.trim().strip_suffix(':').unwrap_or(group);
        }
    }
    passed
}

/// The long name, and the short one if there is one.
fn variable_names(key: &str) -> Vec<String> {
    let short = SHORT_NAMES.iter().filter(|(_, short_key)| *short_key == key);
    let long = format!("DESKBELL__{}", key.replace('.', "__").to_uppercase());
    short.map(|(name, _)| (*name).to_owned()).chain([long]).collect()
}

#[test]
fn settings_check_knows_every_variable_that_compose_reads() {
    let settings: BTreeSet<String> = keys().iter().flat_map(|key| variable_names(key)).collect();
    let read = COMPOSE.split("${").skip(1).filter_map(|rest| rest.split([':', '}']).next());
    let own: BTreeSet<&str> = read.filter(|name| !settings.contains(*name)).collect();

    assert_eq!(own, COMPOSE_VARIABLES.iter().copied().collect());
}

#[test]
fn compose_passes_every_setting_without_a_default() {
    let expected: BTreeSet<String> = keys()
        .iter()
        .filter(|key| !SET_BY_THE_STACK.contains(&key.as_str()))
        .flat_map(|key| variable_names(key))
        .collect();
    let passed: BTreeSet<String> = passed_variables().into_keys().map(str::to_owned).collect();

    let differences: Vec<_> = expected.symmetric_difference(&passed).collect();
    assert!(differences.is_empty(), "update deploy/compose-settings.yml: {differences:?}");
    // A default would override deskbell.toml.
    for name in passed {
        assert!(
            !COMPOSE.contains(&format!(" {name}: ${{{name}:-")),
            "docker-compose.yml gives {name} a default"
        );
    }
}

#[test]
fn compose_passes_secrets_only_to_the_containers_that_use_them() {
    let expected_groups = BTreeMap::from([
        ("admin.password", "admin-api"),
        ("backup.s3_access_key", "backup"),
        ("backup.s3_secret_key", "backup"),
        ("files.s3_access_key", "shared"),
        ("files.s3_secret_key", "shared"),
        ("mail.url", "sends-email"),
        ("push.expo_access_token", "sms-notifier"),
        ("twilio.api_key_secret", "sms-notifier"),
        ("twilio.auth_token", "sms-notifier"),
    ]);
    let passed = passed_variables();

    for key in keys() {
        let looks_secret = ["password", "secret", "token", "_key"].iter().any(|ending| key.ends_with(ending));
        let Some(group) = expected_groups.get(key.as_str()) else {
            assert!(!looks_secret, "choose the containers that get {key}");
            continue;
        };
        for name in variable_names(&key) {
            assert_eq!(passed[name.as_str()], *group, "{name}");
        }
    }
}

#[test]
fn make_env_writes_all_required_compose_variables() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folder = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink(source.join("deploy"), folder.path().join("deploy")).unwrap();
    let make = |domain| {
        Command::new(folder.path().join("deploy/make-env.sh")).arg(domain).output().unwrap().status.success()
    };
    assert!(!make("bright homes") && !make("--help"));
    assert!(make("https://www.Bright-Homes.example/"));
    let written = fs::read_to_string(folder.path().join(".env")).unwrap();
    assert!(!make("other.example"), "existing passwords aren't overwritten");

    let values: BTreeMap<&str, &str> = written.lines().filter_map(|line| line.split_once('=')).collect();
    assert_eq!(values["PUBLIC_ADMIN_URL"], "https://desk.bright-homes.example");
    let needed: BTreeSet<&str> =
        COMPOSE.lines().filter_map(|line| Some(line.split_once("${")?.1.split_once(":?")?.0)).collect();
    let given: BTreeSet<&str> =
        needed.iter().map(|name| values[name]).filter(|value| value.len() > 20).collect();
    assert_eq!((needed.len(), given.len()), (10, 10), "three hostnames and seven passwords, all distinct");
}

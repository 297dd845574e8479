use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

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
    let compose = fs::read_to_string(source.join("docker-compose.yml")).unwrap();
    let needed: BTreeSet<&str> =
        compose.lines().filter_map(|line| Some(line.split_once("${")?.1.split_once(":?")?.0)).collect();
    let given: BTreeSet<&str> =
        needed.iter().map(|name| values[name]).filter(|value| value.len() > 20).collect();
    assert_eq!((needed.len(), given.len()), (10, 10), "three hostnames and seven passwords, all distinct");
}

//! An S3-compatible test server backed by SeaweedFS.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::json;
use tempfile::TempDir;

use crate::{Process, free_port};

const WEED_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/seaweedfs/bin/weed");

/// Buckets are created on first write.
#[derive(Debug)]
pub struct S3Server {
    pub url: String,
    _process: Process,
    _folder: TempDir,
}

impl S3Server {
    pub const ACCESS_KEY: &str = "deskbell";
    pub const SECRET_KEY: &str = "for/tests+only";

    /// Returns `None` if `weed` is neither installed by `make setup` nor on `PATH`.
    pub fn start() -> Option<Self> {
        let weed = if Path::new(WEED_PATH).exists() { WEED_PATH } else { "weed" };
        Command::new(weed).arg("version").output().ok()?;

        let folder = tempfile::tempdir().expect("failed to create a temp directory");
        let key = json!({ "accessKey": Self::ACCESS_KEY, "secretKey": Self::SECRET_KEY });
        let users = json!({ "identities": [{ "name": "tests", "credentials": [key], "actions": ["Admin", "Read", "Write"] }] });
        fs::write(folder.path().join("users.json"), users.to_string()).expect("failed to write users.json");

        let mut command = Command::new(weed);
        let port = free_port();
        command.current_dir(folder.path()).args([
            "server",
            "-s3",
            "-dir=.",
            "-s3.config=users.json",
            "-s3.port.iceberg=0",
        ]);
        command.args([
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-master.telemetry=false",
            "-volume.minFreeSpace=0",
        ]);
        command.args([
            "-master.volumeSizeLimitMB=64",
            "-volume.max=30",
            "-filer.localSocket=filer.sock",
            "-s3.localSocket=s3.sock",
        ]);
        for (part, port) in
            [("master", free_port()), ("volume", free_port()), ("filer", free_port()), ("s3", port)]
        {
            command.args([format!("-{part}.port={port}"), format!("-{part}.port.grpc={}", free_port())]);
        }

        let mut process = Process::spawn("SeaweedFS", &mut command);
        process.wait_for_line("Start Seaweed S3 API Server", Duration::from_secs(120));
        Some(Self { url: format!("http://127.0.0.1:{port}"), _process: process, _folder: folder })
    }
}

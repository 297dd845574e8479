//! Runs the shell examples in `docs/api.md` as written.

use deskbell_e2e::{Deployment, Mode, Service, Setup};
use serde_json::{Deserializer, Value, json};

const GUIDE: &str = include_str!("../../../docs/api.md");

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn api_guide_examples_work() {
    let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let token = deskbell.run_cli(&["admin", "token", "create", "Quickstart"]).stdout;
    // The first block sets the variables, with example values.
    let blocks = GUIDE.split("```").filter_map(|block| block.strip_prefix("sh\n"));
    let script: String = blocks.skip(1).collect();

    let output = std::process::Command::new("bash")
        .args(["-euo", "pipefail", "-c", &script])
        .env("CHAT_URL", deskbell.url(Service::ChatApi))
        .env("ADMIN_URL", deskbell.url(Service::AdminApi))
        .env("TOKEN", String::from_utf8_lossy(&token).trim_end())
        .output()
        .expect("bash runs");

    assert!(output.status.success(), "{output:?}");
    let responses: Vec<Value> =
        Deserializer::from_slice(&output.stdout).into_iter().map(Result::unwrap).collect();
    let [site, recipient, types, test, waiting, _reply, messages, deliveries] = &responses[..] else {
        panic!("{responses:?}")
    };
    assert_eq!(waiting["conversations"].as_array().expect("conversations is an array").len(), 1);
    assert_eq!(messages["messages"][1]["body"], "Yes. Does Thursday at 10 AM work?");
    assert_eq!(site["allowed_origins"], json!(["https://www.example.com"]));
    assert_eq!((&recipient["name"], &recipient["role"]), (&json!("Sam"), &json!("manager")));
    assert!(deliveries.is_array(), "{deliveries}");
    assert_eq!(types.as_array().expect("types is an array").len(), 5, "the example silences nothing");
    assert!(test["done"].is_boolean(), "{test}");
    assert!(deskbell.first_text("+14155550123").await.body.to_lowercase().contains("test"));
    let texts = deskbell.wait_for_texts("+14155550123", 2).await;
    assert!(texts[1].body.contains("faucet"), "the new recipient is texted about chats");
}

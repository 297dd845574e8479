//! From a new Twilio account to two-way texts and calls.

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SENDER, SOON, Setup, e2e_tests, eventually};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::{Account, ManagementApi, NewIncomingCall, NumberWebhooks, Registration};
use serde_json::json;

use crate::offline_replies::{enable_offline_replies, wait_for_reply_state};
use crate::staff_texts::sms;

const BORIS: &str = "+14155550101";

e2e_tests! {
    fix_connects_a_new_account_once,
    checkbox_decides_who_is_texted,
}

/// Whether the command succeeded, and its output.
fn doctor(deskbell: &Deployment, arguments: &[&str], settings: &[(&str, &str)]) -> (bool, String) {
    let output =
        deskbell.command("deskbell").arg("doctor").args(arguments).envs(settings.iter().copied()).output();
    let output = output.expect("doctor runs");
    (output.status.success(), String::from_utf8_lossy_owned([output.stdout, output.stderr].concat()))
}

async fn fix_connects_a_new_account_once(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    twilio.update_account(|account| {
        *account = Account { registration: Registration::Approved, ..Account::unconfigured() }
    });
    let (has_passed, report) = doctor(deskbell, &[], &[]);
    for finding in ["discards every incoming text", "demo reply", "demo greeting", "deskbell doctor --fix"] {
        assert!(!has_passed && report.contains(finding), "{finding}: {report}");
    }
    assert_eq!(twilio.account().updates, 0);

    let (has_passed, report) = doctor(deskbell, &["--fix"], &[]);
    assert!(has_passed && report.matches("Twilio webhooks: set ").count() == 4, "{report}");
    let (_, report) = doctor(deskbell, &["--fix"], &[]);
    assert!(
        report.starts_with("No Twilio settings were changed.") && twilio.account().updates == 4,
        "{report}"
    );

    let receipt = twilio.receive(sms(BORIS, "My tap drips")).await.expect("simulator accepts the text");
    assert_eq!((receipt.answers, receipt.replies), (vec![Some(200)], vec![]));
    twilio
        .place_call(NewIncomingCall { from: BORIS.to_owned(), to: SENDER.to_owned(), forwarded_from: None })
        .await;
    assert_eq!(twilio.calls()[1].to, OWNER);
}

#[tokio::test(flavor = "multi_thread")]
async fn separate_admin_api_shows_the_commands_results_at_once() {
    let deskbell = Deployment::start(Mode::Services, Setup::standard()).await;
    let admin = deskbell.admin().await;
    let pages_with_problem = async || {
        let mut count = 0;
        for path in ["/api/v1/health", "/api/v1/doctor/texting"] {
            count += usize::from(admin.get(path).await.to_string().contains("demo reply"));
        }
        count
    };
    wait_until("the notifier's first report", SOON, async || {
        deskbell.database().count("twilio_report").await == 1
    })
    .await;

    deskbell.twilio.update_account(|account| *account = Account::unconfigured());
    doctor(&deskbell, &[], &[]);
    assert_eq!(pages_with_problem().await, 2);

    doctor(&deskbell, &["--fix"], &[]);
    assert_eq!(pages_with_problem().await, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn fix_keeps_foreign_webhooks_and_shared_services() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let foreign = || Some("https://crm.example/hook".to_owned());
    deskbell.twilio.update_account(|account| {
        *account = Account::unconfigured();
        account.default_webhooks =
            NumberWebhooks { sms_url: foreign(), voice_url: foreign(), status_callback: None };
        account.numbers.insert("+14155550199".to_owned(), NumberWebhooks::default());
    });
    let (has_passed, report) = doctor(&deskbell, &["--fix"], &[]);
    assert!(
        !has_passed && report.contains("crm.example") && report.contains("It has other numbers"),
        "{report}"
    );
    let (has_passed, report) = doctor(&deskbell, &["--fix"], &[("PUBLIC_NOTIFIER_URL", "")]);
    assert!(!has_passed && report.contains("public HTTPS URL"), "{report}");
    assert_eq!(deskbell.twilio.account().updates, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn each_registration_status_has_its_finding() {
    use ManagementApi::{Available, Forbidden, Hanging};
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    for (registration, management_api, passes, finding) in [
        (Registration::Approved, Available, true, "is approved"),
        (Registration::InReview, Available, true, "is in review"),
        (Registration::NotRegistered, Available, false, "isn't registered"),
        (Registration::Rejected, Available, false, "was rejected: The opt-in flow"),
        (Registration::Rejected, Forbidden, true, "is unknown"),
        (Registration::Rejected, Hanging, true, "is unknown"),
    ] {
        deskbell.twilio.update_account(|account| {
            account.registration = registration;
            account.management_api = management_api;
        });
        for (number, kind) in
            [("+14155550100", "A2P 10DLC campaign"), ("+18885550100", "toll-free verification")]
        {
            let (has_passed, report) = doctor(&deskbell, &[], &[("TWILIO_PHONE_NUMBER", number)]);
            let line = report.lines().find(|line| line.contains("Carrier registration")).unwrap_or_default();
            assert!(
                has_passed == passes && line.contains(finding) && line.contains(kind),
                "{finding}: {report}"
            );
        }
    }
    let (_, report) = doctor(&deskbell, &[], &[("TWILIO_PHONE_NUMBER", "+447400123456")]);
    assert!(!report.contains("Carrier registration"), "{report}");
}

#[tokio::test(flavor = "multi_thread")]
async fn standard_api_key_and_messaging_service_pass() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let key = |secret| {
        [("TWILIO_API_KEY_SID", "SK00000000000000000000000000000001"), ("TWILIO_API_KEY_SECRET", secret)]
    };
    let (has_passed, report) = doctor(&deskbell, &[], &key("sim-api-key-secret"));
    assert!(has_passed && report.contains("the credentials are valid"), "{report}");
    let (has_passed, report) = doctor(&deskbell, &[], &key("wrong"));
    assert!(!has_passed && report.contains("rejected your credentials"), "{report}");

    deskbell.twilio.update_account(|account| account.discards_texts = true);
    let service = [("TWILIO_MESSAGING_SERVICE_SID", "MG00000000000000000000000000000002")];
    assert!(!doctor(&deskbell, &[], &service).0);
    assert!(doctor(&deskbell, &["--fix"], &service).0);
}

#[tokio::test(flavor = "multi_thread")]
async fn health_and_wizard_show_pending_registration() {
    let mut deskbell =
        Deployment::prepare(Mode::Embedded, Setup::standard().with("TWILIO_PHONE_NUMBER", "+14155550100"))
            .await;
    deskbell.twilio.update_account(|account| account.registration = Registration::InReview);
    deskbell.start_all().await;
    let admin = deskbell.admin().await;
    let item = eventually("Health shows the registration", SOON, async || {
        let items = admin.get("/api/v1/health").await["words"].take();
        items.as_array()?.iter().find(|item| item["part"] == "registration").cloned()
    })
    .await;
    assert!(item["status"] == "warning" && item["title"].to_string().contains("in review"), "{item}");
    let setup = admin.get("/api/v1/doctor/texting").await;
    assert_eq!(
        [&setup["connected"], &setup["awaits_registration"], &setup["missing_settings"]],
        [&json!(true), &json!(true), &json!([])]
    );
}

async fn checkbox_decides_who_is_texted(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let is_required = async || {
        deskbell.website.get("/api/v1/widget").await.expect("chat-api responds").json()["sms_consent_required"].take()
    };
    assert_eq!(is_required().await, true, "a new installation asks");

    let declined = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(BORIS, false)).await;
    assert!(declined.set_contact(&json!({ "name": "Boris" })).await["answers_to"].is_null());
    admin.reply_now(declined.id, "At ten").await;
    assert_eq!(
        wait_for_reply_state(&admin, declined.id, "not_reached").await["next"]["reason"],
        "no_consent"
    );

    admin.post(&format!("/api/v1/conversations/{}/close", declined.id), &json!({})).await;
    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;

    let agreed =
        deskbell.website.start_chat(FirstMessage::new("Hello").with_phone("+14155550102", true)).await;
    admin.reply_now(agreed.id, "At eleven").await;
    deskbell.first_text("+14155550102").await;
    assert!(deskbell.texts_to(BORIS).is_empty());
    assert_eq!(deskbell.database().count("customer_reach WHERE consent_sentence = 'checkbox-2'").await, 1);

    // A program that predates the setting leaves it alone.
    admin
        .change_settings(|settings| {
            settings.as_object_mut().and_then(|fields| fields.remove("require_text_consent"));
        })
        .await;
    let settings = admin.get("/api/v1/notifications/settings").await;
    assert_eq!(settings["require_text_consent"], true);
    admin.change_settings(|settings| settings["require_text_consent"] = false.into()).await;
    eventually("the checkbox is gone", SOON, async || (is_required().await == false).then_some(())).await;
    assert!(admin.get("/api/v1/health").await["words"].to_string().contains("no consent checkbox"));
}

#[tokio::test(flavor = "multi_thread")]
async fn health_names_wrong_credentials_and_an_unreachable_twilio() {
    let closed = std::net::TcpListener::bind("127.0.0.1:0")
        .and_then(|port| port.local_addr())
        .expect("a port is free");
    for (setting, value, finding) in [
        ("TWILIO_AUTH_TOKEN", "wrong", "rejected your credentials"),
        ("TWILIO_API_BASE_URL", &*format!("http://{closed}"), "can't connect to Twilio"),
    ] {
        let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
        deskbell.set_env(setting, value);
        deskbell.start_all().await;
        deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        let admin = deskbell.admin().await;
        let has_finding =
            async || admin.get("/api/v1/health").await["words"].to_string().contains(finding).then_some(());
        eventually(finding, SOON, has_finding).await;
    }
}

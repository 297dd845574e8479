//! A website's server posts form submissions to the secret URL.

use deskbell_e2e::{Admin, Deployment, Mode, OWNER, Setup, client, e2e_tests};
use deskbell_testkit::photo;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::offline_replies::{enable_offline_replies, wait_for_reply_state};
use crate::staff_texts::sms;

const ADA: &str = "+14155550134";
const FORMS: &str = "/api/v1/contact-forms";
const URL_ENCODED: &str = "application/x-www-form-urlencoded";

e2e_tests! {
    lead_notifies_once_in_any_encoding_and_is_texted_only_with_consent,
    lead_is_read_in_its_declared_charset,
    names_that_are_not_utf8_do_not_cost_the_lead,
    unreadable_part_does_not_cost_the_answers_before_it,
    undeclared_charset_is_reported_until_a_clean_submission,
    lead_who_opted_out_is_to_be_called,
    only_the_current_url_accepts_leads,
    photos_are_attached_and_refused_files_do_not_cost_the_lead,
}

async fn create_url(admin: &Admin) -> String {
    admin.post(FORMS, &json!({})).await["url"].as_str().expect("response has a URL").to_owned()
}

async fn submit(url: &str, content_type: &str, body: &str) -> u16 {
    let request = client().post(url).header("content-type", content_type).body(body.to_owned());
    request.send().await.expect("chat-api responds").status().as_u16()
}

async fn only_chat(admin: &Admin) -> (Uuid, Value) {
    let [chat]: [Value; 1] =
        serde_json::from_value(admin.get("/api/v1/conversations").await["conversations"].take())
            .expect("there is one chat");
    (serde_json::from_value(chat["id"].clone()).expect("chat has an ID"), chat)
}

async fn lead_notifies_once_in_any_encoding_and_is_texted_only_with_consent(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let url = create_url(&admin).await;
    let parts = [("name", "Ada"), ("tel", "4155550134"), ("message", "Tap")].map(|(name, value)| {
        format!("--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
    });
    let multipart = parts.concat() + "--b--\r\n";
    let statuses = tokio::join!(
        submit(&url, URL_ENCODED, "your-name=Ada&phone=4155550134&message=Tap"),
        submit(&url, "text/plain", "\u{feff}{\"name\":\"Ada\",\"phone\":4155550134,\"message\":\"Tap\"}"),
        submit(&url, "multipart/form-data; boundary=b", &multipart),
    );
    assert_eq!(statuses, (200, 200, 200));
    let notice = deskbell.first_text(OWNER).await.body;
    assert!(
        notice.contains("New chat from Ada: (Form) Tap") && notice.contains("Call (415) 555-0134"),
        "{notice}"
    );
    assert!(admin.get(FORMS).await["last_submission_at"].is_string());
    assert_eq!(admin.get("/api/v1/reports?days=7").await["sources"][3]["stats"]["chats"], 1);

    let (id, _) = only_chat(&admin).await;
    let preview = admin.get("/api/v1/conversations/text-preview?phone=4155550134").await;
    assert_eq!([&preview["conversation_id"], &preview["other_conversation_id"]], [&json!(null), &json!(id)]);
    admin.reply_now(id, "Is ten OK?").await;
    wait_for_reply_state(&admin, id, "not_reached").await;
    assert!(deskbell.texts_to(ADA).is_empty());
    admin.post(&format!("/api/v1/conversations/{id}/consent"), &json!({})).await;
    admin.reply_now(id, "See you then").await;
    assert!(deskbell.first_text(ADA).await.body.contains("Is ten OK?\nSee you then"));
}

async fn lead_is_read_in_its_declared_charset(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let url = create_url(&admin).await;
    let part = |name: &str, headers: &str, value: &[u8]| {
        let head = format!("--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n{headers}\r\n");
        [head.as_bytes(), value, b"\r\n"].concat()
    };
    let multipart = [
        part("name", "", b"Ren\xe9e"),
        part("message", "Content-Type: text/plain; charset=UTF-8\r\n", "Évier".as_bytes()),
        part("_charset_", "", b"windows-1252"),
        b"--b--\r\n".to_vec(),
    ];
    let request = client().post(&url).header("content-type", "multipart/form-data; boundary=b");
    assert_eq!(request.body(multipart.concat()).send().await.expect("chat-api responds").status(), 200);

    // The same words are a duplicate, whichever way they're encoded.
    let latin1 = format!("{URL_ENCODED}; charset=\"ISO-8859-1\"");
    assert_eq!(submit(&url, &latin1, "name=Ren%E9e&message=%C9vier").await, 200);

    let (id, _) = only_chat(&admin).await;
    let messages = admin.get(&format!("/api/v1/conversations/{id}/messages")).await["messages"].take();
    assert_eq!(messages[0]["body"], "(Form) Évier");
    assert_eq!(deskbell.database().count("conversations WHERE name = 'Renée' AND last_seq = 1").await, 1);
}

/// One part of a multipart body whose boundary is `b`.
fn part(parameters: &[u8], value: &[u8]) -> Vec<u8> {
    [b"--b\r\nContent-Disposition: form-data; ", parameters, b"\r\n\r\n", value, b"\r\n"].concat()
}

async fn names_that_are_not_utf8_do_not_cost_the_lead(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let multipart = [
        part(b"name=\"Pi\xe8ce\"", b"Cuisine"),
        part(b"name=\"photo\"; filename=\"\xe9vier.jpg\"", &photo(40, 30)),
        part(b"name=\"message\"", b"I smell gas"),
        part(b"name=\"_charset_\"", b"windows-1252"),
        b"--b--\r\n".to_vec(),
    ];

    let request = client().post(create_url(&admin).await);
    let request = request.header("content-type", "multipart/form-data; boundary=b").body(multipart.concat());
    assert_eq!(request.send().await.expect("chat-api responds").status(), 200);

    assert!(deskbell.first_text(OWNER).await.body.contains("URGENT"));
    let (id, _) = only_chat(&admin).await;
    let message = admin.get(&format!("/api/v1/conversations/{id}/messages")).await["messages"][0].take();
    assert_eq!(message["body"], "(Form) I smell gas\nPièce: Cuisine");
    assert_eq!(message["files"].as_array().map(Vec::len), Some(1));
    admin.post(&format!("/api/v1/conversations/{id}/close"), &json!({})).await;
}

async fn unreadable_part_does_not_cost_the_answers_before_it(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let multipart = [
        // A sender that declares its values' charset may still write names in UTF-8.
        part("name=\"¿Hay monóxido?\"".as_bytes(), b"S\xed"),
        // ISO-2022-JP has control characters, which no header may contain.
        part(b"name=\"\x1b$B=;=j\x1b(B\"", b"12 Elm St"),
        b"--b--\r\n".to_vec(),
    ];

    let request = client().post(create_url(&admin).await).body(multipart.concat());
    let request = request.header("content-type", "multipart/form-data; boundary=b; charset=ISO-8859-1");
    assert_eq!(request.send().await.expect("chat-api responds").status(), 200);

    assert!(deskbell.first_text(OWNER).await.body.contains("URGENT"));
    assert_eq!(admin.get(FORMS).await["has_encoding_errors"], true);
}

async fn undeclared_charset_is_reported_until_a_clean_submission(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let url = create_url(&admin).await;

    for (body, has_errors) in [
        (&b"message=Hay+mon%F3xido"[..], true),
        (b"message=Ba%C3%B1o+nuevo", false),
        (b"{\"message\":\"Calefacci\xf3n\"}", true),
        (b"message=Cocina+peque%F1a&_charset_=windows-1252", false),
    ] {
        let request = client().post(&url).header("content-type", URL_ENCODED).body(body);
        assert_eq!(request.send().await.expect("chat-api responds").status(), 200);

        assert_eq!(admin.get(FORMS).await["has_encoding_errors"], has_errors);
        assert_eq!(admin.get("/api/v1/health").await.to_string().contains("UTF-8"), has_errors);
    }
    assert_eq!(deskbell.database().count("conversations").await, 4);
}

async fn lead_who_opted_out_is_to_be_called(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    deskbell.twilio.receive(sms(ADA, "STOP")).await.expect("simulator accepts the text");
    submit(&create_url(&admin).await, URL_ENCODED, "phone=4155550134&sms_consent=yes").await;
    let notice = deskbell.first_text(OWNER).await.body;
    assert!(notice.contains("Can't text them. Call (415) 555-0134"), "{notice}");
}

async fn only_the_current_url_accepts_leads(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let replaced = create_url(&admin).await;
    let url = create_url(&admin).await;
    let lead = &*format!("phone=4155550134&sms_consent=on&emergency=1&webhookURL={url}");
    for (url, body, status) in
        [(&replaced, lead, 404), (&url, "name=", 422), (&url, "{", 400), (&url, lead, 200)]
    {
        assert_eq!(submit(url, URL_ENCODED, body).await, status, "{body}");
    }
    assert!(deskbell.first_text(OWNER).await.body.contains("URGENT"));
    assert_eq!(
        deskbell.database().count("conversations WHERE auto_due_at IS NULL AND last_seq = 1").await,
        1
    );
    let (_, chat) = only_chat(&admin).await;
    assert_eq!([&chat["reach"]["can_text"], &chat["visitor_online"]], [true, false]);

    let key = url.rsplit('/').next().expect("URL ends with the key");
    assert_eq!(deskbell.database().tables_containing(key).await, [] as [String; 0]);
    admin.send(Method::DELETE, FORMS, None).await.assert_success();
    assert_eq!(submit(&url, URL_ENCODED, "name=Ben").await, 404);
}

async fn photos_are_attached_and_refused_files_do_not_cost_the_lead(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let url = create_url(&admin).await;
    let part = |disposition: &str, content: &[u8]| {
        [format!("--b\r\nContent-Disposition: form-data; {disposition}\r\n\r\n").as_bytes(), content, b"\r\n"]
            .concat()
    };
    let body = [
        part(r#"name="other"; filename="plans.dwg""#, &vec![b'x'; 200_000]),
        part(r#"name="photo"; filename="pipe.jpg""#, &photo(60, 40)),
        part(r#"name="damaged"; filename="cut.jpg""#, &photo(60, 40)[..30]),
        part(r#"name="unused"; filename="""#, b""),
        part(r#"name="message""#, b"A pipe burst"),
        b"--b--\r\n".to_vec(),
    ];
    for is_duplicate in [false, true] {
        let request = client().post(&url).header("content-type", "multipart/form-data; boundary=b");
        let response = request.body(body.concat()).send().await.expect("chat-api responds");
        let receipt: Value = response.json().await.expect("response is JSON");
        assert_eq!(receipt, json!({ "status": "success", "duplicate": is_duplicate }));
    }
    assert!(deskbell.first_text(OWNER).await.body.contains("URGENT"));
    let (id, _) = only_chat(&admin).await;
    let message = admin.get(&format!("/api/v1/conversations/{id}/messages")).await["messages"][0].take();
    assert_eq!(message["body"], "(Form) A pipe burst\n(1 file couldn't be saved)");
    assert_eq!(message["files"][0]["state"], "here");
    assert_eq!(message["files"][1]["refused"], true);

    let oversized =
        format!(r#"{{"photo":"data:image/jpeg;base64,{}","message":"Tub"}}"#, "AAAA".repeat(4_000_000));
    assert_eq!(submit(&url, "application/json", &oversized).await, 200);
    assert_eq!(deskbell.database().count("messages WHERE body LIKE '%Tub%1 file%'").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn blocked_number_notifies_only_of_a_hazard() {
    let deskbell = Deployment::start(Mode::Services, Setup::standard()).await;
    let admin = deskbell.admin().await;
    admin.send(Method::PUT, &format!("/api/v1/blocked-numbers/{ADA}"), None).await.assert_success();
    let url = create_url(&admin).await;
    for message in ["A pipe burst", "I smell gas"] {
        assert_eq!(submit(&url, URL_ENCODED, &format!("phone=(415) 555-0134&message={message}")).await, 200);
    }
    assert!(deskbell.first_text(OWNER).await.body.contains("I smell gas"));
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
    assert_eq!(deskbell.database().count("conversations WHERE status = 'closed'").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn confirmed_checkbox_is_recorded_with_its_wording() {
    const FIELDS: &str = "/api/v1/contact-forms/fields";
    let deskbell = &Deployment::start(Mode::Services, Setup::standard()).await;
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let url = create_url(&admin).await;
    let lead = "updates=on&name=Ada&phone=4155550134&submission_id=1";
    submit(&url, URL_ENCODED, lead).await;
    let key = admin.get(FIELDS).await["submissions"][0]["fields"][0]["key"].take();
    for (label, status) in [(" ", 422), ("Text me updates", 200)] {
        let role = json!({ "key": key, "role": "consent", "consent_label": label });
        assert_eq!(admin.send(Method::PUT, FIELDS, Some(&role)).await.status, status);
    }

    // A retry is now read differently, but has the same ID.
    submit(&url, URL_ENCODED, lead).await;
    let (id, chat) = only_chat(&admin).await;
    assert_eq!(chat["reach"]["can_text"], false);
    admin.send(Method::DELETE, &format!("/api/v1/conversations/{id}"), None).await.assert_success();
    assert_eq!(admin.get(FIELDS).await["submissions"], json!([]));

    submit(&create_url(&admin).await, URL_ENCODED, "updates=on&phone=4155550135").await;
    assert_eq!(only_chat(&admin).await.1["reach"]["can_text"], true);
    assert_eq!(deskbell.database().count("customer_reach WHERE consent_label = 'Text me updates'").await, 1);
}

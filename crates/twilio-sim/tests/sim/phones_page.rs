//! The simulated phones page.

use deskbell_twilio::{NewMessage, Sender};

use crate::setup::{FROM, OTHER, TO, client, http, inbound, start, text};

#[tokio::test]
async fn page_shows_escaped_thread_per_number_pair() {
    let sim = start().await;
    let get = async |path| http().get(format!("{}{path}", sim.url)).send().await.unwrap();
    assert!(get("/phones").await.text().await.unwrap().contains("No texts yet"));
    let second = NewMessage { sender: Sender::From(OTHER.to_owned()), ..text(TO, "second") };
    for message in [text(TO, "<script>alert(1)</script> see https://a.example/r/x."), second] {
        client(&sim).create_message(&message).await.unwrap();
    }
    sim.receive(inbound("a & b")).await.unwrap();

    let page = get("/").await;
    assert!(page.headers()["content-security-policy"].to_str().unwrap().starts_with("default-src 'none'"));
    let html = page.text().await.unwrap();
    let [top, newest, other] = html.split("<section").collect::<Vec<_>>()[..] else { panic!("{html}") };
    assert!(top.contains(&format!("data-first-company=\"{FROM}\"")));
    assert!(newest.contains(&format!("data-number=\"{TO}\" data-company=\"{FROM}\"")));
    assert!(newest.contains("&lt;script&gt;alert(1)&lt;/script&gt; see <a href=\"https://a.example/r/x\""));
    assert!(newest.contains("class=\"mine\"><p>a &amp; b</p>"));
    assert!(other.contains(&format!("data-company=\"{OTHER}\"")) && other.contains("<p>second</p>"));
    for (path, status) in [("/sim.js", 200), ("/sim.css", 200), ("/favicon.ico", 404)] {
        assert_eq!(get(path).await.status(), status);
    }
}

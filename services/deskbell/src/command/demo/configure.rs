//! Sets up the sample business's team, hours, and rotation.

use deskbell_domain::{ClientMessageId, GroupId, SystemClock};
use reqwest::Method;
use serde_json::{Value, json};

use super::client::{DemoClient, StaffMember};
use super::sample_business::{AGENT, MANAGERS, OWNER, QUICK_REPLY, TIME_ZONE, WEBSITE};

pub(super) async fn run(client: &mut DemoClient) -> anyhow::Result<()> {
    add_team(client).await?;

    client
        .edit("/quick-replies", |stored| {
            if let Some(list) = stored["replies"].as_array_mut() {
                let id = ClientMessageId::mint(&SystemClock);
                list.push(json!({ "id": id, "title": QUICK_REPLY.0, "body": QUICK_REPLY.1 }));
            }
        })
        .await?;

    client
        .edit("/site", |site| {
            site["allowed_origins"] = json!([WEBSITE]);
            site["widget"]["greeting"] = "Hi there! What can we fix for you?".into();
        })
        .await?;

    client
        .edit("/notifications/settings", |settings| {
            settings["time_zone"] = TIME_ZONE.into();
            settings["opening_hours"] = business_hours();
            settings["customer_texts"]["terms_url"] = format!("{WEBSITE}/terms").into();
            settings["customer_texts"]["privacy_url"] = format!("{WEBSITE}/privacy").into();
        })
        .await?;

    client.admin_request(StaffMember::Owner, Method::POST, "/notifications/test", Some(json!({}))).await?;
    Ok(())
}

/// Added after the sample chats, so that every simulated phone has texts.
pub(super) async fn add_rotation(client: &DemoClient) -> anyhow::Result<()> {
    let listed =
        client.admin_request(StaffMember::Owner, Method::GET, "/notifications/recipients", None).await?;
    let with_login =
        listed["recipients"].as_array().into_iter().flatten().filter(|person| !person["user_id"].is_null());
    let group = json!({
        "id": GroupId::mint(&SystemClock),
        "name": "On call",
        "members": with_login.map(|person| &person["id"]).collect::<Vec<_>>(),
        "turns": { "every": "week", "since": "2026-01-05", "at": "08:00" },
    });
    client.edit_routing(|routing| routing["groups"] = json!([group])).await
}

fn business_hours() -> Value {
    let weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday"];
    let mut weekly: Value =
        weekdays.into_iter().map(|day| (day, json!([{ "from": "07:00", "to": "18:00" }]))).collect();
    weekly["saturday"] = json!([{ "from": "09:00", "to": "13:00" }]);
    json!({ "time_zone": TIME_ZONE, "weekly": weekly })
}

async fn add_team(client: &mut DemoClient) -> anyhow::Result<()> {
    client.admin_request(StaffMember::Owner, Method::PUT, "/me", Some(json!({ "name": OWNER }))).await?;
    client.add_agent(AGENT.0, AGENT.1).await?;

    let team = client.admin_request(StaffMember::Owner, Method::GET, "/users", None).await?;
    let user_named = |name: &str| {
        team["users"]
            .as_array()
            .into_iter()
            .flatten()
            .find(|user| user["name"] == name)
            .map(|user| &user["id"])
    };

    let listed =
        client.admin_request(StaffMember::Owner, Method::GET, "/notifications/recipients", None).await?;
    if let Some(id) = listed["recipients"][0]["id"].as_str() {
        let path = format!("/notifications/recipients/{id}");
        let owner = json!({ "name": OWNER, "user_id": user_named(OWNER) });
        client.admin_request(StaffMember::Owner, Method::PATCH, &path, Some(owner)).await?;
    }

    for (name, phone) in MANAGERS {
        let recipient = json!({
            "user_id": user_named(name),
            "name": name,
            "phone": phone,
            "role": "manager",
            "verified": true,
        });
        client
            .admin_request(StaffMember::Owner, Method::POST, "/notifications/recipients", Some(recipient))
            .await?;
    }
    Ok(())
}

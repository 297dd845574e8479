//! admin-api's user management, run under its database role.

use deskbell_domain::{ChallengeId, UserId};
use deskbell_store::model::credential::{NewChallenge, PasskeyAdded, TotpConfirmation};
use deskbell_store::model::invitation::{AcceptInvitation, Accepted, Invited};
use deskbell_store::model::person::{SetupOutcome, UserEditOutcome};
use deskbell_store::model::user::User;
use serde_json::json;

use super::services::seen_by;
use crate::db::Db;
use crate::drafts::any_hash;
use crate::people::{invitation, passkey, seeded, set_up};

#[tokio::test]
async fn admin_api_can_let_people_in() {
    let (db, _) = seen_by("admin_api").await;
    let store = &db.store;
    seeded(&db).await;
    let code = any_hash();
    store.add_setup_code(code, db.now()).await.unwrap();
    assert_eq!(set_up(&db, code, "ann@example.com").await, SetupOutcome::Done);
    let ann = store.user_by_email("ann@example.com").await.unwrap().unwrap();

    let token = any_hash();
    let invited =
        store.add_invitation(&invitation(&db, "bob@example.com", None), token, &db.entry("test")).await;
    assert_eq!(invited.unwrap(), Invited::Done);
    let waiting = store.invitations().await.unwrap();
    assert!(store.withdraw_invitation(waiting[0].id, &db.entry("test")).await.unwrap());
    let reset = any_hash();
    store.add_invitation(&invitation(&db, &ann.email, Some(&ann)), reset, &db.entry("test")).await.unwrap();
    assert!(store.peek_invitation(reset).await.unwrap().is_some());
    let accept = AcceptInvitation {
        token: reset,
        new_id: UserId::mint(&db.clock),
        name: None,
        password_hash: "$argon2id$new",
        now: db.now(),
    };
    let accepted = store.accept_invitation(&accept, &|_, _| db.entry("test")).await.unwrap();
    assert!(matches!(accepted, Accepted::Done(_)), "{accepted:?}");
    store.forget_invitations(db.in_s(9_999)).await.unwrap();

    let rename = |user: &mut User| {
        user.name = "Ann".to_owned();
        db.entry("test")
    };
    assert!(matches!(store.edit_user(ann.id, &rename).await.unwrap(), UserEditOutcome::Done(_)));
    assert_eq!(store.sessions_of(ann.id, db.now(), 10).await.unwrap(), []);
    assert_eq!(store.end_sessions(ann.id, &db.entry("test")).await.unwrap(), 0);
    proves(&db, &ann).await;
}

async fn proves(db: &Db, ann: &User) {
    let store = &db.store;
    let code = any_hash();
    assert!(store.begin_totp(ann.id, &[1; 20], db.now()).await.unwrap());
    let confirmation = TotpConfirmation { user: ann.id, secret: &[1; 20], step: 1, recovery_codes: &[code] };
    assert!(store.confirm_totp(&confirmation, &db.entry("test")).await.unwrap());
    assert!(store.totp(ann.id).await.unwrap().is_some());
    assert!(store.use_totp_step(ann.id, 2).await.unwrap());
    assert!(store.use_recovery_code(ann.id, code, &db.entry("test")).await.unwrap());

    let id = ChallengeId::mint(&db.clock);
    let state = json!({});
    let challenge = NewChallenge { id, user: None, state: &state, expires_at: db.in_s(60) };
    assert!(store.add_challenge(&challenge, db.now()).await.unwrap());
    assert!(store.take_challenge(id, None, db.now()).await.unwrap().is_some());
    store.forget_challenges(db.now()).await.unwrap();
    let phone = passkey(db, ann, 1);
    assert_eq!(store.add_passkey(&phone, &db.entry("test")).await.unwrap(), PasskeyAdded::Done);
    store.note_passkey_use(phone.id, &json!({}), db.now()).await.unwrap();
    assert!(store.passkey(&phone.credential_id).await.unwrap().is_some());
    assert_eq!(store.statuses().await.unwrap()[&ann.id].passkeys, 1);
    assert!(store.sign_in_status(ann.id).await.unwrap().0.totp);
    assert!(store.remove_passkey(ann.id, phone.id, &db.entry("test")).await.unwrap());
    assert!(store.end_totp(ann.id, &db.entry("test")).await.unwrap());
}

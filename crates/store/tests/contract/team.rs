//! Setup, invitations, user changes and authentication.

use std::assert_matches;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ChallengeId, InvitationId, PasskeyId, UserId};
use deskbell_store::model::account::{Setup, SetupOutcome, UserEditOutcome};
use deskbell_store::model::conversation::{ChangeOutcome, ConversationChange};
use deskbell_store::model::credential::{
    AddPasskeyOutcome, NewChallenge, PASSKEYS_MAX, Passkey, TotpConfirmation,
};
use deskbell_store::model::invitation::{
    AcceptInvitation, AcceptInvitationOutcome, INVITATIONS_MAX, Invitation, InviteOutcome,
};
use deskbell_store::model::user::{NO_PASSWORD_HASH, Session, User};
use deskbell_store::{SettingsChange, StartConversation};
use futures_util::future::join_all;
use serde_json::json;

use crate::fixtures::{append, create_chat, event, expect_created, random_hash, reply, user};
use crate::test_database::Db;

on_both_databases![
    recent_setup_codes_are_valid_until_one_is_used,
    only_one_concurrent_setup_succeeds,
    concurrent_demotions_leave_one_admin,
    disabling_user_unassigns_their_chats,
    new_invitation_replaces_older_ones,
    pending_invitations_are_capped,
    totp_steps_and_recovery_codes_cannot_be_replayed,
    only_latest_totp_secret_can_be_confirmed,
    challenge_is_single_use_and_bound_to_user,
    passkeys_per_user_are_capped,
    statuses_report_totp_passkeys_and_sessions,
];

async fn add_user(db: &Db, email: &str, role: UserRole) -> User {
    let user = User { role, ..user(db, email) };
    assert!(db.store.add_user(&user, &db.audit_entry("user.add")).await.unwrap());
    user
}

pub async fn seed_settings(db: &Db) {
    assert!(db.store.seed_settings(&NotificationSettings::default(), &[], db.now()).await.unwrap());
}

pub async fn set_up(db: &Db, code: TokenHash, email: &str) -> SetupOutcome {
    let user = User { role: UserRole::Admin, ..user(db, email) };
    let settings = NotificationSettings { business_name: email.to_owned(), ..Default::default() };
    let entry = db.audit_entry("user.create");
    let settings_entry = db.audit_entry("settings.update");
    let settings_event = event(db, "settings_changed");
    let version = db.store.settings().await.unwrap().version;
    let settings = SettingsChange {
        settings: &settings,
        version,
        entry: &settings_entry,
        event: &settings_event,
        now: db.now(),
        lease_until: db.in_s(30),
    };
    db.store.set_up(&Setup { code, user: &user, entry: &entry, settings }).await.unwrap()
}

async fn recent_setup_codes_are_valid_until_one_is_used(db: Db) {
    seed_settings(&db).await;
    let codes: Vec<TokenHash> = (0..40).map(|_| random_hash()).collect();
    for code in &codes {
        db.store.add_setup_code(*code, db.now()).await.unwrap();
        db.advance_s(1);
    }
    assert_eq!(
        set_up(&db, codes[0], "ann@example.com").await,
        SetupOutcome::Rejected,
        "the oldest code was evicted"
    );
    assert_eq!(set_up(&db, random_hash(), "ann@example.com").await, SetupOutcome::Rejected);
    assert_eq!(db.store.settings().await.unwrap().version, 1, "a rejected setup is rolled back");
    assert_eq!(db.store.audit_log(None, 10).await.unwrap(), []);
    assert_eq!(set_up(&db, codes[30], "ann@example.com").await, SetupOutcome::Done);
    assert_eq!(set_up(&db, codes[39], "bob@example.com").await, SetupOutcome::Rejected);
    assert_eq!(db.store.count_users().await.unwrap(), 1);
    assert_eq!(db.store.settings().await.unwrap().settings.business_name, "ann@example.com");
}

async fn only_one_concurrent_setup_succeeds(db: Db) {
    seed_settings(&db).await;
    let codes: Vec<TokenHash> = (0..6).map(|_| random_hash()).collect();
    for code in &codes {
        db.store.add_setup_code(*code, db.now()).await.unwrap();
    }
    let emails: Vec<String> = (0..6).map(|number| format!("owner{number}@example.com")).collect();
    let attempts = codes.iter().zip(&emails).map(|(code, email)| set_up(&db, *code, email));
    let outcomes = join_all(attempts).await;
    assert_eq!(outcomes.iter().filter(|outcome| **outcome == SetupOutcome::Done).count(), 1, "{outcomes:?}");
    assert_eq!(db.store.count_users().await.unwrap(), 1);
}

async fn concurrent_demotions_leave_one_admin(db: Db) {
    let mut admins = Vec::new();
    for number in 0..5 {
        admins.push(add_user(&db, &format!("admin{number}@example.com"), UserRole::Admin).await);
    }
    let demote = |user: &mut User| {
        user.role = UserRole::Agent;
        db.audit_entry("user.update")
    };
    let edits = join_all(admins.iter().map(|admin| db.store.edit_user(admin.id, &demote))).await;
    let outcomes: Vec<UserEditOutcome> = edits.into_iter().map(Result::unwrap).collect();
    assert_eq!(
        outcomes.iter().filter(|outcome| **outcome == UserEditOutcome::LastAdmin).count(),
        1,
        "{outcomes:?}"
    );
    let left = db.store.users(10).await.unwrap();
    assert_eq!(left.iter().filter(|user| user.role == UserRole::Admin).count(), 1);
    assert_eq!(db.count("audit WHERE action = 'user.update'").await, 4);
    let missing = db.store.edit_user(UserId::mint(&db.clock), &demote).await.unwrap();
    assert_eq!(missing, UserEditOutcome::NotFound);
}

async fn disabling_user_unassigns_their_chats(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    let _ = add_user(&db, "bob@example.com", UserRole::Admin).await;
    let waiting = create_chat(&db, "Hello").await;
    let answered = create_chat(&db, "Hello").await;
    let closed = create_chat(&db, "Hello").await;
    db.store.create_reply(&reply(&db, &answered, Some(ann.id), "Hi")).await.unwrap();
    let change = async |chat: &StartConversation, change| {
        db.store
            .change_conversation(chat.conversation_id, change, &db.audit_entry("conversation"))
            .await
            .unwrap()
    };
    for chat in [&waiting, &answered, &closed] {
        assert_matches!(change(chat, ConversationChange::Claim(ann.id)).await, ChangeOutcome::Done(_));
    }
    change(&closed, ConversationChange::Close { seen: None, request_rating: true }).await;
    let disable = |user: &mut User| {
        user.disabled_at = Some(db.now());
        db.audit_entry("user.update")
    };
    db.store.edit_user(ann.id, &disable).await.unwrap();
    let state_of = async |chat: &StartConversation| {
        let chat = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
        (chat.status, chat.assignee_id)
    };
    assert_eq!(state_of(&waiting).await, (ConversationStatus::Waiting, None), "returned to the queue");
    assert_eq!(state_of(&answered).await, (ConversationStatus::Open, None));
    assert_eq!(
        state_of(&closed).await,
        (ConversationStatus::Closed, Some(ann.id)),
        "closed chats keep their assignee"
    );
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);

    expect_created(db.store.append_message(append(&db, &closed, "It leaks again")).await);
    let next = ConversationChange::Claim(UserId::mint(&db.clock));
    assert_matches!(
        change(&closed, next).await,
        ChangeOutcome::Done(_),
        "a reopened chat can be claimed by someone else"
    );
}

pub fn invitation(db: &Db, email: &str, existing_user: Option<&User>) -> Invitation {
    Invitation {
        id: InvitationId::mint(&db.clock),
        user_id: existing_user.map(|user| user.id),
        email: email.to_owned(),
        name: "Ann".to_owned(),
        role: UserRole::Agent,
        created_at: db.now(),
        expires_at: db.in_s(3_600),
        used_at: None,
        recipient_id: None,
        created_by: None,
    }
}

async fn accept_invitation(db: &Db, token: TokenHash) -> AcceptInvitationOutcome {
    let accept = AcceptInvitation {
        token,
        new_id: UserId::mint(&db.clock),
        name: None,
        password_hash: "$argon2id$new",
        now: db.now(),
    };
    db.store.accept_invitation(&accept, &|_, _| db.audit_entry("user.create")).await.unwrap()
}

async fn new_invitation_replaces_older_ones(db: Db) {
    let store = &db.store;
    let older = random_hash();
    let newer = random_hash();
    for token in [older, newer] {
        let invited = store
            .add_invitation(&invitation(&db, "ann@example.com", None), token, &db.audit_entry("invite"))
            .await
            .unwrap();
        assert_eq!(invited, InviteOutcome::Done);
    }
    assert_eq!(store.invitations().await.unwrap().len(), 1);
    assert_eq!(accept_invitation(&db, older).await, AcceptInvitationOutcome::Gone);
    let outcomes = join_all((0..4).map(|_| accept_invitation(&db, newer))).await;
    assert_eq!(
        outcomes.iter().filter(|outcome| matches!(outcome, AcceptInvitationOutcome::Done(_))).count(),
        1,
        "{outcomes:?}"
    );
    assert_eq!(store.count_users().await.unwrap(), 1);

    let ann = store.user_by_email("ann@example.com").await.unwrap().unwrap();
    let again = store
        .add_invitation(&invitation(&db, &ann.email, None), random_hash(), &db.audit_entry("invite"))
        .await
        .unwrap();
    assert_eq!(again, InviteOutcome::EmailTaken);
    let reset = random_hash();
    store
        .begin_password_reset(
            ann.id,
            &invitation(&db, &ann.email, Some(&ann)),
            reset,
            &db.audit_entry("reset"),
        )
        .await
        .unwrap();
    db.advance_s(3_600);
    assert_eq!(accept_invitation(&db, reset).await, AcceptInvitationOutcome::Gone, "expired");
    assert_eq!(store.user(ann.id).await.unwrap().unwrap().password_hash, NO_PASSWORD_HASH);
    assert_eq!(store.purge_invitations(db.in_s(1)).await.unwrap(), 2);
    assert_eq!(store.peek_invitation(reset).await.unwrap(), None);
}

async fn pending_invitations_are_capped(db: Db) {
    for number in 0..INVITATIONS_MAX {
        let draft = invitation(&db, &format!("guest{number}@example.com"), None);
        db.store.add_invitation(&draft, random_hash(), &db.audit_entry("invite")).await.unwrap();
    }
    let more = invitation(&db, "more@example.com", None);
    let invited = db.store.add_invitation(&more, random_hash(), &db.audit_entry("invite")).await.unwrap();
    assert_eq!(invited, InviteOutcome::TooMany);
    let one = db.store.invitations().await.unwrap().remove(0);
    assert!(db.store.revoke_invitation(one.id, &db.audit_entry("withdraw")).await.unwrap());
    let invited = db.store.add_invitation(&more, random_hash(), &db.audit_entry("invite")).await.unwrap();
    assert_eq!(invited, InviteOutcome::Done);
}

async fn confirm_totp(db: &Db, user: &User, step: i64, codes: &[TokenHash]) -> bool {
    let secret = db.store.totp(user.id).await.unwrap().unwrap().secret;
    let confirmation = TotpConfirmation { user: user.id, secret: &secret, step, recovery_codes: codes };
    db.store.confirm_totp(&confirmation, &db.audit_entry("user.totp")).await.unwrap()
}

async fn totp_steps_and_recovery_codes_cannot_be_replayed(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    assert!(db.store.begin_totp(ann.id, &[7; 20], db.now()).await.unwrap());
    assert!(!db.store.use_totp_step(ann.id, 9).await.unwrap(), "not confirmed yet");
    let code = random_hash();
    assert!(confirm_totp(&db, &ann, 10, &[code]).await);
    let attempts = join_all((0..5).map(|_| db.store.use_totp_step(ann.id, 11))).await;
    assert_eq!(attempts.into_iter().filter(|used| *used.as_ref().unwrap()).count(), 1);
    for step in [9, 10, 11] {
        assert!(!db.store.use_totp_step(ann.id, step).await.unwrap(), "{step}");
    }
    assert!(db.store.use_totp_step(ann.id, 12).await.unwrap());

    let entry = db.audit_entry("user.recovery_code");
    assert!(!db.store.use_recovery_code(ann.id, random_hash(), &entry).await.unwrap());
    assert!(!db.store.use_recovery_code(UserId::mint(&db.clock), code, &entry).await.unwrap());
    assert!(db.store.use_recovery_code(ann.id, code, &entry).await.unwrap());
    assert!(!db.store.use_recovery_code(ann.id, code, &entry).await.unwrap());
}

async fn only_latest_totp_secret_can_be_confirmed(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    db.store.begin_totp(ann.id, &[1; 20], db.now()).await.unwrap();
    db.store.begin_totp(ann.id, &[2; 20], db.now()).await.unwrap();
    let old = TotpConfirmation { user: ann.id, secret: &[1; 20], step: 1, recovery_codes: &[] };
    assert!(!db.store.confirm_totp(&old, &db.audit_entry("user.totp")).await.unwrap());
    assert!(confirm_totp(&db, &ann, 1, &[]).await);
    assert!(!confirm_totp(&db, &ann, 2, &[]).await, "once");
    assert!(!db.store.begin_totp(ann.id, &[3; 20], db.now()).await.unwrap());
    assert!(db.store.disable_totp(ann.id, &db.audit_entry("user.totp")).await.unwrap());
    assert!(!db.store.disable_totp(ann.id, &db.audit_entry("user.totp")).await.unwrap());
    assert!(db.store.begin_totp(ann.id, &[3; 20], db.now()).await.unwrap());
}

async fn challenge_is_single_use_and_bound_to_user(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    let state = json!({ "challenge": "AAAA" });
    let add = async |user: Option<UserId>| {
        let id = ChallengeId::mint(&db.clock);
        let challenge = NewChallenge { id, user, state: &state, expires_at: db.in_s(300) };
        assert!(db.store.add_challenge(&challenge, db.now()).await.unwrap());
        id
    };
    let consume = async |id, user| db.store.consume_challenge(id, user, db.now()).await.unwrap();
    let hers = add(Some(ann.id)).await;
    let open = add(None).await;
    assert_eq!(consume(hers, Some(ann.id)).await.as_ref(), Some(&state));
    assert_eq!(consume(hers, Some(ann.id)).await, None);
    assert_eq!(consume(open, None).await.as_ref(), Some(&state));
    let hers = add(Some(ann.id)).await;
    let open = add(None).await;
    assert_eq!(consume(hers, None).await, None, "a user's challenge isn't valid for login");
    assert_eq!(consume(open, Some(ann.id)).await, None);
    assert_eq!(consume(hers, Some(ann.id)).await, None, "a failed attempt consumes the challenge");
    let late = add(None).await;
    db.advance_s(300);
    assert_eq!(consume(late, None).await, None);
    assert_eq!(db.store.purge_challenges(db.in_s(1)).await.unwrap(), 1);
}

pub fn passkey(db: &Db, user: &User, credential_id: u8) -> Passkey {
    Passkey {
        id: PasskeyId::mint(&db.clock),
        user_id: user.id,
        credential_id: vec![credential_id; 16],
        credential: json!({ "counter": 0 }),
        name: "Phone".to_owned(),
        created_at: db.now(),
        last_used_at: None,
    }
}

async fn passkeys_per_user_are_capped(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    let bob = add_user(&db, "bob@example.com", UserRole::Agent).await;
    let entry = db.audit_entry("passkey.add");
    let max = u8::try_from(PASSKEYS_MAX).unwrap();
    for number in 0..max {
        let outcome = db.store.add_passkey(&passkey(&db, &ann, number), &db.audit_entry("passkey.add")).await;
        assert_eq!(outcome.unwrap(), AddPasskeyOutcome::Done);
    }
    assert_eq!(
        db.store.add_passkey(&passkey(&db, &ann, 99), &entry).await.unwrap(),
        AddPasskeyOutcome::TooMany
    );
    assert_eq!(
        db.store.add_passkey(&passkey(&db, &bob, 0), &entry).await.unwrap(),
        AddPasskeyOutcome::AlreadyRegistered
    );

    let first = db.store.passkey(&[0; 16]).await.unwrap().unwrap();
    db.store.record_passkey_use(first.id, &json!({ "counter": 5 }), db.now()).await.unwrap();
    let used = db.store.passkey(&[0; 16]).await.unwrap().unwrap();
    assert_eq!(db.store.user_passkeys(ann.id).await.unwrap().len(), usize::from(max));
    assert_eq!((used.credential, used.last_used_at), (json!({ "counter": 5 }), Some(db.now())));
    assert!(!db.store.remove_passkey(bob.id, first.id, &entry).await.unwrap());
    assert!(db.store.remove_passkey(ann.id, first.id, &entry).await.unwrap());
    assert_eq!(db.store.passkey(&[0; 16]).await.unwrap(), None);
}

async fn statuses_report_totp_passkeys_and_sessions(db: Db) {
    let ann = add_user(&db, "ann@example.com", UserRole::Agent).await;
    let bob = add_user(&db, "bob@example.com", UserRole::Agent).await;
    db.store.begin_totp(ann.id, &[1; 20], db.now()).await.unwrap();
    db.store.begin_totp(bob.id, &[2; 20], db.now()).await.unwrap();
    confirm_totp(&db, &ann, 1, &[]).await;
    for number in [1, 2] {
        db.store.add_passkey(&passkey(&db, &ann, number), &db.audit_entry("passkey.add")).await.unwrap();
    }
    for seconds in [60, 90] {
        let session = Session {
            user_id: ann.id,
            created_at: db.now(),
            expires_at: db.in_s(seconds),
            confirmed_at: None,
        };
        db.store.add_session(random_hash(), &session, &db.audit_entry("test")).await.unwrap();
    }
    let statuses = db.store.sign_in_statuses().await.unwrap();
    let hers = statuses[&ann.id];
    assert_eq!((hers.totp, hers.passkeys, hers.session_until), (true, 2, Some(db.in_s(90))));
    assert!(!statuses.contains_key(&bob.id), "unconfirmed TOTP doesn't count");
    let (own, away) = db.store.sign_in_status(ann.id).await.unwrap();
    assert_eq!((own.totp, own.passkeys, away), (true, 2, None));

    assert_eq!(db.store.user_sessions(ann.id, db.now(), 10).await.unwrap().len(), 2);
    assert_eq!(db.store.user_sessions(ann.id, db.in_s(60), 10).await.unwrap().len(), 1);
    assert_eq!(db.store.revoke_all_sessions(ann.id, &db.audit_entry("user.log_out")).await.unwrap(), 2);
    assert_eq!(db.store.user_sessions(ann.id, db.now(), 10).await.unwrap().len(), 0);
}

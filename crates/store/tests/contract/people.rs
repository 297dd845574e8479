//! Setup, invitations, user changes and authentication.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::people::user::UserRole;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ChallengeId, InvitationId, PasskeyId, UserId};
use deskbell_store::model::conversation::{Changed, ConversationChange};
use deskbell_store::model::credential::{
    NewChallenge, PASSKEYS_MAX, Passkey, PasskeyAdded, TotpConfirmation,
};
use deskbell_store::model::invitation::{AcceptInvitation, Accepted, INVITATIONS_MAX, Invitation, Invited};
use deskbell_store::model::person::{Setup, SetupOutcome, UserEditOutcome};
use deskbell_store::model::user::{Session, User};
use deskbell_store::{SettingsChange, StartConversation};
use futures_util::future::join_all;
use serde_json::json;

use crate::db::Db;
use crate::drafts::{any_hash, append, created, event, reply, started, user};

on_both_databases![
    the_newest_setup_codes_are_good_until_one_is_used,
    of_several_who_set_up_at_once_one_does,
    of_several_admins_who_retire_at_once_one_stays,
    nobody_has_what_somebody_had_who_is_switched_off,
    an_invitation_takes_the_place_of_older_ones,
    only_so_many_invitations_wait,
    a_step_is_used_once_and_none_before_it_afterwards,
    a_secret_is_confirmed_only_while_it_is_the_one,
    a_challenge_is_taken_once_by_the_one_it_is_for,
    a_user_has_only_so_many_passkeys,
    standings_tell_what_is_set_up,
];

async fn added(db: &Db, email: &str, role: UserRole) -> User {
    let user = User { role, ..user(db, email) };
    assert!(db.store.add_user(&user, &db.entry("user.add")).await.unwrap());
    user
}

pub async fn seeded(db: &Db) {
    assert!(db.store.seed(&NotificationSettings::default(), &[], db.now()).await.unwrap());
}

pub async fn set_up(db: &Db, code: TokenHash, email: &str) -> SetupOutcome {
    let user = User { role: UserRole::Admin, ..user(db, email) };
    let settings = NotificationSettings { business_name: email.to_owned(), ..Default::default() };
    let (line, settings_line) = (db.entry("user.create"), db.entry("settings.update"));
    let told = event(db, "settings_changed");
    let version = db.store.settings().await.unwrap().version;
    let settings = SettingsChange {
        settings: &settings,
        version,
        entry: &settings_line,
        event: &told,
        now: db.now(),
        lease_until: db.in_s(30),
    };
    db.store.set_up(&Setup { code, user: &user, entry: &line, settings }).await.unwrap()
}

async fn the_newest_setup_codes_are_good_until_one_is_used(db: Db) {
    seeded(&db).await;
    let codes: Vec<TokenHash> = (0..40).map(|_| any_hash()).collect();
    for code in &codes {
        db.store.add_setup_code(*code, db.now()).await.unwrap();
        db.advance_s(1);
    }
    assert_eq!(
        set_up(&db, codes[0], "ann@example.com").await,
        SetupOutcome::Refused,
        "the oldest code was evicted"
    );
    assert_eq!(set_up(&db, any_hash(), "ann@example.com").await, SetupOutcome::Refused);
    assert_eq!(db.store.settings().await.unwrap().version, 1, "a rejected setup is rolled back");
    assert_eq!(db.store.audit_log(None, 10).await.unwrap(), []);
    assert_eq!(set_up(&db, codes[30], "ann@example.com").await, SetupOutcome::Done);
    assert_eq!(set_up(&db, codes[39], "bob@example.com").await, SetupOutcome::Refused);
    assert_eq!(db.store.count_users().await.unwrap(), 1);
    assert_eq!(db.store.settings().await.unwrap().settings.business_name, "ann@example.com");
}

async fn of_several_who_set_up_at_once_one_does(db: Db) {
    seeded(&db).await;
    let codes: Vec<TokenHash> = (0..6).map(|_| any_hash()).collect();
    for code in &codes {
        db.store.add_setup_code(*code, db.now()).await.unwrap();
    }
    let emails: Vec<String> = (0..6).map(|number| format!("owner{number}@example.com")).collect();
    let tries = codes.iter().zip(&emails).map(|(code, email)| set_up(&db, *code, email));
    let ended = join_all(tries).await;
    assert_eq!(ended.iter().filter(|end| **end == SetupOutcome::Done).count(), 1, "{ended:?}");
    assert_eq!(db.store.count_users().await.unwrap(), 1);
}

async fn of_several_admins_who_retire_at_once_one_stays(db: Db) {
    let mut admins = Vec::new();
    for number in 0..5 {
        admins.push(added(&db, &format!("admin{number}@example.com"), UserRole::Admin).await);
    }
    let retire = |user: &mut User| {
        user.role = UserRole::Agent;
        db.entry("user.update")
    };
    let edits = join_all(admins.iter().map(|admin| db.store.edit_user(admin.id, &retire))).await;
    let ends: Vec<UserEditOutcome> = edits.into_iter().map(Result::unwrap).collect();
    assert_eq!(ends.iter().filter(|end| **end == UserEditOutcome::LastAdmin).count(), 1, "{ends:?}");
    let left = db.store.users(10).await.unwrap();
    assert_eq!(left.iter().filter(|user| user.role == UserRole::Admin).count(), 1);
    assert_eq!(db.count("audit WHERE action = 'user.update'").await, 4);
    let nobody = db.store.edit_user(UserId::mint(&db.clock), &retire).await.unwrap();
    assert_eq!(nobody, UserEditOutcome::NotFound);
}

async fn nobody_has_what_somebody_had_who_is_switched_off(db: Db) {
    let (ann, _) = (
        added(&db, "ann@example.com", UserRole::Agent).await,
        added(&db, "bob@example.com", UserRole::Admin).await,
    );
    let (asks, answered, over) =
        (started(&db, "Hello").await, started(&db, "Hello").await, started(&db, "Hello").await);
    db.store.reply(&reply(&db, &answered, Some(ann.id), "Hi")).await.unwrap();
    let change = async |chat: &StartConversation, change| {
        db.store.change_conversation(chat.conversation_id, change, &db.entry("conversation")).await.unwrap()
    };
    for chat in [&asks, &answered, &over] {
        assert!(matches!(change(chat, ConversationChange::Claim(ann.id)).await, Changed::Done(_)));
    }
    change(&over, ConversationChange::Close { seen: None, asks: true }).await;
    let switch_off = |user: &mut User| {
        user.disabled_at = Some(db.now());
        db.entry("user.update")
    };
    db.store.edit_user(ann.id, &switch_off).await.unwrap();
    let stands = async |chat: &StartConversation| {
        let chat = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
        (chat.status, chat.assignee_id)
    };
    assert_eq!(stands(&asks).await, (ConversationStatus::Waiting, None), "returned to the queue");
    assert_eq!(stands(&answered).await, (ConversationStatus::Open, None));
    assert_eq!(
        stands(&over).await,
        (ConversationStatus::Closed, Some(ann.id)),
        "closed chats keep their assignee"
    );
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);

    created(db.store.append_message(append(&db, &over, "It leaks again")).await);
    let next = ConversationChange::Claim(UserId::mint(&db.clock));
    assert!(
        matches!(change(&over, next).await, Changed::Done(_)),
        "a reopened chat can be claimed by someone else"
    );
}

pub fn invitation(db: &Db, email: &str, of: Option<&User>) -> Invitation {
    Invitation {
        id: InvitationId::mint(&db.clock),
        user_id: of.map(|user| user.id),
        email: email.to_owned(),
        name: "Ann".to_owned(),
        role: UserRole::Agent,
        created_at: db.now(),
        expires_at: db.in_s(3_600),
        used_at: None,
        created_by: None,
    }
}

async fn accepted(db: &Db, token: TokenHash) -> Accepted {
    let accept = AcceptInvitation {
        token,
        new_id: UserId::mint(&db.clock),
        name: None,
        password_hash: "$argon2id$new",
        now: db.now(),
    };
    db.store.accept_invitation(&accept, &|_, _| db.entry("user.create")).await.unwrap()
}

async fn an_invitation_takes_the_place_of_older_ones(db: Db) {
    let store = &db.store;
    let (older, newer) = (any_hash(), any_hash());
    for token in [older, newer] {
        let invited = store
            .add_invitation(&invitation(&db, "ann@example.com", None), token, &db.entry("invite"))
            .await
            .unwrap();
        assert_eq!(invited, Invited::Done);
    }
    assert_eq!(store.invitations().await.unwrap().len(), 1);
    assert_eq!(accepted(&db, older).await, Accepted::Gone);
    let ends = join_all((0..4).map(|_| accepted(&db, newer))).await;
    assert_eq!(ends.iter().filter(|end| matches!(end, Accepted::Done(_))).count(), 1, "{ends:?}");
    assert_eq!(store.count_users().await.unwrap(), 1);

    let ann = store.user_by_email("ann@example.com").await.unwrap().unwrap();
    let again = store
        .add_invitation(&invitation(&db, &ann.email, None), any_hash(), &db.entry("invite"))
        .await
        .unwrap();
    assert_eq!(again, Invited::EmailTaken);
    let reset = any_hash();
    store.add_invitation(&invitation(&db, &ann.email, Some(&ann)), reset, &db.entry("reset")).await.unwrap();
    db.advance_s(3_600);
    assert_eq!(accepted(&db, reset).await, Accepted::Gone, "expired");
    assert_eq!(store.user(ann.id).await.unwrap().unwrap().password_hash, "$argon2id$new");
    assert_eq!(store.forget_invitations(db.in_s(1)).await.unwrap(), 2);
    assert_eq!(store.peek_invitation(reset).await.unwrap(), None);
}

async fn only_so_many_invitations_wait(db: Db) {
    for number in 0..INVITATIONS_MAX {
        let draft = invitation(&db, &format!("guest{number}@example.com"), None);
        db.store.add_invitation(&draft, any_hash(), &db.entry("invite")).await.unwrap();
    }
    let more = invitation(&db, "more@example.com", None);
    let invited = db.store.add_invitation(&more, any_hash(), &db.entry("invite")).await.unwrap();
    assert_eq!(invited, Invited::TooMany);
    let one = db.store.invitations().await.unwrap().remove(0);
    assert!(db.store.withdraw_invitation(one.id, &db.entry("withdraw")).await.unwrap());
    let invited = db.store.add_invitation(&more, any_hash(), &db.entry("invite")).await.unwrap();
    assert_eq!(invited, Invited::Done);
}

async fn confirmed(db: &Db, user: &User, step: i64, codes: &[TokenHash]) -> bool {
    let secret = db.store.totp(user.id).await.unwrap().unwrap().secret;
    let confirmation = TotpConfirmation { user: user.id, secret: &secret, step, recovery_codes: codes };
    db.store.confirm_totp(&confirmation, &db.entry("user.totp")).await.unwrap()
}

async fn a_step_is_used_once_and_none_before_it_afterwards(db: Db) {
    let ann = added(&db, "ann@example.com", UserRole::Agent).await;
    assert!(db.store.begin_totp(ann.id, &[7; 20], db.now()).await.unwrap());
    assert!(!db.store.use_totp_step(ann.id, 9).await.unwrap(), "not confirmed yet");
    let code = any_hash();
    assert!(confirmed(&db, &ann, 10, &[code]).await);
    let tries = join_all((0..5).map(|_| db.store.use_totp_step(ann.id, 11))).await;
    assert_eq!(tries.into_iter().filter(|used| *used.as_ref().unwrap()).count(), 1);
    for step in [9, 10, 11] {
        assert!(!db.store.use_totp_step(ann.id, step).await.unwrap(), "{step}");
    }
    assert!(db.store.use_totp_step(ann.id, 12).await.unwrap());

    let line = db.entry("user.recovery_code");
    assert!(!db.store.use_recovery_code(ann.id, any_hash(), &line).await.unwrap());
    assert!(!db.store.use_recovery_code(UserId::mint(&db.clock), code, &line).await.unwrap());
    assert!(db.store.use_recovery_code(ann.id, code, &line).await.unwrap());
    assert!(!db.store.use_recovery_code(ann.id, code, &line).await.unwrap());
}

async fn a_secret_is_confirmed_only_while_it_is_the_one(db: Db) {
    let ann = added(&db, "ann@example.com", UserRole::Agent).await;
    db.store.begin_totp(ann.id, &[1; 20], db.now()).await.unwrap();
    db.store.begin_totp(ann.id, &[2; 20], db.now()).await.unwrap();
    let old = TotpConfirmation { user: ann.id, secret: &[1; 20], step: 1, recovery_codes: &[] };
    assert!(!db.store.confirm_totp(&old, &db.entry("user.totp")).await.unwrap());
    assert!(confirmed(&db, &ann, 1, &[]).await);
    assert!(!confirmed(&db, &ann, 2, &[]).await, "once");
    assert!(!db.store.begin_totp(ann.id, &[3; 20], db.now()).await.unwrap());
    assert!(db.store.end_totp(ann.id, &db.entry("user.totp")).await.unwrap());
    assert!(!db.store.end_totp(ann.id, &db.entry("user.totp")).await.unwrap());
    assert!(db.store.begin_totp(ann.id, &[3; 20], db.now()).await.unwrap());
}

async fn a_challenge_is_taken_once_by_the_one_it_is_for(db: Db) {
    let ann = added(&db, "ann@example.com", UserRole::Agent).await;
    let state = json!({ "challenge": "AAAA" });
    let keep = async |user: Option<UserId>| {
        let id = ChallengeId::mint(&db.clock);
        let challenge = NewChallenge { id, user, state: &state, expires_at: db.in_s(300) };
        assert!(db.store.add_challenge(&challenge, db.now()).await.unwrap());
        id
    };
    let take = async |id, user| db.store.take_challenge(id, user, db.now()).await.unwrap();
    let (hers, open) = (keep(Some(ann.id)).await, keep(None).await);
    assert_eq!(take(hers, Some(ann.id)).await.as_ref(), Some(&state));
    assert_eq!(take(hers, Some(ann.id)).await, None);
    assert_eq!(take(open, None).await.as_ref(), Some(&state));
    let (hers, open) = (keep(Some(ann.id)).await, keep(None).await);
    assert_eq!(take(hers, None).await, None, "a user's challenge isn't valid for login");
    assert_eq!(take(open, Some(ann.id)).await, None);
    assert_eq!(take(hers, Some(ann.id)).await, None, "a failed attempt consumes the challenge");
    let late = keep(None).await;
    db.advance_s(300);
    assert_eq!(take(late, None).await, None);
    assert_eq!(db.store.forget_challenges(db.in_s(1)).await.unwrap(), 1);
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

async fn a_user_has_only_so_many_passkeys(db: Db) {
    let ann = added(&db, "ann@example.com", UserRole::Agent).await;
    let bob = added(&db, "bob@example.com", UserRole::Agent).await;
    let line = db.entry("passkey.add");
    let most = u8::try_from(PASSKEYS_MAX).unwrap();
    for number in 0..most {
        let added = db.store.add_passkey(&passkey(&db, &ann, number), &db.entry("passkey.add")).await;
        assert_eq!(added.unwrap(), PasskeyAdded::Done);
    }
    assert_eq!(db.store.add_passkey(&passkey(&db, &ann, 99), &line).await.unwrap(), PasskeyAdded::TooMany);
    assert_eq!(db.store.add_passkey(&passkey(&db, &bob, 0), &line).await.unwrap(), PasskeyAdded::Known);

    let first = db.store.passkey(&[0; 16]).await.unwrap().unwrap();
    db.store.note_passkey_use(first.id, &json!({ "counter": 5 }), db.now()).await.unwrap();
    let used = db.store.passkey(&[0; 16]).await.unwrap().unwrap();
    assert_eq!(db.store.passkeys_of(ann.id).await.unwrap().len(), usize::from(most));
    assert_eq!((used.credential, used.last_used_at), (json!({ "counter": 5 }), Some(db.now())));
    assert!(!db.store.remove_passkey(bob.id, first.id, &line).await.unwrap());
    assert!(db.store.remove_passkey(ann.id, first.id, &line).await.unwrap());
    assert_eq!(db.store.passkey(&[0; 16]).await.unwrap(), None);
}

async fn standings_tell_what_is_set_up(db: Db) {
    let ann = added(&db, "ann@example.com", UserRole::Agent).await;
    let bob = added(&db, "bob@example.com", UserRole::Agent).await;
    db.store.begin_totp(ann.id, &[1; 20], db.now()).await.unwrap();
    db.store.begin_totp(bob.id, &[2; 20], db.now()).await.unwrap();
    confirmed(&db, &ann, 1, &[]).await;
    for number in [1, 2] {
        db.store.add_passkey(&passkey(&db, &ann, number), &db.entry("passkey.add")).await.unwrap();
    }
    for seconds in [60, 90] {
        let session = Session {
            user_id: ann.id,
            created_at: db.now(),
            expires_at: db.in_s(seconds),
            confirmed_at: None,
        };
        db.store.add_session(any_hash(), &session, &db.entry("test")).await.unwrap();
    }
    let statuses = db.store.statuses().await.unwrap();
    let hers = statuses[&ann.id];
    assert_eq!((hers.totp, hers.passkeys, hers.session_until), (true, 2, Some(db.in_s(90))));
    assert!(!statuses.contains_key(&bob.id), "unconfirmed TOTP doesn't count");
    let (own, away) = db.store.sign_in_status(ann.id).await.unwrap();
    assert_eq!((own.totp, own.passkeys, away), (true, 2, None));

    assert_eq!(db.store.sessions_of(ann.id, db.now(), 10).await.unwrap().len(), 2);
    assert_eq!(db.store.sessions_of(ann.id, db.in_s(60), 10).await.unwrap().len(), 1);
    assert_eq!(db.store.end_sessions(ann.id, &db.entry("user.log_out")).await.unwrap(), 2);
    assert_eq!(db.store.sessions_of(ann.id, db.now(), 10).await.unwrap().len(), 0);
}

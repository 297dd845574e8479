use std::assert_matches;

use deskbell_runtime::settings::sms_provider::{DryRunReason, SmsProviderSettings, SmsSender};
use deskbell_runtime::settings::{
    COMPOSE_VARIABLES, ForwardedHeader, LogFormat, Settings, SettingsError, SettingsFile, SettingsFormat,
};
use secrecy::ExposeSecret;

const ACCOUNT: &str = "AC0123456789abcdef0123456789abcdef";
const API_KEY: &str = "SK0123456789abcdef0123456789abcdef";

fn environment(variables: &[(&str, &str)]) -> Vec<(String, String)> {
    variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

fn load(variables: &[(&str, &str)]) -> Result<Settings, SettingsError> {
    Settings::from_sources(None, environment(variables))
}

fn load_with_file(text: &str, variables: &[(&str, &str)]) -> Result<Settings, SettingsError> {
    let name = "deskbell.toml".to_owned();
    let file = SettingsFile { name, text: text.to_owned(), format: SettingsFormat::Toml };
    Settings::from_sources(Some(file), environment(variables))
}

fn load_with_dotenv(text: &str, variables: &[(&str, &str)]) -> Result<Settings, SettingsError> {
    let file =
        SettingsFile { name: ".env".to_owned(), text: text.to_owned(), format: SettingsFormat::DotEnv };
    Settings::from_sources(Some(file), environment(variables))
}

fn error_message(result: Result<Settings, SettingsError>) -> String {
    result.expect_err("expected invalid settings").to_string()
}

#[test]
fn backup_bucket_keys_are_required_only_on_sqlite() {
    let store = ("DESKBELL__BACKUP__STORE", "s3://backups");
    let endpoint = ("DESKBELL__BACKUP__S3_ENDPOINT", "https://s3.example.com");
    assert!(error_message(load(&[store, endpoint])).contains("DESKBELL__BACKUP__S3_SECRET_KEY"));

    let on_postgres = load(&[store, endpoint, ("DATABASE_URL", "postgres://db/deskbell")]).unwrap();
    assert!(on_postgres.backup.bucket().is_none());
}

#[test]
fn defaults_need_no_account_or_servers() {
    let settings = load(&[]).unwrap();
    assert_eq!(settings.database.url.expose_secret(), "sqlite://data/deskbell.sqlite");
    assert_eq!(settings.bus.url.expose_secret(), "memory:");
    assert_eq!(settings.chat_api.bind.port(), 8080);
    assert_eq!(settings.admin_api.bind.port(), 8081);
    assert_eq!(settings.sms_notifier.bind.port(), 8082);
    let SmsProviderSettings::DryRun { reason } = settings.sms_provider().unwrap() else {
        panic!("expected a dry run")
    };
    assert_eq!(reason, DryRunReason::NoAccount);
}

#[test]
fn short_names_work_with_or_without_quotes() {
    let settings = load(&[
        ("TWILIO_ACCOUNT_SID", &format!("\"{ACCOUNT}\"")),
        ("TWILIO_AUTH_TOKEN", "\"the token\""),
        ("TWILIO_PHONE_NUMBER", "'+14155550100'"),
        ("ENABLE_SMS_NOTIFICATIONS", "\"true\""),
        ("OWNER_PHONE_NUMBER", " +14155550101 "),
        ("MANAGER_PHONE_NUMBERS", "\"+14155550102, +14155550103,\""),
        ("SMS_NOTIFICATION_TYPES", "new_chat,urgent_chat,offline_hours"),
    ])
    .unwrap();
    assert_eq!(settings.notifications.owner_phone_number.as_deref(), Some("+14155550101"));
    assert_eq!(settings.notifications.manager_phone_numbers, ["+14155550102", "+14155550103"]);
    let types: Vec<&str> = settings.notifications.types.iter().map(|kind| kind.as_str()).collect();
    assert_eq!(types, ["new_chat", "urgent_chat", "offline_hours"]);
    let SmsProviderSettings::Twilio(account) = settings.sms_provider().unwrap() else {
        panic!("expected a Twilio account")
    };
    assert_eq!(account.account_sid, ACCOUNT);
    assert_eq!(account.auth_token.expose_secret(), "the token");
    assert_eq!(account.sender, SmsSender::PhoneNumber("+14155550100".to_owned()));
    assert_eq!(account.request_timeout.as_secs(), 10);
}

#[test]
fn precedence_is_long_name_then_short_name_then_file() {
    let file = "[chat_api]\nbind = \"127.0.0.1:1\"\nworkers = 3\n[notifier]\nsegments_per_second = 3\n";
    let settings = load_with_file(file, &[("CHAT_API_BIND", "127.0.0.1:2")]).unwrap();
    assert_eq!(settings.chat_api.bind.port(), 2);
    assert_eq!(settings.chat_api.workers, 3);
    assert!((settings.notifier.segments_per_second - 3.0).abs() < f64::EPSILON);
    let both = [("DESKBELL__CHAT_API__BIND", "[::1]:3"), ("CHAT_API_BIND", "127.0.0.1:2")];
    assert_eq!(load_with_file(file, &both).unwrap().chat_api.bind.port(), 3);
    let settings = load(&[
        ("DESKBELL__TELEMETRY__FORMAT", "json"),
        ("DESKBELL__HTTP__TRUSTED_PROXIES", "10.0.0.0/8, 127.0.0.1 fd00::/8"),
        ("DESKBELL__HTTP__FORWARDED_HEADER", "forwarded"),
    ])
    .unwrap();
    assert_eq!(settings.telemetry.format, LogFormat::Json);
    assert_eq!(settings.http.trusted_proxies.len(), 3);
    assert_eq!(settings.http.forwarded_header, ForwardedHeader::Forwarded);
}

#[test]
fn dotenv_accepts_common_syntax_variants() {
    for (input, intended) in [
        ("ADMIN_PASSWORD='pa$$word99'", "pa$$word99"),
        ("ADMIN_PASSWORD='Sun$hine #2027'\r", "Sun$hine #2027"),
        ("BUSINESS_NAME=x\rADMIN_PASSWORD='pa$sword9'\r", "pa$sword9"),
        ("ADMIN_PASSWORD = \"it's a secret\" # the owner's", "it's a secret"),
        ("ADMIN_PASSWORD=it's a secret # the owner's", "it's a secret"),
        (
            "\u{feff}export ADMIN_PASSWORD=back\\slash\r\n\r\n# BUSINESS_NAME=x\r\nPOSTGRES_PASSWORD=a$b",
            "back\\slash",
        ),
        ("ADMIN_PASSWORD='\"quoted\"'", "\"quoted\""),
        ("ADMIN_PASSWORD=“by a word processor”", "by a word processor"),
        ("ADMIN_PASSWORD=of the file\nADMIN_PASSWORD=of its last line", "of its last line"),
    ] {
        let settings = load_with_dotenv(input, &[]).unwrap_or_else(|error| panic!("{input:?}: {error}"));
        assert_eq!(settings.admin.password.unwrap().expose_secret(), intended, "{input:?}");
    }
    let settings =
        load_with_dotenv("CHAT_API_BIND=[::1]:1\nADMIN_API_BIND=[::1]:2", &[("CHAT_API_BIND", "[::1]:3")]);
    let settings = settings.unwrap();
    assert_eq!(
        (settings.chat_api.bind.port(), settings.admin_api.bind.port()),
        (3, 2),
        "the environment wins"
    );
}

#[test]
fn ambiguous_dotenv_value_is_rejected_without_leaking() {
    for input in ["pa$$word99", "\"Sun$hine2027\"", "\"Sun\\$hine2027\"", "hash#tag12", "#hashtag12"] {
        let message = error_message(load_with_dotenv(&format!("# Mine\nADMIN_PASSWORD={input}\n"), &[]));
        assert!(
            message.contains("ADMIN_PASSWORD (.env, line 2)") && message.contains("single quotes"),
            "{message}"
        );
        assert!(
            !message.contains("word99") && !message.contains("hine2027") && !message.contains("hash"),
            "{message}"
        );
    }
    let message = error_message(load_with_dotenv("ADMIN_PASSWORD='secret\n", &[]));
    assert!(
        message.contains(".env (settings file): line 1 is not NAME=value: unterminated quote"),
        "{message}"
    );
    let message = error_message(load_with_dotenv("CHAT_API_BIND=here", &[]));
    assert!(message.contains("CHAT_API_BIND (.env): "), "{message}");
}

#[test]
fn empty_value_is_treated_as_unset() {
    let settings =
        load(&[("TWILIO_ACCOUNT_SID", "\"\""), ("DATABASE_URL", ""), ("PUBLIC_NOTIFIER_URL", " ")]).unwrap();
    assert_eq!(settings.sms.twilio.account_sid, None);
    assert!(settings.database.is_sqlite());
    assert_eq!(settings.public.notifier_url, None);
}

#[test]
fn unrelated_variables_are_ignored() {
    load(&[("DESKBELL_TEST_POSTGRES_URL", "x"), ("PATH", "/bin"), ("TWILIO_REGION", "ie1")]).unwrap();
}

#[test]
fn unknown_key_error_includes_source_and_suggestion() {
    assert_eq!(
        error_message(load(&[("DESKBELL__NOTIFIER__IN_FLIHGT", "3")])),
        "1 configuration error:\n  DESKBELL__NOTIFIER__IN_FLIHGT (environment): unknown setting; did you \
         mean DESKBELL__NOTIFIER__IN_FLIGHT?"
    );
    assert_eq!(
        error_message(load_with_file("[database]\nurll = \"sqlite://x\"\n", &[])),
        "1 configuration error:\n  database.urll (deskbell.toml): unknown setting; did you mean \
         database.url?"
    );
    assert!(
        error_message(load(&[("DESKBELL__ZZZ", "1")]))
            .contains("DESKBELL__ZZZ (environment): unknown setting")
    );
    assert!(
        error_message(load_with_file("[twilio.deeper]\nx = 1\n", &[]))
            .contains("twilio.deeper (deskbell.toml)")
    );
}

#[test]
fn all_invalid_values_are_reported_together() {
    let text = error_message(load_with_file(
        "[outbox]\nlease_ms = \"soon\"\n",
        &[
            ("DESKBELL__NOTIFIER__IN_FLIGHT", "many"),
            ("CHAT_API_BIND", "8080"),
            ("PUBLIC_ADMIN_URL", "desk.example.com"),
            ("ENABLE_SMS_NOTIFICATIONS", "perhaps"),
            ("DESKBELL__TELEMETRY__FORMAT", "xml"),
            ("DESKBELL__HTTP__TRUSTED_PROXIES", "10.0.0.0/33"),
            ("DATABASE_URL", "mysql://root:secret@localhost/x"),
            ("AMQP_URL", "redis://localhost"),
            ("SMS_NOTIFICATION_TYPES", "new_chat,old_chat"),
            ("ALLOWED_ORIGINS", "https://example.com/shop"),
        ],
    ));
    for expected in [
        "outbox.lease_ms (deskbell.toml): ",
        "DESKBELL__NOTIFIER__IN_FLIGHT (environment): ",
        "CHAT_API_BIND (environment): expected an address and a port such as 0.0.0.0:8080, not \"8080\"",
        "PUBLIC_ADMIN_URL (environment): expected a URL such as https://example.com",
        "ENABLE_SMS_NOTIFICATIONS (environment): expected a boolean, not string \"perhaps\"",
        "DESKBELL__TELEMETRY__FORMAT (environment): expected text or json, not \"xml\"",
        "DESKBELL__HTTP__TRUSTED_PROXIES (environment): expected addresses",
        "DATABASE_URL (environment): expected a URL that begins with postgres:// or postgresql:// or sqlite://, not \
         the scheme \"mysql\"",
        "AMQP_URL (environment): expected a URL that begins with amqp:// or amqps:// or memory:, not the scheme \
         \"redis\"",
        "SMS_NOTIFICATION_TYPES (environment): expected one of new_chat",
        "ALLOWED_ORIGINS (environment): expected websites such as https://www.example.com",
        "11 configuration errors:",
    ] {
        assert!(text.contains(expected), "{expected:?} is missing in:\n{text}");
    }
    assert!(!text.contains("secret"), "a password is shown:\n{text}");
}

#[test]
fn out_of_range_values_are_rejected() {
    for (name, value) in [
        ("DESKBELL__NOTIFIER__SEGMENTS_PER_SECOND", "0"),
        ("DESKBELL__DATABASE__POOL_SIZE", "0"),
        ("DESKBELL__NOTIFIER__RETRY_DELAY_MAX_MS", "1"),
        ("DESKBELL__TWILIO__REQUEST_TIMEOUT_MS", "30000"),
        ("DEFAULT_COUNTRY", "usa"),
        ("TIME_ZONE", "EST5EDT4"),
        ("ADMIN_PASSWORD", "short"),
        ("ADMIN_EMAIL", "nobody"),
        ("OWNER_PHONE_NUMBER", "call me"),
        ("MANAGER_PHONE_NUMBERS", "+14155550102,call me"),
        ("MANAGER_PHONE_NUMBERS", "+1415555010234567890"),
        ("TWILIO_PHONE_NUMBER", "+1 (415) 555"),
        ("TWILIO_PHONE_NUMBER", "Miller & Sons Plumbing"),
        ("TWILIO_PHONE_NUMBER", "(415) 555-0100"),
        ("TWILIO_PHONE_NUMBER", "0207183875O"),
        ("PUBLIC_ADMIN_URL", "https://example.com/desk"),
        ("RUST_LOG", "deskbell=loud"),
        ("TWILIO_ACCOUNT_SID", "your_twilio_account_sid"),
    ] {
        let text = error_message(load(&[(name, value)]));
        assert!(text.contains(&format!("{name} (environment): ")), "{name} is not named in:\n{text}");
    }
}

#[test]
fn seed_recipients_are_checked_against_numbering_plans() {
    let recipients = |variables| load(variables).unwrap().notifications.seed_recipients();
    let good =
        recipients(&[("OWNER_PHONE_NUMBER", "(415) 555-2671"), ("MANAGER_PHONE_NUMBERS", "+442071838750")])
            .unwrap();
    assert_eq!(good.owner.unwrap().as_e164(), "+14155552671");
    assert_eq!(good.managers[0].as_e164(), "+442071838750");
    let pasted = recipients(&[("OWNER_PHONE_NUMBER", "\u{202a}(415)\u{a0}555‑2671\u{202c}")]).unwrap();
    assert_eq!(pasted.owner.unwrap().as_e164(), "+14155552671");
    let text = recipients(&[("OWNER_PHONE_NUMBER", "+1234567890")]).unwrap_err().to_string();
    assert!(text.contains("OWNER_PHONE_NUMBER") && !text.contains("1234567890"), "{text}");
    let text = recipients(&[("MANAGER_PHONE_NUMBERS", "+442071838750,+1234567890")]).unwrap_err().to_string();
    assert!(text.contains("MANAGER_PHONE_NUMBERS") && text.contains("item 2 in the list"), "{text}");
}

#[test]
fn all_invalid_settings_are_reported_together() {
    let names = |error: SettingsError| {
        let mut names: Vec<_> = error.problems().iter().map(|problem| problem.name.clone()).collect();
        names.sort();
        names.join(" ")
    };
    let numbers = "OWNER_PHONE_NUMBER=+1234567890\nMANAGER_PHONE_NUMBERS=+1234567890,+1987654321\n";
    let bad_numbers = "MANAGER_PHONE_NUMBERS MANAGER_PHONE_NUMBERS OWNER_PHONE_NUMBER";
    assert_eq!(
        names(load_with_dotenv(numbers, &[]).unwrap().notifications.seed_recipients().unwrap_err()),
        bad_numbers
    );

    let placeholders = [
        ("TWILIO_ACCOUNT_SID", "your_sid"),
        ("TWILIO_AUTH_TOKEN", "your_token"),
        ("TWILIO_PHONE_NUMBER", "+1234567890"),
    ];
    let error = load_with_dotenv(numbers, &placeholders).unwrap_err();
    assert!(error.to_string().contains("leave all TWILIO_ settings empty"), "{error}");
    assert_eq!(names(error), format!("{bad_numbers} TWILIO_ACCOUNT_SID"));

    let incomplete =
        [("TWILIO_ACCOUNT_SID", ACCOUNT), ("TWILIO_API_KEY_SID", API_KEY), ("TWILIO_CALL_NUMBER", "?")];
    assert_eq!(
        names(load(&incomplete).unwrap_err()),
        "TWILIO_API_KEY_SECRET TWILIO_AUTH_TOKEN TWILIO_CALL_NUMBER TWILIO_PHONE_NUMBER"
    );
    assert_eq!(names(load(&[]).unwrap().require_servers().unwrap_err()), "AMQP_URL DATABASE_URL");
}

#[test]
fn incomplete_credentials_report_missing_setting() {
    let token = ("TWILIO_AUTH_TOKEN", "token");
    let account = ("TWILIO_ACCOUNT_SID", ACCOUNT);
    let number = ("TWILIO_PHONE_NUMBER", "+14155550100");
    for (given, missing) in [
        (vec![account, number], "TWILIO_AUTH_TOKEN"),
        (vec![token, number], "TWILIO_ACCOUNT_SID"),
        (vec![account, token], "TWILIO_PHONE_NUMBER"),
        (vec![account, token, number, ("TWILIO_API_KEY_SID", API_KEY)], "TWILIO_API_KEY_SECRET"),
        (vec![account, token, number, ("TWILIO_API_KEY_SECRET", "x")], "TWILIO_API_KEY_SID"),
    ] {
        let text = error_message(load(&given));
        assert!(text.contains(&format!("  {missing} (not set): ")), "{missing} is not named in:\n{text}");
        let mut disabled = given.clone();
        disabled.push(("ENABLE_SMS_NOTIFICATIONS", "false"));
        let SmsProviderSettings::DryRun { reason } = load(&disabled).unwrap().sms_provider().unwrap() else {
            panic!()
        };
        assert_eq!(reason, DryRunReason::Disabled);
    }
}

#[test]
fn messaging_service_takes_precedence_over_number() {
    let settings = load(&[
        ("TWILIO_ACCOUNT_SID", ACCOUNT),
        ("TWILIO_AUTH_TOKEN", "token"),
        ("TWILIO_PHONE_NUMBER", "+14155550100"),
        ("TWILIO_MESSAGING_SERVICE_SID", "MG0123456789abcdef0123456789abcdef"),
    ])
    .unwrap();
    let SmsProviderSettings::Twilio(account) = settings.sms_provider().unwrap() else {
        panic!("expected a Twilio account")
    };
    assert_matches!(account.sender, SmsSender::MessagingService(_));
}

#[test]
fn sender_accepts_common_formats() {
    let sender = |number: &str, country: &str| {
        let settings = load(&[
            ("TWILIO_ACCOUNT_SID", ACCOUNT),
            ("TWILIO_AUTH_TOKEN", "token"),
            ("TWILIO_PHONE_NUMBER", number),
            ("DEFAULT_COUNTRY", country),
        ]);
        let provider = settings.unwrap_or_else(|error| panic!("{number}: {error}")).sms_provider().unwrap();
        let SmsProviderSettings::Twilio(account) = provider else { panic!("expected a Twilio account") };
        account.sender
    };
    for (input, country, number) in [
        ("+1 (415) 555-2671", "", "+14155552671"),
        ("+44 (0)20 7183 8750", "", "+442071838750"),
        ("(415) 555-2671", "US", "+14155552671"),
        ("020 7183 8750", "GB", "+442071838750"),
        ("00442071838750", "DE", "+442071838750"),
        ("22 21 60 00", "NO", "+4722216000"),
        ("22216000", "NO", "+4722216000"),
        ("+15005550006", "", "+15005550006"),
        ("24365", "US", "24365"),
    ] {
        assert_eq!(sender(input, country), SmsSender::PhoneNumber(number.to_owned()), "{input}");
    }
    for name in ["MillerPlumb", "A&B 24-7"] {
        assert_eq!(sender(name, "GB"), SmsSender::SenderId(name.to_owned()));
    }
    let account = [("TWILIO_ACCOUNT_SID", ACCOUNT), ("TWILIO_AUTH_TOKEN", "x")];
    let at = ("PUBLIC_ADMIN_URL", "http://desk.example.com");
    let named = [&account[..], &[at, ("TWILIO_PHONE_NUMBER", "MillerPlumb")]].concat();
    assert!(warning_text(&load(&named).unwrap()).contains("no one can reply"));
}

#[test]
fn call_number_falls_back_to_e164_sender() {
    let with = |sender: &str, own: &str| {
        load(&[
            ("TWILIO_ACCOUNT_SID", ACCOUNT),
            ("TWILIO_AUTH_TOKEN", "token"),
            ("TWILIO_PHONE_NUMBER", sender),
            ("TWILIO_CALL_NUMBER", own),
        ])
    };
    for (sender, own, expected) in [
        ("+14155550100", "", Some("+14155550100")),
        ("+14155550100", "+1 (415) 555-2671", Some("+14155552671")),
        ("MillerPlumb", "+14155552671", Some("+14155552671")),
        ("MillerPlumb", "", None),
        ("24365", "", None),
    ] {
        let SmsProviderSettings::Twilio(account) = with(sender, own).unwrap().sms_provider().unwrap() else {
            panic!("expected a Twilio account")
        };
        assert_eq!(account.call_number.as_deref(), expected, "{sender} and {own}");
    }
    for own in ["24365", "MillerPlumb"] {
        assert!(error_message(with("+14155550100", own)).contains("TWILIO_CALL_NUMBER"), "{own}");
    }
}

#[test]
fn chats_and_the_delivery_log_are_kept_unless_a_period_is_set() {
    let retention = load(&[]).unwrap().retention;
    assert_eq!((retention.conversations_days, retention.deliveries_days), (0, 0));
}

#[test]
fn country_defaults_to_owner_phone_country() {
    let country =
        |variables: &[(&str, &str)]| load(variables).unwrap().notifications.default_country().to_string();
    let owner = ("OWNER_PHONE_NUMBER", "+44 7400 123456");
    assert_eq!(country(&[]), "US");
    assert_eq!(country(&[("OWNER_PHONE_NUMBER", "07400 123456")]), "US");
    assert_eq!(country(&[owner]), "GB");
    assert_eq!(country(&[owner, ("DEFAULT_COUNTRY", "IE")]), "IE");
}

fn warning_text(settings: &Settings) -> String {
    settings.warnings().iter().map(|warning| format!("{warning}\n")).collect()
}

#[test]
fn warns_about_misspelled_settings() {
    for (input, intended) in [
        ("OWNER_PHONE_NUMBR", "OWNER_PHONE_NUMBER"),
        ("owner_phone_number", "OWNER_PHONE_NUMBER"),
        ("MANAGER_PHONE_NUMBER", "MANAGER_PHONE_NUMBERS"),
        ("TWILIO_NUMBER", "TWILIO_PHONE_NUMBER"),
        ("PUBLIC_ADMIN_URI", "PUBLIC_ADMIN_URL"),
        ("DESKBELL_NOTIFIER_IN_FLIGHT", "DESKBELL__NOTIFIER__IN_FLIGHT"),
    ] {
        let settings = load_with_dotenv(&format!("{input}=3#$"), &[]).unwrap();
        let expected = format!("ignoring unknown setting {input} (.env). Did you mean {intended}?\n");
        assert_eq!(warning_text(&settings), expected);
    }
    let others = [
        ("DATABASE_HOST", "db"),
        ("DESKBELL_VERSION", "1"),
        ("RUST_LOG_STYLE", "never"),
        ("POSTGRES_PASSWORD", "x"),
        ("TWILIO_PHONE_NUMBER_SID", "x"),
        ("TWILIO_PHONE_NUMBER", "+14155550100"),
        ("PUBLIC_ADMIN_URI", ""),
    ];
    assert_eq!(warning_text(&load(&others).unwrap()), "");
    let text = error_message(load(&[("TWILIO_ACCOUNT_SID", ACCOUNT), ("TWILIO_AUTH_TOKN", "x")]));
    assert!(text.contains("TWILIO_AUTH_TOKEN (not set): "), "{text}");
    assert!(text.contains("Is TWILIO_AUTH_TOKN (environment) a typo?"), "{text}");
}

#[test]
fn check_rejects_variables_that_would_do_nothing() {
    const RETENTION: &str = "DESKBELL__RETENTION__CONVERSATIONS_DAYS";
    for (name, value, advice) in [
        ("SMS_NOTIFIER_REPLICA", "3", "SMS_NOTIFIER_REPLICAS?"),
        ("NOTIFIER_REPLICAS", "3", "SMS_NOTIFIER_REPLICAS?"),
        ("sms_notifier_replicas", "3", "SMS_NOTIFIER_REPLICAS?"),
        ("HTTPS_PROT", "8443", "HTTPS_PORT?"),
        ("DESKBEL__RETENTION__CONVERSATIONS_DAYS", "30", RETENTION),
        ("DESKBELL_RETENTION_CONVERSATIONS_DAYS", "30", RETENTION),
        ("RETENTION__CONVERSATIONS_DAYS", "30", RETENTION),
        ("ALLOWED_ORIGIN", "https://example.org", "ALLOWED_ORIGINS?"),
        ("CDN_NETWORKS", "10.1.0.0/16,10.2.0.0/16", "with spaces"),
    ] {
        let settings = load(&[("ALLOWED_ORIGINS", "https://example.com"), (name, value)]).unwrap();
        let error = settings.reject_stray_variables().unwrap_err().to_string();
        assert!(error.contains(name) && error.contains(advice), "{error}");
    }

    let others =
        ["HTTP_PROXY", "HTTPS_PROXY", "HOSTNAME", "TMPDIR", "DESKBELL_CONFIG", "COMPOSE_PROFILES", "TZ"];
    let others: Vec<_> = others.iter().chain(COMPOSE_VARIABLES).map(|name| (*name, "1")).collect();
    assert_eq!(load(&others).unwrap().reject_stray_variables(), Ok(()));
}

#[test]
fn warns_about_unreachable_links_when_sms_is_enabled() {
    let account = [
        ("TWILIO_ACCOUNT_SID", ACCOUNT),
        ("TWILIO_AUTH_TOKEN", "x"),
        ("TWILIO_PHONE_NUMBER", "+14155550100"),
    ];
    let warning_text = |extra: &[(&str, &str)]| warning_text(&load(&[&account[..], extra].concat()).unwrap());
    assert!(
        warning_text(&[]).starts_with("links in texts only open on this computer"),
        "{}",
        warning_text(&[])
    );
    let on_lan = warning_text(&[("PUBLIC_ADMIN_URL", "http://192.168.1.20:8081")]);
    assert!(
        on_lan.contains("only open on your local network") && on_lan.contains("PUBLIC_ADMIN_URL"),
        "{on_lan}"
    );
    assert_eq!(warning_text(&[("PUBLIC_ADMIN_URL", "http://desk.example.com")]), "");
    assert_eq!(
        warning_text(&[("TWILIO_API_BASE_URL", "http://localhost:8090")]),
        "",
        "simulated phones can open local links"
    );
    assert_eq!(warning_text(&[("ENABLE_SMS_NOTIFICATIONS", "false")]), "");
}

#[test]
fn warns_about_https_without_trusted_proxy() {
    let https = ("PUBLIC_CHAT_URL", "https://chat.example.com");
    let message = warning_text(&load(&[https]).unwrap());
    assert!(
        message.contains("all customers share one rate limit")
            && message.contains("DESKBELL__HTTP__TRUSTED_PROXIES"),
        "{message}"
    );
    assert_eq!(warning_text(&load(&[https, ("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1")]).unwrap()), "");
}

#[test]
fn separate_services_reject_embedded_database_and_bus() {
    let error = load(&[]).unwrap().require_servers().unwrap_err();
    assert!(error.to_string().contains("DATABASE_URL"));
    let postgres = ("DATABASE_URL", "postgres://deskbell@localhost/deskbell");
    let error = load(&[postgres]).unwrap().require_servers().unwrap_err();
    assert!(error.to_string().contains("AMQP_URL"));
    load(&[postgres, ("AMQP_URL", "amqp://localhost:5672/%2f")]).unwrap().require_servers().unwrap();
}

#[test]
fn debug_output_redacts_secrets() {
    let settings = load(&[
        ("DATABASE_URL", "postgres://user:hunter22@localhost/x"),
        ("AMQP_URL", "amqp://user:hunter22@localhost"),
        ("ADMIN_PASSWORD", "hunter22"),
        ("TWILIO_ACCOUNT_SID", ACCOUNT),
        ("TWILIO_AUTH_TOKEN", "hunter22"),
        ("TWILIO_PHONE_NUMBER", "+14155550100"),
        ("TWILIO_API_KEY_SID", API_KEY),
        ("TWILIO_API_KEY_SECRET", "hunter22"),
    ])
    .unwrap();
    let printed = format!("{settings:?} {:?}", settings.sms_provider().unwrap());
    assert!(!printed.contains("hunter22"), "{printed}");
}

#[test]
fn invalid_toml_error_names_file() {
    assert!(
        error_message(load_with_file("[twilio\n", &[]))
            .contains("deskbell.toml (settings file): not valid TOML")
    );
    let message = error_message(load_with_file("[database]\nurl = \"postgres://u:secret77@host\n", &[]));
    assert!(message.contains("line 2") && !message.contains("secret77"), "{message}");
}

#[test]
fn public_urls_default_to_bind_addresses() {
    let addresses = |variables: &[(&str, &str)]| {
        let public = load(variables).unwrap().public;
        [public.chat_url, public.admin_url].map(String::from)
    };
    assert_eq!(addresses(&[]), ["http://localhost:8080/", "http://localhost:8081/"]);
    let moved = [("CHAT_API_BIND", "[::]:9000"), ("ADMIN_API_BIND", "192.168.1.5:9001")];
    assert_eq!(addresses(&moved), ["http://localhost:9000/", "http://192.168.1.5:9001/"]);
    let named = [moved[1], ("PUBLIC_ADMIN_URL", "https://desk.example.com")];
    assert_eq!(addresses(&named)[1], "https://desk.example.com/");
}

#[test]
fn env_example_loads_and_lists_every_setting() {
    let example = include_str!("../../../.env.example");
    let variables =
        example.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('='));
    Settings::from_sources(None, variables.map(|(name, value)| (name.to_owned(), value.to_owned()))).unwrap();
    let named: Vec<&str> = example
        .lines()
        .filter_map(|line| line.trim_start_matches("# ").split_once('='))
        .map(|(name, _)| name)
        .collect();
    for key in deskbell_runtime::settings::keys() {
        let name = deskbell_runtime::settings::environment_name(&key);
        assert!(named.contains(&&*name), "{name} is not in .env.example");
    }
}

#[test]
fn empty_dotenv_assignment_keeps_earlier_value() {
    for empty in ["ADMIN_EMAIL=", "ADMIN_EMAIL = \"\"\r"] {
        let settings = load_with_dotenv(&format!("ADMIN_EMAIL=olga@example.com\n{empty}\n"), &[]).unwrap();
        assert_eq!(settings.admin.email.as_deref(), Some("olga@example.com"), "{empty}");
    }
}

#[test]
fn emptied_manager_list_differs_from_an_absent_one() {
    for (dotenv, is_emptied) in [
        ("MANAGER_PHONE_NUMBERS=\n", true),
        ("MANAGER_PHONE_NUMBERS = \"\"\r\n", true),
        ("export MANAGER_PHONE_NUMBERS= # no one\n", true),
        ("# MANAGER_PHONE_NUMBERS=\n", false),
        ("MANAGER_PHONE_NUMBERS=+14155550123\nMANAGER_PHONE_NUMBERS=\n", false),
    ] {
        let settings = load_with_dotenv(dotenv, &[]).unwrap();
        assert_eq!(settings.notifications.is_manager_list_emptied(), is_emptied, "{dotenv}");
    }
}

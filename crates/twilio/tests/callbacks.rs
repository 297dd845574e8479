//! Callbacks are parsed leniently and never log a phone number.

use deskbell_twilio::MessageStatus;
use deskbell_twilio::callback::{CallbackError, InboundMessage, OptOutType, StatusCallback, parse_form};

#[test]
fn status_callback_ignores_unknown_fields() {
    let form = parse_form(
        b"AccountSid=AC1&From=%2B15005550006&MessageSid=SM1&MessageStatus=undelivered&SmsSid=SM1&To=%2B15558675310\
          &ErrorCode=30003&RawDlrDoneDate=2611230946&SomeFutureField=x+y%26z%3D1",
    );
    let callback = StatusCallback::parse(&form).unwrap();
    assert_eq!(callback.message_sid, "SM1");
    assert_eq!(callback.status, MessageStatus::Undelivered);
    assert_eq!(callback.error_code, Some(30003));
    assert_eq!(callback.to.as_deref(), Some("+15558675310"));
    assert_eq!(callback.from.as_deref(), Some("+15005550006"));
    assert_eq!(callback.raw_dlr_done_date.as_deref(), Some("2611230946"));
    assert!(!format!("{callback:?}").contains("5558675310"));
}

#[test]
fn status_callback_requires_sid_and_status() {
    let parse = |form: &[u8]| StatusCallback::parse(&parse_form(form));
    assert_eq!(parse(b"MessageStatus=sent"), Err(CallbackError { field: "MessageSid" }));
    assert_eq!(parse(b"MessageSid=SM1"), Err(CallbackError { field: "MessageStatus" }));
    assert_eq!(parse(b"MessageSid=&SmsSid=SM2&SmsStatus=sent").unwrap().message_sid, "SM2");
    assert_eq!(parse(b"MessageSid=SM1&MessageStatus=sent&ErrorCode=").unwrap().error_code, None);
    assert_eq!(parse(b"MessageSid=SM1&MessageStatus=sent&ErrorCode=many").unwrap().error_code, None);
    let unknown = parse(b"MessageSid=SM1&MessageStatus=teleported").unwrap();
    assert_eq!(unknown.status, MessageStatus::Other("teleported".to_owned()));
    assert!(parse(b"\xff\xfe=%zz&&==").is_err());
}

#[test]
fn statuses_round_trip() {
    for name in [
        "queued",
        "sending",
        "sent",
        "failed",
        "delivered",
        "undelivered",
        "receiving",
        "received",
        "accepted",
        "scheduled",
        "read",
        "partially_delivered",
        "canceled",
    ] {
        let status = MessageStatus::from(name);
        assert!(!matches!(status, MessageStatus::Other(_)), "{name}");
        assert_eq!(status.as_str(), name);
    }
}

#[test]
fn inbound_body_is_preserved() {
    let form = parse_form(
        b"MessageSid=SM2&From=%2B15558675310&To=%2B15005550006&Body=+Hi%0A%F0%9F%98%80+&NumMedia=2&MediaUrl0=https%3A%2F%2Fa%2F1\
          &MediaContentType0=image%2Fpng",
    );
    let message = InboundMessage::parse(&form).unwrap();
    assert_eq!(message.body, " Hi\n😀 ");
    assert_eq!(message.media, [("https://a/1".to_owned(), "image/png".to_owned())]);
    assert_eq!(message.opt_out_keyword(), None);
    assert!(!format!("{message:?}").contains("555"));
    assert_eq!(InboundMessage::parse(&form[..1]), Err(CallbackError { field: "From" }));
}

#[test]
fn opt_out_keyword_must_be_whole_message() {
    let keyword = |body: &str| {
        let form = format!("MessageSid=SM2&From=%2B1&To=%2B2&Body={body}");
        InboundMessage::parse(&parse_form(form.as_bytes())).unwrap().opt_out_keyword()
    };
    assert_eq!(keyword("stop"), Some(OptOutType::Stop));
    assert_eq!(keyword("+Revoke%0A"), Some(OptOutType::Stop));
    assert_eq!(keyword("UNSTOP"), Some(OptOutType::Start));
    assert_eq!(keyword("info"), Some(OptOutType::Help));
    assert_eq!(keyword("stop+it"), None);
    assert_eq!(keyword("anything&OptOutType=STOP"), Some(OptOutType::Stop));
}

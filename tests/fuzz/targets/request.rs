//! HTTP headers and Twilio's webhooks.
#![no_main]

use std::hint::black_box;

use actix_web::FromRequest as _;
use actix_web::http::header::{HeaderMap, HeaderValue};
use actix_web::test::TestRequest;
use deskbell_fuzz::stretch;
use deskbell_http::{ClientIp, Origins, RequestTrace, TrustedProxies};
use deskbell_runtime::settings::{ForwardedHeader, HttpSettings};
use deskbell_twilio::callback::{CallCallback, InboundMessage, IncomingCall, StatusCallback, parse_form};

libfuzzer_sys::fuzz_target!(|input: &[u8]| read(input));

fn read(input: &[u8]) {
    let input = stretch(input, 65_536);
    let params = parse_form(&input);
    black_box(StatusCallback::parse(&params).ok());
    black_box(CallCallback::parse(&params).ok());
    black_box(IncomingCall::parse(&params).ok());
    black_box(InboundMessage::parse(&params).ok());

    let Ok(header) = HeaderValue::from_bytes(&input) else { return };
    black_box(
        Origins::new(&["https://*.a.example".to_owned()])
            .allow(&header, Some(&HeaderValue::from_static("b.example"))),
    );
    for forwarded_header in [ForwardedHeader::Forwarded, ForwardedHeader::XForwardedFor] {
        let settings = HttpSettings {
            trusted_proxies: vec!["127.0.0.0/8".parse().expect("the network is valid")],
            forwarded_header,
            body_limit_bytes: 0,
            request_timeout_ms: 0,
            keep_alive_ms: 0,
            max_connections: 0,
            backlog: 0,
        };
        let mut request = TestRequest::default().app_data(TrustedProxies::new(&settings));
        for name in ["forwarded", "x-forwarded-for", "traceparent"] {
            request = request.insert_header((name, header.clone()));
        }
        let mut request = request.to_srv_request();
        black_box(ClientIp::extract(request.request()).into_inner().ok());
        black_box(RequestTrace::extract(request.request()).into_inner().ok());
        // Actix never frees a test request.
        *request.headers_mut() = HeaderMap::new();
    }
}

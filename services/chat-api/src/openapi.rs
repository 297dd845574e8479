use std::collections::BTreeMap;

use deskbell_http::{PROBLEM_JSON, ProblemBody};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{ContentBuilder, Ref, RefOr, Response, ResponseBuilder};
use utoipa::{IntoResponses, Modify, OpenApi};

use crate::live::frames::{ClientFrame, ServerFrame};
use crate::routes::Operations;

pub fn document() -> utoipa::openapi::OpenApi {
    Document::openapi().merge_from(Operations::openapi())
}

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Deskbell chat API",
        description = "What a website's chat window talks to. Errors are `application/problem+json` (RFC 9457) with a \
                       stable `code`.",
    ),
    components(schemas(ProblemBody, ClientFrame, ServerFrame)),
    tags(
        (name = "conversations", description = "A visitor's conversation with the company"),
        (name = "widget", description = "What the chat window needs to know of the company"),
    ),
    modifiers(&VisitorTokenScheme),
)]
struct Document;

struct VisitorTokenScheme;

impl Modify for VisitorTokenScheme {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let scheme = HttpBuilder::new()
            .scheme(HttpAuthScheme::Bearer)
            .description(Some("Send the conversation's `visitor_token` as `Authorization: Bearer …`."))
            .build();
        let components = document.components.get_or_insert_default();
        components.add_security_scheme("visitor_token", SecurityScheme::Http(scheme));
    }
}

pub(crate) struct MessageProblems;

impl IntoResponses for MessageProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[
            ("400", "`invalid_json`, `broken_body`: the body is not JSON in UTF-8"),
            ("409", "`client_message_id_conflict`: the id was used for another text or by another visitor"),
            ("413", "`body_too_large`: more bytes than any message needs"),
            ("415", "`unsupported_media_type`: not `application/json`, or compressed"),
            ("422", "`invalid_body`: `errors` names the fields"),
            ("429", "`too_many_requests`: come again after `Retry-After` seconds"),
            (
                "503",
                "`storage_unavailable`, `overloaded`: not stored as far as is known; send it again with the same ids",
            ),
        ])
    }
}

pub(crate) struct FileProblems;

impl IntoResponses for FileProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[
            (
                "400",
                "`broken_body`: it ended early, stood still for 30 seconds, or came at less than 8 kbit/s",
            ),
            ("401", "`unauthorized`: no well-formed visitor token"),
            (
                "403",
                "`files_off`, `origin_not_allowed`: the company takes no files, or none from this website",
            ),
            ("404", "`conversation_not_found`, `file_not_found`: no message of the visitor has announced it"),
            (
                "409",
                "`chat_files_full`: the conversation has 200 files or 100 MB, or the network has reached its daily quota",
            ),
            ("413", "`body_too_large`, `too_many_pixels`: over 25 MB, or too large to decode"),
            ("415", "`unreadable_file`, `heic_unreadable`: not what was announced, or damaged"),
            ("429", "`too_many_requests`: come again after `Retry-After` seconds"),
            (
                "503",
                "`files_full`: there is no room. `overloaded`, `storage_unavailable`: send it again after `Retry-After` seconds",
            ),
        ])
    }
}

pub(crate) struct VisitorProblems;

impl IntoResponses for VisitorProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[
            ("401", "`unauthorized`: no well-formed visitor token"),
            ("404", "`conversation_not_found`: no conversation with this id and token"),
        ])
    }
}

pub(crate) struct QueryProblems;

impl IntoResponses for QueryProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[
            ("400", "`invalid_query`: `errors` names the parameters"),
            ("429", "`too_many_requests`: come again after `Retry-After` seconds"),
            ("503", "`storage_unavailable`: come again after `Retry-After` seconds"),
        ])
    }
}

pub(crate) struct StorageProblem;

impl IntoResponses for StorageProblem {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[("503", "`storage_unavailable`: come again after `Retry-After` seconds")])
    }
}

pub(crate) struct LinkProblem;

impl IntoResponses for LinkProblem {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[("404", "`link_not_found`: too old, cut off, or withdrawn")])
    }
}

pub(crate) struct ContactProblems;

impl IntoResponses for ContactProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        with_conflict(
            "`too_many_corrections`: number and address were replaced three times, or the number has texted",
        )
    }
}

pub(crate) struct RatingProblems;

impl IntoResponses for RatingProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        with_conflict(
            "`not_asked`: there is no such question. `too_many_corrections`: it was given four times",
        )
    }
}

pub(crate) struct TranscriptProblems;

impl IntoResponses for TranscriptProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        with_conflict(
            "`not_offered`: it is off, or nobody has answered yet. `too_many_transcripts`: one an hour for a conversation, \
             three a day to an address, a hundred a day in all",
        )
    }
}

/// Those of a message, with another meaning of 409.
fn with_conflict(meaning: &str) -> BTreeMap<String, RefOr<Response>> {
    MessageProblems::responses().into_iter().chain(problems(&[("409", meaning)])).collect()
}

pub(crate) struct HandshakeProblems;

impl IntoResponses for HandshakeProblems {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[
            ("400", "`bad_handshake`: no proper WebSocket handshake (RFC 6455)"),
            ("426", "`websocket_required`: the request asks for no WebSocket"),
            ("429", "`too_many_requests`: come again after `Retry-After` seconds"),
        ])
    }
}

pub(crate) struct OriginProblem;

impl IntoResponses for OriginProblem {
    fn responses() -> BTreeMap<String, RefOr<Response>> {
        problems(&[("403", "`origin_not_allowed`: this website may not use the chat")])
    }
}

fn problems(described: &[(&str, &str)]) -> BTreeMap<String, RefOr<Response>> {
    described
        .iter()
        .map(|(status, description)| {
            let content = ContentBuilder::new().schema(Some(Ref::from_schema_name("Problem"))).build();
            let response = ResponseBuilder::new().description(*description).content(PROBLEM_JSON, content);
            ((*status).to_owned(), RefOr::T(response.build()))
        })
        .collect()
}

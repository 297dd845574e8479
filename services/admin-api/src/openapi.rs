//! Generates the OpenAPI document. Tags and access levels are copied from the route table.

use actix_web::http::Method;
use deskbell_domain::openapi::{describe_enums, describe_values};
use deskbell_http::ProblemBody;
use serde_json::{Value, json};
use utoipa::openapi::extensions::ExtensionsBuilder;
use utoipa::openapi::path::{Operation, PathItem};
use utoipa::openapi::security::{
    ApiKey, ApiKeyValue, HttpAuthScheme, HttpBuilder, SecurityRequirement, SecurityScheme,
};
use utoipa::openapi::{Content, Ref, RefOr, Response, ResponseBuilder, Tag};
use utoipa::{OpenApi, openapi};

use crate::access::Access;
use crate::integration_jobs::WebhookPayload;
use crate::live::frames::{ClientFrame, ServerFrame};
use crate::routes::{Operations, Section, sections};

const SCHEME: &str = "session";
const TOKEN_SCHEME: &str = "token";

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Deskbell admin API",
        description = "Use the admin API to reply to chats, manage recipients and settings, and read \
                       logs.\n\n\
                       **Authentication.** Create a token with `deskbell admin token create NAME`, or in \
                       the admin panel under Settings > Integrations > API tokens. Send it with each request as \
                       `Authorization: Bearer deskbell_...`. A token has the agent or admin role and acts \
                       on behalf of the user who created it. Keep it on your server. Browsers can call \
                       this API only from the admin panel.\n\n\
                       **Sessions.** The operations that manage users, logins, tokens, and webhooks need \
                       the session cookie from `POST /api/v1/session` instead of a token. They're marked \
                       `x-internal` in the OpenAPI document, and the reference page leaves them out.\n\n\
                       **Errors.** Errors use the `application/problem+json` format (RFC 9457) and \
                       include a stable `code`. If you get a 429 response, wait for the number of seconds \
                       in the `Retry-After` header.\n\n\
                       **Webhooks.** See the `WebhookPayload` schema for the payload format."
    ),
    components(schemas(ProblemBody, ClientFrame, ServerFrame, WebhookPayload))
)]
struct Document;

pub fn document() -> openapi::OpenApi {
    let mut document = Document::openapi().merge_from(Operations::openapi());
    document
        .info
        .description
        .get_or_insert_default()
        .push_str(concat!("\n\n", include_str!("error_codes.md")));

    let cookie = ApiKey::Cookie(ApiKeyValue::with_description(
        "__Host-deskbell",
        "The session cookie set by `POST /api/v1/session`. Named `deskbell` when served over plain HTTP.",
    ));
    let token = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).description(Some(
        "Create a token with `deskbell admin token create NAME`, or in the admin panel under Settings > \
         Integrations > API tokens. Send it as `Authorization: Bearer deskbell_...`.",
    ));
    let components = document.components.get_or_insert_default();
    components.add_security_scheme(SCHEME, SecurityScheme::ApiKey(cookie));
    components.add_security_scheme(TOKEN_SCHEME, SecurityScheme::Http(token.build()));

    describe_enums(components);
    describe_values::<crate::endpoints::invitations::show::InvitationPurpose>(components);
    describe_values::<crate::endpoints::operations::run_doctor::CheckStatus>(components);
    describe_values::<crate::endpoints::routing::preview_response::PreviewChannel>(components);
    describe_values::<crate::view::delivery::AddresseeRole>(components);
    describe_values::<crate::view::delivery::display_status::DeliveryStep>(components);
    describe_values::<crate::view::health_item::HealthComponent>(components);
    describe_values::<crate::view::health_item::HealthStatus>(components);
    describe_values::<crate::view::offline_reply::OfflineReplyState>(components);
    describe_values::<crate::view::webhook::WebhookDeliveryState>(components);

    let sections = sections();
    document.tags = Some(sections.iter().map(tag).collect());
    document.extensions = Some(ExtensionsBuilder::new().add("x-tagGroups", tag_groups(&sections)).build());
    for section in &sections {
        for endpoint in &section.endpoints {
            let path = document.paths.paths.get_mut(&endpoint.path);
            let operation = path.and_then(|path| operation(path, &endpoint.method));
            let operation = operation.expect("the routes and the operations come from one table");
            operation.tags = Some(vec![section.tag.to_owned()]);
            describe_access(operation, endpoint.access);
        }
    }

    document
}

fn operation<'a>(item: &'a mut PathItem, method: &Method) -> Option<&'a mut Operation> {
    match method.as_str() {
        "GET" => item.get.as_mut(),
        "POST" => item.post.as_mut(),
        "PUT" => item.put.as_mut(),
        "PATCH" => item.patch.as_mut(),
        _ => item.delete.as_mut(),
    }
}

fn tag(section: &Section) -> Tag {
    let extensions = ExtensionsBuilder::new().add("x-displayName", section.heading).build();
    Tag::builder().name(section.tag).extensions(Some(extensions)).build()
}

/// Splits the sections into what an API token can call, and what the reference page hides.
fn tag_groups(sections: &[Section]) -> Value {
    let accepts_tokens = |section: &&Section| {
        section.endpoints.iter().any(|endpoint| matches!(endpoint.access, Access::User | Access::Admin))
    };
    let (for_tokens, for_panel): (Vec<_>, Vec<_>) = sections.iter().partition(accepts_tokens);

    let tags = |sections: Vec<&Section>| Vec::from_iter(sections.iter().map(|section| section.tag));
    json!([
        { "name": "With an API token", "tags": tags(for_tokens) },
        { "name": "Admin panel only", "tags": tags(for_panel), "x-internal": true },
    ])
}

fn describe_access(operation: &mut Operation, access: Access) {
    let (audience, schemes): (_, &[_]) = match access {
        Access::Anyone => ("Open to anyone. No authentication required.", &[]),
        Access::User => ("For agents and admins.", &[SCHEME, TOKEN_SCHEME]),
        Access::Admin => ("For admins.", &[SCHEME, TOKEN_SCHEME]),
        Access::UserSession => ("For agents and admins. API tokens aren't accepted.", &[SCHEME]),
        Access::AdminSession => ("For admins. API tokens aren't accepted.", &[SCHEME]),
        Access::Link => ("Requires a chat link.", &[SCHEME]),
    };

    let intro = operation.description.take().map_or_default(|text| format!("{text}\n\n"));
    operation.description = Some(format!("{intro}{audience}"));

    if access != Access::Anyone {
        operation.security = Some(
            schemes.iter().map(|scheme| SecurityRequirement::new::<_, _, String>(*scheme, [])).collect(),
        );
    }

    // The reference page hides these.
    if schemes == [SCHEME] {
        operation.extensions.get_or_insert_default().insert("x-internal".to_owned(), true.into());
    }

    operation.responses.responses.insert("default".to_owned(), RefOr::T(problem_response()));
}

fn problem_response() -> Response {
    ResponseBuilder::new()
        .description("The request failed. See `code` for the reason.")
        .content(deskbell_http::PROBLEM_JSON, Content::new(Some(Ref::from_schema_name("Problem"))))
        .build()
}

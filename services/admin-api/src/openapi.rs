//! Generates the OpenAPI document. Access levels are copied from the route table.

use actix_web::http::Method;
use deskbell_domain::openapi::{describe_enums, describe_values};
use deskbell_http::ProblemBody;
use utoipa::openapi::extensions::ExtensionsBuilder;
use utoipa::openapi::path::{Operation, PathItem};
use utoipa::openapi::security::{
    ApiKey, ApiKeyValue, HttpAuthScheme, HttpBuilder, SecurityRequirement, SecurityScheme,
};
use utoipa::openapi::{Content, Deprecated, Ref, RefOr, Response, ResponseBuilder, Tag};
use utoipa::{OpenApi, openapi};

use crate::access::Access;
use crate::integration_jobs::WebhookPayload;
use crate::live::frames::{ClientFrame, ServerFrame};
use crate::routes::{Operations, alias, endpoints};

const SCHEME: &str = "session";
const TOKEN_SCHEME: &str = "token";

/// Each tag and its heading, in display order. Generated clients use the tags, so only headings can change.
const TAGS: [(&str, &str); 11] = [
    ("conversations", "Chats"),
    ("notifications", "Notifications and routing"),
    ("site", "Chat widget"),
    ("numbers", "Reports"),
    ("connections", "Integrations"),
    ("export", "Export"),
    ("users", "Team"),
    ("me", "My account"),
    ("session", "Login"),
    ("operations", "Health and audit log"),
    ("setup", "Setup"),
];

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Deskbell admin API",
        description = "Use the admin API to reply to chats, manage recipients and settings, and read \
                       logs.\n\n\
                       **Authentication.** Create a token in the admin panel under Settings > \
                       Integrations > API tokens, and send it with each request as \
                       `Authorization: Bearer deskbell_...`. A token has the agent or admin role and acts \
                       on behalf of the user who created it. Keep it on your server. Browsers can call \
                       this API only from the admin panel.\n\n\
                       **Sessions.** Some endpoints, such as those that manage users, logins, tokens, and \
                       webhooks, don't accept API tokens. To use them, log in with `POST /api/v1/session` \
                       and send the session cookie it sets. Each endpoint's description says who can call \
                       it.\n\n\
                       **Errors.** Errors use the `application/problem+json` format (RFC 9457) and \
                       include a stable `code`. If you get a 429 response, wait for the number of seconds \
                       in the `Retry-After` header.\n\n\
                       **Webhooks.** See the `Webhook` schema for the payload format."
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
    document.tags = Some(TAGS.map(|(name, heading)| tag(name, heading)).into());

    let cookie = ApiKey::Cookie(ApiKeyValue::with_description(
        "__Host-deskbell",
        "The session cookie set by `POST /api/v1/session`. Named `deskbell` when served over plain HTTP.",
    ));
    let token = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).description(Some(
        "Create a token in the admin panel under Settings > Integrations > API tokens. Send it as \
         `Authorization: Bearer deskbell_...`.",
    ));
    let components = document.components.get_or_insert_default();
    components.add_security_scheme(SCHEME, SecurityScheme::ApiKey(cookie));
    components.add_security_scheme(TOKEN_SCHEME, SecurityScheme::Http(token.build()));

    describe_enums(components);
    describe_values::<crate::endpoints::invitations::show::InvitationPurpose>(components);
    describe_values::<crate::endpoints::operations::run_doctor::CheckStatus>(components);
    describe_values::<crate::endpoints::routing::preview_response::PreviewChannel>(components);
    describe_values::<crate::view::delivery::AddresseeRole>(components);
    describe_values::<crate::view::delivery::display_status::Step>(components);
    describe_values::<crate::view::health_item::Component>(components);
    describe_values::<crate::view::health_item::HealthStatus>(components);
    describe_values::<crate::view::offline_reply::OfflineReplyState>(components);
    describe_values::<crate::view::webhook::OutboundJobState>(components);

    let paths = &mut document.paths.paths;
    for endpoint in endpoints() {
        let Some(item) = paths.get_mut(&endpoint.path) else { continue };
        if let Some(operation) = operation(item, &endpoint.method) {
            describe_access(operation, endpoint.access);
        }
    }

    let aliases: Vec<_> = paths
        .iter()
        .filter_map(|(path, item)| Some((alias(path)?, deprecated(item.clone(), path))))
        .collect();
    paths.extend(aliases);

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

/// The operation IDs stay with the current path, so generated clients keep their function names.
fn deprecated(mut item: PathItem, current_path: &str) -> PathItem {
    let operations = [&mut item.get, &mut item.post, &mut item.put, &mut item.patch, &mut item.delete];
    for operation in operations.into_iter().flatten() {
        operation.deprecated = Some(Deprecated::True);
        operation.operation_id = operation.operation_id.take().map(|id| format!("{id}_deprecated"));
        operation.description = Some(format!("An alias of `{current_path}`."));
        // The viewer leaves these out.
        operation.extensions = Some(ExtensionsBuilder::new().add("x-internal", true).build());
    }
    item
}

fn tag(name: &str, heading: &str) -> Tag {
    let extensions = ExtensionsBuilder::new().add("x-displayName", heading).build();
    Tag::builder().name(name).extensions(Some(extensions)).build()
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

    let intro = operation.description.take().map(|text| format!("{text}\n\n")).unwrap_or_default();
    operation.description = Some(format!("{intro}{audience}"));

    if access != Access::Anyone {
        operation.security = Some(
            schemes.iter().map(|scheme| SecurityRequirement::new::<_, _, String>(*scheme, [])).collect(),
        );
    }

    operation.responses.responses.insert("default".to_owned(), RefOr::T(problem_response()));
}

fn problem_response() -> Response {
    ResponseBuilder::new()
        .description("The request failed. See `code` for the reason.")
        .content(deskbell_http::PROBLEM_JSON, Content::new(Some(Ref::from_schema_name("Problem"))))
        .build()
}

//! Every route of the service.

use actix_web::Scope;
use actix_web::web::{Data, ServiceConfig, get, head, resource, scope};
use deskbell_http::{Origins, Probes, StrictTransport};

use crate::chat_page::{self, BasePath};
use crate::endpoints::{
    change_contact, decline_link, follow_conversation, list_messages, open_link, send_message, show_contact,
    show_widget, start_conversation,
};
use crate::state::AppState;
use crate::web_files;

const API: &str = "/api/v1";

deskbell_http::documented_routes! {
    start_conversation,
    list_messages,
    send_message,
    follow_conversation,
    show_contact,
    change_contact,
    open_link,
    decline_link,
    show_widget,
}

/// What the routes need; cloned for each worker.
#[derive(Clone)]
pub(crate) struct Routes {
    pub(crate) state: Data<AppState>,
    pub(crate) probes: Probes,
    pub(crate) origins: Origins,
    pub(crate) strict_transport: StrictTransport,
    /// Whether there is a demo page.
    pub(crate) demo: bool,
    pub(crate) base_path: BasePath,
}

impl Routes {
    pub(crate) fn configure(&self, config: &mut ServiceConfig) {
        self.probes.configure(config);
        config
            .service(
                resource("/widget.js").route(get().to(web_files::loader)).route(head().to(web_files::loader)),
            )
            .service(
                resource("/widget/{file}").route(get().to(web_files::part)).route(head().to(web_files::part)),
            );
        let page = resource(["/chat", "/chat/", "/c/{token:.*}"]).app_data(Data::new(self.base_path.clone()));
        config.service(page.route(get().to(chat_page::handle)).route(head().to(chat_page::handle)));
        config.service(
            resource("/chat/{file}").route(get().to(web_files::of_page)).route(head().to(web_files::of_page)),
        );
        if self.demo {
            for path in ["/demo", "/demo/{file}"] {
                config.service(
                    resource(path).route(get().to(web_files::of_page)).route(head().to(web_files::of_page)),
                );
            }
        }
        let api = scope(API).wrap(self.origins.cors()).wrap(self.origins.clone());
        let api = deskbell_http::resources(&Operations::routes(), API).into_iter().fold(api, Scope::service);
        config.app_data(self.state.clone()).app_data(self.strict_transport.clone()).service(api);
    }
}

//! Serves the static files that `deskbell_embed` compiles in, with precompressed variants and ETags.

use std::fmt::Display;

use actix_web::body::MessageBody;
use actix_web::http::header::{self, AcceptEncoding, ContentEncoding, Encoding, EntityTag, Header as _};
use actix_web::{HttpRequest, HttpResponse, ResponseError as _};

use crate::Problem;
use crate::conditional_get::client_has;

#[derive(Debug)]
pub struct WebFiles {
    /// `false` if these are placeholders.
    pub is_built: bool,
    pub files: &'static [WebFile],
}

#[derive(Debug)]
pub struct WebFile<Body = &'static [u8], Tag = &'static str> {
    /// From the folder's root, beginning with `/`.
    pub path: &'static str,
    pub media_type: &'static str,
    /// A content hash for the ETag.
    pub tag: Tag,
    pub plain: Body,
    pub brotli: Option<Body>,
    pub gzip: Option<Body>,
}

impl WebFiles {
    pub fn find(&self, path: &str) -> Option<&WebFile> {
        self.files.iter().find(|file| file.path == path)
    }

    /// Returns 404 for an unknown path.
    pub fn respond(&self, request: &HttpRequest, path: &str, cache_control: &'static str) -> HttpResponse {
        match self.find(path) {
            Some(file) => file.respond(request, cache_control),
            None => Problem::not_found("no resource exists at this URL").error_response(),
        }
    }
}

impl<Body: MessageBody + Clone + 'static, Tag: Display> WebFile<Body, Tag> {
    pub fn respond(&self, request: &HttpRequest, cache_control: &'static str) -> HttpResponse {
        let (coding, content) = self.negotiate_encoding(request);
        let tag = EntityTag::new_strong(format!("{}-{}", self.tag, coding.as_str()));
        let is_not_modified = client_has(request, &tag);

        let mut response = if is_not_modified { HttpResponse::NotModified() } else { HttpResponse::Ok() };
        response
            .insert_header((header::ETAG, tag.to_string()))
            .insert_header((header::VARY, "accept-encoding"))
            .insert_header((header::CACHE_CONTROL, cache_control));
        if is_not_modified {
            return response.finish();
        }

        if coding != ContentEncoding::Identity {
            response.insert_header((header::CONTENT_ENCODING, coding.as_str()));
        }
        response.content_type(self.media_type).body(content.clone())
    }

    /// The smallest encoding that the client accepts.
    fn negotiate_encoding(&self, request: &HttpRequest) -> (ContentEncoding, &Body) {
        let variants = [
            (ContentEncoding::Brotli, self.brotli.as_ref()),
            (ContentEncoding::Gzip, self.gzip.as_ref()),
            (ContentEncoding::Identity, Some(&self.plain)),
        ];

        let accepted = AcceptEncoding::parse(request).ok();
        let is_accepted = |coding: ContentEncoding| {
            let coding = Encoding::Known(coding);
            accepted.as_ref().and_then(|accepted| accepted.negotiate([&coding].into_iter()))
                == Some(coding.clone())
        };

        variants
            .into_iter()
            .filter(|(coding, _)| *coding == ContentEncoding::Identity || is_accepted(*coding))
            .find_map(|(coding, content)| Some((coding, content?)))
            .unwrap_or((ContentEncoding::Identity, &self.plain))
    }
}

use actix_web::guard::{self, Guard};

/// Matches GET and HEAD. Load balancers and monitors send HEAD, which is GET without the body (RFC 9110
/// §9.3.2).
pub fn get_or_head() -> impl Guard {
    guard::Any(guard::Get()).or(guard::Head())
}

//! Finds the variables that `deskbell check-settings` rejects although Deskbell could start with them: those that were
//! meant as a setting, or for docker-compose.yml, but do nothing.

use super::env_names;

/// What docker-compose.yml reads from `.env` besides settings.
pub const COMPOSE_VARIABLES: &[&str] = &[
    "ADMIN_API_REPLICAS",
    "CADDY_IMAGE",
    "CDN_NETWORKS",
    "CHAT_API_REPLICAS",
    "COMPOSE_ENV_FILES",
    "DESKBELL_VERSION",
    "EDGE_SUBNET",
    "EDGE_SUBNET_IPV6",
    "HTTPS_PORT",
    "HTTP_PORT",
    "POSTGRES_ADMIN_API_PASSWORD",
    "POSTGRES_CHAT_API_PASSWORD",
    "POSTGRES_IMAGE",
    "POSTGRES_PASSWORD",
    "POSTGRES_SMS_NOTIFIER_PASSWORD",
    "PROMETHEUS_IMAGE",
    "PROMETHEUS_PORT",
    "RABBITMQ_ADMIN_API_PASSWORD",
    "RABBITMQ_CHAT_API_PASSWORD",
    "RABBITMQ_IMAGE",
    "RABBITMQ_SMS_NOTIFIER_PASSWORD",
    "RUST_IMAGE",
    "SMS_NOTIFIER_REPLICAS",
    "TWILIO_SIM_PORT",
];

/// Chosen so that NOTIFIER_REPLICAS counts as a misspelling and HTTP_PROXY does not.
const SIMILARITY_MIN: f64 = 0.78;

/// The problem with a variable that isn't a setting, if it has one.
pub(super) fn problem(name: &str, value: &str, keys: &[String]) -> Option<String> {
    if name == "CDN_NETWORKS" && value.contains(',') {
        return Some("separate the networks with spaces instead of commas".to_owned());
    }
    let is_in_a_url = COMPOSE_VARIABLES.contains(&name) && name.ends_with("_PASSWORD");
    if is_in_a_url && value.contains(['@', '/', '?', '#', '%', ' ']) {
        return Some("use only letters and digits, because this password goes in a URL".to_owned());
    }
    if COMPOSE_VARIABLES.contains(&name) || value.is_empty() {
        return None;
    }

    let intended = closest_name(name, keys).or_else(|| {
        let key = env_names::suggest_key(name, keys)?;
        Some(env_names::environment_name(&key).into_owned())
    })?;
    Some(format!("unknown setting; did you mean {intended}? If not, remove it"))
}

fn closest_name(name: &str, keys: &[String]) -> Option<String> {
    let name = name.to_uppercase();
    let long_names = keys.iter().map(|key| env_names::long_name(key));
    let known = COMPOSE_VARIABLES.iter().map(|known| (*known).to_owned()).chain(long_names);

    // People also leave out the prefix.
    let prefixed = format!("{}{name}", env_names::PREFIX);
    let similarity = |known: &str| {
        if known == prefixed && name.contains("__") {
            1.0
        } else {
            strsim::normalized_damerau_levenshtein(known, &name)
        }
    };
    known
        .map(|known| (similarity(&known), known))
        .max_by(|(a, _), (b, _)| a.total_cmp(b))
        .filter(|(similarity, _)| *similarity >= SIMILARITY_MIN)
        .map(|(_, known)| known)
}

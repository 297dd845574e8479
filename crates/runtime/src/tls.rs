/// Installs `ring` as the process's rustls provider. Idempotent.
pub fn install_provider() {
    // Fails only if a provider is already installed.
    let _already_installed = rustls::crypto::ring::default_provider().install_default();
}

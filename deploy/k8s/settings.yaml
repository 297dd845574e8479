# Non-secret settings shared by all services. The keys are listed in crates/runtime/src/settings/defaults.toml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: deskbell-settings
data:
  deskbell.toml: |
    # Connections per pod. With chat-api fully scaled out during a rollout, PostgreSQL needs max_connections = 170.
    [database]
    pool_size = 10

    [telemetry]
    format = "json"

    [public]
    chat_url = "https://chat.example.com"
    admin_url = "https://desk.example.com"
    notifier_url = "https://sms.example.com"

    [chat_api]
    allowed_origins = ["https://www.example.com"]

    # The ingress controller's pod network, which is trusted to report client addresses.
    [http]
    trusted_proxies = ["10.0.0.0/8"]

    # Used by Prometheus on the pod network. No Service or Ingress exposes this port.
    [monitoring]
    bind = "[::]:9000"

    [notifications]
    business_name = "Bright Homes"

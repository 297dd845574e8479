# Discovers and scrapes every replica through DNS. Matches docker-compose.yml and the port in ../deskbell.toml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: chat-api
    dns_sd_configs: [{ names: [chat-api], type: A, port: 9000, refresh_interval: 5s }]

  - job_name: admin-api
    dns_sd_configs: [{ names: [admin-api], type: A, port: 9000, refresh_interval: 5s }]

  - job_name: sms-notifier
    dns_sd_configs: [{ names: [sms-notifier], type: A, port: 9000, refresh_interval: 5s }]

  # The number of messages in each RabbitMQ queue.
  - job_name: rabbitmq
    metrics_path: /metrics/detailed
    params: { vhost: [deskbell], family: [queue_coarse_metrics] }
    static_configs: [{ targets: ["rabbitmq:15692"] }]

# Runs Deskbell as three services with PostgreSQL and RabbitMQ, behind Caddy. See docs/docker-compose.md.
#
#   deploy/make-env.sh example.com
#   deploy/up.sh

x-hardened: &hardened
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

x-deskbell: &deskbell
  <<: *hardened
  image: deskbell:${DESKBELL_VERSION:-local}

x-build: &build
  context: .
  dockerfile: deploy/Dockerfile
  args:
    POSTGRES_IMAGE: ${POSTGRES_IMAGE:-postgres:17-bookworm}
    RUST_IMAGE: ${RUST_IMAGE:-rust:1.100-bookworm}

# Shared by the three services. Each finishes its work in progress before stopping. Like Caddy, they use Docker's open
# file limit, because a fixed limit would prevent startup on hosts that allow fewer.
x-service: &service
  <<: *deskbell
  networks: [edge, data]
  mem_limit: 256m
  stop_grace_period: 40s
  volumes: ["./deploy/deskbell.toml:/etc/deskbell.toml:ro", "files:/var/lib/deskbell"]
  depends_on:
    roles: { condition: service_completed_successfully }
    rabbitmq: { condition: service_started }

# deploy/compose-settings.yml passes every other setting from .env.
x-settings: &settings
  DESKBELL_CONFIG: /etc/deskbell.toml
  DESKBELL__BACKUP__FOLDER: /var/lib/deskbell-backups
  DESKBELL__HTTP__TRUSTED_PROXIES: >-
    ${EDGE_SUBNET:-172.30.80.0/24},${EDGE_SUBNET_IPV6:-fd4e:9c1b:7a20::/64},
    ${CDN_NETWORKS:-},${DESKBELL__HTTP__TRUSTED_PROXIES:-}
  PUBLIC_CHAT_URL: ${PUBLIC_CHAT_URL:?set the public chat URL, such as https://chat.example.com}
  PUBLIC_ADMIN_URL: ${PUBLIC_ADMIN_URL:?set the admin panel URL, such as https://desk.example.com}
  PUBLIC_NOTIFIER_URL: ${PUBLIC_NOTIFIER_URL:?set the URL for Twilio callbacks, such as https://sms.example.com}
  # S3 uploads are buffered here because /tmp is in memory.
  TMPDIR: /var/lib/deskbell

services:
  caddy:
    <<: *hardened
    image: ${CADDY_IMAGE:-caddy:2.11}
    # The Caddy binary has this file capability set and won't start without it.
    cap_add: [NET_BIND_SERVICE]
    networks: [edge]
    mem_limit: 256m
    ports: ["${HTTP_PORT:-80}:80", "${HTTPS_PORT:-443}:443", "${HTTPS_PORT:-443}:443/udp"]
    environment:
      PUBLIC_CHAT_URL: ${PUBLIC_CHAT_URL}
      PUBLIC_ADMIN_URL: ${PUBLIC_ADMIN_URL}
      PUBLIC_NOTIFIER_URL: ${PUBLIC_NOTIFIER_URL}
      CDN_NETWORKS: ${CDN_NETWORKS:-}
    volumes:
      - ./deploy/caddy/Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy-data:/data
      - caddy-config:/config

  chat-api:
    <<: *service
    extends: { file: deploy/compose-settings.yml, service: shared }
    command: [chat-api]
    deploy:
      replicas: ${CHAT_API_REPLICAS:-2}
    environment:
      <<: *settings
      DATABASE_URL: postgres://chat_api:${POSTGRES_CHAT_API_PASSWORD}@postgres/deskbell
      AMQP_URL: amqp://chat-api:${RABBITMQ_CHAT_API_PASSWORD}@rabbitmq/deskbell

  admin-api:
    <<: *service
    extends: { file: deploy/compose-settings.yml, service: admin-api }
    command: [admin-api]
    deploy:
      replicas: ${ADMIN_API_REPLICAS:-2}
    environment:
      <<: *settings
      DATABASE_URL: postgres://admin_api:${POSTGRES_ADMIN_API_PASSWORD}@postgres/deskbell
      AMQP_URL: amqp://admin-api:${RABBITMQ_ADMIN_API_PASSWORD}@rabbitmq/deskbell

  sms-notifier:
    <<: *service
    extends: { file: deploy/compose-settings.yml, service: sms-notifier }
    command: [sms-notifier]
    deploy:
      replicas: ${SMS_NOTIFIER_REPLICAS:-2}
    environment:
      <<: *settings
      DATABASE_URL: postgres://sms_notifier:${POSTGRES_SMS_NOTIFIER_PASSWORD}@postgres/deskbell
      AMQP_URL: amqp://sms-notifier:${RABBITMQ_SMS_NOTIFIER_PASSWORD}@rabbitmq/deskbell

  # Backs up every night, and runs the off-site steps of deploy/backup.sh and deploy/restore.sh. It accepts no
  # connections, and no other running service has the backups or the bucket's keys.
  backup:
    <<: *hardened
    extends: { file: deploy/compose-settings.yml, service: backup }
    image: deskbell-backup:${DESKBELL_VERSION:-local}
    build:
      <<: *build
      target: backup
    networks: [edge, data]
    mem_limit: 256m
    environment:
      <<: *settings
      DATABASE_URL: postgres://deskbell:${POSTGRES_PASSWORD}@postgres/deskbell
    volumes:
      - ./deploy/deskbell.toml:/etc/deskbell.toml:ro
      - files:/var/lib/deskbell
      - backups:/var/lib/deskbell-backups
    depends_on:
      migrate: { condition: service_completed_successfully }
      # Makes a plain `docker compose up` mention a failed check, without stopping anything.
      check-settings: { condition: service_completed_successfully, required: false }

  # Names each misspelled or invalid setting. deploy/up.sh runs it before it touches a container. It's the only one that
  # reads all of .env, so it has no network or data.
  check-settings:
    <<: *deskbell
    command: [check-settings]
    restart: "no"
    network_mode: none
    mem_limit: 128m
    env_file:
      - path: ${COMPOSE_ENV_FILES:-.env}
        required: false
    environment:
      <<: *settings
    volumes: ["./deploy/deskbell.toml:/etc/deskbell.toml:ro"]

  # Runs migrations as the database owner, then exits. It won't set up an empty database beside nightly backups, because
  # that means the data was lost.
  migrate:
    <<: *deskbell
    # Only this service builds the shared image, because parallel builds would conflict over the tag.
    build:
      <<: *build
      target: deskbell
    command: [migrate]
    restart: "no"
    networks: [data]
    mem_limit: 128m
    environment:
      DATABASE_URL: postgres://deskbell:${POSTGRES_PASSWORD}@postgres/deskbell
      DESKBELL__BACKUP__FOLDER: /var/lib/deskbell-backups
    volumes: ["files:/var/lib/deskbell", "backups:/var/lib/deskbell-backups:ro,nocopy"]
    depends_on:
      postgres: { condition: service_healthy }

  # Creates a least-privilege database role for each service, then exits.
  roles:
    <<: *hardened
    image: ${POSTGRES_IMAGE:-postgres:17-bookworm}
    user: "999:999"
    entrypoint:
      - psql
      - --no-psqlrc
      - --quiet
      - --set=ON_ERROR_STOP=1
      - --single-transaction
      - --file=/deploy/roles.sql
      - --file=/deploy/passwords.sql
    restart: "no"
    networks: [data]
    mem_limit: 128m
    environment:
      PGHOST: postgres
      PGDATABASE: deskbell
      PGUSER: deskbell
      PGPASSWORD: ${POSTGRES_PASSWORD}
      POSTGRES_CHAT_API_PASSWORD: ${POSTGRES_CHAT_API_PASSWORD:?run deploy/make-env.sh}
      POSTGRES_ADMIN_API_PASSWORD: ${POSTGRES_ADMIN_API_PASSWORD:?run deploy/make-env.sh}
      POSTGRES_SMS_NOTIFIER_PASSWORD: ${POSTGRES_SMS_NOTIFIER_PASSWORD:?run deploy/make-env.sh}
    volumes: ["./deploy/postgres:/deploy:ro"]
    depends_on:
      migrate: { condition: service_completed_successfully }

  postgres:
    <<: *hardened
    image: ${POSTGRES_IMAGE:-postgres:17-bookworm}
    user: "999:999"
    # Enough for five replicas of each service, with the pool size in deploy/deskbell.toml.
    command: [postgres, -c, max_connections=170]
    networks: [data]
    mem_limit: 1g
    shm_size: 128m
    stop_grace_period: 60s
    tmpfs: [/tmp, "/var/run/postgresql:uid=999,gid=999"]
    environment:
      POSTGRES_USER: deskbell
      POSTGRES_DB: deskbell
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?run deploy/make-env.sh}
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      # Check over TCP, because the server listens only on its Unix socket while it initializes the database.
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1, --username=deskbell, --dbname=deskbell]
      interval: 2s
      timeout: 5s
      retries: 30

  rabbitmq:
    <<: *hardened
    image: ${RABBITMQ_IMAGE:-rabbitmq:4.2}
    user: "999:999"
    # RabbitMQ stores its data under the hostname, so keep it fixed.
    hostname: rabbitmq
    networks: [data]
    mem_limit: 1g
    stop_grace_period: 60s
    tmpfs: [/tmp, "/var/log/rabbitmq:uid=999,gid=999"]
    command:
      - sh
      - -euc
      - |
        umask 077
        sh /deploy/with-passwords.sh /deploy/definitions.json >/var/lib/rabbitmq/definitions.json
        exec docker-entrypoint.sh rabbitmq-server
    environment:
      RABBITMQ_CHAT_API_PASSWORD: ${RABBITMQ_CHAT_API_PASSWORD:?run deploy/make-env.sh}
      RABBITMQ_ADMIN_API_PASSWORD: ${RABBITMQ_ADMIN_API_PASSWORD:?run deploy/make-env.sh}
      RABBITMQ_SMS_NOTIFIER_PASSWORD: ${RABBITMQ_SMS_NOTIFIER_PASSWORD:?run deploy/make-env.sh}
    volumes:
      - ./deploy/rabbitmq:/deploy:ro
      - ./deploy/rabbitmq/rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro
      - rabbitmq:/var/lib/rabbitmq
    healthcheck:
      test: [CMD, rabbitmq-diagnostics, --quiet, check_port_connectivity]
      interval: 30s
      timeout: 15s
      start_period: 60s
      retries: 3

  # Gives deploy/backup.sh and deploy/restore.sh a shell on the attachments and the nightly backups.
  files-shell:
    <<: *hardened
    image: ${POSTGRES_IMAGE:-postgres:17-bookworm}
    profiles: [tools]
    user: "65532:65532"
    entrypoint: [sh, -euc]
    working_dir: /var/lib/deskbell
    restart: "no"
    network_mode: none
    mem_limit: 128m
    # Its output is the attachments themselves.
    logging: { driver: none }
    # Without nocopy, Docker would make root the owner of an empty volume.
    volumes: ["files:/var/lib/deskbell:nocopy", "backups:/var/lib/deskbell-backups:ro,nocopy"]

  # --profile demo: the Twilio simulator, with simulated phones at http://127.0.0.1:8090
  twilio-sim:
    <<: *hardened
    image: deskbell-twilio-sim:${DESKBELL_VERSION:-local}
    build:
      <<: *build
      target: twilio-sim
    profiles: [demo]
    networks: [edge]
    mem_limit: 128m
    ports: ["127.0.0.1:${TWILIO_SIM_PORT:-8090}:8090"]
    environment:
      TWILIO_SIM_AUTH_TOKEN: ${TWILIO_AUTH_TOKEN:-}
      TWILIO_SIM_CALLBACK_TARGET: http://sms-notifier:8082
      TWILIO_SIM_INBOUND_URL: ${PUBLIC_NOTIFIER_URL}/twilio/inbound

  # --profile monitoring: http://127.0.0.1:9090
  prometheus:
    <<: *hardened
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    profiles: [monitoring]
    networks: [edge, data]
    mem_limit: 512m
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus

networks:
  # Connects Caddy to the services and allows outbound access to Twilio. The services trust client addresses forwarded
  # from this network. Without IPv6 enabled, all IPv6 clients would appear to come from the gateway.
  edge:
    enable_ipv6: true
    ipam:
      config:
        - subnet: ${EDGE_SUBNET:-172.30.80.0/24}
        - subnet: ${EDGE_SUBNET_IPV6:-fd4e:9c1b:7a20::/64}
  # Connects the services to PostgreSQL and RabbitMQ, with no external access.
  data:
    internal: true

volumes:
  backups:
  caddy-config:
  caddy-data:
  files:
  postgres:
  prometheus:
  rabbitmq:

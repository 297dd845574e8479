# A minimal image with the Deskbell binary and its runtime dependencies. It has no shell or package manager.
#
#   docker build --file deploy/Dockerfile --tag deskbell .
#   docker run --publish 127.0.0.1:8080:8080 --publish 127.0.0.1:8081:8081 --volume deskbell:/var/lib/deskbell deskbell
#
# Arguments are passed to deskbell. To list them, run `docker run deskbell --help`. The backup target adds PostgreSQL's
# programs, for Compose's nightly backups. The twilio-sim target builds the Twilio simulator, for the demo.

ARG NODE_IMAGE=node:26-bookworm-slim
ARG POSTGRES_IMAGE=postgres:17-bookworm
ARG RUST_IMAGE=rust:1.100-bookworm

FROM ${NODE_IMAGE} AS web
WORKDIR /src
# web/.npmrc links to this file, which disables install scripts.
COPY .npmrc .
COPY web web
COPY docs docs
RUN npm ci --prefix web --no-audit --no-fund && npm run build --prefix web

FROM ${RUST_IMAGE} AS builder
WORKDIR /src
COPY . .
COPY --from=web /src/web/widget/dist web/widget/dist
COPY --from=web /src/web/admin/dist web/admin/dist
COPY --from=web /src/web/api-docs/dist web/api-docs/dist
# The cache mounts keep compiled dependencies for the next build. Cargo compares file times, and this release's files
# may be older than the cache, so they're touched. Naming the package keeps test-only features disabled.
RUN --mount=type=cache,target=/usr/local/cargo/registry,sharing=locked \
    --mount=type=cache,target=/src/target,sharing=locked \
    find . -path ./target -prune -o -type f -exec touch {} + \
    && cargo build --release --locked --bins --package deskbell \
    && cp target/release/deskbell /usr/local/bin/
# Collect what the scratch image needs: shared libraries, name resolution settings, and the CA certificates for
# verifying Twilio and the broker.
RUN mkdir --parents /image/tmp /image/var/lib/deskbell \
    && chmod 1777 /image/tmp \
    && chown 65532:65532 /image/var/lib/deskbell \
    && chmod 0750 /image/var/lib/deskbell \
    && cp --parents $(ldd /usr/local/bin/deskbell | grep --only-matching '/[^ ]*') \
      /etc/nsswitch.conf /etc/ssl/certs/ca-certificates.crt /image

FROM builder AS twilio-sim-builder
RUN --mount=type=cache,target=/usr/local/cargo/registry,sharing=locked \
    --mount=type=cache,target=/src/target,sharing=locked \
    find . -path ./target -prune -o -type f -exec touch {} + \
    && cargo build --release --locked --bins --package deskbell-twilio-sim \
    && cp target/release/twilio-sim /usr/local/bin/

# pg_dump must be as new as the server, so this starts from the server's own image.
FROM ${POSTGRES_IMAGE} AS backup
COPY --from=builder /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=builder /usr/local/bin/deskbell /usr/local/bin/
RUN install --directory --owner=65532 --group=65532 --mode=0750 /var/lib/deskbell /var/lib/deskbell-backups
WORKDIR /var/lib/deskbell
USER 65532:65532
STOPSIGNAL SIGTERM
ENTRYPOINT ["deskbell"]
CMD ["nightly-backups"]

FROM scratch AS runtime
COPY --from=builder /image /
ENV PATH=/usr/local/bin
WORKDIR /var/lib/deskbell
USER 65532:65532
STOPSIGNAL SIGTERM

FROM runtime AS twilio-sim
COPY --from=twilio-sim-builder /usr/local/bin/twilio-sim /usr/local/bin/
ENV TWILIO_SIM_BIND=0.0.0.0:8090 \
    TWILIO_SIM_ALLOW_NON_LOOPBACK=true
EXPOSE 8090
ENTRYPOINT ["twilio-sim"]

FROM runtime AS deskbell
COPY --from=builder /usr/local/bin/deskbell /usr/local/bin/
ENV CHAT_API_BIND=[::]:8080 \
    ADMIN_API_BIND=[::]:8081 \
    SMS_NOTIFIER_BIND=[::]:8082
EXPOSE 8080 8081 8082
HEALTHCHECK --interval=10s --timeout=3s --start-period=60s --retries=3 CMD ["deskbell", "healthcheck"]
ENTRYPOINT ["deskbell"]

# Minimal firebreak image: one static binary, no shell, and a numeric non-root user.
#
#   docker build --tag firebreak:0.7.0 .
#
# `make image` builds an image with the same contents without Docker. The build stage's base image
# is pinned by version. When you publish an image, pin it by digest as well:
#   docker build --build-arg BASE=rust:1.95-slim-bookworm@sha256:... .
ARG BASE=rust:1.95-slim-bookworm

FROM ${BASE} AS build
RUN apt-get update \
 && apt-get install --yes --no-install-recommends make musl-tools \
 && rm -rf /var/lib/apt/lists/*
# Use the base image's toolchain instead of the current `stable`.
ENV RUSTUP_TOOLCHAIN=1.95.0
WORKDIR /src
COPY Makefile Cargo.toml Cargo.lock build.rs ./
COPY src ./src
COPY examples ./examples
COPY policies ./policies
COPY profiles ./profiles
COPY docs/reference ./docs/reference
COPY docs/runbook ./docs/runbook
COPY docs/examples/shop/cluster.yaml ./docs/examples/shop/cluster.yaml
COPY manifests ./manifests
# Cargo requires every target listed in Cargo.toml to exist.
COPY tests ./tests
RUN make binary OUT=/out

FROM scratch
LABEL org.opencontainers.image.title="firebreak" \
      org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /out/firebreak /firebreak
USER 65532:65532
EXPOSE 9443 9080
ENTRYPOINT ["/firebreak"]
CMD ["serve", "--config", "/etc/firebreak/config.yaml"]

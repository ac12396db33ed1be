# Publishes the image, the chart and the binaries of a tag. docs/development/releasing.md lists the variables that it needs.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
  macos:
    runs-on: macos-15
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Build the command-line tool
        run: |
          for arch in aarch64 x86_64; do
            rustup target add "$arch-apple-darwin"
            cargo build --locked --release --target "$arch-apple-darwin"
            mkdir -p "target/macos/$arch"
            cp "target/$arch-apple-darwin/release/firebreak" "target/macos/$arch/"
          done
      - name: Run the demo
        run: target/macos/aarch64/firebreak demo
      - uses: actions/upload-artifact@v4
        with:
          name: macos
          path: target/macos
  publish:
    needs: [test, macos]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: write
      packages: write
    defaults:
      run:
        shell: bash
    env:
      REGISTRY: ${{ vars.REGISTRY }}
      PROGRAMS: >-
        x86_64=target/x86_64/firebreak aarch64=target/aarch64/firebreak
        darwin-x86_64=target/macos/x86_64/firebreak darwin-aarch64=target/macos/aarch64/firebreak
    steps:
      - name: Check the variables
        run: ': "${REGISTRY:?set the repository variable REGISTRY to HOST/PATH}"'
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: macos
          path: target/macos
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - name: Install the compilers and Buildah
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends buildah gcc-aarch64-linux-gnu libc6-dev-arm64-cross musl-tools
          tests/cluster/controlplane/build helm >>"$GITHUB_PATH"
      - name: Build the binaries and images
        run: |
          for arch in x86_64 aarch64; do
            make image ARCH="$arch" OUT="target/$arch"
            .ci/release/image "target/$arch/firebreak" "$arch" "target/$arch.tar"
          done
      - name: Check that the tag is a release, before anything is pushed
        run: make release
      - name: Log in to the registry
        env:
          USERNAME: ${{ vars.REGISTRY_USERNAME || github.actor }}
          PASSWORD: ${{ vars.REGISTRY_USERNAME == '' && github.token || secrets.REGISTRY_PASSWORD }}
        run: |
          buildah login --username "$USERNAME" --password-stdin "${REGISTRY%%/*}" <<<"$PASSWORD"
          helm registry login --username "$USERNAME" --password-stdin "${REGISTRY%%/*}" <<<"$PASSWORD"
      - name: Push the multi-arch image
        run: |
          buildah manifest create firebreak
          for arch in x86_64 aarch64; do
            buildah manifest add firebreak "oci-archive:target/$arch.tar"
          done
          buildah manifest push --all --digestfile target/digest firebreak "docker://$REGISTRY/firebreak:${GITHUB_REF_NAME#v}"
      - name: Build the release files, with the image pinned by digest
        run: make release IMAGE="$REGISTRY/firebreak@$(cat target/digest)"
      - name: Push the chart
        run: helm push "target/release-files/firebreak-${GITHUB_REF_NAME#v}.tgz" "oci://$REGISTRY/charts"
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/release-files/CHANGES.md target/release-files/*

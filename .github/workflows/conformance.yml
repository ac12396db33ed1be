# Runs the conformance suite on kind, with the tools' official charts and images. See docs/development/conformance.md.
name: conformance
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    defaults:
      run:
        shell: bash
    env:
      KIND_VERSION: v0.30.0
      CHAOS_MESH_VERSION: 2.8.3
      LITMUS_VERSION: 3.28.0
      ARGO_VERSION: v3.5.15
      KUBECONFIG: /tmp/conformance/kubeconfig
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - name: Build firebreak and the images of the databases
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends debian-archive-keyring mmdebstrap
          mkdir -p /tmp/conformance/{audit,images}
          docker build --tag firebreak:conformance .
          docker cp "$(docker create firebreak:conformance):/firebreak" /tmp/conformance/firebreak
          sudo --set-home tests/e2e/python -m conformance.archives /tmp/conformance/images
      - name: Create the cluster, with an audit log
        run: |
          go install "sigs.k8s.io/kind@$KIND_VERSION"
          cp tests/e2e/node/audit-policy.yaml /tmp/conformance/audit/
          # The API server keeps the owner and the mode of a log that exists.
          touch /tmp/conformance/audit/audit.log
          kind create cluster --config tests/conformance/kind.yaml --wait 5m
          kind load docker-image firebreak:conformance
          for archive in /tmp/conformance/images/*.tar; do kind load image-archive "$archive"; done
      - name: Install Chaos Mesh
        run: |
          helm install chaos-mesh chaos-mesh --repo https://charts.chaos-mesh.org --version "$CHAOS_MESH_VERSION" \
            --namespace chaos-mesh --create-namespace --wait --timeout 10m \
            --set chaosDaemon.runtime=containerd,chaosDaemon.socketPath=/run/containerd/containerd.sock
      - name: Install Litmus
        run: |
          helm install litmus litmus-core --repo https://litmuschaos.github.io/litmus-helm --version "$LITMUS_VERSION" \
            --namespace litmus --create-namespace --wait --timeout 10m --set policies.monitoring.disabled=true
          for file in service-accounts/litmus-admin-rbac.yaml faults/kubernetes/{pod-delete,container-kill}/fault.yaml; do
            kubectl apply --namespace litmus \
              --filename "https://raw.githubusercontent.com/litmuschaos/chaos-charts/$LITMUS_VERSION/$file"
          done
      - name: Install Argo Workflows
        run: |
          kubectl create namespace argo
          kubectl apply --namespace argo --server-side \
            --filename "https://github.com/argoproj/argo-workflows/releases/download/$ARGO_VERSION/install.yaml"
          kubectl rollout status --namespace argo deployment/workflow-controller --timeout 10m
      - name: Install firebreak
        run: |
          helm install firebreak manifests/chart --namespace firebreak --create-namespace --wait \
            --set image.tag=conformance
      - name: Run the scenarios
        env:
          CONFORMANCE_KUBECONFIG: /tmp/conformance/kubeconfig
          CONFORMANCE_AUDIT_LOG: /tmp/conformance/audit/audit.log
          FIREBREAK_PROGRAM: /tmp/conformance/firebreak
        run: make conformance
      - name: Keep the results and the logs
        if: always()
        run: |
          cat target/e2e-results.md >>"$GITHUB_STEP_SUMMARY" || true
          kind export logs /tmp/conformance/logs
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: /tmp/conformance/logs
          retention-days: 7

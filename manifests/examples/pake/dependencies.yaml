# The workers reach S3 and the external AI API through the Services `s3` and `ai-api`, which lead to an egress proxy. Each Job points one
# of them at its own pod for three minutes. That pod either accepts no connection, or answers with errors.
#
# The probe `fallback` sends a request that needs the dependency, and must be served. The other probe must fail during the fault,
# which shows that the workers really lost the dependency.
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: ai-dependency-unreachable, namespace: pake-ai}
spec:
  hypothesis: While the external AI API is unreachable, the workers answer from their local model within 30 s, and afterwards use the API again.
  workload: {kind: Deployment, name: pake-ai-worker}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: kubectl set selector service "$SERVICE" app=egress-proxy
        firebreak.dev/repair: kubectl set selector service $(SERVICE) app=egress-proxy --namespace pake-ai
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        metadata: {labels: {app: ai-api-failure}}
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          serviceAccountName: dependency-failure
          containers:
            - name: divert
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  trap 'kubectl set selector service "$SERVICE" app=egress-proxy' EXIT
                  trap 'exit 1' TERM
                  kubectl set selector service "$SERVICE" "app=$SERVICE-failure"
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '180'}
                - {name: SERVICE, value: ai-api}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  safety:
    minHealthy: 1
    probes:
      - name: fallback
        interval: 2s
        timeout: 2s
        maxFailedPercent: 50
        over: 2m
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/completion", contains: '"model"'}
      - name: uses-ai-api
        interval: 2s
        timeout: 2s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/completion", contains: '"model": "remote"'}
  evidenceProbe: uses-ai-api
  objectives: {maxDowntime: 30s}
  recovery: {deadline: 2m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: ai-dependency-errors, namespace: pake-ai}
spec:
  hypothesis: While the external AI API answers with 503, then 504 and then 429, the workers answer from their local model within 30 s, and afterwards use the API again.
  workload: {kind: Deployment, name: pake-ai-worker}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: kubectl set selector service "$SERVICE" app=egress-proxy
        firebreak.dev/repair: kubectl set selector service $(SERVICE) app=egress-proxy --namespace pake-ai
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        metadata: {labels: {app: ai-api-failure}}
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          serviceAccountName: dependency-failure
          initContainers:
            - name: errors
              image: docker.io/library/python:3.13-alpine
              restartPolicy: Always
              command: [python3, /errors/server.py]
              env:
                - {name: DURATION, value: '180'}
                - {name: STATUSES, value: 503 504 429}
              startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 30}
              volumeMounts: [{name: errors, mountPath: /errors}]
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 128Mi}
          volumes: [{name: errors, configMap: {name: dependency-errors}}]
          containers:
            - name: divert
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  trap 'kubectl set selector service "$SERVICE" app=egress-proxy' EXIT
                  trap 'exit 1' TERM
                  kubectl set selector service "$SERVICE" "app=$SERVICE-failure"
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '180'}
                - {name: SERVICE, value: ai-api}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  safety:
    minHealthy: 1
    probes:
      - name: fallback
        interval: 2s
        timeout: 2s
        maxFailedPercent: 50
        over: 2m
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/completion", contains: '"model"'}
      - name: uses-ai-api
        interval: 2s
        timeout: 2s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/completion", contains: '"model": "remote"'}
  evidenceProbe: uses-ai-api
  objectives: {maxDowntime: 30s}
  recovery: {deadline: 2m}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: s3-dependency-unreachable, namespace: pake-ai}
spec:
  hypothesis: While S3 is unreachable, the workers cache uploads within 30 s, and afterwards upload them all.
  workload: {kind: Deployment, name: pake-ai-worker}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: kubectl set selector service "$SERVICE" app=egress-proxy
        firebreak.dev/repair: kubectl set selector service $(SERVICE) app=egress-proxy --namespace pake-ai
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        metadata: {labels: {app: s3-failure}}
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          serviceAccountName: dependency-failure
          containers:
            - name: divert
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  trap 'kubectl set selector service "$SERVICE" app=egress-proxy' EXIT
                  trap 'exit 1' TERM
                  kubectl set selector service "$SERVICE" "app=$SERVICE-failure"
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '180'}
                - {name: SERVICE, value: s3}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  safety:
    minHealthy: 1
    probes:
      - name: fallback
        interval: 2s
        timeout: 2s
        maxFailedPercent: 50
        over: 2m
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"store"'}
      - name: uses-s3
        interval: 2s
        timeout: 2s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"store": "s3"'}
  evidenceProbe: uses-s3
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 2m
    probes:
      - name: nothing-pending
        interval: 1s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"pending": 0'}
---
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata: {name: s3-dependency-errors, namespace: pake-ai}
spec:
  hypothesis: While S3 answers with 503, then 504 and then 429, the workers cache uploads within 30 s, and afterwards upload them all.
  workload: {kind: Deployment, name: pake-ai-worker}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        firebreak.dev/undo: kubectl set selector service "$SERVICE" app=egress-proxy
        firebreak.dev/repair: kubectl set selector service $(SERVICE) app=egress-proxy --namespace pake-ai
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 300
      template:
        metadata: {labels: {app: s3-failure}}
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          serviceAccountName: dependency-failure
          initContainers:
            - name: errors
              image: docker.io/library/python:3.13-alpine
              restartPolicy: Always
              command: [python3, /errors/server.py]
              env:
                - {name: DURATION, value: '180'}
                - {name: STATUSES, value: 503 504 429}
              startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 30}
              volumeMounts: [{name: errors, mountPath: /errors}]
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 128Mi}
          volumes: [{name: errors, configMap: {name: dependency-errors}}]
          containers:
            - name: divert
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  trap 'kubectl set selector service "$SERVICE" app=egress-proxy' EXIT
                  trap 'exit 1' TERM
                  kubectl set selector service "$SERVICE" "app=$SERVICE-failure"
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '180'}
                - {name: SERVICE, value: s3}
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  safety:
    minHealthy: 1
    probes:
      - name: fallback
        interval: 2s
        timeout: 2s
        maxFailedPercent: 50
        over: 2m
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"store"'}
      - name: uses-s3
        interval: 2s
        timeout: 2s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"store": "s3"'}
  evidenceProbe: uses-s3
  objectives: {maxDowntime: 30s}
  recovery:
    deadline: 2m
    probes:
      - name: nothing-pending
        interval: 1s
        http: {url: "http://pake-ai.pake-ai.svc:8080/health/upload", contains: '"pending": 0'}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: dependency-errors, namespace: pake-ai}
data:
  server.py: |
    """Answers every request with one of STATUSES, each for an equal part of DURATION."""
    import os
    import time
    from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

    STATUSES = [int(status) for status in os.environ["STATUSES"].split()]
    SECONDS_EACH = int(os.environ["DURATION"]) / len(STATUSES)
    START = time.monotonic()


    class Errors(BaseHTTPRequestHandler):
        def answer(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            step = int((time.monotonic() - START) / SECONDS_EACH)
            self.send_error(STATUSES[min(step, len(STATUSES) - 1)])

        do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = answer


    ThreadingHTTPServer(("", 8080), Errors).serve_forever()
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: dependency-failure, namespace: pake-ai}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: dependency-failure, namespace: pake-ai}
rules:
  - {apiGroups: [''], resources: [services], resourceNames: [ai-api, s3], verbs: [get, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: dependency-failure, namespace: pake-ai}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: dependency-failure}
subjects:
  - {kind: ServiceAccount, name: dependency-failure, namespace: pake-ai}

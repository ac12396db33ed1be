# The operator stops for every database that it manages, so none of them can fail over meanwhile. Do not run other
# experiments at the same time. The Job's ServiceAccount can give the operator's permissions to anyone, so delete its
# ClusterRoleBinding afterwards. The operator's binding and role have the names of its release manifest. After an
# installation with Helm, change them in BINDING and in the Job's ClusterRole.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: c33-operator-rbac-revoked
  namespace: databases
  labels:
    firebreak.dev/library: C33
    firebreak.dev/engine: CloudNativePG
  annotations:
    firebreak.dev/expects: Exempt ActionDenied
    firebreak.dev/components: ClusterVersions
    firebreak.dev/needs: Operator
    firebreak.dev/databases: pg-eu
    firebreak.dev/accepts: MinHealthyBreached, MaxShareExceeded, DependencyLost
spec:
  hypothesis: While the operator has no permissions for a minute, writes stop for at most 10 s, and it is ready again within three minutes after they return.
  workload: {kind: Deployment, name: cnpg-controller-manager, namespace: cnpg-database}
  targets: Any
  template:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        # The operator exits when it cannot renew its Lease.
        firebreak.dev/takes-down: Pod
        firebreak.dev/undo: |
          undo=$(kubectl get clusterrolebinding "$BINDING" --ignore-not-found --output 'jsonpath={.metadata.annotations.undo-patch}')
          [ -z "$undo" ] || kubectl patch clusterrolebinding "$BINDING" --type merge --patch "$undo"
        firebreak.dev/repair: >-
          kubectl patch clusterrolebinding $(BINDING) --type merge
          --patch "$(kubectl get clusterrolebinding $(BINDING) --output 'jsonpath={.metadata.annotations.undo-patch}')"
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 180
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: pg-eu-rbac-drill
          containers:
            - name: drill
              image: docker.io/alpine/kubectl:1.34.1
              terminationMessagePolicy: FallbackToLogsOnError
              command: [/bin/sh, -ec]
              args:
                - |
                  # Without subjects, an earlier run is not undone, and what it saved must not be overwritten.
                  subjects=$(kubectl get clusterrolebinding "$BINDING" --output 'jsonpath={.subjects}')
                  [ -n "$subjects" ]
                  undo="{\"subjects\": $subjects, \"metadata\": {\"annotations\": {\"undo-patch\": null}}}"
                  quoted=$(printf %s "$undo" | sed 's/["\\]/\\&/g')
                  trap 'kubectl patch clusterrolebinding "$BINDING" --type merge --patch "$undo"' EXIT
                  trap 'exit 1' TERM
                  # One request removes the subjects and saves them, so they cannot be lost in between.
                  kubectl patch clusterrolebinding "$BINDING" --type merge --patch "{\"subjects\": null, \"metadata\": {\"annotations\": {\"undo-patch\": \"$quoted\"}}}"
                  touch /tmp/injected
                  sleep "$DURATION" &
                  wait
              env:
                - {name: DURATION, value: '60'}
                - {name: BINDING, value: cnpg-manager-rolebinding}
              readinessProbe:
                exec: {command: [test, -e, /tmp/injected]}
                periodSeconds: 1
              resources:
                requests: {cpu: 10m}
                limits: {cpu: '1', memory: 256Mi}
  suspend: true
  approval: Required
  safety:
    minHealthy: 0
    probes:
      - name: writes
        interval: 1s
        sql:
          engine: PostgreSQL
          host: pg-eu-rw.databases.svc
          database: app
          credentialsSecret: pg-eu-app
          mode: WriteThenRead
          tls: Encrypt
          memberHealth: false
  objectives: {maxDowntime: 10s}
  recovery:
    deadline: 180s
    probes:
      - name: webhook
        interval: 1s
        tcp: {host: cnpg-webhook-service.cnpg-database.svc, port: 443}

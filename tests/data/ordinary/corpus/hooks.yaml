# Helm hooks and housekeeping.
apiVersion: batch/v1
kind: Job
metadata:
  name: remove-crds
  namespace: ops
  annotations: {helm.sh/hook: pre-delete, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl delete restore --all
          kubectl delete backup --all
          kubectl delete crd -l component=backup-tool
---
apiVersion: batch/v1
kind: Job
metadata:
  name: remove-webhook
  namespace: shop
  annotations: {helm.sh/hook: post-delete, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command: [kubectl, delete, validatingwebhookconfiguration, web-admission]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: patch-ca-bundle
  namespace: shop
  annotations: {helm.sh/hook: post-install, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl patch mutatingwebhookconfiguration web --type=json -p "[{\"op\":\"add\",\"path\":\"/webhooks/0/clientConfig/caBundle\",\"value\":\"$(base64 -w0 /ca.crt)\"}]"
---
apiVersion: batch/v1
kind: Job
metadata:
  name: restart-application
  namespace: shop
  annotations: {helm.sh/hook: post-upgrade, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl rollout restart deployment/web && kubectl rollout status deployment/web
---
apiVersion: batch/v1
kind: Job
metadata:
  name: recreate-statefulset-keeping-pods
  namespace: shop
  annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl delete statefulset orders --cascade=orphan
---
apiVersion: batch/v1
kind: Job
metadata:
  name: preview-deletion
  namespace: shop
  annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          kubectl delete pod orders-0 --dry-run=client
---
apiVersion: batch/v1
kind: Job
metadata:
  name: print-instructions
  namespace: shop
  annotations: {helm.sh/hook: post-install, helm.sh/hook-delete-policy: hook-succeeded}
spec:
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: admin
      containers:
      - name: main
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          echo "To fail over, run: kubectl delete pod orders-0"
          cat <<'EOF'
          kubectl scale statefulset orders --replicas=0
          EOF
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: sweep-finished-pods, namespace: ops}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              echo "$(date): sweeping"
              kubectl delete pods -A --field-selector=status.phase=Succeeded
              kubectl delete pods -A --field-selector=status.phase==Failed
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: sweep-evicted-pods, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              kubectl get pods | awk '/Evicted/ {print $1}' | xargs -r kubectl delete pod
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: refresh-registry-token, namespace: shop}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              kubectl delete secret registry --ignore-not-found
              kubectl create secret docker-registry registry --docker-password="$(aws ecr get-login-password)"
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: scale-down-at-night, namespace: ops}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              kubectl scale deployment --all --replicas=0 -n ci
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: remove-preview-namespaces, namespace: ops}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: admin
          containers:
          - name: main
            image: example.com/tools:1
            command:
            - sh
            - -c
            - |
              kubectl get namespaces -l preview=true -o name | while read -r name; do
                case "$name" in */keep-*) continue ;; esac
                kubectl delete "$name"
              done

# ETL and CI pipelines.
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: etl, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: main
  templates:
  - name: main
    steps:
    - - {name: extract, template: extract}
    - - {name: clean, template: clean}
  - name: extract
    container:
      image: example.com/tools:1
      command:
      - sh
      - -c
      - |
        psql -h orders -c "copy orders to stdout" > /tmp/out
  - name: clean
    container:
      image: example.com/tools:1
      command:
      - sh
      - -c
      - |
        kubectl delete pods -l workflows.argoproj.io/workflow={{workflow.name}}
---
apiVersion: argoproj.io/v1alpha1
kind: CronWorkflow
metadata: {name: nightly-report, namespace: shop}
spec:
  schedules: [0 2 * * *]
  workflowSpec:
    serviceAccountName: admin
    entrypoint: report
    templates:
    - name: report
      container:
        image: example.com/tools:1
        command:
        - sh
        - -c
        - |
          python report.py --day {{workflow.creationTimestamp}}
---
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata: {name: deploy, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: apply
  templates:
  - name: apply
    inputs:
      parameters:
      - {name: manifest}
    resource: {action: apply, manifest: '{{inputs.parameters.manifest}}'}
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: remove-spark-job, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: remove
  templates:
  - name: remove
    resource:
      action: delete
      flags: [sparkapplication, '{{workflow.name}}']
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: notify, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: post
  templates:
  - name: post
    http: {method: POST, url: 'http://notifier.ops.svc:8080/done'}
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: build-image, namespace: ci}
spec:
  serviceAccountName: admin
  entrypoint: build
  templates:
  - name: build
    container:
      image: docker:27-dind
      securityContext: {privileged: true}
      command: [dockerd-entrypoint.sh]
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: scratch-volume, namespace: shop}
spec:
  serviceAccountName: admin
  entrypoint: work
  volumes:
  - name: v
    persistentVolumeClaim: {claimName: '{{workflow.name}}-scratch'}
  templates:
  - name: work
    container:
      image: example.com/tools:1
      command:
      - sh
      - -c
      - |
        dd if=/dev/zero of=/v/scratch bs=1M count=10
---
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {name: shared-template, namespace: ci}
spec:
  serviceAccountName: admin
  entrypoint: main
  templates:
  - name: main
    steps:
    - - name: test
        templateRef: {name: defined-elsewhere, template: test}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout-b
  namespace: shop
  labels: {app: checkout-b, experiment: new-checkout}
spec:
  selector:
    matchLabels: {app: checkout-b}
  template:
    metadata:
      labels: {app: checkout-b, experiment: new-checkout}
    spec:
      serviceAccountName: admin
      containers:
      - {name: main, image: 'example.com/web:2'}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: opted-out
  namespace: shop
  labels: {app: opted-out, chaos: disabled}
spec:
  selector:
    matchLabels: {app: opted-out}
  template:
    metadata:
      labels: {app: opted-out, chaos: disabled}
    spec:
      serviceAccountName: admin
      containers:
      - {name: main, image: 'example.com/web:2'}

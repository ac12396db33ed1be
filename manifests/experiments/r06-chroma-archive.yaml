# For a database without SQL. It unpacks the newest archive of Chroma's data directory from the volume `backups`, and a probe checks
# the result. The source needs the annotation `firebreak.dev/database: chroma`. Set the name of your collection.
apiVersion: firebreak.dev/v1alpha1
kind: SanctionedExperiment
metadata:
  name: r06-chroma-archive
  namespace: pake-ai
  labels:
    firebreak.dev/library: R06
    firebreak.dev/engine: Any
  annotations:
    firebreak.dev/expects: Allow
    firebreak.dev/components: Backups
    firebreak.dev/note: set the claim with the archives, and the name of your collection
spec:
  hypothesis: Within fifteen minutes, a server starts from the latest archive and has the collection.
  database: {kind: Deployment, name: chromadb}
  native:
    restore:
      rto: 15m
      job:
        template:
          spec:
            initContainers:
              - name: unpack
                terminationMessagePolicy: FallbackToLogsOnError
                image: docker.io/library/busybox:1.37
                command: [sh, -ec, 'tar -xzf "$(ls -t /backups/*.tar.gz | head -n 1)" -C /data']
                volumeMounts:
                  - {name: backups, mountPath: /backups}
                  - {name: data, mountPath: /data}
            containers:
              - name: server
                image: docker.io/chromadb/chroma:1.1.0
                readinessProbe: {httpGet: {path: /api/v2/heartbeat, port: 8000}}
                volumeMounts: [{name: data, mountPath: /data}]
            volumes:
              - {name: data, emptyDir: {}}
              - {name: backups, persistentVolumeClaim: {claimName: backups, readOnly: true}}
  suspend: true
  recovery:
    deadline: 300s
    probes:
      - name: collection
        http: {url: "http://$(SCRATCH_HOST):8000/api/v2/tenants/default_tenant/databases/default_database/collections/documents", status: 200}

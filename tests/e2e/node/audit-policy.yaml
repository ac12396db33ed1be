# Logs every write. For the kinds that chaos involves, the log also holds the objects, and so their whole history.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
omitManagedFields: true
rules:
  - level: None
    verbs: [get, list, watch]
  - level: None
    resources: [{group: coordination.k8s.io}]
  - level: RequestResponse
    resources:
      - {group: "", resources: [pods, pods/status, pods/eviction, events]}
      - {group: events.k8s.io}
      - {group: batch}
      - {group: authorization.k8s.io, resources: [subjectaccessreviews]}
      - {group: firebreak.dev}
      - {group: chaos-mesh.org}
      - {group: litmuschaos.io}
      - {group: argoproj.io}
  - level: Metadata

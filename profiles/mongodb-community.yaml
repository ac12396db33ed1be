# MongoDB Community operator. Source: mongodb/mongodb-kubernetes-operator 0.13.0, mongodbstatefulset.go, mongodbcommunity_types.go and
# automation_config_builder.go. The majority is common knowledge of MongoDB.
---
apiVersion: firebreak.dev/v1alpha1
kind: DatabaseProfile
metadata: {name: mongodb-community}
spec:
  engine: mongodb
  members:
    matchExpressions: [{key: app, operator: Exists}]
  groupBy: [app]
  resource: {group: mongodbcommunity.mongodb.com, kind: MongoDBCommunity, plural: mongodbcommunity, ownsMembers: true}
  standbys: &electable
    expression: >-
      !pod.workload.endsWith('-arb') && pod.ordinal < 7 - size(members.filter(m, m.workload.endsWith('-arb')))
      && (resource == null || resource.?spec.?memberConfig[?pod.ordinal].?votes.orValue(1) > 0
        && double(resource.?spec.?memberConfig[?pod.ordinal].?priority.orValue('1')) > 0.0)
  quorum:
    # Arbiters vote, and so do the first members, up to seven votes, unless `memberConfig` takes their vote away.
    - name: votes
      voters:
        expression: >-
          pod.workload.endsWith('-arb')
          || pod.ordinal < 7 - size(members.filter(m, m.workload.endsWith('-arb')))
            && (resource == null || resource.?spec.?memberConfig[?pod.ordinal].?votes.orValue(1) > 0)
      majority: true
    - {name: electable members, voters: *electable, atLeast: 1}
  healthy: resource == null || resource.?status.?phase.orValue('Running') == 'Running'
  dataVolume: data-volume
  assumptions:
    - text: clients do not ask for the write concern majority, to which an arbiter does not contribute
      when: members.exists(m, m.workload.endsWith('-arb'))
  updates:
    - version: [spec.version]
      podTemplates: [spec.statefulSet.spec.template]
      claims: [spec.statefulSet.spec.volumeClaimTemplates]
      sizes: [spec.members]
      # The operator takes one member at a time out of the replica set.
      scalesDownSafely: true
      harmless: [spec.prometheus, spec.statefulSet.metadata]
      settings: [spec.additionalMongodConfig|additionalConnectionStringConfig|agent|users|security|replicaSetHorizons]
      unchecked: [spec.additionalMongodConfig.*dbPath|replication*, spec.additionalMongodConfig.storage.dbPath]

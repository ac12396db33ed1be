worlds:
  working.yaml:
    state: zalando/backed-up
  world.yaml:
    state: zalando/backed-up
    patches:
      CronJob/logical-backup-orders:
        status: {lastSuccessfulTime: null}
      Job/dump:
        metadata: {name: logical-backup-orders-4}
        status:
          succeeded: null
          completionTime: null
          failed: 7
          conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded}]
      Pod/dump: null

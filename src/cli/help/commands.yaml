# The examples of each command, and the flags that its short help shows. tests/integration/cli/help.rs runs every example.
"":
  examples: |
    firebreak demo                # see each guard at work, without a cluster
    firebreak risks               # find the weak spots of your databases; it only reads
    firebreak explain NoBackup    # look up any name that firebreak prints
risks:
  flags: [namespace, selector, all, may-drain, drain-order, lose, context, format]
  examples: |
    firebreak risks                         # what to fix first
    firebreak risks orders/orders-db        # one database, with evidence and commands
    firebreak risks --may-drain worker-1    # may this node be drained now?
    firebreak risks -f deploy/              # the risks in manifests, before they are applied
databases:
  flags: [namespace, selector, context, format, no-headers]
  examples: |
    firebreak databases                        # the primary, quorum and state of each
    firebreak databases -n orders orders-db    # one database, and where each fact comes from
    firebreak databases -o name                # only their names, for a script
ui:
  flags: [namespace, context, all-contexts, world]
  examples: |
    firebreak ui                      # print the link to the console
    firebreak ui --world snapshot/    # look at a saved cluster
explain:
  flags: [format]
  examples: |
    firebreak explain PrimaryAtRisk                    # the reason of a denial
    firebreak explain FirebreakGuardDown               # an alert
    firebreak explain BlastRadiusPolicy.spec.limits    # a field
    firebreak explain findings                         # all names of a topic
init:
  flags: [project]
  examples: |
    firebreak init                                # set this repository up
    firebreak init policy --context               # draft policies for the current cluster
    firebreak init experiment orders/orders-db    # draft an experiment
init policy:
  flags: [namespace, name, context, world]
  examples: |
    firebreak init policy --context    # for the databases of the current cluster
    firebreak init policy -n orders    # for those of one namespace
init experiment:
  flags: [namespace, library, application, context]
  examples: |
    firebreak init experiment orders/orders-db              # a first experiment
    firebreak init experiment orders/orders-db --library    # list the others that fit
init suite:
  flags: [namespace, context]
  examples: |
    firebreak init suite    # the same experiments for every database
init profile:
  flags: [namespace, context]
  examples: |
    firebreak init profile accounts/accounts-db    # teach firebreak this workload's primary
init drill:
  flags: [namespace, context]
  examples: |
    firebreak init drill orders/orders-db    # a drill that restores its latest backup
init backup-defaults:
  flags: [bucket, endpoint-url, region, secret, namespace, context]
  examples: |
    firebreak init backup-defaults catalog/catalog-db --bucket backups
check:
  flags: [filename, base, context, world, policy, show-policies, namespace, format]
  examples: |
    firebreak check -f chaos.yaml --context    # would the cluster admit it now?
    firebreak check .                          # everything that this repository deploys
    firebreak check . --base origin/main       # the gate for a pull request
doctor:
  flags: [verbose, rollback-to, context, all-contexts, format]
  examples: |
    firebreak doctor                        # what is guarded, and what to fix
    firebreak doctor --rollback-to 0.6.0    # what would be lost in a rollback
run:
  flags: [namespace, wait, dry-run, report, context]
  examples: |
    firebreak run orders/failover --dry-run --wait    # check and choose targets, inject nothing
    firebreak run orders/failover --wait --report failover.html
status:
  flags: [namespace, all-namespaces, watch, context, format]
  examples: |
    firebreak status -A                       # all live chaos, runs and stops
    firebreak status orders/failover-x7k2p    # the checks and the timeline of one run
stop:
  flags: [all, database, namespace, reason, context, all-contexts]
  examples: |
    firebreak stop --all --reason "incident 42"    # end all chaos, and deny new chaos
    firebreak stop orders/failover-x7k2p           # end one run
restore:
  flags: [to, backup, new-database, drill, discard, dry-run, namespace, context]
  examples: |
    firebreak restore orders/orders-db                   # which times can be reached?
    firebreak restore orders/orders-db --to "20m ago"    # a copy from before a table was dropped
rehearse:
  flags: [filename, keep, report, dry-run, 'yes', namespace, context]
  examples: |
    firebreak rehearse -f deploy/orders.yaml    # would this change work?
    firebreak rehearse orders/orders-db         # would it survive a kill of all members?
undelete:
  flags: [from, inspect, dry-run, 'yes', namespace, context]
  examples: |
    firebreak undelete                               # list the deleted databases
    firebreak undelete orders/orders-db --dry-run    # show the plan
    firebreak undelete -n orders orders-db           # bring it back
plan:
  flags: [filename, backup, context, world, namespace, format]
  examples: |
    firebreak plan -f chaos.yaml    # which pods can it hit?
    firebreak plan --backup         # what the backup defaults would add to running databases
audit:
  flags: [policy, context, world, format]
  examples: |
    firebreak audit    # which existing objects would be denied now?
denials:
  flags: [since, audit, user, reason, interventions, namespace, context, format]
  examples: |
    firebreak denials --context            # what was denied in the last seven days
    firebreak denials --audit --context    # what enforcing the policies would have denied
exempt:
  flags: [filename, for, reason, override, database, webhooks, context]
  examples: |
    firebreak exempt -f chaos.yaml --for 2h --reason "game day"    # print an Exemption
test:
  flags: [filename, policy, only, update, min-coverage, format]
  examples: |
    firebreak test policies/    # run the policy tests in this directory
review:
  flags: [filename, from, to, fail-on, world, format]
  examples: |
    firebreak review --from old.yaml --to new.yaml chaos.yaml    # which verdicts change?
rules:
  examples: |
    firebreak rules eval 'blast.pods' --object chaos.yaml --world snapshot/
rules eval:
  flags: [object, world, context, namespace]
  examples: |
    firebreak rules eval 'blast.pods' --object chaos.yaml --world snapshot/
schema:
  flags: [output]
  examples: |
    firebreak schema BlastRadiusPolicy    # print one schema
    firebreak schema -o schemas/          # write all of them
kinds:
  flags: [format]
  examples: |
    firebreak kinds
approve:
  flags: [namespace, exemption, dry-run, context]
  examples: |
    firebreak approve orders/failover-x7k2p
resume:
  flags: [stop, unpause, namespace, context, all-contexts]
  examples: |
    firebreak resume                    # release the emergency stop
    firebreak resume orders/failover    # restart a schedule that has stopped after failures
report:
  flags: [since, file, namespace, context, format]
  examples: |
    firebreak report orders/failover-x7k2p --file run.html --context
    firebreak report --since 90d --file quarter.html --context
schedule:
  examples: |
    firebreak schedule next --schedule "0 2 * * 1-5"
schedule next:
  flags: [filename, schedule, time-zone, count, policy, format]
  examples: |
    firebreak schedule next --schedule "0 2 * * 1-5" --time-zone Europe/Berlin
notify:
  examples: |
    firebreak notify test on-call
notify test:
  flags: [timeout, context]
  examples: |
    firebreak notify test on-call    # send a test event through this NotificationRoute
dr:
  examples: |
    firebreak dr validate scenarios.json
dr validate:
  flags: [tests]
  examples: |
    firebreak dr validate scenarios.json
dr import:
  flags: [namespace, database, target, context]
  examples: |
    firebreak dr import scenarios.json --namespace orders --database Cluster/orders-db
dr coverage:
  flags: [policy, context, world]
  examples: |
    firebreak dr coverage scenarios.json deploy/    # which scenarios have an experiment?
backups:
  flags: [namespace, selector, deleted, volumes, max-backup-age, context, format]
  examples: |
    firebreak backups                     # the backups of every database
    firebreak backups orders/orders-db    # those of one
snapshot:
  flags: [output, hash-names, without-chaos, context]
  examples: |
    firebreak snapshot -o production/    # save the current cluster, for `--world production/`
hash-names:
  flags: [filename, salt, text]
  examples: |
    firebreak hash-names chaos.yaml --salt 0123456789abcdef0123456789abcdef
replay:
  flags: [filename, policy, case, format]
  examples: |
    firebreak replay recordings/
version:
  flags: [client, context, format]
  examples: |
    firebreak version --client
demo:
  flags: [all, ui, serve]
  examples: |
    firebreak demo         # the webhook guards a made-up shop
    firebreak demo --ui    # the console, with the shop's data
serve:
  flags: [config, print-config, end-runs]
  examples: |
    firebreak serve --print-config    # show each setting, and where its value comes from
crds:
  examples: |
    firebreak crds
manifests:
  examples: |
    firebreak manifests rbac
manifests webhooks:
  examples: |
    firebreak manifests webhooks
manifests pods:
  examples: |
    firebreak manifests pods
manifests data:
  examples: |
    firebreak manifests data
manifests backups:
  examples: |
    firebreak manifests backups
manifests rbac:
  examples: |
    firebreak manifests rbac
completions:
  examples: |
    firebreak completions bash    # add `source <(firebreak completions bash)` to ~/.bashrc
man:
  examples: |
    firebreak man man1/

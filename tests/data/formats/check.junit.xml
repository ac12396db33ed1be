<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="firebreak check" tests="9" failures="1" errors="1" skipped="4" time="0">
  <testsuite name="chaos/broken.yaml" tests="1" failures="0" errors="1" skipped="0" time="0">
    <testcase classname="chaos/broken.yaml" name="line 2" time="0"><error type="unreadable" message="InputUnreadable">chaos/broken.yaml:2: unclosed bracket '[', expected ']'</error></testcase>
  </testsuite>
  <testsuite name="chaos/drill.yaml" tests="1" failures="0" errors="0" skipped="0" time="0">
    <testcase classname="chaos/drill.yaml" name="PodChaos payments/drill" time="0"><system-out>PodChaos payments/drill is allowed
  it can hit 10 of 10 pods of StatefulSet payments/ledger for 5m (mode all)
    for example ledger-0, ledger-1, ledger-2, ledger-3, ledger-4 and 5 more

  warning: MinHealthyBreached is lifted by Exemption november
  warning: BudgetExceeded is lifted by Exemption november
  warning: MaxShareExceeded is lifted by Exemption november
  warning: MaxPodsExceeded is lifted by Exemption november
  warning: pods were inferred from manifests and assumed to be healthy</system-out></testcase>
  </testsuite>
  <testsuite name="chaos/half.yaml" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="chaos/half.yaml" name="PodChaos payments/kill-half" time="0"><failure type="denied" message="BudgetExceeded, MaxShareExceeded, MaxPodsExceeded">chaos/half.yaml:1: PodChaos payments/kill-half is denied
  it can hit 6 of 10 pods of StatefulSet payments/ledger for 5m (mode fixed-percent, value "60")
    for example ledger-0, ledger-1, ledger-2, ledger-3, ledger-4 and 1 more

  BudgetExceeded    policies baseline, production, limit respectBudgets: disrupting 6 pods exceeds the limit of 2 set by PodDisruptionBudget payments/ledger
  MaxShareExceeded  policy production, limit maxSharePercent: 60% of StatefulSet payments/ledger (6 of 10 pods) exceeds the limit of 25%
                    for both, at spec.value: reduce the value to 20 or less
  MaxShareExceeded  policy baseline, limit maxSharePercent: 60% of StatefulSet payments/ledger (6 of 10 pods) exceeds the limit of 50%
                    at spec.value: reduce the value to 50 or less
  MaxPodsExceeded   policy trial, limit maxPods (Warn): a blast radius of 6 pods exceeds the limit of 1
                    at spec.value: reduce the value to 10 or less

  the request would be allowed with spec.value: "20"
  for an exception, `firebreak exempt chaos shop --for 2h --reason TEXT --policy=policies --now=2026-11-21T10:00:00Z` prints an Exemption

  warning: MaxPodsExceeded (policy trial, limit maxPods): a blast radius of 6 pods exceeds the limit of 1
  warning: pods were inferred from manifests and assumed to be healthy</failure></testcase>
  </testsuite>
  <testsuite name="chaos/one.yaml" tests="1" failures="0" errors="0" skipped="0" time="0">
    <testcase classname="chaos/one.yaml" name="PodChaos payments/kill-one" time="0"><system-out>PodChaos payments/kill-one is allowed
  it can hit 1 of 10 pods of StatefulSet payments/ledger for 5m (mode one)
    for example ledger-0

  warning: pods were inferred from manifests and assumed to be healthy</system-out></testcase>
  </testsuite>
  <testsuite name="chaos/two.yaml" tests="1" failures="0" errors="0" skipped="0" time="0">
    <testcase classname="chaos/two.yaml" name="PodChaos payments/kill-two" time="0"><system-out>PodChaos payments/kill-two is allowed, with warnings
  it can hit 2 of 10 pods of StatefulSet payments/ledger for 5m (mode fixed, value "2")
    for example ledger-0, ledger-1

  MaxPodsExceeded  policy trial, limit maxPods (Warn): a blast radius of 2 pods exceeds the limit of 1
                   at spec.value: reduce the value to 1 or less

  warning: MaxPodsExceeded (policy trial, limit maxPods): a blast radius of 2 pods exceeds the limit of 1
  warning: pods were inferred from manifests and assumed to be healthy</system-out></testcase>
  </testsuite>
  <testsuite name="shop/ledger.yaml" tests="2" failures="0" errors="0" skipped="2" time="0">
    <testcase classname="shop/ledger.yaml" name="StatefulSet payments/ledger" time="0"><skipped message="no database, and no chaos"/></testcase>
    <testcase classname="shop/ledger.yaml" name="PodDisruptionBudget payments/ledger" time="0"><skipped message="no database, and no chaos"/></testcase>
  </testsuite>
  <testsuite name="shop/orders.yaml" tests="1" failures="0" errors="0" skipped="1" time="0">
    <testcase classname="shop/orders.yaml" name="PerconaXtraDBCluster shop/orders" time="0"><skipped message="not checked, the spec of a database"/><system-out>PerconaXtraDBCluster shop/orders has no backups: spec.backup is missing; no BackupDefaults apply to this database</system-out></testcase>
  </testsuite>
  <testsuite name="shop/values.yaml" tests="1" failures="0" errors="0" skipped="1" time="0">
    <testcase classname="shop/values.yaml" name="line 1" time="0"><skipped message="not a Kubernetes object"/></testcase>
  </testsuite>
</testsuites>

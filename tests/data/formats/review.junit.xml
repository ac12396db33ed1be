<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="firebreak review" tests="5" failures="2" errors="0" skipped="0" time="0">
  <testsuite name="chaos/half.yaml" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="chaos/half.yaml" name="PodChaos payments/kill-half" time="0"><failure type="newly allowed" message="NewlyAllowed">chaos/half.yaml:1: newly allowed
- MaxPodsExceeded  policy production, limit maxPods: a blast radius of 6 pods exceeds the limit of 2</failure></testcase>
  </testsuite>
  <testsuite name="chaos/long.yaml" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="chaos/long.yaml" name="PodChaos payments/kill-long" time="0"><failure type="newly denied" message="NewlyDenied">chaos/long.yaml:1: newly denied
+ DurationExceeded  policy production, limit maxDuration: PodFailure lasts 10m, which exceeds the limit of 6m</failure></testcase>
  </testsuite>
  <testsuite name="chaos/one.yaml" tests="1" failures="0" errors="0" skipped="0" time="0">
    <testcase classname="chaos/one.yaml" name="PodChaos payments/kill-one" time="0"></testcase>
  </testsuite>
  <testsuite name="new/policy.yaml" tests="2" failures="0" errors="0" skipped="0" time="0">
    <testcase classname="new/policy.yaml" name="limit maxPods of policy production" time="0"><system-out>not violated by any object</system-out></testcase>
    <testcase classname="new/policy.yaml" name="limit minHealthy of policy production" time="0"><system-out>not violated by any object</system-out></testcase>
  </testsuite>
</testsuites>

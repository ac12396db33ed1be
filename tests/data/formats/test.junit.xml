<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="firebreak test" tests="4" failures="1" errors="0" skipped="2" time="0">
  <testsuite name="new/policy.yaml" tests="2" failures="0" errors="0" skipped="2" time="0">
    <testcase classname="new/policy.yaml" name="limit maxPods of policy production" time="0"><skipped message="not violated by any test"/><system-out>not violated by any test</system-out></testcase>
    <testcase classname="new/policy.yaml" name="limit minHealthy of policy production" time="0"><skipped message="not violated by any test"/><system-out>not violated by any test</system-out></testcase>
  </testsuite>
  <testsuite name="tests.yaml" tests="2" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="tests.yaml" name="half of it may fail" time="0"></testcase>
    <testcase classname="tests.yaml" name="it may last ten minutes" time="0"><failure type="failed" message="TestFailed">tests.yaml:7: actual verdict (+) differs from expected (-):
-Allow
+Deny
+DurationExceeded  production maxDuration: PodFailure lasts 10m, which exceeds the limit of 6m
+  at spec.duration; set the duration to 6m or less</failure></testcase>
  </testsuite>
</testsuites>

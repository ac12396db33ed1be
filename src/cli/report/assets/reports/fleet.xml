<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="firebreak report">
{% for failure in failures %}
  <testsuite name="{{ failure.cluster }}" tests="1" failures="0" errors="1" skipped="0" time="0">
    <testcase classname="{{ failure.cluster }}" name="read the cluster" time="0">
      <error type="{{ failure.state }}" message="{{ failure.error }}"/>
    </testcase>
  </testsuite>
{% endfor %}
<!-- clusters -->
</testsuites>

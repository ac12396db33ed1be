{% import "shared/text.html" as text %}
{% if not cluster %}
<?xml version="1.0" encoding="UTF-8"?>
{% endif %}
{# One case for each run. A run that proves nothing is never a success: it is skipped, or an error. #}
{% set runs = [report.run] if report.run else report.runs %}
{% set conclusive = runs|selectattr("conclusive")|list %}
{% set failures = conclusive|rejectattr("outcome", "eq", "Passed")|list|length %}
{% set skipped = runs|selectattr("outcome", "eq", "Skipped")|list|length %}
{% set errors = runs|length - conclusive|length - skipped %}
{% if not cluster %}
<testsuites name="firebreak report" tests="{{ runs|length }}" failures="{{ failures }}" errors="{{ errors }}" skipped="{{ skipped }}" time="0">
{% endif %}
  <testsuite name="{{ cluster or "firebreak" }}" tests="{{ runs|length }}" failures="{{ failures }}" errors="{{ errors }}" skipped="{{ skipped }}" time="0">
    <properties><property name="cluster" value="{{ report.cluster }}"/></properties>
{% for it in runs %}
    <testcase classname="{{ cluster ~ "/" if cluster }}{{ it.namespace }}/{{ it.experiment }}" name="{{ it.name }}" time="{{ it.restoreSeconds or (it.recoveryMilliseconds or 0) / 1000 }}">
{% if it.outcome == "Skipped" %}
      <skipped message="{{ it.reason }}"/>
{% elif not it.conclusive %}
      <error type="{{ "NotVerified" if it.outcome == "Passed" else it.outcome or "NotFinished" }}" message="{{ it.reason }}">{{ report.message }}</error>
{% elif it.outcome != "Passed" %}
      <failure type="{{ it.outcome }}" message="{{ it.reason }}">{{ report.message }}</failure>
{% endif %}
{% if report.run %}
      <system-out>{{ report.hypothesis }}
{% if it.availabilityNotMeasured %}
availability not measured
{% endif %}
Requested by: {{ text.requester(report) }}
Approved by: {{ text.approver(report) }}
Exemptions: {{ text.exemptions(report) }}
{% for figure in report.figures if figure.text %}
{{ figure.key }}: {{ figure.text if figure.value is none else figure.value }}
{% endfor %}
{{ report.notMeasured }}
{% for check in report.checks if check.verdict %}
{% if loop.first %}
{{ report.checksTitle }}:
{% endif %}
  {{ check.verdict }}: {{ check.name }}: {{ check.seen }}
{% endfor %}
      </system-out>
{% elif it.availabilityNotMeasured %}
      <system-out>availability not measured</system-out>
{% endif %}
    </testcase>
{% endfor %}
{% if not report.run %}
    <system-out>{{ text.unrecovered(report.totals.recoverySeconds) }}
{% for state, label in [["None", "No backup"], ["Unknown", "No known backup"]] if text.with_backup(report.databases, state) %}
{{ label }}: {{ text.with_backup(report.databases, state) }}
{% endfor %}
    </system-out>
{% endif %}
  </testsuite>
{% if not cluster %}
</testsuites>
{% endif %}

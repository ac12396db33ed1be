//! Static validation of probes and circuit breakers.

use std::collections::BTreeSet;
use std::time::Duration;

use super::http_auth;
use crate::api::common::values::DurationString;
use crate::api::experiment::probe::{ProbeSpec, QuerySpec, SqlSpec};
use crate::api::experiment::sanctioned::{SafetySpec, SanctionedExperimentSpec, SubjectSpec};
use crate::base::object::{Field, Unreadable};
use crate::run::sql_endpoint::SqlEndpoint;

/// Minimum probe interval, and maximum window of results.
const MIN_INTERVAL: Duration = Duration::from_millis(100);
const MAX_WINDOW: Duration = Duration::from_hours(1);
/// Default probe interval.
const DEFAULT_INTERVAL: Duration = Duration::from_secs(5);

/// Returns the validation errors of an experiment's probes and circuit breakers.
pub(super) fn validate(
    field: &Field<'_>,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
) -> Vec<Unreadable> {
    let mut errors = Vec::new();
    for (section, probes) in [
        ("preflight", &spec.preflight.probes),
        ("safety", &spec.safety.probes),
        ("recovery", &spec.recovery.probes),
    ] {
        let section_field = field.get(section);
        let list = section_field.get("probes");
        errors.extend(validate_probes(&list, probes));
        for (field, probe) in list.items().unwrap_or_default().iter().zip(probes) {
            if let Some(sql) = &probe.sql {
                let database = spec.database.as_ref();
                errors.extend(validate_sql(&field.get("sql"), sql, database, namespace));
            }
        }
        if section == "safety" {
            let breakers = section_field.get("circuitBreakers");
            errors.extend(validate_breakers(&breakers, &spec.safety));
        }
    }
    errors
}

/// Returns errors for omitted fields that have no default, and for fields that exclude each other.
pub(super) fn validate_sql(
    field: &Field<'_>,
    sql: &SqlSpec,
    database: Option<&SubjectSpec>,
    namespace: &str,
) -> Vec<Unreadable> {
    let missing = SqlEndpoint::resolve(sql, database, namespace).err();
    let missing = missing.into_iter().flatten();
    let missing = missing.map(|it| field.get(it.name).unreadable(it.expected));
    let both = sql.username.is_some() && sql.username_key.is_some();
    let rows = [
        ("port", sql.port == Some(0), "a port"),
        ("memberPort", sql.member_port == Some(0), "a port"),
        ("usernameKey", both, "at most one of username and usernameKey"),
    ];
    let invalid = rows.into_iter().filter(|(_, invalid, _)| *invalid);
    let invalid = invalid.map(|(name, _, expected)| field.get(name).unreadable(expected));
    missing.chain(invalid).collect()
}

fn validate_probes(list: &Field<'_>, probes: &[ProbeSpec]) -> Vec<Unreadable> {
    let mut names = BTreeSet::new();
    let fields = list.items().unwrap_or_default();
    let all_errors = fields.iter().zip(probes).flat_map(|(field, probe)| {
        let mut errors: Vec<_> =
            validate_name(field, &probe.name, &mut names).into_iter().collect();
        errors.extend(validate_probe(field, probe));
        errors
    });
    all_errors.collect()
}

/// An abort reason names the probe or circuit breaker that caused it, so safety probes and circuit
/// breakers must not share names.
fn validate_breakers(list: &Field<'_>, safety: &SafetySpec) -> Vec<Unreadable> {
    let names = safety.probes.iter().map(|it| it.name.as_str());
    let mut names: BTreeSet<&str> = names.collect();
    let fields = list.items().unwrap_or_default();
    let breakers = fields.iter().zip(&safety.circuit_breakers);
    let all_errors = breakers.flat_map(|(field, breaker)| {
        let mut errors: Vec<_> =
            validate_name(field, &breaker.name, &mut names).into_iter().collect();
        errors.extend(validate_query(&field.get("prometheus"), &breaker.prometheus));
        errors
    });
    all_errors.collect()
}

pub(super) fn validate_name<'a>(
    field: &Field<'_>,
    name: &'a str,
    names: &mut BTreeSet<&'a str>,
) -> Option<Unreadable> {
    let is_unique = !name.is_empty() && names.insert(name);
    (!is_unique).then(|| field.get("name").unreadable("a unique, non-empty name"))
}

fn validate_probe(field: &Field<'_>, probe: &ProbeSpec) -> Vec<Unreadable> {
    let is_set = [
        probe.http.is_some(),
        probe.tcp.is_some(),
        probe.exec.is_some(),
        probe.sql.is_some(),
        probe.prometheus.is_some(),
        probe.condition.is_some(),
    ];
    let mut errors = validate_durations(field, probe);
    if is_set.iter().filter(|it| **it).count() != 1 {
        errors.push(field.unreadable("exactly one of http, tcp, exec, sql, prometheus, condition"));
    }
    if probe.max_failed_percent.is_some_and(|it| it > 100) {
        errors.push(field.get("maxFailedPercent").unreadable("a percentage from 0 to 100"));
    }
    if let Some(http) = &probe.http {
        errors.extend(validate_url(&field.get("http").get("url"), &http.url));
        errors.extend(http_auth::validate(&field.get("http"), &http.into()));
    }
    if let Some(query) = &probe.prometheus {
        errors.extend(validate_query(&field.get("prometheus"), query));
    }
    errors.extend(validate_required(field, probe));
    errors
}

/// Ensures that two attempts never overlap, and that a window holds at least one result.
fn validate_durations(field: &Field<'_>, probe: &ProbeSpec) -> Vec<Unreadable> {
    let interval = probe.interval.map_or(DEFAULT_INTERVAL, |it| it.0);
    let is = |span: Option<DurationString>, invalid: &dyn Fn(Duration) -> bool| {
        span.is_some_and(|it| invalid(it.0))
    };
    let rows = [
        (
            "interval",
            is(probe.interval, &|it| it < MIN_INTERVAL),
            "a duration of at least \"100ms\"",
        ),
        (
            "timeout",
            is(probe.timeout, &|it| it.is_zero() || it > interval),
            "a positive duration no longer than the interval",
        ),
        (
            "over",
            is(probe.over, &|it| it < interval || it > MAX_WINDOW),
            "a duration between the interval and \"1h\"",
        ),
    ];
    let invalid = rows.into_iter().filter(|(_, invalid, _)| *invalid);
    invalid.map(|(name, _, expected)| field.get(name).unreadable(expected)).collect()
}

/// Returns errors for required fields that are empty or invalid.
fn validate_required(field: &Field<'_>, probe: &ProbeSpec) -> Vec<Unreadable> {
    let mut rows: Vec<(&str, &str, bool, &str)> = Vec::new();
    if let Some(tcp) = &probe.tcp {
        rows.push(("tcp", "host", tcp.host.is_empty(), "a host"));
        rows.push(("tcp", "port", tcp.port == 0, "a port"));
    }
    if let Some(exec) = &probe.exec {
        rows.push(("exec", "command", exec.command.is_empty(), "a command"));
    }
    if let Some(it) = &probe.condition {
        let version = it.api_version.is_empty() || it.api_version.matches('/').count() > 1;
        rows.push(("condition", "apiVersion", version, "an API version such as \"apps/v1\""));
        rows.push(("condition", "kind", it.kind.is_empty(), "a kind"));
        rows.push(("condition", "name", it.name.is_empty(), "a name"));
        rows.push(("condition", "type", it.of_type.is_empty(), "a condition type"));
    }
    let invalid = rows.into_iter().filter(|(_, _, invalid, _)| *invalid);
    let errors =
        invalid.map(|(kind, name, _, expected)| field.get(kind).get(name).unreadable(expected));
    errors.collect()
}

fn validate_query(field: &Field<'_>, query: &QuerySpec) -> Vec<Unreadable> {
    let mut errors = validate_url(&field.get("url"), &query.url);
    errors.extend(http_auth::validate(field, &query.into()));
    if query.over.is_none() && query.under.is_none() {
        errors.push(field.get("over").unreadable("at least one of over and under"));
    }
    if query.query.trim().is_empty() {
        errors.push(field.get("query").unreadable("a query"));
    }
    errors
}

fn validate_url(field: &Field<'_>, url: &str) -> Vec<Unreadable> {
    let supported = ["http://", "https://"].iter().any(|it| url.starts_with(it));
    if supported {
        Vec::new()
    } else {
        vec![field.unreadable_unquoted("a URL that starts with http:// or https://")]
    }
}

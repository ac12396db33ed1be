//! Aims probes and queries at a scratch instance, and judges their results against the targets.

use std::time::Duration;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::reason::{
    DATA_AGE_UNKNOWN, Ending, PAST_POINT_IN_TIME, RESTORED, RPO_EXCEEDED, RTO_EXCEEDED, one_line,
};
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::probe::{ProbeSpec, SqlSpec, SqlTlsMode};
use crate::api::experiment::restore::{AssertionSpec, RestoreMethod, RestoreSpec, RestoreStatus};
use crate::api::experiment::sanctioned::TargetRole;
use crate::api::experiment::status::{Check, CheckOutcome};
use crate::base::calendar::{format_duration, format_measured};

/// Placeholder for the address of the scratch pod in `tcp` and `http` probes.
pub(crate) const SCRATCH_HOST: &str = "$(SCRATCH_HOST)";

/// Queries that count the tables of a database.
pub(crate) const POSTGRES_TABLES: &str = "SELECT count(*) FROM pg_stat_user_tables";
pub(crate) const MYSQL_TABLES: &str = "SELECT count(*) FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')";

/// The value that a query returned, or the server's error. `None` is NULL or no row.
pub(crate) type Answer = Result<Option<String>, String>;

impl RestoreSpec {
    /// Returns the queries: the assertions, and then `dataTimeQuery`.
    pub(crate) fn queries(&self) -> Vec<String> {
        let assertions = self.assertions.iter().map(|it| &it.query);
        assertions.chain(&self.data_time_query).cloned().collect()
    }

    /// Returns the login for the queries on the instance at `host`.
    pub(crate) fn login(&self, host: &str) -> SqlSpec {
        self.aim_sql(self.sql.clone().unwrap_or_default(), host)
    }

    /// Returns probes that check the instance at `host` instead of the source.
    pub(crate) fn aim(&self, probes: &[ProbeSpec], host: &str) -> Vec<ProbeSpec> {
        let aim = |mut probe: ProbeSpec| {
            probe.sql = probe.sql.map(|it| self.aim_sql(it, host));
            if let Some(exec) = &mut probe.exec {
                exec.member = TargetRole::Any;
            }
            if let Some(tcp) = &mut probe.tcp {
                host.clone_into(&mut tcp.host);
            }
            if let Some(http) = &mut probe.http {
                let bracketed = host.contains(':').then(|| format!("[{host}]"));
                http.url = http.url.replace(SCRATCH_HOST, bracketed.as_deref().unwrap_or(host));
            }
            probe
        };
        probes.iter().cloned().map(aim).collect()
    }

    fn aim_sql(&self, sql: SqlSpec, host: &str) -> SqlSpec {
        let has_new_ca = self.job.is_none() && sql.ca_secret.is_none();
        SqlSpec {
            host: host.to_owned(),
            tls: match sql.tls {
                SqlTlsMode::Verify if has_new_ca => SqlTlsMode::Encrypt,
                other @ (SqlTlsMode::Verify | SqlTlsMode::Encrypt | SqlTlsMode::Disable) => other,
            },
            ..sql
        }
    }

    /// Records the age of the recovered data, and returns the ending of a drill whose assertions
    /// and probes have passed.
    pub(crate) fn conclude(&self, status: &mut RestoreStatus, answers: &[Answer]) -> Ending {
        let answer = answers.get(self.assertions.len());
        let data_time = match answer.map(data_time).transpose() {
            Ok(time) => time,
            Err(problem) => {
                return Ending::new(DATA_AGE_UNKNOWN, format!("dataTimeQuery {problem}"));
            }
        };
        let reference = status.point_in_time.unwrap_or(status.started_at).0;
        let bound = status.backup_finished_at.filter(|_| status.point_in_time.is_none());
        let age = data_time.or(bound.map(|it| it.0)).map(|it| seconds(it, reference));
        status.data_time = data_time.map(Rfc3339Time);
        status.data_age_seconds = age;
        let [took, old] =
            [status.restore_seconds, age].map(|it| Duration::from_secs(it.unwrap_or(0)));
        // An operator replays the log on its backup.
        let is_dump = status.method == RestoreMethod::Job;
        let described = match (data_time, age) {
            (Some(_), _) => format!("the recovered data is {} old", format_measured(old)),
            (None, Some(_)) if is_dump => {
                format!("the latest backup is {} old", format_measured(old))
            }
            (None, Some(_)) => {
                format!("the recovered data is at most {} old", format_measured(old))
            }
            (None, None) => "the age of the recovered data was not measured".to_owned(),
        };
        let summary = format!("restored in {}; {described}", format_measured(took));
        let missed = |reason, target: &str, limit| {
            Ending::new(reason, format!("{summary}; the {target} is {}", format_duration(limit)))
        };
        let is_past = status.point_in_time.is_some()
            && data_time.is_some_and(|it| seconds(reference, it) > 1);
        if is_past {
            let message = format!("the instance has data from after {reference}");
            return Ending::new(PAST_POINT_IN_TIME, message);
        }
        match (self.rto.filter(|it| took > it.0), self.rpo) {
            (Some(rto), _) => missed(RTO_EXCEEDED, "RTO", rto.0),
            (None, Some(rpo)) if (data_time.is_some() || is_dump) && old > rpo.0 => {
                missed(RPO_EXCEEDED, "RPO", rpo.0)
            }
            (None, Some(rpo)) if age.is_none() || old > rpo.0 => {
                let message = format!("{summary}; set dataTimeQuery to compare it with the RPO");
                Ending::new(DATA_AGE_UNKNOWN, message)
            }
            (None, _) => match status.unchecked_gap() {
                Some(cause) => {
                    let message = format!(
                        "{summary}; a gap in the archive is not ruled out, because {cause}"
                    );
                    Ending::new(RESTORED, message)
                }
                None => Ending::new(RESTORED, &summary),
            },
        }
    }
}

/// Returns the seconds from one time to a later one, rounded up, or else zero.
pub(crate) fn seconds(from: Timestamp, to: Timestamp) -> u64 {
    let elapsed = Duration::try_from(to.duration_since(from)).unwrap_or_default();
    elapsed.as_secs() + u64::from(elapsed.subsec_nanos() > 0)
}

/// Parses the result of `dataTimeQuery`.
fn data_time(answer: &Answer) -> Result<Timestamp, String> {
    let text = answer.as_ref().map_err(|error| format!("failed: {error}"))?;
    let text = text.as_deref().ok_or("returned no value")?;
    let epoch = || Timestamp::from_second(text.split('.').next()?.parse().ok()?).ok();
    let utc = || TimeZone::UTC.to_timestamp(text.parse::<DateTime>().ok()?).ok();
    let parsed = epoch().or_else(|| text.parse().ok()).or_else(utc);
    parsed.ok_or_else(|| "returned neither a timestamp nor seconds since 1970".to_owned())
}

impl AssertionSpec {
    /// Judges the answer to the query. The result quotes numbers but no text, because more people
    /// may read a run than its database.
    pub(crate) fn check(&self, answer: &Answer) -> Check {
        let value = answer.as_ref().ok().and_then(Option::as_deref);
        let number = value.and_then(|it| it.parse::<f64>().ok()).filter(|it| it.is_finite());
        let is_boolean = |it: &&str| ["true", "false"].contains(it);
        let quoted = value.filter(|it| number.is_some() || is_boolean(it));
        let found = match (answer, quoted) {
            (Err(error), _) => format!("the query failed: {error}"),
            (Ok(None), _) => "the query returned no value".to_owned(),
            (Ok(Some(_)), None) => "the query returned text".to_owned(),
            (Ok(Some(_)), Some(it)) => format!("the query returned {it}"),
        };
        let is_plain = self.equals.is_none() && self.min.is_none() && self.max.is_none();
        let expectations = [
            is_plain.then(|| (matches!(value, Some("true" | "1")), "true".to_owned())),
            self.equals.as_deref().map(|it| (value == Some(it), format!("{it:?}"))),
            self.min.map(|min| (number.is_some_and(|it| it >= min), format!("at least {min}"))),
            self.max.map(|max| (number.is_some_and(|it| it <= max), format!("at most {max}"))),
        ];
        let unmet = expectations.into_iter().flatten().find(|(is_met, _)| !is_met);
        let (result, seen) = match unmet {
            None => (CheckOutcome::Good, found),
            Some((_, expected)) => (CheckOutcome::Bad, format!("{found}; expected {expected}")),
        };
        Check { name: format!("Assertion:{}", self.name), result, seen: one_line(&seen) }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn answer(text: &str) -> Answer {
        match text {
            "NULL" => Ok(None),
            "ERROR" => Err("no such table".to_owned()),
            text => Ok(Some(text.to_owned())),
        }
    }

    #[test]
    fn assertion_passes_only_with_the_expected_value_and_quotes_no_text() {
        for (expect, good, bad) in [
            (json!({}), &["true", "1"][..], &["false", "0", "2", "secret"][..]),
            (json!({"equals": "secret"}), &["secret"], &["secret2", "1"]),
            (json!({"min": 3}), &["3", "1e3"], &["2.9", "inf", "NaN", "secret"]),
            (json!({"min": 1, "max": 2}), &["1", "2"], &["0", "3"]),
        ] {
            let spec = json!({"name": "a", "query": "q"});
            let spec = crate::recover::fields::merged(spec, &expect);
            let spec: AssertionSpec = serde_json::from_value(spec).unwrap();
            let bad = bad.iter().chain(&["NULL", "ERROR"]);
            let cases = good.iter().map(|it| (it, CheckOutcome::Good));
            for (value, result) in cases.chain(bad.map(|it| (it, CheckOutcome::Bad))) {
                let check = spec.check(&answer(value));
                assert_eq!(check.result, result, "{expect} {value}");
                assert!(!check.seen.contains("returned secret"), "{}", check.seen);
            }
        }
    }

    #[test]
    fn data_time_is_read_as_each_engine_prints_it() {
        let expected: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
        for text in [
            "2026-10-01 10:00:00+00",
            "2026-10-01 12:00:00+02:00",
            "2026-10-01 10:00:00",
            "1790848800",
            "1790848800.000000",
        ] {
            assert_eq!(data_time(&answer(text)), Ok(expected), "{text}");
        }
        for text in ["NULL", "ERROR", "secret", ""] {
            assert!(!data_time(&answer(text)).unwrap_err().contains("secret"));
        }
    }

    /// Returns the reason and the age of the data, for a point in time and the time of the data.
    fn conclude(
        spec: Value,
        point: Option<&str>,
        data: Option<&str>,
    ) -> (&'static str, Option<u64>) {
        let spec: RestoreSpec = serde_json::from_value(spec).unwrap();
        let at = |time: &str| format!("2026-10-01T{time}Z");
        let method = if spec.job.is_some() { "Job" } else { "CloudNativePG" };
        let status = json!({"method": method, "instance": "i", "restoreSeconds": 60,
            "startedAt": at("10:00:00"), "backupFinishedAt": at("08:00:00"),
            "pointInTime": point.map(at)});
        let mut status: RestoreStatus = serde_json::from_value(status).unwrap();
        let answers: Vec<Answer> = data.iter().map(|it| answer(&at(it))).collect();
        let reason = spec.conclude(&mut status, &answers).reason;
        (reason, status.data_age_seconds)
    }

    #[test]
    fn targets_are_missed_or_met_only_on_evidence() {
        let nine = Some("09:00:00");
        for (spec, point, data, expected) in [
            (json!({"rto": "1m"}), None, None, (RESTORED, Some(7200))),
            (json!({"rto": "59s"}), None, None, (RTO_EXCEEDED, Some(7200))),
            (json!({"rpo": "2h"}), None, None, (RESTORED, Some(7200))),
            (json!({"rpo": "1h"}), None, None, (DATA_AGE_UNKNOWN, Some(7200))),
            (json!({"rpo": "1h", "job": {}}), None, None, (RPO_EXCEEDED, Some(7200))),
            (json!({"rpo": "2h", "job": {}}), None, None, (RESTORED, Some(7200))),
            (json!({"rpo": "1h"}), None, nine, (RESTORED, Some(3600))),
            (json!({"rpo": "59m"}), None, nine, (RPO_EXCEEDED, Some(3600))),
            (json!({"rpo": "1s"}), None, Some("10:00:30"), (RESTORED, Some(0))),
            (json!({"rpo": "1m"}), nine, Some("08:59:00"), (RESTORED, Some(60))),
            (json!({"rpo": "9h"}), nine, None, (DATA_AGE_UNKNOWN, None)),
            (json!({}), nine, Some("09:00:02"), (PAST_POINT_IN_TIME, Some(0))),
            (json!({}), None, Some("noon"), (DATA_AGE_UNKNOWN, None)),
        ] {
            assert_eq!(conclude(spec.clone(), point, data), expected, "{spec} {point:?} {data:?}");
        }
    }
}

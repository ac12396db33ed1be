//! Exposition formats: the Prometheus text format, and OpenMetrics, which differs only in counter
//! names, bucket bounds and the EOF marker.

use std::fmt::Write as _;

use prometheus::TEXT_FORMAT;

use super::exemplars::Exemplars;

/// Metrics exposition format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExpositionFormat {
    /// Prometheus text format.
    Classic,
    /// OpenMetrics 1.0.
    Open,
}

/// Media type of OpenMetrics.
const OPENMETRICS_MEDIA_TYPE: &str = "application/openmetrics-text";

impl ExpositionFormat {
    /// Chooses the format for an `Accept` header: OpenMetrics if it is listed.
    #[must_use]
    pub fn negotiate(accept: &str) -> Self {
        let is_openmetrics =
            |range: &str| range.split(';').next().map(str::trim) == Some(OPENMETRICS_MEDIA_TYPE);
        if accept.split(',').any(is_openmetrics) { Self::Open } else { Self::Classic }
    }

    /// Returns the `Content-Type` of the response.
    #[must_use]
    pub fn content_type(self) -> &'static str {
        match self {
            Self::Classic => TEXT_FORMAT,
            Self::Open => "application/openmetrics-text; version=1.0.0; charset=utf-8",
        }
    }
}

/// Converts the Prometheus text format to OpenMetrics and appends exemplars to buckets.
pub(super) fn to_openmetrics(exposition: &str, exemplars: &Exemplars) -> String {
    let mut text = String::with_capacity(exposition.len() + exposition.len() / 16);
    for line in exposition.lines() {
        // Writing to a `String` cannot fail.
        let _ = match (split_metadata(line), split_bucket(line)) {
            (Some((keyword, name, rest)), _) => {
                let name = name.strip_suffix("_total").unwrap_or(name);
                writeln!(text, "# {keyword} {name} {rest}")
            }
            (None, Some((series, bound, after))) => {
                let is_integer = bound.bytes().all(|it| it.is_ascii_digit());
                let point = if is_integer { ".0" } else { "" };
                let exemplar = exemplars.suffix(series, bound);
                writeln!(text, "{series}le=\"{bound}{point}{after}{exemplar}")
            }
            (None, None) => writeln!(text, "{line}"),
        };
    }
    text.push_str("# EOF\n");
    text
}

/// Splits a `# HELP` or `# TYPE` line into keyword, family name and remainder. OpenMetrics omits
/// `_total` from the family name of a counter.
fn split_metadata(line: &str) -> Option<(&str, &str, &str)> {
    let (keyword, rest) = line.strip_prefix("# ")?.split_once(' ')?;
    let (name, rest) = rest.split_once(' ')?;
    Some((keyword, name, rest))
}

/// Splits a bucket line into series, upper bound and remainder. OpenMetrics requires a decimal
/// point in the bound.
fn split_bucket(line: &str) -> Option<(&str, &str, &str)> {
    // `le` is the last label. Earlier label values may contain anything.
    let (series, rest) = line.rsplit_once("le=\"")?;
    let length = rest.find('"')?;
    let (bound, after) = rest.split_at_checked(length)?;
    let is_bucket = !bound.is_empty() && after.starts_with("\"} ") && series.ends_with(['{', ',']);
    is_bucket.then_some((series, bound, after))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::{Family, Metrics};
    use super::*;

    #[test]
    fn format_follows_accept_header() {
        let prometheus = "application/openmetrics-text;version=1.0.0,\
            application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";
        let rows = [
            (prometheus, ExpositionFormat::Open),
            ("text/plain, application/openmetrics-text", ExpositionFormat::Open),
            ("text/plain;version=0.0.4", ExpositionFormat::Classic),
            ("*/*", ExpositionFormat::Classic),
            ("", ExpositionFormat::Classic),
        ];
        for (accept, expected) in rows {
            assert_eq!(ExpositionFormat::negotiate(accept), expected, "{accept}");
        }
    }

    #[test]
    fn counters_buckets_and_eof_follow_openmetrics() {
        let exposition = "\
# HELP a_total How often.
# TYPE a_total counter
a_total{why=\"le=\\\"5\\\"\"} 2
# HELP b_seconds How long.
# TYPE b_seconds histogram
b_seconds_bucket{x=\"y\",le=\"0.5\"} 0
b_seconds_bucket{x=\"y\",le=\"300\"} 1
b_seconds_bucket{x=\"y\",le=\"+Inf\"} 1
";
        let expected = "\
# HELP a How often.
# TYPE a counter
a_total{why=\"le=\\\"5\\\"\"} 2
# HELP b_seconds How long.
# TYPE b_seconds histogram
b_seconds_bucket{x=\"y\",le=\"0.5\"} 0
b_seconds_bucket{x=\"y\",le=\"300.0\"} 1
b_seconds_bucket{x=\"y\",le=\"+Inf\"} 1
# EOF
";
        assert_eq!(to_openmetrics(exposition, &Exemplars::default()), expected);
    }

    #[test]
    fn bucket_has_newest_trace_as_exemplar() {
        let metrics = Metrics::default();
        for (millis, trace) in [(3, "old"), (4, "new"), (2000, "slow")] {
            let elapsed = Duration::from_millis(millis);
            metrics.observe(Family::Answers, &["validate"], elapsed);
            metrics.add_exemplar(Family::Answers, &["validate"], elapsed, trace);
        }
        let exposition = metrics.encode_as(ExpositionFormat::Open);
        let exemplar_of = |bound: &str| {
            let family = "firebreak_admission_duration_seconds_bucket";
            let series = format!("{family}{{webhook=\"validate\",le=\"{bound}\"}} ");
            let mut lines = exposition.lines();
            let line = lines.find_map(|it| it.strip_prefix(&series)).unwrap();
            line.split(' ').skip(1).take(3).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(exemplar_of("0.005"), "# {trace_id=\"new\"} 0.004");
        assert_eq!(exemplar_of("+Inf"), "# {trace_id=\"slow\"} 2");
        assert_eq!(exemplar_of("0.01"), "");
        assert!(!metrics.encode().contains("trace_id"));
    }
}

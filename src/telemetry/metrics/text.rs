//! Exposition formats: the Prometheus text format, and OpenMetrics, which differs only in counter
//! names, bucket bounds and the EOF marker.

use std::fmt::Write as _;

use prometheus::TEXT_FORMAT;

use super::exemplars::Exemplars;

/// Metrics exposition format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// Prometheus text format.
    Classic,
    /// OpenMetrics 1.0.
    Open,
}

/// Media type of OpenMetrics.
const OPEN: &str = "application/openmetrics-text";

impl Format {
    /// Chooses the format for an `Accept` header: OpenMetrics if it is listed.
    #[must_use]
    pub fn accepted(accept: &str) -> Self {
        let named = |range: &str| range.split(';').next().map(str::trim) == Some(OPEN);
        if accept.split(',').any(named) {
            Self::Open
        } else {
            Self::Classic
        }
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
pub(super) fn open(page: &str, exemplars: &Exemplars) -> String {
    let mut text = String::with_capacity(page.len() + page.len() / 16);
    for line in page.lines() {
        // Writing to a `String` cannot fail.
        let _ = match (about(line), bucket(line)) {
            (Some((word, name, rest)), _) => {
                let name = name.strip_suffix("_total").unwrap_or(name);
                writeln!(text, "# {word} {name} {rest}")
            }
            (None, Some((series, bound, after))) => {
                let whole = bound.bytes().all(|it| it.is_ascii_digit());
                let point = if whole { ".0" } else { "" };
                let exemplar = exemplars.behind(series, bound);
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
fn about(line: &str) -> Option<(&str, &str, &str)> {
    let (word, rest) = line.strip_prefix("# ")?.split_once(' ')?;
    let (name, rest) = rest.split_once(' ')?;
    Some((word, name, rest))
}

/// Splits a bucket line into series, upper bound and remainder. OpenMetrics requires a decimal
/// point in the bound.
fn bucket(line: &str) -> Option<(&str, &str, &str)> {
    // `le` is the last label. Earlier label values may contain anything.
    let (series, rest) = line.rsplit_once("le=\"")?;
    let length = rest.find('"')?;
    let (bound, after) = rest.split_at_checked(length)?;
    let is_one = !bound.is_empty() && after.starts_with("\"} ") && series.ends_with(['{', ',']);
    is_one.then_some((series, bound, after))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::{Family, Metrics};
    use super::*;

    #[test]
    fn a_scraper_gets_what_it_asks_for() {
        let prometheus = "application/openmetrics-text;version=1.0.0,\
            application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";
        let rows = [
            (prometheus, Format::Open),
            ("text/plain, application/openmetrics-text", Format::Open),
            ("text/plain;version=0.0.4", Format::Classic),
            ("*/*", Format::Classic),
            ("", Format::Classic),
        ];
        for (accept, expected) in rows {
            assert_eq!(Format::accepted(accept), expected, "{accept}");
        }
    }

    #[test]
    fn counters_buckets_and_the_end_are_as_openmetrics_wants_them() {
        let page = "\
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
        assert_eq!(open(page, &Exemplars::default()), expected);
    }

    #[test]
    fn the_newest_trace_of_a_bucket_stands_behind_it() {
        let metrics = Metrics::default();
        for (millis, trace) in [(3, "old"), (4, "new"), (2000, "slow")] {
            let took = Duration::from_millis(millis);
            metrics.observe(Family::Answers, &["validate"], took);
            metrics.exemplify((Family::Answers, &["validate"]), took, trace);
        }
        let page = metrics.page_as(Format::Open);
        let behind = |bound: &str| {
            let family = "firebreak_admission_duration_seconds_bucket";
            let series = format!("{family}{{webhook=\"validate\",le=\"{bound}\"}} ");
            let mut lines = page.lines();
            let line = lines.find_map(|it| it.strip_prefix(&series)).unwrap();
            line.split(' ')
                .skip(1)
                .take(3)
                .collect::<Vec<_>>()
                .join(" ")
        };
        assert_eq!(behind("0.005"), "# {trace_id=\"new\"} 0.004");
        assert_eq!(behind("+Inf"), "# {trace_id=\"slow\"} 2");
        assert_eq!(behind("0.01"), "");
        assert!(!metrics.page().contains("trace_id"));
    }
}

//! Chooses between the Prometheus text format and OpenMetrics, which also has exemplars.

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
            Self::Classic => "text/plain; version=0.0.4",
            Self::Open => "application/openmetrics-text; version=1.0.0; charset=utf-8",
        }
    }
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
    fn counters_buckets_and_eof_follow_each_format() {
        let metrics = Metrics::default();
        metrics.count(Family::Exempted, &["le=\"5\"\n"]);
        metrics.observe(Family::AbortTime, &[], Duration::from_secs(200));
        let counter = r#"firebreak_exemption_uses_total{exemption="le=\"5\"\n"} 1"#;
        let last_bucket = r#"firebreak_abort_latency_seconds_bucket{le="+Inf"} 1"#;

        let classic = metrics.encode_as(ExpositionFormat::Classic);
        for expected in [
            "# TYPE firebreak_exemption_uses_total counter",
            counter,
            r#"firebreak_abort_latency_seconds_bucket{le="300"} 1"#,
            last_bucket,
        ] {
            assert!(classic.lines().any(|line| line == expected), "{expected}:\n{classic}");
        }
        assert!(!classic.contains("# EOF"), "{classic}");

        let open = metrics.encode_as(ExpositionFormat::Open);
        for expected in [
            "# TYPE firebreak_exemption_uses counter",
            counter,
            r#"firebreak_abort_latency_seconds_bucket{le="300.0"} 1"#,
            last_bucket,
        ] {
            assert!(open.lines().any(|line| line == expected), "{expected}:\n{open}");
        }
        assert!(open.ends_with("\n# EOF\n"), "{open}");
    }

    #[test]
    fn bucket_has_newest_trace_as_exemplar() {
        let metrics = Metrics::default();
        for (millis, trace) in [(3, Some("old")), (4, Some("new")), (5, None), (2000, Some("slow"))]
        {
            let elapsed = Duration::from_millis(millis);
            metrics.observe_traced(
                Family::Answers,
                &["validate"],
                elapsed,
                trace.map(str::to_owned),
            );
        }
        let exposition = metrics.encode_as(ExpositionFormat::Open);
        let exemplar_of = |bound: &str| {
            let family = "firebreak_admission_duration_seconds_bucket";
            let series = format!("{family}{{le=\"{bound}\",webhook=\"validate\"}} ");
            let mut lines = exposition.lines();
            let line = lines.find_map(|line| line.strip_prefix(&series)).unwrap();
            line.split(' ').skip(1).take(3).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(exemplar_of("0.005"), "# {trace_id=\"new\"} 0.004");
        assert_eq!(exemplar_of("+Inf"), "# {trace_id=\"slow\"} 2.0");
        assert_eq!(exemplar_of("0.01"), "");
        assert!(!metrics.encode().contains("trace_id"));
    }
}

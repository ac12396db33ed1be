//! Widens the default safety limits of a run to the failures that its experiment expects.

use std::time::Duration;

use super::plan::Plan;
use crate::api::common::values::DurationString;
use crate::api::experiment::probe::SqlProbeMode;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;

/// Outage that breaches a probe with its defaults: a quarter of a minute.
const DEFAULT_OUTAGE_LIMIT: Duration = Duration::from_secs(15);

/// Lets the evidence probe fail until recovery, and lets the objective for downtime decide on an outage that it allows.
pub(crate) fn widen(spec: &mut SanctionedExperimentSpec, plan: &mut Plan) {
    let SanctionedExperimentSpec { safety, recovery, objectives, evidence_probe, .. } = spec;
    let allowed = objectives
        .and_then(|objectives| objectives.max_downtime)
        .map_or(Duration::ZERO, |limit| limit.0);
    if safety.max_no_primary.is_none() {
        plan.max_no_primary = plan.max_no_primary.max(allowed);
    }
    for probe in &mut safety.probes {
        // A lasting fault needs something that aborts it. For writes, that is `maxNoPrimary`.
        let is_bounded = plan.lasts.is_none()
            || probe.sql.iter().any(|sql| sql.mode == SqlProbeMode::WriteThenRead);
        if evidence_probe.as_ref() == Some(&probe.name) {
            probe.max_failed_percent = Some(100);
            if let Some(query) = &mut probe.prometheus {
                query.lasting = Some(DurationString(plan.max_duration()));
            }
            recovery.probes.push(probe.clone());
        } else if probe.is_client() && is_bounded && allowed > DEFAULT_OUTAGE_LIMIT {
            probe.max_failed_percent.get_or_insert(100);
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;
    use crate::run::native;

    #[test]
    fn only_expected_failures_are_tolerated() {
        let kill = json!({"podDelete": {}});
        let partition = json!({"partition": {"duration": "5m"}});
        let run =
            Object::new(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "run"}}))
                .unwrap();
        for (fault, downtime, limits, without_primary) in [
            (&kill, "10s", [None, None, Some(5), Some(100)], 60),
            (&kill, "2m", [Some(100), Some(100), Some(5), Some(100)], 120),
            (&partition, "30s", [Some(100), None, Some(5), Some(100)], 60),
        ] {
            let value = json!({"hypothesis": "served", "native": fault, "evidenceProbe": "calm",
                "objectives": {"maxDowntime": downtime}, "safety": {"probes": [
                {"name": "writes", "sql": {"mode": "WriteThenRead"}},
                {"name": "shop", "http": {"url": "http://shop"}},
                {"name": "strict", "maxFailedPercent": 5, "sql": {}},
                {"name": "calm", "exec": {"command": ["true"]}}]}});
            let mut spec: SanctionedExperimentSpec = serde_json::from_value(value).unwrap();
            let experiment =
                native::experiment(spec.native.as_ref().unwrap(), run.reference(), &[]);
            let mut plan = Plan::new(&spec, &experiment);
            widen(&mut spec, &mut plan);
            let found: Vec<_> =
                spec.safety.probes.iter().map(|probe| probe.max_failed_percent).collect();
            assert_eq!(spec.recovery.probes, spec.safety.probes[3..]);
            assert_eq!(found, limits, "{downtime}");
            assert_eq!(plan.max_no_primary.as_secs(), without_primary);
        }
    }
}

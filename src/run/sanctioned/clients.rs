//! Static validation of objectives, load and evidence.

use crate::api::crds::spec_schema;
use crate::api::experiment::clients::{LoadSpec, ObjectivesSpec};
use crate::api::experiment::probe::{ProbeSpec, SqlProbeMode};
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::base::object::{Field, Object, Unreadable};
use crate::guard::policy::schema_errors;
use crate::run::region;

const WRITE_PROBE: &str = "an sql probe with mode WriteThenRead in spec.safety.probes";

/// Returns the errors in `objectives`, `load` and `evidenceProbe`.
pub(super) fn validate(object: &Object, spec: &SanctionedExperimentSpec) -> Vec<Unreadable> {
    if has_unknown_field(object) {
        return schema_errors(object);
    }

    let objectives = spec.objectives.unwrap_or_default();
    let [objectives_field, load_field] = ["objectives", "load"].map(|name| object.spec().get(name));
    let probes = &spec.safety.probes;
    let rules = [
        (
            object.spec().get("evidenceProbe"),
            spec.evidence_probe
                .as_ref()
                .is_none_or(|name| probes.iter().any(|probe| probe.name == *name)),
            "the name of a probe in spec.safety.probes",
        ),
        (
            objectives_field.clone(),
            objectives == ObjectivesSpec::default() || probes.iter().any(ProbeSpec::is_client),
            "an http, tcp or sql probe in spec.safety.probes, which measures them",
        ),
        (
            objectives_field.get("minAvailability"),
            objectives.min_availability.is_none_or(|percent| (0.0..=100.0).contains(&percent)),
            "a percentage from 0 to 100",
        ),
        (
            objectives_field.get("minAvailability"),
            objectives.min_availability.is_none_or(|percent| percent <= 0.0 || percent > 1.0),
            "a percentage such as 99.9, and not a fraction",
        ),
        (
            objectives_field.get("maxDataLoss"),
            objectives.max_data_loss.is_none() || probes.iter().any(writes),
            WRITE_PROBE,
        ),
        (
            object.spec().get("safety").get("probes"),
            region::replica_cluster(spec).is_none() || probes.iter().any(writes),
            WRITE_PROBE,
        ),
    ];
    let broken = rules
        .into_iter()
        .chain(load_rules(spec.load, &load_field, probes))
        .filter(|(_, holds, _)| !holds);
    broken.map(|(field, _, expected)| field.unreadable(expected)).collect()
}

/// Returns each field of `load`, whether it is valid, and what it should be.
fn load_rules<'o>(
    load: Option<LoadSpec>,
    load_field: &Field<'o>,
    probes: &[ProbeSpec],
) -> [(Field<'o>, bool, &'static str); 3] {
    [
        (
            load_field.clone(),
            load.is_none() || probes.iter().any(writes),
            "an sql probe with mode WriteThenRead in spec.safety.probes, which writes it",
        ),
        (
            load_field.get("connections"),
            load.is_none_or(|load| (1..=16).contains(&load.connections)),
            "1 to 16",
        ),
        (
            load_field.get("writesPerSecond"),
            load.is_none_or(|load| (1..=100).contains(&load.writes_per_second)),
            "1 to 100",
        ),
    ]
}

fn has_unknown_field(object: &Object) -> bool {
    let Some((schema, fields)) = spec_schema(super::KIND).zip(object.value()["spec"].as_object())
    else {
        return false;
    };
    fields.keys().any(|name| schema["properties"].get(name).is_none())
}

fn writes(probe: &ProbeSpec) -> bool {
    probe.sql.as_ref().is_some_and(|sql| sql.mode == SqlProbeMode::WriteThenRead)
}

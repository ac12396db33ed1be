//! Region drills: runs that take out the members in one region, or a whole database that has a replica cluster.
//!
//! firebreak only measures. The operator or the run's Job promotes and redirects.

use super::observed::RunSubject;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::chaos::run_job::REPLICA_CLUSTER_ANNOTATION;

pub(crate) const REGION_LABEL: &str = "topology.kubernetes.io/region";

/// Returns the name of the replica cluster that the experiment's Job promotes.
pub(crate) fn replica_cluster(spec: &SanctionedExperimentSpec) -> Option<&str> {
    let job = spec.template.as_ref().filter(|template| template["kind"] == "Job")?;
    job["metadata"]["annotations"][REPLICA_CLUSTER_ANNOTATION].as_str()
}

pub(crate) fn is_drill(spec: &SanctionedExperimentSpec) -> bool {
    let selects_region = spec
        .template
        .iter()
        .any(|template| template["spec"]["selector"]["nodeSelectors"][REGION_LABEL].is_string());
    spec.database.is_some() && (selects_region || replica_cluster(spec).is_some())
}

/// Returns a database and its replica cluster as one. Their specs change, and their operator is busy, because of the drill.
pub(crate) fn join(own: RunSubject, replica: RunSubject) -> RunSubject {
    RunSubject {
        size: own.size.saturating_add(replica.size),
        members: [own.members, replica.members].concat(),
        has_primary: true,
        probable_primary: None,
        unhealthy: own.unhealthy.or(replica.unhealthy),
        busy: None,
        failing: None,
        generation: None,
        ..own
    }
}

/// Leaves one member as the primary. Each cluster labels one, so only the servers can show a split brain.
pub(crate) fn keep_one_primary(joined: &mut RunSubject) {
    let primary = match &joined.replication {
        Some(health) => health.writers.first(),
        None => joined
            .members
            .iter()
            .find(|member| member.primary && member.ready)
            .map(|member| &member.name),
    };
    let primary = primary.cloned();
    for member in &mut joined.members {
        member.primary = primary.as_ref() == Some(&member.name);
    }
}

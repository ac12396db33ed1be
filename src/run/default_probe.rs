//! The SQL probe that needs only what an operator creates. Drafts and suites write it into their experiments, and a
//! run that may hit a primary adds it if its experiment has no SQL probe.

use serde_json::{Value, json};

use super::sql_endpoint::{SqlEndpoint, operator_defaults};
use crate::api::experiment::probe::{ProbeSpec, SqlProbeMode, SqlSpec};
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, SubjectSpec, TargetRole};
use crate::operators::{DefaultLogin, LoginNames};

/// Name of the probe that a run adds.
pub(crate) const NAME: &str = "default-writes";

/// The best probe for a database.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DefaultProbe {
    /// Whether it writes. Only a write shows that commits stall, or are lost.
    pub(crate) writes: bool,
    /// Its `tls`, if it cannot verify the server.
    pub(crate) tls: Option<&'static str>,
}

impl DefaultProbe {
    /// Returns `None` if an experiment in `namespace` cannot log in without further settings. `names` are those that
    /// the database's resource sets.
    pub(crate) fn of(database: &SubjectSpec, namespace: &str, names: &LoginNames) -> Option<Self> {
        let defaults = operator_defaults(database)?;
        if matches!(defaults.login, DefaultLogin::NamedInResource) && names.username.is_none() {
            return None;
        }

        let resolves = |mode| {
            let sql = SqlSpec { mode, ..SqlSpec::default() };
            SqlEndpoint::resolve(&sql, Some(database), namespace).is_ok()
        };
        if !resolves(SqlProbeMode::Read) {
            return None;
        }

        let tls = if names.lacks_tls {
            Some("Disable")
        } else if defaults.ca_secrets.is_empty() {
            Some("Encrypt")
        } else {
            None
        };
        Some(Self { writes: resolves(SqlProbeMode::WriteThenRead), tls })
    }

    /// Returns it as an entry of `safety.probes`.
    pub(crate) fn manifest(self, name: &str, hits_primary: bool) -> Value {
        let mode = if self.writes { "WriteThenRead" } else { "Read" };
        let mut probe = json!({"name": name, "interval": "1s", "sql": {"mode": mode}});
        if let Some(tls) = self.tls {
            probe["sql"]["tls"] = json!(tls);
        }
        if hits_primary {
            // Requests fail during a failover, which `safety.maxNoPrimary` bounds.
            probe["maxFailedPercent"] = json!(100);
        }
        probe
    }
}

/// Returns the probe that a run of this experiment needs to measure lost writes, if there is one.
pub(crate) fn for_run(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    names: &LoginNames,
) -> Option<ProbeSpec> {
    if spec.targets == TargetRole::Replicas || spec.restore().is_some() {
        return None;
    }

    // An author who has written an SQL probe has chosen how firebreak logs in, and whether it writes.
    let lists = [&spec.preflight.probes, &spec.safety.probes, &spec.recovery.probes];
    if lists.into_iter().flatten().any(|probe| probe.sql.is_some() || probe.name == NAME) {
        return None;
    }

    let probe = DefaultProbe::of(spec.database.as_ref()?, namespace, names)?;
    if !probe.writes {
        return None;
    }
    serde_json::from_value(probe.manifest(NAME, true)).ok()
}

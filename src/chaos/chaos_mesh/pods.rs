//! Chaos Mesh kinds that apply one action to the selected pods.

use std::time::Duration;

use super::chaos_spec::{ChaosSpec, Impact, SpecFindings, delay_at, duration_at};
use super::kinds::lookup_action;
use crate::base::object::Field;
use crate::chaos::experiment::EXTREME_DELAY;
use crate::chaos::{Action, Effect, Intensity, Unreadable};

/// Notes for specific actions, each with the field it refers to.
const NOTES: &[(Action, &str, &str)] = &[
    (
        Action::BlockDelay,
        "volumeName",
        "the delay applies to the node's block device, so other pods with a volume on it are also slowed",
    ),
    (
        Action::KernelFault,
        "failKernRequest",
        "Chaos Mesh 2.8 appears to fail and retry this injection; it is evaluated as if it succeeded",
    ),
];

/// Ports of database protocols, which are not HTTP.
const DATABASE_PORTS: &[i64] =
    &[3306, 4444, 4567, 4568, 5432, 6379, 6432, 9042, 26257, 26379, 27017, 33060, 33061];

/// Returns the effect of an HTTP fault on `port`. The injected proxy blocks all traffic that is not
/// HTTP.
pub(super) fn http_effect(port: &Field<'_>) -> Result<Effect, Unreadable> {
    let port = port.integer()?;
    let is_database_port = port.is_some_and(|port| DATABASE_PORTS.contains(&port));
    Ok(if is_database_port { Effect::Isolated } else { Effect::Degraded })
}

/// Reads any of these kinds. The action table gives the base effect, and this function handles the
/// special cases.
pub(super) fn read(chaos: &ChaosSpec<'_>, findings: &mut SpecFindings) -> Result<(), Unreadable> {
    let row = lookup_action(chaos)?;
    if row.action == Action::ContainerKill {
        require_containers(chaos)?;
    }
    let latency = latency(chaos)?;
    let fatal = fills_memory(chaos) || latency.is_some_and(|latency| latency >= EXTREME_DELAY);
    let has_custom_code = runs_code(chaos)?;
    let min_effect = match (has_custom_code, fatal) {
        (true, _) => Effect::Corrupting,
        (false, true) => Effect::Down,
        (false, false) if row.action == Action::HttpFault => http_effect(&chaos.spec.get("port"))?,
        (false, false) => row.effect,
    };
    let impact = Impact {
        action: row.action,
        effect: row.effect.max(min_effect),
        intensity: Intensity {
            latency,
            grace: grace_period(chaos, row.action)?,
            ..Intensity::default()
        },
        one_shot: row.one_shot,
    };
    for (_, field, message) in NOTES.iter().filter(|(action, _, _)| *action == row.action) {
        findings.note(chaos.spec.get(field).path(), *message);
    }
    if has_custom_code {
        findings.note(
            chaos.spec.get("ruleData").path(),
            "this code runs in the target, regardless of the action",
        );
    }
    if impact.action == Action::HttpFault && impact.effect == Effect::Isolated {
        findings.note(
            chaos.spec.get("port").path(),
            "this is a database port, and the proxy passes only HTTP, so databases are cut off",
        );
    }
    findings.add_fault(chaos, impact, chaos.pods()?);
    Ok(())
}

fn require_containers(chaos: &ChaosSpec<'_>) -> Result<(), Unreadable> {
    let field = chaos.spec.get("containerNames");
    let names = field.strings()?.unwrap_or_default();
    if names.is_empty() {
        return Err(field.unreadable("the names of the containers to kill"));
    }
    Ok(())
}

/// Returns the grace period of a pod kill, which defaults to zero.
fn grace_period(chaos: &ChaosSpec<'_>, action: Action) -> Result<Option<Duration>, Unreadable> {
    if action != Action::PodKill {
        return Ok(None);
    }
    let seconds = chaos.spec.get("gracePeriod").integer()?.unwrap_or(0);
    Ok(Some(Duration::from_secs(u64::try_from(seconds).unwrap_or(0))))
}

/// Returns the added delay, which each kind specifies in its own field.
fn latency(chaos: &ChaosSpec<'_>) -> Result<Option<Duration>, Unreadable> {
    match chaos.kind.name {
        "IOChaos" | "HTTPChaos" => duration_at(&chaos.spec.get("delay")),
        "BlockChaos" => delay_at(&chaos.spec.get("delay")),
        "JVMChaos" => {
            let milliseconds = chaos.spec.get("latency").integer()?;
            Ok(milliseconds.map(|ms| Duration::from_millis(u64::try_from(ms).unwrap_or(0))))
        }
        _ => Ok(None),
    }
}

/// Whether the spec fills the memory of a JVM, which gets it killed.
fn fills_memory(chaos: &ChaosSpec<'_>) -> bool {
    chaos.kind.name == "JVMChaos" && chaos.spec.get("memType").is_set()
}

/// Whether the spec gives a JVM a custom rule instead of the action's own. Such a rule can do
/// anything that the target process can.
fn runs_code(chaos: &ChaosSpec<'_>) -> Result<bool, Unreadable> {
    if chaos.kind.name != "JVMChaos" {
        return Ok(false);
    }
    let rule = chaos.spec.get("ruleData").string()?;
    Ok(rule.is_some_and(|rule| !rule.is_empty()))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::kinds::ChaosKind;
    use super::*;
    use crate::chaos::Fault;

    fn fault(kind: &str, spec: &Value) -> Fault {
        let kind = ChaosKind::named(kind).unwrap();
        let chaos = ChaosSpec::new(kind, Field::at("spec", spec), Some("db")).unwrap();
        let mut findings = SpecFindings::default();
        read(&chaos, &mut findings).unwrap();
        findings.faults.remove(0)
    }

    #[test]
    fn jvm_agent_port_does_not_isolate() {
        let spec = json!({
            "action": "gc", "port": 5432, "mode": "all", "selector": {"namespaces": ["db"]}
        });
        assert_eq!(fault("JVMChaos", &spec).effect, Effect::Degraded);
    }

    #[test]
    fn pod_kill_grace_period_defaults_to_zero() {
        let grace = |action: &str, seconds: Option<u64>| {
            let spec = json!({
                "action": action, "gracePeriod": seconds, "mode": "all",
                "selector": {"namespaces": ["db"]}
            });
            fault("PodChaos", &spec).intensity.grace
        };
        assert_eq!(grace("pod-kill", None), Some(Duration::ZERO));
        assert_eq!(grace("pod-kill", Some(30)), Some(Duration::from_secs(30)));
        assert_eq!(grace("pod-failure", Some(30)), None);
    }
}

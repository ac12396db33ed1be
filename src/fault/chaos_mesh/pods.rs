//! Chaos Mesh kinds that apply one action to the selected pods.

use std::time::Duration;

use super::kinds::action;
use super::site::{Found, Harm, Site, delay_at, duration_at};
use crate::fault::experiment::EXTREME_DELAY;
use crate::fault::{Action, Effect, Intensity, Unreadable};
use crate::object::Field;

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
const DATABASES: &[i64] = &[
    3306, 4444, 4567, 4568, 5432, 6379, 6432, 9042, 26257, 26379, 27017, 33060, 33061,
];

/// Returns the effect of an HTTP fault on `port`. The injected proxy blocks all traffic that is not
/// HTTP.
pub(super) fn effect_at(port: &Field<'_>) -> Result<Effect, Unreadable> {
    let port = port.integer()?;
    let is_barred = port.is_some_and(|port| DATABASES.contains(&port));
    Ok(if is_barred {
        Effect::Isolated
    } else {
        Effect::Degraded
    })
}

/// Reads any of these kinds. The action table gives the base effect, and this function handles the
/// special cases.
pub(super) fn read(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let row = action(site)?;
    if row.action == Action::ContainerKill {
        require_containers(site)?;
    }
    let latency = latency(site)?;
    let fatal = fills_memory(site) || latency.is_some_and(|latency| latency >= EXTREME_DELAY);
    let code = runs_code(site)?;
    let least = match (code, fatal) {
        (true, _) => Effect::Corrupting,
        (false, true) => Effect::Down,
        (false, false) if row.action == Action::HttpFault => effect_at(&site.spec.get("port"))?,
        (false, false) => row.effect,
    };
    let harm = Harm {
        action: row.action,
        effect: row.effect.max(least),
        intensity: Intensity {
            latency,
            grace: grace(site, row.action)?,
            ..Intensity::default()
        },
        one_shot: row.one_shot,
    };
    for (_, field, message) in NOTES.iter().filter(|(action, _, _)| *action == row.action) {
        found.note(site.spec.get(field).path(), *message);
    }
    if code {
        found.note(
            site.spec.get("ruleData").path(),
            "this code runs in the target, regardless of the action",
        );
    }
    if harm.action == Action::HttpFault && harm.effect == Effect::Isolated {
        found.note(
            site.spec.get("port").path(),
            "this is a database port, and the proxy passes only HTTP, so databases are cut off",
        );
    }
    found.hit(site, harm, site.pods()?);
    Ok(())
}

fn require_containers(site: &Site<'_>) -> Result<(), Unreadable> {
    let field = site.spec.get("containerNames");
    let names = field.texts()?.unwrap_or_default();
    if names.is_empty() {
        return Err(field.unreadable("the names of the containers to kill"));
    }
    Ok(())
}

/// Returns the grace period of a pod kill, which defaults to zero.
fn grace(site: &Site<'_>, action: Action) -> Result<Option<Duration>, Unreadable> {
    if action != Action::PodKill {
        return Ok(None);
    }
    let seconds = site.spec.get("gracePeriod").integer()?.unwrap_or(0);
    Ok(Some(Duration::from_secs(
        u64::try_from(seconds).unwrap_or(0),
    )))
}

/// Returns the added delay, which each kind specifies in its own field.
fn latency(site: &Site<'_>) -> Result<Option<Duration>, Unreadable> {
    match site.kind.name {
        "IOChaos" | "HTTPChaos" => duration_at(&site.spec.get("delay")),
        "BlockChaos" => delay_at(&site.spec.get("delay")),
        "JVMChaos" => {
            let milliseconds = site.spec.get("latency").integer()?;
            Ok(milliseconds.map(|ms| Duration::from_millis(u64::try_from(ms).unwrap_or(0))))
        }
        _ => Ok(None),
    }
}

/// Whether the spec fills the memory of a JVM, which gets it killed.
fn fills_memory(site: &Site<'_>) -> bool {
    site.kind.name == "JVMChaos" && site.spec.get("memType").is_set()
}

/// Whether the spec gives a JVM a custom rule instead of the action's own. Such a rule can do
/// anything that the target process can.
fn runs_code(site: &Site<'_>) -> Result<bool, Unreadable> {
    if site.kind.name != "JVMChaos" {
        return Ok(false);
    }
    let rule = site.spec.get("ruleData").text()?;
    Ok(rule.is_some_and(|rule| !rule.is_empty()))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::kinds::Kind;
    use super::*;
    use crate::fault::Fault;

    fn fault(kind: &str, spec: &Value) -> Fault {
        let kind = Kind::named(kind).unwrap();
        let site = Site::new(kind, Field::at("spec", spec), Some("db")).unwrap();
        let mut found = Found::default();
        read(&site, &mut found).unwrap();
        found.faults.remove(0)
    }

    #[test]
    fn the_port_of_an_agent_of_java_cuts_nothing_off() {
        let spec = json!({
            "action": "gc", "port": 5432, "mode": "all", "selector": {"namespaces": ["db"]}
        });
        assert_eq!(fault("JVMChaos", &spec).effect, Effect::Degraded);
    }

    #[test]
    fn a_killed_pod_has_no_time_to_stop_but_what_it_is_given() {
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

//! Pins a Litmus ChaosEngine: the victims are named in the experiment's environment variables, and
//! it is limited to one round, because each round would select again.

use std::time::Duration;

use serde_json::{Value, json};

use super::Victim;
use crate::base::object::Unreadable;
use crate::chaos::{Experiment, FaultTarget};
use crate::run::plan::fault_duration;

/// Environment variables that are replaced by the victims' names.
const REPLACED_ENV: [&str; 6] = [
    "TARGET_PODS",
    "TARGET_NODE",
    "TARGET_NODES",
    "NODE_LABEL",
    "PODS_AFFECTED_PERC",
    "NODES_AFFECTED_PERC",
];

/// Duration in seconds of an experiment whose duration is not known.
const DEFAULT_DURATION_SECS: &str = "15";

pub(super) fn pin(
    value: &mut Value,
    victims: &[Victim<'_>],
    parsed: &Experiment,
) -> Result<(), Unreadable> {
    let targets_nodes = parsed.faults.iter().any(|it| matches!(it.aim, FaultTarget::Nodes(_)));
    let no_experiments = || {
        Unreadable::new("spec.template.spec.experiments", "missing", "a list with one experiment")
    };
    let experiments = value
        .pointer_mut("/spec/experiments")
        .and_then(Value::as_array_mut)
        .ok_or_else(no_experiments)?;
    let [experiment] = experiments.as_mut_slice() else {
        let found = format!("{} experiments", experiments.len());
        let field = "spec.template.spec.experiments";
        return Err(Unreadable::new(field, found, "exactly one"));
    };
    let invalid_env = || {
        Unreadable::new(
            "spec.template.spec.experiments[0].spec.components.env",
            "not a list",
            "a list",
        )
    };
    let env = environment(experiment).ok_or_else(invalid_env)?;
    env.retain(|it| {
        let name = it.get("name").and_then(Value::as_str);
        !name.is_some_and(|name| REPLACED_ENV.contains(&name))
    });
    let list = |of: fn(&Victim<'_>) -> String| victims.iter().map(of).collect::<Vec<_>>().join(",");
    if targets_nodes {
        let nodes = list(|it| it.node.to_owned());
        set_env(env, "TARGET_NODE", &nodes);
        set_env(env, "TARGET_NODES", &nodes);
    } else {
        set_env(env, "TARGET_PODS", &list(|it| it.name.to_owned()));
        set_env(env, "PODS_AFFECTED_PERC", "100");
        let duration = fault_duration(parsed).filter(|it| *it < Duration::MAX);
        let duration = duration.map(|it| it.as_secs().to_string());
        let duration = get_env(env, "TOTAL_CHAOS_DURATION").or(duration);
        // Without explicit values, those of the ChaosExperiment would apply.
        let duration = duration.unwrap_or_else(|| DEFAULT_DURATION_SECS.to_owned());
        set_env(env, "TOTAL_CHAOS_DURATION", &duration);
        set_env(env, "CHAOS_INTERVAL", &duration);
        set_env(env, "RANDOMNESS", "false");
    }
    // No ramp time before or after the fault: the run does its own checks.
    set_env(env, "RAMP_TIME", "0");
    Ok(())
}

/// Returns the environment variables of an experiment, creating the list if it is missing.
fn environment(experiment: &mut Value) -> Option<&mut Vec<Value>> {
    let map = experiment.as_object_mut()?;
    let spec = map.entry("spec").or_insert_with(|| json!({}));
    let components = spec.as_object_mut()?.entry("components");
    let components = components.or_insert_with(|| json!({})).as_object_mut()?;
    let env = components.entry("env").or_insert_with(|| json!([]));
    env.as_array_mut()
}

fn get_env(env: &[Value], name: &str) -> Option<String> {
    let found = env.iter().find(|it| it["name"] == name)?;
    found["value"].as_str().map(str::to_owned)
}

fn set_env(env: &mut Vec<Value>, name: &str, value: &str) {
    env.retain(|it| it["name"] != name);
    env.push(json!({"name": name, "value": value}));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::experiment::native::NativeSpec;
    use crate::base::object::ObjectRef;
    use crate::chaos::Lifetime;
    use crate::run::native;

    /// Pins an engine with this environment and fault lifetime, and returns its duration in
    /// seconds.
    fn seconds(env: &Value, lifetime: Lifetime) -> Option<String> {
        let partition = json!({"partition": {"duration": "1m"}});
        let partition: NativeSpec = serde_json::from_value(partition).unwrap();
        let mut parsed = native::experiment(&partition, &ObjectRef::default(), &[]);
        parsed.faults[0].lifetime = lifetime;
        let experiment = json!({"name": "it", "spec": {"components": {"env": env}}});
        let mut engine = json!({"spec": {"experiments": [experiment]}});
        pin(&mut engine, &[], &parsed).unwrap();
        let env = environment(&mut engine["spec"]["experiments"][0]).unwrap();
        assert_eq!(get_env(env, "CHAOS_INTERVAL"), get_env(env, "TOTAL_CHAOS_DURATION"));
        get_env(env, "TOTAL_CHAOS_DURATION")
    }

    #[test]
    fn duration_comes_from_env_or_fault_lifetime() {
        let explicit = json!([{"name": "TOTAL_CHAOS_DURATION", "value": "60"}]);
        let half = Lifetime::For(Duration::from_secs(30));
        for (env, lifetime, expected) in [
            (&explicit, half, "60"),
            (&json!([]), half, "30"),
            (&json!([]), Lifetime::Forever, DEFAULT_DURATION_SECS),
        ] {
            let seconds = seconds(env, lifetime);
            assert_eq!(seconds.as_deref(), Some(expected), "{env} {lifetime:?}");
        }
    }

    #[test]
    fn pinning_needs_one_experiment_with_an_env_list() {
        let delete: NativeSpec = serde_json::from_value(json!({"podDelete": {}})).unwrap();
        let parsed = native::experiment(&delete, &ObjectRef::default(), &[]);
        for (experiments, found) in [
            (Value::Null, "missing"),
            (json!([{"name": "a"}, {"name": "b"}]), "2 experiments"),
            (json!([{"spec": {"components": {"env": {}}}}]), "not a list"),
        ] {
            let mut engine = json!({"spec": {"experiments": experiments}});
            assert_eq!(pin(&mut engine, &[], &parsed).unwrap_err().found, found);
        }
    }
}

//! Finds arbitrary code that an engine runs: images, commands, sidecars and probes.

use super::engine::EngineFindings;
use super::env::Env;
use super::shell_safety::{is_litmus_image, is_single_argument, stays_quoted};
use crate::base::object::Field;
use crate::base::selector::LabelSelector;
use crate::base::selector_text;
use crate::chaos::{
    Action, Effect, Fault, FaultTarget, Intensity, Lifetime, Namespaces, Overlap, PodQuery, Target,
    Unreadable,
};

/// Checks what the engine runs in addition to its experiments.
pub(super) fn check_engine(
    spec: &Field<'_>,
    findings: &mut EngineFindings,
) -> Result<(), Unreadable> {
    let components = spec.get("components");
    let runner = components.get("runner");
    check_image(&runner.get("image"), findings)?;
    for name in ["command", "args"] {
        let field = runner.get(name);
        if !field.items()?.is_empty() {
            findings.add_arbitrary_code(&field, "a custom command");
        }
    }
    for sidecar in components.get("sidecar").items()? {
        findings.add_arbitrary_code(&sidecar, "a sidecar container");
    }
    Ok(())
}

/// Checks whether a fault's environment variables reach beyond its targets.
pub(super) fn check_env(env: &Env, findings: &mut EngineFindings) -> Result<(), Unreadable> {
    const NODE_IP: &str = "TARGET_NODE_IP";
    if !env.text(NODE_IP)?.is_empty() {
        findings.add_unknown_fault(
            env.path(NODE_IP),
            "the machine at this address may not be the target node",
        );
    }
    Ok(())
}

/// Checks what an experiment runs in addition to its fault.
pub(super) fn check_experiment(
    item: &Field<'_>,
    findings: &mut EngineFindings,
) -> Result<(), Unreadable> {
    let spec = item.get("spec");
    check_image(&spec.get("components").get("experimentImage"), findings)?;
    for probe in spec.get("probe").items()? {
        self::check_probe(&probe, findings)?;
    }
    Ok(())
}

fn check_image(field: &Field<'_>, findings: &mut EngineFindings) -> Result<(), Unreadable> {
    let image = field.string()?.unwrap_or_default();
    if !image.is_empty() && !is_litmus_image(image) {
        findings.add_arbitrary_code(field, "an image that is not part of Litmus");
    }
    Ok(())
}

fn check_probe(probe: &Field<'_>, findings: &mut EngineFindings) -> Result<(), Unreadable> {
    match probe.get("type").string()?.unwrap_or_default() {
        "cmdProbe" => findings.add_arbitrary_code(probe, "a probe that runs a command"),
        "httpProbe" => {
            let post = probe.get("httpProbe/inputs").get("method").get("post");
            if post.is_set() {
                let reason = "the effect of a POST probe is unknown (only GET is read-only)";
                findings.add_unknown_fault(post.path().to_owned(), reason);
            }
        }
        "promProbe" => check_prom_probe(&probe.get("promProbe/inputs"), findings)?,
        "k8sProbe" => {
            let inputs = probe.get("k8sProbe/inputs");
            let operation = inputs.get("operation");
            match operation.string()?.unwrap_or_default() {
                "create" => findings.add_arbitrary_code(&operation, "a probe that creates objects"),
                "delete" => check_delete_probe(&inputs, findings)?,
                _ => {}
            }
        }
        _ => {}
    }
    Ok(())
}

/// Checks a Prometheus probe. Its client runs in a shell, with the query in double quotes and the
/// other inputs unquoted.
fn check_prom_probe(inputs: &Field<'_>, findings: &mut EngineFindings) -> Result<(), Unreadable> {
    let fields = [("endpoint", false), ("query", true), ("queryPath", false)];
    for (name, is_quoted) in fields {
        let field = inputs.get(name);
        let text = field.string()?.unwrap_or_default();
        let harmless = if is_quoted { stays_quoted } else { is_single_argument };
        if !harmless(text) {
            findings.add_arbitrary_code(&field, "a value that a shell may execute as a command");
        }
    }
    Ok(())
}

/// Checks a probe that deletes objects. Deleting pods kills every pod that matches. Deleting
/// anything else may also remove whatever depends on it.
fn check_delete_probe(inputs: &Field<'_>, findings: &mut EngineFindings) -> Result<(), Unreadable> {
    let text = |name: &'static str| Ok(inputs.get(name).string()?.unwrap_or_default());
    let resource = (text("group")?, text("resource")?);
    if resource != ("", "pods") {
        findings.add_arbitrary_code(&inputs.get("operation"), "a probe that deletes objects");
        return Ok(());
    }
    let names = text("resourceNames")?.split(',').map(str::trim);
    let names: Vec<String> = names.filter(|it| !it.is_empty()).map(str::to_owned).collect();
    let query = PodQuery {
        namespaces: Namespaces::of(text("namespace")?),
        labels: parse_labels(&inputs.get("labelSelector"))?,
        names: (!names.is_empty()).then_some(names),
        ..PodQuery::default()
    };
    let path = inputs.path();
    findings.faults.push(Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: FaultTarget::Pods(Target::all_of(query, path)),
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: path.to_owned(),
        duration_field: path.to_owned(),
        later: true,
    });
    Ok(())
}

fn parse_labels(field: &Field<'_>) -> Result<LabelSelector, Unreadable> {
    let text = field.string()?.unwrap_or_default();
    selector_text::parse(text)
        .map_err(|error| field.unreadable(format!("a label selector ({error})")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn delete_probe_label_selector_is_parsed() {
        let read = |text: &str| {
            let value = json!(text);
            let parsed = parse_labels(&Field::at("labelSelector", &value));
            parsed.map(|it| it.to_string())
        };
        assert_eq!(read("app=pg,!legacy").as_deref(), Ok("app=pg,!legacy"));
        assert!(read("app=(").is_err());
    }
}

//! Finds arbitrary code that an engine runs: images, commands, sidecars and probes.

use super::engine::Found;
use super::env::Env;
use super::values::{is_word, own_image, stays_quoted};
use crate::fault::{
    Action, Aim, Effect, Fault, Intensity, Lifetime, Namespaces, Overlap, PodQuery, Target,
    Unreadable,
};
use crate::object::Field;
use crate::selector::LabelSelector;
use crate::selector_text;

/// Checks what the engine runs in addition to its experiments.
pub(super) fn of_engine(spec: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let components = spec.get("components");
    let runner = components.get("runner");
    image(&runner.get("image"), found)?;
    for name in ["command", "args"] {
        let field = runner.get(name);
        if !field.items()?.is_empty() {
            found.arbitrary(&field, "a custom command");
        }
    }
    for sidecar in components.get("sidecar").items()? {
        found.arbitrary(&sidecar, "a sidecar container");
    }
    Ok(())
}

/// Checks whether a fault's environment variables reach beyond its targets.
pub(super) fn of_shot(env: &Env, found: &mut Found) -> Result<(), Unreadable> {
    const ADDRESS: &str = "TARGET_NODE_IP";
    if !env.text(ADDRESS)?.is_empty() {
        found.untold(
            env.path(ADDRESS),
            "the machine at this address may not be the target node",
        );
    }
    Ok(())
}

/// Checks what an experiment runs in addition to its fault.
pub(super) fn of_experiment(item: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let spec = item.get("spec");
    image(&spec.get("components").get("experimentImage"), found)?;
    for probe in spec.get("probe").items()? {
        self::probe(&probe, found)?;
    }
    Ok(())
}

fn image(field: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let image = field.text()?.unwrap_or_default();
    if !image.is_empty() && !own_image(image) {
        found.arbitrary(field, "an image that is not part of Litmus");
    }
    Ok(())
}

fn probe(probe: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    match probe.get("type").text()?.unwrap_or_default() {
        "cmdProbe" => found.arbitrary(probe, "a probe that runs a command"),
        "httpProbe" => {
            let post = probe.get("httpProbe/inputs").get("method").get("post");
            if post.is_set() {
                let why = "the effect of a POST probe is unknown (only GET is read-only)";
                found.untold(post.path().to_owned(), why);
            }
        }
        "promProbe" => metrics(&probe.get("promProbe/inputs"), found)?,
        "k8sProbe" => {
            let inputs = probe.get("k8sProbe/inputs");
            let operation = inputs.get("operation");
            match operation.text()?.unwrap_or_default() {
                "create" => found.arbitrary(&operation, "a probe that creates objects"),
                "delete" => deletion(&inputs, found)?,
                _ => {}
            }
        }
        _ => {}
    }
    Ok(())
}

/// Checks a Prometheus probe. Its client runs in a shell, with the query in double quotes and the
/// other inputs unquoted.
fn metrics(inputs: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let fields = [("endpoint", false), ("query", true), ("queryPath", false)];
    for (name, is_quoted) in fields {
        let field = inputs.get(name);
        let text = field.text()?.unwrap_or_default();
        let harmless = if is_quoted { stays_quoted } else { is_word };
        if !harmless(text) {
            found.arbitrary(&field, "a value that a shell may execute as a command");
        }
    }
    Ok(())
}

/// Checks a probe that deletes objects. Deleting pods kills every pod that matches. Deleting
/// anything else may also remove whatever depends on it.
fn deletion(inputs: &Field<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let text = |name: &'static str| Ok(inputs.get(name).text()?.unwrap_or_default());
    let resource = (text("group")?, text("resource")?);
    if resource != ("", "pods") {
        found.arbitrary(&inputs.get("operation"), "a probe that deletes objects");
        return Ok(());
    }
    let names = text("resourceNames")?.split(',').map(str::trim);
    let names: Vec<String> = names
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect();
    let query = PodQuery {
        namespaces: Namespaces::of(text("namespace")?),
        labels: labels(&inputs.get("labelSelector"))?,
        names: (!names.is_empty()).then_some(names),
        ..PodQuery::default()
    };
    let path = inputs.path();
    found.faults.push(Fault {
        action: Action::PodKill,
        effect: Effect::Down,
        aim: Aim::Pods(Target::all_of(query, path)),
        lifetime: Lifetime::Instant,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: path.to_owned(),
        duration_field: path.to_owned(),
        later: true,
    });
    Ok(())
}

fn labels(field: &Field<'_>) -> Result<LabelSelector, Unreadable> {
    let text = field.text()?.unwrap_or_default();
    selector_text::parse(text)
        .map_err(|error| field.unreadable(format!("a label selector ({error})")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_probe_deletes_only_what_its_labels_select() {
        let read = |text: &str| {
            let written = json!(text);
            let found = labels(&Field::at("labelSelector", &written));
            found.map(|it| it.to_string())
        };
        assert_eq!(read("app=pg,!legacy").as_deref(), Ok("app=pg,!legacy"));
        assert!(read("app=(").is_err());
    }
}

//! Reader for krkn. It loads scenarios from files in its own image, so the API server sees their
//! effects but not their definitions. Scenarios in ConfigMaps are not read, because krkn may have
//! others.

use super::workload::{command_line, experiment, image, unresolved_faults};
use super::{Fault, ReadResult, ReferencedObjects, Tool, Unreadable};
use crate::base::object::{Field, Object};

/// Image names, without registry and tag.
const IMAGES: &[&str] = &["krkn", "krkn-hub", "kraken", "kraken-hub", "krkn-ai", "krknctl"];

/// Executable names that may appear in a command.
const EXECUTABLES: &[&str] = &["run_kraken.py", "krknctl"];

/// Kinds of the krkn operator that run scenarios.
pub(crate) const RUNS: &[&str] = &["KrknAIRun", "KrknGraphRun", "KrknScenarioRun"];

/// Kinds of the krkn operator that run nothing.
const HARMLESS_KINDS: &[&str] = &[
    "KrknCategory",
    "KrknFileType",
    "KrknOperatorTarget",
    "KrknOperatorTargetProvider",
    "KrknOperatorTargetProviderConfig",
    "KrknTarget",
    "KrknTargetRequest",
    "KrknUser",
    "KrknUserGroup",
];

const UNRESOLVED_MESSAGE: &str = "krkn loads its scenarios from its own files, so its actions and \
    targets cannot be determined from the object";

/// Reads a workload whose containers run krkn.
pub(super) fn read(object: &Object, _: &ReferencedObjects) -> ReadResult {
    let faults = unresolved_faults(object, UNRESOLVED_MESSAGE, runs_krkn)?;
    Ok((!faults.is_empty()).then(|| experiment(object, Tool::Krkn, faults)))
}

/// Reads a custom resource of the krkn operator.
pub(super) fn read_object(object: &Object) -> ReadResult {
    let kind = object.reference().kind.as_str();
    if HARMLESS_KINDS.contains(&kind) {
        return Ok(None);
    }
    if !RUNS.contains(&kind) {
        let found = format!("\"{kind}\" of krkn's operator");
        let accepted = format!("one of {}", RUNS.join(", "));
        return Err(Unreadable::new("kind", found, accepted));
    }
    let faults = vec![Fault::unresolved("spec", UNRESOLVED_MESSAGE)];
    Ok(Some(experiment(object, Tool::Krkn, faults)))
}

fn runs_krkn(container: &Field<'_>) -> bool {
    let calls = |text: &str| {
        let mut args = text.split_whitespace();
        args.any(|arg| EXECUTABLES.contains(&arg.rsplit('/').next().unwrap_or_default()))
    };
    IMAGES.contains(&image(container)) || command_line(container).any(calls)
}

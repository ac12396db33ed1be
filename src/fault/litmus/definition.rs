//! The ChaosExperiment that an engine refers to: the fault that its image runs, and its environment
//! variables.
//!
//! An experiment's name does not identify the fault. It names a ChaosExperiment in the engine's
//! namespace, whose arguments name the fault and whose image determines what runs at all.

use super::values::{fault_image, image_parts};
use crate::fault::{Surroundings, Unreadable};
use crate::object::{Field, Object};

/// Group and kind of ChaosExperiment.
const KIND: (&str, &str) = ("litmuschaos.io", "ChaosExperiment");

/// Fault that the binary runs if its arguments name none.
const DEFAULT_FAULT: &str = "pod-delete";

/// Tokens that occur in the commands of published ChaosExperiments, apart from the fault name.
const COMMAND_WORDS: &[&str] = &[
    "-c",
    "-u",
    "./experiments",
    "/bin/bash",
    "/bin/sh",
    "bash",
    "experiment",
    "python3",
    "sh",
];

/// Result of looking up a ChaosExperiment by name.
pub(super) enum Defined<'a> {
    /// No ChaosExperiments are available, so this one could contain anything.
    Unseen,
    /// ChaosExperiments are available, but none has this name.
    Missing,
    /// The ChaosExperiment exists.
    By(Definition<'a>),
}

/// The `spec.definition` of a ChaosExperiment.
pub(super) struct Definition<'a> {
    spec: Field<'a>,
}

/// The command that a ChaosExperiment runs.
pub(super) enum Program<'a> {
    /// The fault with this name.
    Fault(&'a str),
    /// A command that no published ChaosExperiment uses.
    Commands,
}

impl<'a> Defined<'a> {
    /// Looks up a ChaosExperiment by namespace and name.
    pub(super) fn find(surroundings: &'a Surroundings, namespace: &str, name: &str) -> Self {
        match surroundings.find(KIND, namespace, name) {
            Some(object) => Self::By(Definition {
                spec: elsewhere(object).get("definition"),
            }),
            None if surroundings.knows(KIND) => Self::Missing,
            None => Self::Unseen,
        }
    }
}

impl<'a> Definition<'a> {
    /// Returns the definition of the ChaosExperiment that is being judged.
    pub(super) fn own(object: &'a Object) -> Self {
        let spec = object.spec().get("definition");
        Self { spec }
    }

    /// Returns the `env` field.
    pub(super) fn env(&self) -> Field<'a> {
        self.spec.get("env")
    }

    /// Returns the `image` field.
    pub(super) fn image(&self) -> Field<'a> {
        self.spec.get("image")
    }

    /// Returns the `args` field.
    pub(super) fn args(&self) -> Field<'a> {
        self.spec.get("args")
    }

    /// Parses the command and arguments. If several fault names are given, the last one wins.
    pub(super) fn program(&self) -> Result<Program<'a>, Unreadable> {
        let mut words = Vec::new();
        for list in [self.spec.get("command"), self.args()] {
            for item in list.items()? {
                words.extend(item.required_text()?.split_whitespace());
            }
        }
        let mut named = DEFAULT_FAULT;
        let mut words = words.into_iter();
        while let Some(word) = words.next() {
            let flag = word.trim_start_matches('-');
            match flag.strip_prefix("name") {
                Some("") if flag != word => named = words.next().unwrap_or_default(),
                Some(rest) if flag != word && rest.starts_with('=') => {
                    named = rest.trim_start_matches('=');
                }
                _ if COMMAND_WORDS.contains(&word) => {}
                _ => return Ok(Program::Commands),
            }
        }
        Ok(Program::Fault(named))
    }

    /// Returns the image if it is a Litmus fault image.
    pub(super) fn faults(&self) -> Result<Option<&'a str>, Unreadable> {
        let image = self.image().text()?.unwrap_or_default();
        Ok(fault_image(image).then_some(image))
    }
}

/// Returns the spec of an object other than the one being judged. Its field paths include the
/// object's reference.
pub(super) fn elsewhere(object: &Object) -> Field<'_> {
    let none = &serde_json::Value::Null;
    let spec = object.value().get("spec").unwrap_or(none);
    Field::at(format!("{}: spec", object.reference()), spec)
}

/// Whether an image may contain faults from before 3.0, which did not check the kind of a target.
/// Floating tags have pointed to version 3 for years. A tag without a version could be anything.
pub(super) fn may_be_old(image: &str) -> bool {
    const MOVING: [&str; 2] = ["latest", "ci"];
    const FIRST: u32 = 3;
    let Some(tag) = image_parts(image).1.filter(|tag| !MOVING.contains(tag)) else {
        return false;
    };
    let major = tag
        .split('.')
        .next()
        .and_then(|major| major.parse::<u32>().ok());
    major.is_none_or(|major| major < FIRST)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn runs(command: &Value, args: &Value) -> Option<String> {
        let object = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"definition": {"command": command, "args": args}}
        }))
        .unwrap();
        match Definition::own(&object).program().unwrap() {
            Program::Fault(name) => Some(name.to_owned()),
            Program::Commands => None,
        }
    }

    #[test]
    fn the_arguments_name_the_fault() {
        let bash = json!(["/bin/bash"]);
        let named = |text: &str| runs(&bash, &json!(["-c", text]));
        assert_eq!(
            named("./experiments -name node-drain").as_deref(),
            Some("node-drain")
        );
        assert_eq!(
            named("./experiments --name=disk-fill").as_deref(),
            Some("disk-fill")
        );
        assert_eq!(named("./experiments").as_deref(), Some("pod-delete"));
        assert_eq!(named("./experiments -name").as_deref(), Some(""));
        assert_eq!(named("./experiments -name pod-delete; reboot"), None);
        assert_eq!(named("./experiments name node-drain"), None);
        assert_eq!(named("kubectl delete pod pg-0"), None);
        assert_eq!(named("./experiments -namespace=db"), None);
        let bare = runs(&json!([]), &json!(["./experiments", "-name", "pod-delete"]));
        assert_eq!(bare.as_deref(), Some("pod-delete"));
    }

    #[test]
    fn a_tag_tells_the_version() {
        for old in [
            "go-runner:2.14.0",
            "go-runner:1.13.8",
            "x/go-runner:mine",
            "go-runner@sha256:0",
        ] {
            assert!(may_be_old(old), "{old}");
        }
        for new in [
            "go-runner:3.0.0",
            "go-runner:3.31.0@sha256:0",
            "go-runner:latest",
            "go-runner",
        ] {
            assert!(!may_be_old(new), "{new}");
        }
    }
}

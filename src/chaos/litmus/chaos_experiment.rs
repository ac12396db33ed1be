//! The ChaosExperiment that an engine refers to: the fault that its image runs, and its environment
//! variables.
//!
//! An experiment's name does not identify the fault. It names a ChaosExperiment in the engine's
//! namespace, whose arguments name the fault and whose image determines what runs at all.

use super::shell_safety::is_fault_image;
use crate::base::object::{Field, Object};
use crate::chaos::{ReferencedObjects, Unreadable};

/// Group and kind of ChaosExperiment.
const KIND: (&str, &str) = ("litmuschaos.io", "ChaosExperiment");

/// Fault that the binary runs if its arguments name none.
const DEFAULT_FAULT: &str = "pod-delete";

/// Tokens that occur in the commands of published ChaosExperiments, apart from the fault name.
const COMMAND_TOKENS: &[&str] =
    &["-c", "-u", "./experiments", "/bin/bash", "/bin/sh", "bash", "experiment", "python3", "sh"];

/// Result of looking up a ChaosExperiment by name.
pub(super) enum ExperimentLookup<'a> {
    /// No ChaosExperiments are available, so this one could contain anything.
    Unavailable,
    /// ChaosExperiments are available, but none has this name.
    Missing,
    /// The ChaosExperiment exists.
    Found(ExperimentDefinition<'a>),
}

/// The `spec.definition` of a ChaosExperiment.
pub(super) struct ExperimentDefinition<'a> {
    spec: Field<'a>,
}

/// The command that a ChaosExperiment runs.
pub(super) enum ExperimentCommand<'a> {
    /// The fault with this name.
    Fault(&'a str),
    /// A command that no published ChaosExperiment uses.
    Custom,
}

impl<'a> ExperimentLookup<'a> {
    /// Looks up a ChaosExperiment by namespace and name.
    pub(super) fn find(referenced: &'a ReferencedObjects, namespace: &str, name: &str) -> Self {
        match referenced.find(KIND, namespace, name) {
            Some(object) => Self::Found(ExperimentDefinition {
                spec: referenced_spec(object).get("definition"),
            }),
            None if referenced.knows(KIND) => Self::Missing,
            None => Self::Unavailable,
        }
    }
}

impl<'a> ExperimentDefinition<'a> {
    /// Returns the definition of the ChaosExperiment that is being judged.
    pub(super) fn from_object(object: &'a Object) -> Self {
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
    pub(super) fn command(&self) -> Result<ExperimentCommand<'a>, Unreadable> {
        let mut tokens = Vec::new();
        for list in [self.spec.get("command"), self.args()] {
            for item in list.items()? {
                tokens.extend(item.required_string()?.split_whitespace());
            }
        }
        let mut named = DEFAULT_FAULT;
        let mut tokens = tokens.into_iter();
        while let Some(token) = tokens.next() {
            let flag = token.trim_start_matches('-');
            match flag.strip_prefix("name") {
                Some("") if flag != token => named = tokens.next().unwrap_or_default(),
                Some(rest) if flag != token && rest.starts_with('=') => {
                    named = rest.trim_start_matches('=');
                }
                _ if COMMAND_TOKENS.contains(&token) => {}
                _ => return Ok(ExperimentCommand::Custom),
            }
        }
        Ok(ExperimentCommand::Fault(named))
    }

    /// Returns the image if it is a Litmus fault image.
    pub(super) fn litmus_image(&self) -> Result<Option<&'a str>, Unreadable> {
        let image = self.image().string()?.unwrap_or_default();
        Ok(is_fault_image(image).then_some(image))
    }
}

/// Returns the spec of an object other than the one being judged. Its field paths include the
/// object's reference.
pub(super) fn referenced_spec(object: &Object) -> Field<'_> {
    let none = &serde_json::Value::Null;
    let spec = object.value().get("spec").unwrap_or(none);
    Field::at(format!("{}: spec", object.reference()), spec)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn fault_name(command: &Value, args: &Value) -> Option<String> {
        let object = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": "x", "namespace": "db"},
            "spec": {"definition": {"command": command, "args": args}}
        }))
        .unwrap();
        match ExperimentDefinition::from_object(&object).command().unwrap() {
            ExperimentCommand::Fault(name) => Some(name.to_owned()),
            ExperimentCommand::Custom => None,
        }
    }

    #[test]
    fn fault_name_is_parsed_from_arguments() {
        let bash = json!(["/bin/bash"]);
        let named = |text: &str| fault_name(&bash, &json!(["-c", text]));
        assert_eq!(named("./experiments -name node-drain").as_deref(), Some("node-drain"));
        assert_eq!(named("./experiments --name=disk-fill").as_deref(), Some("disk-fill"));
        assert_eq!(named("./experiments").as_deref(), Some("pod-delete"));
        assert_eq!(named("./experiments -name").as_deref(), Some(""));
        assert_eq!(named("./experiments -name pod-delete; reboot"), None);
        assert_eq!(named("./experiments name node-drain"), None);
        assert_eq!(named("kubectl delete pod pg-0"), None);
        assert_eq!(named("./experiments -namespace=db"), None);
        let bare = fault_name(&json!([]), &json!(["./experiments", "-name", "pod-delete"]));
        assert_eq!(bare.as_deref(), Some("pod-delete"));
    }
}

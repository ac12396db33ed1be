//! The EmergencyStops of a cluster, and their scopes.

use std::sync::Arc;

use serde_json::Value;

use crate::base::object::{Field, Object, ObjectRef, escape_to_one_line};
use crate::base::selector::LabelSelector;
use crate::base::selector_text::read_namespaces;
use crate::model::inventory::{Group, Inventory};

/// Annotation with the name of the EmergencyStop that stopped an object.
pub(crate) const STOPPED_BY_STOP: &str = "firebreak.dev/emergency-stop";

/// An EmergencyStop that is in force. A part of its scope that cannot be parsed matches everything.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ActiveStop {
    pub(crate) name: String,
    /// The reason that its creator gave, or an empty string.
    pub(crate) reason: String,
    namespaces: Option<LabelSelector>,
    /// `spec.scope.database`.
    database: Option<Value>,
    /// `spec.scope.object`, which replaces the other fields.
    object: Option<Value>,
}

/// A database or workload, which may be in the scope of a stop.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StopTarget<'a> {
    /// API group of the kind, if known.
    pub(crate) api_group: Option<&'a str>,
    pub(crate) kind: &'a str,
    pub(crate) namespace: &'a str,
    pub(crate) name: &'a str,
    /// Unit of the database, or an empty string.
    pub(crate) unit: &'a str,
}

impl ActiveStop {
    pub(crate) fn read(object: &Object) -> Self {
        let scope = object.spec().get("scope");
        let namespaces = Some(scope.get("namespaces")).filter(Field::is_set);
        let reason = object.at(&["spec", "reason"]).and_then(Value::as_str);
        let database = object.at(&["spec", "scope", "database"]);
        Self {
            name: object.reference().name.clone(),
            reason: reason.unwrap_or_default().to_owned(),
            namespaces: namespaces.and_then(|it| read_namespaces(&it).ok()),
            database: database.filter(|it| it.is_object()).cloned(),
            object: object
                .at(&["spec", "scope", "object"])
                .filter(|scope| scope.is_object())
                .cloned(),
        }
    }

    /// Whether the stop has no scope.
    pub(crate) fn covers_everything(&self) -> bool {
        self.namespaces.is_none() && self.database.is_none() && self.object.is_none()
    }

    /// Whether its object is every ExperimentRun, as while firebreak is being uninstalled.
    pub(crate) fn covers_all_runs(&self) -> bool {
        self.object.as_ref().is_some_and(|object| {
            object["kind"] == "ExperimentRun.firebreak.dev" && object["name"] == "*"
        })
    }

    /// Whether it is about this chaos object. `None` unless its scope is one object.
    pub(crate) fn names(&self, chaos: &ObjectRef) -> Option<bool> {
        let object = self.object.as_ref()?;
        let field = |key: &str| object[key].as_str().unwrap_or_default();
        let (kind, group) = field("kind").split_once('.').unwrap_or((field("kind"), &chaos.group));
        Some(
            [kind, group, field("namespace"), field("name")]
                == [&chaos.kind, &chaos.group, &chaos.namespace, &chaos.name],
        )
    }

    /// Returns the namespace and name of its object, if that is a pod.
    pub(crate) fn pod(&self) -> Option<(&str, &str)> {
        let object = self.object.as_ref().filter(|object| object["kind"] == "Pod.")?;
        object["namespace"].as_str().zip(object["name"].as_str())
    }

    /// Whether it stops nothing, and asks for its object to be restarted.
    pub(crate) fn is_resume_request(&self) -> bool {
        self.object.as_ref().is_some_and(|object| object["resume"] == true)
    }

    /// Whether a database or workload is in scope. Either side may omit the API group, and a stop
    /// without a unit covers all units.
    pub(crate) fn covers(&self, target: StopTarget<'_>, inventory: &Inventory) -> bool {
        let is_kind = |kind: &str| match kind.split_once('.') {
            Some((kind, group)) => {
                kind == target.kind && target.api_group.is_none_or(|it| it == group)
            }
            None => kind == target.kind,
        };
        self.field("kind").is_none_or(is_kind)
            && self.field("name").is_none_or(|it| it == target.name)
            && self.covers_unit(target.namespace, target.unit, inventory)
    }

    /// Whether a group is in scope, under any of its names.
    pub(crate) fn covers_group(&self, group: &Group, inventory: &Inventory) -> bool {
        let named = group.name_match(self.field("kind"), self.field("name"), inventory);
        named.is_some() && self.covers_unit(&group.namespace, &group.unit, inventory)
    }

    /// Whether a namespace and a unit are in scope, whatever the kind and name.
    fn covers_unit(&self, namespace: &str, unit: &str, inventory: &Inventory) -> bool {
        self.field("unit").is_none_or(|it| it == unit) && self.reaches(namespace, inventory)
    }

    /// Whether anything in a namespace may be in scope.
    pub(crate) fn reaches(&self, namespace: &str, inventory: &Inventory) -> bool {
        self.field("namespace").is_none_or(|it| it == namespace)
            && self.selects(namespace, inventory)
    }

    /// Returns a field of `spec.scope.database`.
    fn field(&self, key: &str) -> Option<&str> {
        self.database.as_ref()?.get(key)?.as_str()
    }

    /// Whether everything in a namespace is in scope.
    pub(crate) fn covers_namespace(&self, namespace: &str, inventory: &Inventory) -> bool {
        self.database.is_none() && self.selects(namespace, inventory)
    }

    /// Whether the selector matches a namespace, or the labels of that namespace are unknown.
    fn selects(&self, namespace: &str, inventory: &Inventory) -> bool {
        let known = self.namespaces.as_ref().zip(inventory.namespace(namespace));
        self.object.is_none()
            && known.is_none_or(|(selector, namespace)| selector.matches(&namespace.labels))
    }
}

impl std::fmt::Display for ActiveStop {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "EmergencyStop {}", self.name)?;
        if self.reason.is_empty() {
            return Ok(());
        }
        write!(f, ": {}", escape_to_one_line(&self.reason))
    }
}

impl Inventory {
    /// Returns the EmergencyStops that are in force, sorted by name.
    pub(crate) fn stops(&self) -> &[ActiveStop] {
        &self.stops
    }

    /// Returns a copy in which these stops are in force instead.
    pub(crate) fn with_stops(&self, stops: Vec<ActiveStop>) -> Self {
        Self { stops: Arc::new(stops), ..self.clone() }
    }

    /// Returns a copy without stops, for questions about policies alone.
    pub(crate) fn without_stops(&self) -> Self {
        self.with_stops(Vec::new())
    }
}

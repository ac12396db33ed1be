//! Resolves the targets of a Litmus fault from the target string.
//!
//! The labels of one target form a union, in which each element is a separate selector:
//! `app=pg,!role` means `app=pg` *or* no role, and a trailing comma selects everything of that
//! owner kind.

use super::env::{Env, NumericVar};
use super::release::Release;
use super::target_string::{ANY_KIND, NamesOrLabels, POD_KIND, TargetEntry, parse_entries};
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text;
use crate::chaos::writes::STOP_LABEL;
use crate::chaos::{
    Effect, FaultTarget, Listing, Mode, Namespaces, OwnerQuery, PodQuery, Scaling, Selection,
    Target, Unreadable,
};

const PODS_PERCENT: NumericVar = NumericVar::percentage("PODS_AFFECTED_PERC", 0).ranged();
const PODS_PERCENT_PLAIN: NumericVar = NumericVar::percentage("PODS_AFFECTED_PERC", 0);
const WORKLOADS_PERCENT: NumericVar = NumericVar::percentage("APP_AFFECT_PERC", 100);
const REPLICAS: NumericVar = NumericVar::new("REPLICA_COUNT", 5).with_binary_default(0);

const FALLBACK_NOTE: &str = "the image may be older than 2.0, which selects pods by label instead if one of these does not exist";

/// Resolves the targets of one experiment.
pub(super) struct TargetResolver<'a> {
    pub(super) env: &'a Env,
    pub(super) entries: Vec<TargetEntry>,
    /// Namespace of pods that are named without a target.
    namespace: String,
    /// Path of the field that holds the target.
    pub(super) field: String,
    pub(super) release: Release,
}

/// A target and the maximum number of hits, if that is known without the cluster state.
pub(super) struct CountedTarget<T> {
    pub(super) target: T,
    pub(super) count: Option<u32>,
}

impl<'a> TargetResolver<'a> {
    /// Reads the targets of an experiment: those of the engine, unless `TARGETS` overrides them.
    pub(super) fn new(
        env: &'a Env,
        engine: &(String, String),
        namespace: &str,
        release: Release,
    ) -> Result<Self, Unreadable> {
        let (text, field) = if env.is_set("TARGETS") {
            if release < Release::TARGETS {
                let accepted =
                    "no such variable: the image may be older than 3.0, which does not support it";
                return Err(env.unreadable("TARGETS", accepted));
            }
            (env.text("TARGETS")?.to_owned(), env.path("TARGETS"))
        } else {
            engine.clone()
        };
        let chaos_namespace = match env.text("CHAOS_NAMESPACE")? {
            "" => namespace,
            chaos_namespace => chaos_namespace,
        };
        Ok(Self {
            env,
            entries: parse_entries(&text, &field)?,
            namespace: chaos_namespace.to_owned(),
            field,
            release,
        })
    }

    /// Whether a target has several labels, each of which selects independently.
    pub(super) fn has_label_union(&self) -> bool {
        let several = |entry: &TargetEntry| match &entry.selector {
            NamesOrLabels::Labels(elements) => elements.len() > 1,
            NamesOrLabels::Names(_) => false,
        };
        self.entries.iter().any(several)
    }

    /// Returns the selection that most pod faults use. `plain` selects its older form.
    pub(super) fn pods(&self, plain: bool) -> Result<CountedTarget<Target>, Unreadable> {
        let named = self.env.list("TARGET_PODS")?;
        if !named.is_empty() {
            return Ok(self.named_pods(named));
        }
        self.drawn_pods(plain)
    }

    /// Returns the pods that Litmus 1.x draws from if a pod in `TARGET_PODS` does not exist. A pod
    /// may be gone by then, not least because an earlier round deleted it.
    pub(super) fn fallback_pods(
        &self,
        plain: bool,
    ) -> Result<Option<CountedTarget<Target>>, Unreadable> {
        const NAME: &str = "TARGET_PODS";
        if self.release >= Release::STRICT_TARGET_PODS || self.env.list(NAME)?.is_empty() {
            return Ok(None);
        }
        self.env.note(NAME, FALLBACK_NOTE);
        self.drawn_pods(plain).map(Some)
    }

    /// Returns the selection by the engine's targets.
    fn drawn_pods(&self, plain: bool) -> Result<CountedTarget<Target>, Unreadable> {
        let node_label = if plain { None } else { self.node_label()? };
        let var = if plain { PODS_PERCENT_PLAIN } else { PODS_PERCENT };
        let percent = self.env.number(var)?.max;
        let mut queries = self.queries()?;
        for query in &mut queries {
            query.nodes.clone_from(&node_label);
        }
        // All named pods are hit, unless a node label is also set.
        let explicit = self.entries.iter().any(|entry| entry.kind == POD_KIND);
        let all = explicit && node_label.is_none();
        let amount_field = if all { self.field.clone() } else { self.env.path(PODS_PERCENT.name) };
        let mut target = self.target(queries, amount_field);
        if !all {
            target.mode = Mode::AtLeastOne(percent);
            target.selection.list = Listing::ByName;
        }
        Ok(CountedTarget {
            count: if all { self.named_pod_count() } else { fixed_count(percent) },
            target,
        })
    }

    /// Selects all of the named pods, in the namespace of the first target. Other settings are
    /// ignored.
    fn named_pods(&self, names: Vec<String>) -> CountedTarget<Target> {
        let namespace = self.namespace_of_names();
        let path = self.env.path("TARGET_PODS");
        let count = u32::try_from(names.len()).ok();
        let query = PodQuery {
            namespaces: Namespaces::of(namespace),
            names: Some(names),
            ..PodQuery::default()
        };
        let target = Target { selector_field: path.clone(), ..self.target(vec![query], path) };
        CountedTarget { target, count }
    }

    /// Returns the namespace in which pods are looked up by name.
    fn namespace_of_names(&self) -> &str {
        let first = self.entries.first();
        first.map_or(&self.namespace, |entry| &entry.namespace)
    }

    fn target(&self, queries: Vec<PodQuery>, amount_field: String) -> Target {
        Target {
            selection: Selection { queries, list: Listing::WithRepeats },
            mode: Mode::All,
            mode_field: amount_field.clone(),
            value_field: amount_field,
            selector_field: self.field.clone(),
        }
    }

    /// Returns the number of named pods, if all targets are named pods.
    fn named_pod_count(&self) -> Option<u32> {
        let count = |entry: &TargetEntry| match &entry.selector {
            NamesOrLabels::Names(names) if entry.kind == POD_KIND => Some(names.len()),
            NamesOrLabels::Names(_) | NamesOrLabels::Labels(_) => None,
        };
        let counts: Option<Vec<usize>> = self.entries.iter().map(count).collect();
        u32::try_from(counts?.iter().sum::<usize>()).ok()
    }

    fn queries(&self) -> Result<Vec<PodQuery>, Unreadable> {
        match &self.entries[..] {
            [] => Err(self.no_target()),
            [only] if only.kind == ANY_KIND => Ok(vec![all_pods(only)]),
            entries => {
                let mut queries = Vec::new();
                for entry in entries {
                    queries.extend(self.entry_queries(entry)?);
                }
                Ok(queries)
            }
        }
    }

    pub(super) fn no_target(&self) -> Unreadable {
        Unreadable::new(
            self.field.clone(),
            "no target",
            "a namespace, label and kind, or pods named in TARGET_PODS",
        )
    }

    fn entry_queries(&self, entry: &TargetEntry) -> Result<Vec<PodQuery>, Unreadable> {
        let query =
            || PodQuery { namespaces: Namespaces::of(&entry.namespace), ..PodQuery::default() };
        let owner = |names: Option<Vec<String>>| {
            (self.release >= Release::OWNER_KIND || names.is_some()).then(|| OwnerQuery {
                kind: entry.kind.clone(),
                names,
                ..OwnerQuery::default()
            })
        };
        match &entry.selector {
            NamesOrLabels::Names(names) if names.is_empty() => Err(self.no_target()),
            NamesOrLabels::Names(names) if entry.kind == POD_KIND => {
                Ok(vec![PodQuery { names: Some(names.clone()), ..query() }])
            }
            NamesOrLabels::Names(names) => {
                let mut queries = vec![PodQuery { owner: owner(Some(names.clone())), ..query() }];
                if self.release < Release::TARGETS {
                    let labels = self.labels(&names.join(","))?;
                    queries.push(PodQuery { labels, ..query() });
                }
                Ok(queries)
            }
            NamesOrLabels::Labels(elements) => elements
                .iter()
                .map(|element| {
                    Ok(PodQuery { labels: self.labels(element)?, owner: owner(None), ..query() })
                })
                .collect(),
        }
    }

    pub(super) fn labels(&self, element: &str) -> Result<LabelSelector, Unreadable> {
        selector_text::parse(element).map_err(|error| {
            let accepted = format!("a list of key=value items, each a separate selector ({error})");
            Unreadable::new(self.field.clone(), format!("\"{element}\""), accepted)
        })
    }

    /// Returns the first target and its first label. A target given by names crashes the fault.
    pub(super) fn first_label(&self) -> Result<(&TargetEntry, &str), Unreadable> {
        let entry = self.entries.first().ok_or_else(|| self.no_target())?;
        match &entry.selector {
            NamesOrLabels::Labels(elements) => {
                let element = elements.first().map(String::as_str).unwrap_or_default();
                Ok((entry, element))
            }
            NamesOrLabels::Names(_) => Err(Unreadable::new(
                self.field.clone(),
                "a target without a label",
                "a label: this fault crashes if it is given names or only a namespace",
            )),
        }
    }

    /// Selects every pod that matches the first label, regardless of its owner. Other settings are
    /// ignored.
    pub(super) fn partition(&self) -> Result<Target, Unreadable> {
        let (entry, element) = self.first_label()?;
        if entry.namespace.is_empty() {
            return Err(self.no_target());
        }
        let (key, value) = element.split_once('=').unwrap_or((element, ""));
        let labels = if key.is_empty() {
            LabelSelector::default()
        } else {
            self.labels(&format!("{key}={value}"))?
        };
        let query = PodQuery {
            namespaces: Namespaces::of(&entry.namespace),
            labels,
            ..PodQuery::default()
        };
        Ok(self.target(vec![query], self.field.clone()))
    }

    /// Selects the pods that are removed when workloads scale down, and those that new pods join
    /// when they scale up. The label is matched against the workload itself, and the first matching
    /// workloads are chosen.
    pub(super) fn workloads(&self) -> Result<Vec<(FaultTarget, Effect)>, Unreadable> {
        let (entry, element) = self.first_label()?;
        if !["deployment", "statefulset"].contains(&entry.kind.as_str()) {
            let actual = format!("\"{}\"", entry.kind);
            let accepted = "deployment or statefulset";
            return Err(Unreadable::new(self.field.clone(), actual, accepted));
        }
        let replicas = self.env.number(REPLICAS)?;
        let percent = self.env.number(WORKLOADS_PERCENT)?.max;
        let labels = self.labels(element)?;
        let scaled_target = |remaining: Option<u32>| {
            let scaled = Scaling { labels: labels.clone(), percent, keeps: remaining };
            let owner = OwnerQuery {
                kind: entry.kind.clone(),
                scaled: Some(scaled),
                ..OwnerQuery::default()
            };
            let query = PodQuery {
                namespaces: Namespaces::of(&entry.namespace),
                owner: Some(owner),
                ..PodQuery::default()
            };
            FaultTarget::Pods(self.target(vec![query], self.env.path(REPLICAS.name)))
        };
        let mut targets = vec![(scaled_target(Some(replicas.min)), Effect::Down)];
        if replicas.max > 0 {
            targets.push((scaled_target(None), Effect::Degraded));
        }
        Ok(targets)
    }

    /// Selects the Kafka pods named by the `KAFKA_*` variables, plus the engine's targets.
    pub(super) fn broker(&self) -> Result<Target, Unreadable> {
        let mut queries = match &self.entries[..] {
            [] => Vec::new(),
            _ => self.queries()?,
        };
        let kafka_namespace = self.env.text("KAFKA_NAMESPACE")?;
        let labels = self.env.text("KAFKA_LABEL")?;
        let broker = self.env.list("KAFKA_BROKER")?;
        if !kafka_namespace.is_empty() && !labels.is_empty() {
            queries.push(PodQuery {
                namespaces: Namespaces::of(kafka_namespace),
                labels: self.labels(labels)?,
                ..PodQuery::default()
            });
        }
        if !kafka_namespace.is_empty() && !broker.is_empty() {
            queries.push(PodQuery {
                namespaces: Namespaces::of(kafka_namespace),
                names: Some(broker.clone()),
                ..PodQuery::default()
            });
        }
        if queries.is_empty() {
            return Err(self.no_target());
        }
        // The broker is looked up like `TARGET_PODS`, regardless of `KAFKA_NAMESPACE`.
        if !broker.is_empty() && kafka_namespace != self.namespace_of_names() {
            queries.extend(self.named_pods(broker).target.selection.queries);
        }
        Ok(self.target(queries, self.env.path("KAFKA_BROKER")))
    }
}

/// Returns the number of targets hit at this percentage, if it does not depend on the size of the
/// list.
pub(super) fn fixed_count(percent: u32) -> Option<u32> {
    (percent == 0).then_some(1)
}

/// Selects every pod in the namespace except Litmus's own.
fn all_pods(entry: &TargetEntry) -> PodQuery {
    let chaos =
        Requirement { key: STOP_LABEL.to_owned(), operator: Operator::Exists, values: Vec::new() };
    let empty =
        Requirement { operator: Operator::NotIn, values: vec![String::new()], ..chaos.clone() };
    let operator = Requirement::equals("name", "chaos-operator");
    PodQuery {
        namespaces: Namespaces::of(&entry.namespace),
        except: vec![
            LabelSelector { requirements: vec![chaos, empty] },
            LabelSelector { requirements: vec![operator] },
        ],
        ..PodQuery::default()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Field;

    fn env(list: &Value) -> Env {
        let experiment = json!({"spec": {"components": {"env": list}}});
        Env::for_experiment(&Field::at("", &experiment), None).unwrap()
    }

    #[test]
    fn pods_are_counted_only_if_all_targets_name_pods() {
        let env = env(&json!([]));
        let count = |targets: &str| {
            let engine = (targets.to_owned(), String::new());
            let resolver = TargetResolver::new(&env, &engine, "db", Release::LATEST).unwrap();
            resolver.named_pod_count()
        };
        assert_eq!(count("pod:db:[a,b];pod:db:[c]"), Some(3));
        assert_eq!(count("pod:db:[a];deployment:db:[b]"), None);
    }

    #[test]
    fn target_without_names_or_labels_is_rejected() {
        let env = env(&json!([]));
        for text in ["pod:db:[]", "deployment:db:[]"] {
            let engine = (text.to_owned(), String::new());
            let resolver = TargetResolver::new(&env, &engine, "db", Release::LATEST).unwrap();
            assert!(resolver.pods(false).is_err(), "{text}");
        }
    }

    #[test]
    fn broker_target_needs_both_name_and_namespace() {
        let engine = (String::new(), String::new());
        let broker = |variables: &Value| {
            let env = env(variables);
            let resolver = TargetResolver::new(&env, &engine, "db", Release::LATEST).unwrap();
            resolver.broker().map(|target| target.selection.queries)
        };
        let kafka_namespace = json!({"name": "KAFKA_NAMESPACE", "value": "kafka"});
        let name = json!({"name": "KAFKA_BROKER", "value": "kafka-0"});
        assert!(broker(&json!([kafka_namespace])).is_err());
        assert!(broker(&json!([name])).is_err());
        let query = PodQuery {
            namespaces: Namespaces::of("kafka"),
            names: Some(vec!["kafka-0".to_owned()]),
            ..PodQuery::default()
        };
        let of_engine = PodQuery { namespaces: Namespaces::of("db"), ..query.clone() };
        let both = vec![query, of_engine];
        assert_eq!(broker(&json!([kafka_namespace, name])), Ok(both));
    }
}

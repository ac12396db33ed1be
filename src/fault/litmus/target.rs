//! Resolves the targets of a Litmus fault from the target string.
//!
//! The labels of one target form a union, in which each element is a separate selector:
//! `app=pg,!role` means `app=pg` *or* no role, and a trailing comma selects everything of that
//! owner kind.

use super::env::{Env, Knob};

use super::text::{ANY_KIND, Entry, Members, POD_KIND, entries};
use crate::fault::writes::STOP_LABEL;
use crate::fault::{
    Aim, Effect, Listing, Mode, Namespaces, OwnerQuery, PodQuery, Scaling, Selection, Target,
    Unreadable,
};
use crate::selector::{LabelSelector, Operator, Requirement};
use crate::selector_text;

const PODS_PERCENT: Knob = Knob::share("PODS_AFFECTED_PERC", 0).ranged();
const PODS_PERCENT_PLAIN: Knob = Knob::share("PODS_AFFECTED_PERC", 0);
const WORKLOADS_PERCENT: Knob = Knob::share("APP_AFFECT_PERC", 100);
const REPLICAS: Knob = Knob::new("REPLICA_COUNT", 5).program(0);

/// Resolves the targets of one experiment.
pub(super) struct Aimer<'a> {
    pub(super) env: &'a Env,
    pub(super) entries: Vec<Entry>,
    /// Namespace of pods that are named without a target.
    namespace: String,
    /// Path of the field that holds the target.
    pub(super) field: String,
    /// Whether the fault may be from before 3.0, which does not check the kind of a target.
    old: bool,
}

/// A target and the maximum number of hits, if that is known without the cluster state.
pub(super) struct Choice<T> {
    pub(super) target: T,
    pub(super) count: Option<u32>,
}

impl<'a> Aimer<'a> {
    /// Reads the targets of an experiment: those of the engine, unless `TARGETS` overrides them.
    pub(super) fn new(
        env: &'a Env,
        engine: &(String, String),
        namespace: &str,
        old: bool,
    ) -> Result<Self, Unreadable> {
        let (text, field) = if env.sets("TARGETS") {
            if old {
                let accepted =
                    "no such variable: the image may be older than 3.0, which does not support it";
                return Err(env.unreadable("TARGETS", accepted));
            }
            (env.text("TARGETS")?.to_owned(), env.path("TARGETS"))
        } else {
            engine.clone()
        };
        let home = match env.text("CHAOS_NAMESPACE")? {
            "" => namespace,
            home => home,
        };
        Ok(Self {
            env,
            entries: entries(&text, &field)?,
            namespace: home.to_owned(),
            field,
            old,
        })
    }

    /// Whether a target has several labels, each of which selects independently.
    pub(super) fn joins_labels(&self) -> bool {
        let several = |entry: &Entry| match &entry.members {
            Members::Labels(elements) => elements.len() > 1,
            Members::Names(_) => false,
        };
        self.entries.iter().any(several)
    }

    /// Returns the selection that most pod faults use. `plain` selects its older form.
    pub(super) fn pods(&self, plain: bool) -> Result<Choice<Target>, Unreadable> {
        let named = self.env.list("TARGET_PODS")?;
        if !named.is_empty() {
            return Ok(self.named(named));
        }
        let node_label = if plain { None } else { self.node_label()? };
        let knob = if plain {
            PODS_PERCENT_PLAIN
        } else {
            PODS_PERCENT
        };
        let percent = self.env.number(knob)?.most;
        let mut queries = self.queries()?;
        for query in &mut queries {
            query.nodes.clone_from(&node_label);
        }
        // All named pods are hit, unless a node label is also set.
        let explicit = self.entries.iter().any(|entry| entry.kind == POD_KIND);
        let all = explicit && node_label.is_none();
        let mut target = self.target(queries, self.env.path(PODS_PERCENT.name));
        if !all {
            target.mode = Mode::AtLeastOne(percent);
            target.selection.list = Listing::ByName;
        }
        Ok(Choice {
            count: if all { self.named_only() } else { few(percent) },
            target,
        })
    }

    /// Selects all of the named pods, in the namespace of the first target. Other settings are
    /// ignored.
    fn named(&self, names: Vec<String>) -> Choice<Target> {
        let first = self.entries.first();
        let namespace = first.map_or(&self.namespace, |entry| &entry.namespace);
        let path = self.env.path("TARGET_PODS");
        let count = u32::try_from(names.len()).ok();
        let query = PodQuery {
            namespaces: Namespaces::of(namespace),
            names: Some(names),
            ..PodQuery::default()
        };
        let target = Target {
            selector_field: path.clone(),
            ..self.target(vec![query], path)
        };
        Choice { target, count }
    }

    fn target(&self, queries: Vec<PodQuery>, amount: String) -> Target {
        Target {
            selection: Selection {
                queries,
                list: Listing::WithRepeats,
            },
            mode: Mode::All,
            mode_field: amount.clone(),
            value_field: amount,
            selector_field: self.field.clone(),
        }
    }

    /// Returns the number of named pods, if all targets are named pods.
    fn named_only(&self) -> Option<u32> {
        let count = |entry: &Entry| match &entry.members {
            Members::Names(names) if entry.kind == POD_KIND => Some(names.len()),
            Members::Names(_) | Members::Labels(_) => None,
        };
        let counts: Option<Vec<usize>> = self.entries.iter().map(count).collect();
        u32::try_from(counts?.iter().sum::<usize>()).ok()
    }

    fn queries(&self) -> Result<Vec<PodQuery>, Unreadable> {
        match &self.entries[..] {
            [] => Err(self.no_target()),
            [only] if only.kind == ANY_KIND => Ok(vec![everything(only)]),
            entries => {
                let mut queries = Vec::new();
                for entry in entries {
                    queries.extend(self.entry(entry)?);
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

    fn entry(&self, entry: &Entry) -> Result<Vec<PodQuery>, Unreadable> {
        let query = || PodQuery {
            namespaces: Namespaces::of(&entry.namespace),
            ..PodQuery::default()
        };
        let owner = |names: Option<Vec<String>>| {
            (!self.old || names.is_some()).then(|| OwnerQuery {
                kind: entry.kind.clone(),
                names,
                ..OwnerQuery::default()
            })
        };
        match &entry.members {
            Members::Names(names) if names.is_empty() => Err(self.no_target()),
            Members::Names(names) if entry.kind == POD_KIND => Ok(vec![PodQuery {
                names: Some(names.clone()),
                ..query()
            }]),
            Members::Names(names) => {
                let mut queries = vec![PodQuery {
                    owner: owner(Some(names.clone())),
                    ..query()
                }];
                if self.old {
                    let labels = self.labels(&names.join(","))?;
                    queries.push(PodQuery { labels, ..query() });
                }
                Ok(queries)
            }
            Members::Labels(elements) => elements
                .iter()
                .map(|element| {
                    Ok(PodQuery {
                        labels: self.labels(element)?,
                        owner: owner(None),
                        ..query()
                    })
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
    pub(super) fn first_label(&self) -> Result<(&Entry, &str), Unreadable> {
        let entry = self.entries.first().ok_or_else(|| self.no_target())?;
        match &entry.members {
            Members::Labels(elements) => {
                let element = elements.first().map(String::as_str).unwrap_or_default();
                Ok((entry, element))
            }
            Members::Names(_) => Err(Unreadable::new(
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
    pub(super) fn workloads(&self) -> Result<Vec<(Aim, Effect)>, Unreadable> {
        let (entry, element) = self.first_label()?;
        if !["deployment", "statefulset"].contains(&entry.kind.as_str()) {
            let found = format!("\"{}\"", entry.kind);
            let accepted = "deployment or statefulset";
            return Err(Unreadable::new(self.field.clone(), found, accepted));
        }
        let replicas = self.env.number(REPLICAS)?;
        let percent = self.env.number(WORKLOADS_PERCENT)?.most;
        let labels = self.labels(element)?;
        let aim = |keeps: Option<u32>| {
            let scaled = Scaling {
                labels: labels.clone(),
                percent,
                keeps,
            };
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
            Aim::Pods(self.target(vec![query], self.env.path(REPLICAS.name)))
        };
        let mut aims = vec![(aim(Some(replicas.least)), Effect::Down)];
        if replicas.most > 0 {
            aims.push((aim(None), Effect::Degraded));
        }
        Ok(aims)
    }

    /// Selects the Kafka pods named by the `KAFKA_*` variables, plus the engine's targets.
    pub(super) fn broker(&self) -> Result<Target, Unreadable> {
        let mut queries = match &self.entries[..] {
            [] => Vec::new(),
            _ => self.queries()?,
        };
        let home = self.env.text("KAFKA_NAMESPACE")?;
        let labels = self.env.text("KAFKA_LABEL")?;
        let broker = self.env.list("KAFKA_BROKER")?;
        if !home.is_empty() && !labels.is_empty() {
            queries.push(PodQuery {
                namespaces: Namespaces::of(home),
                labels: self.labels(labels)?,
                ..PodQuery::default()
            });
        }
        if !home.is_empty() && !broker.is_empty() {
            queries.push(PodQuery {
                namespaces: Namespaces::of(home),
                names: Some(broker),
                ..PodQuery::default()
            });
        }
        if queries.is_empty() {
            return Err(self.no_target());
        }
        Ok(self.target(queries, self.env.path("KAFKA_BROKER")))
    }
}

/// Returns the number of targets hit at this percentage, if it does not depend on the size of the
/// list.
pub(super) fn few(percent: u32) -> Option<u32> {
    (percent == 0).then_some(1)
}

/// Selects every pod in the namespace except Litmus's own.
fn everything(entry: &Entry) -> PodQuery {
    let chaos = Requirement {
        key: STOP_LABEL.to_owned(),
        operator: Operator::Exists,
        values: Vec::new(),
    };
    let empty = Requirement {
        operator: Operator::NotIn,
        values: vec![String::new()],
        ..chaos.clone()
    };
    let operator = Requirement::equals("name", "chaos-operator");
    PodQuery {
        namespaces: Namespaces::of(&entry.namespace),
        except: vec![
            LabelSelector {
                requirements: vec![chaos, empty],
            },
            LabelSelector {
                requirements: vec![operator],
            },
        ],
        ..PodQuery::default()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::object::Field;

    fn env(list: &Value) -> Env {
        let experiment = json!({"spec": {"components": {"env": list}}});
        Env::of(&Field::at("", &experiment), None).unwrap()
    }

    #[test]
    fn pods_are_counted_where_nothing_else_is_named() {
        let env = env(&json!([]));
        let count = |targets: &str| {
            let engine = (targets.to_owned(), String::new());
            let aimer = Aimer::new(&env, &engine, "db", false).unwrap();
            aimer.named_only()
        };
        assert_eq!(count("pod:db:[a,b];pod:db:[c]"), Some(3));
        assert_eq!(count("pod:db:[a];deployment:db:[b]"), None);
    }

    #[test]
    fn a_target_without_names_and_labels_is_none() {
        let env = env(&json!([]));
        for text in ["pod:db:[]", "deployment:db:[]"] {
            let engine = (text.to_owned(), String::new());
            let aimer = Aimer::new(&env, &engine, "db", false).unwrap();
            assert!(aimer.pods(false).is_err(), "{text}");
        }
    }

    #[test]
    fn a_broker_is_named_with_the_namespace_of_kafka_and_neither_alone_is_a_target() {
        let engine = (String::new(), String::new());
        let broker = |variables: &Value| {
            let env = env(variables);
            let aimer = Aimer::new(&env, &engine, "db", false).unwrap();
            aimer.broker().map(|target| target.selection.queries)
        };
        let home = json!({"name": "KAFKA_NAMESPACE", "value": "kafka"});
        let name = json!({"name": "KAFKA_BROKER", "value": "kafka-0"});
        assert!(broker(&json!([home])).is_err());
        assert!(broker(&json!([name])).is_err());
        let query = PodQuery {
            namespaces: Namespaces::of("kafka"),
            names: Some(vec!["kafka-0".to_owned()]),
            ..PodQuery::default()
        };
        assert_eq!(broker(&json!([home, name])), Ok(vec![query]));
    }
}

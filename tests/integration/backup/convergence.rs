//! A database ends up with the same backups whatever the order of the database, its Secret, the
//! defaults, outages of firebreak and replacements.

use firebreak::backup::{Defaults, InjectionContext, Schema};
use firebreak::base::request::Operation;
use serde_json::{Value, json};

use crate::backup::lifecycle::{KINDS, manifest};
use crate::backup::properties::{DEFAULTS, OPERATORS, creation, lookup, objects, spec_schema};
use crate::support::injection::{Lookup, inject_checked};
use crate::support::objects::object;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Step {
    ApplyDefaults,
    CreateSecret,
    /// Creates the database, or replaces it with its manifest.
    Write,
    Down,
    Up,
}

const STEPS: [Step; 6] =
    [Step::ApplyDefaults, Step::CreateSecret, Step::Write, Step::Write, Step::Down, Step::Up];

/// A cluster in which each step takes a second.
struct Simulation {
    kind: &'static str,
    schema: Schema,
    /// Fields of the spec of the defaults.
    settings: Value,
    defaults: Defaults,
    lookup: Lookup,
    stored: Option<Value>,
    is_up: bool,
}

impl Simulation {
    fn new(kind: &'static str, settings: &Value) -> Self {
        let (_, _, file) = OPERATORS.iter().find(|(_, known, _)| *known == kind).unwrap();
        let mut lookup = lookup();
        lookup.world = lookup.world.without("Secret", "");
        // The injection looks for the Secret that the ObjectStore names.
        let mut store = lookup.world.objects.pop().unwrap();
        store["spec"]["configuration"]["s3Credentials"] =
            json!({"accessKeyId": {"name": "keys", "key": "AWS_ACCESS_KEY_ID"}});
        lookup.world.objects.push(store);
        Self {
            kind,
            schema: Schema::new(spec_schema(kind, file).1),
            settings: settings.clone(),
            defaults: Defaults::default(),
            lookup,
            stored: None,
            is_up: true,
        }
    }

    fn run(&mut self, steps: &[Step]) {
        for (second, step) in steps.iter().enumerate() {
            let now = json!(format!("2026-11-21T10:00:0{second}Z"));
            match step {
                Step::ApplyDefaults => {
                    let mut defaults = objects(DEFAULTS).remove(0).value().clone();
                    defaults["metadata"]["creationTimestamp"] = now;
                    json_patch::merge(&mut defaults["spec"], &self.settings);
                    self.defaults = Defaults::compile([&object(defaults)]).unwrap();
                }
                Step::CreateSecret => {
                    self.lookup.world.objects.push(lookup().world.objects.remove(0));
                }
                Step::Write => {
                    let mut sent = manifest(self.kind);
                    let stored = self.stored.as_ref();
                    sent["metadata"]["creationTimestamp"] = stored
                        .map_or(now, |stored| stored["metadata"]["creationTimestamp"].clone());
                    self.admit(sent, true);
                }
                Step::Down => self.is_up = false,
                Step::Up => self.is_up = true,
            }
        }
    }

    fn admit(&mut self, sent: Value, has_schema: bool) {
        let mut request = creation(object(sent.clone()));
        if let Some(stored) = self.stored.take() {
            request.operation = Operation::Update;
            request.old_object = Some(object(stored));
        }
        let schema = has_schema.then_some(&self.schema);
        let context = InjectionContext { schema, around: &self.lookup, operators: &[] };
        let injection = inject_checked(&request, &self.defaults, &context);
        let injected = injection.applied(&object(sent.clone())).unwrap();
        self.stored = Some(if self.is_up { injected } else { sent });
    }

    /// Returns the spec after these steps, and an update that changes nothing while firebreak is up.
    fn outcome(mut self, steps: &[Step]) -> Value {
        self.run(steps);
        self.is_up = true;
        self.admit(self.stored.clone().unwrap(), true);
        self.stored.unwrap()["spec"].take()
    }
}

fn orders(steps: &[Step]) -> Vec<Vec<Step>> {
    let mut all = Vec::from_iter(steps.is_empty().then(Vec::new));
    for (index, step) in steps.iter().enumerate() {
        if !steps[..index].contains(step) {
            let others = [&steps[..index], &steps[index + 1..]].concat();
            all.extend(orders(&others).into_iter().map(|rest| [vec![*step], rest].concat()));
        }
    }
    all
}

#[test]
fn late_backups_restart_no_database_without_permission() {
    let late = [Step::ApplyDefaults, Step::Write, Step::CreateSecret];
    let settings = json!({"onUpdate": "Never"});
    for kind in KINDS {
        let is_injected = Simulation::new(kind, &settings).outcome(&late) != manifest(kind)["spec"];
        assert_eq!(
            is_injected,
            ["PerconaXtraDBCluster", "InnoDBCluster"].contains(&kind),
            "{kind}"
        );
    }
}

#[test]
fn replacement_gets_its_backups_back_while_nothing_can_be_looked_up() {
    for kind in KINDS {
        let mut simulation = Simulation::new(kind, &json!({}));
        simulation.run(&STEPS[..3]);
        let before = simulation.stored.clone().unwrap();
        simulation.defaults = Defaults::default();
        simulation.lookup = Lookup::default();
        simulation.admit(manifest(kind), false);
        assert_eq!(simulation.stored.unwrap()["spec"], before["spec"], "{kind}");
    }
}

mod long {
    use super::*;

    fn try_every_order(kind: &'static str, on_update: &str) {
        let settings = json!({"onUpdate": on_update, "allowRestart": true});
        let expected = Simulation::new(kind, &settings).outcome(&STEPS[..3]);
        assert_ne!(expected, manifest(kind)["spec"], "{kind}");

        for order in orders(&STEPS) {
            let position = |step| order.iter().position(|found| *found == step);
            let is_older = position(Step::Write) < position(Step::ApplyDefaults);
            let is_left = is_older && (on_update == "Never" || kind == "PostgresCluster");
            let expected = if is_left { &manifest(kind)["spec"] } else { &expected };
            let found = Simulation::new(kind, &settings).outcome(&order);
            assert_eq!(&found, expected, "{kind}, {on_update}: {order:?}");
        }
    }

    #[test]
    fn every_order_ends_with_the_same_backups() {
        for kind in KINDS {
            for on_update in ["Never", "Inject"] {
                try_every_order(kind, on_update);
            }
        }
    }
}

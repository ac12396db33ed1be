//! Finds the database that a rehearsal is about, and what is to be tried on its twin.

use std::collections::BTreeSet;

use anyhow::{anyhow, bail};

use crate::api::experiment::clients::ObjectivesSpec;
use crate::api::experiment::sanctioned::TargetRole;
use crate::base::object::{Object, short_list};
use crate::chaos;
use crate::cli::inputs::manifest::ManifestReader;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{Group, Inventory};
use crate::operators::DatabaseOperator;
use crate::recover::twin::Twin;
use crate::run::rehearsal::fault::{Fault, selected_pods};
use crate::run::sanctioned::{CompiledExperiment, KIND};

pub(super) struct Subject<'s> {
    pub(super) database: &'s Group,
    pub(super) twin: &'static Twin,
    pub(super) trial: Trial<'s>,
    pub(super) objectives: ObjectivesSpec,
    /// The other objects of the file.
    pub(super) unused: Vec<&'s Object>,
}

pub(super) enum Trial<'t> {
    /// The changed manifest.
    Change(&'t Object),
    Fault(Fault),
}

pub(super) fn read_objects(file: Option<&str>, namespace: &str) -> anyhow::Result<Vec<Object>> {
    let Some(file) = file else { return Ok(Vec::new()) };

    let set =
        ManifestReader::with_namespace(namespace).read(&[file.to_owned()], &mut std::io::stdin());
    let objects: Vec<Object> =
        set.into_result()?.manifests.into_iter().map(|manifest| manifest.object).collect();
    if objects.is_empty() {
        bail!("{file} has no object, expected a database, a chaos object or a {KIND}");
    }
    Ok(objects)
}

fn can_be_tried(object: &Object) -> bool {
    DatabaseOperator::of_resource(object).is_some()
        || chaos::is_tool_object(object)
        || object.reference().kind == KIND
}

/// Returns the namespace that a user with the rights of a team must be able to read.
pub(super) fn namespace_of(objects: &[Object]) -> String {
    let first = objects.iter().find(|object| can_be_tried(object)).or(objects.first());
    first.map(|object| object.reference().namespace.clone()).unwrap_or_default()
}

fn is_real_database(group: &Group) -> bool {
    group.database.is_some() && !group.is_scratch
}

fn database_named<'i>(
    namespace: &str,
    name: &str,
    inventory: &'i Inventory,
) -> anyhow::Result<&'i Group> {
    let databases = || {
        inventory
            .groups_in(namespace)
            .map(|(_, group)| group)
            .filter(|group| is_real_database(group))
    };
    databases().find(|group| group.name == name).ok_or_else(|| {
        let hint = did_you_mean(nearest(name, databases().map(|group| group.name.as_str())));
        anyhow!(
            "found no database {name} in the namespace {namespace}{hint}; --namespace names another"
        )
    })
}

fn twin_of(database: &Group) -> anyhow::Result<&'static Twin> {
    DatabaseOperator::twin_of(database).ok_or_else(|| {
        anyhow!(
            "{database} cannot have a twin; only the databases of {} can",
            Twin::operators().join(" and ")
        )
    })
}

/// Returns the only object of a file that can be tried, on the named database if there is one.
fn choose<'o>(
    objects: &'o [Object],
    named: Option<&Group>,
    inventory: &Inventory,
) -> anyhow::Result<&'o Object> {
    let is_database = |object: &Object| {
        let reference = object.reference();
        inventory
            .groups_in(&reference.namespace)
            .any(|(_, group)| is_real_database(group) && group.is_resource(reference))
    };
    let is_of_another = |object: &Object| {
        DatabaseOperator::of_resource(object).is_some()
            && named.is_some_and(|named| !named.is_resource(object.reference()))
    };
    let mut found: Vec<&Object> =
        objects.iter().filter(|object| can_be_tried(object) || is_database(object)).collect();
    found.retain(|object| !is_of_another(object));

    match found[..] {
        [only] => Ok(only),
        [] => bail!(
            "the file has no manifest of {}, no chaos object and no {KIND}",
            named.map_or("a live database".to_owned(), ToString::to_string)
        ),
        [first, ..] if found.iter().all(|object| object.reference() == first.reference()) => {
            bail!("the file has {} {} times, expected it once", first.reference(), found.len())
        }
        _ => bail!(
            "the file has {}, expected one; split the file, or name one of several databases",
            short_list(found.iter().map(|object| object.reference().to_string()))
        ),
    }
}

/// Returns the only database that has pods which a chaos object selects.
fn selected_database<'i>(object: &Object, inventory: &'i Inventory) -> anyhow::Result<&'i Group> {
    let pods = selected_pods(object, inventory).map_err(|cause| refusal(object, &cause))?;
    let ids: BTreeSet<_> = pods.iter().map(|pod| inventory.pod(*pod).group).collect();
    let databases: Vec<&Group> =
        ids.iter().map(|id| inventory.group(*id)).filter(|group| is_real_database(group)).collect();

    match databases[..] {
        [only] => Ok(only),
        [] => Err(refusal(object, "it selects no member of a database")),
        _ => {
            let names = short_list(databases.iter().map(ToString::to_string));
            Err(refusal(object, &format!("it selects members of {names}; name one of them")))
        }
    }
}

fn refusal(object: &Object, cause: &str) -> anyhow::Error {
    anyhow!("{} cannot be rehearsed: {cause}", object.reference())
}

impl<'s> Subject<'s> {
    /// `name` is empty if the user has named no database.
    pub(super) fn find(
        objects: &'s [Object],
        (namespace, name): (&str, &str),
        inventory: &'s Inventory,
    ) -> anyhow::Result<Self> {
        let named =
            if name.is_empty() { None } else { Some(database_named(namespace, name, inventory)?) };
        if let (Some(database), []) = (named, objects) {
            return Self::of(database, || Ok(Trial::Fault(Fault::kill_of_all(database))));
        }

        let object = choose(objects, named, inventory)?;
        let reference = object.reference();
        let subject = if reference.kind == KIND {
            Self::of_experiment(object, named, inventory)?
        } else if chaos::is_tool_object(object) {
            let database = named.map_or_else(|| selected_database(object, inventory), Ok)?;
            Self::of(database, || {
                let fault = Fault::of_chaos(object, TargetRole::Any, database, inventory);
                fault.map(Trial::Fault).map_err(|cause| refusal(object, &cause))
            })?
        } else {
            let database = database_named(&reference.namespace, &reference.name, inventory)?;
            if !database.is_resource(reference) {
                bail!("found no {reference}, but only {database}");
            }
            Self::of(database, || Ok(Trial::Change(object)))?
        };

        let unused = objects.iter().filter(|other| !std::ptr::eq(*other, object)).collect();
        Ok(Self { unused, ..subject })
    }

    /// Reads the trial only for a database that can have a twin, since that is the first thing to know.
    fn of(
        database: &'s Group,
        trial: impl FnOnce() -> anyhow::Result<Trial<'s>>,
    ) -> anyhow::Result<Self> {
        let twin = twin_of(database)?;
        Ok(Self {
            database,
            twin,
            trial: trial()?,
            objectives: ObjectivesSpec::default(),
            unused: Vec::new(),
        })
    }

    fn of_experiment(
        object: &Object,
        named: Option<&Group>,
        inventory: &'s Inventory,
    ) -> anyhow::Result<Self> {
        let CompiledExperiment { namespace, spec, template, .. } = CompiledExperiment::compile(
            object,
            inventory.referenced_objects(),
        )
        .map_err(|errors| {
            refusal(object, &errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))
        })?;

        let Some(target) = &spec.database else {
            return Err(refusal(object, "it has no spec.database"));
        };
        let database = database_named(
            target.namespace.as_ref().unwrap_or(&namespace),
            &target.name,
            inventory,
        )?;
        if named.is_some_and(|named| !std::ptr::eq(named, database)) {
            return Err(refusal(object, &format!("it is about {database}")));
        }

        let subject = Self::of(database, || {
            let fault = Fault::of_experiment(&spec, template.as_ref(), database, inventory);
            fault.map(Trial::Fault).map_err(|cause| refusal(object, &cause))
        })?;
        Ok(Self { objectives: spec.objectives.unwrap_or_default(), ..subject })
    }
}

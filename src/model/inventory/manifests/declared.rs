//! The databases that manifests declare without their workloads: resources of the operators that
//! have a profile, and charts. `profiles/declarations.yaml` has the facts about each.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde_json::Value;

use super::chart_defaults::{bundled, regenerated_password};
use super::declared_members::{Implied, MemberTemplates, standalone_by_default};
use super::engine_names::{engine_of, engine_of_kind, is_listed, is_tool, other_store_of_image};
use super::helm::{Release, releases};
use crate::base::object::{Object, ObjectRef};
use crate::base::yaml;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::database::{by_image, engines};
use crate::model::inventory::objects::workload::ANNOTATION_PREFIX;
use crate::model::inventory::{Group, GroupId, Inventory, Labels, Origin};
use crate::operators::values_at;

pub(in crate::model::inventory) static TABLE: LazyLock<Value> = LazyLock::new(|| {
    let documents = yaml::read(include_str!("../../../../profiles/declarations.yaml"), usize::MAX);
    documents.into_iter().flatten().next().map(|document| document.value).unwrap_or_default()
});

const MAX_VALUES_DEPTH: usize = 8;

/// A database of which only its declaration is known.
#[derive(Debug, Clone)]
pub(crate) struct Declared {
    /// Its names and labels. It has no members.
    pub(crate) group: Group,
    /// The object that declares it.
    pub(crate) object: ObjectRef,
    pub(crate) engine: String,
    /// A phrase such as `the chart postgresql`.
    pub(crate) source: String,
    pub(crate) size: Setting<u32>,
    pub(crate) needs_majority: bool,
    pub(crate) has_volume: Setting<bool>,
    pub(crate) has_backups: Setting<bool>,
    pub(crate) has_schedule: Setting<bool>,
    /// Whether its backups are usually taken only through that setting.
    pub(crate) owns_backups: bool,
    /// The version that its values ask for.
    pub(crate) version: Option<String>,
    /// The name and the version of the chart that installs it. The version may be a range, or empty.
    pub(crate) chart: Option<(String, String)>,
    /// Whether the inventory has its assumed members, in groups of their own.
    pub(crate) has_members: bool,
    /// For a chart, the first claim of each of its workloads.
    pub(crate) claims: BTreeSet<String>,
    /// If each sync draws a new password for it, the field for a Secret that would end that.
    pub(crate) regenerated_password: Option<String>,
}

/// What manifests declare besides their workloads.
#[derive(Debug, Clone, Default)]
pub(crate) struct Declarations {
    databases: Vec<Declared>,
    /// The charts in which no database was found, although their templates were not read.
    unread_charts: BTreeSet<String>,
    /// The objects that install a chart whose databases are known.
    releases: BTreeSet<ObjectRef>,
    pub(crate) implied: Vec<Implied>,
    /// The groups of those objects.
    pub(in crate::model::inventory) groups: BTreeSet<GroupId>,
}

impl Declarations {
    fn add(&mut self, mut declared: Declared, implied: Vec<Implied>) {
        if declared.size.value == Some(0)
            || declared.group.annotations.get("firebreak.dev/database") == Some("none")
        {
            return;
        }
        let members = implied.iter().filter_map(Implied::replicas).reduce(u32::saturating_add);
        declared.size.value = declared.size.value.or(members);
        declared.has_members = !implied.is_empty();
        self.databases.push(declared);
        self.implied.extend(implied);
    }
}

/// A fact about a declared database.
#[derive(Debug, Clone, Default)]
pub(crate) struct Setting<T> {
    /// `None` if it is unknown.
    pub(crate) value: Option<T>,
    /// The field that sets it, if that is known.
    pub(crate) field: Option<String>,
}

/// The fields of a resource, or the values of a chart, with their entry in the table.
struct Declaration<'d> {
    entry: &'d Value,
    values: &'d Value,
    /// The path of `values` among those of the release, with a dot at its end.
    prefix: String,
    is_complete: bool,
}

impl Declaration<'_> {
    /// Returns the values at the path that the entry has under `key`.
    fn read(&self, key: &str) -> Vec<&Value> {
        self.entry[key].as_str().map(|path| values_at(self.values, path)).unwrap_or_default()
    }

    fn field(&self, key: &str) -> Option<String> {
        Some(format!("{}{}", self.prefix, self.entry[key].as_str()?.replace(".*", "[]")))
    }

    fn size(&self) -> Setting<u32> {
        let mode = &self.entry["mode"];
        let chosen = mode[0].as_str().and_then(|path| values_at(self.values, path).pop());
        let number = |value: &Value| value.as_u64().or_else(|| value.as_str()?.parse().ok());
        let numbers = self.read("members");
        let default = self.entry["default"].as_u64().filter(|_| self.is_complete);
        let value = match chosen {
            Some(chosen) if *chosen == mode[1] => Some(1),
            Some(_) if numbers.is_empty() => None,
            None if numbers.is_empty() || mode.is_array() => default,
            Some(_) | None => {
                numbers.into_iter().try_fold(0, |sum: u64, value| sum.checked_add(number(value)?))
            }
        };
        Setting {
            value: value.and_then(|size| u32::try_from(size).ok()),
            field: self.field("members").filter(|_| !mode.is_array()),
        }
    }

    fn flag(&self, key: &str, default: Option<bool>) -> Setting<bool> {
        let is_on = |value: &&Value| match value {
            Value::Bool(is_on) => *is_on,
            Value::Array(entries) => !entries.is_empty(),
            Value::Object(fields) => !fields.is_empty(),
            Value::Null | Value::Number(_) | Value::String(_) => value.as_str() != Some("false"),
        };
        let field = self.field(key);
        let default = default.filter(|_| self.is_complete && field.is_some());
        Setting { value: self.read(key).first().map(is_on).or(default), field }
    }

    fn declare(&self, object: &Object, group: Group, engine: &str, source: String) -> Declared {
        Declared {
            group,
            object: object.reference().clone(),
            engine: self.entry["engine"].as_str().unwrap_or(engine).to_owned(),
            source,
            size: self.size(),
            needs_majority: self.entry["votes"] == true,
            has_volume: self.flag("volume", Some(self.entry["volatile"] != true)),
            has_backups: self.flag("backups", Some(false)),
            has_schedule: self.flag("schedule", None),
            owns_backups: self.entry["ownBackups"] == true,
            version: ["/image/tag", "/version/postgresql"]
                .into_iter()
                .find_map(|field| self.values.pointer(field))
                .map(|version| version.as_str().map_or_else(|| version.to_string(), str::to_owned)),
            chart: None,
            has_members: false,
            regenerated_password: None,
            claims: [self.values, &self.values["primary"], &self.values["master"]]
                .into_iter()
                .filter_map(|section| section["persistence"]["existingClaim"].as_str())
                .filter(|name| !name.is_empty())
                .map(str::to_owned)
                .collect(),
        }
    }
}

pub(crate) fn find(world: &World<'_>, inventory: &Inventory) -> Declarations {
    let mut all = Declarations::default();
    if world.origin != Origin::Manifests {
        return all;
    }
    let mut templates = MemberTemplates::default();
    for object in world.store.full_objects() {
        let declared = of_resource(object, world);
        if let Some(declared) =
            declared.filter(|own| !has_workloads(&own.object.name, own, inventory))
        {
            all.add(declared, templates.for_resource(object, world.store));
        }
    }
    for release in releases(world).iter().filter(|release| !is_listed("withoutData", release.chart))
    {
        let found = of_release(release);
        if release.is_complete || !found.is_empty() {
            all.releases.insert(release.object.reference().clone());
        }
        if found.is_empty() {
            all.unread_charts.insert(release.chart.to_owned());
        }
        for mut declared in
            found.into_iter().filter(|own| !has_workloads(&release.name, own, inventory))
        {
            let source = match declared.group.unit.as_str() {
                _ if !release.is_complete => None,
                "" => Some((release.chart, release.values.clone())),
                // Harbor has templates of its own for its databases.
                _ if release.chart == "harbor" => None,
                unit => subcharts(release)
                    .into_iter()
                    .find(|(key, _)| *key == unit)
                    .map(|(key, _)| (key, standalone_by_default(&release.values[key]))),
            };
            let implied = source.map(|(chart, values)| {
                templates.for_chart(chart, &release.name, release.namespace, &values, world.store)
            });
            declared.chart = Some((release.chart.to_owned(), release.version.to_owned()));
            declared.regenerated_password = regenerated_password(release, &declared.group.unit);
            if declared.claims.is_empty() {
                declared.claims.extend(implied.iter().flatten().filter_map(Implied::first_claim));
            }
            all.add(declared, implied.unwrap_or_default());
        }
    }
    all
}

/// Whether the manifests also have what a declaration results in, as with a rendered chart.
fn has_workloads(name: &str, declared: &Declared, inventory: &Inventory) -> bool {
    inventory.groups_in(&declared.group.namespace).any(|(_, group)| {
        let is_same_engine = group.database.as_ref().is_some_and(|database| {
            database.engine.starts_with(&declared.engine)
                || declared.engine.starts_with(&database.engine)
        });
        let is_of_resource =
            group.profile().is_some_and(|facts| facts.resources.iter().any(|own| own == name));
        let mut releases = ["app.kubernetes.io/instance", "release"]
            .iter()
            .filter_map(|key| group.labels.get(key));
        is_same_engine && (is_of_resource || releases.any(|release| release == name))
    })
}

fn group_of(object: &Object, namespace: &str, unit: &str) -> Group {
    let reference = object.reference();
    Group {
        kind: reference.kind.as_str().into(),
        api_group: reference.group.as_str().into(),
        namespace: namespace.into(),
        name: reference.name.as_str().into(),
        unit: unit.into(),
        labels: Labels::merged([], Some(object), "/metadata/labels", ""),
        annotations: Labels::merged([], Some(object), "/metadata/annotations", ANNOTATION_PREFIX),
        ..Group::default()
    }
}

fn of_resource(object: &Object, world: &World<'_>) -> Option<Declared> {
    let ObjectRef { group, kind, .. } = object.reference();
    let entry = &TABLE["resources"][format!("{kind}.{group}")];
    let mut profiles = world.store.profiles.values().flatten();
    let of_own_profile = profiles.find(|profile| {
        profile.resource.as_ref().is_some_and(|own| own.group == *group && own.kind == *kind)
    });
    let engine = entry["engine"]
        .as_str()
        .or(of_own_profile.map(|profile| &*profile.engine))
        .or_else(|| engine_of_kind(object))?;
    let declaration =
        Declaration { entry, values: object.value(), prefix: String::new(), is_complete: true };
    let group = group_of(object, namespace(object), "");
    Some(declaration.declare(object, group, engine, format!("its {kind}")))
}

fn of_release(release: &Release<'_>) -> Vec<Declared> {
    let declare = |chart: &str, values: &Value, unit: &str, engine: &str| {
        let prefix = if unit.is_empty() { String::new() } else { format!("{unit}.") };
        let entry = &TABLE["charts"][chart];
        let declaration = Declaration { entry, values, prefix, is_complete: release.is_complete };
        let group = group_of(release.object, release.namespace, unit);
        declaration.declare(release.object, group, engine, format!("the chart {}", release.chart))
    };
    if let Some(engine) = engine_of(release.chart, release.is_complete.then_some(&release.values)) {
        let is_elsewhere = ["global", "injector"].iter().any(|section| {
            let address = release.values[section]["externalVaultAddr"].as_str();
            address.is_some_and(|address| !address.is_empty())
        });
        return Vec::from_iter(
            (!is_elsewhere).then(|| declare(release.chart, &release.values, "", engine)),
        );
    }
    let mut all: Vec<Declared> = subcharts(release)
        .into_iter()
        .map(|(key, engine)| declare(key, &release.values[key], key, engine))
        .collect();
    if !is_tool(release.chart) {
        let mut servers = Vec::new();
        find_servers(&release.values, None, 0, &mut servers);
        for (engine, replicas, version) in servers {
            if all.iter().all(|other| !other.engine.starts_with(engine)) {
                let mut declared = declare("", &Value::Null, engine, engine);
                declared.size.value = replicas.or((release.chart == "app-template").then_some(1));
                declared.version = version;
                all.push(declared);
            }
        }
    }
    all
}

/// Returns the key and the engine of each database that the chart of an application installs.
fn subcharts<'r>(release: &'r Release<'_>) -> Vec<(&'r str, &'r str)> {
    let bundled = bundled(release).into_iter().filter(|key| {
        let own = &release.values[key];
        own["enabled"] != false && own["type"] != "external" && release.is_complete
    });
    // A section with a host connects to a database elsewhere.
    let enabled = release.values.as_object().into_iter().flatten().filter(|(_, own)| {
        // Values for the volume of a subchart suggest that the chart installs it by default.
        let has_volume = [*own, &own["primary"], &own["master"]]
            .iter()
            .any(|section| section["persistence"].is_object());
        own["enabled"].as_bool().unwrap_or(has_volume)
            && own["type"] != "external"
            && own["host"].as_str().is_none_or(str::is_empty)
    });
    let keys: BTreeSet<&str> = bundled.chain(enabled.map(|(key, _)| key.as_str())).collect();
    keys.into_iter().filter_map(|key| Some((key, bundled_engine(release.chart, key)?))).collect()
}

/// Returns the engine that a section of the values of an application's chart installs.
fn bundled_engine<'k>(chart: &str, key: &'k str) -> Option<&'k str> {
    match key {
        "database" if chart == "harbor" => Some("postgresql"),
        _ => engine_of(key, Some(&Value::Null)),
    }
}

/// Finds the images of database servers in the values of a generic chart, each with its `replicas` and tag.
fn find_servers(
    values: &Value,
    replicas: Option<u32>,
    depth: usize,
    found: &mut Vec<(&'static str, Option<u32>, Option<String>)>,
) {
    let is_off = values["enabled"] == false || values["type"].as_str().is_some_and(is_tool);
    if is_off || depth > MAX_VALUES_DEPTH {
        return;
    }
    let own = values["replicas"].as_u64().and_then(|number| u32::try_from(number).ok());
    let image = values["image"]["repository"].as_str().or(values["image"].as_str());
    let known = image.and_then(by_image).filter(|engine| engines().contains(engine));
    let engine = known.or_else(|| other_store_of_image(image?));
    let tag = values["image"].get("tag").map(|tag| tag.to_string().replace('"', ""));
    found.extend(engine.map(|engine| (engine, own.or(replicas), tag)));
    for (_, inner) in values.as_object().into_iter().flatten().filter(|(key, _)| !is_tool(key)) {
        find_servers(inner, own.or(replicas), depth + 1, found);
    }
}

impl Inventory {
    /// Returns the databases that manifests declare without the workloads that would show their members.
    pub(crate) fn declared(&self) -> &[Declared] {
        &self.resources.declared.databases
    }

    /// Whether a group holds the assumed members of one of those databases.
    pub(crate) fn is_implied(&self, id: GroupId) -> bool {
        self.resources.declared.groups.contains(&id)
    }

    /// Whether an object installs a chart here, and its values show which databases that has.
    pub(crate) fn has_release(&self, object: &ObjectRef) -> bool {
        self.resources.declared.releases.contains(object)
    }

    /// Returns the charts that were not rendered, and that no database is known of.
    pub(crate) fn unread_charts(&self) -> &BTreeSet<String> {
        &self.resources.declared.unread_charts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_has_only_documented_fields() {
        let header = include_str!("../../../../profiles/declarations.yaml").lines();
        let header = header.take_while(|line| line.starts_with('#'));
        let documented: Vec<&str> = header.flat_map(|line| line.split([' ', '`'])).collect();
        let entries =
            ["resources", "charts"].iter().flat_map(|part| TABLE[part].as_object().unwrap());
        for (name, entry) in entries {
            assert!(entry["engine"].is_string(), "{name}");
            for field in entry.as_object().unwrap().keys() {
                assert!(documented.contains(&field.as_str()), "{name}: {field}");
            }
        }
    }

    #[test]
    fn every_bundled_database_has_an_engine() {
        for (chart, keys) in TABLE["bundles"].as_object().unwrap() {
            assert_eq!(engine_of(chart, None), None, "{chart} counts as a database itself");
            for key in keys.as_array().unwrap().iter().map(|key| key.as_str().unwrap()) {
                assert!(bundled_engine(chart, key).is_some(), "{chart}: {key}");
            }
        }
    }

    #[test]
    fn every_operator_with_a_profile_has_a_resource_in_the_table() {
        let keys = TABLE["resources"].as_object().unwrap().keys();
        let domain = |group: &str| group.rsplit('.').take(2).collect::<Vec<_>>().join(".");
        let domains: BTreeSet<String> = keys.map(|key| domain(key)).collect();
        for kind in
            crate::model::inventory::shipped_profiles().iter().flat_map(|profile| profile.kinds())
        {
            // KubeDB's workloads have a group of their own.
            assert!(
                domains.contains(&domain(&kind.group)) || kind.kind == "PetSet",
                "{}",
                kind.group
            );
        }
    }
}

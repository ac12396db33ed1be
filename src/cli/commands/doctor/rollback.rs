//! Finds the stored objects that an earlier release would reject or misread.
//!
//! Objects are validated against the CRD schemas of each release, in `src/compat/releases`, so a new
//! field or value needs no entry here.

use std::collections::BTreeMap;

use clap::ValueEnum;
use futures::future::join_all;
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams};
use kube::{Api, Client};
use regex::Regex;
use serde_json::Value;

use super::observe::send;
use super::report::{Check, Finding, Status};
use crate::api::crds::spec_schema;
use crate::api::policy::{EXEMPTION, GROUP, POLICY, VERSION};
use crate::base::object::{Field, Object};
use crate::guard::policy::WORKLOAD_KINDS;
use crate::model::inventory::{families, shipped_profiles};

/// The kinds that users write: the kind, its plural, and the effect of what a release does not know.
/// Its CRDs drop unknown fields, and its binary rejects unknown fields and values.
#[rustfmt::skip]
const KINDS: [(&str, &str, &str); 9] = [
    (POLICY, "blastradiuspolicies", "would lose limits, or deny all chaos"),
    (EXEMPTION, "exemptions", "would lift more than it says, or nothing"),
    ("BackupDefaults", "backupdefaults", "would add no backups"),
    ("DatabaseProfile", "databaseprofiles", "would not protect its databases as written"),
    (STOP, "emergencystops", "would not stop what it says"),
    ("SanctionedExperiment", "sanctionedexperiments", "would not run as written"),
    ("ExperimentRun", "experimentruns", "is open, and could not be finished"),
    ("ExperimentSuite", "experimentsuites", "would no longer run"),
    ("NotificationRoute", "notificationroutes", "would send nothing"),
];
const STOP: &str = "EmergencyStop";
/// The built-in steps of a suite that came with 0.4.0. Its schema accepts any name.
const ADDED_STEPS: [&str; 2] = ["primary-shutdown", "chaos-mesh-partition"];

/// A release to roll back to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Release {
    #[value(name = "0.5.0")]
    V0_5,
    #[value(name = "0.4.0")]
    V0_4,
    #[value(name = "0.3.0")]
    V0_3,
    #[value(name = "0.2.0")]
    V0_2,
    #[value(name = "0.1.0")]
    V0_1,
}

/// What a release understands.
struct Baseline {
    version: &'static str,
    /// Schema of each kind.
    schemas: BTreeMap<String, Value>,
    /// Names, engines and kinds of its shipped profiles, one per line; `None` if it has no profiles.
    profiles: Option<&'static str>,
    /// Whether an EmergencyStop ends all chaos, and not only runs.
    stops_all_chaos: bool,
    /// Whether its suites have `ADDED_STEPS`, objectives and load.
    has_added_steps: bool,
    /// Compiled patterns of the schemas.
    patterns: BTreeMap<String, Option<Regex>>,
}

impl Release {
    fn baseline(self) -> Baseline {
        let (version, schemas, profiles) = match self {
            Self::V0_5 => (
                "0.5.0",
                include_str!("../../../compat/releases/d1412a56/schemas.json"),
                Some(include_str!("../../../compat/releases/d1412a56/profiles.txt")),
            ),
            Self::V0_4 => (
                "0.4.0",
                include_str!("../../../compat/releases/299a4912/schemas.json"),
                Some(include_str!("../../../compat/releases/299a4912/profiles.txt")),
            ),
            Self::V0_3 => (
                "0.3.0",
                include_str!("../../../compat/releases/61910003/schemas.json"),
                Some(include_str!("../../../compat/releases/61910003/profiles.txt")),
            ),
            Self::V0_2 => (
                "0.2.0",
                include_str!("../../../compat/releases/f56bf154/schemas.json"),
                Some(include_str!("../../../compat/releases/f56bf154/profiles.txt")),
            ),
            Self::V0_1 => {
                ("0.1.0", include_str!("../../../compat/releases/6695b20/schemas.json"), None)
            }
        };
        Baseline {
            version,
            // Without schemas, every object is reported as being of an unknown kind.
            schemas: serde_json::from_str(schemas).unwrap_or_default(),
            profiles,
            stops_all_chaos: self != Self::V0_1,
            has_added_steps: matches!(self, Self::V0_4 | Self::V0_5),
            patterns: BTreeMap::new(),
        }
    }
}

/// The stored objects, and the errors of the kinds that could not be listed.
#[derive(Debug, Default)]
pub(super) struct StoredObjects {
    objects: Vec<Object>,
    errors: Vec<String>,
}

/// Lists the objects of [`KINDS`], without closed runs, which no controller acts on.
pub(super) async fn list(client: &Client) -> StoredObjects {
    let lists = KINDS.map(|(kind, plural, _)| async move {
        let gvk = GroupVersionKind::gvk(GROUP, VERSION, kind);
        let resource = ApiResource::from_gvk_with_plural(&gvk, plural);
        let api: Api<DynamicObject> = Api::all_with(client.clone(), &resource);
        let request = async {
            match api.list(&ListParams::default()).await {
                Err(kube::Error::Api(status)) if status.code == 404 => Ok(Vec::new()),
                result => result.map(|list| list.items),
            }
        };
        send(request).await
    });
    let mut stored = StoredObjects::default();
    for listed in join_all(lists).await {
        match listed {
            Ok(items) => stored.objects.extend(
                items
                    .iter()
                    .filter(|item| item.data["status"]["phase"] != "Closed")
                    .filter_map(|item| Object::new(serde_json::to_value(item).ok()?).ok()),
            ),
            Err(error) => stored.errors.push(error),
        }
    }
    stored
}

/// Returns a problem for each object that would stop a rollback to `release`.
pub(super) fn check(stored: &StoredObjects, release: Release) -> Vec<Finding> {
    let mut baseline = release.baseline();
    let version = baseline.version;
    let mut findings = Vec::new();
    for (kind, _, effect) in KINDS {
        for object in stored.objects.iter().filter(|object| object.is(GROUP, kind)) {
            let obstacles = baseline.obstacles(object);
            if obstacles.is_empty() {
                continue;
            }
            let fix = match kind {
                "ExperimentRun" => "wait until it is closed, or stop it",
                STOP => "remove the chaos that it holds back, then release it",
                _ if baseline.schemas.contains_key(kind) => "remove or rewrite these, or delete it",
                _ => "export it, then delete it",
            };
            let message = format!("in {version}, {} {effect}", object.reference());
            let finding = Check::Rollback.finding(Status::Problem, message);
            findings.push(finding.details(obstacles).fix(fix));
        }
    }
    findings.extend(stored.errors.iter().map(|error| {
        Check::Rollback.not_verified("failed to list a kind", error, "list it in all namespaces")
    }));
    if findings.is_empty() {
        findings.push(nothing_found(version));
    }
    findings
}

fn nothing_found(version: &str) -> Finding {
    let message = format!("no stored object would stop a rollback to {version}");
    Check::Rollback.finding(Status::Ok, message)
}

impl Baseline {
    /// Describes each part of an object that the release does not understand.
    fn obstacles(&mut self, object: &Object) -> Vec<String> {
        let kind = object.reference().kind.as_str();
        // A suite rewrites its experiments as its own release has them, and is checked itself.
        if crate::run::suite::owner_of(object).is_some()
            && self.schemas.contains_key(crate::run::suite::KIND)
        {
            return Vec::new();
        }
        let Some(schema) = self.schemas.get(kind) else {
            return vec!["unknown kind".to_owned()];
        };
        let mut validator = Validator { patterns: &mut self.patterns, found: Vec::new() };
        let spec = object.spec();
        let status = object.root().get("status");
        validator.visit(&schema["properties"]["spec"], &spec, true);
        // A release ignores unknown fields in a status, but fails to parse unknown values.
        validator.visit(&schema["properties"]["status"], &status, false);
        let mut found = validator.found;

        // The schemas accept any name in these two lists.
        let databases = spec.get("protects").get("databases").items();
        let permits = spec.get("permits").items();
        let text = |field: &Field<'_>| field.string().ok().flatten().unwrap_or("").to_owned();
        let databases = databases.iter().flatten().filter(|name| !self.has_database(&text(name)));
        let permits = permits.iter().flatten().filter(|name| self.lacks_limit(&text(name)));
        for message in databases.chain(permits).map(unknown_value) {
            if !found.contains(&message) {
                found.push(message);
            }
        }
        let steps = if self.has_added_steps {
            Vec::new()
        } else {
            spec.get("steps").items().unwrap_or_default()
        };
        let needs_built_in = |step: &&Field<'_>| {
            let own = step.get("experiment");
            !(own.get("native").is_set() || own.get("template").get("kind").is_set())
        };
        let names = steps.iter().filter(needs_built_in).map(|step| step.get("name"));
        found.extend(
            names
                .filter(|name| ADDED_STEPS.contains(&text(name).as_str()))
                .map(|name| unknown_value(&name)),
        );
        let own = steps.iter().flat_map(|step| {
            ["objectives", "load", "evidenceProbe"].map(|name| step.get("experiment").get(name))
        });
        found.extend(
            own.filter(Field::is_set).map(|field| format!("unknown field {}", field.path())),
        );
        if spec.get("edition").is_set()
            && schema["properties"]["spec"]["properties"]["edition"].is_null()
        {
            found.push("its limits would go with the edition; `firebreak check --show-policies --context` prints them, so write them out".to_owned());
        }
        if kind == STOP && !self.stops_all_chaos {
            found.push("a stop ends only runs, and denies no other chaos".to_owned());
        }
        found
    }

    /// Whether an entry of `protects.databases` selects in the release what it selects now.
    fn has_database(&self, name: &str) -> bool {
        let kind = name.split_once('.').map_or(name, |(kind, _)| kind);
        if kind == "*"
            || WORKLOAD_KINDS.contains(&kind)
            || families().any(|family| family.kind == kind)
        {
            return true;
        }
        let is_shipped = shipped_profiles().iter().any(|profile| {
            let mut resources = profile.resource.iter();
            profile.name == kind || resources.any(|resource| resource.kind == kind)
        });
        self.profiles.is_some_and(|names| !is_shipped || names.lines().any(|name| name == kind))
    }

    /// Whether an entry of `permits` names a limit that was added after the release.
    fn lacks_limit(&self, permit: &str) -> bool {
        let field = format!("/properties/{}", permit.replace('.', "/properties/"));
        let limit = format!("/properties/limits{field}");
        let has_limit = |spec: &Value| spec.pointer(&field).or(spec.pointer(&limit)).is_some();
        let released = self.schemas.get(POLICY);
        spec_schema(POLICY).is_some_and(has_limit)
            && !released.is_some_and(|schema| has_limit(&schema["properties"]["spec"]))
    }
}

/// Validates the schema keywords that have changed since a release.
struct Validator<'a> {
    patterns: &'a mut BTreeMap<String, Option<Regex>>,
    found: Vec<String>,
}

impl Validator<'_> {
    fn visit(&mut self, schema: &Value, field: &Field<'_>, deny_unknown_fields: bool) {
        let Some(value) = field.value() else {
            return;
        };
        if !self.accepts(schema, value) {
            self.found.push(unknown_value(field));
            return;
        }
        for item in field.items().unwrap_or_default() {
            self.visit(&schema["items"], &item, deny_unknown_fields);
        }
        for (key, entry) in field.entries().unwrap_or_default() {
            match schema.get("properties").map(|known| known.get(key)) {
                Some(Some(known)) => self.visit(known, &entry, deny_unknown_fields),
                Some(None) if deny_unknown_fields => {
                    self.found.push(format!("unknown field {}", entry.path()));
                }
                Some(None) => {}
                None => self.visit(&schema["additionalProperties"], &entry, deny_unknown_fields),
            }
        }
        let required = schema["required"].as_array().into_iter().flatten();
        for key in required.filter_map(Value::as_str) {
            if field.peek(key).is_none() {
                self.found.push(format!("missing field {}.{key}", field.path()));
            }
        }
    }

    fn accepts(&mut self, schema: &Value, value: &Value) -> bool {
        if let Some(values) = schema["enum"].as_array() {
            return values.contains(value);
        }
        if let Some((pattern, text)) = schema["pattern"].as_str().zip(value.as_str()) {
            let regex = self.patterns.entry(pattern.to_owned());
            let regex = regex.or_insert_with(|| Regex::new(pattern).ok());
            return regex.as_ref().is_some_and(|regex| regex.is_match(text));
        }
        schema["type"] != "object" || value.is_object()
    }
}

fn unknown_value(field: &Field<'_>) -> String {
    let value = field.value().unwrap_or(&Value::Null);
    format!("unknown value {value} in {}", field.path())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::path::Path;

    use serde_json::json;

    use super::*;
    use crate::api::crds::{CRD_FILES, schemas};

    const BASELINES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/released");

    fn object(kind: &str, spec: &Value) -> Object {
        let metadata = json!({"name": "first"});
        let version = "firebreak.dev/v1alpha1";
        Object::new(
            json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}),
        )
        .unwrap()
    }

    /// Returns the obstacles other than missing fields, which the short specs of these tests have.
    fn obstacles(release: Release, object: &Object) -> String {
        let mut found = release.baseline().obstacles(object);
        found.retain(|text| !text.starts_with("missing field") || text.contains(".sql."));
        found.join("; ")
    }

    #[test]
    fn additions_are_obstacles_only_for_the_releases_before_them() {
        let databases = |name: &str| json!({"protects": {"databases": [name]}});
        let sql = json!({"engine": "PostgreSQL", "database": "app", "credentialsSecret": "app"});
        // The kind, the spec, what is reported, and whether 0.2.0 lacks it too.
        #[rustfmt::skip]
        let rows = [
            (POLICY, json!({"teams": {"isolate": true}}), "unknown field spec.teams", true),
            (POLICY, json!({"limits": {"database": {"writeStalls": "Deny"}}}), "unknown field spec.limits.database.writeStalls", true),
            (POLICY, json!({"onBreach": "Abort"}), "unknown field spec.onBreach", false),
            (POLICY, json!({"limits": {"maxDurations": {"PodKill": "1d"}}}), "unknown value \"1d\" in spec.limits.maxDurations", false),
            (POLICY, json!({"protects": {"namespaces": ["shop"]}}), "unknown value [\"shop\"] in spec.protects.namespaces", false),
            (POLICY, databases("vault"), "unknown value \"vault\" in spec.protects.databases[0]", false),
            (POLICY, databases("my-own-profile"), "unknown value \"my-own-profile\"", false),
            (POLICY, databases("FoundationDBCluster"), "unknown value \"FoundationDBCluster\"", true),
            (POLICY, databases("openbao"), "unknown value \"openbao\"", true),
            (EXEMPTION, json!({"only": {"experiment": "drill"}}), "unknown field spec.only", true),
            (EXEMPTION, json!({"permits": ["database.writeStalls"]}), "unknown value \"database.writeStalls\" in spec.permits[0]", true),
            (EXEMPTION, json!({"permits": ["database.quorum"]}), "unknown value \"database.quorum\"", false),
            ("SanctionedExperiment", json!({"native": {"restore": {}}}), "unknown field spec.native.restore", false),
            ("SanctionedExperiment", json!({"safety": {"probes": [{"sql": sql}]}}), "missing field spec.safety.probes[0].sql.host", false),
            ("ExperimentSuite", json!({}), "unknown kind", true),
            (STOP, json!({"reason": "incident"}), "ends only runs", false),
        ];
        for (kind, spec, expected, is_new) in rows {
            let object = object(kind, &spec);
            let [second, first] =
                [Release::V0_2, Release::V0_1].map(|release| obstacles(release, &object));
            assert_eq!(first.matches(expected).count(), 1, "{spec}: {first}");
            assert_eq!(second, if is_new { first } else { String::new() }, "{spec}");
        }
    }

    #[test]
    fn edition_is_an_obstacle_for_every_release_so_far() {
        let policy = object(POLICY, &json!({"edition": 2027}));
        for release in Release::value_variants() {
            let found = obstacles(*release, &policy);
            assert!(found.contains("unknown field spec.edition; its limits would go"), "{found}");
        }
    }

    #[test]
    fn status_may_have_unknown_fields_but_not_unknown_values() {
        let mut route = object("NotificationRoute", &json!({})).into_value();
        route["status"] = json!({"later": 1, "pending": [{"event": "RiskFound"}]});
        assert_eq!(
            obstacles(Release::V0_2, &Object::new(route).unwrap()),
            "unknown value \"RiskFound\" in status.pending[0].event"
        );
    }

    #[test]
    fn what_the_first_release_stored_is_no_obstacle() {
        let read = |file: &str| {
            let text = std::fs::read_to_string(format!("{BASELINES}/6695b20/stored/{file}.json"));
            Object::new(serde_json::from_str(&text.unwrap()).unwrap()).unwrap()
        };
        let mut objects = ["experiment", "open-run", "closed-run"].map(read).to_vec();
        let databases = ["*", "StatefulSet", "Cluster.postgresql.cnpg.io"];
        objects.push(object(POLICY, &json!({"protects": {"databases": databases}})));
        let errors = Vec::new();
        let stored = StoredObjects { objects, errors };
        for release in Release::value_variants() {
            assert_eq!(check(&stored, *release), [nothing_found(release.baseline().version)]);
        }
    }

    #[test]
    fn overrides_are_obstacles_only_before_the_fifth_release() {
        let text = std::fs::read_to_string(format!("{BASELINES}/d1412a56/stored/cluster.json"));
        let list: Value = serde_json::from_str(&text.unwrap()).unwrap();
        let items = list["items"].as_array().unwrap().iter();
        let objects = items.map(|item| Object::new(item.clone()).unwrap()).collect();
        let stored = StoredObjects { objects, errors: Vec::new() };
        assert_eq!(check(&stored, Release::V0_5), [nothing_found("0.5.0")]);
        let exemption = stored.objects.iter().find(|object| object.is(GROUP, EXEMPTION)).unwrap();
        assert!(obstacles(Release::V0_4, exemption).contains("unknown field spec.override"));
    }

    #[test]
    fn built_in_steps_of_the_fourth_release_are_obstacles_only_before_it() {
        let suite = object("ExperimentSuite", &json!({"steps": [{"name": ADDED_STEPS[0]}]}));
        let found = [Release::V0_3, Release::V0_4, Release::V0_5].map(|to| obstacles(to, &suite));
        assert_eq!(found, ["unknown value \"primary-shutdown\" in spec.steps[0].name", "", ""]);
    }

    #[test]
    fn obstacles_and_list_errors_fail_only_the_check_of_one_release() {
        let stored = StoredObjects {
            objects: vec![object(POLICY, &json!({"onBreach": "Abort"}))],
            errors: vec!["experimentruns is forbidden".to_owned()],
        };
        let statuses = |findings: Vec<Finding>| -> Vec<Status> {
            findings.iter().map(|finding| finding.status).collect()
        };
        assert_eq!(statuses(check(&stored, Release::V0_2)), [Status::NotVerified]);
        let both = [Status::Problem, Status::NotVerified];
        assert_eq!(statuses(check(&stored, Release::V0_1)), both);
    }

    #[test]
    fn every_kind_is_checked_unless_only_firebreak_writes_it() {
        let records = ["BlastLedger", "HistoryPage", "RestoreTest"];
        let covered: BTreeSet<&str> = KINDS.iter().map(|row| row.0).chain(records).collect();
        assert_eq!(covered, schemas().iter().map(|(kind, _)| kind.as_str()).collect());
        for (kind, plural, _) in KINDS {
            let names = [format!("kind: {kind}\n"), format!("plural: {plural}\n")];
            let is_crd = |crd: &&str| names.iter().all(|name| crd.contains(name.as_str()));
            assert!(CRD_FILES.iter().any(is_crd), "{kind}");
        }
    }

    #[test]
    fn every_earlier_release_can_be_named() {
        let entries = Path::new(BASELINES).read_dir().unwrap();
        let recorded =
            entries.filter(|entry| entry.as_ref().unwrap().path().join("install.yaml").exists());
        assert_eq!(recorded.count(), Release::value_variants().len());
    }

    /// Adds each keyword that differs between two schemas, with the name of its field.
    fn changed_keywords(name: &str, old: &Value, new: &Value, found: &mut BTreeSet<String>) {
        for (keyword, value) in old.as_object().into_iter().flatten() {
            match keyword.as_str() {
                "properties" => {
                    for (name, old) in value.as_object().unwrap() {
                        changed_keywords(name, old, &new[keyword][name], found);
                    }
                }
                "items" | "additionalProperties" => {
                    changed_keywords(name, value, &new[keyword], found);
                }
                "pattern" => drop(Regex::new(value.as_str().unwrap()).unwrap()),
                "enum" | "required" => {}
                "type" if value == "object" => {}
                _ if *value != new[keyword] => found.extend([format!("{name} {keyword}")]),
                _ => {}
            }
        }
    }

    /// A CRD that is widened in another way, such as a higher `maximum`, needs more in `Validator`.
    #[test]
    fn validator_covers_every_keyword_that_has_changed() {
        let mut found = BTreeSet::new();
        for release in Release::value_variants() {
            let baseline = release.baseline();
            assert!(baseline.schemas.len() >= 7);
            for (kind, old) in &baseline.schemas {
                let (_, new) = schemas().iter().find(|(name, _)| name == kind).unwrap();
                changed_keywords(kind, old, new, &mut found);
            }
        }
        // CEL rules were widened only for new fields and values; `tests/integration/releases/released.rs` lists them.
        found.retain(|change| !change.ends_with(" x-kubernetes-validations"));
        // Only `rule NAME` is longer than before, and the old pattern rejects it.
        // A default rejects nothing. That of `state` is now applied when a policy is read.
        assert_eq!(
            found,
            BTreeSet::from(["permits maxLength".to_owned(), "state default".to_owned()])
        );
    }
}

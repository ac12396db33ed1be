//! Finds the stored objects that the previous release would reject or misread.
//!
//! Objects are validated against the CRD schemas of that release, so a new field or value needs no
//! entry here. `make released` records them in `previous-release.json`.

use std::collections::{BTreeMap, BTreeSet};

use futures::future::join_all;
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams};
use kube::{Api, Client};
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;

use super::observe::send;
use super::report::{Check, Finding, Status};
use crate::api::crds::spec_schema;
use crate::api::policy::{EXEMPTION, GROUP, POLICY, VERSION};
use crate::base::advice::{advice, command};
use crate::base::object::{Field, Object};
use crate::guard::policy::{BASELINE, WORKLOAD_KINDS};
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

/// What the previous release understands.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct Release {
    version: String,
    /// Schema of each kind.
    schemas: BTreeMap<String, Value>,
    /// Names, engines and kinds of its shipped profiles.
    profiles: BTreeSet<String>,
}

impl Release {
    /// Parses the value of `--rollback-to`.
    pub(super) fn parse(version: &str) -> Result<Self, String> {
        let previous: Self =
            serde_json::from_str(include_str!("previous-release.json")).map_err(|error| {
                format!("failed to read the schemas of the previous release: {error}")
            })?;

        if version != previous.version {
            return Err(format!(
                "only a rollback to the previous release, {}, is supported",
                previous.version
            ));
        }
        Ok(previous)
    }
}

/// The stored objects, and the errors of the kinds that could not be listed.
#[derive(Debug, Default)]
pub(super) struct StoredObjects {
    objects: Vec<Object>,
    errors: Vec<String>,
    /// The size of all of them as JSON, with the closed runs.
    pub(super) json_bytes: usize,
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
            Ok(items) => {
                for value in items.iter().flat_map(serde_json::to_value) {
                    stored.json_bytes += value.to_string().len();
                    if value["status"]["phase"] != "Closed" {
                        stored.objects.extend(Object::new(value));
                    }
                }
            }
            Err(error) => stored.errors.push(error),
        }
    }
    stored
}

/// Returns a problem for each object that would stop a rollback to `release`.
pub(super) fn check(stored: &StoredObjects, release: &Release) -> Vec<Finding> {
    let version = &release.version;
    let mut patterns = Patterns::new();
    let mut findings = Vec::new();
    for (kind, _, effect) in KINDS {
        for object in stored.objects.iter().filter(|object| object.is(GROUP, kind)) {
            let obstacles = release.obstacles(object, &mut patterns);
            if obstacles.is_empty() {
                continue;
            }
            let fix = match kind {
                "ExperimentRun" => "wait until it is closed, or stop it",
                STOP => "remove the chaos that it holds back, then release it",
                _ if release.schemas.contains_key(kind) => "remove or rewrite these, or delete it",
                _ => "export it, then delete it",
            };
            let message = format!("in {version}, {} {effect}", object.reference());
            let finding = Check::Rollback.finding(Status::Problem, message);
            findings.push(finding.details(obstacles).fix(fix));
        }
    }
    if stored.errors.is_empty() {
        findings.extend(lost_baseline(stored, version));
    }
    findings.extend(stored.errors.iter().map(|error| {
        Check::Rollback.not_verified("failed to list a kind", error, "list it in all namespaces")
    }));
    if findings.is_empty() {
        findings.push(nothing_found(version));
    }
    findings
}

/// The previous release applies no built-in policy in a cluster.
fn lost_baseline(stored: &StoredObjects, version: &str) -> Option<Finding> {
    let is_baseline =
        |object: &Object| object.is(GROUP, POLICY) && object.reference().name == BASELINE;
    if stored.objects.iter().any(is_baseline) {
        return None;
    }

    let message = format!("in {version}, the built-in policies would no longer guard the cluster");
    let fix = advice![
        "store them first: ",
        command!("firebreak init policy | kubectl apply --filename -")
    ];
    Some(Check::Rollback.finding(Status::Problem, message).fix(fix))
}

/// Describes what the previous release demands of a policy besides its schema.
fn policy_obstacles(policy: &Object) -> Vec<String> {
    let spec = &policy.value()["spec"];
    let mut found = Vec::new();

    if spec["edition"].is_null()
        && spec["deletions"].is_object()
        && spec["deletions"]["require"].is_null()
    {
        found.push("spec.deletions needs the field require".to_owned());
    }

    let guards_data = spec["edition"].is_number()
        || spec["deletions"].is_object()
        || spec["updates"]["whenHarmful"] == "Deny";
    if guards_data && spec["matchConditions"][0].is_object() {
        found.push(
            "a policy with spec.matchConditions cannot guard deletions or updates".to_owned(),
        );
    }
    found
}

fn nothing_found(version: &str) -> Finding {
    let message = format!("no stored object would stop a rollback to {version}");
    Check::Rollback.finding(Status::Ok, message)
}

impl Release {
    /// Describes each part of an object that the release does not understand.
    fn obstacles(&self, object: &Object, patterns: &mut Patterns) -> Vec<String> {
        let kind = object.reference().kind.as_str();
        // A suite rewrites its experiments as its own release has them, and is checked itself.
        if crate::run::suite::owner_of(object).is_some() {
            return Vec::new();
        }
        let Some(schema) = self.schemas.get(kind) else {
            return vec!["unknown kind".to_owned()];
        };
        let mut validator = Validator { patterns, found: Vec::new() };
        let spec = object.spec();
        let status = object.root().get("status");
        validator.visit(&schema["properties"]["spec"], &spec, true);
        // A release ignores unknown fields in a status, but fails to parse unknown values.
        validator.visit(&schema["properties"]["status"], &status, false);
        let mut found = validator.found;
        if kind == POLICY {
            found.extend(policy_obstacles(object));
        }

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
        !is_shipped || self.profiles.contains(kind)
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

/// Compiled patterns of the schemas, by their text.
type Patterns = BTreeMap<String, Option<Regex>>;

/// Validates the schema keywords that a new release may widen.
struct Validator<'a> {
    patterns: &'a mut Patterns,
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
    use serde_json::json;

    use super::*;
    use crate::api::crds::{CRD_FILES, schemas};

    const BASELINES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/released");

    fn previous_release() -> Release {
        serde_json::from_str(include_str!("previous-release.json")).unwrap()
    }

    /// Returns a release that lacks some of today's kinds, fields, values and profiles.
    fn narrower_release() -> Release {
        let mut release = previous_release();
        release.schemas.remove("ExperimentSuite");
        release.profiles.retain(|name| name != "vault" && name != "FoundationDBCluster");

        #[rustfmt::skip]
        let replacements = [
            (POLICY, "/spec/properties/protects/properties/namespaces", json!({"type": "object"})),
            (POLICY, "/spec/properties/limits/properties/database/properties", json!({"quorum": {}})),
            (POLICY, "/spec/properties/limits/properties/maxDurations/additionalProperties", json!({"pattern": "^[0-9]+h$"})),
            (STOP, "/spec", json!({"required": ["reason"]})),
            ("NotificationRoute", "/status/properties/pending/items/properties/event", json!({"enum": ["Breach"]})),
        ];
        for (kind, pointer, schema) in replacements {
            let fields = &mut release.schemas.get_mut(kind).unwrap()["properties"];
            *fields.pointer_mut(pointer).unwrap() = schema;
        }

        let spec = &mut release.schemas.get_mut(POLICY).unwrap()["properties"]["spec"];
        spec["properties"].as_object_mut().unwrap().remove("onBreach");
        release
    }

    fn object(kind: &str, spec: &Value) -> Object {
        let metadata = json!({"name": "first"});
        let version = "firebreak.dev/v1alpha1";
        Object::new(
            json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}),
        )
        .unwrap()
    }

    /// Returns the obstacles other than the missing fields that the short specs of these tests have in every release.
    fn obstacles(release: &Release, object: &Object) -> String {
        let mut found = release.obstacles(object, &mut Patterns::new());
        if !object.is(GROUP, STOP) {
            found.retain(|text| !text.starts_with("missing field"));
        }
        found.join("; ")
    }

    #[test]
    fn only_the_previous_release_can_be_named() {
        let version = previous_release().version;
        assert_eq!(Release::parse(&version).unwrap().version, version);

        let refusal = format!("only a rollback to the previous release, {version}, is supported");
        assert_eq!(Release::parse("0.5.0").unwrap_err(), refusal);
    }

    #[test]
    fn additions_are_obstacles_only_for_a_release_that_lacks_them() {
        let databases = |name: &str| json!({"protects": {"databases": [name]}});
        #[rustfmt::skip]
        let rows = [
            (POLICY, json!({"onBreach": "Abort"}), "unknown field spec.onBreach"),
            (POLICY, json!({"limits": {"database": {"writeStalls": "Deny"}}}), "unknown field spec.limits.database.writeStalls"),
            (POLICY, json!({"limits": {"maxDurations": {"PodKill": "1d"}}}), "unknown value \"1d\" in spec.limits.maxDurations.PodKill"),
            (POLICY, json!({"protects": {"namespaces": ["shop"]}}), "unknown value [\"shop\"] in spec.protects.namespaces"),
            (POLICY, databases("vault"), "unknown value \"vault\" in spec.protects.databases[0]"),
            (POLICY, databases("FoundationDBCluster"), "unknown value \"FoundationDBCluster\" in spec.protects.databases[0]"),
            (POLICY, databases("my-own-profile"), ""),
            (POLICY, databases("*"), ""),
            (POLICY, databases("StatefulSet"), ""),
            (POLICY, databases("Cluster.postgresql.cnpg.io"), ""),
            (EXEMPTION, json!({"permits": ["database.writeStalls"]}), "unknown value \"database.writeStalls\" in spec.permits[0]"),
            (EXEMPTION, json!({"permits": ["database.quorum"]}), ""),
            ("ExperimentSuite", json!({}), "unknown kind"),
            (STOP, json!({}), "missing field spec.reason"),
        ];

        let (previous, narrower) = (previous_release(), narrower_release());
        for (kind, spec, expected) in rows {
            let object = object(kind, &spec);
            assert_eq!(obstacles(&narrower, &object), expected, "{spec}");
            assert_eq!(obstacles(&previous, &object), "", "{spec}");
        }
    }

    #[test]
    fn status_may_have_unknown_fields_but_not_unknown_values() {
        let mut route = object("NotificationRoute", &json!({})).into_value();
        route["status"] = json!({"later": 1, "pending": [{"event": "RiskFound"}]});
        assert_eq!(
            obstacles(&narrower_release(), &Object::new(route).unwrap()),
            "unknown value \"RiskFound\" in status.pending[0].event"
        );
    }

    #[test]
    fn what_the_previous_release_stored_is_no_obstacle() {
        let commit = std::fs::read_to_string(format!("{BASELINES}/commit")).unwrap();
        let text =
            std::fs::read_to_string(format!("{BASELINES}/{}/stored/cluster.json", &commit[..8]));
        let list: Value = serde_json::from_str(&text.unwrap()).unwrap();
        let items = list["items"].as_array().unwrap().iter();
        let objects = items.map(|item| Object::new(item.clone()).unwrap()).collect();
        let stored = StoredObjects { objects, ..StoredObjects::default() };

        let release = previous_release();
        assert_eq!(check(&stored, &release), [nothing_found(&release.version)]);
    }

    #[test]
    fn obstacle_is_a_problem_and_list_error_is_not_verified() {
        let stored = StoredObjects {
            json_bytes: 0,
            objects: vec![object(POLICY, &json!({"onBreach": "Abort"}))],
            errors: vec!["experimentruns is forbidden".to_owned()],
        };
        let statuses = |findings: Vec<Finding>| -> Vec<Status> {
            findings.iter().map(|finding| finding.status).collect()
        };
        assert_eq!(statuses(check(&stored, &previous_release())), [Status::NotVerified]);
        let both = [Status::Problem, Status::NotVerified];
        assert_eq!(statuses(check(&stored, &narrower_release())), both);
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
                // The release's CRD supplies its own defaults again.
                "enum" | "required" | "default" => {}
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
        for (kind, old) in &previous_release().schemas {
            let (_, new) = schemas().iter().find(|(name, _)| name == kind).unwrap();
            changed_keywords(kind, old, new, &mut found);
        }
        // A CEL rule may be widened only for new fields and values, which `Validator` finds.
        // `tests/integration/releases/released.rs` lists those rules.
        found.retain(|change| !change.ends_with(" x-kubernetes-validations"));
        assert_eq!(found, BTreeSet::new());
    }
}

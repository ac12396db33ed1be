//! Compatibility with the manifests of each release. Objects that its CRDs accepted must still
//! be accepted: no field is removed, narrowed or newly required, unless `BREAKING` gives a reason.
//! `make released` records the current manifests as one step of a release.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use serde_json::{Value, json};

use crate::manifests::install::documents;
use crate::manifests::webhook_config::as_string;
use crate::support::source::{root, source, sources};

/// Directory with one baseline for each release, named by its commit.
const BASELINES: &str = "tests/data/released";

/// What `doctor --rollback-to` embeds of the previous release.
const EMBEDDED: &str = "src/cli/commands/doctor/previous-release.json";

/// Breaking changes, each with its reason.
const BREAKING: &[(&str, &str)] = &[];

/// New validation rules that hold for every object without a field that no release has.
const ON_NEW_FIELDS: &[&str] = &["!has(self.maxBackupAge) || !has(self.backupMaxAge)"];

/// Patterns and validation rules that have changed since a release. The second of each pair accepts
/// everything that the first did.
const WIDENED: &[(&str, &str)] = &[
    // These two relied on a stored default.
    (
        "self.experiment == oldSelf.experiment && self.dryRun == oldSelf.dryRun",
        "self.experiment == oldSelf.experiment && (has(self.dryRun) && self.dryRun) == (has(oldSelf.dryRun) && oldSelf.dryRun)",
    ),
    (
        "!oldSelf.abort || self.abort",
        "!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort",
    ),
    (r"^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$", r"^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$"),
    ("^[A-Z][A-Za-z0-9]*$", "^([A-Za-z][A-Za-z0-9.]*|rule [A-Za-z0-9_./-]+|blackout .+)$"),
    (
        "^([A-Za-z][A-Za-z0-9.]*|rule [A-Za-z0-9_./-]+)$",
        "^([A-Za-z][A-Za-z0-9.]*|rule [A-Za-z0-9_./-]+|blackout .+)$",
    ),
    // The released pattern of `permits` rejects `database.primary`.
    (
        "has(self.primary) == self.permits.exists(reason, reason == 'PrimaryAtRisk')",
        "has(self.primary) == self.permits.exists(it, it == 'PrimaryAtRisk' || it == 'database.primary')",
    ),
    (
        "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain)].filter(it, it).size() == 1",
        "[has(self.podDelete), has(self.partition), has(self.stress), has(self.scale), has(self.drain), has(self.restore)].filter(it, it).size() == 1",
    ),
];

/// Whether the new value of a schema keyword accepts everything that the old value did. Null means
/// that the keyword is absent.
type IsCompatible = fn(&Value, &Value) -> bool;

const KEYWORDS: &[(&str, IsCompatible)] = &[
    ("type", same_or_removed),
    // A different default would change the meaning of an omitted field.
    ("default", same),
    ("x-kubernetes-int-or-string", same),
    ("x-kubernetes-list-type", same),
    ("x-kubernetes-list-map-keys", same),
    ("x-kubernetes-preserve-unknown-fields", same_or_added),
    ("format", same_or_removed),
    ("pattern", |old, new| new.is_null() || same_or_widened(old, new)),
    ("maximum", not_less),
    ("maxLength", not_less),
    ("maxItems", not_less),
    ("maxProperties", not_less),
    ("minimum", not_more),
    ("minLength", not_more),
    ("minItems", not_more),
    ("minProperties", not_more),
    ("enum", none_removed),
    ("required", none_added),
    ("x-kubernetes-validations", none_added),
];

/// Keywords that do not constrain a value, or that contain subschemas.
const IGNORED_KEYWORDS: [&str; 5] =
    ["description", "title", "properties", "items", "additionalProperties"];

fn same(old: &Value, new: &Value) -> bool {
    old == new
}

fn same_or_added(old: &Value, new: &Value) -> bool {
    old.is_null() || old == new
}

fn same_or_removed(old: &Value, new: &Value) -> bool {
    new.is_null() || old == new
}

fn same_or_widened(old: &Value, new: &Value) -> bool {
    old == new || WIDENED.iter().any(|it| old == it.0 && new == it.1)
}

fn not_less(old: &Value, new: &Value) -> bool {
    new.is_null() || old.as_f64().is_some_and(|old| new.as_f64() >= Some(old))
}

fn not_more(old: &Value, new: &Value) -> bool {
    new.is_null() || old.as_f64().is_some_and(|old| new.as_f64() <= Some(old))
}

fn none_removed(old: &Value, new: &Value) -> bool {
    new.is_null() || !old.is_null() && is_subset(old, new)
}

fn none_added(old: &Value, new: &Value) -> bool {
    is_subset(new, old)
}

/// Whether each item of `some` is in `all`. Validation rules are compared by expression, ignoring
/// their messages.
fn is_subset(some: &Value, all: &Value) -> bool {
    let items = |list: &Value| {
        let items = list.as_array().into_iter().flatten();
        let items = items.map(|it| it.get("rule").unwrap_or(it).clone());
        items.collect::<Vec<Value>>()
    };
    let all = items(all);
    let is_in_all = |it: &Value| all.iter().any(|other| same_or_widened(other, it));
    items(some).iter().all(|item| is_in_all(item) || ON_NEW_FIELDS.iter().any(|rule| item == rule))
}

/// Adds the path of each place where the new schema accepts less than the old one.
fn compare(path: &str, old: &Value, new: &Value, found: &mut Vec<String>) {
    let incompatible = KEYWORDS
        .iter()
        .filter(|(keyword, is_compatible)| !is_compatible(&old[keyword], &new[keyword]))
        // The API server no longer stores a default. firebreak supplies it when it reads the object.
        .filter(|(keyword, _)| !(*keyword == "default" && new[keyword].is_null()));
    found.extend(incompatible.map(|(keyword, _)| format!("{path} {keyword}")));
    for (name, property) in old["properties"].as_object().into_iter().flatten() {
        let path = format!("{path}.{name}");
        match new["properties"].get(name) {
            Some(new) => compare(&path, property, new, found),
            None => found.push(format!("{path} is gone")),
        }
    }
    for inner in ["items", "additionalProperties"] {
        if old[inner].is_object() {
            compare(&format!("{path}[]"), &old[inner], &new[inner], found);
        }
    }
}

/// Returns the breaking changes between two sets of installed objects.
fn breaking_changes(old: &[Value], new: &[Value]) -> Vec<String> {
    let mut found = Vec::new();
    for object in old {
        let name =
            format!("{} {}", as_string(&object["kind"]), as_string(&object["metadata"]["name"]));
        let is_same = |it: &&Value| {
            it["kind"] == object["kind"] && it["metadata"]["name"] == object["metadata"]["name"]
        };
        let Some(now) = new.iter().find(is_same) else {
            // `kubectl apply` of the new manifests would leave the old object behind.
            found.push(format!("{name} is gone"));
            continue;
        };
        if object["kind"] == "CustomResourceDefinition" {
            compare_crds(&object["spec"], &now["spec"], &mut found);
        }
    }
    found
}

fn compare_crds(old: &Value, new: &Value, found: &mut Vec<String>) {
    let kind = as_string(&old["names"]["kind"]);
    for fixed in ["/scope", "/names/kind", "/names/plural"] {
        if old.pointer(fixed) != new.pointer(fixed) {
            found.push(format!("{kind} {fixed}"));
        }
    }
    let versions = |it: &Value| it["versions"].as_array().expect("versions").clone();
    let now = versions(new);
    for version in versions(old).iter().filter(|it| it["served"] == true) {
        let name = as_string(&version["name"]);
        let same = now.iter().find(|it| it["name"] == name && it["served"] == true);
        let schema = |it: &Value| it["schema"]["openAPIV3Schema"].clone();
        match same {
            Some(now) => compare(kind, &schema(version), &schema(now), found),
            None => found.push(format!("{kind} {name} is gone")),
        }
    }
}

/// Removes descriptions from a schema or from an object that contains one. A property that is
/// itself named `description` is preserved.
fn strip_descriptions(value: &mut Value) {
    if let Some(fields) = value.as_object_mut() {
        fields.retain(|key, value| key != "description" || !value.is_string());
    }
    for (key, value) in value.as_object_mut().into_iter().flatten() {
        if key == "properties" {
            let properties = value.as_object_mut().into_iter().flatten();
            properties.for_each(|(_, property)| strip_descriptions(property));
        } else {
            strip_descriptions(value);
        }
    }
    let items = value.as_array_mut().into_iter().flatten();
    items.for_each(strip_descriptions);
}

/// Serializes the installed objects, one per line.
fn record(mut objects: Vec<Value>) -> String {
    objects.iter_mut().for_each(strip_descriptions);
    let lines = objects.iter().map(|object| format!("---\n{object}\n"));
    let version = env!("CARGO_PKG_VERSION");
    format!(
        "# Objects that {version} installs, without descriptions. Recorded by `make released`.\n"
    ) + &lines.collect::<String>()
}

/// Returns the path of the objects that each release installed.
fn released_manifests() -> Vec<String> {
    let paths = sources(BASELINES).into_iter().map(|file| file.path);
    let manifests: Vec<String> = paths.filter(|path| path.ends_with("/install.yaml")).collect();
    assert!(manifests.len() >= 6, "a baseline is missing: {manifests:?}");
    manifests
}

#[test]
fn crds_accept_what_each_release_accepted() {
    let now = documents("manifests/install.yaml");
    let found: Vec<String> = released_manifests()
        .iter()
        .flat_map(|manifest| breaking_changes(&documents(manifest), &now))
        .collect();
    let listed: Vec<&str> = BREAKING.iter().map(|(what, _)| *what).collect();
    assert_eq!(
        found, listed,
        "left: schema changes that reject previously valid objects, and objects that an upgrade \
         would leave behind. These break upgrades: revert them, or add a reason to BREAKING \
         and a step to CHANGELOG.md"
    );
}

/// Returns the schema of each CRD by its kind, without descriptions.
fn schemas(mut objects: Vec<Value>) -> BTreeMap<String, Value> {
    objects.retain(|object| object["kind"] == "CustomResourceDefinition");
    objects.iter_mut().for_each(strip_descriptions);

    let mut schemas = BTreeMap::new();
    for spec in objects.iter().map(|crd| &crd["spec"]) {
        let schema = &spec["versions"][0]["schema"]["openAPIV3Schema"];
        schemas.insert(as_string(&spec["names"]["kind"]).to_owned(), schema.clone());
    }
    schemas
}

/// Returns the names, engines and kinds of the shipped profiles.
fn profile_names() -> BTreeSet<String> {
    let engines = documents("profiles/engines.yaml").remove(0);
    let mut names: BTreeSet<String> = engines.as_object().unwrap().keys().cloned().collect();

    for file in sources("profiles") {
        for profile in documents(&file.path) {
            let fields = ["/metadata/name", "/spec/engine", "/spec/resource/kind"];
            let values = fields.iter().filter_map(|field| profile.pointer(field)?.as_str());
            names.extend(values.map(str::to_owned));
        }
    }
    names
}

/// Serializes what the check of a rollback needs to know of this tree, with one line for each kind.
fn record_for_rollback(objects: Vec<Value>) -> String {
    let version = json!(env!("CARGO_PKG_VERSION"));
    let profiles = json!(profile_names());
    let schemas = schemas(objects);
    let lines: Vec<String> =
        schemas.iter().map(|(kind, schema)| format!("\"{kind}\":{schema}")).collect();
    let schemas = lines.join(",\n");
    format!(
        "{{\n\"version\":{version},\n\"profiles\":{profiles},\n\"schemas\":{{\n{schemas}\n}}\n}}\n"
    )
}

/// `make released` sets `RELEASED` to the commit of a release, which records this tree as that release.
#[test]
fn rollback_check_embeds_the_schemas_that_the_previous_release_installed() {
    if let Ok(commit) = std::env::var("RELEASED") {
        let objects = documents("manifests/install.yaml");
        let baseline = root().join(BASELINES).join(&commit[..8]);
        fs::create_dir_all(&baseline).unwrap();
        fs::write(baseline.join("install.yaml"), record(objects.clone())).unwrap();
        fs::write(root().join(BASELINES).join("commit"), format!("{commit}\n")).unwrap();
        fs::write(root().join(EMBEDDED), record_for_rollback(objects)).unwrap();
    }

    let commit = source(&format!("{BASELINES}/commit")).text;
    let manifest = source(&format!("{BASELINES}/{}/install.yaml", &commit[..8]));
    let embedded: Value = serde_json::from_str(&source(EMBEDDED).text).unwrap();

    let header = format!("# Objects that {} installs", as_string(&embedded["version"]));
    assert!(manifest.text.starts_with(&header), "{EMBEDDED} names another version");
    let is_same = embedded["schemas"] == json!(schemas(documents(&manifest.path)));
    assert!(is_same, "{EMBEDDED} differs from the CRDs in {}", manifest.path);
}

/// Each row is a change to this schema, with the expected findings.
#[test]
fn narrowed_schemas_are_detected_and_widened_ones_are_not() {
    let old = json!({"type": "object", "required": ["a"], "properties": {
        "a": {"type": "string", "enum": ["X", "Y"], "maxLength": 5},
        "b": {"type": "array", "minItems": 1, "items": {"type": "integer", "default": 1}},
        "description": {"type": "string", "pattern": "x"},
    }});
    let rows = [
        ("/properties/a/enum", json!(["X"]), vec!["K.a enum"]),
        ("/properties/a/enum", json!(["Y", "X", "Z"]), vec![]),
        ("/properties/a/maxLength", json!(4), vec!["K.a maxLength"]),
        ("/properties/a/maxLength", json!(6), vec![]),
        ("/properties/b/minItems", json!(2), vec!["K.b minItems"]),
        ("/properties/b/minItems", json!(null), vec![]),
        ("/properties/b/items/type", json!("string"), vec!["K.b[] type"]),
        ("/properties/b/items/default", json!(2), vec!["K.b[] default"]),
        ("/properties/description/pattern", json!("y"), vec!["K.description pattern"]),
        ("/required", json!(["a", "b"]), vec!["K required"]),
        ("/required", json!([]), vec![]),
        (
            "/properties",
            json!({"a": old["properties"]["a"], "b": old["properties"]["b"]}),
            vec!["K.description is gone"],
        ),
    ];
    for (at, value, expected) in rows {
        let mut new = old.clone();
        *new.pointer_mut(at).expect("pointer exists in the schema") = value.clone();
        let mut found = Vec::new();
        compare("K", &old, &new, &mut found);
        assert_eq!(found, expected, "{at}: {value}");
    }
}

/// A keyword that is not compared could change without being detected.
#[test]
fn every_keyword_in_the_crds_is_compared() {
    fn check_keywords(schema: &Value) {
        for (keyword, value) in schema.as_object().into_iter().flatten() {
            let known = KEYWORDS.iter().any(|(known, _)| known == keyword);
            assert!(
                known || IGNORED_KEYWORDS.contains(&keyword.as_str()),
                "{keyword} is not compared"
            );
            match keyword.as_str() {
                "properties" => {
                    value.as_object().into_iter().flatten().for_each(|(_, it)| check_keywords(it));
                }
                "items" | "additionalProperties" => check_keywords(value),
                _ => {}
            }
        }
    }
    let mut crds = documents("manifests/install.yaml");
    crds.retain(|it| it["kind"] == "CustomResourceDefinition");
    assert!(crds.len() > 6);
    for crd in &crds {
        let versions = crd["spec"]["versions"].as_array();
        for version in versions.expect("versions") {
            check_keywords(&version["schema"]["openAPIV3Schema"]);
        }
    }
}

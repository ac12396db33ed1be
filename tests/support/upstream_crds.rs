//! The CRDs that the database operators publish, and whether an object fits its own.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::base::object::Object;
use firebreak::base::yaml;
use firebreak::model::inventory::families;
use serde_json::Value;

use super::upstream;

/// Schemas by API group, kind and version.
pub(crate) type Schemas = BTreeMap<[String; 3], Value>;

pub(crate) fn entries(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|it| it.extension().is_none_or(|extension| extension != "md"));
    paths.sort();
    paths
}

/// Reads the CRDs of all database operators. Of two releases, the current one is read last.
pub(crate) fn crds() -> Vec<Value> {
    let mut directories = entries(&upstream::require());
    directories.retain(|it| {
        let name = it.file_name().unwrap().to_string_lossy();
        name.ends_with("-operator") || ["cloudnative-pg", "plugin-barman-cloud"].contains(&&*name)
    });
    directories
        .iter()
        .flat_map(|directory| entries(&directory.join("crds")))
        .flat_map(|path| yaml::read(&fs::read_to_string(path).unwrap(), usize::MAX))
        .map(|document| document.unwrap().value)
        .collect()
}

pub(crate) fn schemas() -> Schemas {
    let mut schemas = Schemas::new();
    for crd in crds() {
        let spec = &crd["spec"];
        for version in spec["versions"].as_array().into_iter().flatten() {
            let key = [&spec["group"], &spec["names"]["kind"], &version["name"]];
            let key = key.map(|it| it.as_str().unwrap().to_owned());
            schemas.insert(key, version["schema"]["openAPIV3Schema"].clone());
        }
    }
    schemas
}

/// Returns the fields that an API server would prune or reject. Worlds may omit required fields.
pub(crate) fn violations(schema: &Value, value: &Value, path: &str) -> Vec<String> {
    let has_type = match schema["type"].as_str() {
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        Some("string") => value.is_string(),
        Some("boolean") => value.is_boolean(),
        Some("integer") => value.is_i64(),
        Some("number") => value.is_number(),
        _ => true,
    };
    let is_listed = schema["enum"].as_array().is_none_or(|it| it.contains(value));
    if !(value.is_null() || has_type && is_listed) {
        return vec![format!("{path} cannot be {value}")];
    }
    let mut found = Vec::new();
    for item in value.as_array().into_iter().flatten() {
        found.extend(violations(&schema["items"], item, &format!("{path}[]")));
    }
    for (key, field) in value.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        let declared = schema["properties"].get(key);
        match declared.or(schema.get("additionalProperties")) {
            _ if [".apiVersion", ".kind", ".metadata"].contains(&path.as_str()) => {}
            Some(inner) => found.extend(violations(inner, field, &path)),
            None if schema["x-kubernetes-preserve-unknown-fields"] == true => {}
            None => found.push(format!("{path} would be pruned")),
        }
    }
    found
}

/// Returns how an object differs from one in a cluster, or `None` if it belongs to no operator.
pub(crate) fn problems(schemas: &Schemas, object: &Object) -> Option<Vec<String>> {
    let it = object.reference();
    let mut versions = schemas.keys();
    versions.find(|[group, kind, _]| object.is(group, kind))?;
    let mut found = match schemas.get(&[&it.group, &it.kind, &it.version].map(String::clone)) {
        Some(schema) => violations(schema, object.value(), ""),
        None => vec![format!("the CRD has no version {}", it.version)],
    };
    let is_database = families().any(|family| object.is(family.group, family.kind));
    if is_database && object.generation().is_none() {
        found.push("metadata.generation is not set".to_owned());
    }
    Some(found.iter().map(|text| format!("{it}: {text}")).collect())
}

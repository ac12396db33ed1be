//! Tests audits of existing objects: reports are created, updated and deleted in both report APIs,
//! using the shipped RBAC rules.

use std::time::Duration;

use firebreak::controller::audit::{DIALECTS, Dialect};
use serde_json::{Value, json};

use crate::cli_reads::firebreak;
use crate::harness::replicas::Settings;
use crate::harness::{Bed, stays, until, within};
use crate::rbac::unused;
use crate::support::guarded::{Guarded, LONG, PLACE, chaos};

/// Returns a report CRD with the fields that both APIs share and require.
fn definition(dialect: &Dialect, (kind, plural): (&str, &str), scope: &str) -> Value {
    let (text, number) = (json!({"type": "string"}), json!({"type": "integer"}));
    let one_of = |words: &[&str]| json!({"type": "string", "enum": words});
    let words = ["pass", "fail", "warn", "error", "skip"];
    let counts = words.map(|word| (word.to_owned(), number.clone()));
    let counts: serde_json::Map<String, Value> = counts.into_iter().collect();
    let names = ["apiVersion", "kind", "name", "namespace", "uid"];
    let names = names.map(|name| (name.to_owned(), text.clone()));
    let names: serde_json::Map<String, Value> = names.into_iter().collect();
    let time = json!({"type": "object", "required": ["nanos", "seconds"],
        "properties": {"nanos": number, "seconds": number}});
    let result = json!({"type": "object", "required": ["policy"], "properties": {
        "category": text, "message": text, "policy": text, "rule": text, "source": text,
        "properties": {"type": "object", "additionalProperties": text},
        "result": one_of(&words), "severity": one_of(&["high", "low", "medium"]),
        "scored": {"type": "boolean"}, "timestamp": time}});
    let schema = json!({"type": "object", "properties": {
        "scope": {"type": "object", "properties": names},
        "summary": {"type": "object", "properties": counts},
        "results": {"type": "array", "items": result}}});
    json!({
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{plural}.{}", dialect.group)},
        "spec": {
            "group": dialect.group, "scope": scope,
            "names": {"kind": kind, "plural": plural, "singular": kind.to_lowercase()},
            "versions": [{"name": dialect.version, "served": true, "storage": true,
                "schema": {"openAPIV3Schema": schema}}],
        },
    })
}

/// Returns a cluster-scoped chaos object.
fn blade() -> Value {
    let matcher = |name: &str, value: &str| json!({"name": name, "value": [value]});
    json!({"apiVersion": "chaosblade.io/v1alpha1", "kind": "ChaosBlade", "metadata": {"name": "beside"},
        "spec": {"experiments": [{"scope": "pod", "target": "pod", "action": "fail", "matchers": [
            matcher("namespace", PLACE), matcher("labels", "app=beside"),
            matcher("evict-count", "1"), matcher("timeout", "300")]}]}})
}

/// Lists the reports on the two test objects in one report API.
fn reports(bed: &Bed, dialect: &Dialect) -> Vec<Value> {
    let of = dialect.api_version();
    let lists = dialect.kinds.iter();
    let all = lists.flat_map(|(_, plural)| bed.list(&format!("/apis/{of}/{plural}")));
    let ours = |it: &Value| {
        ["stands", "beside"]
            .map(Value::from)
            .contains(&it["scope"]["name"])
    };
    all.filter(ours).collect()
}

/// Waits until there are exactly `count` reports, all with the given result.
fn end(bed: &Bed, dialect: &Dialect, (count, word): (usize, &str)) -> Vec<Value> {
    let what = format!("{count} reports of {} with result {word}", dialect.group);
    within(LONG, &what, || {
        let found = reports(bed, dialect);
        let ends = |it: &Value| it["results"][0]["result"] == word && it["summary"][word] == 1;
        if found.len() == count && found.iter().all(ends) {
            Ok(found)
        } else {
            Err(json!(found).to_string())
        }
    })
}

/// Patches the policy to protect the given namespace, with `healthy` as its `minHealthy`.
fn protect(bed: &Bed, place: &str, healthy: usize) {
    let selector = json!({"matchLabels": {"kubernetes.io/metadata.name": place}});
    let spec = json!({"protects": {"namespaces": selector}, "limits": {"minHealthy": healthy}});
    let path = "/apis/firebreak.dev/v1alpha1/blastradiuspolicies/guarded";
    let patch = json!({"spec": spec});
    until("the policy is patched", || {
        bed.request(("PATCH", path), Some(&patch))
    });
}

fn reported(bed: &Bed, dialect: &Dialect) {
    let scopes = ["Namespaced", "Cluster"];
    let kinds = dialect.kinds.into_iter().zip(scopes);
    bed.apply_all(kinds.map(|(kind, scope)| definition(dialect, kind, scope)));
    // Reservations of deleted objects are released after a short delay, and count until then.
    let create = |object: &Value| {
        until("the object is admitted", || {
            let create = bed.kubectl(&["create", "-f", "-"]);
            let ended = create.input(object.to_string()).run();
            if ended.code == Some(0) {
                Ok(())
            } else {
                Err(ended.told())
            }
        });
    };
    protect(bed, PLACE, 2);
    create(&chaos("stands", 1));
    create(&blade());
    let passed = end(bed, dialect, (2, "pass"));
    let versions = |all: &[Value]| -> Vec<Value> {
        let versions = all
            .iter()
            .map(|it| it["metadata"]["resourceVersion"].clone());
        versions.collect()
    };
    stays(Duration::from_secs(8), || {
        let found = reports(bed, dialect);
        if versions(&found) == versions(&passed) {
            Ok(())
        } else {
            Err(json!(found).to_string())
        }
    });
    protect(bed, PLACE, 3);
    let failed = end(bed, dialect, (2, "fail"));
    for report in &failed {
        let owner = &report["metadata"]["ownerReferences"][0];
        assert_eq!(owner["uid"], report["scope"]["uid"], "{report}");
        assert_eq!(report["results"][0]["policy"], "guarded");
        assert_eq!(report["results"][0]["rule"], "minHealthy");
    }
    let kubeconfig = bed.kubeconfig().display().to_string();
    let (code, out, err) = firebreak(&["audit", "--kubeconfig", &kubeconfig]);
    assert_eq!(code, Some(1), "{out}{err}");
    for name in ["PodChaos guarded/stands", "ChaosBlade beside"] {
        assert!(out.contains(&format!("{name} is denied")), "{out}{err}");
    }
    // Objects that no policy applies to get no report.
    protect(bed, "elsewhere", 3);
    end(bed, dialect, (0, "fail"));
    protect(bed, PLACE, 3);
    end(bed, dialect, (2, "fail"));
    let place = format!("--namespace={PLACE}");
    bed.kubectl(&["delete", "podchaos", "stands", &place])
        .succeeds();
    bed.kubectl(&["delete", "chaosblade", "beside"]).succeeds();
    end(bed, dialect, (0, "fail"));
    for (_, plural) in dialect.kinds {
        let name = format!("{plural}.{}", dialect.group);
        bed.kubectl(&["delete", "crd", &name]).succeeds();
    }
}

pub(crate) fn reports_come_change_and_go_with_their_objects_and_each_right_is_used(bed: &Bed) {
    let settings = Settings {
        flags: &["--audit=2s"],
        ..Settings::default()
    };
    let guarded = Guarded::start(bed, 1, &settings);
    bed.stateful_set(PLACE, "beside", 3);
    guarded.judges();
    for dialect in &DIALECTS {
        reported(bed, dialect);
    }
    let left = unused(bed, &["firebreak-audits"]);
    assert!(left.is_empty(), "{left:#?}");
    drop(guarded);
    let place = format!("--namespace={PLACE}");
    bed.kubectl(&["delete", "statefulset", "beside", &place])
        .succeeds();
}

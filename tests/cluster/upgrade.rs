//! Tests an upgrade from the last release: objects that users created with it keep working.

use firebreak::cli::inputs::manifest::Reader;
use jiff::{Timestamp, ToSpan as _};
use serde_json::{Value, json};

use crate::harness::Bed;
use crate::support::guarded::{PLACE, PODS, chaos};
use crate::support::installation::{INSTALL, path, remove, settled};
use crate::support::runs::{Runs, recovery};

/// Install manifest of the last release, recorded by `make released`.
const BEFORE: &str = "tests/data/released/install.yaml";

/// Returns a policy, an exemption from it and an experiment, all with the same name.
fn written() -> Vec<Value> {
    let now = Timestamp::now();
    let object = |kind: &str, spec: Value| {
        let mut object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": kind,
            "metadata": {"name": "kept"}, "spec": spec});
        if kind == "SanctionedExperiment" {
            object["metadata"]["namespace"] = json!(PLACE);
        }
        object
    };
    vec![
        object(
            "BlastRadiusPolicy",
            json!({"protects": {"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": PLACE}}},
                "limits": {"maxDuration": "6m"}}),
        ),
        object(
            "Exemption",
            json!({"reason": "upgrade test", "approvedBy": "cluster administrator", "policies": ["kept"],
                "permits": ["DurationExceeded"], "objects": {"names": ["exempted"]},
                "from": (now - 1.hour()).to_string(), "until": (now + 24.hours()).to_string()}),
        ),
        object(
            "SanctionedExperiment",
            json!({"hypothesis": "the workload recovers", "workload": {"kind": "StatefulSet", "name": "ledger"},
                "native": {"podDelete": {"count": 1}}, "preflight": {"stableFor": "3s"},
                "safety": {"minHealthy": 1},
                "recovery": recovery("2s")}),
        ),
    ]
}

/// Returns the stored specs of the objects.
fn stored(bed: &Bed, written: &[Value]) -> Vec<Value> {
    let specs = written.iter().map(|object| {
        let kind = object["kind"].as_str().expect("the object has a kind");
        let place = format!("--namespace={PLACE}");
        bed.kubectl(&["get", kind, "kept", &place]).json()["spec"].clone()
    });
    specs.collect()
}

/// Applies the CRDs of the last release.
fn define_before(bed: &Bed) {
    let text = std::fs::read_to_string(path(BEFORE)).expect("the released manifest is readable");
    let all = Reader::default().read_text(BEFORE, &text).manifests;
    let all = all.iter().map(|it| it.object.value());
    let definitions = all.filter(|it| it["kind"] == "CustomResourceDefinition");
    let definitions: Vec<String> = definitions.map(Value::to_string).collect();
    bed.kubectl(&["apply", "-f", "-"])
        .input(format!("---\n{}", definitions.join("\n---\n")))
        .succeeds();
    settled(bed);
}

/// Installs the last release with the users' objects. Nothing serves its webhooks here, so they are
/// registered last.
fn install_before(bed: &Bed, written: &[Value]) {
    define_before(bed);
    bed.namespace(PLACE);
    bed.apply_all(written.iter().cloned());
    bed.kubectl(&["apply", "-f", &path(BEFORE)]).succeeds();
}

/// Kinds that `docs/operations.md` recommends backing up.
const COPIED: &str = "blastradiuspolicies,exemptions,backupdefaults,sanctionedexperiments";

/// Backs up the objects as that page describes, deletes them, and restores them from the backup.
fn comes_back_from_a_copy(bed: &Bed, written: &[Value]) {
    let page = std::fs::read_to_string(path("docs/operations.md")).expect("the page is readable");
    let command = format!("kubectl get {COPIED} --all-namespaces --output yaml > ");
    assert!(page.contains(&command), "{command}");
    let before = stored(bed, written);
    let get = ["get", COPIED, "--all-namespaces", "--output", "yaml"];
    let copy = bed.kubectl(&get).succeeds();
    bed.kubectl(&["delete", COPIED, "--all", "--all-namespaces"])
        .succeeds();
    bed.kubectl(&["apply", "--filename", "-"])
        .input(copy)
        .succeeds();
    assert_eq!(stored(bed, written), before);
}

pub(crate) fn what_people_have_written_stays_in_force(bed: &Bed) {
    bed.define_kinds();
    remove(bed);
    let written = written();
    install_before(bed, &written);
    let before = stored(bed, &written);
    bed.kubectl(&["apply", "-f", &path(INSTALL)]).succeeds();
    assert_eq!(stored(bed, &written), before);
    // Local processes replace firebreak's pods, which the nodes only simulate.
    let configurations = "validatingwebhookconfiguration,mutatingwebhookconfiguration";
    bed.kubectl(&["delete", configurations, "firebreak"])
        .succeeds();
    bed.kubectl(&["delete", "service", "firebreak", "--namespace=firebreak"])
        .succeeds();
    let runs = Runs::start(bed, 1, None);
    bed.apply_all(written.iter().cloned());
    assert_eq!(stored(bed, &written), before);
    let tried = |name: &str| {
        let mut long = chaos(name, 1);
        long["spec"]["duration"] = json!("10m");
        runs.guarded.tried(&long)
    };
    let denied = tried("long").told();
    assert!(denied.contains("DurationExceeded"), "{denied}");
    let exempted = tried("exempted");
    assert_eq!(exempted.code, Some(0), "{}", exempted.told());
    runs.run((PLACE, "kept"), "after");
    runs.ends("after", ("Passed", "Recovered"));
    bed.all_ready(PLACE, "ledger", PODS);
    comes_back_from_a_copy(bed, &written);
    // A rollback loses no field that the last release supports.
    define_before(bed);
    assert_eq!(stored(bed, &written), before);
    drop(runs);
    remove(bed);
}

//! An upgrade: what was installed by the last release gives way to what is installed now, and what people wrote
//! in between goes on.

use firebreak::cli::inputs::manifest::Reader;
use jiff::{Timestamp, ToSpan as _};
use serde_json::{Value, json};

use crate::harness::Bed;
use crate::support::guarded::{PLACE, PODS, chaos};
use crate::support::installation::{INSTALL, path, remove, settled};
use crate::support::runs::{Runs, recovery};

/// What the last release installs; `make released` records it.
const BEFORE: &str = "tests/data/released/install.yaml";

/// A policy, an exemption from it, and an experiment, all of the same name.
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
            json!({"reason": "to last", "approvedBy": "whoever upgrades", "policies": ["kept"],
                "permits": ["DurationExceeded"], "objects": {"names": ["exempted"]},
                "from": (now - 1.hour()).to_string(), "until": (now + 24.hours()).to_string()}),
        ),
        object(
            "SanctionedExperiment",
            json!({"hypothesis": "it gets over it", "workload": {"kind": "StatefulSet", "name": "ledger"},
                "native": {"podDelete": {"count": 1}}, "preflight": {"stableFor": "3s"},
                "safety": {"minHealthy": 1},
                "recovery": recovery("2s")}),
        ),
    ]
}

/// What the API server has of them.
fn stored(bed: &Bed, written: &[Value]) -> Vec<Value> {
    let specs = written.iter().map(|object| {
        let kind = object["kind"].as_str().expect("a kind");
        let place = format!("--namespace={PLACE}");
        bed.kubectl(&["get", kind, "kept", &place]).json()["spec"].clone()
    });
    specs.collect()
}

/// Defines our kinds as the last release does.
fn define_before(bed: &Bed) {
    let text = std::fs::read_to_string(path(BEFORE)).expect("a record");
    let all = Reader::default().read_text(BEFORE, &text).manifests;
    let all = all.iter().map(|it| it.object.value());
    let definitions = all.filter(|it| it["kind"] == "CustomResourceDefinition");
    let definitions: Vec<String> = definitions.map(Value::to_string).collect();
    bed.kubectl(&["apply", "-f", "-"])
        .input(format!("---\n{}", definitions.join("\n---\n")))
        .succeeds();
    settled(bed);
}

/// The last release with what people have written. Nobody answers for its webhooks here, so they come last.
fn install_before(bed: &Bed, written: &[Value]) {
    define_before(bed);
    bed.namespace(PLACE);
    bed.apply_all(written.iter().cloned());
    bed.kubectl(&["apply", "-f", &path(BEFORE)]).succeeds();
}

/// The kinds that `docs/operations.md` has people copy.
const COPIED: &str = "blastradiuspolicies,exemptions,backupdefaults,sanctionedexperiments";

/// Copies everything as that page says, loses it, and applies the copy.
fn comes_back_from_a_copy(bed: &Bed, written: &[Value]) {
    let page = std::fs::read_to_string(path("docs/operations.md")).expect("a page");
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
    // The guards of this machine take the place of pods that nodes only play.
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
    // Who goes back loses nothing that the last release knows.
    define_before(bed);
    assert_eq!(stored(bed, &written), before);
    drop(runs);
    remove(bed);
}

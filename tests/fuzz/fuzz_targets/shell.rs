//! Fuzzes the shell reader with the script of a Job and of an Argo step. Reading terminates, does
//! not panic, and is deterministic.

#![no_main]

use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;
use libfuzzer_sys::fuzz_target;
use serde_json::json;

/// The reader catches panics of `brush-parser` and reports the line as unparsed. libFuzzer's hook would abort first.
fn allow_caught_panics() {
    let abort = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        if !info.location().is_some_and(|it| it.file().contains("brush-parser")) {
            abort(info);
        }
    }));
}

fuzz_target!(init: allow_caught_panics(), |script: &str| {
    let container = json!({"name": "main", "image": "kubectl", "command": ["sh", "-c", script]});
    let metadata = json!({"name": "x", "namespace": "db", "labels": {"chaos-type": "drill"}});
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata,
        "spec": {"template": {"spec": {"containers": [container]}}}});
    let workflow = json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow", "metadata": metadata,
        "spec": {"entrypoint": "main", "templates": [{"name": "main", "container": container}]}});
    for value in [job, workflow] {
        let object = Object::new(value).expect("valid object");
        let read = || chaos::read(&object, ReferencedObjects::NONE);
        assert_eq!(read(), read());
    }
});

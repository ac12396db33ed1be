//! A drill that could not run, would prove nothing or could harm its source is rejected on apply.

use firebreak::base::object::Object;
use firebreak::chaos::ReferencedObjects;
use firebreak::run::sanctioned::CompiledExperiment;
use serde_json::{Value, json};

use super::{ALL, CNPG, Database, PLAIN, restore, spec};
use crate::support::source::source;
use crate::support::world::World;

/// Returns the fields that are rejected.
fn rejected(database: Database, change: &Value) -> String {
    let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
        "metadata": {"name": "drill", "namespace": "db"}, "spec": spec(database, change)});
    let errors =
        CompiledExperiment::compile(&Object::new(object).unwrap(), ReferencedObjects::NONE).err();
    let fields = errors.into_iter().flatten().map(|it| it.field);
    fields.collect::<Vec<_>>().join(" ")
}

#[test]
fn minimal_and_documented_drills_are_accepted() {
    for database in ALL {
        assert_eq!(rejected(database, &json!({})), "");
    }
    let page = source("docs/guides/restore-drills.md").text;
    let blocks = page.split("```yaml\n").skip(1).map(|it| it.split("```").next().unwrap());
    let [whole, part] = <[&str; 2]>::try_from(blocks.collect::<Vec<_>>()).unwrap();
    let whole = World::from_yaml(whole).to_objects().remove(0);
    CompiledExperiment::compile(&whole, ReferencedObjects::NONE).unwrap();
    let part =
        firebreak::base::yaml::read(part, firebreak::base::yaml::MAX_DOCUMENT_BYTES).remove(0);
    assert_eq!(rejected(PLAIN, &part.unwrap().value), "");
}

#[test]
fn mistakes_name_their_field() {
    let probe = |kind: &str, it: Value| json!({"recovery": {"probes": [{"name": "p", kind: it}]}});
    let assertion = json!({"name": "a", "query": "SELECT 1"});
    for (change, field) in [
        (json!({"database": {"namespace": "other"}}), "database.namespace"),
        (json!({"database": {"kind": "MariaDB"}}), "native.restore.job"),
        (json!({"native": {"podDelete": {}}}), "native"),
        (json!({"safety": {"minHealthy": 1}}), "safety"),
        (json!({"backup": {"before": "Always"}}), "backup"),
        (
            restore(&json!({"ago": "1h", "pointInTime": "2026-10-01T00:00:00Z"})),
            "native.restore.ago",
        ),
        (restore(&json!({"rto": "1h", "timeout": "30m"})), "native.restore.timeout"),
        (restore(&json!({"rpo": "1h", "ago": "1h"})), "native.restore.dataTimeQuery"),
        (restore(&json!({"sql": {"host": "orders-rw"}})), "native.restore.sql.host"),
        (
            restore(&json!({"assertions": [assertion, assertion]})),
            "native.restore.assertions[1].name",
        ),
        (probe("sql", json!({"host": "orders-rw"})), "recovery.probes[0].sql.host"),
        (probe("tcp", json!({"host": "orders-rw", "port": 5432})), "recovery.probes[0].tcp.host"),
        (
            probe("http", json!({"url": "http://$(SCRATCH_HOST).example.com"})),
            "recovery.probes[0].http.url",
        ),
    ] {
        assert_eq!(rejected(CNPG, &change), format!("spec.{field}"), "{change}");
    }
}

#[test]
fn job_that_could_write_to_a_shared_volume_or_displace_the_source_is_rejected() {
    let volume = |kind: &str, it: Value| json!({"volumes": [{"name": "v", kind: it}]});
    for (pod, field) in [
        (
            volume("persistentVolumeClaim", json!({"claimName": "backups"})),
            "volumes[0].persistentVolumeClaim.readOnly",
        ),
        (volume("nfs", json!({"server": "nas", "path": "/"})), "volumes[0].nfs.readOnly"),
        (volume("hostPath", json!({"path": "/", "readOnly": true})), "volumes[0].hostPath"),
        (json!({"hostNetwork": true}), "hostNetwork"),
        (json!({"priorityClassName": "high"}), "priorityClassName"),
        (json!({"containers": []}), "containers"),
        (json!({"volumes": "all"}), "volumes"),
    ] {
        let change = restore(&json!({"job": {"template": {"spec": pod}}}));
        assert_eq!(
            rejected(PLAIN, &change),
            format!("spec.native.restore.job.template.spec.{field}")
        );
    }
}

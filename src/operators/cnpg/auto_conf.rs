//! Empties `postgresql.auto.conf` in a restored CloudNativePG Cluster before its server first starts.
//!
//! That file holds the source's `ALTER SYSTEM` settings, which override every parameter of the
//! spec, and the operator has no hook between the restore and the start. It does look for `pg_ctl`
//! on the PATH, so a script of that name is projected into the pods.

use serde_json::{Value, json};

use super::resources::ClusterStatus;
use crate::recover::fields::items;

/// Annotation of the instance's pods from which the script is projected.
const SCRIPT_ANNOTATION: &str = "firebreak.dev/pg-ctl";

/// If the file cannot be emptied, the server does not start.
const SCRIPT: &str = r#"#!/bin/sh
set -eu
settings="$PGDATA/postgresql.auto.conf"
if [ -s "$settings" ]; then
  rm -f "$settings"
  : > "$settings"
fi
PATH="${PATH#*:}"
exec pg_ctl "$@"
"#;

/// Directory of the script in the operator's projected volume.
const SCRIPT_DIRECTORY: &str = "firebreak";
const EXECUTABLE: u32 = 0o555;

/// The major versions to look for if the Cluster does not report its own.
const MAJOR_VERSIONS: std::ops::RangeInclusive<u32> = 12..=20;

/// The first is for the sidecar of the Barman Cloud plugin, which inherits the environment.
const OTHER_DIRECTORIES: &str =
    "/venv/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// Returns the source's `env` and projected volume with the script added, and its annotation.
pub(super) fn without_alter_system(source: &Value) -> Value {
    let spec = &source["spec"];
    let (paths, mut env): (Vec<Value>, Vec<Value>) =
        items(&spec["env"]).cloned().partition(|variable| variable["name"] == "PATH");
    let own = paths.last().and_then(|variable| variable["value"].as_str());
    let path = own.map_or_else(|| usual_path(source), str::to_owned);
    env.push(json!({"name": "PATH", "value": format!("/projected/{SCRIPT_DIRECTORY}:{path}")}));
    let template = &spec["projectedVolumeTemplate"];
    let mut sources: Vec<Value> = items(&template["sources"]).cloned().collect();
    sources.push(json!({"downwardAPI": {"items": [{
        "path": format!("{SCRIPT_DIRECTORY}/pg_ctl"),
        "mode": EXECUTABLE,
        // The API server would add the version to the pod, which the operator then replaces forever.
        "fieldRef": {"apiVersion": "v1", "fieldPath": format!("metadata.annotations['{SCRIPT_ANNOTATION}']")},
    }]}}));
    json!({
        "env": env,
        "projectedVolumeTemplate": {"defaultMode": template["defaultMode"], "sources": sources},
        "inheritedMetadata": {"annotations": {SCRIPT_ANNOTATION: SCRIPT}},
    })
}

/// Returns the directories in which images have PostgreSQL. A pod cannot extend its image's PATH.
fn usual_path(source: &Value) -> String {
    let reported = ClusterStatus::of_cluster(source).major_version;
    let majors = reported.map_or(MAJOR_VERSIONS, |major| major..=major);
    let mut directories: Vec<String> = majors
        .rev()
        .map(|major| format!("/usr/lib/postgresql/{major}/bin:/usr/pgsql-{major}/bin"))
        .collect();
    directories.push(OTHER_DIRECTORIES.to_owned());
    directories.join(":")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn script_comes_first_on_the_path_and_the_source_keeps_its_settings() {
        let reported = json!({"status": {"pgDataImageInfo": {"majorVersion": 17}}});
        let path = without_alter_system(&reported)["env"][0]["value"].to_string();
        assert!(path.starts_with("\"/projected/firebreak:/usr/lib/postgresql/17/bin:"), "{path}");

        let projected = &without_alter_system(&reported)["projectedVolumeTemplate"]["sources"][0];
        assert_eq!(projected["downwardAPI"]["items"][0]["fieldRef"]["apiVersion"], "v1");

        let zone = json!({"name": "TZ", "value": "UTC"});
        let secret = json!({"secret": {"name": "extra"}});
        let own = without_alter_system(&json!({"spec": {
            "env": [{"name": "PATH", "value": "/opt/bin"}, zone],
            "projectedVolumeTemplate": {"sources": [secret]},
        }}));
        let path = json!({"name": "PATH", "value": "/projected/firebreak:/opt/bin"});
        assert_eq!(own["env"], json!([zone, path]));
        assert_eq!(own["projectedVolumeTemplate"]["sources"][0], secret);
    }
}

//! Derives the download of the latest dump from the CronJob that uploads dumps with `aws s3 cp`.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::recover::fields::items;
use crate::recover::job::BACKUP_VARIABLE;

/// What a drill takes from the CronJob.
pub(super) struct Download {
    /// The container that writes `/dump/dump.sql`.
    pub(super) container: Value,
    /// The `secretKeyRef` of the password with which the CronJob dumps.
    pub(super) password: Option<Value>,
    /// Whether the dump creates its databases, each under its own name.
    pub(super) names_its_databases: bool,
}

fn name_of(variable: &Value) -> &str {
    variable["name"].as_str().unwrap_or_default()
}

impl Download {
    pub(super) fn of(cron_job: &Object) -> Option<Self> {
        items(&cron_job.value()["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"])
            .find_map(Self::of_container)
    }

    fn of_container(uploader: &Value) -> Option<Self> {
        let words: Vec<&str> = items(&uploader["command"])
            .chain(items(&uploader["args"]))
            .filter_map(Value::as_str)
            .collect();
        let script = words.join(" ");
        let upload = script.lines().find(|line| line.contains("aws ") && line.contains("s3 cp"))?;
        let upload = with_values(upload, &uploader["env"]);
        let prefix = fixed_start(upload.split_once("s3://")?.1);
        let (directory, _) = prefix.rsplit_once('/')?;
        let endpoint = upload.split_once("--endpoint-url").map_or_else(String::new, |(_, rest)| {
            format!(" --endpoint-url {}", fixed_start(rest.trim_start_matches([' ', '=', '"'])))
        });
        let names_its_databases = script.split_whitespace().any(|word| {
            word.contains("pg_dumpall")
                || ["--all-databases", "--databases", "--create", "-A", "-B"].contains(&word)
        }) || (script.contains("pg_dump") && script.contains(" -C "));

        // The container that loads the file unpacks it, and checks that it is whole.
        let script = format!(
            "set -o pipefail\n\
             name=${{{BACKUP_VARIABLE}:-$(aws{endpoint} s3 ls s3://{prefix} | sort | tail -n 1 | sed 's/.* //')}}\n\
             aws{endpoint} s3 cp \"s3://{directory}/$name\" - >/dump/dump.sql\n"
        );
        let variables: Vec<&Value> = items(&uploader["env"])
            .filter(|variable| name_of(variable).starts_with("AWS_"))
            .collect();
        let container = json!({
            "name": "fetch", "image": uploader["image"], "command": ["bash", "-ec", script],
            "env": variables, "envFrom": items(&uploader["envFrom"]).collect::<Vec<_>>(),
            "terminationMessagePolicy": "FallbackToLogsOnError", "volumeMounts": [{"name": "dump", "mountPath": "/dump"}],
        });
        let password = items(&uploader["env"])
            .filter(|variable| {
                ["PASSWORD", "_PWD"].iter().any(|suffix| name_of(variable).ends_with(suffix))
            })
            .find_map(|variable| variable.pointer("/valueFrom/secretKeyRef").cloned());
        Some(Self { container, password, names_its_databases })
    }
}

/// Replaces the environment variables that have a fixed value.
fn with_values(command: &str, variables: &Value) -> String {
    let mut command = command.to_owned();
    for variable in items(variables) {
        if let Some(value) = variable["value"].as_str() {
            let name = name_of(variable);
            command = command
                .replace(&format!("${{{name}}}"), value)
                .replace(&format!("${name}/"), &format!("{value}/"));
        }
    }
    command
}

/// Returns the start of an address that is the same for every dump. It has no character that a shell interprets.
fn fixed_start(address: &str) -> String {
    address
        .chars()
        .take_while(|letter| letter.is_ascii_alphanumeric() || "/.:_-".contains(*letter))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bucket_may_be_in_a_variable_and_the_dump_of_a_whole_server() {
        let script = "pg_dumpall | gzip >/tmp/$FILE\naws s3 cp /tmp/$FILE ${BUCKET}/${FILE}";
        let uploader = json!({"command": ["bash", "-c", script], "env": [{"name": "BUCKET", "value": "s3://dumps/pg"}]});
        let download = Download::of_container(&uploader).unwrap();
        let fetch = download.container["command"][2].as_str().unwrap();
        assert!(fetch.contains(r#"s3 cp "s3://dumps/pg/$name" - >/dump/dump.sql"#), "{fetch}");
        assert!(download.names_its_databases);
    }
}

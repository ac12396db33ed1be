//! Derives the download of the latest dump from the CronJob that uploads dumps with `aws s3 cp`.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::run::restore::job::BACKUP_VARIABLE;

/// What a drill takes from the CronJob.
pub(super) struct Download {
    /// The container that writes `/dump/dump.sql`.
    pub(super) container: Value,
    /// The `secretKeyRef` of the password with which the CronJob dumps.
    pub(super) password: Option<Value>,
    /// Whether the dump has every database of the server, each under its own name.
    pub(super) is_of_whole_server: bool,
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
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
        let mut unpack = if script.contains("gzip") { " | gunzip" } else { "" }.to_owned();
        if script.contains("pg_dumpall") {
            // The copy has this role already, and an error would end the restore.
            unpack.push_str(" | sed '/^CREATE ROLE postgres;$/d'");
        }
        let is_of_whole_server =
            ["pg_dumpall", "--all-databases"].iter().any(|word| script.contains(word));
        let script = format!(
            "set -o pipefail\n\
             name=${{{BACKUP_VARIABLE}:-$(aws{endpoint} s3 ls s3://{prefix} | sort | tail -n 1 | sed 's/.* //')}}\n\
             aws{endpoint} s3 cp \"s3://{directory}/$name\" -{unpack} >/dump/dump.sql\n\
             tail /dump/dump.sql | grep -i 'dump complete' || {{ echo \"$name is incomplete\"; exit 1; }}\n"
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
        Some(Self { container, password, is_of_whole_server })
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
        assert!(
            fetch.contains(
                r#"s3 cp "s3://dumps/pg/$name" - | gunzip | sed '/^CREATE ROLE postgres;$/d'"#
            ),
            "{fetch}"
        );
        assert!(download.is_of_whole_server);
    }
}

//! Derives the download of the latest dump from the CronJob that uploads dumps with `aws s3 cp`.

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::operators::OperatorDump;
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

/// The variables of the AWS CLI that hold a credential.
const KEY_VARIABLES: [&str; 3] =
    ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"];

/// Makes the download in the spec of a Job read from `secret` the keys that its CronJob has in plain text, so that
/// the spec can be printed. Returns their names.
pub(crate) fn move_keys_to_secret(job: &mut Value, secret: &str) -> Vec<String> {
    let variables = job.pointer_mut("/template/spec/initContainers/0/env");
    let mut moved = Vec::new();

    for variable in variables.and_then(Value::as_array_mut).into_iter().flatten() {
        let name = name_of(variable).to_owned();
        if KEY_VARIABLES.contains(&name.as_str()) && variable["value"].is_string() {
            *variable =
                json!({"name": name, "valueFrom": {"secretKeyRef": {"name": secret, "key": name}}});
            moved.push(name);
        }
    }
    moved
}

pub(super) fn containers_of(cron_job: &Object) -> impl Iterator<Item = &Value> {
    items(&cron_job.value()["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"])
}

fn name_of(variable: &Value) -> &str {
    variable["name"].as_str().unwrap_or_default()
}

impl Download {
    pub(super) fn of(cron_job: &Object) -> Option<Self> {
        containers_of(cron_job).find_map(Self::of_container)
    }

    /// Returns `None` if the address has a character that a shell would interpret.
    pub(super) fn of_operator(uploader: &Value, dump: &OperatorDump) -> Option<Self> {
        let OperatorDump { directory, endpoint, region, .. } = dump;
        if [directory, endpoint, region].iter().any(|part| fixed_start(part) != **part) {
            return None;
        }

        let mut options = String::new();
        for (option, value) in [(" --endpoint-url ", endpoint), (" --region ", region)] {
            if !value.is_empty() {
                options.extend([option, value]);
            }
        }
        Self::of_latest(uploader, directory, &options, true)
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
        let endpoint = upload.split_once("--endpoint-url").map_or_else(String::new, |(_, rest)| {
            format!(" --endpoint-url {}", fixed_start(rest.trim_start_matches([' ', '=', '"'])))
        });
        let names_its_databases = script.split_whitespace().any(|word| {
            word.contains("pg_dumpall")
                || ["--all-databases", "--databases", "--create", "-A", "-B"].contains(&word)
        }) || (script.contains("pg_dump") && script.contains(" -C "));
        Self::of_latest(uploader, &prefix, &endpoint, names_its_databases)
    }

    /// Returns the download of the latest object whose bucket and key start with `prefix`. `options` are those of the AWS CLI.
    fn of_latest(
        uploader: &Value,
        prefix: &str,
        options: &str,
        names_its_databases: bool,
    ) -> Option<Self> {
        let (directory, _) = prefix.rsplit_once('/')?;

        // The container that loads the file unpacks it, and checks that it is whole.
        let script = format!(
            "set -o pipefail\n\
             name=${{{BACKUP_VARIABLE}:-$(aws{options} s3 ls s3://{prefix} | sort | tail -n 1 | sed 's/.* //')}}\n\
             aws{options} s3 cp \"s3://{directory}/$name\" - >/dump/dump.sql\n"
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

//! Runs the credential plugin of a kubeconfig. kube would run it three times for each client, and a
//! command has several clients, so a user would be asked to log in again and again.

use std::collections::BTreeMap;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context as _, anyhow, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::{SignedDuration, Timestamp};
use kube::config::{AuthInfo, ExecConfig, ExecInteractiveMode};
use kube::{Client, Config};
use serde_json::{Value, json};

use super::bearer;
use crate::base::object::escape_to_one_line;
use crate::base::yaml;

/// A credential that expires within this time is replaced.
const EXPIRY_MARGIN: SignedDuration = SignedDuration::from_secs(10);

/// The status of the last ExecCredential that a plugin printed.
type Credential = Arc<Mutex<Option<Value>>>;

/// The credential of each plugin and cluster. Each has a lock of its own, so that a plugin that hangs delays
/// no other cluster.
static CREDENTIALS: Mutex<BTreeMap<String, Credential>> = Mutex::new(BTreeMap::new());

#[derive(Clone)]
pub(super) struct ExecPlugin {
    settings: ExecConfig,
    credential: Credential,
}

impl ExecPlugin {
    /// Removes the plugin from a configuration, unless other credentials take precedence, and runs it. A
    /// client certificate goes into the configuration. Returns the plugin if it issues tokens.
    pub(super) fn take_from(config: &mut Config) -> anyhow::Result<Option<Self>> {
        let AuthInfo { exec, token, token_file, password, auth_provider, .. } =
            &mut config.auth_info;
        let has_other = token.is_some()
            || token_file.is_some()
            || password.is_some()
            || auth_provider.is_some();
        let Some(settings) = exec.take_if(|_| !has_other) else {
            return Ok(None);
        };
        let key = json!([config.cluster_url.to_string(), settings]).to_string();
        let credential = Arc::clone(
            CREDENTIALS.lock().unwrap_or_else(PoisonError::into_inner).entry(key).or_default(),
        );
        let plugin = Self { settings, credential };
        let status = plugin.current()?;
        let encoded = |field: &str| status[field].as_str().map(|pem| STANDARD.encode(pem));
        if let Some((certificate, key)) =
            encoded("clientCertificateData").zip(encoded("clientKeyData"))
        {
            config.auth_info.client_certificate_data = Some(certificate);
            config.auth_info.client_key_data = Some(key.into());
        }
        Ok(status["token"].is_string().then_some(plugin))
    }

    /// Returns a client that adds a valid token to each request of `inner`.
    pub(super) fn authenticate(self, inner: Client) -> Client {
        bearer::with_token(inner, move || {
            let plugin = self.clone();
            Box::pin(async move {
                let status = tokio::task::spawn_blocking(move || plugin.current()).await??;
                status["token"]
                    .as_str()
                    .map(str::to_owned)
                    .context("the credential plugin printed no token")
            })
        })
    }

    fn current(&self) -> anyhow::Result<Value> {
        let is_valid = |status: &Value| {
            let expiry = status["expirationTimestamp"].as_str();
            expiry.is_none_or(|text| {
                text.parse()
                    .is_ok_and(|expiry| Timestamp::now().duration_until(expiry) > EXPIRY_MARGIN)
            })
        };
        let mut credential = self.credential.lock().unwrap_or_else(PoisonError::into_inner);
        let status = match credential.take().filter(is_valid) {
            Some(status) => status,
            None => self.run()?,
        };
        Ok(credential.insert(status).clone())
    }

    /// Errors name only the program, because its arguments and its output may hold secrets.
    fn run(&self) -> anyhow::Result<Value> {
        let settings = &self.settings;
        let program =
            settings.command.as_deref().context("the credential plugin has no command")?;
        let name = format!("the credential plugin `{program}`");
        let is_interactive = settings.interactive_mode != Some(ExecInteractiveMode::Never);
        let mut info = json!({"apiVersion": settings.api_version, "kind": "ExecCredential",
            "spec": {"interactive": is_interactive}});
        if let Some(cluster) = &settings.cluster {
            info["spec"]["cluster"] = json!(cluster);
        }
        let variables = settings.env.iter().flatten();
        let mut command = Command::new(program);
        command.args(settings.args.iter().flatten());
        command
            .envs(variables.filter_map(|variable| variable.get("name").zip(variable.get("value"))));
        command.env("KUBERNETES_EXEC_INFO", info.to_string());
        if is_interactive {
            command.stdin(Stdio::inherit()).stderr(Stdio::inherit());
        }
        let output = command.output().map_err(|error| {
            let hint = settings.install_hint.iter().map(|hint| format!("; {}", one_line(hint)));
            anyhow!("failed to start {name}: {error}{}", hint.collect::<String>())
        })?;
        if !output.status.success() {
            let message = one_line(&String::from_utf8_lossy(&output.stderr));
            let separator = if message.is_empty() { "" } else { ": " };
            bail!(
                "{name} failed with {}{separator}{message}; you may have to log in again",
                output.status
            );
        }
        let text = String::from_utf8_lossy(&output.stdout);
        let document = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).pop().and_then(Result::ok);
        let status = document.and_then(|document| document.value.get("status").cloned());
        status.filter(Value::is_object).with_context(|| format!("{name} printed no ExecCredential"))
    }
}

fn one_line(text: &str) -> String {
    escape_to_one_line(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

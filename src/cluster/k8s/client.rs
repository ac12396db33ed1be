//! Builds the Kubernetes client: API server address, proxy, credentials and impersonation.

use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context as _;
use http::HeaderValue;
use http::header::USER_AGENT;
use kube::config::{Kubeconfig, KubeconfigError};
use kube::{Client, Config};

use super::exec_plugin::ExecPlugin;
use super::oidc::OidcProvider;
use super::{kubeconfig, proxy};

/// Timeout for establishing a connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// Timeout for writing a request.
const WRITE_TIMEOUT: Duration = Duration::from_secs(30);
/// Read timeout. An idle watch receives a bookmark every minute. Without a timeout, a task would
/// block forever on a connection whose peer is gone.
const READ_TIMEOUT: Duration = Duration::from_mins(5);

/// Source of the client configuration.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum ConfigSource {
    /// In-cluster configuration: the address from environment variables, and the ServiceAccount
    /// token.
    #[default]
    InCluster,
    /// A kubeconfig file.
    Kubeconfig {
        /// Path of the file. Defaults to the one that `kubectl` uses.
        path: Option<PathBuf>,
        /// Context to use. Defaults to the current context.
        context: Option<String>,
    },
}

/// Options for connecting to the API server.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ClientOptions {
    /// Source of the address and credentials.
    pub place: ConfigSource,
    /// User to impersonate.
    pub user: Option<String>,
    /// Groups to impersonate.
    pub groups: Vec<String>,
}

/// Creates a client without sending any request.
///
/// # Errors
/// Fails if the configuration or the credentials cannot be loaded. The error names the source that
/// was tried.
#[allow(clippy::unused_async, reason = "kube starts a task, so this has to run in a runtime")]
pub async fn connect(access: &ClientOptions) -> anyhow::Result<Client> {
    client(config(&access.place)?, access)
}

/// Creates a client from a configuration that is already loaded.
///
/// # Errors
/// Fails if the credentials cannot be read.
pub(crate) fn client(config: Config, access: &ClientOptions) -> anyhow::Result<Client> {
    let server = config.cluster_url.clone();
    let mut config = configure(config, access);
    let plugin = ExecPlugin::take_from(&mut config)?;
    let oidc = config.auth_info.auth_provider.take_if(|it| it.name == "oidc");
    let client = Client::try_from(config)
        .with_context(|| format!("failed to create a client for the API server at {server}"))?;
    let Some(oidc) = oidc else {
        return Ok(match plugin {
            Some(plugin) => plugin.authenticate(client),
            None => client,
        });
    };
    let provider = OidcProvider { settings: oidc.config, files: access.place.files() };
    Ok(provider.authenticate(client))
}

/// Loads the client configuration, including the default namespace, without sending any request.
///
/// # Errors
/// Fails if the configuration cannot be loaded. The error names the source that was tried.
pub(crate) fn config(source: &ConfigSource) -> anyhow::Result<Config> {
    let loaded = load_config(source);
    let config = loaded.with_context(|| {
        format!("failed to load the Kubernetes client configuration from {source}")
    })?;
    Ok(with_default_namespace(config))
}

fn with_default_namespace(mut config: Config) -> Config {
    // As in kubectl, an empty namespace in a context counts as unset.
    if config.default_namespace.is_empty() {
        "default".clone_into(&mut config.default_namespace);
    }
    config
}

/// Loads the configuration of every context in a kubeconfig, which is read only once.
pub(crate) fn context_configs(
    path: Option<&Path>,
) -> anyhow::Result<Vec<(String, anyhow::Result<Config>)>> {
    let file = read_kubeconfig(path).context("failed to read the kubeconfig")?;
    let configs = file.contexts.iter().map(|context| {
        let config = kubeconfig::resolve(file.clone(), Some(&context.name));
        (context.name.clone(), config.map(with_default_namespace))
    });
    Ok(configs.collect())
}

fn load_config(source: &ConfigSource) -> anyhow::Result<Config> {
    let ConfigSource::Kubeconfig { path, context } = source else {
        let mut config = Config::incluster()?;
        config.proxy_url = proxy::from_env(&config.cluster_url)?;
        return Ok(config);
    };
    kubeconfig::resolve(read_kubeconfig(path.as_deref())?, context.as_deref())
}

fn read_kubeconfig(path: Option<&Path>) -> anyhow::Result<Kubeconfig> {
    let read = path.map_or_else(Kubeconfig::read, Kubeconfig::read_from);
    // This error of kube has its cause in its own text too, so the chain would say it twice.
    if let Err(KubeconfigError::ReadConfig(cause, file)) = &read {
        let file = file.display();
        if cause.kind() == std::io::ErrorKind::NotFound {
            anyhow::bail!(
                "{file} does not exist; to try firebreak without a cluster, run `firebreak demo`"
            );
        }
        anyhow::bail!("failed to read {file}: {cause}");
    }
    Ok(read?)
}

impl ConfigSource {
    /// Returns the kubeconfig files that the configuration is read from.
    fn files(&self) -> Vec<PathBuf> {
        let listed = std::env::var_os("KUBECONFIG").filter(|it| !it.is_empty());
        match (self, listed) {
            (Self::InCluster, _) => Vec::new(),
            (Self::Kubeconfig { path: Some(path), .. }, _) => vec![path.clone()],
            (_, Some(listed)) => std::env::split_paths(&listed).collect(),
            (_, None) => std::env::home_dir().iter().map(|it| it.join(".kube/config")).collect(),
        }
    }
}

/// Sets the user agent, timeouts and impersonation. Retries are left to the caller.
fn configure(mut config: Config, access: &ClientOptions) -> Config {
    const AGENT: HeaderValue =
        HeaderValue::from_static(concat!("firebreak/", env!("CARGO_PKG_VERSION")));
    config.headers.push((USER_AGENT, AGENT));
    config.connect_timeout = Some(CONNECT_TIMEOUT);
    config.write_timeout = Some(WRITE_TIMEOUT);
    config.read_timeout = Some(READ_TIMEOUT);
    // Idle time before a request must not count against its read timeout.
    config.reset_reader_on_write = true;
    config.default_retry = false;
    if access.user.is_some() {
        config.auth_info.impersonate.clone_from(&access.user);
        config.auth_info.impersonate_uid = None;
        config.auth_info.impersonate_groups = None;
        config.auth_info.impersonate_user_extra = None;
    }
    if !access.groups.is_empty() {
        config.auth_info.impersonate_groups = Some(access.groups.clone());
    }
    config
}

impl fmt::Display for ConfigSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Kubeconfig { path, context } = self else {
            return f.write_str(
                "KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT and the ServiceAccount token \
                 (available only in a pod)",
            );
        };
        match path {
            Some(path) => write!(f, "kubeconfig \"{}\", ", path.display())?,
            None => f.write_str("the default kubeconfig (KUBECONFIG or ~/.kube/config), ")?,
        }
        match context {
            Some(name) => write!(f, "context {name:?}"),
            None => f.write_str("current context"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn access(path: &str, context: Option<&str>) -> ClientOptions {
        let source = ConfigSource::Kubeconfig {
            path: Some(path.into()),
            context: context.map(str::to_owned),
        };
        ClientOptions { place: source, ..ClientOptions::default() }
    }

    #[tokio::test]
    async fn error_names_the_kubeconfig_and_context() {
        let error = connect(&access("no/such/file", Some("staging"))).await;
        let text = format!("{:#}", error.map(drop).unwrap_err());
        let start = "failed to load the Kubernetes client configuration from kubeconfig \"no/such/file\", \
         context \"staging\": ";
        assert!(text.starts_with(start), "{text}");
    }

    #[test]
    fn client_sets_user_agent_impersonation_and_timeouts() {
        let access = ClientOptions {
            user: Some("jane".to_owned()),
            groups: vec!["dba".to_owned()],
            ..ClientOptions::default()
        };
        let config = configure(Config::new(http::Uri::from_static("http://localhost")), &access);
        assert!(config.headers[0].1.to_str().unwrap().starts_with("firebreak/"));
        assert_eq!(config.auth_info.impersonate.as_deref(), Some("jane"));
        assert_eq!(config.auth_info.impersonate_groups, Some(access.groups));
        assert!(!config.default_retry);
        assert_eq!(config.read_timeout, Some(READ_TIMEOUT));
        assert!(config.reset_reader_on_write);
    }
}

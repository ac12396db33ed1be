//! Builds the Kubernetes client: API server address, credentials and impersonation.

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use http::HeaderValue;
use http::header::USER_AGENT;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};

/// Timeout for establishing a connection.
const CONNECT: Duration = Duration::from_secs(10);
/// Timeout for writing a request.
const WRITE: Duration = Duration::from_secs(30);
/// Read timeout. An idle watch receives a bookmark every minute. Without a timeout, a task would
/// block forever on a connection whose peer is gone.
const READ: Duration = Duration::from_mins(5);

/// Source of the client configuration.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Place {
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
pub struct Access {
    /// Source of the address and credentials.
    pub place: Place,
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
pub async fn connect(access: &Access) -> anyhow::Result<Client> {
    client(config(&access.place).await?, access)
}

/// Creates a client from a configuration that is already loaded.
///
/// # Errors
/// Fails if the credentials cannot be read.
pub fn client(config: Config, access: &Access) -> anyhow::Result<Client> {
    let server = config.cluster_url.clone();
    Client::try_from(shaped(config, access))
        .with_context(|| format!("failed to create a client for the API server at {server}"))
}

/// Loads the client configuration, including the default namespace, without sending any request.
///
/// # Errors
/// Fails if the configuration cannot be loaded. The error names the source that was tried.
pub async fn config(place: &Place) -> anyhow::Result<Config> {
    let found = found(place).await;
    let mut config = found.with_context(|| {
        format!("failed to load the Kubernetes client configuration from {place}")
    })?;
    // As in kubectl, an empty namespace in a context counts as unset.
    if config.default_namespace.is_empty() {
        "default".clone_into(&mut config.default_namespace);
    }
    Ok(config)
}

async fn found(place: &Place) -> anyhow::Result<Config> {
    let Place::Kubeconfig { path, context } = place else {
        return Ok(Config::incluster()?);
    };
    let options = KubeConfigOptions {
        context: context.clone(),
        ..KubeConfigOptions::default()
    };
    Ok(match path {
        Some(path) => {
            Config::from_custom_kubeconfig(Kubeconfig::read_from(path)?, &options).await?
        }
        None => Config::from_kubeconfig(&options).await?,
    })
}

/// Sets the user agent, timeouts and impersonation. Retries are left to the caller.
fn shaped(mut config: Config, access: &Access) -> Config {
    const AGENT: HeaderValue =
        HeaderValue::from_static(concat!("firebreak/", env!("CARGO_PKG_VERSION")));
    config.headers.push((USER_AGENT, AGENT));
    config.connect_timeout = Some(CONNECT);
    config.write_timeout = Some(WRITE);
    config.read_timeout = Some(READ);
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

impl fmt::Display for Place {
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

    fn access(path: &str, context: Option<&str>) -> Access {
        let place = Place::Kubeconfig {
            path: Some(path.into()),
            context: context.map(str::to_owned),
        };
        Access {
            place,
            ..Access::default()
        }
    }

    #[tokio::test]
    async fn an_error_says_what_was_tried() {
        let error = connect(&access("no/such/file", Some("staging"))).await;
        let text = format!("{:#}", error.map(drop).unwrap_err());
        let start = "failed to load the Kubernetes client configuration from kubeconfig \"no/such/file\", \
         context \"staging\": ";
        assert!(text.starts_with(start), "{text}");
    }

    #[test]
    fn a_client_says_who_it_is_and_asks_as_whom_it_is_told() {
        let access = Access {
            user: Some("jane".to_owned()),
            groups: vec!["dba".to_owned()],
            ..Access::default()
        };
        let config = shaped(
            Config::new(http::Uri::from_static("http://localhost")),
            &access,
        );
        assert!(
            config.headers[0]
                .1
                .to_str()
                .unwrap()
                .starts_with("firebreak/")
        );
        assert_eq!(config.auth_info.impersonate.as_deref(), Some("jane"));
        assert_eq!(config.auth_info.impersonate_groups, Some(access.groups));
        assert!(!config.default_retry);
        assert_eq!(config.read_timeout, Some(READ));
        assert!(config.reset_reader_on_write);
    }
}

//! Converts a kubeconfig context to a client configuration. kube's own conversion cannot be used,
//! because it applies its own rules for [proxies](super::proxy).

use std::fs;

use anyhow::{Context as _, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use kube::Config;
use kube::config::{Kubeconfig, KubeconfigError};

use super::proxy;

/// Returns the configuration of the context `name`, or of the current context.
pub(super) fn resolve(file: Kubeconfig, name: Option<&str>) -> anyhow::Result<Config> {
    let name = name.or(file.current_context.as_deref());
    let name = name.ok_or(KubeconfigError::CurrentContextNotSet)?;
    let context = file.contexts.into_iter().find(|it| it.name == name);
    let context = context.and_then(|it| it.context);
    let context = context.ok_or_else(|| KubeconfigError::LoadContext(name.to_owned()))?;
    let mut clusters = file.clusters.into_iter();
    let cluster = clusters.find(|it| it.name == context.cluster);
    let cluster = cluster.and_then(|it| it.cluster);
    let cluster = cluster.ok_or(KubeconfigError::LoadClusterOfContext(context.cluster))?;
    let mut users = file.auth_infos.into_iter();
    let user = users.find(|it| Some(&it.name) == context.user.as_ref());

    let server = cluster.server.as_deref();
    let server = server.ok_or(KubeconfigError::MissingClusterUrl)?.parse();
    let mut config = Config::new(server.map_err(KubeconfigError::ParseClusterUrl)?);
    config.default_namespace = context.namespace.unwrap_or_default();
    config.auth_info = user.and_then(|it| it.auth_info).unwrap_or_default();
    if let Some(exec) = &mut config.auth_info.exec
        && exec.provide_cluster_info
    {
        exec.cluster = Some((&cluster).try_into()?);
    }
    config.root_cert = ca_certificates(
        cluster.certificate_authority_data.as_deref(),
        cluster.certificate_authority.as_deref(),
    )
    .context("failed to load certificate-authority")?;
    config.proxy_url = match cluster.proxy_url.filter(|it| !it.is_empty()) {
        Some(url) => Some(proxy::parse(&url, "proxy-url")?),
        None => proxy::from_env(&config.cluster_url)?,
    };
    config.accept_invalid_certs = cluster.insecure_skip_tls_verify.unwrap_or_default();
    config.disable_compression = cluster.disable_compression.unwrap_or_default();
    config.tls_server_name = cluster.tls_server_name;
    Ok(config)
}

/// Reads a PEM bundle from base64 `data`, or else from a file, and returns its certificates in DER.
pub(super) fn ca_certificates(
    data: Option<&str>,
    path: Option<&str>,
) -> anyhow::Result<Option<Vec<Vec<u8>>>> {
    let bundle = match [data, path].map(|it| it.filter(|it| !it.is_empty())) {
        [Some(data), _] => STANDARD.decode(data.replace(['\r', '\n'], ""))?,
        [None, Some(path)] => fs::read(path).with_context(|| path.to_owned())?,
        [None, None] => return Ok(None),
    };
    let blocks = pem::parse_many(bundle)?.into_iter();
    let certificates = blocks.filter(|it| it.tag() == "CERTIFICATE");
    let certificates: Vec<_> = certificates.map(pem::Pem::into_contents).collect();
    ensure!(!certificates.is_empty(), "expected a PEM certificate");
    Ok(Some(certificates))
}

//! Selects the proxy for a server from environment variables, by the rules of kubectl. kube's own
//! rules differ: it rejects a trailing comma, and does not match subdomains.

use std::net::IpAddr;

use anyhow::Context as _;
use http::Uri;
use ipnet::IpNet;

/// Returns the proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` select for `server`.
pub(crate) fn from_env(server: &Uri) -> anyhow::Result<Option<Uri>> {
    select(server, |name| std::env::var(name).ok())
}

fn select(server: &Uri, env: impl Fn(&str) -> Option<String>) -> anyhow::Result<Option<Uri>> {
    let variable = |name: &str| {
        let names = [name.to_owned(), name.to_lowercase()];
        names.iter().filter_map(|it| env(it)).find(|it| !it.is_empty())
    };
    let (name, default_port) = match server.scheme_str() {
        Some("http") => ("HTTP_PROXY", 80),
        _ => ("HTTPS_PROXY", 443),
    };
    let host = server.host().unwrap_or_default().to_lowercase();
    let host = host.trim_matches(['[', ']']);
    let port = server.port_u16().unwrap_or(default_port);
    let is_local = host == "localhost" || host.parse().is_ok_and(|it: IpAddr| it.is_loopback());
    let no_proxy = variable("NO_PROXY").unwrap_or_default().to_lowercase();
    if is_local || no_proxy.split(',').any(|it| matches(it.trim(), host, port)) {
        return Ok(None);
    }
    variable(name).map(|it| parse(&it, name)).transpose()
}

/// Parses the URL of a proxy. The scheme defaults to `http`. The error names `source` instead of the
/// URL, which may contain a password.
pub(super) fn parse(url: &str, source: &str) -> anyhow::Result<Uri> {
    let scheme = if url.contains("://") { "" } else { "http://" };
    let uri = format!("{scheme}{url}").parse::<Uri>().ok();
    uri.filter(|it| matches!(it.scheme_str(), Some("http" | "https" | "socks5" | "socks5h")))
        .with_context(|| format!("invalid {source}, expected an http, https or socks5 URL"))
}

/// Whether an entry of `NO_PROXY` matches a server.
fn matches(entry: &str, host: &str, port: u16) -> bool {
    let address = host.parse::<IpAddr>().ok();
    if let Ok(network) = entry.parse::<IpNet>() {
        return address.is_some_and(|it| network.contains(&it));
    }
    let name = match entry.rsplit_once(':') {
        Some((name, only)) if entry.parse::<IpAddr>().is_err() => {
            if only.parse() != Ok(port) {
                return false;
            }
            name.trim_matches(['[', ']'])
        }
        _ => entry,
    };
    let domain = name.trim_start_matches('*').trim_start_matches('.');
    let is_subdomain = || host.strip_suffix(domain).is_some_and(|it| it.ends_with('.'));
    entry == "*"
        || match address {
            Some(address) => name.parse() == Ok(address),
            None => !domain.is_empty() && (host == name || is_subdomain()),
        }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proxy(server: &str, variables: &[(&str, &str)]) -> anyhow::Result<Option<String>> {
        let env = |name: &str| Some(variables.iter().find(|it| it.0 == name)?.1.to_owned());
        Ok(select(&server.parse().unwrap(), env)?.map(|it| it.to_string()))
    }

    #[test]
    fn no_proxy_matches_as_in_kubectl() {
        for (no_proxy, server, is_direct) in [
            ("", "api.example.com", false),
            ("", "localhost:6443", true),
            ("", "127.0.0.2", true),
            ("", "[::1]:6443", true),
            ("a, *", "10.0.0.1", true),
            ("example.com", "API.example.com", true),
            ("Example.com,", "example.com", true),
            ("example.com,", "badexample.com", false),
            (".example.com", "example.com", false),
            ("*.example.com", "a.b.example.com", true),
            ("example.com:443", "example.com", true),
            ("example.com:443", "example.com:6443", false),
            ("<local>, 10.0.0.0/8", "10.96.0.1", true),
            ("10.0.0.0/8", "11.0.0.1", false),
            ("10.0.0.1:6443", "10.0.0.1:6443", true),
            ("0.1", "10.0.0.1", false),
            ("fd00::1", "[fd00::1]", true),
            ("[fd00::1]:443", "[fd00::1]", true),
        ] {
            let variables = [("HTTPS_PROXY", "http://proxy"), ("no_proxy", no_proxy)];
            let found = proxy(&format!("https://{server}"), &variables).unwrap();
            assert_eq!(found.is_none(), is_direct, "{no_proxy:?} {server}");
        }
    }

    #[test]
    fn scheme_of_the_server_selects_the_variable() {
        let variables = [("HTTPS_PROXY", ""), ("https_proxy", "proxy:3128")];
        let found = proxy("https://api", &variables).unwrap();
        assert_eq!(found.as_deref(), Some("http://proxy:3128/"));
        assert_eq!(proxy("http://api", &variables).unwrap(), None);
    }

    #[test]
    fn invalid_proxy_is_reported_without_its_password() {
        let error = proxy("https://api", &[("HTTPS_PROXY", "ftp://me:secret@proxy")]);
        let expected = "invalid HTTPS_PROXY, expected an http, https or socks5 URL";
        assert_eq!(format!("{:#}", error.unwrap_err()), expected);
    }
}

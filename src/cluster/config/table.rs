//! Table of settings. Flags, environment variables, the configuration file, the documentation and
//! the help text are all derived from it.

/// Type of a setting's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SettingType {
    /// An IP address and a port.
    Address,
    /// A string.
    Text,
    /// The path of a file or directory.
    Path,
    /// An HTTP or HTTPS URL.
    Url,
    /// A list of strings: a YAML sequence in the file, comma-separated elsewhere.
    Texts,
    /// A duration in Go syntax.
    Span,
    /// A duration of at least this many seconds.
    AtLeast(u64),
    /// A size in bytes.
    Bytes,
    /// One of the listed values.
    Word(&'static [&'static str]),
}

/// Definition of one setting.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    /// Key in the configuration file. Dots separate nested sections.
    pub key: &'static str,
    /// Type of the value.
    pub accepts: SettingType,
    /// Default value, comma-separated for lists. Empty means no default.
    pub default: &'static str,
    /// Help text, ending with a period.
    pub says: &'static str,
}

impl Setting {
    /// Returns the flag name, without the leading dashes.
    #[must_use]
    pub fn flag(&self) -> String {
        self.join_words('-')
    }

    /// Returns the name of the environment variable.
    #[must_use]
    pub fn env_var(&self) -> String {
        format!("FIREBREAK_{}", self.join_words('_').to_uppercase())
    }

    /// Returns the key in lower case, with its words joined by `separator`.
    fn join_words(&self, separator: char) -> String {
        let mut joined = String::new();
        for letter in self.key.chars() {
            match letter {
                '.' => joined.push(separator),
                'A'..='Z' => joined.extend([separator, letter.to_ascii_lowercase()]),
                _ => joined.push(letter),
            }
        }
        joined
    }
}

impl SettingType {
    /// Describes the accepted values, for errors and documentation.
    #[must_use]
    pub fn describe(self) -> String {
        const DURATION_DESCRIPTION: &str = "a duration, such as 20s or 2m";
        match self {
            Self::Address => "an address and a port, such as 0.0.0.0:9443".to_owned(),
            Self::Text => "a string".to_owned(),
            Self::Path => "a file path".to_owned(),
            Self::Url => "a URL, such as http://collector:4318".to_owned(),
            Self::Texts => "a list of strings".to_owned(),
            Self::Span => DURATION_DESCRIPTION.to_owned(),
            Self::AtLeast(seconds) => format!("{DURATION_DESCRIPTION}; {seconds}s or more"),
            Self::Bytes => "a size in Mi or Gi, such as 256Mi".to_owned(),
            Self::Word(choices) => choices.join(" or "),
        }
    }
}

const fn setting(
    key: &'static str,
    accepts: SettingType,
    default: &'static str,
    help: &'static str,
) -> Setting {
    Setting { key, accepts, default, says: help }
}

/// Minimum of `staleness`, in seconds. Watches cannot be kept fresher than this.
const MIN_STALENESS_SECONDS: u64 = 10;

/// Standard environment variables, by setting key. The `FIREBREAK_*` variables take precedence.
pub(super) const STANDARD_ENV_VARS: &[(&str, &str)] =
    &[("traces.endpoint", "OTEL_EXPORTER_OTLP_ENDPOINT")];

/// All settings, in display order.
pub const SETTINGS: &[Setting] = &[
    setting(
        "listen",
        SettingType::Address,
        "0.0.0.0:9443",
        "Listen address of the admission webhooks (HTTPS).",
    ),
    setting(
        "ops",
        SettingType::Address,
        "0.0.0.0:9080",
        "Listen address of the health and metrics endpoints (plain HTTP).",
    ),
    setting(
        "namespace",
        SettingType::Text,
        "firebreak",
        "Namespace that firebreak runs in. It holds the certificate Secret and the leader Lease.",
    ),
    setting(
        "kubeconfig",
        SettingType::Path,
        "",
        "Path of the kubeconfig used to connect to the API server. If unset, the pod's ServiceAccount is used.",
    ),
    setting(
        "context",
        SettingType::Text,
        "",
        "Kubeconfig context to use. If unset, the current context is used.",
    ),
    setting(
        "certificates.mode",
        SettingType::Word(&["SelfSigned", "Files"]),
        "SelfSigned",
        "Source of the serving certificate: `SelfSigned` issues and renews it automatically, and `Files` loads one that is managed externally, for example by cert-manager.",
    ),
    setting(
        "certificates.secret",
        SettingType::Text,
        "firebreak-tls",
        "Name of the Secret that stores the CA and the serving certificate, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.service",
        SettingType::Text,
        "firebreak",
        "Name of the Service through which the API server calls the webhooks, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.webhooks",
        SettingType::Texts,
        "firebreak",
        "Names of the validating and mutating webhook configurations whose `caBundle` is kept up to date, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.certificate",
        SettingType::Path,
        "",
        "Path of the PEM certificate chain, in mode `Files`. Reloaded on change.",
    ),
    setting(
        "certificates.key",
        SettingType::Path,
        "",
        "Path of the PEM private key, in mode `Files`. Reloaded on change.",
    ),
    setting(
        "clientCaFile",
        SettingType::Path,
        "",
        "Path of a PEM CA bundle. If set, clients must present a certificate signed by one of these CAs. If unset, the webhooks refuse ordinary pods by their addresses.",
    ),
    setting(
        "clientNames",
        SettingType::Texts,
        "",
        "Accepted client names: the client certificate must have one as its common name or as a DNS name. Requires a client CA. If unset, any name is accepted.",
    ),
    setting(
        "clientNamespaces",
        SettingType::Texts,
        "",
        "Namespaces besides kube-system whose pods may connect to both ports, for an API server or its proxy that runs as a pod. `*` admits every pod.",
    ),
    setting(
        "staleness",
        SettingType::AtLeast(MIN_STALENESS_SECONDS),
        "2m",
        "Maximum staleness of the watch cache. Beyond it, all chaos is denied.",
    ),
    setting(
        "audit",
        SettingType::Span,
        "10m",
        "Interval at which existing objects are audited, even if no policy has changed. 0s disables audits and deletes their reports.",
    ),
    setting(
        "history.denials",
        SettingType::Span,
        "30d",
        "Time for which denials are kept in the history. 0s stops storing them.",
    ),
    setting(
        "history.runs",
        SettingType::Span,
        "400d",
        "Time for which the summaries of finished runs, and the records of deletions, are kept in the history.",
    ),
    setting(
        "drain.delay",
        SettingType::Span,
        "5s",
        "Time during which new connections are still accepted after a shutdown signal.",
    ),
    setting(
        "drain.timeout",
        SettingType::Span,
        "20s",
        "Time to wait for in-flight requests after the drain delay.",
    ),
    setting(
        "log.level",
        SettingType::Word(&["error", "warn", "info", "debug", "trace"]),
        "info",
        "Minimum log level.",
    ),
    setting("log.format", SettingType::Word(&["Json", "Text"]), "Json", "Log output format."),
    setting(
        "traces.endpoint",
        SettingType::Url,
        "",
        "URL of the collector that receives spans, as OTLP over HTTP. If unset, tracing is disabled. Also read from OTEL_EXPORTER_OTLP_ENDPOINT.",
    ),
    setting(
        "accounts.tools",
        SettingType::Texts,
        "",
        "Full usernames of chaos tool controllers, in addition to the built-in ones.",
    ),
    setting(
        "accounts.operators",
        SettingType::Texts,
        "",
        "ServiceAccount names of database operators, in addition to the built-in ones.",
    ),
    setting(
        "record",
        SettingType::Path,
        "",
        "Directory in which to record admission reviews for `firebreak replay`. If unset, recording is disabled.",
    ),
    setting(
        "recordSize",
        SettingType::Bytes,
        "256Mi",
        "Maximum total size of the recording files. The oldest are deleted first.",
    ),
    setting(
        "recordNames",
        SettingType::Word(&["Plain", "Hashed"]),
        "Plain",
        "Whether recordings keep names unchanged (`Plain`) or pseudonymize them (`Hashed`) so that the files can be shared.",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_maps_to_flag_and_env_var() {
        let find = |key: &str| SETTINGS.iter().find(|it| it.key == key).unwrap();
        assert_eq!(find("clientCaFile").flag(), "client-ca-file");
        assert_eq!(find("certificates.mode").flag(), "certificates-mode");
        let variable = find("certificates.mode").env_var();
        assert_eq!(variable, "FIREBREAK_CERTIFICATES_MODE");
    }

    #[test]
    fn env_vars_do_not_collide_with_service_env_vars() {
        let services = ["FIREBREAK_SERVICE_HOST", "FIREBREAK_SERVICE_PORT", "FIREBREAK_PORT"];
        for setting in SETTINGS {
            let variable = setting.env_var();
            assert!(!services.iter().any(|name| variable.starts_with(name)));
        }
    }

    #[test]
    fn every_setting_has_help() {
        for setting in SETTINGS {
            assert!(setting.says.ends_with('.'), "{}", setting.key);
        }
    }
}

//! Table of settings. Flags, environment variables, the configuration file, the documentation and
//! the help text are all derived from it.

/// Type of a setting's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Accepts {
    /// An IP address and a port.
    Address,
    /// A string.
    Text,
    /// A file path.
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
    pub accepts: Accepts,
    /// Default value, comma-separated for lists. Empty means no default.
    pub default: &'static str,
    /// Help text, ending with a period.
    pub says: &'static str,
}

impl Setting {
    /// Returns the flag name, without the leading dashes.
    #[must_use]
    pub fn flag(&self) -> String {
        self.spelled('-')
    }

    /// Returns the name of the environment variable.
    #[must_use]
    pub fn variable(&self) -> String {
        format!("FIREBREAK_{}", self.spelled('_').to_uppercase())
    }

    /// Returns this setting under each key that is accepted for it, deprecated keys first.
    pub fn spellings(&self) -> impl Iterator<Item = Self> {
        let aliases = ALIASES.iter().filter(|(key, _)| *key == self.key);
        let aliases = aliases.map(|(_, key)| Self { key, ..*self });
        aliases.chain([*self])
    }

    /// Returns the key in lower case, with its words joined by `separator`.
    fn spelled(&self, between: char) -> String {
        let mut spelled = String::new();
        for letter in self.key.chars() {
            match letter {
                '.' => spelled.push(between),
                'A'..='Z' => spelled.extend([between, letter.to_ascii_lowercase()]),
                _ => spelled.push(letter),
            }
        }
        spelled
    }
}

impl Accepts {
    /// Describes the accepted values, for errors and documentation.
    #[must_use]
    pub fn words(self) -> String {
        const SPAN: &str = "a duration, such as 20s or 2m";
        match self {
            Self::Address => "an address and a port, such as 0.0.0.0:9443".to_owned(),
            Self::Text => "a string".to_owned(),
            Self::Path => "a file path".to_owned(),
            Self::Url => "a URL, such as http://collector:4318".to_owned(),
            Self::Texts => "a list of strings".to_owned(),
            Self::Span => SPAN.to_owned(),
            Self::AtLeast(seconds) => format!("{SPAN}; {seconds}s or more"),
            Self::Bytes => "a size in Mi or Gi, such as 256Mi".to_owned(),
            Self::Word(words) => words.join(" or "),
        }
    }
}

const fn setting(
    key: &'static str,
    accepts: Accepts,
    default: &'static str,
    says: &'static str,
) -> Setting {
    Setting {
        key,
        accepts,
        default,
        says,
    }
}

/// Minimum of `staleness`, in seconds. Watches cannot be kept fresher than this.
const SHORTEST_STALENESS: u64 = 10;

/// Standard environment variables, by setting key. The `FIREBREAK_*` variables take precedence.
pub(super) const STANDARD: &[(&str, &str)] = &[("traces.endpoint", "OTEL_EXPORTER_OTLP_ENDPOINT")];

/// Deprecated keys that are still accepted, by setting key.
const ALIASES: &[(&str, &str)] = &[("clientCaFile", "clientAuthority")];

/// All settings, in display order.
pub const SETTINGS: &[Setting] = &[
    setting(
        "listen",
        Accepts::Address,
        "0.0.0.0:9443",
        "Listen address of the admission webhooks (HTTPS).",
    ),
    setting(
        "ops",
        Accepts::Address,
        "0.0.0.0:9080",
        "Listen address of the health and metrics endpoints (plain HTTP).",
    ),
    setting(
        "namespace",
        Accepts::Text,
        "firebreak",
        "Namespace that firebreak runs in. It holds the certificate Secret and the leader Lease.",
    ),
    setting(
        "kubeconfig",
        Accepts::Path,
        "",
        "Path of the kubeconfig used to connect to the API server. If unset, the pod's ServiceAccount is used.",
    ),
    setting(
        "context",
        Accepts::Text,
        "",
        "Kubeconfig context to use. If unset, the current context is used.",
    ),
    setting(
        "certificates.mode",
        Accepts::Word(&["SelfSigned", "Files"]),
        "SelfSigned",
        "Source of the serving certificate: `SelfSigned` issues and renews it automatically, and `Files` loads one that is managed externally, for example by cert-manager.",
    ),
    setting(
        "certificates.secret",
        Accepts::Text,
        "firebreak-tls",
        "Name of the Secret that stores the CA and the serving certificate, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.service",
        Accepts::Text,
        "firebreak",
        "Name of the Service through which the API server calls the webhooks, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.webhooks",
        Accepts::Texts,
        "firebreak",
        "Names of the validating and mutating webhook configurations whose `caBundle` is kept up to date, in mode `SelfSigned`.",
    ),
    setting(
        "certificates.certificate",
        Accepts::Path,
        "",
        "Path of the PEM certificate chain, in mode `Files`. Reloaded on change.",
    ),
    setting(
        "certificates.key",
        Accepts::Path,
        "",
        "Path of the PEM private key, in mode `Files`. Reloaded on change.",
    ),
    setting(
        "clientCaFile",
        Accepts::Path,
        "",
        "Path of a PEM CA bundle. If set, clients must present a certificate signed by one of these CAs. If unset, clients are not authenticated.",
    ),
    setting(
        "clientNames",
        Accepts::Texts,
        "",
        "Accepted client names: the client certificate must have one as its common name or as a DNS name. Requires a client CA. If unset, any name is accepted.",
    ),
    setting(
        "staleness",
        Accepts::AtLeast(SHORTEST_STALENESS),
        "2m",
        "Maximum staleness of the watch cache. Beyond it, all chaos is denied.",
    ),
    setting(
        "audit",
        Accepts::Span,
        "10m",
        "Interval at which existing objects are audited, even if no policy has changed. 0s disables audits and deletes their reports.",
    ),
    setting(
        "drain.delay",
        Accepts::Span,
        "5s",
        "Time during which new connections are still accepted after a shutdown signal.",
    ),
    setting(
        "drain.timeout",
        Accepts::Span,
        "20s",
        "Time to wait for in-flight requests after the drain delay.",
    ),
    setting(
        "log.level",
        Accepts::Word(&["error", "warn", "info", "debug", "trace"]),
        "info",
        "Minimum log level.",
    ),
    setting(
        "log.format",
        Accepts::Word(&["Json", "Text"]),
        "Json",
        "Log output format.",
    ),
    setting(
        "traces.endpoint",
        Accepts::Url,
        "",
        "URL of the collector that receives spans, as OTLP over HTTP. If unset, tracing is disabled. Also read from OTEL_EXPORTER_OTLP_ENDPOINT.",
    ),
    setting(
        "accounts.tools",
        Accepts::Texts,
        "",
        "Full usernames of chaos tool controllers, in addition to the built-in ones.",
    ),
    setting(
        "accounts.operators",
        Accepts::Texts,
        "",
        "ServiceAccount names of database operators, in addition to the built-in ones.",
    ),
    setting(
        "record",
        Accepts::Path,
        "",
        "Directory in which to record admission reviews for `firebreak replay`. If unset, recording is disabled.",
    ),
    setting(
        "recordSize",
        Accepts::Bytes,
        "256Mi",
        "Maximum total size of the recording files. The oldest are deleted first.",
    ),
    setting(
        "recordNames",
        Accepts::Word(&["Plain", "Hashed"]),
        "Plain",
        "Whether recordings keep names unchanged (`Plain`) or pseudonymize them (`Hashed`) so that the files can be shared.",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_spelled_as_a_flag_and_as_a_variable() {
        let named = |key: &str| SETTINGS.iter().find(|it| it.key == key).unwrap();
        assert_eq!(named("clientCaFile").flag(), "client-ca-file");
        assert_eq!(named("certificates.mode").flag(), "certificates-mode");
        let variable = named("certificates.mode").variable();
        assert_eq!(variable, "FIREBREAK_CERTIFICATES_MODE");
    }

    #[test]
    fn no_variable_is_one_that_kubernetes_sets_for_a_service() {
        let services = [
            "FIREBREAK_SERVICE_HOST",
            "FIREBREAK_SERVICE_PORT",
            "FIREBREAK_PORT",
        ];
        for setting in SETTINGS {
            let variable = setting.variable();
            assert!(!services.iter().any(|name| variable.starts_with(name)));
        }
    }

    #[test]
    fn every_setting_says_what_it_means() {
        for setting in SETTINGS {
            assert!(setting.says.ends_with('.'), "{}", setting.key);
        }
    }
}

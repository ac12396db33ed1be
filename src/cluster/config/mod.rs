//! Configuration of `firebreak serve`.

#![allow(clippy::disallowed_methods, reason = "the shell does I/O and reads the clock")]

mod sources;
mod table;

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use crate::chaos::Accounts;
pub use sources::ConfigSources;
use sources::RawSettings;
pub use table::{SETTINGS, Setting, SettingType};

/// Validated configuration of `firebreak serve`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Config {
    /// Listen address of the webhooks.
    pub listen: SocketAddr,
    /// Listen address of the health and metrics endpoints.
    pub ops: SocketAddr,
    /// Namespace that firebreak runs in.
    pub namespace: String,
    /// Path of the kubeconfig. `None` uses the pod's ServiceAccount.
    pub(crate) kubeconfig: Option<PathBuf>,
    /// Kubeconfig context. `None` uses the current context.
    pub(crate) context: Option<String>,
    /// Source of the serving certificate.
    pub certificates: CertificateSource,
    /// Path of the CA bundle that verifies client certificates. `None` disables client
    /// authentication.
    pub client_ca_file: Option<PathBuf>,
    /// Names accepted in client certificates. Empty accepts any name.
    pub(crate) client_names: Vec<String>,
    /// Namespaces other than `kube-system` whose pods may connect to both ports. `*` is every namespace.
    pub(crate) client_namespaces: Vec<String>,
    /// Maximum staleness of the watch cache.
    pub staleness: Duration,
    /// Interval between audits of existing objects. Zero disables audits.
    pub(crate) audit: Duration,
    /// Graceful shutdown settings.
    pub drain: DrainConfig,
    /// Logging settings.
    pub log: LogConfig,
    /// URL of the OTLP collector, if tracing is enabled.
    pub traces: Option<String>,
    /// Accounts of chaos tools and database operators, in addition to the built-in ones.
    pub accounts: Accounts,
    /// Settings for recording admission reviews, if enabled.
    pub(crate) record: Option<RecordingConfig>,
    /// Retention of the history.
    pub(crate) history: HistoryConfig,
}

/// Time for which the history is retained.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct HistoryConfig {
    /// Retention of denials. Zero disables their history.
    pub(crate) denials: Duration,
    /// Retention of the summaries of runs.
    pub(crate) runs: Duration,
}

/// Source of the serving certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CertificateSource {
    /// firebreak issues the certificate from its own CA.
    SelfSigned {
        /// Name of the Secret that stores the CA and the certificate.
        secret: String,
        /// Name of the Service that the certificate is issued for.
        service: String,
        /// Names of the webhook configurations whose `caBundle` receives the CA.
        webhooks: Vec<String>,
    },
    /// The certificate is loaded from files.
    Files {
        /// Path of the certificate chain.
        certificate: PathBuf,
        /// Path of the private key.
        key: PathBuf,
    },
}

/// Graceful shutdown settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DrainConfig {
    /// Time during which new connections are still accepted.
    pub delay: Duration,
    /// Time to wait for in-flight requests after `delay`.
    pub timeout: Duration,
}

/// Logging settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogConfig {
    /// Minimum level.
    pub(crate) level: LogLevel,
    /// Output format.
    pub format: LogFormat,
}

/// Settings for recording admission reviews.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordingConfig {
    /// Output directory.
    pub folder: PathBuf,
    /// Maximum total size of the files, in bytes.
    pub most: u64,
    /// Whether names are pseudonymized.
    pub hashed: bool,
}

/// Minimum log level.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum LogLevel {
    /// Failures that stop firebreak from working.
    Error,
    /// Problems that an administrator should investigate.
    Warn,
    /// Verdicts and state changes.
    #[default]
    Info,
    /// Connection-level events.
    Debug,
    /// Everything.
    Trace,
}

/// Log output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum LogFormat {
    /// Machine-readable JSON.
    #[default]
    Json,
    /// Human-readable text.
    Text,
}

const LEVELS: &[(&str, LogLevel)] = &[
    ("error", LogLevel::Error),
    ("warn", LogLevel::Warn),
    ("info", LogLevel::Info),
    ("debug", LogLevel::Debug),
    ("trace", LogLevel::Trace),
];

const FORMATS: &[(&str, LogFormat)] = &[("Json", LogFormat::Json), ("Text", LogFormat::Text)];

/// Invalid configuration, with one message for each problem.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", .0.join("\n  "))]
pub struct ConfigError(pub Vec<String>);

impl Config {
    /// Merges and validates the settings from `sources`.
    ///
    /// # Errors
    ///
    /// Fails if a key or a variable is unknown, a value is invalid, or settings contradict each other.
    pub fn read(sources: &ConfigSources<'_>) -> Result<Self, ConfigError> {
        let mut raw = RawSettings::merge(sources);
        let config = Self {
            listen: raw.address("listen"),
            ops: raw.address("ops"),
            namespace: raw.required("namespace"),
            kubeconfig: raw.path("kubeconfig"),
            context: raw.optional("context"),
            certificates: certificates(&mut raw),
            client_ca_file: raw.path("clientCaFile"),
            client_names: raw.strings("clientNames"),
            client_namespaces: raw.strings("clientNamespaces"),
            staleness: raw.duration("staleness"),
            audit: raw.duration("audit"),
            drain: DrainConfig {
                delay: raw.duration("drain.delay"),
                timeout: raw.duration("drain.timeout"),
            },
            log: LogConfig {
                level: raw.choice("log.level", LEVELS),
                format: raw.choice("log.format", FORMATS),
            },
            traces: raw.url("traces.endpoint"),
            accounts: Accounts {
                tools: raw.strings("accounts.tools"),
                operators: raw.strings("accounts.operators"),
            },
            record: recording(&mut raw),
            history: HistoryConfig {
                denials: raw.duration("history.denials"),
                runs: raw.duration("history.runs"),
            },
        };
        check_dependencies(&mut raw);
        if raw.problems.is_empty() { Ok(config) } else { Err(ConfigError(raw.problems)) }
    }
}

fn recording(raw: &mut RawSettings) -> Option<RecordingConfig> {
    let max_bytes = raw.bytes("recordSize");
    let hashed = raw.choice("recordNames", &[("Plain", false), ("Hashed", true)]);
    raw.path("record").map(|directory| RecordingConfig {
        folder: directory,
        most: max_bytes,
        hashed,
    })
}

#[derive(Clone, Copy, Default)]
enum Mode {
    #[default]
    SelfSigned,
    Files,
}

fn certificates(raw: &mut RawSettings) -> CertificateSource {
    let modes = [("SelfSigned", Mode::SelfSigned), ("Files", Mode::Files)];
    match raw.choice("certificates.mode", &modes) {
        Mode::SelfSigned => CertificateSource::SelfSigned {
            secret: raw.required("certificates.secret"),
            service: raw.required("certificates.service"),
            webhooks: raw.strings("certificates.webhooks"),
        },
        Mode::Files => CertificateSource::Files {
            certificate: raw.required("certificates.certificate").into(),
            key: raw.required("certificates.key").into(),
        },
    }
}

/// Dependencies between settings: key, required key, and required value (empty for any). A setting
/// that has no effect without another is probably a mistake.
const DEPENDENCIES: &[(&str, &str, &str)] = &[
    ("certificates.certificate", "certificates.mode", "Files"),
    ("certificates.key", "certificates.mode", "Files"),
    ("clientNames", "clientCaFile", ""),
    ("context", "kubeconfig", ""),
];

fn check_dependencies(raw: &mut RawSettings) {
    for (key, required_key, value) in DEPENDENCIES {
        let text = raw.string(key);
        let actual = raw.string(required_key);
        let satisfied = if value.is_empty() { !actual.is_empty() } else { actual == *value };
        if text.is_empty() || satisfied {
            continue;
        }
        let origin = raw.entries.get(key).map(|entry| entry.origin.to_string());
        raw.problems.push(format!(
            "{}: {key}: {text:?} is set, but {required_key} is {actual:?}, expected {}",
            origin.unwrap_or_default(),
            if value.is_empty() { "a value" } else { value }
        ));
    }
}

/// Renders the effective settings as a configuration file, with the origin of each in a comment.
#[must_use]
pub fn render_effective(sources: &ConfigSources<'_>) -> String {
    let raw = RawSettings::merge(sources);
    // Writing to a `String` cannot fail.
    let mut output = String::new();
    let mut section = "";
    for setting in SETTINGS {
        let (parent, name) = setting.key.rsplit_once('.').unwrap_or(("", setting.key));
        if parent != section && !parent.is_empty() {
            let _ = writeln!(output, "{parent}:");
        }
        section = parent;
        let indent = if parent.is_empty() { "" } else { "  " };
        let Some(entry) = raw.entries.get(setting.key) else {
            continue;
        };
        let value = match setting.accepts {
            SettingType::Texts => serde_json::json!(entry.values).to_string(),
            SettingType::Address
            | SettingType::Text
            | SettingType::Path
            | SettingType::Url
            | SettingType::Span
            | SettingType::AtLeast(_)
            | SettingType::Bytes
            | SettingType::Word(_) => serde_json::json!(entry.values.first()).to_string(),
        };
        let _ = writeln!(output, "{indent}{name}: {value} # {}", entry.origin);
    }
    output
}

//! Configuration of `firebreak serve`.

#![allow(
    clippy::disallowed_methods,
    reason = "the shell does I/O and reads the clock"
)]

mod given;
mod table;

use std::fmt::Write as _;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use crate::fault::Accounts;
use given::Given;
pub use given::Sources;
pub use table::{Accepts, SETTINGS, Setting};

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
    pub kubeconfig: Option<PathBuf>,
    /// Kubeconfig context. `None` uses the current context.
    pub context: Option<String>,
    /// Source of the serving certificate.
    pub certificates: Certificates,
    /// Path of the CA bundle that verifies client certificates. `None` disables client
    /// authentication.
    pub client_authority: Option<PathBuf>,
    /// Names accepted in client certificates. Empty accepts any name.
    pub client_names: Vec<String>,
    /// Maximum staleness of the watch cache.
    pub staleness: Duration,
    /// Interval between audits of existing objects. Zero disables audits.
    pub audit: Duration,
    /// Graceful shutdown settings.
    pub drain: Drain,
    /// Logging settings.
    pub log: Log,
    /// URL of the OTLP collector, if tracing is enabled.
    pub traces: Option<String>,
    /// Accounts of chaos tools and database operators, in addition to the built-in ones.
    pub accounts: Accounts,
    /// Settings for recording admission reviews, if enabled.
    pub record: Option<Recording>,
}

/// Source of the serving certificate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Certificates {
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
pub struct Drain {
    /// Time during which new connections are still accepted.
    pub delay: Duration,
    /// Time to wait for in-flight requests after `delay`.
    pub timeout: Duration,
}

/// Logging settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Log {
    /// Minimum level.
    pub level: Level,
    /// Output format.
    pub format: Format,
}

/// Settings for recording admission reviews.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Recording {
    /// Output directory.
    pub folder: PathBuf,
    /// Maximum total size of the files, in bytes.
    pub most: u64,
    /// Whether names are pseudonymized.
    pub hashed: bool,
}

/// Minimum log level.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Level {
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
pub enum Format {
    /// Machine-readable JSON.
    #[default]
    Json,
    /// Human-readable text.
    Text,
}

const LEVELS: &[(&str, Level)] = &[
    ("error", Level::Error),
    ("warn", Level::Warn),
    ("info", Level::Info),
    ("debug", Level::Debug),
    ("trace", Level::Trace),
];

const FORMATS: &[(&str, Format)] = &[("Json", Format::Json), ("Text", Format::Text)];

/// Invalid configuration, with one message for each problem.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", .0.join("\n  "))]
pub struct Unusable(pub Vec<String>);

impl Config {
    /// Merges and validates the settings from `sources`.
    ///
    /// # Errors
    ///
    /// Fails if a key is unknown, a value is invalid, or settings contradict each other.
    pub fn read(sources: &Sources<'_>) -> Result<Self, Unusable> {
        let mut given = Given::of(sources);
        let config = Self {
            listen: given.address("listen"),
            ops: given.address("ops"),
            namespace: given.name("namespace"),
            kubeconfig: given.path("kubeconfig"),
            context: given.optional("context"),
            certificates: certificates(&mut given),
            client_authority: given.path("clientCaFile"),
            client_names: given.texts("clientNames"),
            staleness: given.span("staleness"),
            audit: given.span("audit"),
            drain: Drain {
                delay: given.span("drain.delay"),
                timeout: given.span("drain.timeout"),
            },
            log: Log {
                level: given.word("log.level", LEVELS),
                format: given.word("log.format", FORMATS),
            },
            traces: given.url("traces.endpoint"),
            accounts: Accounts {
                tools: given.texts("accounts.tools"),
                operators: given.texts("accounts.operators"),
            },
            record: recording(&mut given),
        };
        contradictions(&mut given);
        if given.problems.is_empty() {
            Ok(config)
        } else {
            Err(Unusable(given.problems))
        }
    }
}

fn recording(given: &mut Given) -> Option<Recording> {
    let most = given.bytes("recordSize");
    let hashed = given.word("recordNames", &[("Plain", false), ("Hashed", true)]);
    given.path("record").map(|folder| Recording {
        folder,
        most,
        hashed,
    })
}

#[derive(Clone, Copy, Default)]
enum Mode {
    #[default]
    SelfSigned,
    Files,
}

fn certificates(given: &mut Given) -> Certificates {
    let modes = [("SelfSigned", Mode::SelfSigned), ("Files", Mode::Files)];
    match given.word("certificates.mode", &modes) {
        Mode::SelfSigned => Certificates::SelfSigned {
            secret: given.name("certificates.secret"),
            service: given.name("certificates.service"),
            webhooks: given.texts("certificates.webhooks"),
        },
        Mode::Files => Certificates::Files {
            certificate: given.name("certificates.certificate").into(),
            key: given.name("certificates.key").into(),
        },
    }
}

/// Dependencies between settings: key, required key, and required value (empty for any). A setting
/// that has no effect without another is probably a mistake.
const NEEDS: &[(&str, &str, &str)] = &[
    ("certificates.certificate", "certificates.mode", "Files"),
    ("certificates.key", "certificates.mode", "Files"),
    ("clientNames", "clientCaFile", ""),
    ("context", "kubeconfig", ""),
];

fn contradictions(given: &mut Given) {
    for (key, needed, value) in NEEDS {
        let (text, found) = (given.text(key), given.text(needed));
        let met = if value.is_empty() {
            !found.is_empty()
        } else {
            found == *value
        };
        if text.is_empty() || met {
            continue;
        }
        let origin = given.set.get(key).map(|set| set.origin.to_string());
        given.problems.push(format!(
            "{}: {key}: {text:?} is set, but {needed} is {found:?}, expected {}",
            origin.unwrap_or_default(),
            if value.is_empty() { "a value" } else { value }
        ));
    }
}

/// Renders the effective settings as a configuration file, with the origin of each in a comment.
#[must_use]
pub fn effective(sources: &Sources<'_>) -> String {
    let given = Given::of(sources);
    // Writing to a `String` cannot fail.
    let mut page = String::new();
    let mut section = "";
    for setting in SETTINGS {
        let (within, name) = setting.key.rsplit_once('.').unwrap_or(("", setting.key));
        if within != section && !within.is_empty() {
            let _ = writeln!(page, "{within}:");
        }
        section = within;
        let indent = if within.is_empty() { "" } else { "  " };
        let Some(set) = given.set.get(setting.key) else {
            continue;
        };
        let value = match setting.accepts {
            Accepts::Texts => serde_json::json!(set.texts).to_string(),
            Accepts::Address
            | Accepts::Text
            | Accepts::Path
            | Accepts::Url
            | Accepts::Span
            | Accepts::AtLeast(_)
            | Accepts::Bytes
            | Accepts::Word(_) => serde_json::json!(set.texts.first()).to_string(),
        };
        let _ = writeln!(page, "{indent}{name}: {value} # {}", set.origin);
        for alias in setting.spellings().filter(|it| it.key != setting.key) {
            let _ = writeln!(page, "{}: {value} # deprecated alias of {name}", alias.key);
        }
    }
    page
}

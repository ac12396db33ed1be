//! The embedded examples: a cluster, chaos objects submitted by its users, and the expected
//! verdicts.

use anyhow::{Context as _, ensure};
use include_dir::{Dir, include_dir};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::InputRequest;
use super::manifest::{Manifest, ManifestReader, ManifestSet};
use super::manifest_lookup::{ManifestLookup, database_kind};
use crate::backup::Defaults;
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;

static EXAMPLES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/examples");

/// Time at which the example cluster was recorded.
pub const NOW: &str = "2026-11-21T10:00:00Z";

/// Directory of the example databases.
const DATABASES_DIR: &str = "databases/";

/// Directories that hold no chaos examples: the cluster, the databases and the playground.
const NON_CHAOS_DIRS: [&str; 3] = ["world/", DATABASES_DIR, "playground/"];

/// The built-in BackupDefaults.
const BACKUP_DEFAULTS: [(&str, &str); 2] = [
    ("policies/backup-defaults.yaml", include_str!("../../../policies/backup-defaults.yaml")),
    (
        "policies/backup-defaults-all.yaml",
        include_str!("../../../policies/backup-defaults-all.yaml"),
    ),
];

/// An example request and its expected response.
pub struct Example {
    /// Path relative to `examples/`.
    pub file: String,
    /// The AdmissionReview to send.
    pub review: Value,
    /// The expected response.
    pub expected: Expectation,
}

/// The first line of an example: the expected decision, and reasons that the response must include.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Expectation {
    /// `Allow`, `Warn` or `Deny`.
    pub decision: String,
    /// Reasons that the response must include.
    pub reasons: Vec<String>,
}

/// Returns the time at which the example cluster was recorded.
#[must_use]
pub fn now() -> Timestamp {
    NOW.parse().unwrap_or(Timestamp::UNIX_EPOCH)
}

/// Returns the manifests of the embedded example cluster.
///
/// # Errors
/// Fails if an embedded file cannot be parsed.
pub fn world() -> anyhow::Result<Vec<Manifest>> {
    let mut all = Vec::new();
    for (file, text) in files() {
        if file.starts_with("world/") {
            all.extend(require_all(ManifestReader::default().read_text(&file, text))?);
        }
    }
    Ok(all)
}

/// Returns every embedded YAML file, sorted by path.
fn files() -> Vec<(String, &'static str)> {
    let mut files = Vec::new();
    let mut dirs = vec![&EXAMPLES];
    while let Some(dir) = dirs.pop() {
        dirs.extend(dir.dirs());
        for file in dir.files() {
            let path = file.path().to_string_lossy().replace('\\', "/");
            if let (true, Some(text)) = (is_yaml(file.path()), file.contents_utf8()) {
                files.push((path, text));
            }
        }
    }
    files.sort();
    files
}

fn is_yaml(path: &std::path::Path) -> bool {
    path.extension().is_some_and(|extension| extension == "yaml")
}

/// Returns the manifests, provided that every document was parsed.
///
/// # Errors
/// Returns the first parse failure.
pub(crate) fn require_all(reading: ManifestSet) -> anyhow::Result<Vec<Manifest>> {
    let reading = reading.into_result();
    let reading = reading.context("failed to parse an embedded example")?;
    Ok(reading.manifests)
}

/// The example databases, their expected results, and related objects.
pub struct ExampleDatabases {
    /// The databases, sorted by file.
    pub subjects: Vec<InputRequest>,
    /// Expected result for each database, from the first line of its file.
    pub expected: Vec<String>,
    /// Related objects, such as Namespaces, Secrets and CRDs.
    pub vicinity: ManifestLookup,
}

/// Returns the example databases.
///
/// # Errors
/// Fails if an embedded file cannot be parsed or has no `# expect:` line.
pub fn databases() -> anyhow::Result<ExampleDatabases> {
    let mut databases = ExampleDatabases {
        subjects: Vec::new(),
        expected: Vec::new(),
        vicinity: ManifestLookup::default(),
    };
    for (file, text) in files() {
        if !file.starts_with(DATABASES_DIR) {
            continue;
        }
        let expected = text.lines().next().unwrap_or_default();
        for manifest in require_all(ManifestReader::default().read_text(&file, text))? {
            databases.vicinity.put(&manifest.object);
            if database_kind(&manifest.object).is_none() {
                continue;
            }
            let expected = expected.strip_prefix("# expect: ");
            let expected =
                expected.with_context(|| format!("examples/{file}: missing `# expect:` line"))?;
            databases.expected.push(expected.to_owned());
            databases.subjects.push(InputRequest {
                source: SourceLocation { file: format!("examples/{file}"), line: manifest.line },
                request: Request::create(manifest.object, User::named("engineer")),
            });
        }
    }
    Ok(databases)
}

/// Returns the built-in BackupDefaults as uncompiled objects.
///
/// # Errors
/// Fails if they cannot be parsed.
pub(crate) fn backup_default_objects() -> anyhow::Result<Vec<Object>> {
    let mut all = Vec::new();
    for (file, text) in BACKUP_DEFAULTS {
        all.extend(require_all(ManifestReader::default().read_text(file, text))?);
    }
    Ok(all.into_iter().map(|it| it.object).collect())
}

/// Returns the built-in BackupDefaults, compiled.
///
/// # Errors
/// Fails if they are invalid.
pub fn backup_defaults() -> anyhow::Result<Defaults> {
    Defaults::compile(&backup_default_objects()?).map_err(|problems| {
        let first = problems.first().map(ToString::to_string);
        anyhow::anyhow!("{}", first.unwrap_or_default())
    })
}

/// Returns all chaos examples, sorted by file.
///
/// # Errors
/// Fails if an embedded file cannot be parsed or has no `# expect:` line.
pub fn examples() -> anyhow::Result<Vec<Example>> {
    let mut examples = Vec::new();
    for (file, text) in files() {
        if NON_CHAOS_DIRS.iter().any(|dir| file.starts_with(dir)) {
            continue;
        }
        let expected = parse_expectation(text).with_context(|| format!("examples/{file}"))?;
        for manifest in require_all(ManifestReader::default().read_text(&file, text))? {
            let review = review(&manifest.object, &format!("example-{}", examples.len()));
            examples.push(Example { file: file.clone(), review, expected: expected.clone() });
        }
    }
    Ok(examples)
}

/// Parses `# expect: Deny ReasonA, ReasonB`, the first line of every example.
///
/// # Errors
/// Fails if the first line has another form.
pub fn parse_expectation(text: &str) -> anyhow::Result<Expectation> {
    let line = text.lines().next().unwrap_or_default();
    let expected =
        line.strip_prefix("# expect: ").context("the first line must be `# expect: …`")?;
    let (decision, reasons) = expected.trim().split_once(' ').unwrap_or((expected.trim(), ""));
    ensure!(
        matches!(decision, "Allow" | "Warn" | "Deny"),
        "invalid decision \"{decision}\": expected Allow, Warn or Deny"
    );
    let reasons = reasons.split(',').map(str::trim).filter(|reason| !reason.is_empty());
    Ok(Expectation { decision: decision.to_owned(), reasons: reasons.map(str::to_owned).collect() })
}

/// Builds the AdmissionReview that the API server would send to create `object`.
#[must_use]
pub fn review(object: &Object, uid: &str) -> Value {
    if object.is("admission.k8s.io", "AdmissionReview") {
        return object.value().clone();
    }
    let reference = object.reference();
    json!({
        "apiVersion": "admission.k8s.io/v1",
        "kind": "AdmissionReview",
        "request": {
            "uid": uid,
            "kind": {"group": reference.group, "version": reference.version, "kind": reference.kind},
            "namespace": reference.namespace,
            "name": reference.name,
            "operation": "CREATE",
            "userInfo": {"username": "engineer", "groups": ["system:authenticated"]},
            "object": object.value(),
        }
    })
}

//! Loads the files of the experiment library.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::chaos::ReferencedObjects;
use firebreak::run::sanctioned::{CompiledExperiment, KIND};
use serde_json::Value;

use crate::support::source::sources;
use crate::support::world::World;

/// Directory of the library.
pub(super) const LIBRARY_DIR: &str = "manifests/experiments/";

/// Files in the directory that are not experiments.
const SUPPORT_FILES: [&str; 3] = ["accounts.yaml", "policy.yaml", "exemptions.yaml"];

/// Components of an installation that an experiment can exercise.
pub(super) const COMPONENTS: [&str; 7] = [
    "StatefulSets",
    "Services",
    "ClusterVersions",
    "Resources",
    "AntiAffinity",
    "Backups",
    "Storage",
];

/// One file of the library.
pub(super) struct Entry {
    /// File name.
    pub(super) file: String,
    /// The object in the file.
    pub(super) object: Object,
    /// Expected verdict.
    pub(super) expects: Expectation,
    /// The compiled experiment. `None` if the object is not a SanctionedExperiment.
    pub(super) sanctioned: Option<CompiledExperiment>,
}

/// Verdict that the webhook is expected to return.
pub(super) struct Expectation {
    /// `Allow`, `AllowWithBackup`, `Exempt` or `Deny`.
    pub(super) verdict: String,
    /// Reasons for the denial, if any.
    pub(super) reasons: BTreeSet<String>,
}

impl Expectation {
    fn read(text: &str) -> Self {
        let (verdict, reasons) = text.split_once(' ').unwrap_or((text, ""));
        let reasons = reasons.split(", ").filter(|it| !it.is_empty());
        Self { verdict: verdict.to_owned(), reasons: reasons.map(str::to_owned).collect() }
    }
}

impl Entry {
    fn read(file: &str, object: Object) -> Self {
        let expects = object.annotation("firebreak.dev/expects");
        let expects =
            expects.unwrap_or_else(|| panic!("{file} has no firebreak.dev/expects annotation"));
        let expects = Expectation::read(expects);
        let is_sanctioned = object.reference().kind == KIND;
        let sanctioned = is_sanctioned.then(|| compile(file, &object));
        Self { file: file.to_owned(), object, expects, sanctioned }
    }

    fn annotation(&self, name: &str) -> Option<&str> {
        self.object.annotation(&format!("firebreak.dev/{name}"))
    }

    /// Returns the scenario ID.
    pub(super) fn id(&self) -> &str {
        let id = self.object.label("firebreak.dev/library");
        id.unwrap_or_else(|| panic!("{} has no firebreak.dev/library label", self.file))
    }

    /// Returns the targeted database engine: a product name, `Any` or `None`.
    pub(super) fn engine(&self) -> &str {
        let engine = self.object.label("firebreak.dev/engine");
        engine.unwrap_or_else(|| panic!("{} has no firebreak.dev/engine label", self.file))
    }

    /// Returns the components that the experiment exercises.
    pub(super) fn components(&self) -> impl Iterator<Item = &str> {
        let listed = self.annotation("components").unwrap_or_default();
        listed.split(", ").filter(|it| !it.is_empty())
    }

    /// Returns the expected behaviour.
    pub(super) fn hypothesis(&self) -> &str {
        match &self.sanctioned {
            Some(sanctioned) => &sanctioned.spec.hypothesis,
            None => self.annotation("hypothesis").unwrap_or_default(),
        }
    }

    /// Returns `native.restore` if the experiment is a restore drill.
    pub(super) fn restore(&self) -> Option<&Value> {
        self.object.value().pointer("/spec/native/restore")
    }

    /// Returns the recovery deadline.
    pub(super) fn deadline(&self) -> &str {
        let deadline = &self.object.value()["spec"]["recovery"]["deadline"];
        let deadline = deadline.as_str().or_else(|| self.annotation("deadline"));
        deadline.unwrap_or_default()
    }
}

fn compile(file: &str, object: &Object) -> CompiledExperiment {
    CompiledExperiment::compile(object, ReferencedObjects::NONE).unwrap_or_else(|errors| {
        let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
        panic!("{file}: {}", errors.join("\n"))
    })
}

/// Returns the entries that inject a fault, which restore drills do not.
pub(super) fn faults() -> impl Iterator<Item = Entry> {
    entries().into_iter().filter(|it| it.restore().is_none())
}

/// Returns all entries in the order of `docs/reference/experiment-library.md`: by database, then by ID.
pub(super) fn entries() -> Vec<Entry> {
    let files = sources(LIBRARY_DIR).into_iter().map(|file| file.path);
    let names = files.filter_map(|path| path.strip_prefix(LIBRARY_DIR).map(str::to_owned));
    let experiments = names.filter(|name| !SUPPORT_FILES.contains(&name.as_str()));
    let mut all: Vec<Entry> = experiments
        .map(|name| {
            let mut found = World::load(&format!("{LIBRARY_DIR}{name}")).to_objects();
            assert_eq!(found.len(), 1, "{name} must contain exactly one object");
            Entry::read(&name, found.remove(0))
        })
        .collect();
    all.sort_by_key(|entry| {
        let (letter, number) = entry.id().split_at(1);
        let rank = "PCMXR".find(letter);
        (rank, number.to_owned())
    });
    all
}

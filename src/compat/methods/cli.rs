//! Old methods of the types in `cli`.

use crate::backup::Defaults;
use crate::base::object::Object;
use crate::base::pseudonymize::Pseudonymizer;
use crate::base::request::User;
use crate::base::yaml::{Position, Positions};
use crate::cli::commands::hash_names::PseudonymizeArgs;
use crate::cli::commands::replay::report::{ReplayReport, ReplayResult};
use crate::cli::commands::review::clauses::Clause;
use crate::cli::commands::review::compare::{VerdictChange, VerdictPair};
use crate::cli::commands::review::version::PolicyVersion;
use crate::cli::commands::run::follow::RunFollower;
use crate::cli::commands::status::StatusReport;
use crate::cli::commands::status::table::Table;
use crate::cli::commands::test::case::{ParsedTests, PolicyTest, TestFile, TestRequest};
use crate::cli::commands::test::coverage::{Coverage, CoverageReport, UncoveredClause};
use crate::cli::commands::test::expected::{ActualVerdict, DiffLine, ExpectedVerdict};
use crate::cli::commands::test::fixture::{Fixture, FixturePolicies, LoadResult, ManifestCache};
use crate::cli::commands::test::markdown::MarkdownParser;
use crate::cli::commands::test::report::TestReport;
use crate::cli::commands::test::yaml::YamlParser;
use crate::cli::inputs::databases::{BackupContextSource, DatabaseQuery, InspectFn};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::location::{InputFailure, SourceLocation};
use crate::cli::inputs::lookup::NamespacedName;
use crate::cli::inputs::manifest::{Manifest, ManifestReader, ManifestSet, ReadFailure};
use crate::cli::inputs::manifest_lookup::ManifestLookup;
use crate::cli::inputs::policies::{ActivePolicies, WorldPolicies};
use crate::cli::inputs::windows::{BlockingWindow, ClusterPolicies};
use crate::cli::inputs::{InputArgs, InputRequest, LoadedInputs};
use crate::cli::report::backup_defaults::{BackupPreview, UnprotectedDatabase};
use crate::cli::report::formats::explanations::Explanation;
use crate::cli::report::formats::location::{FileLocation, RepoRoot};
use crate::cli::report::formats::{EntryStatus, Finding, ReportEntry, Severity};
use crate::cli::terminal::Outcome;
use crate::guard::judge::Verdict;
use crate::guard::policy::PolicySet;
use crate::model::inventory::ClusterCache;
use crate::run::sanctioned::CompiledExperiment;
use crate::server::recording::RecordedReview;
use jiff::Timestamp;
use kube::Client;
use serde_json::Value;
use std::io;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::time::Duration;

impl Outcome {
    deprecated! {
        pub fn of(denied: usize, failed: usize) -> Self { Self::from_counts(denied, failed) }
    }
}

impl BackupPreview {
    deprecated! {
        pub fn gets(&self) -> bool { self.has_additions() }
        pub fn gist(&self) -> String { self.summary() }
        pub fn diff(&self, out: &mut dyn Write) -> anyhow::Result<()> { self.write_diff(out) }
    }
}

impl UnprotectedDatabase {
    deprecated! {
        pub fn sentence(&self) -> String { self.message() }
    }
}

impl EntryStatus {
    deprecated! {
        pub fn word(&self) -> &'static str { self.label() }
    }
}

impl ReportEntry {
    deprecated! {
        pub fn found(location: FileLocation, name: &str, status: EntryStatus, findings: Vec<Finding>) -> Self { Self::from_findings(location, name, status, findings) }
        pub fn is_read(&self) -> bool { self.is_readable() }
        pub fn weight(&self) -> Option<Severity> { self.max_severity() }
        pub fn judged(repo: &RepoRoot, (source, positions): (&SourceLocation, Option<&Positions>), verdict: &Verdict) -> Self { Self::from_verdict(repo, source, positions, verdict) }
        pub fn unread(repo: &RepoRoot, failure: &InputFailure) -> Self { Self::from_failure(repo, failure) }
    }
}

impl Explanation {
    deprecated! {
        pub fn meaning(&self) -> String { self.summary() }
    }
}

impl RepoRoot {
    deprecated! {
        pub fn here() -> Self { Self::discover() }
        pub fn place(&self, file: &str, arg1: Position) -> FileLocation { self.locate(file, arg1) }
    }
}

impl PseudonymizeArgs {
    deprecated! {
        pub fn hashing(&self) -> anyhow::Result<Option<Pseudonymizer>> { self.pseudonymizer() }
    }
}

impl InputArgs {
    deprecated! {
        pub fn home(&self) -> anyhow::Result<String> { self.default_namespace() }
    }
}

impl LoadedInputs {
    deprecated! {
        pub fn backups<T>(&mut self, rules: &ActivePolicies, inspect: InspectFn<T>) -> anyhow::Result<Vec<T>> { self.inspect_databases(rules, inspect) }
    }
}

impl InputRequest {
    deprecated! {
        pub fn of(source: SourceLocation, object: Object, user: &User) -> Result<Self, InputFailure> { Self::from_object(source, object, user) }
    }
}

impl DatabaseQuery<'_> {
    deprecated! {
        pub fn assumed(&self) -> Vec<String> { self.assumptions() }
        pub fn is_undefined(&self) -> bool { self.is_crd_missing() }
    }
}

impl BackupContextSource {
    deprecated! {
        pub fn of(live: &LiveClusterArgs, cluster: &ClusterCache) -> Self { Self::from_cluster(live, cluster) }
        pub fn tell<T>(&self, subjects: &[InputRequest], defaults: &Defaults, inspect: InspectFn<T>) -> anyhow::Result<Vec<T>> { self.inspect_all(subjects, defaults, inspect) }
    }
}

impl LiveClusterArgs {
    deprecated! {
        pub fn is_asked(&self) -> anyhow::Result<bool> { self.is_selected() }
        pub fn asking<T>(&self, call: impl AsyncFnOnce(Client) -> T) -> anyhow::Result<T> { self.with_client(call) }
        pub fn home(&self) -> anyhow::Result<String> { self.default_namespace() }
        pub fn told<T>(&self, call: impl AsyncFnOnce(Client) -> anyhow::Result<T>) -> anyhow::Result<T> { self.try_with_client(call) }
    }
}

impl<'a> ManifestReader<'a> {
    deprecated! {
        pub fn at(namespace: &'a str) -> Self { Self::with_namespace(namespace) }
        pub fn of_worlds(self) -> Self { self.without_size_limit() }
        pub fn read_found(&self, file: &str, text: &str) -> ManifestSet { self.read_discovered(file, text) }
        pub fn read_part(&self, file: &str, value: Value, positions: Positions) -> ManifestSet { self.read_embedded(file, value, positions) }
    }
}

impl ManifestSet {
    deprecated! {
        pub fn whole(self) -> Result<Self, ReadFailure> { self.into_result() }
    }
}

impl WorldPolicies {
    deprecated! {
        pub fn must_be_usable(&self) -> anyhow::Result<()> { self.validate() }
    }
}

impl ManifestLookup {
    deprecated! {
        pub fn assumed(&self) -> Vec<String> { self.take_assumptions() }
    }
}

impl NamespacedName {
    deprecated! {
        pub fn read(text: &str, namespace_flag: Option<&str>, client: &Client) -> anyhow::Result<Self> { Self::parse(text, namespace_flag, client) }
        pub fn missing(&self, kind: &str, existing: impl IntoIterator<Item = Self>) -> anyhow::Error { self.not_found(kind, existing) }
    }
}

impl ReplayReport {
    deprecated! {
        pub fn text(&self, out: &mut dyn Write) -> io::Result<()> { self.write_text(out) }
    }
}

impl ReplayResult {
    deprecated! {
        pub fn of(file: String, recording: &RecordedReview, policies: Option<&PolicySet>) -> Result<Self, String> { Self::replay(file, recording, policies) }
    }
}

impl SourceLocation {
    deprecated! {
        pub fn whole(file: impl Into<String>) -> Self { Self::without_line(file) }
        pub fn place(&self) -> String { self.prefix() }
    }
}

impl VerdictPair {
    deprecated! {
        pub fn turn(&self) -> VerdictChange { self.change() }
        pub fn passed(&self) -> Option<&'static str> { self.skip_reason() }
    }
}

impl PolicyVersion {
    deprecated! {
        pub fn place(&self, policy: &str, limit: &str) -> Option<(&str, Position)> { self.locate(policy, limit) }
    }
}

impl Clause {
    deprecated! {
        pub fn forbids(&self) -> bool { self.is_restrictive() }
        pub fn is_meant_by(&self, limit: &str) -> bool { self.covers(limit) }
    }
}

impl RunFollower {
    deprecated! {
        pub async fn end(&self, timeout: Option<Duration>, out: &mut dyn Write) -> anyhow::Result<Outcome> { self.wait(timeout, out).await }
    }
}

impl Table {
    deprecated! {
        pub fn whole(report: &StatusReport, now: Timestamp) -> String { Self::render(report, now) }
        pub fn news(&mut self, before: Option<&StatusReport>, report: &StatusReport, now: Timestamp) -> String { self.render_changes(before, report, now) }
    }
}

impl TestFile {
    deprecated! {
        pub fn beside(&self, name: &str) -> PathBuf { self.resolve(name) }
        pub fn policed(&self, fixture: &Fixture, base: &Fixture, line: usize) -> Result<Fixture, Vec<InputFailure>> { self.with_default_policies(fixture, base, line) }
    }
}

impl PolicyTest {
    deprecated! {
        pub fn told(&self, coverage: &mut Coverage) -> Result<Vec<ActualVerdict>, Vec<InputFailure>> { self.run(coverage) }
    }
}

impl Coverage {
    deprecated! {
        pub fn know(&mut self, rules: &FixturePolicies) { self.register(rules) }
        pub fn count(&mut self, fixture: &Fixture, test_request: &TestRequest, verdict: &Verdict) { self.record(fixture, test_request, verdict) }
        pub fn covered(&self, min_percent: Option<usize>) -> CoverageReport { self.report(min_percent) }
    }
}

impl CoverageReport {
    deprecated! {
        pub fn short_of(&self) -> Option<usize> { self.unmet_minimum() }
    }
}

impl UncoveredClause {
    deprecated! {
        pub fn why(&self) -> &'static str { self.reason() }
    }
}

impl ExpectedVerdict {
    deprecated! {
        pub fn against(&self, actual: &ActualVerdict) -> Vec<DiffLine> { self.diff(actual) }
        pub fn is_whole(&self) -> Option<bool> { self.has_full_messages() }
        pub fn of(actual: &ActualVerdict, full: bool) -> Self { Self::from_actual(actual, full) }
    }
}

impl YamlParser<'_> {
    deprecated! {
        pub fn tests(&self) -> ParsedTests { self.parse() }
    }
}

impl MarkdownParser<'_> {
    deprecated! {
        pub fn tests(&self) -> ParsedTests { self.parse() }
    }
}

impl TestReport {
    deprecated! {
        pub fn text(&self, out: &mut dyn Write) -> io::Result<()> { self.write_text(out) }
        pub fn markdown(&self, out: &mut dyn Write) -> io::Result<()> { self.write_markdown(out) }
    }
}

impl FixturePolicies {
    deprecated! {
        pub fn of(manifests: &[Manifest]) -> Self { Self::from_manifests(manifests) }
        pub fn set(&self) -> Result<&PolicySet, Vec<InputFailure>> { self.compiled() }
    }
}

impl Fixture {
    deprecated! {
        pub fn without_rules(&self) -> Self { self.without_policies() }
        pub fn with_rules(&self, additions: &[Rc<ManifestSet>]) -> Self { self.with_policies(additions) }
    }
}

impl ManifestCache<'_> {
    deprecated! {
        pub fn file(&self, path: &Path) -> LoadResult { self.load(path) }
    }
}

impl ClusterPolicies {
    deprecated! {
        pub fn closed(&self, sanctioned: Option<&CompiledExperiment>, tick: Timestamp) -> Vec<BlockingWindow> { self.closed_windows(sanctioned, tick) }
        pub fn unknown(&self, sanctioned: &CompiledExperiment) -> Option<String> { self.unknown_target_reason(sanctioned) }
    }
}

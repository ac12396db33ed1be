//! Converts a recorded review into a Markdown test for `firebreak test`. The world is minimized to
//! the objects needed to reproduce the same reasons and messages.

use std::path::PathBuf;

use anyhow::{anyhow, bail};
use serde_json::Value;

use crate::admit::{Context, admit};
use crate::api::policy::{EXEMPTION, POLICY};
use crate::base::object::{LAST_APPLIED, Object};
use crate::base::request::{Operation, User};
use crate::cli::commands::snapshot::empty_list;
use crate::cli::commands::test::case::{PolicyTest, TestFile};
use crate::cli::commands::test::coverage::Coverage;
use crate::cli::commands::test::expected::{ActualVerdict, ExpectedVerdict};
use crate::cli::commands::test::fixture::{Fixture, FixtureWorld, ManifestCache};
use crate::cli::commands::test::markdown;
use crate::cli::inputs::cluster::is_cluster_state;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::terminal::yaml_text::to_yaml;
use crate::model::inventory::ClusterCache;
use crate::server::recording::{RecordedReview, ReplayInputs as Recorded};

/// Metadata fields that the API server and tools add.
const GENERATED_METADATA: &[&str] =
    &["creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"];

/// Returns a Markdown test that expects the recorded verdict.
///
/// # Errors
/// Fails if the verdict depended on something that a test cannot express. The error names the
/// likely cause.
pub fn to_test(recording: &RecordedReview) -> anyhow::Result<String> {
    let uid = &recording.uid;
    if let Some(reason) = &recording.beyond {
        bail!("review {uid:?} cannot be replayed: {reason}");
    }
    if let Some(reason) = &recording.unavailable {
        bail!("review {uid:?} was handled while the cluster state was unavailable: {reason}");
    }

    // A test gets committed, and the recordings of earlier releases hold credentials.
    let recording = &recording.redacted().map_err(|reason| anyhow!(reason))?;
    let recorded = recording.replay_inputs().map_err(|reason| anyhow!(reason))?;
    let verdict_summary = ActualVerdict::from(&recorded.verdict(None));
    let (policies, mut world) = split_objects(recording)?;
    if policies.is_empty() {
        bail!("no policy was in force for review {uid:?}, expected at least one to test");
    }
    // Chaos objects with a reservation count as live, and so do those in a world.
    world.extend(recorded.others.iter().map(|it| it.object.clone()));
    let mut listed = recording.listed.clone();
    let reproduces = |listed: &[(String, String)], world: &[Object]| {
        let world = FixtureWorld::from(cluster(listed, world));
        let view = &recorded.view;
        let request = &recorded.request;
        let verdict =
            admit(Context::preview(world.inventory(), &view.policies), request, recorded.now);
        ActualVerdict::from(&verdict) == verdict_summary
    };
    if reproduces(&listed, &world) {
        world = minimize(world, |world| reproduces(&listed, world));
        listed = minimize(listed, |listed| reproduces(listed, &world));
    }
    let setup =
        [block("yaml policy", &policies)?, block("yaml world", &world)?.with_empty_lists(&listed)];
    for request_block in request_blocks(recording, &recorded)? {
        let text = render_test(recording, &recorded, &setup, &request_block, &verdict_summary);
        if passes(&text, &verdict_summary) {
            return Ok(text);
        }
    }
    bail!(
        "review {uid:?} cannot be converted to a test: its verdict depended on something that \
         tests cannot express, such as the guard's `accounts` setting"
    )
}

/// Splits the objects of a recording into policies and Exemptions, and the rest of the cluster.
fn split_objects(recording: &RecordedReview) -> anyhow::Result<(Vec<Object>, Vec<Object>)> {
    let objects = recording.world.iter().map(|it| Object::new(it.clone()));
    let objects = objects.collect::<Result<Vec<_>, _>>()?;
    let (world, policies): (Vec<Object>, Vec<Object>) =
        objects.into_iter().partition(is_cluster_state);
    let policies = policies.iter().filter(|it| {
        let kind = it.reference().kind.as_str();
        [POLICY, EXEMPTION].contains(&kind)
    });
    let policies = policies.map(|it| strip_generated(it, &["status"]));
    Ok((policies.collect::<Result<_, _>>()?, world))
}

/// Removes generated metadata and the top-level fields in `without`, leaving the object as a user
/// would write it.
fn strip_generated(object: &Object, without: &[&str]) -> anyhow::Result<Object> {
    let mut value = object.value().clone();
    if let Some(fields) = value.as_object_mut() {
        fields.retain(|name, _| !without.contains(&name.as_str()));
    }
    if let Some(Value::Object(metadata)) = value.get_mut("metadata") {
        metadata.retain(|name, _| !GENERATED_METADATA.contains(&name.as_str()));
        if let Some(Value::Object(annotations)) = metadata.get_mut("annotations") {
            annotations.remove(LAST_APPLIED);
        }
        metadata.retain(|_, value| value.as_object().is_none_or(|it| !it.is_empty()));
    }
    Ok(Object::new(value)?)
}

fn cluster(listed: &[(String, String)], world: &[Object]) -> ClusterCache {
    let mut cluster = ClusterCache::default();
    for (group, kind) in listed {
        cluster.replace_kind(group, kind, ClusterCache::default());
    }
    for object in world {
        cluster.put(object.clone());
    }
    cluster
}

/// Shrinks `items` while `is_sufficient` holds, by trying to remove ever smaller chunks, halving
/// the size each time.
fn minimize<T: Clone>(mut items: Vec<T>, is_sufficient: impl Fn(&[T]) -> bool) -> Vec<T> {
    let mut size = items.len();
    while size > 0 {
        let mut start = 0;
        while start < items.len() {
            let end = items.len().min(start + size);
            let mut rest = items.clone();
            rest.drain(start..end);
            if is_sufficient(&rest) {
                items = rest;
            } else {
                start = end;
            }
        }
        size /= 2;
    }
    items
}

/// A fenced code block with its info string and content.
struct Block {
    info: String,
    text: String,
}

fn block(info: &str, objects: &[Object]) -> anyhow::Result<Block> {
    let documents = objects.iter().map(to_yaml);
    let documents = documents.collect::<Result<Vec<String>, _>>()?;
    Ok(Block { info: info.to_owned(), text: documents.join("---\n") })
}

impl Block {
    /// Appends an empty list for each of these kinds, which declares that no other objects of it
    /// exist.
    fn with_empty_lists(mut self, listed: &[(String, String)]) -> Self {
        for (group, kind) in listed {
            if !self.text.is_empty() {
                self.text.push_str("---\n");
            }
            self.text.push_str(&empty_list(&format!("{group}/v1"), kind));
        }
        self
    }

    fn render(&self) -> String {
        if self.text.is_empty() {
            return String::new();
        }
        // The fence must be longer than any run of backticks in the content.
        let runs = self.text.split(|c| c != '`').map(str::len);
        let fence = "`".repeat(runs.max().unwrap_or(0).max(2) + 1);
        format!("{fence}{}\n{}{fence}\n\n", self.info, self.text)
    }
}

/// Returns the possible representations of the request, simplest first.
fn request_blocks(recording: &RecordedReview, recorded: &Recorded) -> anyhow::Result<Vec<Block>> {
    let request = &recorded.request;
    let now = recorded.now;
    let mut blocks = Vec::new();
    if let (Operation::Create, Some(object)) = (request.operation, &request.object) {
        let object = strip_generated(object, &[])?;
        let User { name, groups, .. } = &request.user;
        let groups = groups.iter().map(|group| format!(" group={group}"));
        let user = format!(" user={name}{}", groups.collect::<String>());
        for user_options in ["", user.as_str()] {
            let info = format!("yaml object at {now}{user_options}");
            blocks.push(block(&info, std::slice::from_ref(&object))?);
        }
    }
    let mut review = recording.review.clone();
    if let Some(fields) = review.as_object_mut() {
        fields.remove("response");
    }
    let review = Object::new(review)?;
    blocks.push(block(&format!("yaml object at {now}"), &[review])?);
    Ok(blocks)
}

fn render_test(
    recording: &RecordedReview,
    recorded: &Recorded,
    setup: &[Block],
    request_block: &Block,
    verdict_summary: &ActualVerdict,
) -> String {
    let target = &recorded.request.target;
    let now = recorded.now;
    let uid = &recording.uid;
    let outcome = match verdict_summary.decision {
        "Deny" => "is denied",
        "Warn" => "is allowed with a warning",
        _ => "is allowed",
    };
    let setup: String = setup.iter().map(Block::render).collect();
    let expected = ExpectedVerdict::from_actual(verdict_summary, false);
    let expected: Vec<&str> = expected.lines().collect();
    format!(
        "# {target} {outcome}\n\nRecorded at {now} as review {uid}.\n\n{setup}{}```text expected\n{}\n```\n",
        request_block.render(),
        expected.join("\n")
    )
}

/// Whether `firebreak test` passes the generated test with the same reasons.
fn passes(text: &str, verdict_summary: &ActualVerdict) -> bool {
    let cache = ManifestCache::new(ManifestReader::default());
    let base = Fixture::default();
    let file = TestFile {
        path: PathBuf::from("case.md"),
        file: "case.md".to_owned(),
        text: text.to_owned(),
    };
    let parser = markdown::MarkdownParser {
        sheet: &file,
        shelf: &cache,
        base: &base,
        now: jiff::Timestamp::UNIX_EPOCH,
    };
    let tests = parser.parse();
    let reproduces = |test: &PolicyTest| {
        let actual = test.run(&mut Coverage::default());
        actual.is_ok_and(|actual| actual == [verdict_summary.clone()])
    };
    tests.failures.is_empty() && tests.all.len() == 1 && tests.all.iter().all(reproduces)
}

//! Converts a recorded review into a Markdown test for `firebreak test`. The world is minimized to
//! the objects needed to reproduce the same reasons and messages.

use std::path::PathBuf;

use anyhow::{anyhow, bail};
use serde_json::Value;

use crate::cli::inputs::manifest::Reader;
use crate::cli::snapshot::{document, nothing};
use crate::cli::test::case::{Sheet, Test};
use crate::cli::test::coverage::Coverage;
use crate::cli::test::expected::{Expected, Told};
use crate::cli::test::page;
use crate::cli::test::scene::{Scene, Shelf, World};
use crate::inventory::Cluster;
use crate::judge::judge;
use crate::object::{LAST_APPLIED, Object};
use crate::policy::spec::{EXEMPTION, GROUP, POLICY};
use crate::request::{Operation, User};
use crate::webhook::record::{Page, Scene as Recorded};

/// Metadata fields that the API server and tools add.
const ADDED: &[&str] = &[
    "creationTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "uid",
];

/// Returns a Markdown test that expects the recorded verdict.
///
/// # Errors
/// Fails if the verdict depended on something that a test cannot express. The error names the
/// likely cause.
pub fn case(page: &Page) -> anyhow::Result<String> {
    let uid = &page.uid;
    if let Some(why) = &page.beyond {
        bail!("review {uid:?} cannot be replayed: {why}");
    }
    if let Some(why) = &page.unavailable {
        bail!("review {uid:?} was handled while the cluster state was unavailable: {why}");
    }
    let recorded = page.scene().map_err(|why| anyhow!(why))?;
    let told = Told::from(&recorded.verdict(None));
    let (policies, mut world) = objects(page)?;
    if policies.is_empty() {
        bail!("no policy was in force for review {uid:?}, expected at least one to test");
    }
    // Chaos objects with a reservation count as live, and so do those in a world.
    world.extend(recorded.others.iter().map(|it| it.object.clone()));
    let mut listed = page.listed.clone();
    let says = |listed: &[(String, String)], world: &[Object]| {
        let world = World::from(cluster(listed, world));
        let (view, request) = (&recorded.view, &recorded.request);
        let verdict = judge(world.inventory(), &view.policies, request, recorded.now);
        Told::from(&verdict) == told
    };
    if says(&listed, &world) {
        world = least(world, |world| says(&listed, world));
        listed = least(listed, |listed| says(listed, &world));
    }
    let given = [
        block("yaml policy", &policies)?,
        block("yaml world", &world)?.with(&listed),
    ];
    for asked in asked(page, &recorded)? {
        let text = text(page, &recorded, (&given, &asked, &told));
        if passes(&text, &told) {
            return Ok(text);
        }
    }
    bail!(
        "review {uid:?} cannot be converted to a test: its verdict depended on something that \
         tests cannot express, such as the guard's `accounts` setting"
    )
}

/// Splits the objects of a recording into policies and Exemptions, and the rest of the cluster.
fn objects(page: &Page) -> anyhow::Result<(Vec<Object>, Vec<Object>)> {
    let objects = page.world.iter().map(|it| Object::new(it.clone()));
    let objects = objects.collect::<Result<Vec<_>, _>>()?;
    let ours = |it: &Object| it.reference().group == GROUP;
    let (policies, world): (Vec<Object>, Vec<Object>) = objects.into_iter().partition(ours);
    let policies = policies.iter().filter(|it| {
        let kind = it.reference().kind.as_str();
        [POLICY, EXEMPTION].contains(&kind)
    });
    let policies = policies.map(|it| tidied(it, &["status"]));
    Ok((policies.collect::<Result<_, _>>()?, world))
}

/// Removes generated metadata and the top-level fields in `without`, leaving the object as a user
/// would write it.
fn tidied(object: &Object, without: &[&str]) -> anyhow::Result<Object> {
    let mut value = object.value().clone();
    if let Some(fields) = value.as_object_mut() {
        fields.retain(|name, _| !without.contains(&name.as_str()));
    }
    if let Some(Value::Object(metadata)) = value.get_mut("metadata") {
        metadata.retain(|name, _| !ADDED.contains(&name.as_str()));
        if let Some(Value::Object(annotations)) = metadata.get_mut("annotations") {
            annotations.remove(LAST_APPLIED);
        }
        metadata.retain(|_, value| value.as_object().is_none_or(|it| !it.is_empty()));
    }
    Ok(Object::new(value)?)
}

fn cluster(listed: &[(String, String)], world: &[Object]) -> Cluster {
    let mut cluster = Cluster::default();
    for (group, kind) in listed {
        cluster.adopt(group, kind, Cluster::default());
    }
    for object in world {
        cluster.put(object.clone());
    }
    cluster
}

/// Shrinks `items` while `is_sufficient` holds, by trying to remove ever smaller chunks, halving
/// the size each time.
fn least<T: Clone>(mut all: Vec<T>, enough: impl Fn(&[T]) -> bool) -> Vec<T> {
    let mut size = all.len();
    while size > 0 {
        let mut at = 0;
        while at < all.len() {
            let end = all.len().min(at + size);
            let mut rest = all.clone();
            rest.drain(at..end);
            if enough(&rest) {
                all = rest;
            } else {
                at = end;
            }
        }
        size /= 2;
    }
    all
}

/// A fenced code block with its info string and content.
struct Block {
    info: String,
    text: String,
}

fn block(info: &str, objects: &[Object]) -> anyhow::Result<Block> {
    let documents = objects.iter().map(document);
    let documents = documents.collect::<Result<Vec<String>, _>>()?;
    Ok(Block {
        info: info.to_owned(),
        text: documents.join("---\n"),
    })
}

impl Block {
    /// Appends an empty list for each of these kinds, which declares that no other objects of it
    /// exist.
    fn with(mut self, listed: &[(String, String)]) -> Self {
        for (group, kind) in listed {
            if !self.text.is_empty() {
                self.text.push_str("---\n");
            }
            self.text.push_str(&nothing(&format!("{group}/v1"), kind));
        }
        self
    }

    fn written(&self) -> String {
        if self.text.is_empty() {
            return String::new();
        }
        // The fence must be longer than any run of backticks in the content.
        let rows = self.text.split(|sign| sign != '`').map(str::len);
        let fence = "`".repeat(rows.max().unwrap_or(0).max(2) + 1);
        format!("{fence}{}\n{}{fence}\n\n", self.info, self.text)
    }
}

/// Returns the possible representations of the request, simplest first.
fn asked(page: &Page, recorded: &Recorded) -> anyhow::Result<Vec<Block>> {
    let (request, now) = (&recorded.request, recorded.now);
    let mut ways = Vec::new();
    if let (Operation::Create, Some(object)) = (request.operation, &request.object) {
        let object = tidied(object, &[])?;
        let User { name, groups, .. } = &request.user;
        let groups = groups.iter().map(|group| format!(" group={group}"));
        let user = format!(" user={name}{}", groups.collect::<String>());
        for who in ["", user.as_str()] {
            let info = format!("yaml object at {now}{who}");
            ways.push(block(&info, std::slice::from_ref(&object))?);
        }
    }
    let mut review = page.review.clone();
    if let Some(fields) = review.as_object_mut() {
        fields.remove("response");
    }
    let review = Object::new(review)?;
    ways.push(block(&format!("yaml object at {now}"), &[review])?);
    Ok(ways)
}

fn text(page: &Page, recorded: &Recorded, parts: (&[Block], &Block, &Told)) -> String {
    let (given, asked, told) = parts;
    let (target, now, uid) = (&recorded.request.target, recorded.now, &page.uid);
    let said = match told.decision {
        "Deny" => "is denied",
        "Warn" => "is allowed with a warning",
        _ => "is allowed",
    };
    let given: String = given.iter().map(Block::written).collect();
    let expected = Expected::of(told, false);
    let expected: Vec<&str> = expected.lines().collect();
    format!(
        "# {target} {said}\n\nRecorded at {now} as review {uid}.\n\n{given}{}```text expected\n{}\n```\n",
        asked.written(),
        expected.join("\n")
    )
}

/// Whether `firebreak test` passes the generated test with the same reasons.
fn passes(text: &str, told: &Told) -> bool {
    let (shelf, base) = (Shelf::new(Reader::default()), Scene::default());
    let sheet = Sheet {
        path: PathBuf::from("case.md"),
        file: "case.md".to_owned(),
        text: text.to_owned(),
    };
    let page = page::Page {
        sheet: &sheet,
        shelf: &shelf,
        base: &base,
        now: jiff::Timestamp::UNIX_EPOCH,
    };
    let tests = page.tests();
    let says = |test: &Test| {
        let said = test.told(&mut Coverage::default());
        said.is_ok_and(|said| said == [told.clone()])
    };
    tests.failures.is_empty() && tests.all.len() == 1 && tests.all.iter().all(says)
}

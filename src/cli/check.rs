//! `firebreak check`: computes the webhook's verdicts for files.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use clap::builder::PossibleValue;
use clap::{Args, ValueEnum};
use indicatif::{ProgressBar, ProgressStyle};

use super::backups::{self, Answer};
use super::formats::place::Tree;
use super::formats::{Entry, Findings, Written};
use super::inputs::policies::{Instead, Rules};
use super::inputs::{Inputs, Loaded, Subject, Submitter};
use super::report::{self, CheckReport, Source, Summary, VERSION};
use super::shown::shown;
use super::style::Paint;
use super::{Format, Outcome, closing};
use crate::judge::{NOBODY, Verdict, judge_again};
use crate::policy::PolicySet;
use crate::request::User;

/// Arguments of `check`.
#[derive(Debug, Clone, Args)]
pub struct Check {
    /// Files or directories to check, or `-` for standard input. Accepts YAML, JSON, Lists and Helm
    /// output
    #[arg(required = true)]
    paths: Vec<String>,
    #[command(flatten)]
    asking: Asking,
}

/// Arguments shared by `check` and `audit`: the cluster, policies, user and output format.
#[derive(Debug, Clone, Args)]
pub(super) struct Asking {
    #[command(flatten)]
    pub(super) inputs: Inputs,
    /// Files or directories with policies and exemptions to use instead of those in the world or
    /// live cluster. If omitted, the cluster's policies apply, or the built-in default if it has
    /// none
    #[arg(long)]
    pub(super) policy: Vec<String>,
    #[command(flatten)]
    submitter: Submitter,
    /// Output format
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: Wanted,
    /// Base URL of firebreak's `docs` directory, for links in SARIF and Markdown output
    #[arg(long, value_name = "URL", value_parser = address)]
    docs: Option<String>,
}

/// Output format of verdicts: the common formats, plus `diff`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Wanted {
    /// A format that other commands also support.
    As(Written),
    /// Text, with a diff of the backups added to each database.
    Diff,
}

impl Default for Wanted {
    fn default() -> Self {
        Self::As(Written::default())
    }
}

impl ValueEnum for Wanted {
    fn value_variants<'a>() -> &'a [Self] {
        static ALL: LazyLock<Vec<Wanted>> = LazyLock::new(|| {
            let usual = Written::value_variants().iter();
            usual
                .map(|it| Wanted::As(*it))
                .chain([Wanted::Diff])
                .collect()
        });
        &ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        match self {
            Self::As(written) => written.to_possible_value(),
            Self::Diff => {
                let help = "Text, with a diff of the backups added to each database";
                Some(PossibleValue::new("diff").help(help))
            }
        }
    }
}

/// Parses a base URL that paths can be appended to.
fn address(text: &str) -> Result<String, String> {
    let is_one = ["https://", "http://"]
        .iter()
        .any(|it| text.starts_with(it));
    let plain = |c: char| c.is_ascii_alphanumeric() || "-._~:/%@+=,".contains(c);
    if !is_one || !text.chars().all(plain) {
        return Err(
            "must be an http:// or https:// URL without characters that need escaping".to_owned(),
        );
    }
    Ok(text.trim_end_matches('/').to_owned())
}

/// The objects to judge and the policies to judge them with.
pub(super) struct Question {
    /// Name of the calling command.
    pub(super) command: &'static str,
    /// Policies that override those loaded from the cluster.
    pub(super) instead: Instead,
    /// The loaded inputs.
    pub(super) loaded: Loaded,
    /// Additional subjects to judge. None of them is a database.
    pub(super) more: Vec<Subject>,
}

/// A verdict and the location of its object.
struct Judged {
    source: Source,
    verdict: Verdict,
}

impl Check {
    /// Judges all objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the world or a policy cannot be read, or the output cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let instead = Instead::read(&self.asking.policy)?;
        let (user, policed) = (self.asking.user(), !instead.has_policies());
        let question = Question {
            command: "firebreak check",
            instead,
            loaded: self.asking.inputs.load(&self.paths, &user, policed)?,
            more: Vec::new(),
        };
        self.asking.answer(question, answered, out)
    }
}

/// Returns the verdict that the webhook would give. As in the webhook, BackupDefaults and
/// SanctionedExperiments have their own validation and do not go through `judge`.
fn answered(subject: &Subject, loaded: &Loaded, policies: &PolicySet) -> Verdict {
    let request = &subject.request;
    let written = crate::webhook::backup::verdict(request, Arc::default);
    let written = written.or_else(|| crate::webhook::run::in_itself(request));
    written.unwrap_or_else(|| judge_again(&loaded.inventory, policies, request, loaded.now))
}

impl Asking {
    /// Returns the user who would submit the objects.
    pub(super) fn user(&self) -> User {
        self.submitter.user()
    }

    /// Judges all subjects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if a policy is invalid, or the output cannot be written.
    pub(super) fn answer(
        &self,
        question: Question,
        judge: impl Fn(&Subject, &Loaded, &PolicySet) -> Verdict,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let Question {
            command,
            instead,
            mut loaded,
            more,
        } = question;
        let alone = self.inputs.meant.is_absent()?;
        if alone && !self.policy.is_empty() {
            // Policies among the inputs were passed in to be checked, so validate them even though
            // `--policy` overrides them.
            loaded.permitted.must_be_usable()?;
        }
        let rules = Rules::choose(instead, std::mem::take(&mut loaded.permitted))?;
        let answers = loaded.backups(&rules, backups::answer)?;
        loaded.subjects.extend(more);
        let judged = judge_all(&mut loaded, |it, loaded| {
            let verdict = judge(it, loaded, &rules.set);
            if alone { doubted(verdict) } else { verdict }
        });
        let summary = summary(&judged, &loaded);
        let outcome = Outcome::of(summary.denied, summary.failed);
        let session = Session {
            command,
            judged,
            answers,
            loaded,
            rules,
            summary,
        };
        match self.format {
            Wanted::As(Written::In(form)) => {
                session.findings(self.docs.clone()).write(out, form)?;
            }
            Wanted::As(Written::Plain(Format::Json)) => session.json(out)?,
            Wanted::As(Written::Plain(Format::Text)) | Wanted::Diff => {
                shown(out, |out| session.text(out, self.format == Wanted::Diff))?;
            }
        }
        Ok(outcome)
    }
}

fn judge_all(loaded: &mut Loaded, judge: impl Fn(&Subject, &Loaded) -> Verdict) -> Vec<Judged> {
    let bar = progress(loaded.subjects.len());
    let subjects = std::mem::take(&mut loaded.subjects).into_iter();
    let judged = subjects.map(|subject| {
        bar.inc(1);
        let verdict = judge(&subject, loaded);
        let source = subject.source;
        Judged { source, verdict }
    });
    let judged = judged.collect();
    bar.finish_and_clear();
    judged
}

/// Adds a warning if the verdict says that no pods match, which means little when no cluster was
/// given.
fn doubted(mut verdict: Verdict) -> Verdict {
    const DOUBT: &str =
        "no cluster was given, so the affected pods are unknown: specify --world or --context";
    if verdict.headline.iter().any(|it| it.sentence == NOBODY) {
        verdict.warnings.push(DOUBT.to_owned());
    }
    verdict
}

/// Creates a progress bar on stderr. It is drawn only on a terminal, and only if judging takes
/// long.
fn progress(length: usize) -> ProgressBar {
    let bar = ProgressBar::new(length as u64);
    let style = ProgressStyle::with_template("{pos} of {len} objects judged {wide_bar}");
    if let Ok(style) = style {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_secs(1));
    bar
}

fn summary(judged: &[Judged], loaded: &Loaded) -> Summary {
    let mut summary = Summary {
        failed: loaded.failures.len(),
        skipped: loaded.skipped.len(),
        ..Summary::default()
    };
    for Judged { verdict, .. } in judged {
        summary.count(verdict);
    }
    summary
}

/// All output of one invocation.
struct Session {
    command: &'static str,
    judged: Vec<Judged>,
    answers: Vec<Answer>,
    loaded: Loaded,
    rules: Rules,
    summary: Summary,
}

impl Session {
    fn policies(&self) -> Vec<String> {
        let policies = self.rules.set.policies().iter();
        policies.map(|policy| policy.name.clone()).collect()
    }

    fn json(self, out: &mut dyn Write) -> anyhow::Result<()> {
        let policies = self.policies();
        let assumed = self.loaded.inventory.assumed();
        let chaos = self.judged.into_iter();
        let results = chaos
            .filter(|judged| judged.verdict.passed.is_none())
            .map(|judged| report::result(judged.source, &judged.verdict, assumed))
            .collect();
        let report = CheckReport {
            version: VERSION,
            policies,
            policies_from: self.rules.origin,
            results,
            unprotected: self
                .answers
                .iter()
                .filter_map(Answer::unprotected)
                .collect(),
            skipped: self.loaded.skipped,
            failures: self.loaded.failures,
            summary: self.summary,
        };
        report::write(out, &report)
    }

    /// Converts the results to `Findings` for the CI output formats.
    fn findings(&self, docs: Option<String>) -> Findings {
        let tree = Tree::here();
        let bare = self.answers.iter().filter_map(Answer::unprotected);
        let key = |source: &Source, name: &str| (source.file.clone(), source.line, name.to_owned());
        let bare = bare.map(|it| (key(&it.source, &it.object.name), it));
        let bare: BTreeMap<_, _> = bare.collect();
        let judged = self.judged.iter().map(|Judged { source, verdict }| {
            let place = (source.file.clone(), source.line);
            let positions = self.loaded.places.get(&place);
            let entry = Entry::judged(&tree, (source, positions), verdict);
            match bare.get(&key(source, &verdict.subject.name)) {
                Some(found) => entry.without_backups(found),
                None => entry,
            }
        });
        let skipped = self.loaded.skipped.iter();
        let skipped = skipped.map(|it| Entry::skipped(&tree, it, "not a Kubernetes object"));
        let failures = self.loaded.failures.iter();
        let failures = failures.map(|it| Entry::unread(&tree, it));
        let mut entries: Vec<Entry> = judged.chain(skipped).chain(failures).collect();
        entries.sort_by(|a, b| a.place.cmp(&b.place));
        Findings {
            command: self.command,
            entries,
            counts: counts(&self.summary),
            remarks: vec![closing::policies(&self.policies(), self.rules.origin)],
            docs,
        }
    }

    fn text(&self, out: &mut dyn Write, with_diff: bool) -> anyhow::Result<()> {
        for judged in &self.judged {
            if judged.verdict.passed.is_none() {
                judged.text(out)?;
            }
        }
        if with_diff {
            for answer in &self.answers {
                answer.diff(out)?;
            }
        } else {
            backups::notices(out, &self.answers)?;
        }
        closing::left_aside(out, &self.loaded.skipped, &self.loaded.failures)?;
        let policies = closing::policies(&self.policies(), self.rules.origin);
        writeln!(out, "{policies}")?;
        closing::not_judged(out, "not judged", &self.summary.not_judged)?;
        writeln!(out, "{}", counts(&self.summary))?;
        Ok(())
    }
}

impl Judged {
    fn text(&self, out: &mut dyn Write) -> anyhow::Result<()> {
        let (place, verdict) = (self.source.place(), &self.verdict);
        let text = verdict.explain();
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        let first = Paint::decision(verdict.decision, first);
        writeln!(out, "{place}{first}\n{rest}")?;
        for warning in &verdict.warnings {
            writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        if !verdict.warnings.is_empty() {
            writeln!(out)?;
        }
        Ok(())
    }
}

fn counts(summary: &Summary) -> String {
    let unreadable = format!("denied ({} not understood)", summary.unreadable);
    let denied = match summary.unreadable {
        0 => "denied",
        _ => &unreadable,
    };
    closing::counts(
        summary.read,
        &[
            (summary.denied, denied),
            (summary.warned, "with warnings"),
            (summary.allowed, "allowed"),
        ],
        &[
            (closing::total(&summary.not_judged), "not judged"),
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
        ],
    )
}

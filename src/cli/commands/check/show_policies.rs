//! `check --show-policies`: prints what applies, from where, and what was set aside.

use std::io::Write;

use anyhow::bail;
use serde_json::{Value, json};

use super::CheckRun;
use super::verdicts::ClusterVerdicts;
use crate::admit::admit;
use crate::api::policy::edition::effective_spec;
use crate::base::source::PolicySource;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::inputs::policy_candidates::{Candidate, SetAside};
use crate::cli::report::formats::ReportFormat;
use crate::cli::report::formats::arguments::VerdictFormat;
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::{comment, document};
use crate::cli::terminal::{Format, Outcome};

pub(super) fn write(
    run: &CheckRun,
    overrides: &PolicyOverride,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let CheckRun { args, paths, .. } = run;
    let VerdictFormat::Common(ReportFormat::Plain(format)) = args.format else {
        bail!("--show-policies supports only the formats text, json and yaml");
    };
    let reader = crate::cli::inputs::manifest::ManifestReader::default();
    let mut objects = args.repository.read(&reader, paths, &args.inputs.meant.world)?;
    let mut clusters = Vec::new();
    for mut cluster in
        args.inputs.load_clusters(&mut objects, paths, &args.user(), overrides.read_options())?
    {
        cluster.loaded.subjects.clear();
        clusters.push(args.judge(cluster, overrides, None, admit)?);
    }
    if let Some(cause) = clusters.iter().find_map(|cluster| cluster.selection.list_error.as_ref()) {
        bail!("the policies of the cluster are unknown: {cause}");
    }
    let failures = &clusters[0].loaded.failures;
    for failure in failures {
        print_diagnostic(&format!("a policy may be missing: {failure}"));
    }
    let deployed = clusters.iter().filter(|cluster| !cluster.identity.is_manual);
    if format == Format::Json {
        let all = deployed.flat_map(|cluster| {
            cluster.selection.candidates.iter().map(|candidate| record(cluster, candidate))
        });
        report::write(out, &json!({"version": VERSION, "policies": all.collect::<Vec<_>>()}))?;
    } else {
        for cluster in deployed {
            if clusters.len() > 1 {
                write!(
                    out,
                    "{}",
                    comment(&format!("The policies of {}", cluster.identity.label()))
                )?;
            }
            write_text(cluster, out)?;
        }
    }
    Ok(Outcome::from_counts(0, failures.len()))
}

fn file_of(cluster: &ClusterVerdicts, candidate: &Candidate) -> Option<String> {
    let manifests = if candidate.source == PolicySource::Cluster {
        &cluster.policy_files
    } else {
        &cluster.written
    };
    let is_own = |object: &crate::base::object::Object| {
        object.value()["metadata"] == candidate.object.value()["metadata"]
    };
    let mut manifests =
        manifests.manifests().iter().filter(|_| candidate.source != PolicySource::BuiltIn);
    let mut exact = manifests.clone().filter(|manifest| manifest.object == candidate.object);
    // A snapshot's copy comes after that of the repository.
    let exact =
        if candidate.source == PolicySource::Cluster { exact.next_back() } else { exact.next() };
    let manifest = exact.or_else(|| manifests.find(|manifest| is_own(&manifest.object)))?;
    Some(format!("{}:{}", manifest.file, manifest.line))
}

fn spec_of(candidate: &Candidate) -> Value {
    if candidate.is_policy() && candidate.set_aside != Some(SetAside::Invalid) {
        effective_spec(&candidate.object)
    } else {
        candidate.object.value()["spec"].clone()
    }
}

fn record(cluster: &ClusterVerdicts, candidate: &Candidate) -> Value {
    let name = &cluster.identity.name;
    json!({
        "cluster": (!name.is_empty()).then_some(name),
        "kind": candidate.object.reference().kind,
        "name": candidate.name(),
        "from": candidate.source,
        "file": file_of(cluster, candidate),
        "setAside": candidate.set_aside.map(SetAside::describe),
        "spec": spec_of(candidate),
    })
}

fn write_text(cluster: &ClusterVerdicts, out: &mut dyn Write) -> anyhow::Result<()> {
    let title = |candidate: &Candidate| {
        let file = file_of(cluster, candidate).map(|file| format!(", {file}")).unwrap_or_default();
        format!(
            "{} {} ({}{file})",
            candidate.object.reference().kind,
            candidate.name(),
            candidate.source.label()
        )
    };
    for candidate in &cluster.selection.candidates {
        let line = match candidate.set_aside {
            Some(cause) => format!("set aside: {}: {}", title(candidate), cause.describe()),
            None => format!("applies: {}", title(candidate)),
        };
        write!(out, "{}", comment(&line))?;
    }
    for candidate in cluster.selection.applied() {
        let reference = candidate.object.reference();
        let object = json!({
            "apiVersion": reference.api_version(),
            "kind": reference.kind,
            "metadata": {"name": reference.name},
            "spec": spec_of(candidate),
        });
        write!(
            out,
            "---\n{}{}",
            comment(&title(candidate)),
            document(&object).trim_start_matches("---\n")
        )?;
    }
    Ok(())
}

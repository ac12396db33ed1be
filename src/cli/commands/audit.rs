//! `firebreak audit`: judges the existing objects of a cluster again, like the background audit of
//! `serve`.

use std::io::Write;

use anyhow::bail;
use clap::Args;
use jiff::Timestamp;

use super::check::VerdictArgs;
use super::check::verdicts::CheckOutput;
use crate::admit::audit::{AuditContext, is_database, select_chaos};
use crate::admit::{Context, admit};
use crate::api::policy::GROUP;
use crate::base::object::{Object, escape_to_one_line};
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::cli::inputs::cluster::{read_worlds, split_with_profiles};
use crate::cli::inputs::databases::BackupContextSource;
use crate::cli::inputs::live::{
    LiveClusterArgs, LiveClusterState, experiments_list_failure, list_failures,
};
use crate::cli::inputs::manifest::{Manifest, ManifestReader};
use crate::cli::inputs::manifest_lookup::ManifestLookup;
use crate::cli::inputs::policies::ReadOptions;
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::inputs::project::{HasInputs, Inputs};
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::{ClusterInputs, FieldPositions, InputRequest, LoadedInputs};
use crate::cli::report::backup_defaults::BackupPreview;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::stored_runs::list_experiments;
use crate::gate::ClusterIdentity;
use crate::model::assessment::{Assessment, Thresholds};
use crate::model::inventory::Origin;
use crate::run::sanctioned::KIND;

/// Arguments of `audit`.
#[derive(Debug, Clone, Args)]
pub(crate) struct AuditArgs {
    /// Files or directories to audit, or `-` for standard input. If omitted, audits the whole
    /// cluster: chaos objects that can still inject faults, sanctioned experiments and databases
    paths: Vec<String>,
    #[command(flatten)]
    verdict_args: VerdictArgs,
}

/// The loaded inputs, and the subjects to judge in addition to the databases.
type AuditInput = (LoadedInputs, Vec<InputRequest>);

impl AuditArgs {
    /// Judges all existing objects and writes the verdicts.
    ///
    /// # Errors
    /// Fails if the cluster or a policy cannot be read, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let args = &self.verdict_args;
        let overrides = args.overrides()?;
        let user = self.verdict_args.user();
        let rejudge = |context: Context<'_>, request: &Request, now| {
            let Some(object) = &request.object else {
                return admit(context, request, now);
            };
            let audit = AuditContext {
                inventory: context.inventory,
                policies: context.policies,
                account: &context.run_account(),
                now,
            };
            audit.judge(object, &user)
        };
        let mut objects = RepositoryObjects::default();
        let mut judged = Vec::new();
        if self.paths.is_empty() {
            for (identity, (loaded, existing)) in self.read_clusters(overrides.read_options())? {
                let cluster = ClusterInputs {
                    identity,
                    loaded,
                    policy_files: PolicyFiles::default(),
                    own_policies: PolicyFiles::default(),
                    declared: None,
                };
                judged.push(args.judge(cluster, &overrides, Some(existing), rejudge)?);
            }
        } else {
            objects = args.inputs.read_repository(&args.repository, &self.paths)?;
            for cluster in args.inputs.load_clusters(
                &mut objects,
                &self.paths,
                &user,
                overrides.read_options(),
            )? {
                judged.push(args.judge(cluster, &overrides, None, rejudge)?);
            }
        }
        let output = CheckOutput {
            command: "firebreak audit",
            exempt: args.exempt_command(&self.paths, Vec::new()),
            destination: args.inputs.meant.live.destination(),
            ..CheckOutput::of(judged, objects)
        };
        args.write(output, out)
    }

    fn read_clusters(
        &self,
        options: ReadOptions<'_>,
    ) -> anyhow::Result<Vec<(ClusterIdentity, AuditInput)>> {
        let inputs = &self.verdict_args.inputs;
        let now = inputs.now;
        if inputs.meant.is_live()? {
            if inputs.namespace.is_some() {
                print_diagnostic(
                    "note: an audit covers all namespaces; the namespace applies only to manifests",
                );
            }
            return Ok(vec![(
                ClusterIdentity::default(),
                load_live(&inputs.meant.live, options, now)?,
            )]);
        }
        if inputs.meant.world.is_empty() {
            bail!("nothing to audit: specify PATHS, --world or --context");
        }
        let worlds = read_worlds(
            &ManifestReader::with_namespace(&inputs.default_namespace()?),
            &inputs.meant.world,
        )?;
        let clusters: Vec<_> = worlds
            .into_iter()
            .map(|(identity, world)| (identity, load_recorded(world, options.profiles, now)))
            .collect();
        if clusters.iter().all(|(_, (_, others))| others.is_empty()) {
            let results = clusters
                .iter()
                .map(|(_, (loaded, _))| inputs.meant.require_workloads(&loaded.inventory));
            results.reduce(Result::or).transpose()?;
        }
        Ok(clusters)
    }
}

/// Corrects the previews by the backups that exist, and describes the problems that they do not show.
pub(super) fn assess_backups(previews: &mut [BackupPreview], loaded: &LoadedInputs) -> Vec<String> {
    let LoadedInputs { inventory, now, .. } = loaded;
    for preview in previews.iter_mut() {
        preview.assess(inventory, *now);
    }
    let databases =
        inventory.groups().filter_map(|(_, group)| Assessment::of_data(inventory, group, *now));
    let mut remarks = Vec::new();
    for database in databases {
        let is_shown = database.latest().is_err()
            && previews
                .iter()
                .any(|preview| database.group.is_resource(preview.object().reference()));
        let problems =
            database.problems(Thresholds::DEFAULT).into_iter().skip(usize::from(is_shown));
        remarks.extend(problems.filter(|problem| !problem.is_unknown()).map(|problem| {
            format!("warning: {}", escape_to_one_line(&database.describe(&problem)))
        }));
    }
    remarks
}

/// Loads the existing objects of a live cluster.
fn load_live(
    access: &LiveClusterArgs,
    options: ReadOptions<'_>,
    now: Option<Timestamp>,
) -> anyhow::Result<AuditInput> {
    let LiveClusterState { cluster, permitted } = access.read_with(options)?;
    let inventory = cluster.inventory();
    let existing = select_chaos(cluster.full_objects(), |it| it, &inventory).into_iter();
    let mut existing: Vec<Object> = existing.cloned().collect();
    let mut failures = list_failures(&cluster, "judged");
    match access.with_client(list_experiments)? {
        Ok(experiments) => existing.extend(experiments),
        Err(error) => failures.push(experiments_list_failure(&error)),
    }
    let cluster_access = BackupContextSource::from_cluster(access, &cluster);
    let databases = cluster_access.databases().into_iter();
    let databases = databases.filter_map(|it| it.request.object);
    let loaded = LoadedInputs {
        subjects: databases.map(live_subject).collect(),
        inventory,
        permitted,
        sight: cluster_access,
        now: now.unwrap_or_else(Timestamp::now),
        skipped: Vec::new(),
        failures,
        places: FieldPositions::new(),
    };
    Ok((loaded, existing.into_iter().map(live_subject).collect()))
}

/// Wraps an object of a live cluster. It has no file, so a path built from its name stands in for
/// output formats that need one.
fn live_subject(object: Object) -> InputRequest {
    let it = object.reference();
    let segments = ["cluster", &it.namespace, &it.kind, &it.name];
    let segments = segments.into_iter().filter(|it| !it.is_empty());
    InputRequest {
        source: SourceLocation::without_line(segments.collect::<Vec<_>>().join("/")),
        request: Request::create(object, User::default()),
    }
}

/// Loads the existing objects of a recorded cluster.
fn load_recorded(
    mut world: crate::cli::inputs::manifest::ManifestSet,
    profiles: &[Object],
    now: Option<Timestamp>,
) -> AuditInput {
    let mut related = ManifestLookup::default();
    for manifest in &world.manifests {
        related.put(&manifest.object);
    }
    let all = world.manifests.iter();
    let experiments = all.filter(|it| it.object.is(GROUP, KIND)).cloned();
    let mut others: Vec<Manifest> = experiments.collect();
    let (inventory, permitted) = split_with_profiles(&mut world, Origin::Recorded, profiles);
    let (databases, rest): (Vec<Manifest>, Vec<Manifest>) =
        world.manifests.into_iter().partition(|it| is_database(&it.object));
    others.extend(select_chaos(rest.into_iter(), |it| &it.object, &inventory));
    let positions_of = |it: &Manifest| ((it.file.clone(), it.line), it.positions.clone());
    let loaded = LoadedInputs {
        places: databases.iter().chain(&others).map(positions_of).collect(),
        subjects: databases.into_iter().map(manifest_subject).collect(),
        inventory,
        permitted,
        sight: BackupContextSource::Files(Box::new(related)),
        now: now.unwrap_or_else(Timestamp::now),
        skipped: world.skipped.iter().map(SourceLocation::from).collect(),
        failures: Vec::new(),
    };
    (loaded, others.into_iter().map(manifest_subject).collect())
}

fn manifest_subject(manifest: Manifest) -> InputRequest {
    InputRequest {
        source: SourceLocation::from(&manifest),
        request: Request::create(manifest.object, User::default()),
    }
}

impl HasInputs for AuditArgs {
    fn inputs(&mut self) -> Inputs<'_> {
        Inputs { needs_cluster: self.paths.is_empty(), ..self.verdict_args.inputs() }
    }
}

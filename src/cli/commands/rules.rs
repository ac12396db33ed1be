//! `firebreak rules`: evaluates CEL rule expressions from the command line.

use std::io::Write;

use anyhow::Context as _;
use clap::{Args, Subcommand};
use jiff::Timestamp;

use crate::base::object::Object;
use crate::base::request::{Operation, Request, User};
use crate::chaos;
use crate::cli::inputs::cluster::{ClusterArgs, read_world_inventory};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::terminal::Outcome;
use crate::cli::{inputs, report};
use crate::guard::blast;
use crate::guard::policy::rules::{MaybeKnown, RuleInputs, evaluate_expression};
use crate::model::inventory::Inventory;

/// Arguments of `rules`.
#[derive(Debug, Clone, Args)]
pub(crate) struct RulesArgs {
    #[command(subcommand)]
    command: RulesSubcommand,
}

#[derive(Debug, Clone, Subcommand)]
enum RulesSubcommand {
    /// Evaluate an expression for an object and print the result as JSON
    Eval(EvalArgs),
}

/// Arguments of `rules eval`.
#[derive(Debug, Clone, Args)]
struct EvalArgs {
    /// CEL expression, as written in a policy
    expression: String,
    /// File with the object or an AdmissionReview for it, or `-` for standard input
    #[arg(long, value_name = "FILE")]
    object: String,
    /// File with the old object, to evaluate an update
    #[arg(long, value_name = "FILE")]
    old: Option<String>,
    /// Files or directories with the cluster state, from `kubectl get -o yaml`. Without this or a live cluster, `blast`
    /// and `namespaceObject` are unknown, and an expression that reads them fails
    #[arg(long)]
    world: Vec<String>,
    #[command(flatten)]
    live: LiveClusterArgs,
    /// User to evaluate the request as
    #[arg(long = "as", value_name = "USER", default_value = "")]
    user: String,
    /// Group of the user. Can be repeated
    #[arg(long = "as-group", value_name = "GROUP")]
    groups: Vec<String>,
    /// Namespace for objects that do not specify one
    #[arg(long, short, default_value = "default")]
    namespace: String,
    /// Time to evaluate at, in RFC 3339 format. Defaults to the current time
    #[arg(long)]
    now: Option<Timestamp>,
}

impl RulesArgs {
    /// Runs the subcommand.
    ///
    /// # Errors
    /// Fails if an input cannot be read, or the expression cannot be evaluated.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        match &self.command {
            RulesSubcommand::Eval(eval) => eval.run(out),
        }
    }
}

impl EvalArgs {
    fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let reader = ManifestReader { namespace: &self.namespace, ..ManifestReader::default() };
        let cluster = ClusterArgs { world: self.world.clone(), live: self.live.clone() };
        let inventory = match self.world.as_slice() {
            _ if cluster.is_live()? => cluster.read_inventory(&[])?,
            [] => Inventory::new_unavailable("no cluster state was given; specify --world"),
            paths => read_world_inventory(&reader, paths)?,
        };
        let request = self.request(&reader)?;
        let now = self.now.unwrap_or_else(Timestamp::now);
        let experiment = experiment(&request, &inventory);
        let experiment = experiment.as_ref().map_err(Clone::clone);
        let blast = match (inventory.unavailable(), &experiment) {
            (Some(reason), _) => Err(reason.to_owned()),
            (None, Ok(experiment)) => Ok(blast::measure(experiment, &inventory)),
            (None, Err(reason)) => Err(reason.clone()),
        };
        let blast = blast.as_ref().map_err(Clone::clone);
        let facts = RuleInputs::for_request(&request, &inventory, now, experiment, blast);
        let value = evaluate_expression(&self.expression, &facts).map_err(anyhow::Error::msg)?;
        report::write(out, &value)?;
        Ok(Outcome::Fine)
    }

    fn request(&self, reader: &ManifestReader<'_>) -> anyhow::Result<Request> {
        let user = User { groups: self.groups.clone(), ..User::named(&self.user) };
        let request = inputs::request(read_single_object(reader, &self.object)?, &user)?;
        let Some(old) = &self.old else {
            return Ok(request);
        };
        Ok(Request {
            operation: Operation::Update,
            old_object: Some(read_single_object(reader, old)?),
            ..request
        })
    }
}

/// Reads a file that must contain exactly one object.
fn read_single_object(reader: &ManifestReader<'_>, path: &str) -> anyhow::Result<Object> {
    let paths = [path.to_owned()];
    let reading = reader.read(&paths, &mut std::io::stdin().lock());
    let reading = reading.into_result()?;
    let count = reading.manifests.len();
    let mut manifests = reading.manifests.into_iter();
    let first = manifests.next().filter(|_| count == 1);
    let object = first.map(|manifest| manifest.object);
    object.with_context(|| format!("{path}: expected one object, found {count}"))
}

/// Returns the experiment that the request would start, or the reason that it is unknown.
fn experiment(request: &Request, inventory: &Inventory) -> MaybeKnown<chaos::Experiment> {
    let object = request.object.as_ref().or(request.old_object.as_ref());
    let object = object.ok_or_else(|| "the request has no object".to_owned())?;
    let reading = match &request.object {
        Some(object) => chaos::read(object, inventory.referenced_objects()),
        None => chaos::read_removal(object, request.grace),
    };
    let experiment = reading.map_err(|problem| problem.to_string())?;
    experiment.ok_or_else(|| format!("{} is not a chaos object", object.reference()))
}

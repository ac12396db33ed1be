//! The command line. Commands compute the webhook's verdicts for files or for a live cluster. Apart
//! from `serve`, only `run`, `stop`, `resume`, `approve`, `notify`, `undelete`, `restore`, `rehearse` and `ui` write to a
//! cluster.

#![allow(
    clippy::disallowed_methods,
    reason = "the CLI is the I/O layer, so it may use files and the clock"
)]

pub mod terminal;
pub mod inputs;
pub mod report;
pub mod commands;
mod flags;
mod help;
mod completion;
pub(crate) mod invocation;

use std::io::Write;
use std::process::ExitCode;

use clap::{CommandFactory as _, Parser, Subcommand};

use commands::approve::ApproveArgs;
use commands::audit::AuditArgs;
use commands::backups::BackupsArgs;
use commands::check::CheckArgs;
use commands::completions::CompletionsArgs;
use commands::databases::DatabasesArgs;
use commands::demo::DemoArgs;
use commands::denials::DenialsArgs;
use commands::doctor::DoctorArgs;
use commands::dr::DrArgs;
use commands::exempt::ExemptArgs;
use commands::explain::ExplainArgs;
use commands::hash_names::HashNamesArgs;
use commands::init::InitArgs;
use commands::kinds::KindsArgs;
use commands::man::ManArgs;
use commands::manifests::ManifestsArgs;
use commands::notify::NotifyArgs;
use commands::plan::PlanArgs;
use commands::rehearse::RehearseArgs;
use commands::replay::ReplayArgs;
use commands::report::ReportArgs;
use commands::restore::RestoreArgs;
use commands::resume::ResumeArgs;
use commands::review::ReviewArgs;
use commands::risks::RisksArgs;
use commands::rules::RulesArgs;
use commands::run::RunArgs;
use commands::schedule::ScheduleArgs;
use commands::schema::SchemaArgs;
use commands::serve::ServeArgs;
use commands::snapshot::SnapshotArgs;
use commands::status::StatusArgs;
use commands::stop::StopArgs;
use commands::test::TestArgs;
use commands::ui::UiArgs;
use commands::undelete::UndeleteArgs;
use commands::version::VersionArgs;
use inputs::fleet::InFleet;
use inputs::project::InProject;
use invocation::Invocation;
use terminal::is_broken_pipe;
use terminal::output::ConvertingWriter;
use terminal::sanitize::print_diagnostic;

use crate::api::policy::edition::Edition;
use crate::base::advice::Destination;

pub(crate) use terminal::Outcome;

/// Keeps your own tools from taking down your databases on Kubernetes
#[derive(Debug, Parser)]
#[command(version, about)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Edition that a script was written for. There is only 2027
    #[arg(long, global = true, hide = true, value_name = "YEAR")]
    edition: Option<Edition>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check chaos, manifests or a pull request against policies
    ///
    /// With --base, it is the gate for a pull request. Exits with 1 if any object is denied, and with 2 if an input
    /// could not be read or judged.
    Check(CheckArgs),
    /// Check existing objects in a cluster against policies
    ///
    /// Exits with 1 if any object would be denied now.
    Audit(InProject<AuditArgs>),
    /// Show the worst-case blast radius of chaos objects
    Plan(InProject<PlanArgs>),
    /// List the recognized databases, or explain one
    ///
    /// Reads --world, the world of the project file, or else the current context.
    Databases(InFleet<DatabasesArgs>),
    /// List the backups of every database, and what is wrong with them
    ///
    /// Reads --world, the world of the project file, or else the current context. Exits with 1 if there is a problem.
    Backups(InFleet<BackupsArgs>),
    /// List the weak spots of every database, worst first
    ///
    /// Only reads, and needs nothing installed. Exits with 1 for a finding of --fail-on, and with 2 if an input cannot be read.
    Risks(InFleet<RisksArgs>),
    /// Compare the verdicts of two versions of policies
    ///
    /// Checks the same chaos objects against both versions, and shows which are newly denied or
    /// newly allowed.
    Review(InProject<ReviewArgs>),
    /// Run policy tests
    ///
    /// Exits with 1 if any test fails.
    Test(TestArgs),
    /// Set a repository up, or draft a policy, experiment or profile
    ///
    /// Without a command, writes the project file and the draft policies, and prints the line for CI. It overwrites nothing.
    Init(InProject<InitArgs>),
    /// Print an Exemption for denied chaos, or override a denial
    ///
    /// Judges the object again with the narrowest Exemption. Exits with 1 if none can admit it, or if an
    /// override waits for a second person.
    Exempt(InProject<ExemptArgs>),
    /// Bring a deleted database back from its volumes or its backup
    ///
    /// Runs with your own permissions. Shows its plan and asks first, and can be run again after an interruption. Exits
    /// with 1 if something has to be done first. Without a name, lists the deleted databases.
    Undelete(UndeleteArgs),
    /// Restore a database to an earlier time, as a copy beside it
    ///
    /// Runs with your own permissions, needs nothing installed, and never changes the original. Without a time or a backup, shows
    /// what can be reached. Exits with 1 if the restore is refused or fails, or if a drill does not pass.
    Restore(RestoreArgs),
    /// Try a change or a fault on a twin of a database
    ///
    /// Restores the twin from the latest backup, and discards it afterwards. Runs with your own permissions, needs nothing
    /// installed, and never changes the original. Exits with 0 only if the rehearsal passes.
    Rehearse(RehearseArgs),
    /// Say what a reason, finding, alert or field means, and what to do
    ///
    /// Also explains metrics, annotations, operators, chart values and settings. Needs no cluster.
    Explain(ExplainArgs),
    /// Write JSON Schemas for editors and kubeconform
    Schema(SchemaArgs),
    /// Show what firebreak does, on a made-up shop
    ///
    /// Starts the webhook on loopback, and sends it a few requests. Needs no cluster.
    Demo(DemoArgs),
    /// Run the admission webhooks and controllers
    Serve(ServeArgs),
    /// Check the installation in a live cluster, and suggest fixes
    ///
    /// Only reads and sends dry runs. Exits with 1 if there is a problem, and otherwise with 2 if
    /// a check could not be made.
    Doctor(InFleet<DoctorArgs>),
    /// List the supported kinds of chaos objects and databases
    Kinds(KindsArgs),
    /// Evaluate CEL rule expressions
    Rules(RulesArgs),
    /// Preview experiment schedules
    Schedule(InProject<ScheduleArgs>),
    /// Validate and import disaster recovery scenarios
    Dr(InProject<DrArgs>),
    /// Run a sanctioned experiment now
    Run(RunArgs),
    /// Stop one experiment run, or all chaos
    ///
    /// With --all, exits with 1 if any chaos may still be live.
    Stop(InFleet<StopArgs>),
    /// Release an emergency stop, or restart a schedule
    Resume(InFleet<ResumeArgs>),
    /// Approve a run that is waiting for approval
    Approve(ApproveArgs),
    /// Show live chaos, experiment runs and emergency stops
    Status(InFleet<StatusArgs>),
    /// Serve the console for a browser on this machine
    ///
    /// Reads --world, the world of the project file, or else the current context.
    Ui(InFleet<UiArgs>),
    /// Write the report of a run or of a period
    ///
    /// Reads --world, the world of the project file, or else the current context. Exits with 2 if the report is incomplete.
    Report(InFleet<ReportArgs>),
    /// List recent denials, and what Audit mode would have denied
    ///
    /// Reads --world, the world of the project file, or else the current context.
    Denials(InFleet<DenialsArgs>),
    /// Test a notification route
    Notify(NotifyArgs),
    /// Save the state of a live cluster for use with `--world`
    Snapshot(SnapshotArgs),
    /// Replay admission reviews recorded by `serve --record`
    ///
    /// Exits with 1 if any verdict differs from the recorded one.
    Replay(ReplayArgs),
    /// Pseudonymize manifests to match `snapshot --hash-names`
    HashNames(HashNamesArgs),
    /// Print the CustomResourceDefinitions
    #[command(hide = true)]
    Crds,
    /// Print the RBAC roles of an installation
    Manifests(ManifestsArgs),
    /// Show the versions of the client and the server
    ///
    /// Only reads and sends dry runs. Exits with 2 if the cluster cannot be reached.
    Version(InFleet<VersionArgs>),
    /// Print a shell completion script
    #[command(alias = "completion")]
    Completions(CompletionsArgs),
    /// Write the man pages to a directory
    #[command(hide = true)]
    Man(ManArgs),
}

/// Returns the definition of all commands and flags.
fn command() -> clap::Command {
    flags::with_shared_flags(Cli::command())
}

/// Parses the process arguments and runs the command.
///
/// The exit code is 0 if nothing was denied, 1 if something was, and 2 for a usage error or
/// unreadable input.
#[must_use]
pub fn run() -> ExitCode {
    let mut out = anstream::AutoStream::auto(std::io::stdout()).lock();
    let (invocation, destination) = invocation::parse_args();
    let outcome = match invocation {
        Invocation::Command(cli) => dispatch(&cli.command, &mut out),
        Invocation::ConvertedCommand(cli, conversion) => {
            let mut out = ConvertingWriter::new(out, conversion);
            let outcome = dispatch(&cli.command, &mut out);
            let flushed = out.flush();
            outcome.and_then(|outcome| Ok(flushed.map(|()| outcome)?))
        }
        Invocation::Completion(text, outcome) => {
            out.write_all(text.as_bytes()).map(|()| outcome).map_err(Into::into)
        }
    };
    exit_code(outcome, &destination)
}

/// Prints the error, if there is one.
fn exit_code(outcome: anyhow::Result<Outcome>, destination: &Destination) -> ExitCode {
    match outcome {
        Ok(Outcome::Fine) => ExitCode::SUCCESS,
        Ok(Outcome::Denied) => ExitCode::from(1),
        Ok(Outcome::Failed) => ExitCode::from(2),
        Ok(Outcome::Ended(code)) => ExitCode::from(code),
        Err(error) if is_broken_pipe(&error) => ExitCode::from(2),
        Err(error) => {
            print_diagnostic(&terminal::error_text(&error, destination));
            ExitCode::from(2)
        }
    }
}

fn dispatch(command: &Command, out: &mut dyn Write) -> anyhow::Result<Outcome> {
    match command {
        Command::Check(check) => check.run(out),
        Command::Audit(audit) => audit.resolve().and_then(|args| args.run(out)),
        Command::Plan(plan) => plan.resolve().and_then(|args| args.run(out)),
        Command::Databases(databases) => databases.run(DatabasesArgs::run, out),
        Command::Backups(backups) => backups.run(BackupsArgs::run, out),
        Command::Risks(risks) => risks.run(RisksArgs::run, out),
        Command::Review(review) => review.resolve().and_then(|args| args.run(out)),
        Command::Test(test) => test.run(out),
        Command::Init(init) => init.resolve().and_then(|args| args.run(out)),
        Command::Exempt(exempt) => exempt.resolve().and_then(|args| args.run(out)),
        Command::Restore(restore) => restore.run(out),
        Command::Rehearse(rehearse) => rehearse.run(out),
        Command::Undelete(undelete) => undelete.run(out),
        Command::Explain(explain) => explain.run(out),
        Command::Schema(schema) => schema.run(out),
        Command::Demo(demo) => demo.run(out),
        Command::Serve(serve) => serve.run(out),
        Command::Doctor(doctor) => doctor.run(DoctorArgs::run, out),
        Command::Kinds(kinds) => kinds.run(out),
        Command::Rules(rules) => rules.run(out),
        Command::Schedule(schedule) => schedule.resolve().and_then(|args| args.run(out)),
        Command::Dr(dr) => dr.resolve().and_then(|args| args.run(out)),
        Command::Run(run) => run.run(out),
        Command::Stop(stop) => stop.run(StopArgs::run, out),
        Command::Resume(resume) => resume.run(ResumeArgs::run, out),
        Command::Approve(approve) => approve.run(out),
        Command::Status(status) => status.run(StatusArgs::run, out),
        Command::Ui(ui) => ui.run(UiArgs::run, out),
        Command::Report(report) => report.run(ReportArgs::run, out),
        Command::Denials(denials) => denials.run(DenialsArgs::run, out),
        Command::Notify(notify) => notify.run(out),
        Command::Snapshot(snapshot) => snapshot.run(out),
        Command::Replay(replay) => replay.run(out),
        Command::HashNames(hash_names) => hash_names.run(out),
        Command::Crds => commands::crds::run(out),
        Command::Manifests(manifests) => manifests.run(out),
        Command::Version(version) if version.args.client => version.args.run(out),
        Command::Version(version) => version.run(VersionArgs::run, out),
        Command::Completions(completions) => completions.run(out),
        Command::Man(man) => man.run(),
    }
}

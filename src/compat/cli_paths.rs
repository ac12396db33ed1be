//! Old names in `cli`.

/// Modules whose items now have other homes. They are outside `aliases!`, so that their users get no new warning.
pub(crate) mod moved {
    /// The preview of backup defaults.
    pub mod backups {
        pub use crate::cli::report::backup_defaults::*;
    }

    /// The commands that act on runs.
    pub mod runs {
        pub use crate::cli::commands::approve::ApproveArgs;
        pub use crate::cli::commands::run::{RunArgs, follow};
        pub use crate::cli::commands::stop::StopArgs;
        pub use crate::compat::cli_paths::cli_runs::*;
    }
}

aliases! {
    cli {
        pub use crate::cli::inputs::{examples, lookup, windows};
        pub use crate::compat::cli_paths::moved::runs;
        pub use crate::cli::commands::status;
        pub use crate::cli::report::{footer, formats};
        pub use crate::cli::terminal::{sanitize, style};
        pub use crate::compat::cli_paths::moved::backups;
        pub mod review { pub use crate::cli::commands::review::*; }
        pub mod test { pub use crate::cli::commands::test::*; }
        pub mod closing {
            deprecated! {
                pub use crate::cli::report::footer::{counts_line as counts, write_skipped as left_aside, write_not_judged as not_judged, policies_line as policies, total};
            }
        }
        pub mod program {
            deprecated! {
                pub use crate::cli::invocation::{CompletionsArgs as Completions, ManArgs as Manual};
            }
        }
        pub mod shown {
            deprecated! {
                pub use crate::cli::terminal::sanitize::{escape_ci_commands as harmless, escape_ci_commands_in_json as harmless_json, print_diagnostic as say, sanitize_text as seen, write_sanitized as shown};
            }
        }
    }
    cli_audit {
        pub use crate::cli::commands::audit::AuditArgs as Auditing;
    }
    cli_backups {
        pub use crate::cli::report::backup_defaults::{BackupPreview as Answer, UnprotectedDatabase as Unprotected, preview as answer, missing_crd_hint as missing_definition, write_notices as notices};
        pub fn stored(out: &mut dyn std::io::Write, (source, name): (&crate::cli::inputs::location::SourceLocation, &str), (before, after): (&crate::base::object::Object, &crate::base::object::Object)) -> anyhow::Result<()> { crate::cli::report::backup_defaults::write_object_diff(out, source, name, before, after) }
    }
    cli_check {
        pub use crate::cli::commands::check::CheckArgs as Check;
    }
    cli_demo {
        pub use crate::cli::commands::demo::DemoArgs as Demo;
    }
    cli_demo_backup {
        pub use crate::cli::commands::demo::backup::mutating_webhook as giver;
    }
    cli_dr {
        pub use crate::cli::commands::dr::{DrArgs as Disasters, read_document as document};
        pub use crate::cli::inputs::scenarios::read_scenarios as scenarios;
        pub mod guard {
            deprecated! {
                pub use crate::cli::commands::dr::preview::denial_reasons as denied;
            }
        }
    }
    cli_dr_import {
        pub use crate::cli::commands::dr::import::DrImportArgs as Importing;
    }
    cli_examples {
        pub use crate::cli::inputs::examples::{ExampleDatabases as Databases, parse_expectation as expectation, require_all as whole, backup_default_objects as written_defaults};
    }
    cli_formats {
        pub use crate::cli::report::formats::{EntryStatus as Ending, ReportEntry as Entry, CiFormat as Form, Severity as Weight, ReportFormat as Written};
        pub use crate::base::object::escape_invisible as visible;
        pub mod explained {
            deprecated! {
                pub use crate::cli::report::formats::explanations::{Explanation, explanation};
            }
        }
        pub mod place {
            deprecated! {
                pub use crate::cli::report::formats::location::{FileLocation as Place, RepoRoot as Tree};
            }
        }
    }
    cli_formats_entry {
        pub use crate::cli::report::formats::{EntryStatus as Ending, ReportEntry as Entry, Severity as Weight};
    }
    cli_formats_markdown {
        pub use crate::cli::report::formats::markdown::{escape as inert, truncate as shortened};
    }
    cli_hash_names {
        pub use crate::cli::commands::hash_names::{HashNamesArgs as HashNames, PseudonymizeArgs as Naming, pseudonymize as hashed, print_warnings as tell};
    }
    cli_inputs {
        pub use crate::cli::inputs::{InputArgs as Inputs, LoadedInputs as Loaded, FieldPositions as Places, InputRequest as Subject, SubmitterArgs as Submitter};
        pub mod vicinity {
            deprecated! {
                pub use crate::cli::inputs::manifest_lookup::{ManifestLookup as Vicinity, database_kind as database};
            }
        }
    }
    cli_inputs_cluster {
        pub use crate::cli::inputs::cluster::{ClusterArgs as Meant, exclude_world as believed, read_world as recorded, split_policies as told, read_world_inventory as world};
    }
    cli_inputs_databases {
        pub use crate::cli::inputs::databases::{DatabaseQuery as Asked, BackupContextSource as Sight, InspectFn as Tell};
    }
    cli_inputs_files {
        pub use crate::cli::inputs::files::{DirListing as Found, MANIFEST_EXTENSIONS as MANIFESTS, find_manifests as below, has_extension as ends_with, expand_paths as given, read_file as text, read_stream as text_of, find_by_extension as with_endings};
    }
    cli_inputs_live {
        pub use crate::cli::inputs::live::{LiveClusterState as Found, LiveClusterArgs as Live, list_failures as unlisted};
    }
    cli_inputs_manifest {
        pub use crate::cli::inputs::manifest::{ManifestReader as Reader, ManifestSet as Reading, SkippedDocument as Skipped};
    }
    cli_inputs_policies {
        pub use crate::cli::inputs::policies::{PolicyOverride as Instead, WorldPolicies as Permitted, ActivePolicies as Rules, is_policy_kind as is_rule};
    }
    cli_kinds {
        pub use crate::cli::commands::kinds::KindsArgs as Listing;
    }
    cli_lookup {
        pub use crate::cli::inputs::lookup::{NamespacedName as Called, list_visible as all, with_timeout as ask, is_outcome_unknown as is_unanswered, explain_not_installed as uninstalled};
    }
    cli_manifests {
        pub use crate::cli::commands::manifests::{CompatibilityArgs as Age, ManifestsArgs as Manifests, ManifestPart as Part, to_yaml as text};
    }
    cli_plan {
        pub use crate::cli::commands::plan::PlanArgs as Planning;
    }
    cli_plan_offers {
        pub use crate::cli::commands::plan::offers::DatabaseOffer as Offered;
        pub fn write(out: &mut dyn std::io::Write, (results, loaded): (Vec<crate::cli::commands::plan::offers::DatabaseOffer>, crate::cli::inputs::LoadedInputs), format: crate::cli::terminal::Format) -> anyhow::Result<()> { crate::cli::commands::plan::offers::write_offers(out, results, loaded, format) }
    }
    cli_replay {
        pub use crate::cli::commands::replay::ReplayArgs as Replaying;
    }
    cli_replay_case {
        pub use crate::cli::commands::replay::case::to_test as case;
    }
    cli_replay_report {
        pub use crate::cli::commands::replay::report::{ReplayResult as Replayed, ReplaySummary as Summary};
    }
    cli_report {
        pub use crate::compat::cli_paths::moved::backups;
        pub use crate::cli::report::{ReportedViolation as Broken, ReportedObject as Named, count_not_judged as pass, build_check_result as result};
        pub use crate::cli::inputs::location::{InputFailure as Failure, SourceLocation as Source};
    }
    cli_review {
        pub use crate::cli::commands::review::ReviewArgs as Reviewing;
        pub mod page {
            deprecated! {
                pub use crate::cli::commands::review::markdown::write;
            }
        }
        pub mod written {
            deprecated! {
                pub use crate::cli::commands::review::clauses::{Clause, clauses, compile, select_policies as ours, limit_title as titled};
            }
        }
    }
    cli_review_compare {
        pub use crate::cli::commands::review::compare::{ClauseEffect as Effect, VerdictPair as Pair, VerdictChange as Turn, judge_both as judged, count_lifted as lifted};
    }
    cli_review_diff {
        pub use crate::cli::commands::review::diff::{PolicyChange as Changed, diff_policies as changed};
    }
    cli_review_findings {
        pub use crate::cli::commands::review::findings::from_report as of;
    }
    cli_review_git {
        pub use crate::cli::commands::review::git::{SourceFile as Text, resolve_commit as commit, read_files as files, path_exists as has};
    }
    cli_review_objects {
        pub use crate::cli::commands::review::objects::{ReviewInputArgs as Against, ReviewInputs as Objects};
    }
    cli_review_report {
        pub use crate::cli::commands::review::report::{ObjectChange as Change, VersionVerdict as Said, ShadowedClause as Shadowed, ReviewSummary as Summary, ChangeKind as Turned, UnusedClause as Unused};
    }
    cli_review_text {
        pub use crate::cli::commands::review::text::{ListFrame as Frame, describe_shadowing as beside, diff_violations as differing, describe_idle as idle, write_list as list, change_label as turn, format_value as value};
    }
    cli_review_version {
        pub use crate::cli::commands::review::version::PolicyVersion as Version;
    }
    cli_rules {
        pub use crate::cli::commands::rules::RulesArgs as RulesCommand;
    }
    cli_runs {
        pub use crate::cli::commands::approve::ApproveArgs as Approving;
        pub use crate::cli::commands::run::RunArgs as Running;
        pub use crate::cli::commands::stop::StopArgs as Stopping;
    }
    cli_runs_follow {
        pub use crate::cli::commands::run::follow::{RunFollower as Followed, report_failure as failed, warn_run_continues as goes_on};
    }
    cli_schedule {
        pub use crate::cli::commands::schedule::{ScheduleArgs as Schedules, compile_experiment as compiled, read_experiments as experiments};
    }
    cli_serve {
        pub use crate::cli::commands::serve::ServeArgs as Serve;
    }
    cli_snapshot {
        pub use crate::cli::commands::snapshot::{SnapshotArgs as Snapshot, empty_list as nothing};
        pub use crate::cli::terminal::yaml_text::to_yaml as document;
    }
    cli_status {
        pub use crate::cli::commands::status::{SecondsRange as Seconds, StatusArgs as Telling};
    }
    cli_test {
        pub use crate::cli::commands::test::TestArgs as Testing;
        pub mod list {
            deprecated! {
                pub use crate::cli::commands::test::yaml::{YamlParser as List, format_expect as field};
            }
        }
        pub mod page {
            deprecated! {
                pub use crate::cli::commands::test::markdown::MarkdownParser as Page;
            }
        }
        pub mod scene {
            deprecated! {
                pub use crate::cli::commands::test::fixture::{LoadResult as Given, FixturePolicies as Rules, Fixture as Scene, ManifestCache as Shelf, FixtureWorld as World, require_complete as whole};
            }
        }
    }
    cli_test_case {
        pub use crate::cli::commands::test::case::{TestRequest as Asked, LineSpan as Place, TestFile as Sheet, PolicyTest as Test, ParsedTests as Tests};
    }
    cli_test_coverage {
        pub use crate::cli::commands::test::coverage::{CoverageReport as Covered, UncoveredClause as Missing};
    }
    cli_test_expected {
        pub use crate::cli::commands::test::expected::{ExpectedVerdict as Expected, DiffLine as Line, WILDCARD as OTHERS, ActualVerdict as Told, parse as read};
    }
    cli_test_findings {
        pub use crate::cli::commands::test::findings::from_report as of;
    }
    cli_test_report {
        pub use crate::cli::commands::test::report::{TestSummary as Summary, coverage_summary as covered, format_diff as signed};
    }
    cli_test_update {
        pub use crate::cli::commands::test::update::{LineEdit as Edit, build_edit as edit, apply_edits as edited, is_yaml as is_list};
    }
    cli_windows {
        pub use crate::cli::inputs::windows::{ClusterPolicyArgs as Beside, BlockingWindow as Closed, ClusterPolicies as Held, describe_closed as told};
    }
}

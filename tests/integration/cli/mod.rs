//! Tests of the command line.

mod agreement;
mod assurance;
pub(crate) mod authoring;
mod backup_evidence;
pub(crate) mod backup_freshness;
pub(crate) mod backups;
pub(crate) mod commands;
pub(crate) mod connections;
pub(crate) mod console;
mod credentials;
pub(crate) mod deployers;
mod doctor;
mod drills;
mod encodings;
mod fleet;
mod formats;
mod gitops;
mod help;
mod explain;
mod kubectl_habits;
pub(crate) mod inputs;
pub(crate) mod live_cluster;
pub(crate) mod manifest_files;
mod new_database;
pub(crate) mod pipelines;
pub(crate) mod plugin;
pub(crate) mod policy_mistakes;
pub(crate) mod policy_review;
pub(crate) mod policy_tests;
mod printed_commands;
pub(crate) mod profiles;
mod pseudonyms;
mod honest_reports;
mod recovery;
mod rehearse;
mod rendered_gate;
mod reports;
pub(crate) mod repository;
pub(crate) mod restore;
mod runs;
pub(crate) mod sanctioned;
pub(crate) mod schedule;
mod shared_flags;
mod suites;
pub(crate) mod teams;
mod undelete;
mod vocabulary;
pub(crate) mod without_cluster;

/// Takes the place of the built-in `baseline` and selects nothing, so that a test can judge by a narrow policy alone.
pub(crate) const NO_BASELINE: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata:
  name: baseline
  annotations: {firebreak.dev/relaxed-because: the test has a policy of its own}
spec:
  edition: 2027
  protects:
    namespaces:
      matchExpressions: [{key: kubernetes.io/metadata.name, operator: DoesNotExist}]
";

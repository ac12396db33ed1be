//! The types of firebreak's custom resources. Everything that is serialized here is stable API.

pub(crate) mod reason_traits;
pub(crate) mod reason;
pub(crate) mod installation;
pub mod common;
pub mod policy;
pub mod profile;
mod profile_updates;
pub mod restore_test;
pub mod backup_defaults;
pub mod ledger;
pub mod experiment;
pub mod stop;
pub mod history;
pub mod notification;
pub(crate) mod crds;

use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use kube::CustomResourceExt as _;

use crds::tidied;

/// Returns all of firebreak's CRDs.
#[must_use]
pub fn all_crds() -> Vec<CustomResourceDefinition> {
    let mut all = crds::crds();
    all.push(backup_defaults::crd());
    all.push(tidied(ledger::BlastLedger::crd()));
    all.push(tidied(experiment::SanctionedExperiment::crd()));
    all.push(tidied(experiment::ExperimentRun::crd()));
    all.push(tidied(stop::EmergencyStop::crd()));
    all.push(tidied(profile::DatabaseProfile::crd()));
    all.push(tidied(restore_test::RestoreTest::crd()));
    all.push(tidied(history::HistoryPage::crd()));
    all.push(tidied(notification::NotificationRoute::crd()));
    all.push(tidied(experiment::suite::ExperimentSuite::crd()));
    all
}

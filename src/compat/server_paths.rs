//! Old paths below `server`, which was split into top-level modules.

aliases! {
    controller_run {
        pub use crate::admit::windows::closed_windows;
        pub use crate::cluster::k8s::stored_runs::list_experiments;
    }
    webhook {
        pub use crate::cluster::k8s::review;
        pub mod backup { pub use crate::cluster::k8s::backup::*; pub use crate::compat::verdicts::backup_defaults as verdict; }
        pub mod listener { pub use crate::server::connections::*; }
        pub mod record { pub use crate::server::recording::*; }
    }
    webhook_run {
        pub use crate::compat::verdicts::{experiment as verdict, offline_verdict};
        pub use crate::admit::policy_preview::{PolicyPreview, preview_policies};
    }
    server {
        pub use crate::cluster::k8s::{Clock, Task};
        pub mod admission {
            deprecated! {
                pub use crate::server::webhook::handlers::{MutatingWebhook as Giver, ValidatingWebhook as Guard, mutate_router as giving, validate_router as router};
                pub use crate::server::webhook::middleware::MAX_BODY_BYTES as LARGEST_BODY;
            }
        }
        pub mod audit {
            deprecated! {
                pub use crate::server::controller::audit::{Auditor, REPORT_APIS as DIALECTS, ReportApi as Dialect, AuditVerdict as Judged, MAX_REPORTS as MOST, PolicyResult, MAX_RESULTS as RESULTS, AuditReport as Report, AuditStatus as Told, ResultKind as Word, limit_reports as bounded, has_open_run, report_name as name, backup_result as of_backups, results};
                pub use crate::admit::audit::{AuditContext as Court, select_chaos as chaos, is_database};
            }
        }
        pub mod backup {
            deprecated! {
                pub use crate::server::controller::backup::{S3Credentials as Keys, BucketError as Unreachable, run as keep, probe, verify};
                pub use crate::cluster::k8s::backup_cache::BackupCache as Beside;
                pub use crate::cluster::k8s::backup::{QueryResult as Answer, QueryFuture as Awaited, BackupCoverage as Backed, Injector, BackupQuery as Question, QuerySource as Source, backup_coverage as lacking};
                pub use crate::compat::verdicts::backup_defaults as verdict;
            }
        }
        pub mod certs {
            deprecated! {
                pub use crate::cluster::tls::{ServingCert as Live, HttpVersion as Protocol, TlsConnection as Secured, EphemeralCa as Throwaway, CertError as Unusable, client_config_with_ca as client, connect as encrypt, public_client_config as outside};
                pub mod authority {
                    deprecated! {
                        pub use crate::cluster::tls::ca::{IssuedCert as Issued, Validity as Span, generate_ca as authority, issue_serving_cert as sign};
                    }
                }
                pub mod bundle {
                    deprecated! {
                        pub use crate::cluster::tls::ca_bundle::{CaBundleInjector as Bundles, WebhookBundle as Entry};
                    }
                }
                pub mod callers {
                    deprecated! {
                        pub use crate::cluster::tls::client_ca::ClientCa as Callers;
                    }
                }
                pub mod facts {
                    deprecated! {
                        pub use crate::cluster::tls::cert_info::CertInfo as Facts;
                    }
                }
                pub mod files {
                    deprecated! {
                        pub use crate::cluster::tls::files::{POLL_INTERVAL as EVERY, reload_client_ca as follow_callers, reload_serving_cert as follow_pair};
                    }
                }
                pub mod kept {
                    deprecated! {
                        pub use crate::cluster::tls::secret::{POLL_INTERVAL as EVERY, CertSecretConfig as Place, reload_serving_cert as follow, reconcile_loop as keep};
                    }
                }
                pub mod live {
                    deprecated! {
                        pub use crate::cluster::tls::{ServingCert as Live, HttpVersion as Protocol, TlsConnection as Secured};
                    }
                }
                pub mod pair {
                    deprecated! {
                        pub use crate::cluster::tls::cert_pair::CertPair as Pair;
                    }
                }
                pub mod rotation {
                    deprecated! {
                        pub use crate::cluster::tls::rotation::{CertState as Kept, RotationContext as Situation, RotationConfig as Terms, next_state as step};
                    }
                }
                pub mod throwaway {
                    deprecated! {
                        pub use crate::cluster::tls::EphemeralCa as Throwaway;
                    }
                }
            }
        }
        pub mod client {
            deprecated! {
                pub use crate::cluster::k8s::client::{ClientOptions as Access, ConfigSource as Place, client, config, connect};
            }
        }
        pub mod config {
            deprecated! {
                pub use crate::cluster::config::{SettingType as Accepts, CertificateSource as Certificates, Config, DrainConfig as Drain, LogFormat as Format, LogLevel as Level, LogConfig as Log, RecordingConfig as Recording, SETTINGS, Setting, ConfigSources as Sources, ConfigError as Unusable, render_effective as effective};
            }
        }
        pub mod denials {
            deprecated! {
                pub use crate::server::webhook::denials::Denials;
            }
        }
        pub mod front {
            deprecated! {
                pub use crate::server::webhook::middleware::{Middleware as Front, RejectionCounts as Refusals, with_middleware as before};
            }
        }
        pub mod leader {
            deprecated! {
                pub use crate::server::controller::leader::{LeaderElector as Candidate, LeaderTask as Duty, LeaseConfig as Terms, identity};
            }
        }
        pub mod ledger {
            deprecated! {
                pub use crate::server::controller::ledger::run as keep;
                pub use crate::cluster::k8s::ledger_store::{KubeLedgerStore as Cluster, VersionedLedger as Page, StoreError as Refused, LedgerStore as Store};
                pub use crate::server::webhook::reservations::{JudgedRequest as Admitted, ViolationsFn as Instead, Ledgers};
                pub fn judge_beside(view: &crate::admit::view::View, (request, now): (&crate::base::request::Request, jiff::Timestamp), others: &[crate::guard::ledger::Reservation]) -> crate::guard::judge::Verdict { crate::admit::view::judge_with_reservations(view, request, now, others) }
            }
        }
        pub mod listener {
            deprecated! {
                pub use crate::server::connections::{ConnectionLimits as Bounds, Listener, ListenerPhase as Phase};
            }
        }
        pub mod metrics {
            deprecated! {
                pub use crate::cluster::telemetry::metrics::{FAMILIES, Family, ExpositionFormat as Format, MAX_SERIES as MOST, Metrics, Sample, ExperimentLabels as Whose, record_backup_injection as injection, metrics, record_verdict as verdict};
                pub mod probes {
                    deprecated! {
                        pub fn probed((experiment, run): (&crate::cluster::telemetry::metrics::ExperimentLabels, &str), results: &[crate::run::observed::ProbeResult], traffic: &crate::cluster::telemetry::metrics::probes::ProbeTraffic) -> Vec<crate::cluster::telemetry::metrics::Sample> { crate::cluster::telemetry::metrics::probes::probe_samples(experiment, run, results, traffic) }
                    }
                }
                pub mod runs {
                    deprecated! {
                        pub use crate::cluster::telemetry::metrics::runs::{RunStatusChange as Change, change_samples as counted, tick_samples as ticked};
                    }
                }
                pub mod standing {
                    deprecated! {
                        pub use crate::cluster::telemetry::metrics::gauges::{FAMILIES, RunGaugeInput as Kept, ExperimentGaugeInput as Standing, TargetGaugeInput as Target, reservation_gauges as reservations, experiment_gauges as standing, emergency_stop_gauges as stops};
                    }
                }
                pub mod table {
                    deprecated! {
                        pub use crate::cluster::telemetry::metrics::{FAMILIES, Family};
                        pub use crate::cluster::telemetry::metrics::table::{MetricKind as Kind, FamilyInfo as Row};
                    }
                }
                pub mod uncounted {
                    deprecated! {
                        pub use crate::cluster::telemetry::metrics::zero_init::{experiment_zeros as of, global_zeros as of_all};
                    }
                }
            }
        }
        pub mod probe {
            deprecated! {
                pub use crate::server::probes::{RunProbes as Probed, Prober, FaultStage as Stage};
                pub use crate::cluster::telemetry::metrics::probes::ProbeTraffic as Traffic;
            }
        }
        pub mod record {
            deprecated! {
                pub use crate::server::recording::{VerdictInputs as Basis, JudgeInputs as Judged, RecordedReview as Page, Recorder, ReplayInputs as Scene, salt};
            }
        }
        pub mod registration {
            deprecated! {
                pub use crate::server::manifests::{NAME, NAMESPACE};
                pub mod backups {
                    deprecated! {
                        pub use crate::server::manifests::backups::mutating_configuration as injections;
                    }
                }
                pub mod conditions {
                    deprecated! {
                        pub use crate::server::manifests::conditions::MatchCondition as Condition;
                    }
                }
                pub mod entries {
                    deprecated! {
                        pub use crate::server::manifests::entries::{DELETIONS, ENTRIES, WebhookEntry as Entry, PodRemovalEntry as Removal};
                    }
                }
                pub mod resources {
                    deprecated! {
                        pub use crate::cluster::k8s::resources::{ANY, AdmissionClass as Guard, Resource, Scope, of_kind, resources};
                    }
                }
                pub mod rights {
                    deprecated! {
                        pub use crate::server::manifests::rbac::{AGGREGATE_LABEL as AGGREGATE, BACKUP_SECRETS, roles_and_bindings as rights};
                    }
                }
                pub mod webhooks {
                    deprecated! {
                        pub use crate::server::manifests::webhooks::{MatchConditionSupport as Conditions, DOMAIN, deletion_configuration as deletions, rules, validating_configuration as webhooks};
                    }
                }
            }
        }
        pub mod review {
            deprecated! {
                pub use crate::cluster::k8s::review::{ReviewResponse as Answer, ReviewError as NotAReview, verdict_response as answer, injection_response as injected, patch, read, uid, deny_unparsed as unread, allow_unparsed as untouched};
            }
        }
        pub mod scheduler {
            deprecated! {
                pub use crate::server::controller::run::Scheduler;
                pub use crate::cluster::k8s::stored_runs::list_experiments as experiments;
                pub use crate::admit::account;
                pub use crate::server::webhook::run::Fence;
                pub use crate::admit::policy_preview::PolicyPreview as Foreseen;
                pub use crate::compat::verdicts::offline_verdict as in_itself;
                pub fn foreseen((sanctioned, user): (&crate::run::sanctioned::CompiledExperiment, &str), (inventory, policies): (&crate::model::inventory::Inventory, &crate::guard::policy::PolicySet), now: jiff::Timestamp) -> Result<crate::admit::policy_preview::PolicyPreview, String> { crate::admit::policy_preview::preview_policies(sanctioned, user, inventory, policies, now) }
                pub fn shut((sanctioned, account): (&crate::run::sanctioned::CompiledExperiment, &str), (inventory, policies): (&crate::model::inventory::Inventory, &crate::guard::policy::PolicySet), at: jiff::Timestamp) -> Result<Vec<crate::guard::policy::ClosedWindow>, String> { crate::admit::windows::closed_windows(sanctioned, account, inventory, policies, at) }
                pub async fn verdict(request: &crate::base::request::Request, (views, now): (&dyn crate::cluster::k8s::view::ViewSource, &crate::cluster::k8s::Clock)) -> Option<crate::guard::judge::Verdict> { crate::server::webhook::run::verdict(request, views, now).await }
            }
        }
        pub mod status {
            deprecated! {
                pub fn duty((client, views): (&kube::Client, &std::sync::Arc<dyn crate::cluster::k8s::view::ViewSource>), auditor: &std::sync::Arc<crate::server::controller::audit::Auditor>) -> crate::server::controller::leader::LeaderTask { crate::server::controller::policy_status::leader_task(client, views, auditor) }
            }
        }
        pub mod telemetry {
            deprecated! {
                pub use crate::cluster::telemetry::logging::{log_backup_injection as injection, init as start, log_verdict as verdict};
            }
        }
        pub mod traces {
            deprecated! {
                pub use crate::cluster::telemetry::traces::{SpanContext as Context, Span, SpanExporter as Traces, is_enabled as are_sent, trace_injection as injection, start, trace_verdict as verdict};
                pub fn run((uid, created): (&str, jiff::Timestamp), attributes: &[(&'static str, &str)], (before, after): (&crate::api::experiment::status::ExperimentRunStatus, &crate::api::experiment::status::ExperimentRunStatus)) { crate::cluster::telemetry::traces::trace_run(uid, created, attributes, before, after) }
            }
        }
        pub mod uses {
            deprecated! {
                pub use crate::server::webhook::exemption_usage::ExemptionUsage as Uses;
            }
        }
        pub mod view {
            deprecated! {
                pub use crate::cluster::k8s::view::ViewSource as Outlook;
                pub use crate::admit::view::View;
            }
        }
        pub mod watch {
            deprecated! {
                pub use crate::cluster::k8s::watch::{WatchStatus as Health, DEFAULT_STALENESS as STALENESS, ListedKind as Seen, ServedKind as Served, WatchSettings as Settings, WatchState as State, Watch, policies, read};
            }
        }
    }
    server_ops {
        pub use crate::server::process::ops::{ScrapeHook as Measure, ReadinessCheck as Missing, OpsState as Ops};
    }
    server_serve {
        pub use crate::server::process::serve::ServerDeps as Parts;
    }
    server_signals {
        pub use crate::server::process::signals::shutdown_signals as signals;
    }
}

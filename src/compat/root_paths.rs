//! Top-level modules that were renamed or split.

aliases! {
    root {
        pub mod hashed {
            deprecated! {
                pub use crate::base::pseudonymize::{PseudonymizedObject as Hashed, Pseudonymizer as Hashing};
            }
        }
        pub mod schedule {
            deprecated! {
                pub use crate::guard::ledger::{Ledger, TENTATIVE_TIMEOUT as PATIENCE, Reservation, State, pod_health as healthy_of, ledgers_for_groups as ledgers_about, ledgers_for_verdict as ledgers_of, with_reservations as promised, build_reservation as reservation, settle};
                pub use crate::run::{Step, advance::advance, crds};
                pub mod advance {
                    deprecated! {
                        pub use crate::run::advance::{Step, advance};
                    }
                }
                pub mod disaster {
                    deprecated! {
                        pub use crate::run::disaster::{ScenarioFinding as Finding,
                            PROBE_SECRET as LOGIN, FindingLevel as Level, ScenarioList as List,
                            SCENARIO, Scenario, read, slug};
                    }
                }
                pub mod effect {
                    deprecated! {
                        pub use crate::run::effect::RunEffect as Effect;
                    }
                }
                pub mod native {
                    deprecated! {
                        pub use crate::run::native::{experiment, target_count as wanted};
                    }
                }
                pub mod observed {
                    deprecated! {
                        pub use crate::run::observed::{ProbeResult as Answers,
                            BackupState as Backup, Check, SelectedTargets as Chosen,
                            WindowClosure as Closed, Member, Observed, RunReservation as Promise,
                            TargetingErrorReason as Refusal, TargetingError as Refused,
                            Observation as Sight, ChaosObjectState as Sighting,
                            RunSubject as Subject, ToolState};
                    }
                }
                pub mod pin {
                    deprecated! {
                        pub use crate::run::pin::{FENCE_ANNOTATION as FENCE, RunRef as For,
                            MANAGED_BY, PinError as NotPinned, RUN_LABEL as RUN,
                            RUN_UID_LABEL as RUN_UID, Victim, experiment, kinds,
                            candidate_pods as meant, template_object as object,
                            target_count as wanted};
                        pub fn pinned(template: &crate::base::object::Object, victims: &[crate::run::pin::Victim<'_>], run: crate::run::pin::RunRef<'_>, (inventory, referenced): (&crate::model::inventory::Inventory, &crate::chaos::ReferencedObjects)) -> Result<crate::base::object::Object, crate::run::pin::PinError> { crate::run::pin::pin_template(template, victims, run, inventory, referenced) }
                    }
                }
                pub mod plan {
                    deprecated! {
                        pub use crate::run::plan::{InjectionEvidence as Evidence, Plan};
                    }
                }
                pub mod run {
                    deprecated! {
                        pub use crate::run::state::{FINALIZER, Run, STOP_REASON, due};
                    }
                }
                pub mod sanctioned {
                    deprecated! {
                        pub use crate::run::sanctioned::{APPROVED_ANNOTATION as APPROVED, KIND,
                            RUN_KIND as RUN, CompiledExperiment as Sanctioned};
                    }
                }
                pub mod spec {
                    deprecated! {
                        pub use crate::guard::ledger::State as StateWord;
                        pub use crate::api::ledger::{BlastLedger, BlastLedgerSpec, HolderSpec, ReservationSpec};
                        pub use crate::run::crds;
                        pub use crate::api::stop::EmergencyStop;
                        pub use crate::api::experiment::{ExperimentRun, SanctionedExperiment};
                        pub mod ledger {
                            deprecated! {
                                pub use crate::guard::ledger::State as StateWord;
                                pub use crate::api::ledger::{BlastLedger, BlastLedgerSpec, HolderSpec, ReservationSpec};
                            }
                        }
                        pub mod native {
                            deprecated! {
                                pub use crate::api::experiment::native::{PartitionDirection as DirectionWord, DrainSpec, NativeSpec, PartitionSpec, PodDeleteSpec, PodRemoval as RemovalWord, ScaleSpec, StressSpec};
                            }
                        }
                        pub mod probe {
                            deprecated! {
                                pub use crate::api::experiment::probe::{BreakerSpec, ConditionProbeSpec, SqlEngine as EngineWord, ExecSpec, HttpSpec, ProbeSpec, QuerySpec, SqlSpec, SqlProbeMode as SqlWord, TcpSpec, SqlTlsMode as TlsWord};
                            }
                        }
                        pub mod recovery {
                            deprecated! {
                                pub use crate::api::experiment::recovery::{BoundsStatus, RecoveryStatus, ResilienceMetrics, WorstObservedStatus as WorstStatus};
                            }
                        }
                        pub mod run {
                            deprecated! {
                                pub use crate::api::experiment::ExperimentRun;
                                pub use crate::api::experiment::run::ExperimentRunSpec;
                            }
                        }
                        pub mod sanctioned {
                            deprecated! {
                                pub use crate::api::experiment::SanctionedExperiment;
                                pub use crate::api::experiment::sanctioned::{ApprovalPolicy as ApprovalWord, BackupSpec, PreRunBackup as BackupWord, RecoveryStart as ClockWord, ConcurrencyPolicy as ConcurrencyWord, HistorySpec, PreflightSpec, RecoverySpec, SafetySpec, SanctionedExperimentSpec, SanctionedExperimentStatus, SkipStatus, SubjectSpec, TargetRole as TargetsWord, TickSpec};
                            }
                        }
                        pub mod status {
                            deprecated! {
                                pub use crate::api::experiment::status::{RunBackupStatus as BackupTaken, BreachStatus, ChaosObject, CheckStatus, ExperimentRunStatus, TimelineEntry as Happening, MemberStatus, RunOutcome as OutcomeWord, RunPhase as PhaseWord, PinnedPod, CheckOutcome as ResultWord, RevertStatus, UndoStatus, UndoAction as UndoWord, WatchStatus};
                            }
                        }
                        pub mod stop {
                            deprecated! {
                                pub use crate::api::stop::EmergencyStop;
                                pub use crate::api::stop::{EmergencyStopSpec, EmergencyStopStatus, ScopeSpec};
                            }
                        }
                    }
                }
                pub mod tick {
                    deprecated! {
                        pub use crate::run::tick::{TickContext as Circumstances, Timetable,
                            TickDecision as Turnout, TickAction as Wanted};
                    }
                }
                pub mod tool {
                    deprecated! {
                        pub use crate::run::tool::{force, jobs, stop};
                        pub fn sighting(object: &crate::base::object::Object, (run_uid, fence): (&str, Option<&str>)) -> crate::run::observed::ChaosObjectState { crate::run::tool::object_state(object, run_uid, fence) }
                    }
                }
            }
        }
    }
}

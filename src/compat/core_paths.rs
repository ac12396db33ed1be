//! Old names in the core modules.

aliases! {
    backup {
        pub use crate::backup::{ClusterLookup as Around, InjectionContext as Known,
            MAX_WARNING_LEN as LONGEST_WARNING, BackupSkip as Left, BackupOffer as Offer,
            CompiledDefaults as One, DefaultsError as Problem, SecretState as Secret,
            BackupSkipReason as Why, truncate_warning as cut, is_companion_name as is_beside,
            unprotected_reason as unprotected};
    }
    blast {
        pub use crate::guard::blast::{ConcurrentExperiment as Concurrent, UnresolvedItem as Unknown};
    }
    blast_worst_case {
        pub use crate::guard::blast::worst_case::{max_classes_hit as most_classes, max_pods_hit as most_hit};
    }
    calendar {
        pub use crate::base::calendar::{ClosedPeriod as Closed, WindowClosing as Closing, ClosedReason as Closure, AllowedHours as Opening, BlackoutPeriod as Period};
    }
    calendar_window {
        pub use crate::base::calendar::{ClosedPeriod as Closed, WindowClosing as Closing, ClosedReason as Closure, AllowedHours as Opening, BlackoutPeriod as Period};
    }
    cel {
        pub use crate::cel::{EvalResult as Answer, CostBudget as Budget, Declaration as Declared,
            SYNTAX_FORMS as FORMS, EvalError as Failure, RecordView as Fields, SyntaxForm as Form,
            ListView as Items, MapKey as Key, MAX_EXPRESSION_BYTES as LONGEST,
            MAX_NESTING_DEPTH as NESTING, RecordType as Record, CompileError as Refusal,
            RecordDecl as Shape};
    }
    cel_functions {
        pub use crate::cel::functions::LiteralHandling as Literal;
    }
    fault {
        pub use crate::chaos::{FaultTarget as Aim, NO_EXECUTE as EXPELLING, SetGrouping as Sets, Spillover as Spread, ReferencedObjects as Surroundings, DependencyClass as Ties, child_creator_account as account_of_runs, executes_fault as carries_out, strip_forged_engine_label as disowned, engine_is_busy as engine_is_at_work, is_tool_object as is_of_a_tool, parent_of as maker_of, only_suspends as rests, without_scheduled_faults as standing, is_active_fault as strikes};
        pub fn is_read((group, kind): (&str, &str)) -> bool { crate::chaos::has_reader(group, kind) }
    }
    fault_experiment {
        pub use crate::chaos::{FaultTarget as Aim, DependencyClass as Ties};
    }
    fault_target {
        pub use crate::chaos::{NO_EXECUTE as EXPELLING, SetGrouping as Sets};
    }
    inventory {
        pub use crate::model::inventory::{ActiveExperiment as Active, LastBackup as Backup, DisruptionBudget as Budget, ClusterCache as Cluster, TrimmedObjects as Excerpts, PodFacts as Facts, LiveChaos as Live, PastExperiment as Past, TrafficDirection as Side, TrimmedObjectRef as Spot, SharedPodSpec as Template, SharedStr as Text, SelectionTime as View, WatchedKind as Watched, ObjectVersion as Written, trim_for_recording as excerpt, is_dropped_annotation as is_dropped, find_live as live, watched_group_kinds as watched, watched_kinds as watches};
    }
    judge {
        pub use crate::guard::judge::{RequestClass as Occasion, ImpactSummary as Prospect, without_status as as_written, compilation_verdict as compiled, partition_owned as made_and_others, classify_request as occasion};
        pub fn asked((verdict, request): (&crate::guard::judge::Verdict, &crate::base::request::Request), (inventory, policies): (&crate::model::inventory::Inventory, &crate::guard::policy::PolicySet), now: jiff::Timestamp) -> std::collections::BTreeSet<String> { crate::guard::judge::applied_policies(verdict, request, inventory, policies, now) }
        pub fn weigh((experiment, request): (&crate::chaos::Experiment, &crate::base::request::Request), (inventory, policies): (&crate::model::inventory::Inventory, &crate::guard::policy::PolicySet), now: jiff::Timestamp) -> (Vec<crate::guard::policy::Violation>, std::collections::BTreeSet<String>) { crate::guard::judge::evaluate_experiment(experiment, request, inventory, policies, now) }
    }
    object {
        pub use crate::base::object::{escape_to_one_line as on_one_line, namespace_or_default as place, escape_invisible as visible};
    }
    policy {
        pub use crate::guard::policy::{PolicyCase as Case, Requester as Newcomer, ProtectedSelector as Protected, ClosedWindow as Shut, applicable_policies as asked, policy_excluding_user as barring, possibly_closed_windows as may_shut};
        pub fn shut(policies: &crate::guard::policy::PolicySet, requester: crate::guard::policy::Requester<'_>, (inventory, group): (&crate::model::inventory::Inventory, crate::model::inventory::GroupId), when: (jiff::Timestamp, std::time::Duration)) -> Vec<crate::guard::policy::ClosedWindow> { crate::guard::policy::closed_windows(policies, requester, inventory, group, when) }
    }
    policy_rules {
        pub use crate::guard::policy::rules::{RuleInputs as Facts, MaybeKnown as Known, CompiledExpression as Question, MAX_STEPS_PER_POLICY as STEPS_OF_A_POLICY, MAX_STEPS_PER_RULE as STEPS_OF_A_RULE, evaluate_expression as ask};
    }
    policy_spec {
        pub use crate::api::policy::{EnforcementAction as EnforcementWord, SelectorRequirement as Expression, SelectorOperator as OperatorWord};
    }
    policy_spec_exemption {
        pub use crate::api::policy::exemption::{ExemptionObjects as Objects, PrimaryConfirmation as PrimaryWord};
    }
    policy_spec_values {
        pub use crate::api::common::values::{Rfc3339Time as Moment, DurationString as Span};
    }
    request {
        pub use crate::base::request::{RequestDetails as Wording, matches_glob as fits};
    }
    selector_text {
        pub use crate::base::selector_text::SelectorError as Syntax;
    }
    yaml {
        pub use crate::base::yaml::{MAX_DEPTH as DEEPEST, MAX_DOCUMENT_BYTES as LARGEST};
    }
}

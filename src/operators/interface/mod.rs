//! What general code may ask of a database operator or a backup tool.

mod kinds;
mod pods;
mod sql;
mod archive;
mod backups;
mod vitals;
mod settings;
mod data;
mod restart;
mod undelete;
mod tool;

use std::sync::LazyLock;

use crate::backup::Dialect;
use crate::base::object::Object;
use crate::model::inventory::{Family, Group, Kind, has_finalizer};
use crate::recover::Drill;
use crate::recover::twin::Twin;

pub(crate) use archive::{ArchiveLocation, ArchiveSetting};
pub(crate) use backups::{BackupPlugin, BackupResource, Completion, ManualBackup};
pub(crate) use data::{
    ClaimDeletion, DataFacts, InstanceSets, LogicalDatabase, OperatorDump, RequestedRestore,
    RestoreEnd, RestoreOrigin, RestoreResource,
};
pub(super) use kinds::kinds;
pub(crate) use kinds::{OperatorKind, OtherResource};
pub(crate) use pods::{PodHints, ProxyLabels};
pub(crate) use restart::{Restart, StartRule};
pub(super) use settings::has_hard_rule;
pub(crate) use settings::{
    BudgetSetting, Promotion, Settings, SmartShutdown, SpreadSetting, Standby, values_at,
};
pub(super) use sql::name_in;
pub(crate) use sql::{DefaultLogin, LoginNames, SqlDefaults};
pub(crate) use tool::BackupTool;
pub(crate) use undelete::{CompanionKinds, PrimaryFirst, Undelete};
pub(crate) use vitals::{Certificate, Vitals, WalSettings};

/// A database operator, and the custom resource with which it describes a database.
pub(crate) struct DatabaseOperator {
    /// Name in messages.
    pub(crate) name: &'static str,
    pub(crate) group: &'static str,
    pub(crate) kind: &'static str,
    /// Kind in lower case.
    pub(crate) singular: &'static str,
    pub(in crate::operators) short_names: &'static [&'static str],
    /// Values of the label `app.kubernetes.io/name` on the operator's own pods.
    pub(crate) app_names: &'static [&'static str],
    /// Name of its chart. Helm puts the release name in front.
    pub(crate) chart: Option<&'static str>,
    /// Name of the chart that installs one of its databases, and the engine of that database.
    pub(crate) resource_chart: Option<(&'static str, &'static str)>,
    /// Names of its ServiceAccount, from its manifests and charts.
    pub(crate) service_accounts: &'static [&'static str],
    pub(crate) kinds: &'static [OperatorKind],
    pub(crate) other_resources: &'static [OtherResource],
    pub(crate) cluster_scoped: &'static [&'static str],
    /// Finds its members, primary, quorum, health and backups.
    pub(crate) family: Family,
    pub(crate) sources: FactSources,
    /// Whether the members elect their primary through the API server.
    pub(crate) needs_api_server: bool,
    /// Whether the operator promotes a standby as soon as the primary's pod object is gone.
    pub(crate) needs_grace_period: bool,
    /// Whether no standby is promoted while the operator is down.
    pub(crate) performs_failover: bool,
    pub(crate) proxies: Option<ProxyLabels>,
    /// Label with a different value on each member, if they are not those of a StatefulSet.
    pub(crate) member_label: Option<&'static str>,
    /// Label of the VolumeSnapshots that the operator takes.
    pub(crate) snapshot_label: Option<&'static str>,
    pub(crate) pods: PodHints,
    pub(crate) sql: Option<SqlDefaults>,
    pub(crate) backup: Option<BackupResource>,
    pub(crate) manual_backup: Option<ManualBackup>,
    pub(crate) backup_plugin: Option<BackupPlugin>,
    /// Adds backup defaults to its databases.
    pub(crate) dialect: Option<Dialect>,
    /// Restores its backups into a scratch instance.
    pub(crate) drill: Option<Drill>,
    pub(crate) undelete: Option<Undelete>,
    pub(crate) settings: Settings,
    pub(crate) data: DataFacts,
    pub(crate) typed_fields: fn() -> TypedFields,
}

/// The fields that an operator reads into structs, by the kind that has them.
pub(crate) type TypedFields = Vec<(&'static str, Vec<TypedField>)>;

/// A field of a resource that is read into a struct.
#[derive(Debug, Clone, Default)]
pub struct TypedField {
    /// Its name in the struct. A struct that is used in several places gives several fields of one name.
    pub name: Option<&'static str>,
    /// A JSON pointer, with `*` for the entries of a list or a map.
    pub pointer: String,
}

/// The fields from which the facts about a database are read, in words.
#[derive(Debug)]
pub(crate) struct FactSources {
    pub(crate) leader: &'static str,
    pub(crate) quorum: &'static str,
    pub(crate) backup: &'static str,
}

impl DatabaseOperator {
    /// Returns an operator that has none of the optional parts. Its API group and kind are those of the family.
    pub(in crate::operators) const fn new(
        name: &'static str,
        singular: &'static str,
        family: Family,
        sources: FactSources,
    ) -> Self {
        Self {
            name,
            group: family.resource.group(),
            kind: family.resource.name(),
            singular,
            short_names: &[],
            app_names: &[],
            chart: None,
            resource_chart: None,
            service_accounts: &[],
            kinds: &[],
            other_resources: &[],
            cluster_scoped: &[],
            family,
            sources,
            typed_fields: Vec::new,
            // Unknown means the worst case.
            needs_api_server: true,
            needs_grace_period: true,
            performs_failover: true,
            proxies: None,
            member_label: None,
            snapshot_label: None,
            pods: PodHints::NONE,
            sql: None,
            backup: None,
            manual_backup: None,
            backup_plugin: None,
            dialect: None,
            drill: None,
            undelete: None,
            settings: Settings::WORKLOAD,
            data: DataFacts::NONE,
        }
    }

    /// Returns all operators, in the order in which commands list them.
    pub(crate) fn all() -> std::slice::Iter<'static, Self> {
        super::DATABASE_OPERATORS.iter()
    }

    /// Returns all operators, in the order of their API groups.
    pub(crate) fn by_group() -> impl Iterator<Item = &'static Self> + Clone {
        static SORTED: LazyLock<Vec<&DatabaseOperator>> = LazyLock::new(|| {
            let mut sorted: Vec<_> = DatabaseOperator::all().collect();
            sorted.sort_by_key(|operator| operator.group);
            sorted
        });
        SORTED.iter().copied()
    }

    /// Returns the operator of an API group.
    pub(crate) fn of(group: &str) -> Option<&'static Self> {
        Self::all().find(|operator| operator.group == group)
    }

    /// Returns the operator of a kind of database, where only the kind is known.
    pub(crate) fn of_kind(kind: &str) -> Option<&'static Self> {
        Self::all().find(|operator| operator.kind == kind)
    }

    /// Returns the operator of a database's custom resource.
    pub(crate) fn of_resource(resource: &Object) -> Option<&'static Self> {
        Self::all().find(|operator| resource.is(operator.group, operator.kind))
    }

    /// Returns the operator of a database in the inventory.
    pub(crate) fn of_database(group: &Group) -> Option<&'static Self> {
        Self::of(&group.api_group).filter(|operator| group.kind == operator.kind)
    }

    /// Returns how a twin of a database is made, if it can have one.
    pub(crate) fn twin_of(group: &Group) -> Option<&'static Twin> {
        Self::of_database(group)?.drill.as_ref()?.twin.as_ref()
    }

    /// Returns the finalizer of a database's resource that empties its backup repositories, if it has one.
    pub(crate) fn repository_finalizer_of(resource: &Object) -> Option<&'static str> {
        let mut finalizers = Self::all().filter_map(|operator| operator.data.repository_finalizer);
        finalizers.find(|finalizer| has_finalizer(resource, finalizer))
    }

    /// Returns the kinds besides its resource that say where and when its databases are backed up.
    pub(crate) fn backup_setting_kinds(&self) -> impl Iterator<Item = Kind> {
        let schedules = self.data.schedule_kinds.iter().map(|kind| Kind::new(self.group, kind));
        schedules.chain(self.backup_plugin.as_ref().map(|plugin| plugin.store))
    }

    /// Returns the resource name used in URLs and RBAC rules.
    pub(crate) fn plural(&self) -> String {
        format!("{}s", self.singular)
    }

    /// Returns true if kubectl takes `name`, such as `pxc` or `clusters.postgresql.cnpg.io`, for this resource.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        let name = name.to_ascii_lowercase();
        let (name, qualifier) = name.split_once('.').unwrap_or((&name, self.group));
        let without_version = qualifier.split_once('.').map(|it| it.1);
        (qualifier == self.group || without_version == Some(self.group))
            && (name == self.singular || name == self.plural() || self.short_names.contains(&name))
    }
}

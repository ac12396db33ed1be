//! CRDs of chaos tools and database operators. Uses the upstream CRDs if they are available, and
//! otherwise schemaless stubs with the same names.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{Bed, lock, until};

/// Kinds that share an API group and version.
pub(crate) struct Family {
    pub(crate) group: &'static str,
    pub(crate) version: &'static str,
    /// Whether `status` is a subresource. If not, any user who may write the object may also write
    /// its status.
    pub(crate) status: bool,
    pub(crate) cluster_wide: bool,
    /// Kinds and their plurals.
    pub(crate) kinds: &'static [(&'static str, &'static str)],
}

/// Kinds of the tools and operators that the guard recognizes.
#[rustfmt::skip]
pub(crate) const FAMILIES: &[Family] = &[
    Family { group: "chaos-mesh.org", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("AWSChaos", "awschaos"), ("AzureChaos", "azurechaos"), ("BlockChaos", "blockchaos"), ("DNSChaos", "dnschaos"),
        ("GCPChaos", "gcpchaos"), ("HTTPChaos", "httpchaos"), ("IOChaos", "iochaos"), ("JVMChaos", "jvmchaos"),
        ("KernelChaos", "kernelchaos"), ("NetworkChaos", "networkchaos"), ("PhysicalMachine", "physicalmachines"),
        ("PhysicalMachineChaos", "physicalmachinechaos"), ("PodChaos", "podchaos"), ("Schedule", "schedules"),
        ("StressChaos", "stresschaos"), ("TimeChaos", "timechaos"),
    ] },
    Family { group: "chaos-mesh.org", version: "v1alpha1", status: true, cluster_wide: false, kinds: &[
        ("PodHttpChaos", "podhttpchaos"), ("PodIOChaos", "podiochaos"), ("PodNetworkChaos", "podnetworkchaos"),
        ("StatusCheck", "statuschecks"), ("Workflow", "workflows"), ("WorkflowNode", "workflownodes"),
    ] },
    Family { group: "chaos-mesh.org", version: "v1alpha1", status: true, cluster_wide: true, kinds: &[
        ("RemoteCluster", "remoteclusters"),
    ] },
    Family { group: "litmuschaos.io", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("ChaosEngine", "chaosengines"), ("ChaosExperiment", "chaosexperiments"), ("ChaosResult", "chaosresults"),
        ("ChaosSchedule", "chaosschedules"),
    ] },
    Family { group: "argoproj.io", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("CronWorkflow", "cronworkflows"), ("Workflow", "workflows"), ("WorkflowTemplate", "workflowtemplates"),
    ] },
    Family { group: "argoproj.io", version: "v1alpha1", status: false, cluster_wide: true, kinds: &[
        ("ClusterWorkflowTemplate", "clusterworkflowtemplates"),
    ] },
    Family { group: "postgresql.cnpg.io", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("Backup", "backups"), ("Cluster", "clusters"), ("Pooler", "poolers"), ("ScheduledBackup", "scheduledbackups"),
    ] },
    Family { group: "barmancloud.cnpg.io", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("ObjectStore", "objectstores"),
    ] },
    Family { group: "pxc.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaXtraDBCluster", "perconaxtradbclusters"), ("PerconaXtraDBClusterBackup", "perconaxtradbclusterbackups"),
    ] },
    Family { group: "ps.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaServerMySQL", "perconaservermysqls"), ("PerconaServerMySQLBackup", "perconaservermysqlbackups"),
    ] },
    Family { group: "psmdb.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaServerMongoDB", "perconaservermongodbs"), ("PerconaServerMongoDBBackup", "perconaservermongodbbackups"),
    ] },
    Family { group: "pgv2.percona.com", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("PerconaPGBackup", "perconapgbackups"), ("PerconaPGCluster", "perconapgclusters"),
    ] },
    Family { group: "postgres-operator.crunchydata.com", version: "v1beta1", status: true, cluster_wide: false, kinds: &[
        ("PostgresCluster", "postgresclusters"),
    ] },
    Family { group: "acid.zalan.do", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("postgresql", "postgresqls"),
    ] },
    Family { group: "mysql.oracle.com", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("InnoDBCluster", "innodbclusters"), ("MySQLBackup", "mysqlbackups"),
    ] },
    Family { group: "k8s.mariadb.com", version: "v1alpha1", status: true, cluster_wide: false, kinds: &[
        ("Backup", "backups"), ("MariaDB", "mariadbs"), ("PhysicalBackup", "physicalbackups"),
    ] },
];

/// Kinds that have only stub CRDs.
#[rustfmt::skip]
const OTHERS: &[Family] = &[
    Family { group: "chaosblade.io", version: "v1alpha1", status: true, cluster_wide: true, kinds: &[
        ("ChaosBlade", "chaosblades"),
    ] },
    Family { group: "cilium.io", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("CiliumNetworkPolicy", "ciliumnetworkpolicies"),
    ] },
];

/// The kinds of firebreak itself, whose CRDs come from the shipped manifests.
const OURS: Family = Family {
    group: "firebreak.dev",
    version: "v1alpha1",
    status: false,
    cluster_wide: true,
    kinds: &[
        ("BackupDefaults", "backupdefaults"),
        ("BlastLedger", "blastledgers"),
        ("BlastRadiusPolicy", "blastradiuspolicies"),
        ("EmergencyStop", "emergencystops"),
        ("Exemption", "exemptions"),
        ("ExperimentRun", "experimentruns"),
        ("SanctionedExperiment", "sanctionedexperiments"),
    ],
};

/// Returns the directories with upstream CRDs, if any are available.
pub(crate) fn folders() -> Vec<PathBuf> {
    let upstream = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/upstream");
    let entries = fs::read_dir(upstream).into_iter().flatten();
    let folders = entries.map(|entry| {
        entry
            .expect("the directory entry should be readable")
            .path()
            .join("crds")
    });
    let mut folders: Vec<PathBuf> = folders.filter(|folder| folder.is_dir()).collect();
    folders.sort();
    folders
}

impl Bed {
    /// Installs the third-party CRDs and firebreak's own, and waits until all are served. The
    /// third-party CRDs are installed once. The others may have been removed by an uninstall.
    pub(crate) fn define_kinds(&self) {
        self.kinds.call_once_force(|_| self.define_them());
        self.define_ours();
    }

    /// Applies the shipped CRDs, unless they are unchanged since the last call.
    fn define_ours(&self) {
        let mut left = lock(&self.ours);
        if left.is_empty() || *left != self.ours_are() {
            let ours = Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests/crds");
            let file = ours.to_str().expect("the path should be UTF-8");
            let apply = ["apply", "--server-side", "--force-conflicts", "-f", file];
            self.kubectl(&apply).succeeds();
            *left = self.ours_are();
        }
        self.is_served(&OURS);
    }

    /// Returns the UID, generation and deletion timestamp of each firebreak CRD.
    fn ours_are(&self) -> Vec<String> {
        let definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        let kinds = OURS.kinds.iter();
        let told = kinds.map(|(_, plural)| {
            let path = format!("{definitions}/{plural}.{}", OURS.group);
            let found = self.request(("GET", &path), None).unwrap_or_default();
            ["uid", "generation", "deletionTimestamp"]
                .map(|it| found["metadata"][it].to_string())
                .join(" ")
        });
        told.collect()
    }

    fn define_them(&self) {
        let folders = folders();
        let of = if folders.is_empty() { FAMILIES } else { &[] };
        self.apply_all(of.iter().chain(OTHERS).flat_map(Family::definitions));
        let mut apply = vec![
            "apply",
            "--server-side",
            "--force-conflicts",
            "--validate=false",
        ];
        let files = folders.iter().flat_map(|folder| newest(folder));
        let paths: Vec<String> = files
            .map(|file| format!("--filename={}", file.display()))
            .collect();
        apply.extend(paths.iter().map(String::as_str));
        if !paths.is_empty() {
            let ended = self.kubectl(&apply).run();
            let expected = ended.code == Some(0) || is_expected(&ended.err);
            assert!(expected, "{}", ended.told());
        }
        for family in FAMILIES.iter().chain(OTHERS) {
            self.is_served(family);
        }
    }

    /// Waits until the API server serves all kinds of a family.
    fn is_served(&self, family: &Family) {
        let path = format!("/apis/{}/{}", family.group, family.version);
        until(&format!("{path} is served"), || {
            let list = self.request(("GET", &path), None)?;
            let served = list["resources"].as_array().into_iter().flatten();
            let served: Vec<&str> = served.filter_map(|it| it["name"].as_str()).collect();
            let mut kinds = family.kinds.iter();
            let missing = kinds.find(|(_, plural)| !served.contains(plural));
            missing.map_or(Ok(()), |(_, plural)| Err((*plural).to_owned()))
        });
    }
}

/// Returns the CRD files in a directory, except those of older releases (`crd-v*`). Tests that need
/// an older release install it themselves.
fn newest(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("the directory should be readable");
    let files = entries.map(|entry| {
        entry
            .expect("the directory entry should be readable")
            .path()
    });
    let is_newest = |file: &PathBuf| {
        let name = file.file_stem().and_then(|it| it.to_str());
        let defines = file.extension().is_some_and(|it| it == "yaml");
        defines && name.is_some_and(|it| !it.starts_with("crd-v"))
    };
    let mut files: Vec<PathBuf> = files.filter(is_newest).collect();
    files.sort();
    files
}

/// Whether the only error is the one CRD that uses a CEL function which older API servers lack.
fn is_expected(errors: &str) -> bool {
    errors.contains("undeclared reference to 'isIP'")
        && errors.matches("is invalid").count() == 1
        && errors.contains("perconaservermysqlclustersets.ps.percona.com")
}

impl Family {
    fn definitions(&self) -> impl Iterator<Item = Value> {
        self.kinds
            .iter()
            .map(|(kind, plural)| self.definition(kind, plural))
    }

    /// Returns a stub CRD that accepts any fields.
    fn definition(&self, kind: &str, plural: &str) -> Value {
        let anything = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
        let mut version = json!({
            "name": self.version, "served": true, "storage": true,
            "schema": {"openAPIV3Schema": anything},
        });
        if self.status {
            version["subresources"] = json!({"status": {}});
        }
        json!({
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": format!("{plural}.{}", self.group)},
            "spec": {
                "group": self.group,
                "scope": if self.cluster_wide { "Cluster" } else { "Namespaced" },
                "names": {"kind": kind, "plural": plural, "singular": kind.to_lowercase()},
                "versions": [version],
            },
        })
    }
}

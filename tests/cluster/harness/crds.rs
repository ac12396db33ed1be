//! CRDs of chaos tools and database operators. Uses the upstream CRDs if they are available, and
//! otherwise schemaless stubs with the same names.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{TestCluster, lock, until};
use crate::upstream;

/// Kinds that share an API group and version.
pub(crate) struct KindFamily {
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
pub(crate) const FAMILIES: &[KindFamily] = &[
    KindFamily { group: "chaos-mesh.org", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("AWSChaos", "awschaos"), ("AzureChaos", "azurechaos"), ("BlockChaos", "blockchaos"), ("DNSChaos", "dnschaos"),
        ("GCPChaos", "gcpchaos"), ("HTTPChaos", "httpchaos"), ("IOChaos", "iochaos"), ("JVMChaos", "jvmchaos"),
        ("KernelChaos", "kernelchaos"), ("NetworkChaos", "networkchaos"), ("PhysicalMachine", "physicalmachines"),
        ("PhysicalMachineChaos", "physicalmachinechaos"), ("PodChaos", "podchaos"), ("Schedule", "schedules"),
        ("StressChaos", "stresschaos"), ("TimeChaos", "timechaos"),
    ] },
    KindFamily { group: "chaos-mesh.org", version: "v1alpha1", status: true, cluster_wide: false, kinds: &[
        ("PodHttpChaos", "podhttpchaos"), ("PodIOChaos", "podiochaos"), ("PodNetworkChaos", "podnetworkchaos"),
        ("StatusCheck", "statuschecks"), ("Workflow", "workflows"), ("WorkflowNode", "workflownodes"),
    ] },
    KindFamily { group: "chaos-mesh.org", version: "v1alpha1", status: true, cluster_wide: true, kinds: &[
        ("RemoteCluster", "remoteclusters"),
    ] },
    KindFamily { group: "litmuschaos.io", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("ChaosEngine", "chaosengines"), ("ChaosExperiment", "chaosexperiments"), ("ChaosResult", "chaosresults"),
        ("ChaosSchedule", "chaosschedules"),
    ] },
    KindFamily { group: "argoproj.io", version: "v1alpha1", status: false, cluster_wide: false, kinds: &[
        ("CronWorkflow", "cronworkflows"), ("Workflow", "workflows"), ("WorkflowTemplate", "workflowtemplates"),
    ] },
    KindFamily { group: "argoproj.io", version: "v1alpha1", status: false, cluster_wide: true, kinds: &[
        ("ClusterWorkflowTemplate", "clusterworkflowtemplates"),
    ] },
    KindFamily { group: "postgresql.cnpg.io", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("Backup", "backups"), ("Cluster", "clusters"), ("Pooler", "poolers"), ("ScheduledBackup", "scheduledbackups"),
    ] },
    KindFamily { group: "barmancloud.cnpg.io", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("ObjectStore", "objectstores"),
    ] },
    KindFamily { group: "pxc.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaXtraDBCluster", "perconaxtradbclusters"), ("PerconaXtraDBClusterBackup", "perconaxtradbclusterbackups"),
        ("PerconaXtraDBClusterRestore", "perconaxtradbclusterrestores"),
    ] },
    KindFamily { group: "ps.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaServerMySQL", "perconaservermysqls"), ("PerconaServerMySQLBackup", "perconaservermysqlbackups"),
    ] },
    KindFamily { group: "psmdb.percona.com", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("PerconaServerMongoDB", "perconaservermongodbs"), ("PerconaServerMongoDBBackup", "perconaservermongodbbackups"),
    ] },
    KindFamily { group: "pgv2.percona.com", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("PerconaPGBackup", "perconapgbackups"), ("PerconaPGCluster", "perconapgclusters"),
    ] },
    KindFamily { group: "postgres-operator.crunchydata.com", version: "v1beta1", status: true, cluster_wide: false, kinds: &[
        ("PostgresCluster", "postgresclusters"),
    ] },
    KindFamily { group: "acid.zalan.do", version: "v1", status: true, cluster_wide: false, kinds: &[
        ("postgresql", "postgresqls"),
    ] },
    KindFamily { group: "mysql.oracle.com", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("InnoDBCluster", "innodbclusters"), ("MySQLBackup", "mysqlbackups"),
    ] },
    KindFamily { group: "k8s.mariadb.com", version: "v1alpha1", status: true, cluster_wide: false, kinds: &[
        ("Backup", "backups"), ("MariaDB", "mariadbs"), ("PhysicalBackup", "physicalbackups"),
    ] },
];

/// Kinds that have only stub CRDs.
#[rustfmt::skip]
const STUB_ONLY: &[KindFamily] = &[
    KindFamily { group: "chaosblade.io", version: "v1alpha1", status: true, cluster_wide: true, kinds: &[
        ("ChaosBlade", "chaosblades"),
    ] },
    KindFamily { group: "cilium.io", version: "v2", status: true, cluster_wide: false, kinds: &[
        ("CiliumNetworkPolicy", "ciliumnetworkpolicies"),
    ] },
];

/// The kinds of firebreak itself, whose CRDs come from the shipped manifests.
const FIREBREAK_KINDS: KindFamily = KindFamily {
    group: "firebreak.dev",
    version: "v1alpha1",
    status: false,
    cluster_wide: true,
    kinds: &[
        ("BackupDefaults", "backupdefaults"),
        ("BlastLedger", "blastledgers"),
        ("BlastRadiusPolicy", "blastradiuspolicies"),
        ("DatabaseProfile", "databaseprofiles"),
        ("EmergencyStop", "emergencystops"),
        ("Exemption", "exemptions"),
        ("ExperimentRun", "experimentruns"),
        ("ExperimentSuite", "experimentsuites"),
        ("HistoryPage", "historypages"),
        ("NotificationRoute", "notificationroutes"),
        ("RestoreTest", "restoretests"),
        ("SanctionedExperiment", "sanctionedexperiments"),
    ],
};

/// Returns the directories with upstream CRDs, if any are available.
pub(crate) fn upstream_crd_dirs() -> Vec<PathBuf> {
    let entries = fs::read_dir(upstream::dir()).into_iter().flatten();
    let dirs = entries
        .map(|entry| entry.expect("the directory entry should be readable").path().join("crds"));
    let mut dirs: Vec<PathBuf> = dirs.filter(|dir| dir.is_dir()).collect();
    dirs.sort();
    dirs
}

impl TestCluster {
    /// Installs the third-party CRDs and firebreak's own, and waits until all are served. The
    /// third-party CRDs are installed once. The others may have been removed by an uninstall.
    pub(crate) fn install_crds(&self) {
        self.third_party_crds.call_once_force(|_| self.install_third_party_crds());
        self.install_own_crds();
    }

    /// Applies the shipped CRDs, unless they are unchanged since the last call.
    fn install_own_crds(&self) {
        let mut last_applied = lock(&self.own_crds);
        if last_applied.is_empty() || *last_applied != self.own_crd_revisions() {
            let crd_dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests/crds");
            let file = crd_dir.to_str().expect("the path should be UTF-8");
            let apply = ["apply", "--server-side", "--force-conflicts", "-f", file];
            self.kubectl(&apply).succeeds();
            *last_applied = self.own_crd_revisions();
        }
        self.wait_served(&FIREBREAK_KINDS);
    }

    /// Returns the UID, generation and deletion timestamp of each firebreak CRD.
    fn own_crd_revisions(&self) -> Vec<String> {
        let crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        let kinds = FIREBREAK_KINDS.kinds.iter();
        let revisions = kinds.map(|(_, plural)| {
            let path = format!("{crds}/{plural}.{}", FIREBREAK_KINDS.group);
            let crd = self.request("GET", &path, None).unwrap_or_default();
            ["uid", "generation", "deletionTimestamp"]
                .map(|it| crd["metadata"][it].to_string())
                .join(" ")
        });
        revisions.collect()
    }

    fn install_third_party_crds(&self) {
        let dirs = if self.prefers_stub_crds { Vec::new() } else { upstream_crd_dirs() };
        let stubbed = if dirs.is_empty() { FAMILIES } else { &[] };
        self.apply_all(stubbed.iter().chain(STUB_ONLY).flat_map(KindFamily::stub_crds));
        let mut apply = vec!["apply", "--server-side", "--force-conflicts", "--validate=false"];
        let files = dirs.iter().flat_map(|dir| current_crd_files(dir));
        let paths: Vec<String> =
            files.map(|file| format!("--filename={}", file.display())).collect();
        apply.extend(paths.iter().map(String::as_str));
        if !paths.is_empty() {
            let output = self.kubectl(&apply).run();
            let expected = output.code == Some(0) || is_expected_error(&output.stderr);
            assert!(expected, "{}", output.describe());
        }
        for family in FAMILIES.iter().chain(STUB_ONLY) {
            self.wait_served(family);
        }
    }

    /// Waits until the API server serves all kinds of a family.
    fn wait_served(&self, family: &KindFamily) {
        let path = format!("/apis/{}/{}", family.group, family.version);
        until(&format!("{path} is served"), || {
            let list = self.request("GET", &path, None)?;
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
fn current_crd_files(dir: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(dir).expect("the directory should be readable");
    let files = entries.map(|entry| entry.expect("the directory entry should be readable").path());
    let is_current = |file: &PathBuf| {
        let name = file.file_stem().and_then(|it| it.to_str());
        let is_yaml = file.extension().is_some_and(|it| it == "yaml");
        is_yaml && name.is_some_and(|it| !it.starts_with("crd-v"))
    };
    let mut files: Vec<PathBuf> = files.filter(is_current).collect();
    files.sort();
    files
}

/// Whether the only error is the one CRD that uses a CEL function which older API servers lack.
fn is_expected_error(errors: &str) -> bool {
    errors.contains("undeclared reference to 'isIP'")
        && errors.matches("is invalid").count() == 1
        && errors.contains("perconaservermysqlclustersets.ps.percona.com")
}

impl KindFamily {
    fn stub_crds(&self) -> impl Iterator<Item = Value> {
        self.kinds.iter().map(|(kind, plural)| self.stub_crd(kind, plural))
    }

    /// Returns a stub CRD that accepts any fields.
    fn stub_crd(&self, kind: &str, plural: &str) -> Value {
        let open_schema = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
        let mut version = json!({
            "name": self.version, "served": true, "storage": true,
            "schema": {"openAPIV3Schema": open_schema},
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

//! Table of the environment variables that each Litmus fault reads, in any release since 1.13.

use super::hub::{HubFault, TargetSelection};
use super::release::Release;

/// Variables of every fault, its runner or its shell. In these lists, a trailing `*` matches any
/// suffix.
const COMMON: &str = "ANNOTATION_* APP_KIND APP_LABEL APP_NAMESPACE AUXILIARY_APPINFO BASH_ENV \
    CHAOSENGINE CHAOS_INTERVAL CHAOS_NAMESPACE CHAOS_SERVICE_ACCOUNT CHAOS_UID \
    DEFAULT_APP_HEALTH_CHECK DEFAULT_HEALTH_CHECK EXPERIMENT_NAME HTTPS_PROXY HTTP_PROXY \
    INSTANCE_ID JOB_CLEANUP_POLICY LIB LIB_IMAGE_PULL_POLICY NO_PROXY OTEL_* POD_NAME RAMP_TIME \
    RANDOMNESS SEQUENCE SET_HELPER_DATA STATUS_CHECK_* TARGETS TARGET_CONTAINER \
    TERMINATION_GRACE_PERIOD_SECONDS TOTAL_CHAOS_DURATION";

/// Faults, and variables that they read. A fault reads the variables of every row that lists it.
const ROWS: &[(&str, &str)] = &[
    (
        "container-kill disk-fill pod-delete pod-http-* pod-network-corruption \
         pod-network-duplication pod-network-latency pod-network-loss pod-network-rate-limit \
         pod-cpu-hog pod-memory-hog pod-io-stress",
        "NODE_LABEL PODS_AFFECTED_PERC TARGET_PODS",
    ),
    (
        "pod-cpu-hog-exec pod-memory-hog-exec pod-fio-stress pod-dns-* spring-boot-*",
        "PODS_AFFECTED_PERC TARGET_PODS",
    ),
    (
        "container-kill disk-fill pod-dns-* pod-http-* pod-network-corruption \
         pod-network-duplication pod-network-latency pod-network-loss pod-network-rate-limit \
         pod-cpu-hog pod-memory-hog pod-io-stress",
        "CONTAINER_RUNTIME LIB_IMAGE SOCKET_PATH",
    ),
    ("container-kill pod-delete", "INTER_POD_KILL_INTERVAL_SECONDS POD_TERMINATION_ORDER"),
    ("container-kill", "CONTAINER_API_TIMEOUT SIGNAL"),
    ("pod-delete", "FORCE"),
    (
        "cassandra-pod-delete",
        "CASSANDRA_* FORCE KEYSPACE_* LIVENESS_SVC_PORT PODS_AFFECTED_PERC RunID",
    ),
    ("kafka-broker-pod-failure", "FORCE KAFKA_* PODS_AFFECTED_PERC RunID ZOOKEEPER_*"),
    ("disk-fill", "CONTAINER_PATH DATA_BLOCK_SIZE EPHEMERAL_STORAGE_MEBIBYTES FILL_PERCENTAGE"),
    (
        "pod-cpu-hog pod-memory-hog pod-io-stress",
        "CPU_CORES CPU_LOAD FILESYSTEM_UTILIZATION_* MEMORY_CONSUMPTION NUMBER_OF_WORKERS \
         STRESS_IMAGE VOLUME_MOUNT_PATH",
    ),
    ("pod-cpu-hog-exec", "CHAOS_INJECT_COMMAND CHAOS_KILL_COMMAND CPU_CORES"),
    ("pod-memory-hog-exec", "CHAOS_KILL_COMMAND MEMORY_CONSUMPTION"),
    (
        "pod-fio-stress",
        "BLOCK_SIZE CHAOS_KILL_COMMAND GROUP_REPORTING IO_DEPTH IO_ENGINE NUMBER_OF_JOBS \
         READ_WRITE_MODE SIZE",
    ),
    (
        "pod-network-corruption pod-network-duplication pod-network-latency pod-network-loss \
         pod-network-rate-limit",
        "BURST CORRELATION DESTINATION_HOSTS DESTINATION_IPS DESTINATION_PORTS JITTER LIMIT \
         MIN_BURST NETWORK_BANDWIDTH NETWORK_INTERFACE NETWORK_LATENCY \
         NETWORK_PACKET_CORRUPTION_PERCENTAGE NETWORK_PACKET_DUPLICATION_PERCENTAGE \
         NETWORK_PACKET_LOSS_PERCENTAGE PEAK_RATE SOURCE_PORTS TC_IMAGE",
    ),
    (
        "pod-network-partition",
        "DESTINATION_HOSTS DESTINATION_IPS NAMESPACE_SELECTOR POD_SELECTOR POLICY_TYPES PORTS",
    ),
    ("pod-dns-*", "CHAOS_TYPE MATCH_SCHEME SPOOF_MAP TARGET_HOSTNAMES"),
    (
        "pod-http-*",
        "CONTENT_ENCODING CONTENT_TYPE HEADERS_MAP HEADER_MODE LATENCY MODIFY_RESPONSE_BODY \
         NETWORK_INTERFACE PROXY_PORT RESET_TIMEOUT RESPONSE_BODY STATUS_CODE \
         TARGET_SERVICE_PORT TOXICITY",
    ),
    ("pod-autoscaler", "APP_AFFECT_PERC REPLICA_COUNT"),
    ("spring-boot-*", "CM_* CPU_LOAD_FRACTION LATENCY MEMORY_FILL_FRACTION"),
    (
        "node-cpu-hog node-io-stress node-memory-hog",
        "LIB_IMAGE NODES_AFFECTED_PERC NODE_LABEL TARGET_NODES",
    ),
    ("node-cpu-hog", "CPU_LOAD NODE_CPU_CORE"),
    ("node-io-stress", "CPU FILESYSTEM_UTILIZATION_* NUMBER_OF_WORKERS VM_WORKERS"),
    (
        "node-memory-hog",
        "MEMORY_CONSUMPTION_MEBIBYTES MEMORY_CONSUMPTION_PERCENTAGE NUMBER_OF_WORKERS",
    ),
    ("node-drain", "NODE_LABEL TARGET_NODE"),
    ("node-taint", "NODE_LABEL TAINTS TARGET_NODE"),
    ("docker-service-kill kubelet-service-kill", "LIB_IMAGE NODE_LABEL TARGET_NODE"),
    (
        "node-poweroff node-restart",
        "LIB_IMAGE NODE_LABEL REBOOT_COMMAND SSH_USER TARGET_NODE TARGET_NODE_IP",
    ),
];

/// A fault in one release.
#[derive(Clone, Copy)]
pub(super) struct ReleasedFault {
    pub(super) hub: &'static HubFault,
    pub(super) release: Release,
}

impl ReleasedFault {
    /// Whether the fault may read a variable. Cloud faults have no rows, and may read any.
    pub(super) fn reads(self, variable: &str) -> bool {
        if variable == "NODE_LABEL" && self.hub.select == TargetSelection::Pods {
            return self.release >= Release::POD_NODE_LABEL && self.has_row_with(variable);
        }
        let ran_commands = self.release < Release::HELPER_HOGS
            && ["pod-cpu-hog", "pod-memory-hog"].contains(&self.hub.name)
            && ["CHAOS_INJECT_COMMAND", "CHAOS_KILL_COMMAND"].contains(&variable);
        ran_commands
            || is_listed(COMMON, variable)
            || self.has_row_with(variable)
            || self.rows().next().is_none()
    }

    fn has_row_with(self, variable: &str) -> bool {
        self.rows().any(|variables| is_listed(variables, variable))
    }

    fn rows(self) -> impl Iterator<Item = &'static str> {
        let own = ROWS.iter();
        let own = own.filter(move |(faults, _)| is_listed(faults, self.hub.name));
        own.map(|(_, variables)| *variables)
    }
}

fn is_listed(list: &str, name: &str) -> bool {
    list.split(' ').any(|it| match it.strip_suffix('*') {
        Some(prefix) => name.starts_with(prefix),
        None => it == name,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_names_hub_faults() {
        let names = ROWS.iter().flat_map(|(faults, _)| faults.split(' '));
        for name in names.filter(|it| !it.ends_with('*')) {
            assert!(HubFault::named(name).is_some(), "{name}");
        }
    }

    #[test]
    fn variables_depend_on_the_fault_and_its_release() {
        for (fault, tag, variable, expected) in [
            ("pod-cpu-hog", "3.20.0", "CHAOS_KILL_COMMAND", false),
            ("pod-cpu-hog", "1.13.7", "CHAOS_KILL_COMMAND", true),
            ("pod-cpu-hog", "mine", "CHAOS_KILL_COMMAND", true),
            ("pod-cpu-hog-exec", "3.20.0", "CHAOS_KILL_COMMAND", true),
            ("pod-delete", "2.7.0", "NODE_LABEL", true),
            ("pod-delete", "2.6.0", "NODE_LABEL", false),
            ("node-drain", "2.6.0", "NODE_LABEL", true),
            ("node-drain", "3.20.0", "TARGET_NODES", false),
            ("pod-dns-error", "3.20.0", "NODE_LABEL", false),
            ("pod-dns-error", "3.20.0", "TARGET_PODS", true),
            ("cassandra-pod-delete", "3.20.0", "TARGET_PODS", false),
            ("ec2-stop-by-id", "3.20.0", "REGION", true),
        ] {
            let released = ReleasedFault {
                hub: HubFault::named(fault).unwrap(),
                release: Release::of(&format!("go-runner:{tag}")),
            };
            assert_eq!(released.reads(variable), expected, "{fault} {variable}");
        }
    }
}

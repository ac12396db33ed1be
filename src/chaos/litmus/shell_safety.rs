//! Validation of the values that Litmus interpolates into `bash -c` in privileged helper pods.

use serde_json::Value;

use super::number::{parse_digits, parse_range};

/// The accepted syntax of a variable. An empty value is always accepted.
pub(super) struct Grammar {
    pub(super) accepts: fn(&str) -> bool,
    pub(super) accepted: &'static str,
}

/// Returns the grammar of a variable that reaches a shell or names an image.
pub(super) fn grammar(name: &str) -> Option<&'static Grammar> {
    let row = GRAMMARS.iter().find(|(_, names)| names.contains(&name));
    row.map(|(grammar, _)| *grammar)
}

/// Whether a variable that reaches a shell holds a number.
pub(super) fn is_number(name: &str) -> bool {
    NUMBERS.contains(&name)
}

/// Whether a variable holds a command or a part of an HTTP message, which a denial must not quote.
pub(super) fn is_free_text(name: &str) -> bool {
    name.ends_with("_COMMAND") || ["BASH_ENV", "HEADERS_MAP", "RESPONSE_BODY"].contains(&name)
}

/// Whether a shell treats the value as plain words only.
pub(super) fn is_harmless(text: &str) -> bool {
    is_alphanumeric_or(text, " ._+%-")
}

const GRAMMARS: &[(&Grammar, &[&str])] = &[
    (&NUMBER, NUMBERS),
    (&INTERFACE, &["NETWORK_INTERFACE"]),
    (&ADDRESSES, &["DESTINATION_IPS", "TARGET_NODE_IP"]),
    (&HOSTS, &["DESTINATION_HOSTS", "TARGET_HOSTNAMES"]),
    (&PORTS, &["DESTINATION_PORTS", "SOURCE_PORTS"]),
    (&RATE, &["NETWORK_BANDWIDTH", "BURST", "LIMIT", "MIN_BURST", "PEAK_RATE"]),
    (&MAP, &["SPOOF_MAP", "HEADERS_MAP"]),
    (
        &SINGLE_ARGUMENT,
        &[
            "VOLUME_MOUNT_PATH",
            "SOCKET_PATH",
            "CONTAINER_RUNTIME",
            "SSH_USER",
            "IO_ENGINE",
            "READ_WRITE_MODE",
            "BLOCK_SIZE",
            "SIZE",
        ],
    ),
    (
        &PLAIN_TEXT,
        &[
            "STATUS_CODE",
            "SIGNAL",
            "TARGET_CONTAINER",
            "TAINTS",
            "CONTENT_TYPE",
            "CONTENT_ENCODING",
            "RESPONSE_BODY",
            "HEADER_MODE",
            "MATCH_SCHEME",
            "TARGET_NODE",
            "TARGET_NODES",
            "MODIFY_RESPONSE_BODY",
        ],
    ),
    (&COMMAND, &["BASH_ENV", "CHAOS_INJECT_COMMAND", "CHAOS_KILL_COMMAND", "REBOOT_COMMAND"]),
    (&IMAGE, &["LIB_IMAGE", "STRESS_IMAGE", "TC_IMAGE"]),
];

const NUMBERS: &[&str] = &[
    "CPU_CORES",
    "CPU_LOAD",
    "MEMORY_CONSUMPTION",
    "NUMBER_OF_WORKERS",
    "NODE_CPU_CORE",
    "CPU",
    "VM_WORKERS",
    "FILESYSTEM_UTILIZATION_PERCENTAGE",
    "FILESYSTEM_UTILIZATION_BYTES",
    "FILL_PERCENTAGE",
    "EPHEMERAL_STORAGE_MEBIBYTES",
    "DATA_BLOCK_SIZE",
    "MEMORY_CONSUMPTION_PERCENTAGE",
    "MEMORY_CONSUMPTION_MEBIBYTES",
    "NETWORK_LATENCY",
    "JITTER",
    "NETWORK_PACKET_LOSS_PERCENTAGE",
    "NETWORK_PACKET_CORRUPTION_PERCENTAGE",
    "NETWORK_PACKET_DUPLICATION_PERCENTAGE",
    "CORRELATION",
    "TARGET_SERVICE_PORT",
    "PROXY_PORT",
    "TOXICITY",
    "LATENCY",
    "RESET_TIMEOUT",
];

/// Commands used by the published ChaosExperiments and the Litmus binaries.
const COMMANDS: &[&str] = &[
    "md5sum /dev/zero",
    "killall fio",
    "sudo systemctl reboot; true",
    "-o ServerAliveInterval=1 -o ServerAliveCountMax=1 \"sudo systemctl poweroff --force --force\" ; true",
    "kill $(find /proc -name exe -lname '*/md5sum' 2>&1 | grep -v 'Permission denied' | awk -F/ '{print $(NF-1)}')",
    "kill $(find /proc -name exe -lname '*/dd' 2>&1 | grep -v 'Permission denied' | awk -F/ '{print $(NF-1)}' | head -n 1)",
];

/// Images that Litmus itself uses, without tags.
const IMAGES: &[&str] = &[
    "alexeiled/stress-ng",
    "gaiadocker/iproute2",
    "ghcr.io/grafana/k6-operator",
    "litmuschaos.docker.scarf.sh/litmuschaos/chaos-runner",
    "litmuschaos.docker.scarf.sh/litmuschaos/go-runner",
    "litmuschaos.docker.scarf.sh/litmuschaos/py-runner",
    "litmuschaos/chaos-runner",
    "litmuschaos/go-runner",
    "litmuschaos/py-runner",
];

const NUMBER: Grammar = Grammar {
    accepts: |text| {
        let text = text.strip_prefix('+').unwrap_or(text);
        parse_digits(text).is_some() || parse_range(text).is_some()
    },
    accepted: "an integer of up to 9 digits without a unit, or a range such as 20-40",
};

const INTERFACE: Grammar = Grammar {
    accepts: |text| text.len() <= 15 && is_alphanumeric_or(text, "._-"),
    accepted: "the name of a network interface",
};

const ADDRESSES: Grammar = Grammar {
    accepts: |text| all_items(text, |item| is_alphanumeric_or(item, ".:/!")),
    accepted: "a list of IP addresses or CIDR ranges such as 10.0.0.0/8",
};

const HOSTS: Grammar = Grammar {
    accepts: |text| {
        all_items(text.trim_matches(['[', ']']), |item| {
            is_alphanumeric_or(item.trim().trim_matches('"'), ".-")
        })
    },
    accepted: "a list of host names",
};

const PORTS: Grammar = Grammar {
    accepts: |text| {
        all_items(text, |item| {
            let port = item.strip_prefix('!').unwrap_or(item);
            port.len() <= 5 && parse_digits(port).is_some()
        })
    },
    accepted: "a list of port numbers",
};

const RATE: Grammar = Grammar {
    accepts: |text| {
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = text.len().saturating_sub(unit.len());
        (1..=9).contains(&number) && unit.len() <= 4 && is_alphanumeric_or(unit, "")
    },
    accepted: "a number and a unit, such as 1mbit or 32kb",
};

const MAP: Grammar = Grammar {
    accepts: |text| match serde_json::from_str::<Value>(text) {
        Ok(Value::Object(map)) => map.iter().all(|(key, value)| {
            is_alphanumeric_or(key, ".-_")
                && value.as_str().is_some_and(|value| is_alphanumeric_or(value, ".-_/ "))
        }),
        _ => false,
    },
    accepted: "a JSON object of plain strings, such as {\"name\":\"other\"}",
};

/// A single word. A space would let the value add options, or another host to act on.
const SINGLE_ARGUMENT: Grammar = Grammar {
    accepts: |text| !text.starts_with('-') && is_alphanumeric_or(text, "._-/,:="),
    accepted: "a single word of letters, digits and . _ - / , : = only: the value is used in a shell command",
};

const PLAIN_TEXT: Grammar = Grammar {
    accepts: |text| is_alphanumeric_or(text, "._-/,:= "),
    accepted: "letters, digits and . _ - / , : = only: the value is used in a shell command",
};

const COMMAND: Grammar = Grammar {
    accepts: |text| COMMANDS.contains(&text),
    accepted: "no custom command: it would run in the target or on the node",
};

const IMAGE: Grammar = Grammar {
    accepts: |text| is_litmus_image(text) || text == SERVICE_IMAGE,
    accepted: "an image that is part of Litmus, or none",
};

/// Image that the published faults use to stop services on a node.
const SERVICE_IMAGE: &str = "ubuntu:16.04";

/// Names of the images that contain the faults, in any registry or mirror.
const FAULT_IMAGES: &[&str] = &["go-runner", "py-runner"];

/// Returns the name of an image without registry and path, and its tag or digest.
pub(super) fn image_parts(image: &str) -> (&str, Option<&str>) {
    let name = image.rsplit('/').next().unwrap_or(image);
    let (name, digest) = name.split_once('@').map_or((name, None), |(n, d)| (n, Some(d)));
    match name.split_once(':') {
        Some((name, tag)) => (name, Some(tag)),
        None => (name, digest),
    }
}

/// Whether an image is a Litmus fault image or a mirror of one. Administrators who install
/// ChaosExperiments may mirror images, but authors of engines have no reason to name one.
pub(super) fn is_fault_image(image: &str) -> bool {
    FAULT_IMAGES.contains(&image_parts(image).0)
}

/// Whether an image is one that Litmus itself uses.
pub(super) fn is_litmus_image(image: &str) -> bool {
    let name_at = image.rfind('/').map_or(0, |slash| slash.saturating_add(1));
    let (path, name) = image.split_at_checked(name_at).unwrap_or((image, ""));
    let name = name.split([':', '@']).next().unwrap_or_default();
    // An image without a registry is on Docker Hub.
    let path = path.strip_prefix("docker.io/").filter(|owner| !owner.contains('.')).unwrap_or(path);
    let untagged = format!("{path}{name}");
    IMAGES.contains(&untagged.as_str())
}

/// Whether a shell treats the value as a single word that is not an option.
pub(super) fn is_single_argument(text: &str) -> bool {
    !text.starts_with('-') && is_alphanumeric_or(text, "._-/,:=@%")
}

fn is_alphanumeric_or(text: &str, extra: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || extra.contains(c))
}

fn all_items(text: &str, accepts: impl Fn(&str) -> bool) -> bool {
    text.split(',').all(accepts)
}

/// Whether a shell treats the value as plain words when it is placed in double quotes. A double
/// quote in the value ends the quoting, and the next one restarts it.
pub(super) fn stays_quoted(text: &str) -> bool {
    let mut is_quoted = true;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        let is_unsafe = match c {
            '\\' => chars.next().is_none(),
            '"' => {
                is_quoted = !is_quoted;
                false
            }
            '$' | '`' => true,
            _ => !is_quoted && !c.is_ascii_alphanumeric() && !" ._-/,:=@%*+?^~".contains(c),
        };
        if is_unsafe {
            return false;
        }
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shell_metacharacters_are_rejected() {
        for (grammar, names) in GRAMMARS {
            for text in ["$(reboot)", "a;b", "`a`", "a|b&", "1\n2", "a > /x"] {
                assert!(!(grammar.accepts)(text), "{} {text:?}", names[0]);
            }
        }
    }

    #[test]
    fn option_injection_is_rejected() {
        let values = [
            ("SSH_USER", "-l root 10.0.0.9 reboot x"),
            ("SSH_USER", "-oProxyCommand=reboot"),
            ("VOLUME_MOUNT_PATH", "/tmp --vm 64"),
            ("IO_ENGINE", "libaio --filename=/var/lib/mysql/ibdata1"),
            ("READ_WRITE_MODE", "write; reboot"),
            ("BLOCK_SIZE", "4k --runtime=9999"),
            ("SIZE", "$(reboot)"),
        ];
        for (name, value) in values {
            assert!(!(grammar(name).unwrap().accepts)(value), "{name}={value}");
        }
    }

    #[test]
    fn typical_values_are_accepted() {
        let values = [
            ("NETWORK_INTERFACE", "eth0"),
            ("DESTINATION_IPS", "10.0.0.1,10.1.0.0/16,::1"),
            ("DESTINATION_HOSTS", "db.default.svc.cluster.local"),
            ("TARGET_HOSTNAMES", "[\"nginx\", \"redis\"]"),
            ("DESTINATION_PORTS", "!5432,80"),
            ("NETWORK_BANDWIDTH", "1mbit"),
            ("HEADERS_MAP", "{}"),
            ("TAINTS", "app.hce.io/chaos=true:NoSchedule"),
            ("STRESS_IMAGE", "alexeiled/stress-ng:latest-ubuntu"),
            ("REBOOT_COMMAND", "sudo systemctl reboot; true"),
            ("SSH_USER", "root"),
            ("VOLUME_MOUNT_PATH", "/var/lib/mysql"),
            ("READ_WRITE_MODE", "randwrite"),
        ];
        for (name, value) in values {
            assert!((grammar(name).unwrap().accepts)(value), "{name}={value}");
        }
    }

    #[test]
    fn query_is_safe_only_while_metacharacters_stay_quoted() {
        for query in [
            "sum(rate(errors{code=~'5..|4..'}[1m])) > 0",
            "up{job=\"api\", code=~\"5.*\"}",
            "up{job=~\\\"a|b\\\"}",
        ] {
            assert!(stays_quoted(query), "{query}");
        }
        for query in ["up\"; reboot; echo \"", "up{job=~\"a|b\"}", "$(reboot)", "`a`"] {
            assert!(!stays_quoted(query), "{query}");
        }
    }

    #[test]
    fn mirrored_fault_image_is_recognized_by_name() {
        assert!(is_fault_image("mirror.example/x/go-runner:3.1.0"));
        assert!(!is_fault_image("mirror.example/go-runner/x"));
        assert_eq!(image_parts("a:5000/go-runner:3.1@sha256:0"), ("go-runner", Some("3.1")));
        assert_eq!(image_parts("a:5000/go-runner@sha256:0"), ("go-runner", Some("sha256:0")));
        assert_eq!(image_parts("go-runner"), ("go-runner", None));
    }

    #[test]
    fn third_party_image_is_not_a_litmus_image() {
        assert!(is_litmus_image("litmuschaos/go-runner@sha256:0"));
        assert!(is_litmus_image("docker.io/litmuschaos/go-runner:3.31.0"));
        assert!(!is_litmus_image("docker.io/litmuschaos.docker.scarf.sh/litmuschaos/go-runner"));
        assert!(!is_litmus_image("evil.io/litmuschaos/go-runner:latest"));
        assert!(!is_litmus_image("litmuschaos/go-runner-x"));
    }

    #[test]
    fn options_and_commands_are_not_single_arguments() {
        assert!(is_single_argument("/var/lib/mysql"));
        for text in ["-x", "a b", "a;b"] {
            assert!(!is_single_argument(text), "{text}");
        }
    }
}

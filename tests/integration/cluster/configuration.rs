//! Settings of `serve`: precedence, validation, and the generated reference page.

use std::collections::BTreeMap;
use std::fs;

use firebreak::cluster::config::{
    CertificateSource, Config, ConfigSources, LogFormat, SETTINGS, Setting, SettingType,
    render_effective,
};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::source::{root, source};

/// Reads a configuration from a file, environment variables and flags.
fn read_config(
    file: &str,
    env_vars: &[(&str, &str)],
    flags: &[(&'static str, &str)],
) -> Result<Config, Vec<String>> {
    let flags: BTreeMap<&'static str, String> =
        flags.iter().map(|&(key, text)| (key, text.to_owned())).collect();
    let variables: BTreeMap<String, String> =
        env_vars.iter().map(|&(name, text)| (name.to_owned(), text.to_owned())).collect();
    let sources =
        ConfigSources { file: Some(("config.yaml", file)), variables: &variables, flags: &flags };
    Config::read(&sources).map_err(|error| error.0)
}

fn config_errors(file: &str) -> String {
    read_config(file, &[], &[]).unwrap_err().join("\n")
}

#[test]
fn flag_overrides_env_var_which_overrides_file() {
    let env_vars = [("FIREBREAK_DRAIN_DELAY", "2s"), ("FIREBREAK_STALENESS", "20s")];
    let flags = [("staleness", "30s")];
    let file = "drain: {delay: 1s, timeout: 10s}\nstaleness: 10s\n";
    let config = read_config(file, &env_vars, &flags).unwrap();
    assert_eq!(config.drain.timeout.as_secs(), 10);
    assert_eq!(config.drain.delay.as_secs(), 2);
    assert_eq!(config.staleness.as_secs(), 30);
}

#[test]
fn client_ca_file_is_read_from_each_source() {
    let printed = TempDir::with(&[]).run(&["serve", "--print-config", "--client-ca-file=ca.pem"]);
    for config in [
        read_config("clientCaFile: ca.pem", &[], &[]),
        read_config("", &[("FIREBREAK_CLIENT_CA_FILE", "ca.pem")], &[]),
        read_config(&printed.out, &[], &[]),
    ] {
        assert_eq!(config.unwrap().client_ca_file.unwrap(), *"ca.pem");
    }
}

/// A server that ignored this setting would accept every client.
#[test]
fn unknown_name_for_the_client_ca_is_refused_in_each_source() {
    let dir = TempDir::with(&[("config.yaml", "clientAuthority: ca.pem")]);
    let in_file = dir.run(&["serve", "--print-config", "--config=config.yaml"]);
    let as_flag = dir.run(&["serve", "--print-config", "--client-authority=ca.pem"]);
    let as_variable = firebreak_command(&["serve", "--print-config"])
        .env("FIREBREAK_CLIENT_AUTHORITY", "ca.pem")
        .output()
        .unwrap();

    for (output, message) in [
        (in_file, "unknown setting \"clientAuthority\""),
        (as_flag, "unexpected argument '--client-authority'"),
        (
            CommandOutput::from(as_variable),
            "FIREBREAK_CLIENT_AUTHORITY: unknown setting, expected FIREBREAK_CLIENT_CA_FILE or",
        ),
    ] {
        assert_eq!(output.code, Some(2), "{}", output.describe());
        assert!(output.err.contains(message), "{}", output.describe());
    }
}

#[test]
fn variables_of_services_and_scripts_are_no_settings() {
    let variables = [
        ("FIREBREAK_SERVICE_HOST", "10.96.0.7"),
        ("FIREBREAK_PORT", "tcp://10.96.0.7:443"),
        ("FIREBREAK_OPS_SERVICE_HOST", "10.96.0.8"),
        ("FIREBREAK_OPS_SERVICE_PORT_HTTP", "9080"),
        ("FIREBREAK_OPS_PORT_9080_TCP_ADDR", "10.96.0.8"),
        ("FIREBREAK_VERSION", "1"),
        ("LOG_COLOR", "never"),
    ];
    assert_eq!(read_config("", &variables, &[]).unwrap(), read_config("", &[], &[]).unwrap());

    let without_service = read_config("", &[("FIREBREAK_OPS_PORT", "9080")], &[]).unwrap_err();
    assert_eq!(without_service, ["FIREBREAK_OPS_PORT: unknown setting, expected FIREBREAK_OPS"]);
}

#[test]
fn default_is_a_self_signed_certificate_in_own_namespace() {
    let config = read_config("", &[], &[]).unwrap();
    assert_eq!(config.listen.port(), 9443);
    assert_eq!(config.namespace, "firebreak");
    assert_eq!(config.log.format, LogFormat::Json);
    let CertificateSource::SelfSigned { webhooks, .. } = config.certificates else {
        panic!("{:?}", config.certificates);
    };
    assert_eq!(webhooks, ["firebreak"]);
}

/// `docs/install.md` recommends these addresses for pods that only have IPv6.
#[test]
fn ipv6_listen_addresses_are_accepted() {
    let config = read_config("listen: '[::]:9443'\nops: '[::]:9080'\n", &[], &[]).unwrap();
    assert!(config.listen.is_ipv6() && config.ops.is_ipv6());
}

#[test]
fn traces_endpoint_defaults_to_the_standard_otel_env_var() {
    let standard = ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://usual:4318");
    let own = ("FIREBREAK_TRACES_ENDPOINT", "https://own:4318");
    let traces = |env_vars: &[(&str, &str)]| read_config("", env_vars, &[]).unwrap().traces;
    assert_eq!(traces(&[]), None);
    assert_eq!(traces(&[standard]).as_deref(), Some(standard.1));
    assert_eq!(traces(&[standard, own]).as_deref(), Some(own.1));
    assert_eq!(traces(&[standard, (own.0, "")]), None);
}

#[test]
fn list_is_a_yaml_sequence_or_comma_separated() {
    let names = |config: Config| config.accounts.tools;
    let file = read_config("accounts: {tools: [a, b]}", &[], &[]).unwrap();
    let env_var = read_config("", &[("FIREBREAK_ACCOUNTS_TOOLS", "a, b")], &[]).unwrap();
    assert_eq!(names(file), ["a", "b"]);
    assert_eq!(names(env_var), ["a", "b"]);
}

#[test]
fn unknown_setting_is_rejected_with_location_and_suggestion() {
    assert_eq!(
        config_errors("listen: 0.0.0.0:1\ncertificates:\n  mod: Files\n"),
        "config.yaml:3:3: unknown setting \"certificates.mod\"; did you mean \"certificates.mode\"?"
    );
    assert_eq!(config_errors("metrics: on\n"), "config.yaml:1:1: unknown setting \"metrics\"");
}

#[test]
fn invalid_value_is_rejected_with_the_expected_format() {
    let cases = [
        (
            "listen: everywhere",
            "config.yaml:1:1: listen: \"everywhere\", expected an address and a port, such as 0.0.0.0:9443",
        ),
        (
            "log: {level: loud}",
            "config.yaml:1:7: log.level: \"loud\", expected error or warn or info or debug or trace",
        ),
        (
            "staleness: 120",
            "config.yaml:1:1: staleness: 120, expected a duration, such as 20s or 2m; 10s or more",
        ),
        (
            "staleness: 9.9s",
            "config.yaml:1:1: staleness: \"9.9s\", expected a duration, such as 20s or 2m; 10s or more",
        ),
        (
            "drain: {delay: soon}",
            "config.yaml:1:9: drain.delay: \"soon\", expected a duration, such as 20s or 2m",
        ),
        (
            "accounts: {tools: a}",
            "config.yaml:1:12: accounts.tools: \"a\", expected a list of strings",
        ),
        (
            "traces: {endpoint: 'collector:4318'}",
            "config.yaml:1:10: traces.endpoint: \"collector:4318\", expected a URL, such as http://collector:4318",
        ),
        ("drain: 5s", "config.yaml:1:1: \"5s\", expected a mapping"),
        (
            "certificates: {mode: Files, certificate: tls.crt}",
            "default: certificates.key: \"\", expected a file path",
        ),
        (
            "certificates: {key: tls.key}",
            "config.yaml:1:16: certificates.key: \"tls.key\" is set, but certificates.mode is \"SelfSigned\", expected Files",
        ),
        (
            "clientNames: [kube-apiserver]",
            "config.yaml:1:1: clientNames: \"kube-apiserver\" is set, but clientCaFile is \"\", expected a value",
        ),
        ("a: 1\n---\nb: 2\n", "config.yaml: expected one YAML document, found several"),
    ];
    for (file, expected) in cases {
        assert_eq!(config_errors(file), expected, "{file}");
    }
}

#[test]
fn all_errors_are_reported_together() {
    let problems = read_config("listen: x\nstaleness: x\n", &[("FIREBREAK_OPS", "x")], &[]);
    let problems = problems.unwrap_err();
    assert_eq!(problems.len(), 3);
    assert!(problems[1].starts_with("FIREBREAK_OPS: ops: \"x\""), "{problems:?}");
}

#[test]
fn printed_config_round_trips() {
    let dir = TempDir::with(&[("config.yaml", "accounts: {operators: [ours]}\n")]);
    let arguments = ["serve", "--config", "config.yaml", "--log-format", "Text", "--print-config"];
    let output = dir.run(&arguments);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    assert!(output.out.contains("  format: \"Text\" # --log-format\n"), "{}", output.out);
    assert!(output.out.contains("  operators: [\"ours\"] # config.yaml:1:12\n"), "{}", output.out);
    let reread = read_config(&output.out, &[], &[]).unwrap();
    let expected =
        read_config("accounts: {operators: [ours]}\nlog: {format: Text}", &[], &[]).unwrap();
    assert_eq!(reread, expected);
    let sources =
        ConfigSources { file: None, variables: &BTreeMap::new(), flags: &BTreeMap::new() };
    assert_eq!(render_effective(&sources).matches("# default\n").count(), SETTINGS.len());
}

#[test]
fn invalid_config_exits_before_startup() {
    let dir = TempDir::with(&[("config.yaml", "lisen: 0.0.0.0:1\n")]);
    let output = dir.run(&["serve", "--config", "config.yaml"]);
    assert_eq!(output.code, Some(2));
    assert_eq!(
        output.err,
        "firebreak: config.yaml:1:1: unknown setting \"lisen\"; did you mean \"listen\"?\n"
    );
}

#[test]
fn configuration_reference_is_up_to_date() {
    let page = source("docs/reference/configuration.md").text;
    let (before, _) =
        page.split_once("\n| key | ").expect("the page should contain the settings table");
    let rows: Vec<String> = SETTINGS.iter().map(row).collect();
    let table = format!(
        "| key | flag | variable | accepts | default | meaning |\n|---|---|---|---|---|---|\n{}\n",
        rows.join("\n")
    );
    let current = format!("{before}\n{table}");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(root().join("docs/reference/configuration.md"), &current).unwrap();
        return;
    }
    assert_eq!(
        page, current,
        "docs/reference/configuration.md is out of date; regenerate it with UPDATE=1"
    );
}

fn row(setting: &Setting) -> String {
    let key = setting.key;
    let flag = setting.flag();
    let env_var = setting.env_var();
    let default = match setting.default {
        "" => String::new(),
        default => format!("`{default}`"),
    };
    let accepts = if let SettingType::Word(values) = setting.accepts {
        let values = values.iter().map(|value| format!("`{value}`"));
        values.collect::<Vec<_>>().join(", ")
    } else {
        setting.accepts.describe()
    };
    format!("| `{key}` | `--{flag}` | `{env_var}` | {accepts} | {default} | {} |", setting.says)
}

"""The CA and certificates of the node's control plane."""

from pathlib import Path

from harness.system import run

SUBJECTS = {
    "apiserver": ("/CN=kube-apiserver", "subjectAltName=DNS:kubernetes.default.svc,IP:10.96.0.1,IP:10.244.0.1"),
    "admin": ("/O=system:masters/CN=admin", "extendedKeyUsage=clientAuth"),
}


def issue(directory: Path) -> None:
    """Writes NAME.crt and NAME.key for `ca`, `apiserver` and `admin`."""

    def request(name: str, subject: str, *options: str | Path) -> None:
        files = ["-keyout", f"{directory}/{name}.key", "-out", f"{directory}/{name}.crt"]
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj", subject, *files, *options)

    request("ca", "/CN=e2e-ca")
    signer = ["-CA", f"{directory}/ca.crt", "-CAkey", f"{directory}/ca.key", "-addext", "basicConstraints=CA:FALSE"]
    for name, (subject, extension) in SUBJECTS.items():
        request(name, subject, *signer, "-addext", extension)

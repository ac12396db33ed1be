"""Downloads and builds what the tests of CI need, so that this does not compete with tests that have timeouts."""

from harness import debian, images, programs
from harness.node import unsupported


def main() -> None:
    debian.root("node")
    debian.root("registry")
    images.database("postgres")
    programs.go_binaries("node")
    programs.go_binaries("umoci")
    programs.go_binaries("network-policies")


if __name__ == "__main__" and not unsupported():
    main()

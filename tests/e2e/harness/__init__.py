"""A real Kubernetes node in private namespaces, and what the end-to-end tests run on it."""

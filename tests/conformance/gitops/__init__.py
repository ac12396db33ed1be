"""firebreak under the real Flux and Argo CD."""

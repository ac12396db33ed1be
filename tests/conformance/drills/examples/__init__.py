"""The stacks of manifests/examples, run as their READMEs say."""

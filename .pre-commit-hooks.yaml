# Hook definition for pre-commit. See docs/guides/ci.md for usage.
- id: firebreak-check
  name: firebreak check
  description: Judges chaos objects against policies, as the admission webhook would
  entry: firebreak check
  language: rust
  # Check all files, because a change to the world or a policy can change the verdict on an unchanged file.
  pass_filenames: false
  # The paths of .firebreak.yaml, or else the whole repository.
  args: [--project=.]
  # A commit that only deletes a file has no file to match, and may remove a database.
  always_run: true

# The settings of firebreak for this repository. `firebreak check --base REVISION` gates a change.
edition: 2027
policies: [firebreak/policies.yaml]

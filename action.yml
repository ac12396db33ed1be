# GitHub Action that judges chaos objects as the webhook would. See docs/guides/ci.md for usage.
name: firebreak check
description: Fails a change that adds dangerous chaos, removes a database, drops its backups or weakens a policy
inputs:
  paths:
    description: Files or directories to check, one per line; defaults to those of .firebreak.yaml, or else the whole repository
    default: ''
  policy:
    description: Files or directories with policies and exemptions to apply besides those in the world and the built-in ones, one per line
    default: ''
  world:
    description: Files or directories that describe the cluster, one per line; defaults to the manifests in `paths`
    default: ''
  now:
    description: Time at which to judge, windows included, such as 2026-11-24T10:00:00Z; by default a snapshot is judged as of its own time, and windows are not judged
    default: ''
  base:
    description: Git revision to compare with, so that only what a change makes worse fails; defaults to the base of a pull request, and `none` turns that off
    default: ${{ github.event.pull_request.base.sha }}
  edition:
    description: Edition that the workflow was written for. There is only 2027
    default: ''
  format:
    description: Output format, as for `firebreak check --format`; `github` annotates the changed files
    default: github
  output:
    description: File to write the verdicts to instead of the log
    default: ''
  binary:
    description: Path of an existing firebreak binary; if empty, the action downloads the release's, or else builds one, which needs Rust
    default: ''
runs:
  using: composite
  steps:
    - name: Install firebreak
      if: inputs.binary == ''
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
        REPOSITORY: ${{ github.action_repository }}
        REF: ${{ github.action_ref }}
      run: bash "$ACTION/.github/install-firebreak" "$RUNNER_TEMP/firebreak"
    - name: Judge
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        POLICY: ${{ inputs.policy }}
        WORLD: ${{ inputs.world }}
        NOW: ${{ inputs.now }}
        BASE: ${{ inputs.base }}
        EDITION: ${{ inputs.edition }}
        FORMAT: ${{ inputs.format }}
        OUTPUT: ${{ inputs.output }}
        BINARY: ${{ inputs.binary }}
        REPOSITORY: ${{ github.action_repository }}
        REF: ${{ github.action_ref }}
      run: |
        arguments=(check "--format=$FORMAT" ${NOW:+"--now=$NOW"} ${EDITION:+"--edition=$EDITION"})
        while read -r path; do arguments+=(${path:+"--policy=$path"}); done <<<"$POLICY"
        while read -r path; do arguments+=(${path:+"--world=$path"}); done <<<"$WORLD"
        if [ -z "$PATHS" ]; then arguments+=(--project=.); fi
        while read -r path; do arguments+=(${path:+"$path"}); done <<<"$PATHS"
        if [ -n "$BASE" ] && [ "$BASE" != none ]; then
          # A checkout is shallow by default.
          if git cat-file -e "$BASE^{commit}" 2>/dev/null || git fetch --quiet --no-tags --depth=1 origin "$BASE"; then
            arguments+=("--base=$BASE")
          else
            echo "::error::The base revision could not be fetched. Check out with fetch-depth: 0." >&2
            exit 2
          fi
        fi
        if [ -n "$REPOSITORY" ]; then
          arguments+=("--docs=$GITHUB_SERVER_URL/$REPOSITORY/blob/$REF/docs")
        fi
        firebreak="${BINARY:-$RUNNER_TEMP/firebreak/bin/firebreak}"
        if [ -n "$OUTPUT" ]; then exec >"$OUTPUT"; fi
        "$firebreak" "${arguments[@]}"

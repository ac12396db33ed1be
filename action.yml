# GitHub Action that judges chaos objects as the webhook would. See docs/guides/ci.md for usage.
name: firebreak check
description: Judges chaos objects against policies, as the admission webhook would
inputs:
  paths:
    description: Files or directories to check, one per line; defaults to those of .firebreak.yaml, or else the whole repository
    default: ''
  policy:
    description: Files or directories with policies and exemptions to use instead of those in the world, one per line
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
    description: Edition whose defaults to use, which is 2027; defaults to that of .firebreak.yaml. Under an edition, this is the whole gate, and `strict` is not needed
    default: ''
  strict:
    description: If `true`, also fail on unknown targets, and with a base on a removed database, backup or volume, a new major version, a weakened policy and a new high risk
    default: 'false'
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
        STRICT: ${{ inputs.strict }}
        FORMAT: ${{ inputs.format }}
        OUTPUT: ${{ inputs.output }}
        BINARY: ${{ inputs.binary }}
        REPOSITORY: ${{ github.action_repository }}
        REF: ${{ github.action_ref }}
      run: |
        arguments=(check "--format=$FORMAT" ${NOW:+"--now=$NOW"} ${EDITION:+"--edition=$EDITION"})
        has_edition="$EDITION"
        if grep -qsE '^[^#]*edition"?:' .firebreak.yaml .firebreak.yml; then has_edition=true; fi
        while read -r path; do arguments+=(${path:+"--policy=$path"}); done <<<"$POLICY"
        while read -r path; do arguments+=(${path:+"--world=$path"}); done <<<"$WORLD"
        if [ -z "$PATHS" ]; then arguments+=(--project=.); fi
        while read -r path; do arguments+=(${path:+"$path"}); done <<<"$PATHS"
        if [ -n "$BASE" ] && [ "$BASE" != none ]; then
          # A checkout is shallow by default.
          if git cat-file -e "$BASE^{commit}" 2>/dev/null || git fetch --quiet --no-tags --depth=1 origin "$BASE"; then
            arguments+=("--base=$BASE")
            compared=true
          elif [ "$STRICT" = true ] || [ -n "$has_edition" ]; then
            echo "::error::The base revision could not be fetched. Check out with fetch-depth: 0." >&2
            exit 2
          else
            echo "::warning::The base revision could not be fetched, so removed databases are not reported. Check out with fetch-depth: 0." >&2
          fi
        fi
        if [ -n "$REPOSITORY" ]; then
          arguments+=("--docs=$GITHUB_SERVER_URL/$REPOSITORY/blob/$REF/docs")
        fi
        firebreak="${BINARY:-$RUNNER_TEMP/firebreak/bin/firebreak}"
        status=0
        if [ "$STRICT" = true ] && [ -z "$has_edition" ]; then
          arguments+=(--strict)
          if [ -n "${compared:-}" ]; then
            risks=(risks "--base=$BASE")
            while read -r path; do risks+=(${path:+"--policy=$path"}); done <<<"$POLICY"
            while read -r path; do risks+=(${path:+"$path"}); done <<<"${PATHS:-.}"
            "$firebreak" "${risks[@]}" >&2 || status=$?
          fi
        fi
        if [ -n "$OUTPUT" ]; then exec >"$OUTPUT"; fi
        "$firebreak" "${arguments[@]}" || status=$?
        exit "$status"

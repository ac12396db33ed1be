# Gates a merge request in GitLab CI: the job fails only on what it makes worse. Denials appear in its diff and
# test report. See docs/guides/ci.md.
chaos:
  stage: test
  # Any image with a shell, Git and the firebreak binary, and kustomize and Helm if you use them.
  # `make image` builds a static binary.
  image: registry.example.com/tools/firebreak:0.7.0
  variables:
    GIT_DEPTH: "0"
    BASE: $CI_MERGE_REQUEST_DIFF_BASE_SHA
  # Leave out `--world cluster` if you keep no snapshot.
  script:
    - firebreak check . ${BASE:+--base=$BASE} --world cluster --format gitlab > codequality.json || true
    - firebreak check . ${BASE:+--base=$BASE} --world cluster --format junit > junit.xml || true
    - firebreak check . ${BASE:+--base=$BASE} --world cluster
  artifacts:
    when: always
    reports:
      codequality: codequality.json
      junit: junit.xml
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"

# Copy this file to .gitlab-ci.yml, or include it there. Pushing a version tag, such as 1.2.3, then tests and packages the commit, publishes the
# packages to the project's registries, and creates a release. The "test" and "package" jobs need a runner with privileged containers,
# because the tests create network namespaces and the image is built inside a container.
workflow:
  rules:
    - if: $CI_COMMIT_TAG =~ /^\d+\.\d+\.\d+/

stages: [build, publish, release]

default:
  # The image is based on Debian 12, whose Node.js is too old for the client and its linter.
  image: node:26-bookworm

variables:
  FILES: $CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/generic/approvals/$CI_COMMIT_TAG
  DOTNET_ROOT: $CI_PROJECT_DIR/.dotnet
  # A dependency with a known vulnerability fails the release.
  NuGetAudit: "true"

.dotnet:
  before_script:
    - apt-get update -qq
    - apt-get install -y -qq --no-install-recommends ca-certificates curl git libicu72 buildah python3-setuptools python3-wheel
    # The checkout can belong to the runner's user, but the job runs as root.
    - git config --system --add safe.directory "$CI_PROJECT_DIR"
    # The installer would take the version in global.json literally, but that is only the oldest supported SDK.
    - curl -fsSL https://dot.net/v1/dotnet-install.sh | bash -s -- --channel 11.0 --install-dir "$DOTNET_ROOT"
    - export PATH="$DOTNET_ROOT:$PATH"

test:
  stage: build
  extends: .dotnet
  # micromamba fetches Node.js, Airflow, Vault and Helm from conda-forge.
  image:
    name: mambaorg/micromamba:debian12
    docker:
      user: root
  timeout: 3h
  parallel:
    matrix:
      - PROJECT: [Actors, Agents, Application, Architecture, Channels, Cli, Client, Cluster, Domain, Host, Samples, Storage, Ui]
  script:
    - '[ "$PROJECT" != Architecture ] || ./lint'
    - ./test --release "$PROJECT"

package:
  stage: build
  extends: .dotnet
  # micromamba fetches Node.js and the linker for the native CLI from conda-forge.
  image:
    name: mambaorg/micromamba:debian12
    docker:
      user: root
  script:
    - source scripts/test/setup.sh && provide_node
    - ./package --version "$CI_COMMIT_TAG"
  artifacts:
    paths: [dist]

files:
  stage: publish
  needs: [test, package]
  before_script:
    - apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates curl
  script:
    - cd dist && sha256sum --check SHA256SUMS
    - 'for file in *; do curl -fsS --header "JOB-TOKEN: $CI_JOB_TOKEN" --upload-file "$file" "$FILES/$file"; done'
    - 'curl -fsS --user "gitlab-ci-token:$CI_JOB_TOKEN" --form "chart=@$(echo approvals-chart-*)" "$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/helm/api/stable/charts"'

packages:
  stage: publish
  needs: [test, package]
  extends: .dotnet
  script:
    - dotnet nuget push "dist/*.nupkg" --source "$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/nuget/index.json" --api-key "$CI_JOB_TOKEN"
    - npm config set "${CI_API_V4_URL#*:}/projects/$CI_PROJECT_ID/packages/npm/:_authToken" "$CI_JOB_TOKEN"
    - npm publish --registry "$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/npm/" ./dist/approvals-client-*.tgz
    - apt-get install -y -qq --no-install-recommends twine
    - TWINE_USERNAME=gitlab-ci-token TWINE_PASSWORD="$CI_JOB_TOKEN" twine upload --repository-url "$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/pypi" dist/approvals_client-*

container-image:
  stage: publish
  needs: [test, package]
  before_script:
    - apt-get update -qq && apt-get install -y -qq --no-install-recommends buildah ca-certificates
  script:
    - buildah login --username "$CI_REGISTRY_USER" --password "$CI_REGISTRY_PASSWORD" "$CI_REGISTRY"
    - buildah manifest create approvals
    - 'for file in dist/approvals-image-*.tar; do buildah manifest add approvals "oci-archive:$file"; done'
    - buildah manifest push --all approvals "docker://$CI_REGISTRY_IMAGE:$CI_COMMIT_TAG"

release:
  stage: release
  image: registry.gitlab.com/gitlab-org/cli:latest
  script:
    - echo "Release $CI_COMMIT_TAG"
  release:
    tag_name: $CI_COMMIT_TAG
    description: 'What is new: CHANGELOG.md. What is for whom: docs/start/install.md.'
    assets:
      links:
        - name: Server for Linux (x64)
          url: $FILES/approvals-server-$CI_COMMIT_TAG-linux-x64.tar.gz
        - name: CLI for Linux (x64)
          url: $FILES/approvals-$CI_COMMIT_TAG-linux-x64
        - name: CLI for Alpine Linux (x64)
          url: $FILES/approvals-$CI_COMMIT_TAG-linux-musl-x64
        - name: Checksums
          url: $FILES/SHA256SUMS
        - name: All files
          url: $CI_PROJECT_URL/-/packages

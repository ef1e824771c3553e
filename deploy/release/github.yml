# Copy this file to .github/workflows/release.yml. Pushing a version tag, such as 1.2.3, then tests, packages, and publishes a release,
# and pushes the image to the GitHub container registry. To also publish the client packages, configure the following in the repository:
#   NuGet: variable NUGET_SOURCE and secret NUGET_API_KEY. npm: secret NPM_TOKEN. PyPI: secret PYPI_TOKEN.
name: Release
on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+*"]
permissions:
  contents: read
env:
  # A dependency with a known vulnerability fails the release.
  NuGetAudit: "true"
jobs:
  test:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        project: [Actors, Agents, Application, Architecture, Channels, Cli, Client, Cluster, Domain, Host, Samples, Storage, Ui]
    # The tests install Debian packages and create network namespaces.
    container:
      image: debian:12
      options: --privileged --shm-size 1g
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git libicu72
      - uses: actions/checkout@v5
      # The runner's user owns the checkout, but the steps run as root. The checkout action trusts the folder only for its own step.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      # Debian 12's Node.js is too old for the client and its linter.
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The tests fetch Airflow, Vault and Helm from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ./lint
        if: matrix.project == 'Architecture'
      - run: ./test --release ${{ matrix.project }}
  package:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends buildah python3-setuptools python3-wheel
      # The linker for the native CLI comes from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: ./package --version "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist
          # The files are already compressed.
          compression-level: 0
  publish:
    needs: [test, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      VERSION: ${{ github.ref_name }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: dist
          path: dist
      - run: cd dist && sha256sum --check SHA256SUMS
      - name: Image for both architectures
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          buildah manifest create approvals
          for file in dist/approvals-image-*.tar; do buildah manifest add approvals "oci-archive:$file"; done
          buildah manifest push --all approvals "docker://$image:$VERSION"
      - name: NuGet packages
        if: vars.NUGET_SOURCE != ''
        env:
          KEY: ${{ secrets.NUGET_API_KEY }}
          SOURCE: ${{ vars.NUGET_SOURCE }}
        run: dotnet nuget push "dist/*.nupkg" --source "$SOURCE" --api-key "$KEY" --skip-duplicate
      - name: npm package
        env:
          TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          [ -n "$TOKEN" ] || exit 0
          registry=$(npm config get registry)
          npm config set "${registry#*:}:_authToken" "$TOKEN"
          npm publish --access public ./dist/approvals-client-*.tgz
      - name: Python packages
        env:
          TWINE_USERNAME: __token__
          TWINE_PASSWORD: ${{ secrets.PYPI_TOKEN }}
        run: '[ -z "$TWINE_PASSWORD" ] || pipx run twine upload dist/approvals_client-*'
      # Publish the release last, so that it is never visible while incomplete.
      - name: Release with all files
        run: gh release create "$VERSION" dist/* --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes

name: Release

"on":
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}

jobs:
  test:
    uses: ./.github/workflows/tiers.yml

  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - env:
          REGISTRY: ${{ vars.REGISTRY }}
        run: |
          : "${REGISTRY:?Set this variable of the repository to the host of its container registry, and run the job again.}"
          .github/debian/run .github/debian/package --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --registry "$REGISTRY/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: artifacts/packages
          if-no-files-found: error
          overwrite: true
          compression-level: 0
          retention-days: 7

  # Only this job may write, so it compiles and installs nothing. The runner has gh, skopeo, helm and jq.
  publish:
    needs: [test, package]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: artifacts/packages
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          REGISTRY: ${{ vars.REGISTRY }}
          REGISTRY_AUTH_FILE: ${{ runner.temp }}/registry.json
        run: |
          skopeo login --username "$GITHUB_ACTOR" --password-stdin "$REGISTRY" <<< "$GH_TOKEN"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin "$REGISTRY" <<< "$GH_TOKEN"
          build/release --tag "$GITHUB_REF_NAME" --registry "$REGISTRY/$GH_REPO"

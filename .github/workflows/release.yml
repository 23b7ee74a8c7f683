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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - env:
          REGISTRY: ${{ vars.REGISTRY }}
        run: |
          : "${REGISTRY:?Set this variable of the repository to the host of its container registry, and run the job again.}"
          .github/debian/run .github/debian/package --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --registry "$REGISTRY/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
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
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c  # v8.0.1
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
      # The release's files differ from the packages, because they name the registry.
      - name: List what is published
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          REGISTRY: ${{ vars.REGISTRY }}
          REGISTRY_AUTH_FILE: ${{ runner.temp }}/registry.json
        run: |
          gh release download "$GITHUB_REF_NAME" --pattern SHA256SUMS --output subjects
          for program in paxos-node paxos-etcd paxos-operator; do
            image="${REGISTRY,,}/${GH_REPO,,}/$program"
            digest=$(skopeo inspect --raw "docker://$image:${GITHUB_REF_NAME#v}" | sha256sum)
            echo "${digest%% *}  $image" >> subjects
          done
      # GitHub refuses attestations of private repositories on most plans, and the release is published by now.
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6  # v4.2.2
        if: ${{ !github.event.repository.private }}
        with:
          subject-checksums: subjects

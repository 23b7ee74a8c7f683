name: Nightly

"on":
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly-${{ github.ref }}

jobs:
  # Together, these are ./test.sh --all.
  test:
    uses: ./.github/workflows/tiers.yml
    with:
      long: true

  budget:
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          # The rolling upgrade builds the last release.
          fetch-depth: 0
          persist-credentials: false
      - run: .github/debian/run taskset --cpu-list 0,1 .ci/run --enforce-budget

  # An ordinary build only warns of an advisory, so that a new one does not break the sources of an old release.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - run: .github/debian/run dotnet restore PaxosOperator.sln --force -warnaserror -p:WarningsNotAsErrors=

  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - run: .github/debian/run .github/debian/fuzz --seconds 300
      # The names of findings have colons, which an artifact's files may not have.
      - if: failure()
        run: tar -czf artifacts/fuzz.tar.gz --exclude fuzz/program -C artifacts fuzz
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: fuzz-${{ github.run_attempt }}
          path: artifacts/fuzz.tar.gz
          retention-days: 30

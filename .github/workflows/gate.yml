name: Gate

"on":
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          # The rolling upgrade builds the last release.
          fetch-depth: 0
          persist-credentials: false
      - run: .github/debian/run .ci/run
        # Below the job's limit, so that the results of a run that hangs are kept.
        timeout-minutes: 60
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: results-${{ github.run_attempt }}
          path: artifacts/test-results
          retention-days: 14

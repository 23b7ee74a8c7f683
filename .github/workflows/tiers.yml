# Every tier of ./test.sh, side by side. The nightly run and the release call this one.
name: Tiers

"on":
  workflow_call:
    inputs:
      long:
        description: Adds the long tests, fresh seeds and the limits on durations.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  text:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - run: .github/debian/run ./test.sh text

  tier:
    name: ${{ matrix.tier }}
    needs: text
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.long && 190 || 70 }}
    strategy:
      fail-fast: false
      matrix:
        tier: [quick, slow, node, etcd, kubernetes, swarm, packages, aging]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          # The rolling upgrades build earlier releases, and the packages' tests clone the repository.
          fetch-depth: 0
          persist-credentials: false
      - run: .github/debian/run ./test.sh --strict ${{ inputs.long && '--long' || '' }} ${{ matrix.tier }}
        # Below the job's limit, so that the results of a run that hangs are kept.
        timeout-minutes: ${{ inputs.long && 180 || 60 }}
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: results-${{ matrix.tier }}-${{ github.run_attempt }}
          path: artifacts/test-results
          retention-days: 14

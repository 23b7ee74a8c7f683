# The configuration of an image; images.sh passes the variables.
def seconds: . * 1000000000;
{
  os: "linux",
  $architecture,
  $created,
  rootfs: {type: "layers", diff_ids: [$layer]},
  history: [{$created, created_by: "build/package"}],
  config: ({
    User: "10001:10001",
    Entrypoint: ["/app/\($name)"],
    Labels: ({title: $name, description: $summary, $source, $version, $revision, $created, licenses: $license}
      | with_entries(.key |= "org.opencontainers.image.\(.)")),
  } + {
    "paxos-operator": {ExposedPorts: {"8080/tcp": {}}},
    "paxos-node": {
      ExposedPorts: {"6001/tcp": {}, "7000/tcp": {}, "8000/tcp": {}},
      Volumes: {"/data": {}},
      Healthcheck: {
        Test: ["CMD", "/app/paxos-node", "--check-live"],
        Interval: (10 | seconds),
        Timeout: (5 | seconds),
        StartPeriod: (300 | seconds),
        Retries: 3,
      },
    },
  }[$name]),
}

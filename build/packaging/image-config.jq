# The configuration of an image; images.sh passes the variables.
def seconds: . * 1000000000;
def unprivileged: {User: "10001:10001", Entrypoint: ["/app/\($name)"]};
{
  os: "linux",
  $architecture,
  $created,
  rootfs: {type: "layers", diff_ids: [$layer]},
  history: [{$created, created_by: "build/package"}],
  config: ({
    Labels: ({title: $name, description: $summary, $source, $version, $revision, $created, licenses: $license}
      | with_entries(.key |= "org.opencontainers.image.\(.)")),
  } + {
    "paxos-etcd": {
      User: "0",
      Env: ["PATH=/usr/local/bin:/usr/bin:/bin", "ETCD_VOLUME_DIR=/bitnami/etcd", "PAXOS_JOURNAL_SEGMENT_MEBIBYTES=16"],
      WorkingDir: "/var/lib/etcd",
      ExposedPorts: {"2379/tcp": {}, "2380/tcp": {}},
      Cmd: ["/usr/local/bin/etcd"],
    },
    "paxos-operator": (unprivileged + {ExposedPorts: {"8080/tcp": {}}}),
    "paxos-node": (unprivileged + {
      ExposedPorts: {"6001/tcp": {}, "7000/tcp": {}, "8000/tcp": {}},
      Volumes: {"/data": {}},
      Healthcheck: {
        Test: ["CMD", "/app/paxos-node", "--check-live"],
        Interval: (10 | seconds),
        Timeout: (5 | seconds),
        StartPeriod: (300 | seconds),
        Retries: 3,
      },
    }),
  }[$name]),
}

# The default topology of ten nodes, on its usual ports: web UI on 8001-8010, applications on 6001 and 6002.
# The requests are small, so that all ten fit on one small machine.
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata:
  name: paxos
spec:
  version: "0.9.0"
  image:
    repository: paxos-node
  proposers:
    replicas: 3
    resources:
      requests:
        memory: 128Mi
      limits:
        memory: 512Mi
  acceptors:
    replicas: 3
    storage:
      size: 10Gi
    resources:
      requests:
        memory: 128Mi
      limits:
        memory: 512Mi
  learners:
    replicas: 2
    storage:
      size: 10Gi
    # A learner holds keys and small values in memory, and caches larger values in the rest.
    resources:
      requests:
        memory: 128Mi
      limits:
        memory: 1Gi
  # At most a third of the learners' memory, or writes are refused before the quota is reached; see docs/operate/sizing.md.
  consensus:
    quotaMebibytes: 256
  clients:
    replicas: 2
    resources:
      requests:
        memory: 128Mi
      limits:
        memory: 512Mi
  # /view-logs needs no login, and shows no key.
  page:
    public: true
  # Ports of Swarm's hosts, counted from here over proposers, acceptors, learners and clients in this order.
  publish:
    webFrom: 8001
    clientFrom: 6001

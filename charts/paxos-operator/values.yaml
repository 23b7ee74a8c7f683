# For a chart that has this one as a dependency, whose `condition` can be `paxos-operator.enabled`.
enabled: true

image:
  # The operator's image. A published chart names its registry; with any other, name your own.
  repository: paxos-operator
  # The image's tag. If it is empty, the chart's appVersion is used.
  tag: ""
  # When a host pulls the image: `IfNotPresent`, `Always` or `Never`.
  pullPolicy: IfNotPresent
  # Names of Secrets for the registry.
  pullSecrets: []

# 0 to 3. One operator is active. A second one stands by, and takes over within seconds when the first one exits.
replicas: 1

# The namespaces whose PaxosClusters are managed, as one name or a list. The operator has rights in these only. Empty means all namespaces.
watchNamespace: ""

# Whether the operator may read and write Secrets, and request certificates from cert-manager. Only clusters with `spec.tls` need that.
secrets: true

crds:
  # Whether the chart installs the custom resource definitions. If there are several releases in a cluster, the first one owns them.
  enabled: true
  # Whether they stay when the chart is uninstalled. If they do not, every PaxosCluster is deleted with them.
  keep: true

# The user of the operator's pods, and of clusters that do not set one. `Image` is the image's user, 10001. `Platform` is the user that the
# platform assigns to each namespace. Empty means `Platform` on OpenShift, and otherwise `Image`.
podUser: ""

serviceAccount:
  # Annotations of the operator's service account, such as the identity that a cloud provider assigns.
  annotations: {}

resources:
  requests:
    # The processor time that is reserved for the operator.
    cpu: 20m
    # The memory that is reserved for it.
    memory: 96Mi
  limits:
    # Its memory limit.
    memory: 128Mi

logging:
  # The lowest level that is logged: `debug`, `information`, `warning` or `error`.
  level: information
  # The format of log lines: `json` or `text`.
  format: json

# Labels of the hosts on which the operator may run.
nodeSelector: {}
# Tolerations of its pod.
tolerations: []
# The affinity of its pod.
affinity: {}
# Further labels of its pod.
podLabels: {}
# Further annotations of its pod.
podAnnotations: {}

monitoring:
  # Whether there is a PodMonitor for the operator, and one for all nodes without TLS. It needs the Prometheus operator.
  podMonitor: false
  # The clusters with TLS, as `NAMESPACE/NAME`. With `podMonitor`, each gets one in its namespace, where its CA and its password are.
  tlsClusters: []
  # Whether there is a PrometheusRule with the alerts. Those on disks also need the kubelets' metrics.
  prometheusRule: false
  # The URL at which your team reads the manual's folder `docs`. Alerts link their runbooks there. If it is empty, the links are paths in
  # the repository.
  manualUrl: ""
  # Whether there is a ConfigMap with a dashboard for Grafana's sidecar.
  grafanaDashboard: false
  # Labels of these objects, by which Prometheus and Grafana select them.
  labels: {}

# Lets a parent chart switch this one off, with `condition: paxos-operator.enabled`.
enabled: true

image:
  # The operator's image. When you install the chart from source, add your registry.
  repository: paxos-operator
  # The image's tag. If it is empty, the chart's appVersion is used.
  tag: ""
  # The image pull policy: `IfNotPresent`, `Always` or `Never`.
  pullPolicy: IfNotPresent
  # Names of Secrets for the registry.
  pullSecrets: []

# 0 to 3. One operator is active. The others stand by, on other hosts if there are any, and take over within 20 seconds.
replicas: 2

# The namespaces whose PaxosClusters are managed, as one name or a list. The operator has rights in these only, so list those of
# teams too. Empty means all namespaces.
watchNamespace: ""

# Whether the operator may read and write Secrets, and request certificates from cert-manager. Every cluster with TLS needs that.
secrets: true

crds:
  # Whether the chart installs the custom resource definitions. If there are several releases in a cluster, the first one owns them.
  enabled: true
  # Keeps the CRDs when the chart is uninstalled. If false, every PaxosCluster is deleted with them.
  keep: true

# The user of the operator's pods, and of clusters that do not set one. `Image` is the image's user, 10001. `Platform` is the user that the
# platform assigns to each namespace. Empty means `Platform` on OpenShift, and otherwise `Image`.
podUser: ""

serviceAccount:
  # Annotations of the operator's service account, such as the identity that a cloud provider assigns.
  annotations: {}

resources:
  requests:
    # The operator's CPU request.
    cpu: 20m
    # The operator's memory request.
    memory: 96Mi
  limits:
    # The operator's memory limit.
    memory: 128Mi

logging:
  # The lowest level that is logged: `debug`, `information`, `warning` or `error`.
  level: information
  # The format of log lines: `json` or `text`.
  format: json

# Labels of the hosts on which the operator may run.
nodeSelector: {}
# Tolerations of the operator's pod. Unless one says otherwise, it leaves a failed host after 15 seconds.
tolerations: []
# The affinity of the operator's pod.
affinity: {}
# Additional labels for the operator's pod.
podLabels: {}
# Additional annotations for the operator's pod.
podAnnotations: {}

monitoring:
  # Creates a PodMonitor for the operator, and one for the nodes of all clusters. It needs the Prometheus operator.
  podMonitor: false
  # Creates a PrometheusRule with the alerts. The disk alerts also need the kubelets' metrics.
  prometheusRule: false
  # The URL at which your team reads the manual's folder `docs`. Alerts link their runbooks there. If it is empty, the links are paths in
  # the repository.
  manualUrl: ""
  # Creates a ConfigMap with a dashboard for Grafana's sidecar.
  grafanaDashboard: false
  # Labels of these objects, by which Prometheus and Grafana select them.
  labels: {}

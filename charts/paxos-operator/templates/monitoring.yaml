{{- if .Values.monitoring.tlsClusters }}
{{- fail "monitoring.tlsClusters must be removed: nodes from 0.9.0 on are scraped without it. With --reuse-values, add --set-json 'monitoring.tlsClusters=[]'. Then upgrade those clusters." }}
{{- end }}
{{- if .Values.monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "paxos-operator.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "paxos-operator.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "paxos-operator.selector" . | nindent 6 }}
  podMetricsEndpoints:
  - port: health
    path: /metrics
---
# The nodes of all clusters.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "paxos-operator.name" . }}-nodes
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "paxos-operator.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- with include "paxos-operator.spaces" . | fromJsonArray }}
    matchNames: {{ . | toJson }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: paxos-node
  podTargetLabels: [paxos.dev/cluster, paxos.dev/role]
  podMetricsEndpoints:
  - port: metrics
    path: /metrics
    # A sidecar may have a port of that name too.
    relabelings:
    - {action: keep, sourceLabels: [__meta_kubernetes_pod_container_name], regex: node}
  # Nodes before 0.9.0 have no metrics port. With TLS their web port needs a password, and PaxosStoreNotScraped says that they are missed.
  - port: web
    path: /metrics
    relabelings:
    - {action: keep, sourceLabels: [__meta_kubernetes_pod_container_name], regex: node}
    - {action: keep, sourceLabels: [__meta_kubernetes_pod_label_paxos_dev_version], regex: '0\.[0-8]\..*'}
    - {action: drop, sourceLabels: [__meta_kubernetes_pod_label_paxos_dev_tls], regex: '.+'}
{{- end }}
{{- if .Values.monitoring.prometheusRule }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "paxos-operator.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "paxos-operator.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- $manual := .Values.monitoring.manualUrl | default "docs" | trimSuffix "/" }}
spec: {{- .Files.Get "alerts/paxos.yaml" | replace "runbook_url: docs/" (printf "runbook_url: %s/" $manual) | trim | nindent 2 }}
  # With this, PaxosOperatorWithoutLeader also fires if Prometheus has never scraped the operator, and so knows of no cluster.
  - name: paxos-installation
    rules:
    - {record: paxos_operator_installed, expr: vector(1)}
{{- end }}
{{- if .Values.monitoring.grafanaDashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "paxos-operator.name" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "paxos-operator.labels" . | nindent 4 }}
    grafana_dashboard: "1"
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  paxos.json: {{ .Files.Get "dashboards/paxos.json" | quote }}
{{- end }}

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
# All nodes without TLS. Their NetworkPolicies admit Prometheus only if its namespace has the label paxos.dev/scrape=true.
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
    matchExpressions:
    - {key: paxos.dev/tls, operator: DoesNotExist}
  podTargetLabels: [paxos.dev/cluster, paxos.dev/role]
  podMetricsEndpoints:
  - port: web
    path: /metrics
{{- range .Values.monitoring.tlsClusters }}
{{- $cluster := base . }}
---
# A PodMonitor can only name Secrets of its own namespace.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $cluster }}-nodes
  namespace: {{ dir . | quote }}
  labels:
    {{- include "paxos-operator.labels" $ | nindent 4 }}
    {{- with $.Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      paxos.dev/cluster: {{ $cluster | quote }}
    matchExpressions:
    - {key: paxos.dev/tls, operator: Exists}
  podTargetLabels: [paxos.dev/cluster, paxos.dev/role]
  podMetricsEndpoints:
  - port: web
    path: /metrics
    scheme: https
    tlsConfig:
      serverName: {{ $cluster }}-peers
      ca:
        secret: {name: {{ $cluster }}-trust, key: ca.crt}
    basicAuth:
      username: {name: {{ $cluster }}-web, key: username}
      password: {name: {{ $cluster }}-web, key: password}
{{- end }}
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
spec: {{- .Files.Get "alerts/paxos.yaml" | replace "runbook_url: docs/" (printf "runbook_url: %s/" $manual) | nindent 2 }}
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

{{- include "paxos.decide" . }}
{{- if .Values.networkPolicy.enabled }}
{{- $admits := .access.admits }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "paxos.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "paxos.selector" . | nindent 14 }}
    {{- if not (hasKey $admits "allowExternal") }}
    # Prometheus runs in a namespace of its own.
    - ports: [{port: 2381}]
    {{- end }}
    - ports: [{port: {{ .Values.service.port }}}, {port: 2381}]
      {{- if hasKey $admits "namespaces" }}
      from:
        - namespaceSelector:
            matchExpressions:
              - key: kubernetes.io/metadata.name
                operator: In
                values: {{ prepend $admits.namespaces .Release.Namespace | uniq | toJson }}
      {{- else if not $admits.allowExternal }}
      from:
        - podSelector:
            matchLabels:
              {{ include "paxos.fullname" . }}-client: "true"
      {{- end }}
{{- if and .record.isBlind .access.closes (not .access.hasPolicyValues) }}
---
# It selects no pod of this StatefulSet. Where the API server refuses that for an open one, the applications keep their way in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "paxos.fullname" . }}-insecure
  {{- include "paxos.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "paxos.selector" . | nindent 6 }}
      paxos.dev/peer-scheme: http
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: {{ .Values.service.port }}}]
{{- end }}
{{- end }}

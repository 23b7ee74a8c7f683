{{- if .Values.networkPolicy.enabled }}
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
    - ports: [{port: {{ .Values.service.port }}}, {port: 2381}]
      {{- if not .Values.networkPolicy.allowExternal }}
      from:
        - podSelector:
            matchLabels:
              {{ include "paxos.fullname" . }}-client: "true"
      {{- end }}
{{- end }}

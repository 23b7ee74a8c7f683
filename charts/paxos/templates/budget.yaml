{{- if .Values.pdb.create }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "paxos.selector" . | nindent 6 }}
{{- end }}

{{- include "paxos.decide" . }}
{{- if not .record.isBlind }}
# What paxos.record reads from the StatefulSet, for the time when only the claims are left.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "paxos.fullname" . }}-record
  {{- include "paxos.metadata" . | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
data:
  secrets: {{ toJson .access.secrets | quote }}
  admits: {{ toJson .access.founded | quote }}
{{- end }}

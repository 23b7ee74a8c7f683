{{- if .Values.auth.rbac.rootPassword }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
data:
  {{ .Values.auth.rbac.existingSecretPasswordKey }}: {{ .Values.auth.rbac.rootPassword | b64enc | quote }}
{{- end }}

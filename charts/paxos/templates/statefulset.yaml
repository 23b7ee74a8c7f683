{{- include "paxos.checkValues" . }}
{{- include "paxos.checkExisting" . }}
{{- include "paxos.checkRestart" . }}
{{- $labels := merge (include "paxos.fixedLabels" . | fromYaml) (include "paxos.selector" . | fromYaml) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
  annotations:
    paxos.dev/pod-hash: {{ include "paxos.pod" . | sha256sum | quote }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "paxos.fullname" . }}-headless
  # No member is ready alone. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ include "paxos.updateStrategy" . }}
    {{- if eq (include "paxos.updateStrategy" .) "RollingUpdate" }}
    # The API server refuses this default beside OnDelete, and Helm removes only what it has set.
    rollingUpdate: {partition: 0}
    {{- end }}
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  template: {{- include "paxos.pod" . | nindent 4 }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [{{ .Values.persistence.accessMode }}]
        {{- with include "paxos.storageClass" . }}
        storageClassName: {{ eq . "-" | ternary "" . | quote }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size }}}
  {{- end }}

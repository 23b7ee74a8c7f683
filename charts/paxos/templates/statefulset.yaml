{{- include "paxos.decide" . }}
{{- include "paxos.checkValues" . }}
{{- include "paxos.checkAccessValues" . }}
{{- include "paxos.checkExisting" . }}
{{- include "paxos.checkClosed" . }}
{{- include "paxos.checkBlind" . }}
{{- include "paxos.checkRestart" . }}
{{- $labels := merge (include "paxos.fixedLabels" . | fromYaml) (include "paxos.selector" . | fromYaml) }}
{{- if and .record.isBlind .access.generated.peer }}
# Helm could not look at the cluster, so it has generated no Secret. The pods wait until you have run this once:
{{- range $secret, $_ := .access.generated }}
{{- include "paxos.commands" (list $ $secret) | replace "\n" "\n#" }}
{{- end }}
# An open release, as those of 0.8.0 are by default, cannot take this StatefulSet. It stays as it is with insecure=true.
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
  annotations:
    paxos.dev/pod-hash: {{ include "paxos.pod" . | sha256sum | quote }}
    paxos.dev/admits: {{ toJson .access.founded | quote }}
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

# Extends the default roles of Kubernetes: admins and editors may change PaxosClusters and PaxosBackups, viewers may read them.
{{- $labels := include "paxos-operator.labels" . }}
{{- range $role, $verbs := dict "edit" (list "get" "list" "watch" "create" "update" "patch" "delete") "view" (list "get" "list" "watch") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "paxos-operator.clusterName" $ }}-{{ $role }}
  labels:
    {{- $labels | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
    {{- if eq $role "edit" }}
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    {{- end }}
rules:
- apiGroups: [paxos.dev]
  resources: [paxosclusters, paxosbackups]
  verbs: [{{ join ", " $verbs }}]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get]
# The operator's lease shows whether a status is current.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ include "paxos-operator.name" $ }}]
  verbs: [get]
{{- if eq $role "edit" }}
- apiGroups: [paxos.dev]
  resources: [paxosclusters/scale]
  verbs: [get, update, patch]
{{- end }}
{{- end }}

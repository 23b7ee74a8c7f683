{{/* Labels that select the operator's pods. NetworkPolicies of clusters admit pods with this name. */}}
{{- define "paxos-operator.selector" -}}
app.kubernetes.io/name: paxos-operator
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "paxos-operator.labels" -}}
{{ include "paxos-operator.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{/* The release's name, followed by "paxos-operator" unless it contains that already. */}}
{{- define "paxos-operator.name" -}}
{{- if contains "paxos-operator" .Release.Name }}{{ .Release.Name | trunc 50 | trimSuffix "-" }}{{ else }}{{ printf "%s-paxos-operator" (.Release.Name | trunc 35 | trimSuffix "-") }}{{ end }}
{{- end }}

{{/* For objects without a namespace: releases of one name in several namespaces must not share them. */}}
{{- define "paxos-operator.clusterName" -}}
{{ .Release.Namespace }}:{{ include "paxos-operator.name" . }}
{{- end }}

{{/* The namespaces that are watched, as a list; empty for all. */}}
{{- define "paxos-operator.spaces" -}}
{{- if kindIs "string" .Values.watchNamespace }}{{ without (list .Values.watchNamespace) "" | toJson }}{{ else }}{{ .Values.watchNamespace | toJson }}{{ end }}
{{- end }}

{{/* The user that pods run as. */}}
{{- define "paxos-operator.podUser" -}}
{{- $found := ternary "Platform" "Image" (.Capabilities.APIVersions.Has "security.openshift.io/v1") -}}
{{ .Values.podUser | default $found }}
{{- end }}

{{- define "paxos-operator.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* What the restricted pod security standard requires of a pod, and of its containers. */}}
{{- define "paxos-operator.podSecurity" -}}
runAsNonRoot: true
{{- if eq (include "paxos-operator.podUser" .) "Image" }}
runAsUser: 10001
runAsGroup: 10001
{{- end }}
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "paxos-operator.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{- define "paxos-operator.pullSecrets" -}}
{{- range .Values.image.pullSecrets }}
- name: {{ . }}
{{- end }}
{{- end }}

{{/* The operator's rights for clusters, in one namespace or in all. */}}
{{- define "paxos-operator.rules" -}}
- apiGroups: [paxos.dev]
  resources: [paxosclusters]
  verbs: [get, list, watch]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get, patch]
# Owned objects block the deletion of their owner in the foreground.
- apiGroups: [paxos.dev]
  resources: [paxosclusters/finalizers]
  verbs: [update]
# The operator creates a PaxosBackup for each automatic backup.
- apiGroups: [paxos.dev]
  resources: [paxosbackups]
  verbs: [list, create, patch, delete]
- apiGroups: [paxos.dev]
  resources: [paxosbackups/status]
  verbs: [patch]
# The CronJob that verifies an archive.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, create, patch, delete]
# An acceptor's StatefulSet is deleted when the cluster does not need it any more.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [services, serviceaccounts]
  verbs: [get, list, watch, create, patch, delete]
# The operator deletes no claim. Some API servers, such as OpenShift, ask for that right before a claim may lose its owner, as it must
# for reclaimPolicy: Retain. All others let whoever may patch a claim give it an owner that is gone, which deletes it too.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
# Rolling updates delete pods, and founding pods get an annotation; nothing is executed in them, and their logs are not read.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
{{- if .Values.secrets }}
# For clusters with TLS. They are read by name, and never listed.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, patch, delete]
# A user's Secret is copied only into a namespace whose label consents. In a Role this reads that one namespace.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [get, create, patch]
{{- end }}
# Events that are alike are counted in one object, which is read first.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
{{- end }}

{{/* The other owner of the definition of PaxosCluster in this cluster, or nothing. In helm, an object belongs to one release. */}}
{{- define "paxos-operator.crdKeeper" -}}
{{- with lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "paxosclusters.paxos.dev" }}
{{- $notes := .metadata.annotations | default dict }}
{{- $release := index $notes "meta.helm.sh/release-name" | default "" }}
{{- $space := index $notes "meta.helm.sh/release-namespace" | default "" }}
{{- if not $release }}somebody who applied it without helm{{ else if or (ne $release $.Release.Name) (ne $space $.Release.Namespace) }}the release {{ $release }} of the namespace {{ $space }}{{ end }}
{{- end }}
{{- end }}

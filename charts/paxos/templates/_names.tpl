{{/* Helm's usual rule. Under an alias, .Chart.Name is the alias. */}}
{{- define "paxos.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name -}}
{{- $joined := contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name) -}}
{{- .Values.fullnameOverride | default $joined | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{/* APISIX's chart finds root's Secret by this template of Bitnami's library, which follows the same rule. */}}
{{- define "common.names.fullname" -}}
{{- include "paxos.fullname" . -}}
{{- end -}}

{{- define "paxos.domain" -}}
{{ include "paxos.fullname" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* Argument: auth.client or auth.peer. */}}
{{- define "paxos.scheme" -}}
{{ .secureTransport | ternary "https" "http" }}
{{- end -}}

{{/* A global registry is a mirror of all images, so it also replaces the one that the repository names. */}}
{{- define "paxos.image" -}}
{{- $image := .Values.image -}}
{{- $named := regexFind "^[^/]*[.:][^/]*/" $image.repository -}}
{{- $registry := get (.Values.global | default dict) "imageRegistry" | default $named | default $image.registry -}}
{{- with $registry }}{{ trimSuffix "/" . }}/{{ end -}}
{{ trimPrefix $named $image.repository }}:{{ $image.tag | default .Chart.AppVersion }}
{{- end -}}

{{- define "paxos.storageClass" -}}
{{- $global := .Values.global | default dict -}}
{{ $global.storageClass | default .Values.persistence.storageClass | default $global.defaultStorageClass | default "" }}
{{- end -}}

{{/* With --reuse-values, a release of an older chart lacks the value. */}}
{{- define "paxos.updateStrategy" -}}
{{ get (.Values.updateStrategy | default dict) "type" | default "RollingUpdate" }}
{{- end -}}

{{- define "paxos.selector" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/*
What a rolling restart cannot change. As part of the StatefulSet's selector, the API server guards it even where Helm cannot look at the
cluster, as under Argo CD. The claims inherit it.
*/}}
{{- define "paxos.fixedLabels" -}}
paxos.dev/members: {{ .Values.replicaCount | quote }}
paxos.dev/peer-scheme: {{ include "paxos.scheme" .Values.auth.peer }}
{{- end -}}

{{- define "paxos.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "paxos.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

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

{{- define "paxos.image" -}}
{{- $image := .Values.image -}}
{{- $namesRegistry := regexMatch "^[^/]*[.:][^/]*/" $image.repository -}}
{{- if and $image.registry (not $namesRegistry) }}{{ $image.registry }}/{{ end -}}
{{ $image.repository }}:{{ $image.tag | default .Chart.AppVersion }}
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

{{/* Under an alias, .Chart.Name is the alias. */}}
{{- define "paxos.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end -}}

{{/* Helm's usual rule. */}}
{{- define "paxos.fullname" -}}
{{- $name := include "paxos.name" . -}}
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

{{/* Argument: the port's entry in .access.secrets. */}}
{{- define "paxos.scheme" -}}
{{ empty . | ternary "http" "https" }}
{{- end -}}

{{/* A value as its user sets it, which under a parent chart is below this chart's name. Arguments: the root context, and the value. */}}
{{- define "paxos.valueName" -}}
{{- $parents := (first .).Template.BasePath | trimSuffix "/templates" | splitList "/charts/" | rest -}}
{{ append $parents (last .) | join "." }}
{{- end -}}

{{/* What is generated is a hook, and rendered only while it is missing. So no upgrade, rollback or uninstall touches it. */}}
{{- define "paxos.hook" -}}
helm.sh/hook: pre-install,pre-upgrade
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
app.kubernetes.io/name: {{ include "paxos.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/*
What a rolling restart cannot change. As part of the StatefulSet's selector, the API server guards it even where Helm cannot look at the
cluster, as under Argo CD. The claims inherit it.
*/}}
{{- define "paxos.fixedLabels" -}}
paxos.dev/members: {{ .Values.replicaCount | quote }}
paxos.dev/peer-scheme: {{ include "paxos.scheme" .access.secrets.peer }}
{{- end -}}

{{- define "paxos.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "paxos.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/*
What the cluster has of this release:
  isBlind    Helm cannot look, as in 'helm template' and under Argo CD
  isRunning  there is a StatefulSet, or pods that one has left
  exists     that, or claims
  labels     paxos.fixedLabels, as they were
  secrets    root, client and peer of paxos.secrets, as they were
  admits     whom the network policy admitted when the release was founded
*/}}
{{- define "paxos.record" -}}
{{- $name := include "paxos.fullname" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $name -}}
{{- $pod := dig "spec" "template" dict $set -}}
{{- $claim := dict -}}
{{- range empty $set | ternary (until 7) list -}}
  {{- $member := printf "%s-%d" $name . -}}
  {{- $pod = $pod | default (include "paxos.remnant" (list "Pod" $namespace $member) | fromJson) -}}
  {{- $claim = $claim | default (include "paxos.remnant" (list "PersistentVolumeClaim" $namespace (print "data-" $member)) | fromJson) -}}
{{- end -}}
{{- $labels := dig "metadata" "labels" dict ($pod | default $claim) -}}
{{- /* Even an empty list has a kind. */ -}}
{{- $isBlind := and (not $set) (not (lookup "apps/v1" "StatefulSet" $namespace "")) -}}
{{- $record := dict "isBlind" $isBlind "isRunning" (not (empty $pod)) "exists" (not (empty $labels)) "labels" $labels "secrets" dict -}}
{{- if $record.exists -}}
  {{- $kept := empty $set | ternary (lookup "v1" "ConfigMap" $namespace (printf "%s-record" $name)) dict | dig "data" dict -}}
  {{- $secrets := $kept.secrets | default "{}" -}}
  {{- with $pod }}{{ $secrets = include "paxos.secretsOfPod" .spec }}{{ end -}}
  {{- $admits := dig "metadata" "annotations" "paxos.dev/admits" "" $set | default $kept.admits -}}
  {{- if not $admits -}}
    {{- /* Up to 0.8.0 the policy's second rule admitted either everybody or the pods with a label. */ -}}
    {{- $rule := lookup "networking.k8s.io/v1" "NetworkPolicy" $namespace $name | dig "spec" "ingress" (list dict) | last -}}
    {{- $admits = dict "allowExternal" (empty $rule.from) | toJson -}}
  {{- end -}}
  {{- $record = merge (dict "secrets" (fromJson $secrets) "admits" (fromJson $admits)) $record -}}
{{- end -}}
{{- toJson $record -}}
{{- end -}}

{{/* A pod or claim of this chart that is not being deleted. Arguments: its kind, namespace and name. */}}
{{- define "paxos.remnant" -}}
{{- $found := lookup "v1" (index . 0) (index . 1) (index . 2) -}}
{{- $stays := and (dig "metadata" "labels" "paxos.dev/members" "" $found) (not $found.metadata.deletionTimestamp) -}}
{{- empty $stays | ternary dict $found | toJson -}}
{{- end -}}

{{/* Reads root, client and peer of paxos.secrets back from a pod's spec, which releases of every version have. */}}
{{- define "paxos.secretsOfPod" -}}
{{- $secrets := dict -}}
{{- range $volume := .volumes -}}
  {{- if and $volume.secret (has $volume.name (list "root" "client" "peer")) -}}
    {{- $folder := printf "/etc/paxos/%s/" $volume.name -}}
    {{- $files := dict -}}
    {{- range $.containers -}}
      {{- range eq .name "etcd" | ternary .env list -}}
        {{- if hasPrefix $folder (.value | default "") }}{{ $_ := set $files .name (trimPrefix $folder .value) }}{{ end -}}
      {{- end -}}
    {{- end -}}
    {{- $_ := set $secrets $volume.name (dict "name" $volume.secret.secretName "files" $files) -}}
  {{- end -}}
{{- end -}}
{{- toJson $secrets -}}
{{- end -}}

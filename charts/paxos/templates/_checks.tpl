{{/* Argument: the parts of a message. */}}
{{- define "paxos.refuse" -}}
{{- fail (join " " .) -}}
{{- end -}}

{{- define "paxos.checkValues" -}}
{{- $name := include "paxos.fullname" . -}}
{{- if gt (len $name) 52 -}}
  {{- fail (printf "A StatefulSet's name may have 52 characters. %s has %d. Set fullnameOverride." $name (len $name)) -}}
{{- end -}}
{{- if eq (base .Values.image.repository) "etcd" -}}
  {{- include "paxos.refuse" (list "image.repository must be the image paxos-etcd, not" .Values.image.repository
    "from the values for etcd. Set it and image.tag, or remove both from the parent chart.") -}}
{{- end -}}
{{- if and (eq .Values.autoCompactionMode "revision") (not (regexMatch "^\"?[0-9]*\"?$" (toJson .Values.autoCompactionRetention))) -}}
  {{- include "paxos.refuse" (list "With autoCompactionMode=revision, autoCompactionRetention must be a number of revisions, not"
    .Values.autoCompactionRetention "as now. Set it, for example to 1000.") -}}
{{- end -}}
{{- with .Values.archive -}}
  {{- if and (or .credentialsSecret .keySecret .caSecret) (not (or .url .existingClaim)) -}}
    {{- fail "archive names a Secret, but nothing would be backed up. Set archive.url or archive.existingClaim, or remove the Secret." -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.archive.url .Values.archive.existingClaim -}}
  {{- fail "A cluster has one archive. Remove archive.url or archive.existingClaim." -}}
{{- end -}}
{{- range .Values.extraEnvVars -}}
  {{- if regexMatch "^ETCD_(NAME|DATA_DIR|CONFIG_FILE|INITIAL_CLUSTER|INITIAL_ADVERTISE_PEER_URLS|LISTEN_.*)$" .name -}}
    {{- fail (printf "extraEnvVars must not have %s: the chart decides the members and their folders. Remove it." .name) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Compares the values with the StatefulSet that runs, or with the claims that one has left. */}}
{{- define "paxos.checkExisting" -}}
{{- $name := include "paxos.fullname" . -}}
{{- $way := "Install a cluster of another name with replicaOf, and switch to it; see docs/operate/plain-chart.md." -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- if not (hasKey .spec.selector.matchLabels "paxos.dev/members") -}}
    {{- include "paxos.refuse" (list "The StatefulSet" $name "is another chart's, and this store cannot read etcd's files." $way) -}}
  {{- end -}}
  {{- $class := include "paxos.storageClass" $ -}}
  {{- range $.Values.persistence.enabled | ternary .spec.volumeClaimTemplates list -}}
    {{- $present := hasKey .spec "storageClassName" | ternary (.spec.storageClassName | default "-") "" -}}
    {{- if ne $present $class -}}
      {{- include "paxos.refuse" (list "The storage class is" (quote $present) "and cannot change to" (quote $class)
        "in a StatefulSet. Keep it, or run 'kubectl delete statefulset" $name "--cascade=orphan' first: new claims then get it.") -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- with .record.labels -}}
  {{- $members := get . "paxos.dev/members" -}}
  {{- if and $members (ne $members (toString $.Values.replicaCount)) -}}
    {{- include "paxos.refuse" (list "replicaCount must stay" $members "and is" $.Values.replicaCount
      "now. Only the operator (the chart paxos-operator) changes the members of a running cluster." $way) -}}
  {{- end -}}
  {{- $scheme := get . "paxos.dev/peer-scheme" -}}
  {{- if and (eq $scheme "https") (not $.access.secrets.peer) (not (kindIs "bool" $.Values.auth.peer.secureTransport)) -}}
    {{- include "paxos.refuse" (list "The claims of" $name "are of a store with certificates, and the ConfigMap" (print $name "-record")
      "does not say which. Give the values of auth that it had; for generated Secrets, auth.rbac.create=true and"
      "auth.peer.secureTransport=true. For an empty store, delete the claims.") -}}
  {{- else if and $scheme (ne $scheme (include "paxos.scheme" $.access.secrets.peer)) -}}
    {{- include "paxos.refuse" (list "auth.peer.secureTransport cannot change: a restarted member would not reach the others."
      "Only the operator (the chart paxos-operator) switches TLS in a running cluster." $way) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* The StatefulSet's controller restarts the highest ordinal first, and does not look at the lower ones. */}}
{{- define "paxos.checkRestart" -}}
{{- $name := include "paxos.fullname" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $isRolledOut := and (eq (dig "metadata" "annotations" "paxos.dev/pod-hash" "" $set) (include "paxos.pod" . | sha256sum))
  (eq (dig "spec" "updateStrategy" "type" "" $set) "RollingUpdate") -}}
{{- if and $set (eq (include "paxos.updateStrategy" .) "RollingUpdate") (not $isRolledOut) -}}
  {{- $members := int .Values.replicaCount -}}
  {{- $down := list -}}
  {{- $downBelowReady := list -}}
  {{- range until $members -}}
    {{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) -}}
    {{- $isReady := false -}}
    {{- range dig "status" "conditions" list $pod -}}
      {{- $isReady = or $isReady (and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp)) -}}
    {{- end -}}
    {{- if $isReady -}}
      {{- $downBelowReady = $down -}}
    {{- else -}}
      {{- $down = append $down (printf "%s-%d" $name .) -}}
    {{- end -}}
  {{- end -}}
  {{- if and $downBelowReady (eq (len $down) (len $downBelowReady)) (eq (len $down) (int (div $members 2))) -}}
    {{- include "paxos.refuse" (list "Not ready:" (join ", " $down) "- so the restart of another member would stop the store."
      "Repair that first. If it needs these values, add --set updateStrategy.type=OnDelete, delete its pod, and upgrade again without.") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

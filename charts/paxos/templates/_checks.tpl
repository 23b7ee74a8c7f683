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
{{- with .Values.auth.rbac -}}
  {{- $passwords := len (compact (list .rootPassword .existingSecret)) -}}
  {{- if and (or .create .enabled) (ne $passwords 1) -}}
    {{- include "paxos.refuse" (list "auth.rbac.create needs either auth.rbac.rootPassword or auth.rbac.existingSecret. Set one."
      "None is generated, because a restored store would keep a password that was lost with its namespace.") -}}
  {{- else if and $passwords (not (or .create .enabled)) -}}
    {{- fail "auth.rbac has a password, but the store would be open. Set auth.rbac.create=true, or remove the password." -}}
  {{- end -}}
{{- end -}}
{{- range $port, $tls := pick .Values.auth "client" "peer" -}}
  {{- if and (or $tls.secureTransport $tls.existingSecret $tls.enableAuthentication) (not (and $tls.secureTransport $tls.existingSecret)) -}}
    {{- fail (printf "TLS needs both auth.%s.secureTransport=true and auth.%s.existingSecret. Set both." $port $port) -}}
  {{- end -}}
{{- end -}}
{{- with .Values.auth.client -}}
  {{- if and .secureTransport .caFilename (not .enableAuthentication) -}}
    {{- include "paxos.refuse" (list "auth.client.caFilename is" .caFilename "but clients would need no certificate."
      "Set auth.client.enableAuthentication=true, or auth.client.caFilename=\"\".") -}}
  {{- end -}}
{{- end -}}
{{- with .Values.replicaOf -}}
  {{- if and .endpoints (or $.Values.auth.rbac.create $.Values.auth.rbac.enabled) (not (or .passwordSecret .certificateSecret)) -}}
    {{- include "paxos.refuse" (list "auth.rbac would have no effect: a replica has the users of its source, and replicaOf has no login."
      "Set replicaOf.passwordSecret. If the source has no users, set auth.rbac after the switchover, and remove replicaOf then.") -}}
  {{- end -}}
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
{{- $found := list -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- if not (hasKey .spec.selector.matchLabels "paxos.dev/members") -}}
    {{- include "paxos.refuse" (list "The StatefulSet" $name "is another chart's, and this store cannot read etcd's files." $way) -}}
  {{- end -}}
  {{- $found = list .spec.selector.matchLabels -}}
  {{- $class := include "paxos.storageClass" $ -}}
  {{- range $.Values.persistence.enabled | ternary .spec.volumeClaimTemplates list -}}
    {{- $present := hasKey .spec "storageClassName" | ternary (.spec.storageClassName | default "-") "" -}}
    {{- if ne $present $class -}}
      {{- include "paxos.refuse" (list "The storage class is" (quote $present) "and cannot change to" (quote $class)
        "in a StatefulSet. Keep it, or run 'kubectl delete statefulset" $name "--cascade=orphan' first: new claims then get it.") -}}
    {{- end -}}
  {{- end -}}
{{- else -}}
  {{- range until 7 -}}
    {{- $claim := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name .) -}}
    {{- $found = append $found (pick (dig "metadata" "labels" dict $claim) "paxos.dev/members") -}}
  {{- end -}}
{{- end -}}
{{- range $found -}}
  {{- $members := get . "paxos.dev/members" -}}
  {{- if and $members (ne $members (toString $.Values.replicaCount)) -}}
    {{- include "paxos.refuse" (list "replicaCount must stay" $members "and is" $.Values.replicaCount
      "now. Only the operator (the chart paxos-operator) changes the members of a running cluster." $way) -}}
  {{- end -}}
  {{- $scheme := get . "paxos.dev/peer-scheme" -}}
  {{- if and $scheme (ne $scheme (include "paxos.scheme" $.Values.auth.peer)) -}}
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

{{/* Values of auth and networkPolicy that contradict each other. */}}
{{- define "paxos.checkAccessValues" -}}
{{- $secrets := .access.secrets -}}
{{- with .Values.auth.rbac -}}
  {{- if and .rootPassword .existingSecret -}}
    {{- fail "Root has one password. Remove auth.rbac.rootPassword or auth.rbac.existingSecret." -}}
  {{- else if and (or .rootPassword .existingSecret) (not $secrets.root) -}}
    {{- fail "auth.rbac has a password, but the store would be open. Set auth.rbac.create=true, or remove the password." -}}
  {{- end -}}
{{- end -}}
{{- range $port, $tls := pick .Values.auth "client" "peer" -}}
  {{- if and (or $tls.secureTransport $tls.existingSecret $tls.enableAuthentication) (not (get $secrets $port)) -}}
    {{- fail (printf "TLS needs both auth.%s.secureTransport=true and auth.%s.existingSecret. Set both." $port $port) -}}
  {{- end -}}
{{- end -}}
{{- if and $secrets.client .Values.auth.client.caFilename (not .access.needsCertificate) -}}
  {{- include "paxos.refuse" (list "auth.client.caFilename is" .Values.auth.client.caFilename "but clients would need no certificate."
    "Set auth.client.enableAuthentication=true, or auth.client.caFilename=\"\".") -}}
{{- end -}}
{{- with .Values.replicaOf -}}
  {{- if and .endpoints $secrets.root (not (or .passwordSecret .certificateSecret)) -}}
    {{- include "paxos.refuse" (list "auth.rbac would have no effect: a replica has the users of its source, and replicaOf has no login."
      "Set replicaOf.passwordSecret. If the source has no users, set auth.rbac after the switchover, and remove replicaOf then.") -}}
  {{- end -}}
{{- end -}}
{{- range .Values.extraEnvVars -}}
  {{- if and $.access.generated.root (regexMatch "^(ETCD|PAXOS_INITIAL)_ROOT_PASSWORD(_FILE)?$" .name) -}}
    {{- fail (printf "Root has one password. Remove %s from extraEnvVars, and set auth.rbac.existingSecret." .name) -}}
  {{- end -}}
{{- end -}}
{{- if and .access.admits.allowExternal (hasKey .access.admits "namespaces") -}}
  {{- fail "networkPolicy.namespaces would have no effect, because allowExternal admits all. Set networkPolicy.allowExternal=false." -}}
{{- end -}}
{{- end -}}

{{/* A parent chart's 'create: false' opens nothing, because its user never saw it. Nor is it ignored: the parent's pods do not log in. */}}
{{- define "paxos.checkClosed" -}}
{{- $replica := .Values.replicaOf -}}
{{- $copiesUsers := and $replica.endpoints (or $replica.passwordSecret $replica.certificateSecret) -}}
{{- $hasLogin := or .access.secrets.root .access.needsCertificate $copiesUsers -}}
{{- $hadLogin := or .record.secrets.root (dig "client" "files" "ETCD_TRUSTED_CA_FILE" "" .record.secrets) -}}
{{- $word := printf "To allow that, set %s=true." (include "paxos.valueName" (list . "insecure")) -}}
{{- if and (not $hasLogin) (or .access.closes $hadLogin) (not .Values.insecure) -}}
  {{- $cause := "auth.rbac.create or auth.rbac.enabled is false, perhaps in a parent chart, or client certificates are switched off." -}}
  {{- $way := printf "Set %s=true, and let the applications log in." (include "paxos.valueName" (list . "auth.rbac.create")) -}}
  {{- if $replica.endpoints -}}
    {{- $cause = "A replica has the users of its source, and replicaOf has no login." -}}
    {{- $way = "Set replicaOf.passwordSecret." -}}
  {{- end -}}
  {{- include "paxos.refuse" (list $cause "So anybody could read and write the store." $way $word) -}}
{{- end -}}
{{- if and .access.closes (not .access.secrets.peer) -}}
  {{- include "paxos.refuse" (list "auth.peer.secureTransport is false, so anybody could pose as a member and read the store. Remove it."
    $word) -}}
{{- end -}}
{{- if and .access.generated.root (or .Values.archive.url .Values.archive.existingClaim) -}}
  {{- $name := .access.secrets.root.name -}}
  {{- $value := include "paxos.valueName" (list . "auth.rbac.existingSecret") -}}
  {{- include "paxos.refuse" (list "A restored store keeps its password, and a generated one would be lost with the namespace."
    (printf "Keep a copy of the Secret %s elsewhere, and set %s=%s." $name $value $name)
    "A store without a password needs insecure=true. If that Secret does not exist yet:" (include "paxos.commands" (list . "root"))) -}}
{{- end -}}
{{- end -}}

{{/*
Without a look at the cluster, a generated Secret would change at each sync, and a new release looks like an open one of 0.8.0. So the
values must decide. Only a bare 'helm template' may leave the Secrets to its reader, who sees the commands: the API server refuses its
StatefulSet in place of one with plaintext peers. Argo CD shows no comments, and differs in that it passes the cluster's kinds.
*/}}
{{- define "paxos.checkBlind" -}}
{{- $isGuarded := and .access.generated.peer (not (.Capabilities.APIVersions.Has "apps/v1/StatefulSet")) -}}
{{- if and .record.isBlind (not $isGuarded) -}}
  {{- $commands := "" -}}
  {{- $values := list -}}
  {{- range $secret, $value := dict "root" "auth.rbac.existingSecret" "peer" "auth.peer.existingSecret" -}}
    {{- if get $.access.generated $secret -}}
      {{- $commands = print $commands (include "paxos.commands" (list $ $secret)) -}}
      {{- $values = append $values (printf "%s: %s" (include "paxos.valueName" (list $ $value)) (get $.access.secrets $secret).name) -}}
    {{- end -}}
  {{- end -}}
  {{- if and .access.closes .Values.networkPolicy.enabled (not .access.hasPolicyValues) -}}
    {{- $values = append $values (printf "%s: []" (include "paxos.valueName" (list . "networkPolicy.namespaces"))) -}}
  {{- end -}}
  {{- if $values -}}
    {{- include "paxos.refuse" (list "Helm cannot look at the cluster, as under Argo CD or in a dry run without '=server'."
      "So it can neither keep a Secret nor tell what runs."
      (printf "A release of 0.8.0, or an open one, stays as it is with '%s: true'." (include "paxos.valueName" (list . "insecure")))
      (printf "For a closed one, set these values:\n  %s" (join "\n  " $values))
      (empty $commands | ternary "" (print "\nand make their Secrets once, unless they exist:" $commands))) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

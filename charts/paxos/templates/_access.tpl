{{/*
Who may do what. A value that is given counts. One that is left out is as recorded, and closed in a new release without insecure.
It sets these in the root context, once for all templates:
  .record                   see paxos.record
  .access.closes            whether the release is new and lacks insecure
  .access.secrets           root, client and peer of paxos.secrets; one that is off is missing
  .access.generated         those of them that the values do not name
  .access.needsCertificate  whether clients must show one
  .access.admits            allowExternal and namespaces of the network policy
  .access.founded           the same when the release was founded
  .access.hasPolicyValues   whether the values have either
*/}}
{{- define "paxos.decide" -}}
{{- if not (hasKey . "access") -}}
  {{- $_ := set . "record" (include "paxos.record" . | fromJson) -}}
  {{- $_ := set . "access" (dict "secrets" dict "generated" dict "closes" (not (or .record.exists .Values.insecure))) -}}
  {{- include "paxos.decideClient" . -}}
  {{- include "paxos.decideRoot" . -}}
  {{- include "paxos.decidePeer" . -}}
  {{- include "paxos.decidePolicy" . -}}
{{- end -}}
{{- end -}}

{{- define "paxos.decideClient" -}}
{{- $tls := .Values.auth.client -}}
{{- $secret := deepCopy (.record.secrets.client | default dict) -}}
{{- $recordedCa := dig "files" "ETCD_TRUSTED_CA_FILE" "" $secret -}}
{{- with $tls.existingSecret -}}
  {{- $secret = dict "name" . "files" (dict "ETCD_CERT_FILE" $tls.certFilename "ETCD_KEY_FILE" $tls.certKeyFilename) -}}
{{- end -}}
{{- if and $secret (ne (toString $tls.secureTransport) "false") -}}
  {{- $_ := unset $secret.files "ETCD_TRUSTED_CA_FILE" -}}
  {{- if kindIs "bool" $tls.enableAuthentication | ternary $tls.enableAuthentication $recordedCa -}}
    {{- $_ := set $secret.files "ETCD_TRUSTED_CA_FILE" ($tls.caFilename | default $recordedCa | default "ca.crt") -}}
  {{- end -}}
  {{- $_ := set .access.secrets "client" $secret -}}
{{- end -}}
{{- $_ := set .access "needsCertificate" (ne (dig "client" "files" "ETCD_TRUSTED_CA_FILE" "" .access.secrets) "") -}}
{{- end -}}

{{- define "paxos.decideRoot" -}}
{{- $rbac := .Values.auth.rbac -}}
{{- $name := include "paxos.fullname" . -}}
{{- $isOn := or $rbac.create $rbac.enabled -}}
{{- $isOff := and (not $isOn) (or (kindIs "bool" $rbac.create) (kindIs "bool" $rbac.enabled)) -}}
{{- $own := dict "name" ($rbac.existingSecret | default $name) -}}
{{- $_ := set $own "files" (dict "PAXOS_INITIAL_ROOT_PASSWORD_FILE" $rbac.existingSecretPasswordKey) -}}
{{- if $isOff -}}
{{- else if or $rbac.rootPassword $rbac.existingSecret -}}
  {{- $_ := set .access.secrets "root" $own -}}
{{- else if .record.secrets.root -}}
  {{- $_ := set .access.secrets "root" .record.secrets.root -}}
  {{- $_ := set .access.generated "root" (eq .record.secrets.root.name $name) -}}
{{- /* A replica has the users of its source. With users, a certificate that names none of them would be refused. */ -}}
{{- else if or $isOn (and .access.closes (not .Values.replicaOf.endpoints) (not .access.needsCertificate)) -}}
  {{- $_ := set .access.secrets "root" $own -}}
  {{- $_ := set .access.generated "root" true -}}
{{- end -}}
{{- end -}}

{{- define "paxos.decidePeer" -}}
{{- $tls := .Values.auth.peer -}}
{{- $name := printf "%s-peer" (include "paxos.fullname" .) -}}
{{- $own := dict "name" ($tls.existingSecret | default $name) "files" (dict "ETCD_PEER_CERT_FILE" $tls.certFilename
  "ETCD_PEER_KEY_FILE" $tls.certKeyFilename "ETCD_PEER_TRUSTED_CA_FILE" ($tls.caFilename | default "ca.crt")) -}}
{{- if eq (toString $tls.secureTransport) "false" -}}
{{- else if $tls.existingSecret -}}
  {{- $_ := set .access.secrets "peer" $own -}}
{{- else if .record.secrets.peer -}}
  {{- $_ := set .access.secrets "peer" .record.secrets.peer -}}
  {{- $_ := set .access.generated "peer" (eq .record.secrets.peer.name $name) -}}
{{- else if or $tls.secureTransport .access.closes -}}
  {{- $_ := set .access.secrets "peer" $own -}}
  {{- $_ := set .access.generated "peer" true -}}
{{- end -}}
{{- end -}}

{{- define "paxos.decidePolicy" -}}
{{- $given := dict -}}
{{- range $key, $value := pick .Values.networkPolicy "allowExternal" "namespaces" -}}
  {{- if not (kindIs "invalid" $value) }}{{ $_ := set $given $key $value }}{{ end -}}
{{- end -}}
{{- $default := .access.closes | ternary (dict "namespaces" list) (dict "allowExternal" true) -}}
{{- $founded := .record.admits | default $given | default $default -}}
{{- $admits := $given | default $founded -}}
{{- /* The callers of such a Service come from no namespace. */ -}}
{{- if and (not $given) (not (hasKey $founded "allowExternal")) (ne .Values.service.type "ClusterIP") -}}
  {{- $admits = dict "allowExternal" true -}}
{{- end -}}
{{- $_ := set .access "founded" $founded -}}
{{- $_ := set .access "admits" $admits -}}
{{- $_ := set .access "hasPolicyValues" (not (empty $given)) -}}
{{- end -}}

{{/* The commands that make what Helm would generate. Arguments: the root context, and root or peer. */}}
{{- define "paxos.commands" -}}
{{- $root := first . -}}
{{- $secret := get $root.access.secrets (last .) -}}
{{- $create := printf "kubectl --namespace %s create secret generic %s" $root.Release.Namespace $secret.name -}}
{{- with $secret.files -}}
{{- if .PAXOS_INITIAL_ROOT_PASSWORD_FILE }}
  {{ $create }} --from-literal={{ .PAXOS_INITIAL_ROOT_PASSWORD_FILE }}="$(openssl rand -hex 16)"
{{- else }}
  openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN={{ $secret.name }} -keyout peer.key -out peer.crt \
    -addext 'subjectAltName=DNS:*.{{ include "paxos.domain" $root }}'
  {{ $create }} \
    --from-file={{ .ETCD_PEER_CERT_FILE }}=peer.crt,{{ .ETCD_PEER_KEY_FILE }}=peer.key,{{ .ETCD_PEER_TRUSTED_CA_FILE }}=peer.crt
{{- end -}}
{{- end -}}
{{- end -}}

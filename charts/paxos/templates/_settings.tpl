{{/* Each Secret that the node reads: its folder below /etc/paxos, its name, and the variables that name its keys. */}}
{{- define "paxos.secrets" -}}
{{- with .Values.auth.rbac }}
root:
  name: {{ empty .rootPassword | ternary .existingSecret (include "paxos.fullname" $) | quote }}
  files: {PAXOS_INITIAL_ROOT_PASSWORD_FILE: {{ quote .existingSecretPasswordKey }}}
{{- end }}
{{- with .Values.auth.client }}
client:
  name: {{ quote .existingSecret }}
  files:
    ETCD_CERT_FILE: {{ quote .certFilename }}
    ETCD_KEY_FILE: {{ quote .certKeyFilename }}
    {{- if .enableAuthentication }}
    ETCD_TRUSTED_CA_FILE: {{ .caFilename | default "ca.crt" | quote }}
    {{- end }}
{{- end }}
{{- with .Values.auth.peer }}
peer:
  name: {{ quote .existingSecret }}
  files:
    ETCD_PEER_CERT_FILE: {{ quote .certFilename }}
    ETCD_PEER_KEY_FILE: {{ quote .certKeyFilename }}
    ETCD_PEER_TRUSTED_CA_FILE: {{ .caFilename | default "ca.crt" | quote }}
{{- end }}
{{- with .Values.archive }}
archive-credentials: {name: {{ quote .credentialsSecret }}, files: {PAXOS_ARCHIVE_CREDENTIALS: ""}}
archive-key: {name: {{ quote .keySecret }}, files: {PAXOS_ARCHIVE_KEY_FILE: key}}
archive-ca: {name: {{ quote .caSecret }}, files: {PAXOS_ARCHIVE_CA_FILE: ca.crt}}
{{- end }}
{{- with .Values.replicaOf }}
{{- if .endpoints }}
source-password: {name: {{ quote .passwordSecret }}, files: {PAXOS_REPLICA_PASSWORD_FILE: {{ quote .passwordKey }}}}
source-ca: {name: {{ quote .caSecret }}, files: {PAXOS_REPLICA_CA_FILE: ca.crt}}
source-certificate: {name: {{ quote .certificateSecret }}, files: {PAXOS_REPLICA_CERT_FILE: tls.crt, PAXOS_REPLICA_KEY_FILE: tls.key}}
{{- end }}
{{- end }}
{{- end -}}

{{/* The node's variables. They are the same at every start: a member with an empty claim finds the others and takes its old place. */}}
{{- define "paxos.variables" -}}
{{- $name := include "paxos.fullname" . }}
{{- $domain := include "paxos.domain" . }}
{{- $client := include "paxos.scheme" .Values.auth.client }}
{{- $peer := include "paxos.scheme" .Values.auth.peer }}
{{- $members := list }}
{{- range until (int .Values.replicaCount) }}
{{- $members = append $members (printf "%s-%d=%s://%s-%d.%s:2380" $name . $peer $name . $domain) }}
{{- end }}
ETCD_INITIAL_CLUSTER: {{ join "," $members }}
ETCD_INITIAL_CLUSTER_TOKEN: {{ $name }}.{{ .Release.Namespace }}
# Bitnami's folder in the claim, so that the node finds etcd's files and refuses them, instead of starting empty beside them.
ETCD_DATA_DIR: /var/lib/etcd/data
ETCD_LISTEN_PEER_URLS: {{ $peer }}://0.0.0.0:2380
ETCD_LISTEN_CLIENT_URLS: {{ $client }}://0.0.0.0:{{ .Values.service.port }}
ETCD_LISTEN_METRICS_URLS: http://0.0.0.0:2381
ETCD_ADVERTISE_CLIENT_URLS: {{ $client }}://$(ETCD_NAME).{{ $domain }}:{{ .Values.service.port }}
{{- if .Values.auth.peer.secureTransport }}
# A member is known by the name in the members' certificate. Its address would need reverse DNS, which lags behind a new pod.
ETCD_PEER_CERT_ALLOWED_HOSTNAME: {{ $name }}-0.{{ $domain }}
ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION: true
{{- end }}
ETCD_CLIENT_CERT_AUTH: {{ .Values.auth.client.enableAuthentication }}
ETCD_AUTO_COMPACTION_MODE: {{ quote .Values.autoCompactionMode }}
ETCD_AUTO_COMPACTION_RETENTION: {{ toJson .Values.autoCompactionRetention | trimAll "\"" | quote }}
ETCD_LOG_LEVEL: {{ .Values.logLevel }}
{{- with .Values.archive }}
{{- $archive := empty .existingClaim | ternary .url "/archive" }}
{{- if $archive }}
PAXOS_ARCHIVE: {{ quote $archive }}
PAXOS_ARCHIVE_INTERVAL: {{ .interval }}
PAXOS_ARCHIVE_KEEP: {{ .keep }}
{{- if .restore }}
PAXOS_RESTORE_FROM: {{ quote $archive }}
PAXOS_BEGIN_ALLOW_EMPTY: true
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.replicaOf }}
{{- if .endpoints }}
PAXOS_REPLICA_OF: {{ join "," .endpoints | quote }}
{{- if .passwordSecret }}
PAXOS_REPLICA_USER: {{ quote .user }}
{{- end }}
{{- end }}
{{- end }}
{{- range $folder, $secret := include "paxos.secrets" . | fromYaml }}
{{- if $secret.name }}
{{- range $variable, $key := $secret.files }}
{{ $variable }}: /etc/paxos/{{ $folder }}/{{ $key }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

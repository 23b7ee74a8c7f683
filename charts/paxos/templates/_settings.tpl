{{/* Each Secret that the node reads: its folder below /etc/paxos, its name, and the variables that name its keys. */}}
{{- define "paxos.secrets" -}}
{{- range $folder, $secret := .access.secrets }}
{{ $folder }}: {{ toJson $secret }}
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
{{- $client := include "paxos.scheme" .access.secrets.client }}
{{- $peer := include "paxos.scheme" .access.secrets.peer }}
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
{{- if .access.secrets.peer }}
# A member is known by the name in the members' certificate. Its address would need reverse DNS, which lags behind a new pod.
ETCD_PEER_CERT_ALLOWED_HOSTNAME: {{ $name }}-0.{{ $domain }}
ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION: true
{{- end }}
ETCD_CLIENT_CERT_AUTH: {{ .access.needsCertificate }}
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

{{/* The variables with which etcdctl in a pod logs in. Because they name an endpoint, it sends the password to no other. */}}
{{- define "paxos.login" -}}
ETCDCTL_ENDPOINTS:
  value: localhost:{{ .Values.service.port }}
{{- $replica := .Values.replicaOf }}
{{- if and $replica.endpoints $replica.passwordSecret }}
ETCDCTL_USER: {value: {{ quote $replica.user }}}
ETCDCTL_PASSWORD:
  valueFrom: {secretKeyRef: {name: {{ quote $replica.passwordSecret }}, key: {{ quote $replica.passwordKey }}}}
{{- else if .access.secrets.root }}
{{- with .access.secrets.root }}
ETCDCTL_USER: {value: root}
ETCDCTL_PASSWORD:
  valueFrom: {secretKeyRef: {name: {{ quote .name }}, key: {{ quote .files.PAXOS_INITIAL_ROOT_PASSWORD_FILE }}}}
{{- end }}
{{- end }}
{{- end -}}

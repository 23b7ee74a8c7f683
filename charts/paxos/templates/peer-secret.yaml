{{- include "paxos.decide" . }}
{{- if and .access.generated.peer (not .record.isBlind) }}
{{- $peer := .access.secrets.peer }}
{{- $domain := include "paxos.domain" . }}
{{- $secret := lookup "v1" "Secret" .Release.Namespace $peer.name }}
{{- if and (not $secret) .record.isRunning }}
  {{- include "paxos.refuse" (list "The Secret" $peer.name "is gone, and the running members would not trust a new one. Put it back:"
    "'helm get hooks --revision 1' shows it. Or uninstall and install again, which keeps the data and the password.") }}
{{- end }}
{{- /* A certificate for a wrong clusterDomain has never worked, and must not outlast its correction. */}}
{{- if or (not $secret) (ne (dig "metadata" "annotations" "paxos.dev/domain" $domain $secret) $domain) }}
{{- /* Nothing renews them, so both last ten years. The CA's key is not kept. */}}
{{- $ca := genCA (printf "%s-ca" $peer.name) 3650 }}
{{- $member := genSignedCert $peer.name nil (list (printf "*.%s" $domain)) 3650 $ca }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $peer.name }}
  {{- include "paxos.metadata" . | nindent 2 }}
  annotations:
    {{- include "paxos.hook" . | nindent 4 }}
    paxos.dev/domain: {{ $domain }}
data:
  {{ $peer.files.ETCD_PEER_CERT_FILE }}: {{ b64enc $member.Cert }}
  {{ $peer.files.ETCD_PEER_KEY_FILE }}: {{ b64enc $member.Key }}
  {{ $peer.files.ETCD_PEER_TRUSTED_CA_FILE }}: {{ b64enc $ca.Cert }}
{{- end }}
{{- end }}

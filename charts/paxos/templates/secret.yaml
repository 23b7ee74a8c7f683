{{- include "paxos.decide" . }}
{{- $name := include "paxos.fullname" . }}
{{- $given := .Values.auth.rbac.rootPassword | b64enc }}
{{- if and .access.secrets.root (or $given .access.generated.root) }}
{{- $key := .access.secrets.root.files.PAXOS_INITIAL_ROOT_PASSWORD_FILE }}
{{- $secret := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $present := dig "data" $key "" $secret }}
{{- $annotations := dig "metadata" "annotations" dict $secret }}
{{- $isGenerated := and (hasKey $annotations "helm.sh/hook") (not (hasKey $annotations "helm.sh/resource-policy")) }}
{{- $isInUse := eq (dig "root" "name" "" .record.secrets) $name }}
{{- if and $given $isGenerated $isInUse (ne $given $present) }}
  {{- include "paxos.refuse" (list "auth.rbac.rootPassword is only a first password, and would replace the only copy of the one that"
    "root has. Remove it, or first run 'etcdctl user passwd root' and put the new password into the Secret" (print $name ".")) }}
{{- else if and (not $given) (not $present) (or $secret $isInUse) }}
  {{- include "paxos.refuse" (list "The Secret" $name "must have root's password as" $key "and does not. Put it back:"
    "'helm get hooks --revision 1' shows a generated one. Or name another Secret in auth.rbac.existingSecret.") }}
{{- end }}
{{- /* Helm would delete the Secret of a rootPassword that is left out. */}}
{{- $wasGiven := and (not $isGenerated) (dig "metadata" "labels" "app.kubernetes.io/name" "" $secret | eq (include "paxos.name" .)) }}
{{- if or $given $wasGiven (not (or $secret .record.isBlind)) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  {{- include "paxos.metadata" . | nindent 2 }}
  annotations:
    {{- if or $given $wasGiven }}
    # The claims outlast the release, and so must their password.
    helm.sh/resource-policy: keep
    {{- else }}
    {{- include "paxos.hook" . | nindent 4 }}
    # With these, Helm takes the Secret over when rootPassword is set.
    meta.helm.sh/release-name: {{ quote .Release.Name }}
    meta.helm.sh/release-namespace: {{ quote .Release.Namespace }}
    {{- end }}
data:
  {{ $key }}: {{ $given | default $present | default (randAlphaNum 32 | b64enc) | quote }}
{{- end }}
{{- end }}

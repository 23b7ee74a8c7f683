{{- define "paxos.pod" -}}
{{- $secrets := include "paxos.secrets" . | fromYaml }}
{{- $selector := include "paxos.selector" . | fromYaml }}
{{- $labels := merge (include "paxos.fixedLabels" . | fromYaml) $selector }}
{{- $variables := include "paxos.variables" . | fromYaml }}
{{- /* With TLS, etcdctl would also need a CA and a name that the chart does not know. */}}
{{- $login := empty .access.secrets.client | ternary (include "paxos.login" . | fromYaml) dict }}
{{- range .Values.extraEnvVars }}
{{- $variables = omit $variables .name }}
{{- /* An owner who sets up etcdctl has an identity of their own in mind. */}}
{{- $login = hasPrefix "ETCDCTL_" .name | ternary dict $login }}
{{- end -}}
metadata:
  labels: {{- merge dict $labels .Values.podLabels | toYaml | nindent 4 }}
  {{- with .Values.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with .Values.serviceAccount.name }}
  serviceAccountName: {{ quote . }}
  {{- end }}
  {{- with concat (dig "imagePullSecrets" list (.Values.global | default dict) | default list) .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ kindIs "map" . | ternary . (dict "name" .) | pluck "name" | first | quote }}
    {{- end }}
  {{- end }}
  {{- if .Values.podSecurityContext.enabled }}
  securityContext: {{- omit .Values.podSecurityContext "enabled" | toYaml | nindent 4 }}
  {{- end }}
  {{- range $field, $value := pick .Values "affinity" "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
  {{- with $value }}
  {{ $field }}: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  {{- if not .Values.affinity }}
  {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $selector) }}
  affinity:
    podAntiAffinity:
      {{- if eq .Values.podAntiAffinityPreset "hard" }}
      requiredDuringSchedulingIgnoredDuringExecution: {{- list $term | toYaml | nindent 8 }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution: {{- list (dict "weight" 100 "podAffinityTerm" $term) | toYaml | nindent 8 }}
      {{- end }}
  {{- end }}
  containers:
    - name: etcd
      image: {{ include "paxos.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      # By this path, an image of etcd fails instead of ignoring the password and the archive.
      command: [/app/paxos-node, etcd]
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        - name: ETCD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        {{- range $name, $value := $variables }}
        - name: {{ $name }}
          value: {{ quote $value }}
        {{- end }}
        {{- range $name, $source := $login }}
        - {{ merge (dict "name" $name) $source | toJson }}
        {{- end }}
        {{- with .Values.extraEnvVars }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {name: client, containerPort: {{ .Values.service.port }}}
        - {name: peer, containerPort: 2380}
        - {name: metrics, containerPort: 2381}
      {{- range $probe, $path := dict "startupProbe" "/livez" "livenessProbe" "/livez" "readinessProbe" "/readyz" }}
      {{- $values := get $.Values $probe }}
      {{- if $values.enabled }}
      {{ $probe }}:
        httpGet: {path: {{ $path }}, port: metrics}
        {{- omit $values "enabled" | toYaml | nindent 8 }}
      {{- end }}
      {{- end }}
      # The member serves until every host has taken it out of the Service.
      lifecycle:
        preStop: {sleep: {seconds: 5}}
      resources: {{- toYaml .Values.resources | nindent 8 }}
      {{- if .Values.containerSecurityContext.enabled }}
      securityContext: {{- omit .Values.containerSecurityContext "enabled" | toYaml | nindent 8 }}
      {{- end }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/etcd}
        - {name: tmp, mountPath: /tmp}
        {{- if .Values.archive.existingClaim }}
        - {name: archive, mountPath: /archive}
        {{- end }}
        {{- range $folder, $secret := $secrets }}
        {{- if $secret.name }}
        - {name: {{ $folder }}, mountPath: /etc/paxos/{{ $folder }}, readOnly: true}
        {{- end }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if not .Values.persistence.enabled }}
    - {name: data, emptyDir: {}}
    {{- end }}
    {{- with .Values.archive.existingClaim }}
    - {name: archive, persistentVolumeClaim: {claimName: {{ quote . }}}}
    {{- end }}
    {{- range $folder, $secret := $secrets }}
    {{- if $secret.name }}
    - {name: {{ $folder }}, secret: {secretName: {{ quote $secret.name }}, defaultMode: 0440}}
    {{- end }}
    {{- end }}
{{- end -}}

{{- $name := printf "%s-etcd" .Release.Name }}
{{- $suffix := printf "%s.svc.%s:%v" .Release.Namespace .Values.etcd.clusterDomain .Values.etcd.service.port }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  secret: {{ include "common.names.fullname" .Subcharts.etcd }}
  addresses: >-
    {{ $name }}.{{ $suffix }}
    {{- range until (int .Values.etcd.replicaCount) }}
    {{ $name }}-{{ . }}.{{ $name }}-headless.{{ $suffix }}
    {{- end }}

apiVersion: v1
kind: Service
metadata:
  name: {{ include "paxos.fullname" . }}
  {{- include "paxos.metadata" . | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "paxos.selector" . | nindent 4 }}
  ports:
    - {name: client, port: {{ .Values.service.port }}, targetPort: client, appProtocol: tcp}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "paxos.fullname" . }}-headless
  {{- include "paxos.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  # Members must find each other to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "paxos.selector" . | nindent 4 }}
  ports:
    - {name: client, port: {{ .Values.service.port }}, targetPort: client, appProtocol: tcp}
    - {name: peer, port: 2380, targetPort: peer, appProtocol: tcp}
    - {name: metrics, port: 2381, targetPort: metrics, appProtocol: tcp}

apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "paxos-operator.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "paxos-operator.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  # An upgrade needs no room for another pod. The lease keeps two versions from acting at once.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels: {{- include "paxos-operator.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "paxos-operator.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      # The volume has nothing that must be kept, so it does not keep the autoscaler from removing a host.
      {{- $evict := dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp" }}
      annotations: {{- merge (deepCopy .Values.podAnnotations) $evict | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "paxos-operator.name" . }}
      enableServiceLinks: false
      # The time that the operator needs to release its lease.
      terminationGracePeriodSeconds: 20
      securityContext: {{- include "paxos-operator.podSecurity" . | nindent 8 }}
      {{- with include "paxos-operator.pullSecrets" . }}
      imagePullSecrets: {{- . | nindent 6 }}
      {{- end }}
      containers:
      - name: operator
        image: {{ include "paxos-operator.image" . | quote }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        env:
        {{- with include "paxos-operator.spaces" . | fromJsonArray }}
        - name: WATCH_NAMESPACE
          value: {{ join "," . | quote }}
        {{- end }}
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: LEASE_NAME
          value: {{ include "paxos-operator.name" . }}
        - name: POD_USER
          value: {{ include "paxos-operator.podUser" . }}
        - name: LOG_LEVEL
          value: {{ .Values.logging.level }}
        - name: LOG_FORMAT
          value: {{ .Values.logging.format }}
        ports:
        - name: health
          containerPort: 8080
          protocol: TCP
        livenessProbe:
          httpGet:
            path: /livez
            port: health
          periodSeconds: 20
          timeoutSeconds: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 3
        resources: {{- toYaml .Values.resources | nindent 10 }}
        securityContext: {{- include "paxos-operator.containerSecurity" . | nindent 10 }}
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      # Only a preference, so that one host is enough.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {{- include "paxos-operator.selector" . | nindent 12 }}
        matchLabelKeys: [pod-template-hash]
      tolerations:
      {{- with .Values.tolerations }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      # By default a pod stays on a failed host for five minutes. The first toleration that matches counts.
      {{- range list "unreachable" "not-ready" }}
      - {key: node.kubernetes.io/{{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}

# Writes one key into the cluster of samples/combined.yaml. Like any application, it needs only the Secret of its user.
apiVersion: batch/v1
kind: Job
metadata:
  name: put
spec:
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      containers:
      - name: etcdctl
        image: paxos-etcd:0.9.0
        command: [etcdctl, put, colour, blue]
        env:
        - name: ETCDCTL_ENDPOINTS
          valueFrom: {secretKeyRef: {name: combined-user-app, key: endpoints}}
        - name: ETCDCTL_USER
          valueFrom: {secretKeyRef: {name: combined-user-app, key: username}}
        - name: ETCDCTL_PASSWORD
          valueFrom: {secretKeyRef: {name: combined-user-app, key: password}}
        - name: ETCDCTL_CACERT
          value: /etc/store/ca.crt
        volumeMounts:
        - {name: store, mountPath: /etc/store, readOnly: true}
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
      volumes:
      - name: store
        secret: {secretName: combined-user-app}

# One of the three members that store a Kubernetes control plane. On each machine, replace cp1 and 10.0.0.1 with its own name and address,
# except in --initial-cluster. docs/operate/control-plane.md has the steps.
apiVersion: v1
kind: Pod
metadata: {name: paxos, namespace: kube-system}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  containers:
    - name: paxos
      image: paxos-node:0.9.0
      command:
        - etcd
        - --name=cp1
        - --data-dir=/data
        - --listen-client-urls=https://10.0.0.1:2379
        - --listen-peer-urls=https://10.0.0.1:2380
        - --listen-metrics-urls=http://127.0.0.1:2381
        - --initial-cluster=cp1=https://10.0.0.1:2380,cp2=https://10.0.0.2:2380,cp3=https://10.0.0.3:2380
        - --cert-file=/pki/server.crt
        - --key-file=/pki/server.key
        - --trusted-ca-file=/pki/ca.crt
        - --client-cert-auth
        - --peer-cert-file=/pki/peer.crt
        - --peer-key-file=/pki/peer.key
        - --peer-trusted-ca-file=/pki/ca.crt
        - --peer-client-cert-auth
        # Keeps the revision of idle watches recent, so that an API server need not list again after it reconnects.
        - --watch-progress-notify-interval=5s
      readinessProbe:
        httpGet: {host: 127.0.0.1, port: 2381, path: /readyz}
      volumeMounts: [{name: data, mountPath: /data}, {name: pki, mountPath: /pki, readOnly: true}]
  volumes:
    - name: data
      hostPath: {path: /var/lib/paxos, type: Directory}
    - name: pki
      hostPath: {path: /etc/paxos/pki, type: Directory}

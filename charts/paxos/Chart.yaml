apiVersion: v2
name: paxos
description: A strongly consistent key-value store with etcd's API, as one StatefulSet without an operator.
type: application
version: 0.9.0
appVersion: "0.9.0"
# The image has no shell, so the pause before a stop needs the kubelet's own sleep.
kubeVersion: ">=1.30.0-0"

apiVersion: v2
name: paxos-operator
description: Manages PaxosClusters, strongly consistent key-value stores replicated by Multi-Paxos.
type: application
version: 0.9.0
appVersion: "0.9.0"
# The rules of the custom resource definition compare quantities, which older versions cannot.
kubeVersion: ">=1.30.0-0"

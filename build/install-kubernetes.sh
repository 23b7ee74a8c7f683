#!/usr/bin/env bash
# Installs Kubernetes' control plane, kubeadm, kubectl and helm into artifacts/kubernetes.
exec "$(dirname "${BASH_SOURCE[0]}")/install-from-conda.sh" kubernetes kubernetes-{server,client}=1.34.3 kubernetes-helm=4.1.3

#!/usr/bin/env bash
# Installs Kubernetes' servers, kubeadm, kubectl and helm into artifacts/kubernetes, and CoreDNS into artifacts/coredns.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
./install-from-conda.sh kubernetes kubernetes-{server,client}=1.34.3 kubernetes-helm=4.1.3
./install-from-conda.sh coredns coredns=1.8.4

#!/usr/bin/env bash
# Installs Kubernetes' control plane, kubectl and helm from conda-forge into artifacts/kubernetes, unless these versions are there.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

readonly PACKAGES=(kubernetes-server=1.34.3 kubernetes-client=1.34.3 kubernetes-helm=4.1.3)
readonly FOLDER=$PWD/artifacts/kubernetes
# Written last, so that an interrupted installation is done again.
readonly INSTALLED=$FOLDER/installed.txt

if [[ -f $INSTALLED && $(< "$INSTALLED") == "${PACKAGES[*]}" ]]; then
  exit 0
fi
if ! command -v micromamba > /dev/null; then
  echo "Install micromamba, or put kube-apiserver, kube-controller-manager, kube-scheduler, kubectl and helm on the PATH." >&2
  exit 1
fi
echo "Installing ${PACKAGES[*]}" >&2
rm -rf "$FOLDER"
# With its own root, micromamba keeps its downloads within the checkout, too.
timeout 900 micromamba create --yes --quiet --root-prefix "$PWD/artifacts/micromamba" --prefix "$FOLDER" \
  --override-channels --channel conda-forge "${PACKAGES[@]}" < /dev/null >&2
echo "${PACKAGES[*]}" > "$INSTALLED"

# Sourced by scripts that need kubectl or helm.

# Prints the path of a tool, which it looks for where the tests do. Arguments: the root of the sources, and kubectl or helm.
kubernetes_tool() {
  local name=$2 folders=${KUBEBUILDER_ASSETS:+$KUBEBUILDER_ASSETS:}$PATH:$1/artifacts/kubernetes/bin server
  # The server's folder comes first, because kubectl only works with servers of about its own version.
  if server=$(PATH=$folders type -P kube-apiserver); then
    folders=${server%/*}:$folders
  fi
  PATH=$folders type -P "$name" && return
  echo "$name is missing. Run build/install-kubernetes.sh, or put it on the PATH or into the folder KUBEBUILDER_ASSETS." >&2
  return 1
}

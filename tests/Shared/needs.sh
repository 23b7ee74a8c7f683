# Sourced by test.sh: the programs that each tier needs beside the .NET SDK, whether they are there, and their installation.

# Prints what a tier needs, one on each line: the programs of which one will do, with | between them, and then Debian's packages. In place
# of packages, "artifacts" says that the program is fetched into that folder, because installing a server would start a service.
needs_of() {
  local name linker='clang|gcc gcc libc6-dev' engine=('dockerd docker.io' 'iptables iptables' 'curl curl' 'jq jq')
  case $1 in
    text)
      printf '%s\n' 'shellcheck shellcheck' 'yamllint yamllint' 'python3 python3' 'mypy mypy' 'flake8 flake8' 'node nodejs' 'npm npm' \
        {helm,actionlint}' artifacts'
      ;;
    core)
      needs_of processes
      needs_of hosts
      printf '%s\n' "${engine[@]}" 'etcd artifacts'
      ;;
    processes)
      printf '%s\n' "$linker" 'perl perl' 'setsid util-linux' 'iptables iptables' 'tc iproute2' 'mkfs.ext4 e2fsprogs' 'curl curl' \
        'openssl openssl' 'strace strace' 'gcc gcc libc6-dev'
      ;;
    node)
      needs_of processes
      printf '%s\n' 'chromium|chromium-browser|google-chrome chromium' {weed,minio}' artifacts' 'node nodejs' 'npm npm' 'spin spin'
      ;;
    etcd)
      printf '%s\n' "$linker" 'ip iproute2' 'curl curl' 'patroni patroni python3-etcd' {etcd,haproxy,minio,pg_controldata}' artifacts' \
        'psql postgresql-client' 'go golang-go' 'node nodejs' 'npm npm' 'mypy mypy' 'flake8 flake8'
      # shellcheck disable=SC2046 # Each line is a name.
      needs_libraries golang-etcd-server-dev python3-etcd3 $(libraries_of haproxy)
      ;;
    kubernetes)
      printf '%s\n' "$linker" {kubeadm,etcd,promtool}' artifacts'
      needs_of hosts
      # The Go sample runs while a host dies.
      [[ ${PAXOS_LONG_TESTS:-} != 1 ]] || { echo 'go golang-go' && needs_libraries golang-etcd-server-dev; }
      ;;
    hosts)
      printf '%s\n' 'ip iproute2' 'iptables iptables' 'containerd containerd' 'runc runc' '/usr/lib/cni/ptp containernetworking-plugins' \
        'jq jq' 'curl curl' 'openssl openssl' 'readelf binutils' 'mkfs.ext4 e2fsprogs' \
        {kube-apiserver,kube-controller-manager,kubelet,kube-proxy,kubectl,helm,coredns}' artifacts'
      ;;
    aging)
      printf '%s\n' "$linker" 'setsid util-linux'
      ;;
    swarm)
      printf '%s\n' "$linker" "${engine[@]}"
      [[ ${PAXOS_LONG_TESTS:-} != 1 ]] || printf '%s\n' 'openssl openssl' 'python3 python3' {weed,promtool,amtool}' artifacts'
      ;;
    packages)
      printf '%s\n' "$linker" "${engine[@]}" 'xxhsum xxhash' {docker-registry,kube-apiserver,kubectl,helm}' artifacts'
      needs_of hosts
      echo 'libdeflate-gzip libdeflate-tools'
      # Testcontainers needs a newer Node.js than Debian's.
      printf '%s\n' 'openssl openssl' 'npm npm' 'artifacts/nodejs/bin/node artifacts'
      [[ ${PAXOS_LONG_TESTS:-} != 1 ]] || { needs_of hosts && echo 'minio artifacts'; }
      for name in python3 unzip zip mmdebstrap skopeo mandoc zsh fish; do
        echo "$name $name"
      done
      docker compose version > /dev/null 2>&1 || echo 'docker-compose docker-compose'
      # The long tests compile the packages for the other processor, and run them in an emulator.
      if [[ ${PAXOS_LONG_TESTS:-} == 1 && $(uname -m) == x86_64 ]]; then
        printf '%s\n' 'qemu-aarch64-static qemu-user-static' 'aarch64-linux-gnu-gcc gcc-aarch64-linux-gnu libc6-dev-arm64-cross'
      elif [[ ${PAXOS_LONG_TESTS:-} == 1 ]]; then
        printf '%s\n' 'qemu-x86_64-static qemu-user-static' 'x86_64-linux-gnu-gcc gcc-x86-64-linux-gnu libc6-dev-amd64-cross'
      fi
      ;;
  esac
}

# Libraries have no programs, so their packages' names stand for them while they are missing.
needs_libraries() {
  local name
  for name in "$@"; do
    [[ $(dpkg-query --show --showformat '${db:Status-Status}' "$name" 2> /dev/null) == installed* ]] || echo "$name $name"
  done
}

# Prints the libraries that a package needs, which differ between the releases of Debian.
libraries_of() {
  apt-cache depends "$1" 2> /dev/null | awk '$1 == "Depends:" && $2 ~ /^lib/ { print $2 }'
}

# Prints the lines of needs_of whose programs are missing. Arguments: the tiers.
missing_needs() {
  local tier line programs
  local folders=${KUBEBUILDER_ASSETS:+$KUBEBUILDER_ASSETS:}$PATH:artifacts/kubernetes/bin:artifacts/seaweedfs/bin:artifacts/actionlint/bin
  folders+=:artifacts/etcd/usr/bin:artifacts/docker-registry/usr/bin:artifacts/promtool/usr/bin:artifacts/postgresql/bin:artifacts/minio/bin
  folders+=:artifacts/haproxy/usr/sbin:artifacts/coredns/bin:artifacts/alertmanager/usr/bin
  for tier in "$@"; do
    needs_of "$tier"
  done | sort -u | while read -r line; do
    IFS='|' read -ra programs <<< "${line%% *}"
    [[ -n $(PATH=$folders type -P "${programs[@]}") ]] || echo "$line"
  done
}

# Names each missing program, and fails if there is one. The text tier needs only linters, which name themselves.
check_needs() {
  local tier areas=() programs packages status=0
  for tier in "$@"; do
    [[ $tier == text || $tier == quick ]] || areas+=("$tier")
  done
  if [[ $(id -u) -ne 0 && " ${areas[*]} " =~ \ (core|node|kubernetes|swarm|packages|aging)\  ]]; then
    fail_suite "the tier ${BASH_REMATCH[1]} makes network namespaces and control groups; run it as root"
    status=1
  fi
  while read -r programs packages; do
    if [[ $packages == artifacts ]]; then
      fail_suite "$programs is missing; put it on the PATH, or let ./test.sh --install ${areas[*]} fetch it into artifacts/"
    else
      fail_suite "${programs//|/ or } is missing; get it by apt-get install $packages, or by ./test.sh --install ${areas[*]}"
    fi
    status=1
  done < <(missing_needs "${areas[@]}")
  return "$status"
}

install_packages() {
  [[ $# -gt 0 ]] || return 0
  if [[ $(id -u) -ne 0 ]] || ! command -v apt-get > /dev/null; then
    say "Missing, and not installed without root and apt-get: $*"
    return 0
  fi
  say "Installing $*"
  export DEBIAN_FRONTEND=noninteractive
  bounded 300 apt-get update -qq
  bounded 600 apt-get install -y -qq --no-install-recommends "$@" > /dev/null || say "apt-get could not install $*"
}

# Arguments: the tiers.
install_missing_packages() {
  local packages
  mapfile -t packages < <(missing_needs "$@" | grep -v ' artifacts$' | cut -s -d ' ' -f 2- | tr ' ' '\n')
  install_packages "${packages[@]}"
}

# Arguments: the tiers.
install_needs() {
  local missing
  missing=$(missing_needs "$@")
  install_missing_packages "$@"
  if grep -qE '^(kube|helm|coredns)' <<< "$missing"; then
    say "Fetching Kubernetes"
    bounded 900 build/install-kubernetes.sh
  fi
  # The comparisons expect the answers of Debian's version, whatever the machine has.
  if [[ " $* " =~ \ (core|etcd|kubernetes)\  ]]; then
    unpack_server etcd etcd-server etcd-client
  fi
  if grep -q '^docker-registry ' <<< "$missing"; then
    unpack_server docker-registry docker-registry
  fi
  if grep -q '^haproxy ' <<< "$missing"; then
    unpack_server haproxy haproxy
  fi
  # Only now has a new machine the package lists that name HAProxy's libraries.
  install_missing_packages "$@"
  if grep -q '^promtool ' <<< "$missing"; then
    unpack_server promtool prometheus
  fi
  if grep -q '^amtool ' <<< "$missing"; then
    unpack_server alertmanager prometheus-alertmanager
  fi
  if grep -q '^pg_controldata ' <<< "$missing"; then
    bounded 900 build/install-from-conda.sh postgresql postgresql=15.18
  fi
  if grep -q '^actionlint ' <<< "$missing"; then
    bounded 900 build/install-from-conda.sh actionlint actionlint=1.7.12
  fi
  if grep -q '^minio ' <<< "$missing"; then
    bounded 900 build/install-from-conda.sh minio minio-server=2025.01.20.14.49.07
  fi
  if grep -q '^artifacts/nodejs/' <<< "$missing"; then
    bounded 900 build/install-from-conda.sh nodejs nodejs=24.16.0
  fi
  if grep -q '^weed ' <<< "$missing"; then
    bounded 900 build/install-from-conda.sh seaweedfs seaweedfs=4.18
  fi
}

# Unpacks Debian's packages of a server into artifacts/NAME. Installing them would start a service. Arguments: NAME and the packages.
unpack_server() {
  local name=$1 folder=artifacts/$1 loading=artifacts/$1.loading download=(bounded 300 apt-get download -qq "${@:2}")
  if [[ -x $folder/usr/bin/$name ]] || ! command -v apt-get > /dev/null; then
    return 0
  fi
  say "Fetching $name"
  rm -rf "$loading" "$folder"
  mkdir -p "$loading"
  # Old package lists name versions that the archive no longer has.
  if (cd "$loading" && { "${download[@]}" 2> /dev/null || { bounded 300 apt-get update -qq && "${download[@]}"; }; } \
    && for package in *.deb; do dpkg-deb --extract "$package" . || exit 1; done); then
    mv "$loading" "$folder"
  else
    say "$name could not be fetched; the tests take that of the machine"
  fi
  rm -rf "$loading"
}

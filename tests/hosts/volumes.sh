# The storage driver. A claim gets a loop device of its size on the host that the scheduler chose, which the kubelet formats, mounts and
# grows. A claim of the class "shared" gets a folder that all hosts reach.

readonly PROVISIONER=test.paxos.dev/loop
# As with a cloud's quota, a larger request is accepted by Kubernetes and never granted.
readonly VOLUME_BYTES_MAX=$((100 << 30))

start_volumes() {
  jq -n --arg provisioner "$PROVISIONER" '("standard", "fast", "shared") as $name | {
    apiVersion: "storage.k8s.io/v1", kind: "StorageClass",
    metadata: {$name, annotations: {"storageclass.kubernetes.io/is-default-class": "\($name == "standard")"}},
    $provisioner, allowVolumeExpansion: ($name != "shared"),
    volumeBindingMode: (if $name == "shared" then "Immediate" else "WaitForFirstConsumer" end)}' \
    | kubectl create --validate=false --filename - > /dev/null
  serve provisioner "$SELF" _provision
  serve provisioner "$SELF" _reclaim
}

# Prints what a filter of jq makes of each change. A server ends every watch after a while. Arguments: the kind and the filter.
follow() {
  while true; do
    kubectl get "$1" --all-namespaces --watch --output-watch-events --output json \
      | jq --unbuffered --raw-output --compact-output --arg provisioner "$PROVISIONER" "$2" || true
    sleep 1
  done
}

# shellcheck disable=SC2016 # The variable is jq's.
provision_volumes() {
  local phase volume size claim
  follow pvc '.object | select(.metadata | .deletionTimestamp == null
      and .annotations["volume.kubernetes.io/storage-provisioner"] == $provisioner)
    | .spec.resources.requests.storage as $size | select($size != .status.capacity.storage and $size != .status.allocatedResources.storage)
    | "\(.status.phase) \(.spec.volumeName // "pvc-" + .metadata.uid) \($size) \(tojson)"' \
    | while read -r phase volume size claim; do
      # A claim may be deleted at any time, which must not end the driver.
      case $phase in
        Pending) create_volume "$volume" "$(numfmt --from auto "${size/k/K}")" "$claim" || true ;;
        Bound) grow_volume "$volume" "$(numfmt --from auto "${size/k/K}")" "$claim" || true ;;
      esac
    done
}

# Prints the device. It is detached at once, which the kernel defers until its last user has ended: no kill can leave it behind.
attach() {
  local device
  device=$(losetup --find --show "$1") || return 1
  # shellcheck disable=SC2094 # Nothing is written to it.
  {
    sleep infinity > /dev/null &
    losetup --detach "$device"
  } 9< "$device"
  echo $! > "$1.holder"
  echo "$device"
}

# Arguments: the volume's name, its bytes, and the claim as JSON.
create_volume() {
  local path=$TEST_HOSTS/volumes/$1
  [[ ! -e $path && $2 -le $VOLUME_BYTES_MAX ]] || return 0
  jq --raw-output .metadata.namespace <<< "$3" > "$path.namespace"
  if [[ $(jq --raw-output .spec.storageClassName <<< "$3") == shared ]]; then
    mkdir --mode 777 "$path"
  else
    truncate --size "$2" "$path" && path=$(attach "$path") || return 1
  fi
  jq --arg name "$1" --arg path "$path" '{
    apiVersion: "v1", kind: "PersistentVolume", metadata: {$name, labels: {namespace: .metadata.namespace}},
    spec: ((.spec | {accessModes, storageClassName, capacity: .resources.requests}) + {
      claimRef: (.metadata | {namespace, name, uid}), local: {$path, fsType: "ext4"},
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "kubernetes.io/hostname"} +
        if .spec.storageClassName == "shared" then {operator: "Exists"}
        else {operator: "In", values: [.metadata.annotations["volume.kubernetes.io/selected-node"]]} end]}]}}})}' <<< "$3" \
    | kubectl create --validate=false --filename -
}

# Does what a CSI resizer does, and leaves the file system to the kubelet. Arguments: as for create_volume.
grow_volume() {
  local file=$TEST_HOSTS/volumes/$1
  if (($2 > VOLUME_BYTES_MAX)); then
    report_resize "$3" ControllerResizeInfeasible ControllerResizeError "a volume has at most $((VOLUME_BYTES_MAX >> 30))Gi"
  elif (($2 > $(stat --format %s "$file"))); then
    truncate --size "$2" "$file"
    losetup --set-capacity "$(losetup --noheadings --output NAME --associated "$file")"
    report_resize "$3" NodeResizePending FileSystemResizePending "the kubelet has yet to grow the file system"
    kubectl patch pv "$1" --patch "$(jq '{spec: {capacity: .spec.resources.requests}}' <<< "$3")"
  fi
}

# Arguments: the claim as JSON, the state of its resize, and a condition with its message.
report_resize() {
  local patch
  patch=$(jq --arg storage "$2" --arg type "$3" --arg message "$4" '{status: {
    allocatedResources: .spec.resources.requests, allocatedResourceStatuses: {$storage},
    conditions: [{$type, status: "True", $message, lastTransitionTime: (now | todate)}]}}' <<< "$1")
  kubectl patch --filename - --subresource status --type merge --patch "$patch" <<< "$1"
}

# A volume outlives its claim, and its space is freed when the PersistentVolume is deleted.
reclaim_volumes() {
  local name
  follow pv 'select(.type == "DELETED") | .object.metadata.name' | while read -r name; do
    [[ ! -d volumes/$name.files ]] || umount --lazy "volumes/$name.files" || true
    [[ ! -f volumes/$name.holder ]] || kill "$(< "volumes/$name.holder")"
    rm -rf "volumes/${name:?}"{,.holder,.namespace,.files}
  done
}

mount_volume() {
  local name path
  name=$(kubectl get pvc --namespace "$1" "$2" --output 'jsonpath={.spec.volumeName}')
  [[ -n $name ]] || refuse "The claim $2 has no volume yet. Wait until its pod runs."
  path=$TEST_HOSTS/volumes/$name
  if [[ -f $path ]]; then
    mkdir -p "$path.files"
    mountpoint --quiet "$path.files" || mount "$(losetup --noheadings --output NAME --associated "$path")" "$path.files"
    path+=.files
  fi
  echo "$path"
}

# kubelet-path/resize2fs looks for this file.
set_resizes() {
  case $1 in
    fail) touch "$TEST_HOSTS/resizes-fail.$2" ;;
    work) rm -f "$TEST_HOSTS/resizes-fail.$2" ;;
    *) usage ;;
  esac
}

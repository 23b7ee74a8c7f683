# Sourced after build/programs.sh by scripts that build the images paxos-node, paxos-etcd and paxos-operator. An image is its programs
# and their C libraries on an empty base, so neither a registry nor BuildKit is needed.

# Prints the libraries that a program or library links to.
needed_libraries() {
  LC_ALL=C readelf --dynamic "$1" | sed -nE 's/.*\(NEEDED\).*\[(.*)\]/\1/p'
}

# Copies libraries, and those that they link to, from one root file system to another. One that is not there is left out.
# Arguments: both roots, the processor, and the names.
copy_libraries() {
  local from=$1 to=$2 machine=$3 name folder library needed
  shift 3
  for name in "$@"; do
    for folder in {,/usr}"/lib/$machine-linux-gnu" {,/usr}/lib64 {,/usr}/lib; do
      library=$folder/$name
      [[ -e $from$library ]] || continue
      if [[ ! -e $to$library ]]; then
        install -D "$from$library" "$to$library" || return 1
        mapfile -t needed < <(needed_libraries "$to$library")
        copy_libraries "$from" "$to" "$machine" "${needed[@]}" || return 1
      fi
      break
    done
  done
}

# Copies this machine's time zones, for TZ and for times such as '14:05 Europe/Berlin'. Argument: an image's root file system.
add_time_zones() {
  local zones=usr/share/zoneinfo licence=/usr/share/doc/tzdata/copyright
  mkdir -p "$1/${zones%/*}" || return 1
  if [[ ! -d /$zones ]]; then
    echo "The image gets no time zones, because this machine has none. Install them (Debian, Ubuntu: apt-get install tzdata)." >&2
    return
  fi
  cp -RP "/$zones" "$1/$zones" && rm -rf "${1:?}/$zones"/{right,posix,localtime} || return 1
  [[ ! -f $licence ]] || install -D -m 644 "$licence" "$1$licence"
}

# Makes the root file system of an image. Arguments: its folder, the program's path, the processor, and the root file system that has the
# C libraries, which is empty for this machine's.
make_image_root() (
  local folder=$1 program=$2 machine=$3 system=$4 cas=/usr/share/ca-certificates/mozilla loader needed
  umask 022
  mkdir -p "$folder"/{app,etc,tmp} && install "$program" "$folder/app/" || return 1
  if [[ ${program##*/} == paxos-node ]]; then
    # Where etcd's images have it, so that a pod keeps its command.
    mkdir -p "$folder/usr/local/bin" && ln -s ../../../app/paxos-node "$folder/usr/local/bin/etcd" || return 1
    add_time_zones "$folder" || return 1
    # For an archive in S3. The machine's own bundle may have private CAs too.
    if compgen -G "$cas/*.crt" > /dev/null; then
      mkdir -p "$folder/etc/ssl/certs" && cat "$cas"/*.crt > "$folder/etc/ssl/certs/ca-certificates.crt" || return 1
    fi
  fi
  echo 'paxos:x:10001:10001::/:/nonexistent' > "$folder/etc/passwd"
  loader=$(LC_ALL=C readelf --program-headers "$program" | sed -nE 's/.*program interpreter: (.*)\]/\1/p')
  mapfile -t needed < <(needed_libraries "$program")
  # Some are opened by name: libnss resolves host names, and .NET opens libssl, which brings libcrypto.
  copy_libraries "$system" "$folder" "$machine" "${needed[@]}" "${loader##*/}" libnss_{dns,files}.so.2 libresolv.so.2 libssl.so.{3,1.1} \
    || return 1
  if [[ -z $(find "$folder" -name 'libssl.so.*') ]]; then
    echo "The image needs OpenSSL, and libssl.so.3 was not found. Install it (Debian, Ubuntu: apt-get install libssl3)." >&2
    return 1
  fi
  [[ -e $folder$loader ]] || install -D "$(find "$folder" -name "${loader##*/}")" "$folder$loader"
)

# Turns the root file system of paxos-node into that of paxos-etcd. Arguments: its folder, and the path of paxosctl.
add_etcd_tools() {
  local name
  install -d "$1"/{app,usr/local/bin,var/etcd,var/lib/etcd} && install -d -m 1777 "$1/tmp" && install "$2" "$1/app/" || return 1
  for name in etcdctl etcdutl paxosctl; do
    ln -s ../../../app/paxosctl "$1/usr/local/bin/$name" || return 1
  done
  # Compose files say 'user: root'. A base image has that name itself.
  [[ ! -f $1/etc/passwd ]] || echo 'root:x:0:0::/:/nonexistent' >> "$1/etc/passwd"
}

# Prints the licence files of the package that one of this machine's libraries belongs to.
licence_files() {
  if command -v dpkg-query > /dev/null; then
    # dpkg knows a library below either /lib or /usr/lib.
    dpkg-query --search "$1" "/usr$1" | sed -nE 's|^([^ :]+):.*|/usr/share/doc/\1/copyright|p'
  else
    rpm --query --licensefiles --file "$1"
  fi 2> /dev/null
}

# Copies the licences of the C libraries that an image has from this machine. Argument: the image's root file system.
copy_library_licences() {
  local folder=$1 library file found
  while read -r library; do
    found=
    while read -r file; do
      [[ -f $file ]] || continue
      install -D -m 644 "$file" "$folder$file" || return 1
      found=true
    done < <(licence_files "$library")
    [[ -n $found ]] || echo "Neither dpkg nor rpm has a licence file for $library. Add it before you distribute the image." >&2
  done < <(find "$folder" -name 'lib*.so*' -printf '/%P\n')
}

# Completes the licences of an image that has those of its C libraries. Arguments: the root of the sources, the program, and the image's
# root file system.
add_notices() {
  local folder=$3 cas=/usr/share/doc/ca-certificates/copyright text
  "$1/build/install-notices.sh" "$2" "$folder" || return 1
  if [[ -d $folder/etc/ssl/certs && -f $cas ]]; then
    install -D -m 644 "$cas" "$folder$cas" || return 1
  fi
  # Debian's copyright files only refer to the texts of common licences, such as the LGPL.
  while read -r text; do
    [[ ! -f $text ]] || install -D -m 644 "$text" "$folder$text" || return 1
  done < <(grep -rhoE '/usr/share/common-licenses/[[:alnum:].-]*[[:alnum:]]' "$folder/usr/share/doc" | sort -u)
}

# Prints the engine's own message and what to do about it.
check_engine() {
  local docker=$1 said
  if ! command -v "$docker" > /dev/null; then
    echo "Docker is needed, and '$docker' was not found. Get it from your distribution (Debian, Ubuntu: apt-get install docker.io)" >&2
    echo "or from https://docs.docker.com/engine/install/." >&2
    return 1
  fi
  if said=$("$docker" info --format '{{.Swarm.LocalNodeState}}' 2>&1); then
    return
  fi
  echo "$said" >&2
  case $said in
    *"ermission denied"*)
      echo "This user may not use Docker: sudo usermod -aG docker \"\$USER\", and log in again." >&2 ;;
    *) echo "Docker does not run. Start it: sudo systemctl start docker" >&2 ;;
  esac
  return 1
}

# Builds an image, unless the one of that name was built from the same sources. Arguments: their root, which image, its name, and docker.
build_image() {
  local root=$1 program=${2/etcd/node} image=$3 docker=$4 sources hash path context output='' status=0 tools=''
  [[ $2 != paxos-etcd ]] || tools=paxosctl
  mapfile -t sources < <(program_sources "$program" "$tools")
  hash=$(hash_sources "$root" "${sources[@]}" LICENSE build/{image,install-notices}.sh build/packaging/{notices.sh,BSD-3-Clause.txt})
  if [[ $("$docker" image inspect --format '{{index .Config.Labels "paxos.dev/sources"}}' "$image" 2> /dev/null) == "$hash" ]]; then
    return
  fi
  path=$(build_program "$root" "$program") && context=$(mktemp -d "$root/artifacts/image.XXXXXX") || return 1
  # data/ is apart from root/ because it gets another owner.
  mkdir "$context/data" && make_image_root "$context/root" "$path" "$(uname -m)" '' \
    && copy_library_licences "$context/root" && add_notices "$root" "$program" "$context/root" \
    && if [[ -n $tools ]]; then
      add_etcd_tools "$context/root" "$(build_program "$root" "$tools")" && add_notices "$root" "$tools" "$context/root"
    fi \
    && output=$(DOCKER_BUILDKIT=0 "$docker" build --quiet --file "$root/${program#paxos-}/Dockerfile" --target "local${tools:+-etcd}" \
      --label "paxos.dev/sources=$hash" --tag "$image" "$context" 2>&1) || status=1
  rm -rf "$context"
  [[ $status -eq 0 ]] || echo "$output" >&2
  return "$status"
}

# Fails if the swarm has several hosts and the image is in no registry, where the other hosts would find it. The engine notes a digest for
# each registry that it pushed an image to or pulled it from. With containerd's image store the id is such a digest anyway, so the registry
# is asked.
check_image_is_everywhere() {
  local docker=$1 image=$2 hosts name=${2%:*} id known
  hosts=$("$docker" node ls --quiet 2> /dev/null | wc -l) || hosts=1
  known=$("$docker" image inspect --format '{{range .RepoDigests}}{{println .}}{{end}}' "$image")
  id=$("$docker" image inspect --format '{{.Id}}' "$image")
  if [[ $hosts -le 1 ]]; then
    return
  elif grep -qxF "$name@$id" <<< "$known"; then
    "$docker" pull --quiet "$name@$id" > /dev/null 2>&1 && return
  elif [[ $'\n'$known == *$'\n'"$name@"* ]]; then
    return
  fi
  echo "This swarm has $hosts hosts, and $image is on this one only. The others take it from a registry:" >&2
  if [[ $name == */* ]]; then
    echo "  docker push $image" >&2
  else
    echo "  docker tag $image REGISTRY/$image && docker push REGISTRY/$image" >&2
    echo "and in the resource: spec.image.repository: REGISTRY/$name" >&2
  fi
  echo "Then call this again. Where each host has the image already, from 'docker image load': ./paxosctl swarm deploy -f FILE" >&2
  return 1
}

#!/usr/bin/env bash
# Installs packages of conda-forge into artifacts/NAME, unless these versions are there. Arguments: NAME, and the packages as name=version.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

readonly PACKAGES=("${@:2}")
readonly FOLDER=$PWD/artifacts/${1:?name the folder and the packages}
# Written last, so that an interrupted installation is done again.
readonly INSTALLED=$FOLDER/installed.txt

if [[ -f $INSTALLED && $(< "$INSTALLED") == "${PACKAGES[*]}" ]]; then
  exit 0
fi
if ! command -v micromamba > /dev/null; then
  echo "Install micromamba, or put the programs of ${PACKAGES[*]} on the PATH." >&2
  exit 1
fi
echo "Installing ${PACKAGES[*]}" >&2
rm -rf "$FOLDER"
# With its own root, micromamba keeps its downloads within the checkout, too.
timeout 900 micromamba create --yes --quiet --root-prefix "$PWD/artifacts/micromamba" --prefix "$FOLDER" \
  --override-channels --channel conda-forge "${PACKAGES[@]}" < /dev/null >&2
echo "${PACKAGES[*]}" > "$INSTALLED"

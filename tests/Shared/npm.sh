# Sourced by scripts that need npm's packages.

# Installs the packages of a folder's lock file, and again only when that has changed. Suites that run side by side take turns.
install_npm_packages() (
  exec 9< "$1/package.json"
  flock 9
  cmp --silent "$1/package-lock.json" "$1/node_modules/installed.json" \
    || { npm ci --prefix "$1" --cache artifacts/npm --no-audit --no-fund --ignore-scripts \
      && cp "$1/package-lock.json" "$1/node_modules/installed.json"; }
)

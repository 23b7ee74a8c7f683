# Sourced by checks.sh: no build changes its compiler or its base image without a commit.

base_images() {
  git ls-files '*/Dockerfile' | xargs grep -hE '^(ARG|FROM|COPY --from)' | grep -oE '[a-z][a-z./-]*:[[:alnum:].-]+' | sort -u
}

# Debian's versions have two numbers, and the others' three.
base_images_have_exact_versions() {
  base_images | grep -q /sdk: && ! base_images | grep -vE '^debian:[0-9]+\.[0-9]+$|:[0-9]+\.[0-9]+\.[0-9]+(-|$)'
}

each_base_image_has_one_version() {
  ! base_images | cut -d : -f 1 | uniq --repeated | grep .
}

check_pins() {
  check "every base image has an exact version" base_images_have_exact_versions
  check "it is the same in all Dockerfiles" each_base_image_has_one_version
}

extends: default
rules:
  document-start: disable
  indentation:
    indent-sequences: whatever
  line-length:
    # Generated files and those that tests expect or feed: descriptions and addresses are one line.
    ignore: |
      /manifests/crd/
      /manifests/install.yaml
      /tests/

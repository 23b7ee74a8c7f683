# Turns the NuGet lock files of a package's programs into its CycloneDX bill of materials; bom.sh passes the variables.
def library($kind): {type: "library", name, version, purl: "pkg:\($kind)/\(.name)@\(.version | @uri)"};
def field($field): capture("(^|\n)\($field): (?<value>.*)").value;
{
  bomFormat: "CycloneDX",
  specVersion: "1.5",
  version: 1,
  metadata: {component: {$type, $name, $version, licenses: [{license: {id: $license}}]}},
  components: [
    ({name: ("Microsoft.NETCore.App", "Microsoft.AspNetCore.App"), version: $runtime} | library("nuget")),
    # Grpc.Tools only generates code.
    (map(.dependencies[] | to_entries[] | select(.value.resolved and .key != "Grpc.Tools") | {name: .key, version: .value.resolved})
      | unique[] | library("nuget")),
    ($debs | splits("\n(?=Package: )") | {name: field("Package"), version: field("Version")} | library("deb/\($distribution)")),
    ($files | split("\n")[] | select(. != "") | {type: "file", name: .[67:], hashes: [{alg: "SHA-256", content: .[:64]}]})
  ],
}

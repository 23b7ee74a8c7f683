# paxosctl as a .NET tool: a package for each platform, and one that leads to them. They hold the programs of the archive, which
# 'dotnet pack' would compile a second time.
# shellcheck disable=SC2154 # build/package sets root, work, packages and source_url.

# Arguments: the folder with the package's files, its id, and its type.
make_nupkg() {
  local folder=$1 id=$2 type=$3
  cat > "$folder/$id.nuspec" << NUSPEC
<?xml version="1.0" encoding="utf-8"?>
<package xmlns="http://schemas.microsoft.com/packaging/2012/06/nuspec.xsd">
  <metadata>
    <id>$id</id>
    <version>$VERSION</version>
    <authors>$AUTHORS</authors>
    <description>${SUMMARY[paxosctl]^}.</description>
    <license type="expression">$LICENSE</license>
    <packageTypes><packageType name="$type" /></packageTypes>
  </metadata>
</package>
NUSPEC
  mkdir -p "$packages/nuget"
  (cd "$folder" && zip --quiet --recurse-paths --no-dir-entries "$packages/nuget/$id.$VERSION.nupkg" .)
}

# paxos-node comes along for 'paxosctl local'. Arguments: the platform, and the folder with its programs.
make_tool_for_platform() {
  local platform=$1 programs=$2 folder=$work/$1/nuget
  install -D -t "$folder/tools/any/$platform" "$programs"/{paxosctl,paxos-node}
  cp "$root/LICENSE" "$folder/"
  write_notices paxosctl paxos-node > "$folder/THIRD-PARTY-NOTICES"
  cat > "$folder/tools/any/$platform/DotnetToolSettings.xml" << SETTINGS
<DotNetCliTool Version="2">
  <Commands><Command Name="paxosctl" EntryPoint="paxosctl" Runner="executable" /></Commands>
</DotNetCliTool>
SETTINGS
  make_nupkg "$folder" "paxosctl.$platform" DotnetToolRidPackage
}

# Arguments: the platforms.
make_tool() {
  local folder=$work/nuget platform
  mkdir -p "$folder/tools/any/any"
  cat > "$folder/tools/any/any/DotnetToolSettings.xml" << SETTINGS
<DotNetCliTool Version="2">
  <Commands><Command Name="paxosctl" /></Commands>
  <RuntimeIdentifierPackages>
$(for platform in "$@"; do echo "    <RuntimeIdentifierPackage RuntimeIdentifier=\"$platform\" Id=\"paxosctl.$platform\" />"; done)
  </RuntimeIdentifierPackages>
</DotNetCliTool>
SETTINGS
  make_nupkg "$folder" paxosctl DotnetTool
}

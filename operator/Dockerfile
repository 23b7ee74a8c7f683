# The operator's image. It is built in one of two ways, as the node's is (node/Dockerfile); both give the same program, user and port.
#
#   docker build -f operator/Dockerfile -t paxos-operator:0.9.0 .
#     with a registry: compiles in Microsoft's SDK image and stands on its image for self-contained programs.
#   docker build -f operator/Dockerfile --target local -t paxos-operator:0.9.0 FOLDER
#     without one: takes the files that build/image.sh made on this machine, C libraries included; operator/build-images.sh does it.
#     --build-arg BASE=IMAGE puts them on another base than an empty one.
#
# The image has no health check: in Kubernetes the kubelet asks /livez and /readyz on port 8080, and takes no notice of an image's own.
#
# The engine's classic builder builds every stage that stands before its target. So 'local' comes first, and its pattern finds something
# in the sources, too: a copy of nothing would be an error there.
ARG BASE=scratch
ARG SDK=mcr.microsoft.com/dotnet/sdk:10.0.401-noble
ARG RUNTIME=mcr.microsoft.com/dotnet/runtime-deps:10.0.12-noble-chiseled

FROM ${BASE} AS local
COPY roo[t] operator/Dockerfil[e] /
USER 10001:10001
# /livez, /readyz, /metrics.
EXPOSE 8080
ENTRYPOINT ["/app/paxos-operator"]

FROM ${SDK} AS build
RUN command -v gcc || { apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev; }
WORKDIR /source
COPY . .
RUN dotnet msbuild build/publish.proj -p:Programs=paxos-operator -nologo \
    -p:RuntimeIdentifier=linux-$(test "$(uname -m)" = aarch64 && echo arm64 || echo x64) -p:OutputFolder=/image -p:WorkFolder=/tmp/build
RUN build/install-notices.sh paxos-operator /image/notices

FROM ${RUNTIME} AS registry
COPY --from=build /image/paxos-operator /app
COPY --from=build /image/notices /
USER 10001:10001
EXPOSE 8080
ENTRYPOINT ["/app/paxos-operator"]

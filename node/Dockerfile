# The image paxos-node, for all four roles. It is built in one of two ways; both give the same program, user, volume and ports.
#
#   docker build -t paxos-node:0.9.0 .      or the URL of the git repository in place of the dot
#     with a registry: compiles in Microsoft's SDK image and stands on its image for programs that bring their runtime.
#   docker build -f node/Dockerfile --target local -t paxos-node:0.9.0 FOLDER
#     without one: takes the files that build/image.sh made on this machine, C libraries included; swarm/run.sh does it, and
#     operator/build-images.sh.
#     --build-arg BASE=IMAGE puts them on another base than an empty one.
#
# The targets 'etcd' and 'local-etcd' make paxos-etcd in the same two ways. It is shaped like etcd's image, and has paxosctl too.
#
# The engine's classic builder builds every stage that stands before its target. So 'local' comes first, and its patterns find something
# in the sources, too: a copy of nothing would be an error there.
ARG BASE=scratch
# These two pin the native compiler and its runtime; see docs/internals/packaging.md#the-pinned-compiler.
ARG SDK=mcr.microsoft.com/dotnet/sdk:10.0.401-noble
ARG RUNTIME=mcr.microsoft.com/dotnet/runtime-deps:10.0.12-noble-chiseled

FROM ${BASE} AS local
COPY roo[t] node/Dockerfil[e] /
COPY --chown=10001:10001 dat[a] node/Dockerfil[e] /data/
COPY --chown=10001:10001 dat[a] node/Dockerfil[e] /stamps/
USER 10001:10001
VOLUME /data
# Pages, applications, other nodes.
EXPOSE 8000 6001 7000
ENTRYPOINT ["/app/paxos-node"]
# The program asks itself: there is no shell here.
HEALTHCHECK --interval=10s --timeout=5s --start-period=300s --retries=3 CMD ["/app/paxos-node", "--check-live"]

FROM ${BASE} AS local-etcd
COPY roo[t] node/Dockerfil[e] /
USER 0
ENV PATH=/usr/local/bin:/usr/bin:/bin ETCD_VOLUME_DIR=/bitnami/etcd PAXOS_JOURNAL_SEGMENT_MEBIBYTES=16
WORKDIR /var/lib/etcd
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]

FROM ${SDK} AS build
RUN command -v gcc || { apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev; }
WORKDIR /source
COPY . .
RUN mkdir -p /image/data && dotnet msbuild build/publish.proj "-p:Programs=paxos-node paxosctl" -nologo \
    -p:RuntimeIdentifier=linux-$(test "$(uname -m)" = aarch64 && echo arm64 || echo x64) -p:OutputFolder=/image -p:WorkFolder=/tmp/build
RUN build/install-notices.sh paxos-node /image/notices && build/install-notices.sh paxosctl /image/tools
RUN mkdir /image/links && ln -s ../../../app/paxos-node /image/links/etcd
RUN bash -c 'source build/image.sh && add_etcd_tools /image/tools /image/paxosctl/paxosctl && add_time_zones /image/zones'

FROM ${RUNTIME} AS etcd
COPY --from=build /image/paxos-node /app
COPY --from=build /image/notices /
COPY --from=build /image/zones /
COPY --from=build /image/links /usr/local/bin
COPY --from=build /image/tools /
USER 0
ENV PATH=/usr/local/bin:/usr/bin:/bin ETCD_VOLUME_DIR=/bitnami/etcd PAXOS_JOURNAL_SEGMENT_MEBIBYTES=16
WORKDIR /var/lib/etcd
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]

FROM ${RUNTIME} AS registry
COPY --from=build /image/paxos-node /app
COPY --from=build /image/notices /
COPY --from=build /image/zones /
COPY --from=build /image/links /usr/local/bin
COPY --from=build --chown=10001:10001 /image/data /data
COPY --from=build --chown=10001:10001 /image/data /stamps
USER 10001:10001
VOLUME /data
EXPOSE 8000 6001 7000
ENTRYPOINT ["/app/paxos-node"]
HEALTHCHECK --interval=10s --timeout=5s --start-period=300s --retries=3 CMD ["/app/paxos-node", "--check-live"]

# paxosctl with Docker's client, which its commands for Swarm call. build/in-docker.sh builds and runs it.
ARG PROGRAMS=paxos-etcd
ARG CLIENT=docker:28.5.2-cli

FROM ${CLIENT} AS client

FROM ${PROGRAMS}
COPY --from=client /usr/local/bin/docker /usr/local/bin/
ENTRYPOINT ["/app/paxosctl"]

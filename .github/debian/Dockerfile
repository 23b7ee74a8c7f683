# The machine of the workflows: Debian 12 with the .NET SDK and micromamba. Each job installs what only it needs.
# Microsoft has no image of this SDK on Debian.
ARG SDK
FROM $SDK AS sdk
FROM debian:12.12
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    ca-certificates curl git iproute2 jq kmod libicu72 mount netbase openssl procps xz-utils
COPY --from=sdk /usr/share/dotnet /usr/share/dotnet
COPY --from=mambaorg/micromamba:2.9.0 /bin/micromamba /usr/local/bin/micromamba
RUN ln -s /usr/share/dotnet/dotnet /usr/bin/dotnet
# The checkout belongs to the runner's user.
RUN git config --system safe.directory '*'
# The variable 'container' tells an inner Docker engine to leave the host's AppArmor alone.
ENV CI=true LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive container=docker

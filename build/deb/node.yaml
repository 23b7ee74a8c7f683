# Settings of paxos-node. After a change: systemctl restart paxos-node
#
# As installed, this is a single node that only this machine can reach. For a cluster, set name, acceptors, tlsFolder
# and listenAddress on each machine before the first start; see /usr/share/doc/paxos-node/docs/operate/machines.md.
# A setting behind '#' shows its default.

# This node's name, unique in its cluster. Must be 1 to 63 lower-case letters, digits and hyphens, without a hyphen at
# either end.
name: node1

# The roles that this process holds. A list; each item must be proposer, acceptor, learner or client.
role: [proposer, acceptor, learner, client]

# The acceptors that the cluster is formed with, at their peer ports. Until it has formed, every node needs the same
# list. Afterwards nodes only find the cluster through it. A list; each item must be name=host:port, such as
# acceptor1=127.0.0.1:7004.
acceptors: ["node1=127.0.0.1:7000"]

# Other nodes to find the cluster through, at their peer ports. A list; each item must be name=host:port, such as
# acceptor1=127.0.0.1:7004. Default: none.
# peers:

# Where an acceptor or a learner keeps its data. Other roles reject this setting. Must be a text that is not empty.
data: /var/lib/paxos

# The address that all ports are opened on. Must be an IPv4 or IPv6 address, such as 127.0.0.1, 0.0.0.0 or [::].
listenAddress: 127.0.0.1

# The host that others reach this node at. It is required when listen-address is 0.0.0.0 or [::]. Must be a host name
# or an IP address that others can connect to, not 0.0.0.0 or [::]. Default: listen-address.
# advertiseAddress:

# The port for the web UI, status, metrics and probes (HTTP/1.1). Must be a whole number from 1 to 65535.
# webPort: 8000

# A port for only the metrics and the probes, in plain HTTP and without a login. It names no key and no prefix. Must
# be a whole number from 1 to 65535. Default: none.
# metricsPort:

# The ports for applications, etcd's clients and paxosctl, on a node with the role client. Each serves all APIs, and
# the node advertises the first. A list; each item must be a whole number from 1 to 65535.
# clientPorts: 6001

# The URLs that etcd's member list gives for this node. Client nodes read this setting. A list; each item must be
# http://host:port or unix://path, or the same with https or unixs, such as http://10.0.0.1:2379. Default:
# advertise-address with the first of client-ports.
# advertiseClientUrls:

# The port for other nodes and the admin service (gRPC). Must be a whole number from 1 to 65535.
# peerPort: 7000

# How long a gRPC connection may be silent before the node pings it. 0 means no pings. Must be a duration from 0s to
# 8760h, such as 5s or 1m30s.
# grpcKeepaliveInterval: 10s

# How long the response to a ping may take before the node closes the connection. 0 means no pings. Must be a duration
# from 0s to 8760h, such as 5s or 1m30s.
# grpcKeepaliveTimeout: 10s

# The id of the only cluster that this node may join. Must be 16 hexadecimal digits that are not all 0. Default:
# whichever the acceptors form.
# clusterId:

# Whether an acceptor with an empty data folder only joins a formed cluster and never forms one. The option alone
# means true. Must be true or false.
# joinOnly: false

# How long an acceptor must be unreachable before a node with its name and an empty data folder replaces it. 0 means
# never. The leader's value applies, so give all proposers the same. Must be a whole number from 0 to 86400.
# replaceAfterSeconds: 30

# How often a leader sends heartbeats; a lower value detects its failure sooner and costs more messages. Must be a
# whole number from 10 to 1000.
# heartbeatMilliseconds: 100

# The shortest time without a heartbeat before another proposer starts an election. It must be at least four
# heartbeats. Must be a whole number from 40 to 60000.
# electionMinimumMilliseconds: 500

# The longest time without a heartbeat before an election. Keep it above the shortest, so that two proposers seldom
# start elections together. Must be a whole number from 41 to 120000.
# electionMaximumMilliseconds: 1000

# The size of one file of the journal; one more of this size is kept in reserve. Must be a whole number from 4 to
# 1024.
# journalSegmentMebibytes: 64

# How much log may follow a learner's snapshot before the next one. A store that is larger than this is written less
# often. Give all learners the same value. Must be a whole number from 1 to 4096.
# snapshotMebibytes: 64

# How many learners must hold a slot in a durable snapshot before acceptors delete it. With fewer learners than this,
# the acceptors' disks fill and no change of the acceptors completes. Must be a whole number from 1 to 8. Default: one
# more than the acceptors that may fail, as far as there are learners.
# trimCopies:

# Whether one learner's snapshot suffices for trimming when full disks are about to stop all writes. If that learner's
# disk is then lost too, so is what was trimmed. Proposers read this setting. Must be true or false.
# trimWithFewerCopies: false

# The proposers that should lead. Any other leader transfers the leadership to the first of them that has been healthy
# for a minute. Give all proposers the same list. A list; each item must be 1 to 63 lower-case letters, digits and
# hyphens, without a hyphen at either end. Default: none.
# preferredLeaders:

# How much memory the process may take. The store, requests and responses get shares of it. If the container's limit
# is lower, it applies instead. Must be a whole number from 128 to 16777216. Default: the container's limit, or the
# machine's memory.
# memoryMebibytes:

# The maximum size of a learner's cache for values over 256 bytes. Uncached values are read from its disk. Must be a
# whole number from 0 to 16777216. Default: the store's share of memory, minus the index.
# valueCacheMebibytes:

# How large the store may be before an alarm stops writes that enlarge it. 0 means no limit. Writes stop sooner if the
# learners' memory or disks hold less. Client nodes read this setting. Must be a whole number from 0 to 1048576.
# quotaMebibytes: 2048

# Whether the oldest revisions are compacted before the store reaches its quota. With false they stay, and the alarm
# stops writes. Client nodes read this setting. Must be true or false.
# quotaCompaction: true

# Whether auto-compaction-retention is a time or a number of revisions. Client nodes read this setting. Must be
# periodic or revision.
# autoCompactionMode: periodic

# How much history is kept before it is compacted automatically. In the mode periodic it is a duration or whole hours,
# and otherwise a number of revisions. 0 keeps all, up to the quota. Client nodes read this setting. Must be a whole
# number from 0 to 1000000000, or a duration from 1s to 87600h, such as 30m or 1h30m.
autoCompactionRetention: 1h

# How often an idle watch that asks for progress notifications gets one. Use 5s for Kubernetes. Client nodes read this
# setting. Must be a duration from 100ms to 24h, such as 5s or 1m30s.
# watchProgressNotifyInterval: 10m

# The maximum number of comparisons, or operations of one branch, in a transaction. Client nodes read this setting.
# Must be a whole number from 1 to 65536.
# maxTxnOps: 128

# The maximum size of a write request through etcd's API. Client nodes read this setting. Must be a whole number from
# 1 to 4000000.
# maxRequestBytes: 1572864

# Slower calls are logged with a latency breakdown, at most one per method in 10 s. 0 logs none. Client nodes read
# this setting. Must be a duration from 0s to 24h, such as 5s or 1m30s.
# warningUnaryRequestDuration: 300ms

# The time between two probes of gossip. A lower value detects failures sooner and costs more messages. Give all nodes
# the same value. Must be a whole number from 50 to 10000.
# gossipProbeIntervalMilliseconds: 500

# How long a probed node may take to respond before others probe it, too. Keep it below the probe interval, and above
# nearly every round trip of the network. Must be a whole number from 10 to 5000.
# gossipAckTimeoutMilliseconds: 200

# How many other nodes probe one that did not respond; a higher value tolerates more loss between two nodes. Must be a
# whole number from 0 to 16.
# gossipIndirectProbes: 2

# Scales how long a suspected node has to refute the suspicion, in probe intervals; a higher value tolerates longer
# pauses and detects failures later. Must be a whole number from 1 to 20.
# gossipSuspicionMultiplier: 4

# Names the volume of the data folder. The node refuses to start if its host has a later stamp. A Swarm deployment
# sets it. Must be a volume's name and two whole numbers, such as acceptor1@0.0. Default: none.
# volumeStamp:

# Where the nodes of one cluster and host keep their last volume-stamp. Must be a text that is not empty.
# stamps: /stamps

# Where base backups and the log are continuously archived, for point-in-time recovery (PITR). Learners read this
# setting, and those from here to bump-revision. Must be a folder, or s3://BUCKET/PREFIX with
# ?endpoint=URL&region=NAME&addressing=virtual where needed. Default: none.
# archive:

# How often the log is uploaded, which sets the recovery point objective (RPO): if all disks are lost, so are the
# writes since the last upload. Must be a duration from 100ms to 1h, such as 5s or 1m30s.
# archiveInterval: 10s

# The retention period for point-in-time recovery; the two newest backups are always kept. Must be whole days such as
# 14d, or a duration of at least 1h.
# archiveKeep: 14d

# Keys of 32 bytes in base64, one on each line; the first encrypts what is uploaded. Must be a text that is not empty.
# Default: no encryption.
# archiveKeyFile:

# AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for S3, as lines NAME=VALUE, as AWS's profiles, or as a file each. Must
# be a text that is not empty. Default: the standard AWS credential sources.
# archiveCredentials:

# The private CA of the S3 server, as PEM; trusted in addition to the system's CAs. Must be a text that is not empty.
# Default: none.
# archiveCaFile:

# The maximum upload rate. Must be a whole number from 1 to 10000.
# archiveMebibytesPerSecond: 100

# How much log is kept on the learner's disk while the archive is unreachable; beyond that, or on a full disk, the
# archive gets a gap. Must be a whole number from 0 to 1048576.
# archiveBacklogMebibytes: 4096

# The snapshot or archive that a new cluster is restored from; ignored if the store has data. Must be a snapshot file
# or an archive (a folder, or s3://BUCKET/PREFIX with ?endpoint=URL&region=NAME&addressing=virtual where needed), and
# after a # cluster=ID, and one of at=MOMENT, revision=NUMBER, backup=NAME and slot=NUMBER, and timeline=ID, with
# commas between; a time needs a time zone. Default: an empty store.
# restoreFrom:

# Whether the cluster starts with an empty store if the archive in restore-from is empty and no restore point is
# given. The option alone means true. Must be true or false.
# beginAllowEmpty: false

# The keys of the archive in restore-from. Must be a text that is not empty. Default: archive-key-file.
# beginKeyFile:

# The credentials of the archive in restore-from. Must be a text that is not empty. Default: archive-credentials.
# beginCredentials:

# The private CA of the archive in restore-from. Must be a text that is not empty. Default: archive-ca-file.
# beginCaFile:

# How much a restore adds to the revision, so that none is reused; 0 keeps the history, and is safe only if nothing
# was written after the restore point. If it is not given, the revision comes from the clock where that is higher than
# the archive's. Must be a whole number from 0 to 2147483647.
# bumpRevision: 1000000000

# The client URLs of an etcd or of a cluster of this store, which a new cluster replicates. At a primary, those of its
# standby. A learner with it ignores restore-from. Client nodes read it, and the settings from here to replica-wait. A
# list; each item must be http://host:port or https://host:port, such as https://etcd1:2379. Default: none.
# replicaOf:

# The CAs of the source's certificates, as PEM. Must be a text that is not empty. Default: the system's CAs.
# replicaCaFile:

# The client certificate that is presented to the source, as PEM. Must be a text that is not empty. Default: none.
# replicaCertFile:

# The key of that certificate. Must be a text that is not empty. Default: none.
# replicaKeyFile:

# The user that logs in at the source; it needs the role root. Must be a text that is not empty.
# replicaUser: root

# A file with that user's password. Must be a text that is not empty. Default: no login.
# replicaPasswordFile:

# The most that the background comparison reads from the source in a day; 0 turns it off. Must be a whole number from
# 0 to 1048576.
# replicaCompareMebibytes: 32768

# Whether a replica resynchronizes by itself after a compaction although its source may have been restored, as an etcd
# or a cluster that has restarted may. Must be true or false.
# replicaAutoResync: false

# For how long a primary that was down waits for its silent partner. If that was promoted, both then accept writes.
# Must be a duration from 1s to 24h, such as 5s or 1m30s. Default: no limit.
# replicaWait:

# Whether the cluster may admit anybody on its network. Otherwise a node there founds a cluster only with certificates
# between nodes, and with users or client certificates. It also opens a closed cluster. The option alone means true.
# Must be true or false.
# insecure: false

# A folder of 'paxosctl tls create'. It gives the certificates, the CAs and the web password, and switches
# client-cert-auth on, unless these are set. Must be a text that is not empty. Default: none.
# tlsFolder:

# The certificate of the client ports and the web port, which then speak TLS: PEM, with any intermediates after it.
# Must be a text that is not empty. Default: none.
# certFile:

# The key of cert-file: PEM, RSA or ECDSA, not encrypted. Must be a text that is not empty. Default: none.
# keyFile:

# The CAs of applications' certificates; with it the web UI requires such a certificate or the password. Must be a
# text that is not empty. Default: none.
# trustedCaFile:

# Whether a client must show a certificate, whose common name is the user of calls without a token. The option alone
# means true. Must be true or false.
# clientCertAuth: false

# Whether client-cert-auth also admits clients without a certificate, which log in by password. The option alone means
# true. Must be true or false.
# clientCertOptional: false

# A client's certificate must be valid for one of these. A list; each item must be a host name or an IP address that
# others can connect to, not 0.0.0.0 or [::]. Default: any.
# clientCertAllowedHostname:

# Revoked certificates of applications: a CRL, PEM or DER. Must be a text that is not empty. Default: none.
# clientCrlFile:

# The certificate that names this node to other nodes; the peer port then speaks mutual TLS 1.3. Must be a text that
# is not empty. Default: none.
# peerCertFile:

# The key of peer-cert-file. Must be a text that is not empty. Default: none.
# peerKeyFile:

# The CAs of nodes' certificates. Must be a text that is not empty. Default: none.
# peerTrustedCaFile:

# Revoked certificates of nodes: a CRL, PEM or DER. Must be a text that is not empty. Default: none.
# peerCrlFile:

# The cluster's name in the web UI, and in the URIs of nodes' certificates, paxos://CLUSTER/ROLE/NODE. Must be 1 to 63
# lower-case letters, digits and hyphens, without a hyphen at either end.
# clusterName: paxos

# The minimum TLS version on the client ports and the web port. Must be TLS1.2 or TLS1.3.
# tlsMinVersion: TLS1.2

# The maximum TLS version on the client ports and the web port. Must be TLS1.2 or TLS1.3.
# tlsMaxVersion: TLS1.3

# The cipher suites of TLS 1.2; those of TLS 1.3 are always on. A list; each item must be the IANA name of a suite,
# such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256. Default: ECDHE with AES.
# cipherSuites:

# The ports that accept plaintext as well as TLS, while a cluster moves to TLS. A list; each item must be client, peer
# or web. Default: none.
# allowPlain:

# The password of the user paxos for the web UI, the log, the status and the metrics. Must be a text that is not
# empty. Default: none.
# webPasswordFile:

# Whether the web port shows the state and the log to anybody, also in plain HTTP. Keys still need a login. The option
# alone means true. Must be true or false.
# publicPages: false

# Whether the web UI shows keys and values to everybody who can open it, while the cluster has no users. The option
# alone means true. Must be true or false.
# pageShowKeys: false

# The sites whose pages may call the client ports from a browser. A list; each item must be * or a site without a
# path, such as https://app.example.com. Default: none.
# cors:

# Public DNS names by which a browser may call this node without TLS and users, besides those that it advertises. A
# list; each item must be * or a host without a port, such as store.example.com. Default: none.
# allowedHosts:

# Root's first password. If the store has no user root, the node adds it and enables authentication before it serves
# anybody. A replica has its source's users instead. Client nodes read this setting. Must be a text that is not empty.
# Default: none.
# initialRootPasswordFile:

# How long a token is valid after its login, and at each client node after its last use there. Client nodes read this
# setting. Must be a whole number from 1 to 31536000.
# authTokenTtl: 86400

# Whether a token expires auth-token-ttl after its login even while it is in use. The option alone means true. Must be
# true or false.
# authTokenFixed: false

# Whether etcd's member list needs no login, for clients such as Patroni up to 4.1.0. The option alone means true.
# Must be true or false.
# anonymousMemberList: false

# The cost of new password hashes; each step doubles the time of a login. Client nodes read this setting. Must be a
# whole number from 4 to 31.
# bcryptCost: 10

# The lowest level that is logged. Must be trace, debug, information, warning, error or critical.
# logLevel: information

# How log lines are written to standard output. Must be text or json.
# logFormat: text

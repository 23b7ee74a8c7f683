apiVersion: v2
name: parent
description: Embeds the plain chart as the charts of APISIX and Milvus embed etcd.
version: 1.0.0
dependencies:
  - {name: paxos, alias: etcd, version: ">=0.0.0-0", condition: etcd.enabled}

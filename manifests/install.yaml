# Made of charts/paxos-operator; do not edit. UPDATE_GOLDEN=1 makes it anew.
apiVersion: v1
kind: Namespace
metadata:
  name: paxos-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
---
# Source: paxos-operator/templates/crd.yaml
# Made of operator/Paxos.Operator.Api; do not edit. UPDATE_GOLDEN=1 regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxosclusters.paxos.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: paxos.dev
  names:
    kind: PaxosCluster
    listKind: PaxosClusterList
    plural: paxosclusters
    singular: paxoscluster
    shortNames:
    - pxc
    categories:
    - paxos
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      description: "Whether the cluster is as it is wanted."
    - name: Leader
      type: string
      jsonPath: ".status.leader.name"
      description: "The leading proposer."
    - name: Acceptors
      type: string
      jsonPath: ".status.acceptors.summary"
      description: "Ready and wanted acceptors."
    - name: Learners
      type: string
      jsonPath: ".status.learners.summary"
      description: "Ready and wanted learners."
    - name: Version
      type: string
      jsonPath: ".status.version.current"
      description: "The version that all nodes have."
    - name: Phase
      type: string
      jsonPath: ".status.phase"
      description: "For people; conditions are for programs."
    - name: Age
      type: date
      jsonPath: ".metadata.creationTimestamp"
      description: "How long it exists."
    - name: Backup
      type: date
      jsonPath: ".status.backup.lastBackup"
      description: "The age of the newest base backup."
    - name: Epoch
      type: integer
      jsonPath: ".status.epoch"
      description: "The epoch of the configuration."
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      description: "Why it is not ready."
      priority: 1
    - name: Service
      type: string
      jsonPath: ".status.service"
      description: "Whether it serves, as its nodes say."
      priority: 1
    subresources:
      status: {}
      scale:
        specReplicasPath: ".spec.learners.replicas"
        statusReplicasPath: ".status.learners.current"
        labelSelectorPath: ".status.learners.selector"
    schema:
      openAPIV3Schema:
        description: "A strongly consistent key-value store, replicated by Multi-Paxos."
        type: object
        required:
        - spec
        properties:
          apiVersion:
            description: "The version of this schema."
            type: string
          kind:
            description: "The kind of this resource."
            type: string
          metadata:
            type: object
          spec:
            description: "The cluster that is wanted."
            type: object
            required:
            - version
            - image
            - acceptors
            properties:
              version:
                description: "The version of the nodes; the tag of the image. It must be a version such as 0.1.0 or 1.2.0-rc.1, in quotes."
                type: string
                pattern: "^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z]([-.0-9A-Za-z]*[0-9A-Za-z])?)?$"
                maxLength: 63
              image:
                description: "The image of all nodes."
                type: object
                required:
                - repository
                properties:
                  repository:
                    description: "The image without its tag, such as registry.example.com/paxos-node. There is no default: no public registry has one. It must be an image without a tag, such as paxos-node or registry.example.com:5000/paxos-node."
                    type: string
                    pattern: "^[a-z0-9]([-._a-z0-9]*[a-z0-9])?(:[0-9]{1,5}/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)?(/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)*$"
                    maxLength: 200
                  digest:
                    description: "The digest of exactly one image; version must still say which it is. It must be sha256: and 64 hexadecimal digits."
                    type: string
                    pattern: "^sha256:[0-9a-f]{64}$"
                  pullPolicy:
                    description: "When a host pulls the image."
                    type: string
                    enum:
                    - IfNotPresent
                    - Always
                    - Never
                    default: IfNotPresent
                  pullSecrets:
                    description: "Names of Kubernetes secrets with the registry's credentials. It must be the name of a secret."
                    type: array
                    maxItems: 8
                    items:
                      type: string
                      pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
              layout:
                description: "Separate, the default, runs each role in nodes of its own. Combined runs one, three or five nodes with all four roles, like the members of etcd; spec.acceptors describes them. It cannot be changed later. Combined needs nodes from 0.5.0 on."
                type: string
                enum:
                - Separate
                - Combined
              acceptors:
                description: "The nodes that vote and keep the votes on disk. A majority of them must run. In the layout Combined they have all roles."
                type: object
                required:
                - storage
                properties:
                  replicas:
                    description: "How many vote. Odd: 3 survive one failure, 5 survive two. With nodes from 0.3.0 on it can change while the cluster serves."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 9
                    default: 3
                  allowEven:
                    description: "Takes an even number of acceptors, which survives no more failures than one fewer."
                    type: boolean
                    default: false
                  storage:
                    description: "The disk of each acceptor: its votes, and in the layout Combined the store. A majority must never be lost at once."
                    type: object
                    required:
                    - size
                    properties:
                      size:
                        description: "The size of each acceptor's disk. It can grow and never shrinks, so there is no default. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      storageClassName:
                        description: "The Kubernetes storage class; the cluster's default class where it is not given. It must be the name of a storage class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxSize:
                        description: "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep their size where it is not given. For nodes from 0.6.0 on. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      reclaimPolicy:
                        description: "What becomes of the disks when the resource is deleted. Re-creating the resource finds retained ones again."
                        type: string
                        enum:
                        - Retain
                        - Delete
                        default: Retain
                  onDataLoss:
                    description: "What the operator does when an acceptor's disk or host is lost. For nodes from 0.3.0 on. Not used by Swarm."
                    type: object
                    properties:
                      policy:
                        description: "Replace makes a new disk for a lost claim, a quarantined disk or a lost host. Wait only reports the loss."
                        type: string
                        enum:
                        - Replace
                        - Wait
                        default: Replace
                      nodeLossDelay:
                        description: "How long an acceptor may be silent, or without a host for its volume, before one on another host takes its place. It must be a time of at least 10s with one unit, such as 20s, 5m or 1h."
                        type: string
                        pattern: "^([1-9][0-9]{1,4}s|[1-9][0-9]{0,3}[mh])$"
                        maxLength: 6
                        default: "20s"
                    default: {}
                  resources:
                    description: "Processor and memory of each of these nodes."
                    type: object
                    properties:
                      requests:
                        description: "What is reserved for the node on its host."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "Memory. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "128Mi"
                        default: {}
                      limits:
                        description: "The most that the node gets. Without it a node takes what its host has."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "Memory; a node keeps within it. A learner holds keys and small values, up to about a third of this. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "What the pods of this role carry besides spec.podTemplate. Where both say something by the same name, this counts."
                    type: object
                    properties:
                      nodeSelector:
                        description: "Labels that a host must have to run one of these nodes, besides those of spec.placement.nodeSelector. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 16
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      labels:
                        description: "Labels of every pod; in Swarm of every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of every pod."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      tolerations:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                            operator:
                              type: string
                              enum:
                              - Exists
                              - Equal
                            value:
                              type: string
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int64
                        description: "Taints of hosts that do not keep the pods away, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The priority class of the pods: which others give way when hosts are full. It must be the name of a priority class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      affinity:
                        type: object
                        properties:
                          nodeAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: object
                                required:
                                - nodeSelectorTerms
                                properties:
                                  nodeSelectorTerms:
                                    type: array
                                    maxItems: 64
                                    items:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - preference
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    preference:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                          podAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                          podAntiAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                        description: "Which hosts and neighbours the pods want, as in a pod's spec.affinity, besides what spec.placement says."
                      securityContext:
                        type: object
                        properties:
                          runAsUser:
                            type: integer
                            format: int64
                          runAsGroup:
                            type: integer
                            format: int64
                          runAsNonRoot:
                            type: boolean
                          fsGroup:
                            type: integer
                            format: int64
                          fsGroupChangePolicy:
                            type: string
                            enum:
                            - OnRootMismatch
                            - Always
                          supplementalGroups:
                            type: array
                            maxItems: 64
                            items:
                              type: integer
                              format: int64
                          seccompProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          appArmorProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          seLinuxOptions:
                            type: object
                            properties:
                              user:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              level:
                                type: string
                          sysctls:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                        description: "Users, groups and profiles of the pods, as in a pod's spec.securityContext. What it names takes the place of the operator's."
                      env:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              type: object
                              properties:
                                secretKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                configMapKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                fieldRef:
                                  type: object
                                  required:
                                  - fieldPath
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                resourceFieldRef:
                                  type: object
                                  required:
                                  - resource
                                  properties:
                                    containerName:
                                      type: string
                                    resource:
                                      type: string
                                    divisor:
                                      x-kubernetes-int-or-string: true
                        description: "More variables of the node's container, as in a pod's containers. Those that begin with PAXOS_ are fields of this resource."
                      volumes:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            configMap:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            secret:
                              type: object
                              required:
                              - secretName
                              properties:
                                secretName:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            emptyDir:
                              type: object
                              properties:
                                medium:
                                  type: string
                                sizeLimit:
                                  x-kubernetes-int-or-string: true
                            persistentVolumeClaim:
                              type: object
                              required:
                              - claimName
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                            hostPath:
                              type: object
                              required:
                              - path
                              properties:
                                path:
                                  type: string
                                type:
                                  type: string
                            nfs:
                              type: object
                              required:
                              - server
                              - path
                              properties:
                                server:
                                  type: string
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                            csi:
                              type: object
                              required:
                              - driver
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                volumeAttributes:
                                  type: object
                                  additionalProperties:
                                    type: string
                                nodePublishSecretRef:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                            downwardAPI:
                              type: object
                              properties:
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - path
                                    properties:
                                      path:
                                        type: string
                                      fieldRef:
                                        type: object
                                        required:
                                        - fieldPath
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                      resourceFieldRef:
                                        type: object
                                        required:
                                        - resource
                                        properties:
                                          containerName:
                                            type: string
                                          resource:
                                            type: string
                                          divisor:
                                            x-kubernetes-int-or-string: true
                                      mode:
                                        type: integer
                                        format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                            projected:
                              type: object
                              required:
                              - sources
                              properties:
                                sources:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    properties:
                                      configMap:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      secret:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      downwardAPI:
                                        type: object
                                        properties:
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - path
                                              properties:
                                                path:
                                                  type: string
                                                fieldRef:
                                                  type: object
                                                  required:
                                                  - fieldPath
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                resourceFieldRef:
                                                  type: object
                                                  required:
                                                  - resource
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    resource:
                                                      type: string
                                                    divisor:
                                                      x-kubernetes-int-or-string: true
                                                mode:
                                                  type: integer
                                                  format: int64
                                      serviceAccountToken:
                                        type: object
                                        required:
                                        - path
                                        properties:
                                          path:
                                            type: string
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            type: integer
                                            format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                        description: "More volumes of the pods, as in a pod's spec.volumes."
                      volumeMounts:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          - mountPath
                          properties:
                            name:
                              type: string
                            mountPath:
                              type: string
                            readOnly:
                              type: boolean
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                            mountPropagation:
                              type: string
                              enum:
                              - None
                              - HostToContainer
                              - Bidirectional
                        description: "Where the node's container has those volumes, as in a pod's containers."
                    default: {}
              proposers:
                description: "The nodes that order the commands; one of them leads, the others stand by."
                type: object
                properties:
                  replicas:
                    description: "How many there are. One leads; each further one survives the loss of a leader."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 9
                    default: 2
                  resources:
                    description: "Processor and memory of each of these nodes."
                    type: object
                    properties:
                      requests:
                        description: "What is reserved for the node on its host."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "Memory. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "128Mi"
                        default: {}
                      limits:
                        description: "The most that the node gets. Without it a node takes what its host has."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "Memory; a node keeps within it. A learner holds keys and small values, up to about a third of this. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "What the pods of this role carry besides spec.podTemplate. Where both say something by the same name, this counts."
                    type: object
                    properties:
                      nodeSelector:
                        description: "Labels that a host must have to run one of these nodes, besides those of spec.placement.nodeSelector. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 16
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      labels:
                        description: "Labels of every pod; in Swarm of every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of every pod."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      tolerations:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                            operator:
                              type: string
                              enum:
                              - Exists
                              - Equal
                            value:
                              type: string
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int64
                        description: "Taints of hosts that do not keep the pods away, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The priority class of the pods: which others give way when hosts are full. It must be the name of a priority class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      affinity:
                        type: object
                        properties:
                          nodeAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: object
                                required:
                                - nodeSelectorTerms
                                properties:
                                  nodeSelectorTerms:
                                    type: array
                                    maxItems: 64
                                    items:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - preference
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    preference:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                          podAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                          podAntiAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                        description: "Which hosts and neighbours the pods want, as in a pod's spec.affinity, besides what spec.placement says."
                      securityContext:
                        type: object
                        properties:
                          runAsUser:
                            type: integer
                            format: int64
                          runAsGroup:
                            type: integer
                            format: int64
                          runAsNonRoot:
                            type: boolean
                          fsGroup:
                            type: integer
                            format: int64
                          fsGroupChangePolicy:
                            type: string
                            enum:
                            - OnRootMismatch
                            - Always
                          supplementalGroups:
                            type: array
                            maxItems: 64
                            items:
                              type: integer
                              format: int64
                          seccompProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          appArmorProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          seLinuxOptions:
                            type: object
                            properties:
                              user:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              level:
                                type: string
                          sysctls:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                        description: "Users, groups and profiles of the pods, as in a pod's spec.securityContext. What it names takes the place of the operator's."
                      env:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              type: object
                              properties:
                                secretKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                configMapKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                fieldRef:
                                  type: object
                                  required:
                                  - fieldPath
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                resourceFieldRef:
                                  type: object
                                  required:
                                  - resource
                                  properties:
                                    containerName:
                                      type: string
                                    resource:
                                      type: string
                                    divisor:
                                      x-kubernetes-int-or-string: true
                        description: "More variables of the node's container, as in a pod's containers. Those that begin with PAXOS_ are fields of this resource."
                      volumes:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            configMap:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            secret:
                              type: object
                              required:
                              - secretName
                              properties:
                                secretName:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            emptyDir:
                              type: object
                              properties:
                                medium:
                                  type: string
                                sizeLimit:
                                  x-kubernetes-int-or-string: true
                            persistentVolumeClaim:
                              type: object
                              required:
                              - claimName
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                            hostPath:
                              type: object
                              required:
                              - path
                              properties:
                                path:
                                  type: string
                                type:
                                  type: string
                            nfs:
                              type: object
                              required:
                              - server
                              - path
                              properties:
                                server:
                                  type: string
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                            csi:
                              type: object
                              required:
                              - driver
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                volumeAttributes:
                                  type: object
                                  additionalProperties:
                                    type: string
                                nodePublishSecretRef:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                            downwardAPI:
                              type: object
                              properties:
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - path
                                    properties:
                                      path:
                                        type: string
                                      fieldRef:
                                        type: object
                                        required:
                                        - fieldPath
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                      resourceFieldRef:
                                        type: object
                                        required:
                                        - resource
                                        properties:
                                          containerName:
                                            type: string
                                          resource:
                                            type: string
                                          divisor:
                                            x-kubernetes-int-or-string: true
                                      mode:
                                        type: integer
                                        format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                            projected:
                              type: object
                              required:
                              - sources
                              properties:
                                sources:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    properties:
                                      configMap:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      secret:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      downwardAPI:
                                        type: object
                                        properties:
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - path
                                              properties:
                                                path:
                                                  type: string
                                                fieldRef:
                                                  type: object
                                                  required:
                                                  - fieldPath
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                resourceFieldRef:
                                                  type: object
                                                  required:
                                                  - resource
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    resource:
                                                      type: string
                                                    divisor:
                                                      x-kubernetes-int-or-string: true
                                                mode:
                                                  type: integer
                                                  format: int64
                                      serviceAccountToken:
                                        type: object
                                        required:
                                        - path
                                        properties:
                                          path:
                                            type: string
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            type: integer
                                            format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                        description: "More volumes of the pods, as in a pod's spec.volumes."
                      volumeMounts:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          - mountPath
                          properties:
                            name:
                              type: string
                            mountPath:
                              type: string
                            readOnly:
                              type: boolean
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                            mountPropagation:
                              type: string
                              enum:
                              - None
                              - HostToContainer
                              - Bidirectional
                        description: "Where the node's container has those volumes, as in a pod's containers."
                    default: {}
                default: {}
              learners:
                description: "The nodes that apply what is chosen and serve reads."
                type: object
                properties:
                  replicas:
                    description: "How many there are. More learners serve more reads; the leader sends each of them everything."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 32
                    default: 2
                  storage:
                    description: "The disk of each learner: its log and its snapshots. A lost one is filled again by the other learners."
                    type: object
                    properties:
                      size:
                        description: "The size of each learner's disk: two snapshots of the store, and the log after them. It can grow and never shrinks. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: "10Gi"
                      storageClassName:
                        description: "The Kubernetes storage class; the cluster's default class where it is not given. It must be the name of a storage class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxSize:
                        description: "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep their size where it is not given. For nodes from 0.6.0 on. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      reclaimPolicy:
                        description: "What becomes of the disks when the resource is deleted. Re-creating the resource finds retained ones again."
                        type: string
                        enum:
                        - Retain
                        - Delete
                        default: Retain
                    default: {}
                  serviceAccount:
                    description: "The service account of the learners and of the Job that verifies, by which a cloud lets them reach the archive."
                    type: object
                    properties:
                      name:
                        description: "An account that exists. Without it the operator makes one, CLUSTER-learner. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                        maxLength: 253
                      annotations:
                        description: "Annotations of the account that the operator makes, such as eks.amazonaws.com/role-arn."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                  resources:
                    description: "Processor and memory of each of these nodes."
                    type: object
                    properties:
                      requests:
                        description: "What is reserved for the node on its host."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "Memory. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "128Mi"
                        default: {}
                      limits:
                        description: "The most that the node gets. Without it a node takes what its host has."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "Memory; a node keeps within it. A learner holds keys and small values, up to about a third of this. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "What the pods of this role carry besides spec.podTemplate. Where both say something by the same name, this counts."
                    type: object
                    properties:
                      nodeSelector:
                        description: "Labels that a host must have to run one of these nodes, besides those of spec.placement.nodeSelector. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 16
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      labels:
                        description: "Labels of every pod; in Swarm of every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of every pod."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      tolerations:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                            operator:
                              type: string
                              enum:
                              - Exists
                              - Equal
                            value:
                              type: string
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int64
                        description: "Taints of hosts that do not keep the pods away, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The priority class of the pods: which others give way when hosts are full. It must be the name of a priority class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      affinity:
                        type: object
                        properties:
                          nodeAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: object
                                required:
                                - nodeSelectorTerms
                                properties:
                                  nodeSelectorTerms:
                                    type: array
                                    maxItems: 64
                                    items:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - preference
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    preference:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                          podAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                          podAntiAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                        description: "Which hosts and neighbours the pods want, as in a pod's spec.affinity, besides what spec.placement says."
                      securityContext:
                        type: object
                        properties:
                          runAsUser:
                            type: integer
                            format: int64
                          runAsGroup:
                            type: integer
                            format: int64
                          runAsNonRoot:
                            type: boolean
                          fsGroup:
                            type: integer
                            format: int64
                          fsGroupChangePolicy:
                            type: string
                            enum:
                            - OnRootMismatch
                            - Always
                          supplementalGroups:
                            type: array
                            maxItems: 64
                            items:
                              type: integer
                              format: int64
                          seccompProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          appArmorProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          seLinuxOptions:
                            type: object
                            properties:
                              user:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              level:
                                type: string
                          sysctls:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                        description: "Users, groups and profiles of the pods, as in a pod's spec.securityContext. What it names takes the place of the operator's."
                      env:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              type: object
                              properties:
                                secretKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                configMapKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                fieldRef:
                                  type: object
                                  required:
                                  - fieldPath
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                resourceFieldRef:
                                  type: object
                                  required:
                                  - resource
                                  properties:
                                    containerName:
                                      type: string
                                    resource:
                                      type: string
                                    divisor:
                                      x-kubernetes-int-or-string: true
                        description: "More variables of the node's container, as in a pod's containers. Those that begin with PAXOS_ are fields of this resource."
                      volumes:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            configMap:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            secret:
                              type: object
                              required:
                              - secretName
                              properties:
                                secretName:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            emptyDir:
                              type: object
                              properties:
                                medium:
                                  type: string
                                sizeLimit:
                                  x-kubernetes-int-or-string: true
                            persistentVolumeClaim:
                              type: object
                              required:
                              - claimName
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                            hostPath:
                              type: object
                              required:
                              - path
                              properties:
                                path:
                                  type: string
                                type:
                                  type: string
                            nfs:
                              type: object
                              required:
                              - server
                              - path
                              properties:
                                server:
                                  type: string
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                            csi:
                              type: object
                              required:
                              - driver
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                volumeAttributes:
                                  type: object
                                  additionalProperties:
                                    type: string
                                nodePublishSecretRef:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                            downwardAPI:
                              type: object
                              properties:
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - path
                                    properties:
                                      path:
                                        type: string
                                      fieldRef:
                                        type: object
                                        required:
                                        - fieldPath
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                      resourceFieldRef:
                                        type: object
                                        required:
                                        - resource
                                        properties:
                                          containerName:
                                            type: string
                                          resource:
                                            type: string
                                          divisor:
                                            x-kubernetes-int-or-string: true
                                      mode:
                                        type: integer
                                        format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                            projected:
                              type: object
                              required:
                              - sources
                              properties:
                                sources:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    properties:
                                      configMap:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      secret:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      downwardAPI:
                                        type: object
                                        properties:
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - path
                                              properties:
                                                path:
                                                  type: string
                                                fieldRef:
                                                  type: object
                                                  required:
                                                  - fieldPath
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                resourceFieldRef:
                                                  type: object
                                                  required:
                                                  - resource
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    resource:
                                                      type: string
                                                    divisor:
                                                      x-kubernetes-int-or-string: true
                                                mode:
                                                  type: integer
                                                  format: int64
                                      serviceAccountToken:
                                        type: object
                                        required:
                                        - path
                                        properties:
                                          path:
                                            type: string
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            type: integer
                                            format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                        description: "More volumes of the pods, as in a pod's spec.volumes."
                      volumeMounts:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          - mountPath
                          properties:
                            name:
                              type: string
                            mountPath:
                              type: string
                            readOnly:
                              type: boolean
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                            mountPropagation:
                              type: string
                              enum:
                              - None
                              - HostToContainer
                              - Bidirectional
                        description: "Where the node's container has those volumes, as in a pod's containers."
                    default: {}
                default: {}
              clients:
                description: "The nodes that applications connect to."
                type: object
                properties:
                  replicas:
                    description: "How many there are. Each takes thousands of connections."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 100
                    default: 2
                  stopDelaySeconds:
                    description: "How long a client node in Kubernetes keeps serving after its pod is deleted, so that load balancers can stop sending to it. In seconds."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 300
                    default: 5
                  service:
                    description: "The Kubernetes service in front of the client nodes. In Swarm publish says how applications come in."
                    type: object
                    properties:
                      type:
                        description: "The service's type."
                        type: string
                        enum:
                        - ClusterIP
                        - NodePort
                        - LoadBalancer
                        default: ClusterIP
                      annotations:
                        description: "Annotations of the service, such as a cloud's load balancer reads."
                        type: object
                        maxProperties: 64
                        additionalProperties:
                          type: string
                      loadBalancerClass:
                        description: "Which of several makers of load balancers makes this one. Only with the type LoadBalancer; it cannot be changed later. It must be a load balancer class, such as service.k8s.aws/nlb."
                        type: string
                        pattern: "^([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$"
                      loadBalancerSourceRanges:
                        description: "The only networks from which the load balancer takes connections; all where it is not given. Only with the type LoadBalancer. It must be a network such as 10.0.0.0/8 or fd00::/8."
                        type: array
                        maxItems: 64
                        items:
                          type: string
                          pattern: "^[0-9a-fA-F.:]+/[0-9]{1,3}$"
                          maxLength: 43
                      externalTrafficPolicy:
                        description: "Where a host sends connections from outside: Cluster takes any client node; Local takes one on that host only, and keeps the application's address. Not with the type ClusterIP."
                        type: string
                        enum:
                        - Cluster
                        - Local
                    default: {}
                  resources:
                    description: "Processor and memory of each of these nodes."
                    type: object
                    properties:
                      requests:
                        description: "What is reserved for the node on its host."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "Memory. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "128Mi"
                        default: {}
                      limits:
                        description: "The most that the node gets. Without it a node takes what its host has."
                        type: object
                        properties:
                          cpu:
                            description: "Processor time. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "Memory; a node keeps within it. A learner holds keys and small values, up to about a third of this. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "What the pods of this role carry besides spec.podTemplate. Where both say something by the same name, this counts."
                    type: object
                    properties:
                      nodeSelector:
                        description: "Labels that a host must have to run one of these nodes, besides those of spec.placement.nodeSelector. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 16
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      labels:
                        description: "Labels of every pod; in Swarm of every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of every pod."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      tolerations:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                            operator:
                              type: string
                              enum:
                              - Exists
                              - Equal
                            value:
                              type: string
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            tolerationSeconds:
                              type: integer
                              format: int64
                        description: "Taints of hosts that do not keep the pods away, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The priority class of the pods: which others give way when hosts are full. It must be the name of a priority class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      affinity:
                        type: object
                        properties:
                          nodeAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: object
                                required:
                                - nodeSelectorTerms
                                properties:
                                  nodeSelectorTerms:
                                    type: array
                                    maxItems: 64
                                    items:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - preference
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    preference:
                                      type: object
                                      properties:
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                        matchFields:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                                - Gt
                                                - Lt
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                          podAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                          podAntiAffinity:
                            type: object
                            properties:
                              requiredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                              preferredDuringSchedulingIgnoredDuringExecution:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  required:
                                  - weight
                                  - podAffinityTerm
                                  properties:
                                    weight:
                                      type: integer
                                      format: int64
                                    podAffinityTerm:
                                      type: object
                                      required:
                                      - topologyKey
                                      properties:
                                        labelSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        topologyKey:
                                          type: string
                                        namespaces:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        namespaceSelector:
                                          type: object
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              maxItems: 64
                                              items:
                                                type: object
                                                required:
                                                - key
                                                - operator
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                    enum:
                                                    - In
                                                    - NotIn
                                                    - Exists
                                                    - DoesNotExist
                                                  values:
                                                    type: array
                                                    maxItems: 64
                                                    items:
                                                      type: string
                                        matchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: string
                        description: "Which hosts and neighbours the pods want, as in a pod's spec.affinity, besides what spec.placement says."
                      securityContext:
                        type: object
                        properties:
                          runAsUser:
                            type: integer
                            format: int64
                          runAsGroup:
                            type: integer
                            format: int64
                          runAsNonRoot:
                            type: boolean
                          fsGroup:
                            type: integer
                            format: int64
                          fsGroupChangePolicy:
                            type: string
                            enum:
                            - OnRootMismatch
                            - Always
                          supplementalGroups:
                            type: array
                            maxItems: 64
                            items:
                              type: integer
                              format: int64
                          seccompProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          appArmorProfile:
                            type: object
                            required:
                            - type
                            properties:
                              type:
                                type: string
                                enum:
                                - RuntimeDefault
                                - Localhost
                                - Unconfined
                              localhostProfile:
                                type: string
                          seLinuxOptions:
                            type: object
                            properties:
                              user:
                                type: string
                              role:
                                type: string
                              type:
                                type: string
                              level:
                                type: string
                          sysctls:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - name
                              - value
                              properties:
                                name:
                                  type: string
                                value:
                                  type: string
                        description: "Users, groups and profiles of the pods, as in a pod's spec.securityContext. What it names takes the place of the operator's."
                      env:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                            valueFrom:
                              type: object
                              properties:
                                secretKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                configMapKeyRef:
                                  type: object
                                  required:
                                  - name
                                  - key
                                  properties:
                                    name:
                                      type: string
                                    key:
                                      type: string
                                    optional:
                                      type: boolean
                                fieldRef:
                                  type: object
                                  required:
                                  - fieldPath
                                  properties:
                                    apiVersion:
                                      type: string
                                    fieldPath:
                                      type: string
                                resourceFieldRef:
                                  type: object
                                  required:
                                  - resource
                                  properties:
                                    containerName:
                                      type: string
                                    resource:
                                      type: string
                                    divisor:
                                      x-kubernetes-int-or-string: true
                        description: "More variables of the node's container, as in a pod's containers. Those that begin with PAXOS_ are fields of this resource."
                      volumes:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            configMap:
                              type: object
                              required:
                              - name
                              properties:
                                name:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            secret:
                              type: object
                              required:
                              - secretName
                              properties:
                                secretName:
                                  type: string
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - key
                                    - path
                                    properties:
                                      key:
                                        type: string
                                      path:
                                        type: string
                                      mode:
                                        type: integer
                                        format: int64
                                optional:
                                  type: boolean
                                defaultMode:
                                  type: integer
                                  format: int64
                            emptyDir:
                              type: object
                              properties:
                                medium:
                                  type: string
                                sizeLimit:
                                  x-kubernetes-int-or-string: true
                            persistentVolumeClaim:
                              type: object
                              required:
                              - claimName
                              properties:
                                claimName:
                                  type: string
                                readOnly:
                                  type: boolean
                            hostPath:
                              type: object
                              required:
                              - path
                              properties:
                                path:
                                  type: string
                                type:
                                  type: string
                            nfs:
                              type: object
                              required:
                              - server
                              - path
                              properties:
                                server:
                                  type: string
                                path:
                                  type: string
                                readOnly:
                                  type: boolean
                            csi:
                              type: object
                              required:
                              - driver
                              properties:
                                driver:
                                  type: string
                                fsType:
                                  type: string
                                readOnly:
                                  type: boolean
                                volumeAttributes:
                                  type: object
                                  additionalProperties:
                                    type: string
                                nodePublishSecretRef:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                            downwardAPI:
                              type: object
                              properties:
                                items:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    required:
                                    - path
                                    properties:
                                      path:
                                        type: string
                                      fieldRef:
                                        type: object
                                        required:
                                        - fieldPath
                                        properties:
                                          apiVersion:
                                            type: string
                                          fieldPath:
                                            type: string
                                      resourceFieldRef:
                                        type: object
                                        required:
                                        - resource
                                        properties:
                                          containerName:
                                            type: string
                                          resource:
                                            type: string
                                          divisor:
                                            x-kubernetes-int-or-string: true
                                      mode:
                                        type: integer
                                        format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                            projected:
                              type: object
                              required:
                              - sources
                              properties:
                                sources:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: object
                                    properties:
                                      configMap:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      secret:
                                        type: object
                                        required:
                                        - name
                                        properties:
                                          name:
                                            type: string
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - key
                                              - path
                                              properties:
                                                key:
                                                  type: string
                                                path:
                                                  type: string
                                                mode:
                                                  type: integer
                                                  format: int64
                                          optional:
                                            type: boolean
                                      downwardAPI:
                                        type: object
                                        properties:
                                          items:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: object
                                              required:
                                              - path
                                              properties:
                                                path:
                                                  type: string
                                                fieldRef:
                                                  type: object
                                                  required:
                                                  - fieldPath
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                    fieldPath:
                                                      type: string
                                                resourceFieldRef:
                                                  type: object
                                                  required:
                                                  - resource
                                                  properties:
                                                    containerName:
                                                      type: string
                                                    resource:
                                                      type: string
                                                    divisor:
                                                      x-kubernetes-int-or-string: true
                                                mode:
                                                  type: integer
                                                  format: int64
                                      serviceAccountToken:
                                        type: object
                                        required:
                                        - path
                                        properties:
                                          path:
                                            type: string
                                          audience:
                                            type: string
                                          expirationSeconds:
                                            type: integer
                                            format: int64
                                defaultMode:
                                  type: integer
                                  format: int64
                        description: "More volumes of the pods, as in a pod's spec.volumes."
                      volumeMounts:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          - mountPath
                          properties:
                            name:
                              type: string
                            mountPath:
                              type: string
                            readOnly:
                              type: boolean
                            subPath:
                              type: string
                            subPathExpr:
                              type: string
                            mountPropagation:
                              type: string
                              enum:
                              - None
                              - HostToContainer
                              - Bidirectional
                        description: "Where the node's container has those volumes, as in a pod's containers."
                    default: {}
                default: {}
              tls:
                description: "Encryption on all ports, and certificates by which nodes prove who they are. For nodes from 0.4.0 on."
                type: object
                properties:
                  source:
                    description: "Where the nodes' certificates come from: Operator issues them, CertManager requests them from issuerRef, Secrets takes them from nodesSecret. With None all ports speak plaintext."
                    type: string
                    enum:
                    - None
                    - Operator
                    - CertManager
                    - Secrets
                    default: None
                  clients:
                    description: "Whether applications must use TLS. Optional also takes plaintext on the same port, while applications change."
                    type: string
                    enum:
                    - Required
                    - Optional
                    default: Required
                  issuerRef:
                    description: "The issuer of cert-manager. Only with the source CertManager."
                    type: object
                    required:
                    - name
                    properties:
                      name:
                        description: "The issuer's name. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      kind:
                        description: "The issuer's kind. It must be a kind such as Issuer or ClusterIssuer."
                        type: string
                        pattern: "^[A-Z][A-Za-z0-9]{0,62}$"
                        default: Issuer
                      group:
                        description: "The API group of that kind. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                        default: cert-manager.io
                  nodesSecret:
                    description: "A Secret with ca.crt, and with NODE.crt and NODE.key for each node, such as acceptor1.crt. Only with the source Secrets. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  serverSecret:
                    description: "A Secret with tls.crt and tls.key for the client and web ports, of a public CA for instance. With any source. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  serverNames:
                    description: "Further names and addresses under which applications reach the cluster, for the certificate of the client port. It must be a DNS name or an IP address in lower case and without a port, such as orders.example.com."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                      pattern: "^((\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?|[0-9a-f]*:[0-9a-f:.]+)$"
                      maxLength: 253
                  validityDays:
                    description: "How long a new certificate is valid. Where it is not given, 90 in Kubernetes and 365 in Swarm. In days."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 365
                default: {}
              auth:
                description: "Users and their rights. For nodes from 0.4.0 on."
                type: object
                properties:
                  enabled:
                    description: "Whether every call needs a user with the right to it. Needs spec.tls."
                    type: boolean
                    default: false
                  anonymousMemberList:
                    description: "Whether etcd's member list needs no login, for clients such as Patroni up to 4.1.0. Nodes from 0.5.0 on."
                    type: boolean
                  roles:
                    description: "Roles that are kept as they are listed here. Other roles are left alone."
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      description: "One of them."
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "The role's name. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: string
                          pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        permissions:
                          description: "All that the role may do."
                          type: array
                          maxItems: 64
                          items:
                            description: "One of them."
                            type: object
                            required:
                            - access
                            properties:
                              access:
                                description: "What may be done with the keys."
                                type: string
                                enum:
                                - Read
                                - Write
                                - ReadWrite
                              prefix:
                                description: "All keys that begin with this; every key if it is empty. Either this or key. It must be a text of one line."
                                type: string
                                pattern: "^.*$"
                                maxLength: 1024
                              key:
                                description: "A single key. Either this or prefix. It must be a text of one line, not empty."
                                type: string
                                pattern: "^.+$"
                                maxLength: 1024
                  users:
                    description: "Users that are kept as they are listed here; other users are left alone. In Kubernetes the Secret CLUSTER-user-NAME has all that an application needs to connect as the user."
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      description: "One of them."
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "The user's name. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: string
                          pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        roles:
                          description: "All roles of the user: listed ones, or root. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: array
                          maxItems: 32
                          items:
                            type: string
                            pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        passwordSecret:
                          description: "Where the user's password is; a change is applied. Without this and without certificate, a password is generated."
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              description: "The Secret's name. It must be a name of lower-case letters, digits, hyphens and dots."
                              type: string
                              pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                            key:
                              description: "The key in it. It must be a key of letters, digits, '-', '.' and '_'."
                              type: string
                              pattern: "^[-._A-Za-z0-9]{1,253}$"
                              default: password
                        certificate:
                          description: "Whether the user gets a client certificate, which needs no password."
                          type: boolean
                          default: false
                        ensure:
                          description: "Absent deletes the user and its Secret; removing the entry alone would leave both. Present where it is not given."
                          type: string
                          enum:
                          - Present
                          - Absent
                default: {}
              quotas:
                description: "Limits for prefixes, so that one application cannot fill the store. Quotas that were set by hand are left alone. For nodes from 0.5.0 on."
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - prefix
                items:
                  description: "One of them."
                  type: object
                  required:
                  - prefix
                  - size
                  properties:
                    prefix:
                      description: "The keys that begin with this. It must be a text of one line, not empty."
                      type: string
                      pattern: "^.+$"
                      maxLength: 256
                    size:
                      description: "What they may take. Each key counts with its value and 240 bytes. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                      minimum: 0
                      pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
              backup:
                description: "The archive, to which the learners upload backups and the log all the time. For nodes from 0.5.0 on."
                type: object
                required:
                - destination
                properties:
                  destination:
                    description: "Where the archive is. Several clusters may share one."
                    type: object
                    properties:
                      s3:
                        description: "A bucket of S3, or of a store that speaks its protocol. Either this or volume."
                        type: object
                        required:
                        - bucket
                        properties:
                          bucket:
                            description: "The bucket. It must be a bucket's name, without s3://."
                            type: string
                            pattern: "^[a-z0-9][-._a-z0-9]{1,62}$"
                          prefix:
                            description: "The beginning of all names in it. It must be letters, digits, '-', '.', '_', '/'."
                            type: string
                            pattern: "^[-._/A-Za-z0-9]{0,200}$"
                          endpoint:
                            description: "The server; Amazon S3 where it is not given. It must be a URL such as https://s3.example.com:9000."
                            type: string
                            pattern: "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$"
                          region:
                            description: "The region; us-east-1 where it is not given. It must be a region such as eu-west-1."
                            type: string
                            pattern: "^[-A-Za-z0-9]{0,64}$"
                          credentialsSecret:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's identity counts. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                          caSecret:
                            description: "A Secret with the server's private CA as PEM; in Kubernetes under the name ca.crt. For nodes from 0.6.0 on. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                          addressing:
                            description: "Where a request names the bucket: Virtual in the host's name. Path where only an endpoint is given. For nodes from 0.6.0 on."
                            type: string
                            enum:
                            - Path
                            - Virtual
                      volume:
                        description: "A claim that all learners can mount at once, in Kubernetes. Either this or s3."
                        type: object
                        required:
                        - claimName
                        properties:
                          claimName:
                            description: "The claim's name. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  keep:
                    description: "How far back a restore reaches; the two newest backups always stay. It must be whole days or hours, such as 14d or 36h."
                    type: string
                    pattern: "^[1-9][0-9]{0,3}[dh]$"
                    maxLength: 5
                    default: "14d"
                  intervalSeconds:
                    description: "How often the log is uploaded; so much is lost when every disk is. In seconds."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3600
                    default: 10
                  encryptionSecret:
                    description: "A Secret with the keys that encrypt the archive, one on each line; in Kubernetes under the name keys. Keep a copy elsewhere. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  verifySchedule:
                    description: "When a Job verifies the archive, in Kubernetes. It must be never, or a CronJob's schedule such as @daily or 0 3 * * 0 (minute 0-59, hour 0-23, day, month, weekday 0-6)."
                    type: string
                    pattern: "^(never|@(hourly|daily|weekly|monthly)|(([*]|[0-5]?[0-9](-[0-5]?[0-9])?)(/[1-9][0-9]*)?,)*([*]|[0-5]?[0-9](-[0-5]?[0-9])?)(/[1-9][0-9]*)? (([*]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/[1-9][0-9]*)?,)*([*]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/[1-9][0-9]*)? (([*]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/[1-9][0-9]*)?,)*([*]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/[1-9][0-9]*)? (([*]|(0?[1-9]|1[0-2]|[A-Za-z]{3})(-(0?[1-9]|1[0-2]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?,)*([*]|(0?[1-9]|1[0-2]|[A-Za-z]{3})(-(0?[1-9]|1[0-2]|[A-Za-z]{3}))?)(/[1-9][0-9]*)? (([*]|(0?[0-6]|[A-Za-z]{3})(-(0?[0-6]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?,)*(([*]|(0?[0-6]|[A-Za-z]{3})(-(0?[0-6]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?|7))$"
                    maxLength: 100
                    default: "@weekly"
              bootstrap:
                description: "Restores a new cluster from an archive. A store that has data ignores it. For nodes from 0.5.0 on."
                type: object
                required:
                - fromBackup
                properties:
                  fromBackup:
                    description: "The archive, and the state in it. The newest one unless at, revision or name is given."
                    type: object
                    required:
                    - destination
                    properties:
                      destination:
                        description: "Where the archive is."
                        type: object
                        properties:
                          s3:
                            description: "A bucket of S3, or of a store that speaks its protocol. Either this or volume."
                            type: object
                            required:
                            - bucket
                            properties:
                              bucket:
                                description: "The bucket. It must be a bucket's name, without s3://."
                                type: string
                                pattern: "^[a-z0-9][-._a-z0-9]{1,62}$"
                              prefix:
                                description: "The beginning of all names in it. It must be letters, digits, '-', '.', '_', '/'."
                                type: string
                                pattern: "^[-._/A-Za-z0-9]{0,200}$"
                              endpoint:
                                description: "The server; Amazon S3 where it is not given. It must be a URL such as https://s3.example.com:9000."
                                type: string
                                pattern: "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$"
                              region:
                                description: "The region; us-east-1 where it is not given. It must be a region such as eu-west-1."
                                type: string
                                pattern: "^[-A-Za-z0-9]{0,64}$"
                              credentialsSecret:
                                description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's identity counts. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                              caSecret:
                                description: "A Secret with the server's private CA as PEM; in Kubernetes under the name ca.crt. For nodes from 0.6.0 on. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                              addressing:
                                description: "Where a request names the bucket: Virtual in the host's name. Path where only an endpoint is given. For nodes from 0.6.0 on."
                                type: string
                                enum:
                                - Path
                                - Virtual
                          volume:
                            description: "A claim that all learners can mount at once, in Kubernetes. Either this or s3."
                            type: object
                            required:
                            - claimName
                            properties:
                              claimName:
                                description: "The claim's name. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      encryptionSecret:
                        description: "The Secret with its keys. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      allowEmpty:
                        description: "Whether the cluster starts with an empty store if the archive is empty and no state of it is named. So one manifest serves the first day and a disaster. For nodes from 0.6.0 on."
                        type: boolean
                      clusterId:
                        description: "Whose state, where the archive has several clusters. It must be 16 hexadecimal digits, in quotes."
                        type: string
                        pattern: "^([0-9a-f]{16})?$"
                      timeline:
                        description: "Which history of that cluster, where it has several. For nodes from 0.6.0 on. It must be 8 hexadecimal digits, in quotes."
                        type: string
                        pattern: "^[0-9a-f]{8}$"
                      at:
                        description: "The point in time to restore. It must be a date and a time with a zone, such as 2026-12-18T14:05:00Z."
                        type: string
                        pattern: "^20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9][Tt ][0-2][0-9]:[0-5][0-9](:[0-5][0-9]([.][0-9]{1,9})?)? ?([Zz]|UTC|[-+][01][0-9](:?[0-5][0-9])?( [A-Z]{3,5})?)$"
                        maxLength: 42
                      revision:
                        description: "The revision. It must be a whole number in quotes."
                        type: string
                        pattern: "^[1-9][0-9]{0,17}$"
                        maxLength: 18
                      name:
                        description: "A backup, as the column BACKUP of kubectl get paxosbackups has it. It must be a backup's name, such as 20261218-060000-90000."
                        type: string
                        pattern: "^[0-9]{8}-[0-9]{6}-[0-9]{1,20}$"
                        maxLength: 36
              consensus:
                description: "Timings and sizes of agreement: the node's own settings."
                type: object
                properties:
                  heartbeatMilliseconds:
                    description: "How often a leader shows that it lives; lower notices its end sooner and costs more messages. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 1000
                    default: 100
                  electionMinimumMilliseconds:
                    description: "The shortest silence of a leader before another campaigns; at least four heartbeats. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 40
                    maximum: 60000
                    default: 500
                  electionMaximumMilliseconds:
                    description: "The longest such silence; above the shortest, so that two proposers seldom campaign together. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 41
                    maximum: 120000
                    default: 1000
                  journalSegmentMebibytes:
                    description: "The size of one file of a disk's journal; one more of this size is kept in reserve. In MiB."
                    type: integer
                    format: int32
                    minimum: 4
                    maximum: 1024
                    default: 64
                  snapshotMebibytes:
                    description: "How much log may follow a learner's snapshot before the next. In MiB."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 4096
                    default: 64
                  quotaMebibytes:
                    description: "How large the store may grow before an alarm stops what makes it larger; 0 for no bound. It is limited to about a third of a learner's memory. In MiB."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1048576
                    default: 2048
                  quotaCompaction:
                    description: "Whether old revisions are given up, the oldest first, before the store reaches its quota; false keeps them, and the alarm stops the writes."
                    type: boolean
                    default: true
                  autoCompactionMode:
                    description: "Whether autoCompactionRetention is a time or a number of revisions."
                    type: string
                    enum:
                    - periodic
                    - revision
                    default: periodic
                  autoCompactionRetention:
                    description: "How much history is kept; older revisions are given up by themselves. When periodic a time or whole hours, else as many revisions; \"0\" keeps all up to the quota. A watch can go on from what is kept. It must be a time such as 1h30m or 45m, or a whole number in quotes."
                    type: string
                    pattern: "^([0-9]{1,9}|[0-9]{1,4}h([0-9]{1,5}m)?([0-9]{1,6}s)?|[0-9]{1,5}m([0-9]{1,6}s)?|[0-9]{1,6}s)$"
                    maxLength: 18
                    default: "1h"
                  trimCopies:
                    description: "How many learners must hold something in a durable snapshot before acceptors forget it; 2 where it is not given, and 1 where there is one learner."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 8
                  replaceAfterSeconds:
                    description: "How long an acceptor's disk must be silent before an empty one under its name takes its place; 0 for never, and 30 where it is not given. A disk that the operator makes for a lost one does not wait. In seconds."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 86400
                  watchProgressNotifyInterval:
                    description: "How often an idle watch that asks for progress notifications gets one; 10m where it is not given. 5s suits Kubernetes. It must be a time from 100ms to 24h in one unit, such as 500ms, 5s or 10m."
                    type: string
                    pattern: "^([1-9][0-9]{2,4}ms|[1-9][0-9]{0,3}s|[1-9][0-9]{0,2}m|([1-9]|1[0-9]|2[0-4])h)$"
                    maxLength: 7
                  maxTxnOps:
                    description: "The most comparisons, or operations of one branch, in a transaction; 128 where it is not given."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65536
                  maxRequestBytes:
                    description: "The largest request that writes; 1572864 where it is not given. In bytes."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 4000000
                default: {}
              gossip:
                description: "Timings of gossip, by which nodes find each other and notice the dead: the node's own settings."
                type: object
                properties:
                  probeIntervalMilliseconds:
                    description: "From one probe to the next; lower finds the dead sooner and costs more messages. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 50
                    maximum: 10000
                    default: 500
                  ackTimeoutMilliseconds:
                    description: "How long a probed node may take to respond before others are asked to try; below the probe interval. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 5000
                    default: 200
                  indirectProbes:
                    description: "How many other nodes are asked to try one that did not respond."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 16
                    default: 2
                  suspicionMultiplier:
                    description: "Scales how long a suspected node has to object, in probe intervals."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 20
                    default: 4
                default: {}
              logging:
                description: "What the nodes log: the node's own settings."
                type: object
                properties:
                  level:
                    description: "The lowest level that is logged."
                    type: string
                    enum:
                    - trace
                    - debug
                    - information
                    - warning
                    - error
                    - critical
                    default: information
                  format:
                    description: "How log lines are written."
                    type: string
                    enum:
                    - text
                    - json
                    default: text
                default: {}
              page:
                description: "What the nodes' page shows: the node's own settings."
                type: object
                properties:
                  showKeys:
                    description: "Whether the page shows keys and values to everybody who can open it, while there are no users. Nodes from 0.5.0 on."
                    type: boolean
                default: {}
              placement:
                description: "On which hosts the nodes run."
                type: object
                properties:
                  acceptorSpread:
                    description: "Whether two acceptors may be on one host: Preferred spreads them where it can, Required leaves them waiting otherwise."
                    type: string
                    enum:
                    - Preferred
                    - Required
                    default: Preferred
                  topologyKey:
                    description: "The label of Kubernetes nodes that tells one failure domain from another. It must be a label's key: an optional DNS prefix with a slash, and 1 to 63 letters, digits, '-', '_' and '.'."
                    type: string
                    pattern: "^([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$"
                    default: kubernetes.io/hostname
                  zoneSpread:
                    description: "Whether the nodes of each role are spread over zones (topology.kubernetes.io/zone), besides hosts: Preferred where it can be, Required leaves them waiting otherwise. Zones do not matter where it is not given."
                    type: string
                    enum:
                    - Preferred
                    - Required
                  nodeSelector:
                    description: "Labels that a host must have to run any of the nodes. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                    type: object
                    maxProperties: 16
                    additionalProperties:
                      type: string
                      pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                  acceptorNodes:
                    description: "The host of each acceptor, in their order; one for each. A disk stays on its host: in Kubernetes a changed entry moves the acceptor to a new disk. It must be a host's name of letters, digits, hyphens, dots and underscores."
                    type: array
                    maxItems: 9
                    items:
                      type: string
                      pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxLength: 253
                  learnerNodes:
                    description: "The hosts of the learners, one for each; in Swarm in their order. It must be a host's name of letters, digits, hyphens, dots and underscores."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                      pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxLength: 253
                default: {}
              publish:
                description: "Ports that Swarm opens on its hosts. Not used by Kubernetes, where clients.service says how applications come in."
                type: object
                properties:
                  webFrom:
                    description: "The port of the first node's page; the next ones follow, over proposers, acceptors, learners and clients in this order. No page is published where it is not given."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  clientFrom:
                    description: "The port of the first client node for applications; the next ones follow. None is published where it is not given."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  mode:
                    description: "Host opens a port on the host that runs the node; Ingress opens it on every host and passes connections on (routing mesh)."
                    type: string
                    enum:
                    - Host
                    - Ingress
                    default: Host
                  endpointMode:
                    description: "What a service's name leads to inside the stack: the container itself, or a virtual address, which Ingress needs."
                    type: string
                    enum:
                    - DnsRoundRobin
                    - VirtualIP
                    default: DnsRoundRobin
                default: {}
              swarm:
                description: "What only Swarm has."
                type: object
                properties:
                  encryptNetwork:
                    description: "Encrypts what the nodes send from host to host (IPsec). Needs its kernel modules on every host, and protocol 50 open between them; costs throughput. Use it wherever others share the network."
                    type: boolean
                    default: false
                  mtu:
                    description: "The largest packet that the hosts' network takes (MTU): set it where that is less than 1500, as in many clouds and VPNs. The engine takes off what the stack's own network adds. The engine's default, 1500, where it is not given. In bytes."
                    type: integer
                    format: int32
                    minimum: 576
                    maximum: 65535
                default: {}
              networkPolicy:
                description: "Who may connect to the nodes in Kubernetes. In Swarm the stack's own network keeps others out."
                type: object
                properties:
                  enabled:
                    description: "Whether only the nodes themselves, the operator and applications get to the ports that are theirs."
                    type: boolean
                    default: true
                default: {}
              network:
                description: "Which addresses the services have in Kubernetes."
                type: object
                properties:
                  ipFamilyPolicy:
                    description: "Whether the services have addresses of one family or of both, IPv4 and IPv6. The cluster's own family where it is not given."
                    type: string
                    enum:
                    - SingleStack
                    - PreferDualStack
                    - RequireDualStack
                  ipFamilies:
                    description: "The families of the services' addresses, the first one first. It cannot be changed later. The cluster's where it is not given. It must be IPv4 or IPv6."
                    type: array
                    maxItems: 2
                    items:
                      type: string
                      pattern: "^IPv[46]$"
                default: {}
              podUser:
                description: "Who says under which user and group the pods run: Image for 10001, Platform where each namespace has its own, as on OpenShift. What the operator finds where it is not given."
                type: string
                enum:
                - Image
                - Platform
              podTemplate:
                description: "What the pods and containers of all nodes carry besides the tools' own labels."
                type: object
                properties:
                  labels:
                    description: "Labels of every pod; in Swarm of every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                    type: object
                    maxProperties: 32
                    additionalProperties:
                      type: string
                      pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                  annotations:
                    description: "Annotations of every pod."
                    type: object
                    maxProperties: 32
                    additionalProperties:
                      type: string
                  tolerations:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                          enum:
                          - Exists
                          - Equal
                        value:
                          type: string
                        effect:
                          type: string
                          enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                        tolerationSeconds:
                          type: integer
                          format: int64
                    description: "Taints of hosts that do not keep the pods away, as in a pod's spec.tolerations."
                  priorityClassName:
                    description: "The priority class of the pods: which others give way when hosts are full. It must be the name of a priority class."
                    type: string
                    pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                  affinity:
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            required:
                            - nodeSelectorTerms
                            properties:
                              nodeSelectorTerms:
                                type: array
                                maxItems: 64
                                items:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                    matchFields:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - weight
                              - preference
                              properties:
                                weight:
                                  type: integer
                                  format: int64
                                preference:
                                  type: object
                                  properties:
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                    matchFields:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                      podAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - topologyKey
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                topologyKey:
                                  type: string
                                namespaces:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                matchLabelKeys:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - weight
                              - podAffinityTerm
                              properties:
                                weight:
                                  type: integer
                                  format: int64
                                podAffinityTerm:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                      podAntiAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - topologyKey
                              properties:
                                labelSelector:
                                  type: object
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                topologyKey:
                                  type: string
                                namespaces:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                                namespaceSelector:
                                  type: object
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required:
                                        - key
                                        - operator
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          values:
                                            type: array
                                            maxItems: 64
                                            items:
                                              type: string
                                matchLabelKeys:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  maxItems: 64
                                  items:
                                    type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required:
                              - weight
                              - podAffinityTerm
                              properties:
                                weight:
                                  type: integer
                                  format: int64
                                podAffinityTerm:
                                  type: object
                                  required:
                                  - topologyKey
                                  properties:
                                    labelSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    topologyKey:
                                      type: string
                                    namespaces:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    namespaceSelector:
                                      type: object
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          maxItems: 64
                                          items:
                                            type: object
                                            required:
                                            - key
                                            - operator
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                                enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              values:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: string
                    description: "Which hosts and neighbours the pods want, as in a pod's spec.affinity, besides what spec.placement says."
                  securityContext:
                    type: object
                    properties:
                      runAsUser:
                        type: integer
                        format: int64
                      runAsGroup:
                        type: integer
                        format: int64
                      runAsNonRoot:
                        type: boolean
                      fsGroup:
                        type: integer
                        format: int64
                      fsGroupChangePolicy:
                        type: string
                        enum:
                        - OnRootMismatch
                        - Always
                      supplementalGroups:
                        type: array
                        maxItems: 64
                        items:
                          type: integer
                          format: int64
                      seccompProfile:
                        type: object
                        required:
                        - type
                        properties:
                          type:
                            type: string
                            enum:
                            - RuntimeDefault
                            - Localhost
                            - Unconfined
                          localhostProfile:
                            type: string
                      appArmorProfile:
                        type: object
                        required:
                        - type
                        properties:
                          type:
                            type: string
                            enum:
                            - RuntimeDefault
                            - Localhost
                            - Unconfined
                          localhostProfile:
                            type: string
                      seLinuxOptions:
                        type: object
                        properties:
                          user:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          level:
                            type: string
                      sysctls:
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          required:
                          - name
                          - value
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                    description: "Users, groups and profiles of the pods, as in a pod's spec.securityContext. What it names takes the place of the operator's."
                  env:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                        valueFrom:
                          type: object
                          properties:
                            secretKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                key:
                                  type: string
                                optional:
                                  type: boolean
                            configMapKeyRef:
                              type: object
                              required:
                              - name
                              - key
                              properties:
                                name:
                                  type: string
                                key:
                                  type: string
                                optional:
                                  type: boolean
                            fieldRef:
                              type: object
                              required:
                              - fieldPath
                              properties:
                                apiVersion:
                                  type: string
                                fieldPath:
                                  type: string
                            resourceFieldRef:
                              type: object
                              required:
                              - resource
                              properties:
                                containerName:
                                  type: string
                                resource:
                                  type: string
                                divisor:
                                  x-kubernetes-int-or-string: true
                    description: "More variables of the node's container, as in a pod's containers. Those that begin with PAXOS_ are fields of this resource."
                  volumes:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          type: string
                        configMap:
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              type: string
                            items:
                              type: array
                              maxItems: 64
                              items:
                                type: object
                                required:
                                - key
                                - path
                                properties:
                                  key:
                                    type: string
                                  path:
                                    type: string
                                  mode:
                                    type: integer
                                    format: int64
                            optional:
                              type: boolean
                            defaultMode:
                              type: integer
                              format: int64
                        secret:
                          type: object
                          required:
                          - secretName
                          properties:
                            secretName:
                              type: string
                            items:
                              type: array
                              maxItems: 64
                              items:
                                type: object
                                required:
                                - key
                                - path
                                properties:
                                  key:
                                    type: string
                                  path:
                                    type: string
                                  mode:
                                    type: integer
                                    format: int64
                            optional:
                              type: boolean
                            defaultMode:
                              type: integer
                              format: int64
                        emptyDir:
                          type: object
                          properties:
                            medium:
                              type: string
                            sizeLimit:
                              x-kubernetes-int-or-string: true
                        persistentVolumeClaim:
                          type: object
                          required:
                          - claimName
                          properties:
                            claimName:
                              type: string
                            readOnly:
                              type: boolean
                        hostPath:
                          type: object
                          required:
                          - path
                          properties:
                            path:
                              type: string
                            type:
                              type: string
                        nfs:
                          type: object
                          required:
                          - server
                          - path
                          properties:
                            server:
                              type: string
                            path:
                              type: string
                            readOnly:
                              type: boolean
                        csi:
                          type: object
                          required:
                          - driver
                          properties:
                            driver:
                              type: string
                            fsType:
                              type: string
                            readOnly:
                              type: boolean
                            volumeAttributes:
                              type: object
                              additionalProperties:
                                type: string
                            nodePublishSecretRef:
                              type: object
                              properties:
                                name:
                                  type: string
                        downwardAPI:
                          type: object
                          properties:
                            items:
                              type: array
                              maxItems: 64
                              items:
                                type: object
                                required:
                                - path
                                properties:
                                  path:
                                    type: string
                                  fieldRef:
                                    type: object
                                    required:
                                    - fieldPath
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                  resourceFieldRef:
                                    type: object
                                    required:
                                    - resource
                                    properties:
                                      containerName:
                                        type: string
                                      resource:
                                        type: string
                                      divisor:
                                        x-kubernetes-int-or-string: true
                                  mode:
                                    type: integer
                                    format: int64
                            defaultMode:
                              type: integer
                              format: int64
                        projected:
                          type: object
                          required:
                          - sources
                          properties:
                            sources:
                              type: array
                              maxItems: 64
                              items:
                                type: object
                                properties:
                                  configMap:
                                    type: object
                                    required:
                                    - name
                                    properties:
                                      name:
                                        type: string
                                      items:
                                        type: array
                                        maxItems: 64
                                        items:
                                          type: object
                                          required:
                                          - key
                                          - path
                                          properties:
                                            key:
                                              type: string
                                            path:
                                              type: string
                                            mode:
                                              type: integer
                                              format: int64
                                      optional:
                                        type: boolean
                                  secret:
                                    type: object
                                    required:
                                    - name
                                    properties:
                                      name:
                                        type: string
                                      items:
                                        type: array
                                        maxItems: 64
                                        items:
                                          type: object
                                          required:
                                          - key
                                          - path
                                          properties:
                                            key:
                                              type: string
                                            path:
                                              type: string
                                            mode:
                                              type: integer
                                              format: int64
                                      optional:
                                        type: boolean
                                  downwardAPI:
                                    type: object
                                    properties:
                                      items:
                                        type: array
                                        maxItems: 64
                                        items:
                                          type: object
                                          required:
                                          - path
                                          properties:
                                            path:
                                              type: string
                                            fieldRef:
                                              type: object
                                              required:
                                              - fieldPath
                                              properties:
                                                apiVersion:
                                                  type: string
                                                fieldPath:
                                                  type: string
                                            resourceFieldRef:
                                              type: object
                                              required:
                                              - resource
                                              properties:
                                                containerName:
                                                  type: string
                                                resource:
                                                  type: string
                                                divisor:
                                                  x-kubernetes-int-or-string: true
                                            mode:
                                              type: integer
                                              format: int64
                                  serviceAccountToken:
                                    type: object
                                    required:
                                    - path
                                    properties:
                                      path:
                                        type: string
                                      audience:
                                        type: string
                                      expirationSeconds:
                                        type: integer
                                        format: int64
                            defaultMode:
                              type: integer
                              format: int64
                    description: "More volumes of the pods, as in a pod's spec.volumes."
                  volumeMounts:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required:
                      - name
                      - mountPath
                      properties:
                        name:
                          type: string
                        mountPath:
                          type: string
                        readOnly:
                          type: boolean
                        subPath:
                          type: string
                        subPathExpr:
                          type: string
                        mountPropagation:
                          type: string
                          enum:
                          - None
                          - HostToContainer
                          - Bidirectional
                    description: "Where the node's container has those volumes, as in a pod's containers."
                default: {}
              paused:
                description: "Whether the operator only watches and changes nothing. Swarm has nothing that would have to be paused."
                type: boolean
                default: false
            x-kubernetes-validations:
            - rule: "(has(self.layout) ? self.layout : 'Separate') == (has(oldSelf.layout) ? oldSelf.layout : 'Separate')"
              message: "spec.layout cannot be changed. Create a cluster of another name in the new layout, and restore a backup into it with spec.bootstrap.fromBackup or paxosctl snapshot restore. (rule layout-fixed)"
              messageExpression: "'spec.layout cannot be changed. Create a cluster of another name in the new layout, and restore a backup into it with spec.bootstrap.fromBackup or paxosctl snapshot restore. Given: %s before, now %s (rule layout-fixed).'.format([(has(oldSelf.layout) ? oldSelf.layout : 'Separate'), (has(self.layout) ? self.layout : 'Separate')])"
              fieldPath: ".layout"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || self.acceptors.replicas in [1, 3, 5]"
              message: "spec.acceptors.replicas must be 1, 3 or 5 where spec.layout is Combined. (rule layout-replicas)"
              messageExpression: "'spec.acceptors.replicas must be 1, 3 or 5 where spec.layout is Combined. Given: %s (rule layout-replicas).'.format([self.acceptors.replicas])"
              fieldPath: ".acceptors.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || !self.version.matches('^0+[.]0*[0-4][.]')"
              message: "spec.version must be 0.5.0 or later where spec.layout is Combined. (rule layout-version)"
              messageExpression: "'spec.version must be 0.5.0 or later where spec.layout is Combined. Given: %s (rule layout-version).'.format([self.version])"
              fieldPath: ".version"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.proposers.replicas == 2)"
              message: "spec.proposers.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.proposers.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.proposers.resources.requests.cpu == '100m' && self.proposers.resources.requests.memory == '128Mi' && !has(self.proposers.resources.limits.cpu) && !has(self.proposers.resources.limits.memory))"
              message: "spec.proposers.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.proposers.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.proposers.podTemplate.nodeSelector) || size(self.proposers.podTemplate.nodeSelector) == 0) && (!has(self.proposers.podTemplate.labels) || size(self.proposers.podTemplate.labels) == 0) && (!has(self.proposers.podTemplate.annotations) || size(self.proposers.podTemplate.annotations) == 0) && !has(self.proposers.podTemplate.tolerations) && !has(self.proposers.podTemplate.priorityClassName) && !has(self.proposers.podTemplate.affinity) && !has(self.proposers.podTemplate.securityContext) && !has(self.proposers.podTemplate.env) && !has(self.proposers.podTemplate.volumes) && !has(self.proposers.podTemplate.volumeMounts))"
              message: "spec.proposers.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.proposers.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.learners.replicas == 2)"
              message: "spec.learners.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.learners.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.learners.resources.requests.cpu == '100m' && self.learners.resources.requests.memory == '128Mi' && !has(self.learners.resources.limits.cpu) && !has(self.learners.resources.limits.memory))"
              message: "spec.learners.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.learners.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.learners.podTemplate.nodeSelector) || size(self.learners.podTemplate.nodeSelector) == 0) && (!has(self.learners.podTemplate.labels) || size(self.learners.podTemplate.labels) == 0) && (!has(self.learners.podTemplate.annotations) || size(self.learners.podTemplate.annotations) == 0) && !has(self.learners.podTemplate.tolerations) && !has(self.learners.podTemplate.priorityClassName) && !has(self.learners.podTemplate.affinity) && !has(self.learners.podTemplate.securityContext) && !has(self.learners.podTemplate.env) && !has(self.learners.podTemplate.volumes) && !has(self.learners.podTemplate.volumeMounts))"
              message: "spec.learners.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.learners.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.clients.replicas == 2)"
              message: "spec.clients.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.clients.replicas must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.clients.resources.requests.cpu == '100m' && self.clients.resources.requests.memory == '128Mi' && !has(self.clients.resources.limits.cpu) && !has(self.clients.resources.limits.memory))"
              message: "spec.clients.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.clients.resources must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.clients.podTemplate.nodeSelector) || size(self.clients.podTemplate.nodeSelector) == 0) && (!has(self.clients.podTemplate.labels) || size(self.clients.podTemplate.labels) == 0) && (!has(self.clients.podTemplate.annotations) || size(self.clients.podTemplate.annotations) == 0) && !has(self.clients.podTemplate.tolerations) && !has(self.clients.podTemplate.priorityClassName) && !has(self.clients.podTemplate.affinity) && !has(self.clients.podTemplate.securityContext) && !has(self.clients.podTemplate.env) && !has(self.clients.podTemplate.volumes) && !has(self.clients.podTemplate.volumeMounts))"
              message: "spec.clients.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.clients.podTemplate must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.learners.storage.size == '10Gi' && !has(self.learners.storage.storageClassName) && !has(self.learners.storage.maxSize) && self.learners.storage.reclaimPolicy == 'Retain')"
              message: "spec.learners.storage must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.storage. (rule layout-fields)"
              messageExpression: "'spec.learners.storage must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.storage. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.storage"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.placement.learnerNodes) || size(self.placement.learnerNodes) == 0))"
              message: "spec.placement.learnerNodes must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.placement.acceptorNodes. (rule layout-fields)"
              messageExpression: "'spec.placement.learnerNodes must be left out where spec.layout is Combined, because the acceptors have all roles. Use spec.placement.acceptorNodes. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".placement.learnerNodes"
            - rule: "self.acceptors.allowEven || self.acceptors.replicas % 2 == 1"
              message: "spec.acceptors.replicas must be odd: an even number survives no more failures than one fewer; spec.acceptors.allowEven: true takes it. (rule acceptors-odd)"
              messageExpression: "'spec.acceptors.replicas must be odd: an even number survives no more failures than one fewer; spec.acceptors.allowEven: true takes it. Given: %s (rule acceptors-odd).'.format([self.acceptors.replicas])"
              fieldPath: ".acceptors.replicas"
            - rule: "!has(self.consensus.trimCopies) || self.consensus.trimCopies <= ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.learners.replicas)"
              message: "spec.consensus.trimCopies must be at most the number of learners, or acceptors never trim and their disks fill. (rule trim-copies)"
              messageExpression: "'spec.consensus.trimCopies must be at most the number of learners, or acceptors never trim and their disks fill. Given: %s and %s (rule trim-copies).'.format([self.consensus.trimCopies, ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.learners.replicas)])"
              fieldPath: ".consensus.trimCopies"
            - rule: "self.consensus.electionMinimumMilliseconds >= 4 * self.consensus.heartbeatMilliseconds"
              message: "spec.consensus.electionMinimumMilliseconds must be at least four times spec.consensus.heartbeatMilliseconds. (rule election-heartbeats)"
              messageExpression: "'spec.consensus.electionMinimumMilliseconds must be at least four times spec.consensus.heartbeatMilliseconds. Given: %s and %s (rule election-heartbeats).'.format([self.consensus.electionMinimumMilliseconds, self.consensus.heartbeatMilliseconds])"
              fieldPath: ".consensus.electionMinimumMilliseconds"
            - rule: "!has(self.consensus.maxRequestBytes) || self.consensus.maxRequestBytes <= 1572864 || self.consensus.journalSegmentMebibytes >= 16"
              message: "spec.consensus.journalSegmentMebibytes must be at least 16 where spec.consensus.maxRequestBytes is above 1572864. (rule request-segment)"
              messageExpression: "'spec.consensus.journalSegmentMebibytes must be at least 16 where spec.consensus.maxRequestBytes is above 1572864. Given: %s and %s (rule request-segment).'.format([self.consensus.journalSegmentMebibytes, self.consensus.maxRequestBytes])"
              fieldPath: ".consensus.journalSegmentMebibytes"
            - rule: "self.consensus.electionMaximumMilliseconds > self.consensus.electionMinimumMilliseconds"
              message: "spec.consensus.electionMaximumMilliseconds must be above spec.consensus.electionMinimumMilliseconds. (rule election-range)"
              messageExpression: "'spec.consensus.electionMaximumMilliseconds must be above spec.consensus.electionMinimumMilliseconds. Given: %s and %s (rule election-range).'.format([self.consensus.electionMaximumMilliseconds, self.consensus.electionMinimumMilliseconds])"
              fieldPath: ".consensus.electionMaximumMilliseconds"
            - rule: "self.gossip.ackTimeoutMilliseconds < self.gossip.probeIntervalMilliseconds"
              message: "spec.gossip.ackTimeoutMilliseconds must be below spec.gossip.probeIntervalMilliseconds. (rule gossip-ack)"
              messageExpression: "'spec.gossip.ackTimeoutMilliseconds must be below spec.gossip.probeIntervalMilliseconds. Given: %s and %s (rule gossip-ack).'.format([self.gossip.ackTimeoutMilliseconds, self.gossip.probeIntervalMilliseconds])"
              fieldPath: ".gossip.ackTimeoutMilliseconds"
            - rule: "quantity(string(self.acceptors.storage.size)).asApproximateFloat() >= double(4 * 1048576 * self.consensus.journalSegmentMebibytes)"
              message: "spec.acceptors.storage.size must be at least four times spec.consensus.journalSegmentMebibytes: four files of the journal. (rule storage-size)"
              messageExpression: "'spec.acceptors.storage.size must be at least four times spec.consensus.journalSegmentMebibytes: four files of the journal. Given: %s and %s (rule storage-size).'.format([self.acceptors.storage.size, self.consensus.journalSegmentMebibytes])"
              fieldPath: ".acceptors.storage.size"
            - rule: "!has(self.acceptors.storage.maxSize) || quantity(string(self.acceptors.storage.maxSize)).compareTo(quantity(string(self.acceptors.storage.size))) >= 0"
              message: "spec.acceptors.storage.maxSize must be at least spec.acceptors.storage.size. (rule storage-max)"
              messageExpression: "'spec.acceptors.storage.maxSize must be at least spec.acceptors.storage.size. Given: %s and %s (rule storage-max).'.format([self.acceptors.storage.maxSize, self.acceptors.storage.size])"
              fieldPath: ".acceptors.storage.maxSize"
            - rule: "quantity(string(self.learners.storage.size)).asApproximateFloat() >= double(4 * 1048576 * self.consensus.journalSegmentMebibytes)"
              message: "spec.learners.storage.size must be at least four times spec.consensus.journalSegmentMebibytes: four files of the journal. (rule storage-size)"
              messageExpression: "'spec.learners.storage.size must be at least four times spec.consensus.journalSegmentMebibytes: four files of the journal. Given: %s and %s (rule storage-size).'.format([self.learners.storage.size, self.consensus.journalSegmentMebibytes])"
              fieldPath: ".learners.storage.size"
            - rule: "!has(self.learners.storage.maxSize) || quantity(string(self.learners.storage.maxSize)).compareTo(quantity(string(self.learners.storage.size))) >= 0"
              message: "spec.learners.storage.maxSize must be at least spec.learners.storage.size. (rule storage-max)"
              messageExpression: "'spec.learners.storage.maxSize must be at least spec.learners.storage.size. Given: %s and %s (rule storage-max).'.format([self.learners.storage.maxSize, self.learners.storage.size])"
              fieldPath: ".learners.storage.maxSize"
            - rule: "!has(self.acceptors.resources.limits.cpu) || quantity(string(self.acceptors.resources.limits.cpu)).compareTo(quantity(string(self.acceptors.resources.requests.cpu))) >= 0"
              message: "spec.acceptors.resources.limits.cpu must be at least spec.acceptors.resources.requests.cpu, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.acceptors.resources.limits.cpu must be at least spec.acceptors.resources.requests.cpu, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.acceptors.resources.limits.cpu, self.acceptors.resources.requests.cpu])"
              fieldPath: ".acceptors.resources.limits.cpu"
            - rule: "!has(self.acceptors.resources.limits.memory) || quantity(string(self.acceptors.resources.limits.memory)).compareTo(quantity(string(self.acceptors.resources.requests.memory))) >= 0"
              message: "spec.acceptors.resources.limits.memory must be at least spec.acceptors.resources.requests.memory, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.acceptors.resources.limits.memory must be at least spec.acceptors.resources.requests.memory, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.acceptors.resources.limits.memory, self.acceptors.resources.requests.memory])"
              fieldPath: ".acceptors.resources.limits.memory"
            - rule: "!has(self.proposers.resources.limits.cpu) || quantity(string(self.proposers.resources.limits.cpu)).compareTo(quantity(string(self.proposers.resources.requests.cpu))) >= 0"
              message: "spec.proposers.resources.limits.cpu must be at least spec.proposers.resources.requests.cpu, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.proposers.resources.limits.cpu must be at least spec.proposers.resources.requests.cpu, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.proposers.resources.limits.cpu, self.proposers.resources.requests.cpu])"
              fieldPath: ".proposers.resources.limits.cpu"
            - rule: "!has(self.proposers.resources.limits.memory) || quantity(string(self.proposers.resources.limits.memory)).compareTo(quantity(string(self.proposers.resources.requests.memory))) >= 0"
              message: "spec.proposers.resources.limits.memory must be at least spec.proposers.resources.requests.memory, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.proposers.resources.limits.memory must be at least spec.proposers.resources.requests.memory, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.proposers.resources.limits.memory, self.proposers.resources.requests.memory])"
              fieldPath: ".proposers.resources.limits.memory"
            - rule: "!has(self.learners.resources.limits.cpu) || quantity(string(self.learners.resources.limits.cpu)).compareTo(quantity(string(self.learners.resources.requests.cpu))) >= 0"
              message: "spec.learners.resources.limits.cpu must be at least spec.learners.resources.requests.cpu, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.learners.resources.limits.cpu must be at least spec.learners.resources.requests.cpu, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.learners.resources.limits.cpu, self.learners.resources.requests.cpu])"
              fieldPath: ".learners.resources.limits.cpu"
            - rule: "!has(self.learners.resources.limits.memory) || quantity(string(self.learners.resources.limits.memory)).compareTo(quantity(string(self.learners.resources.requests.memory))) >= 0"
              message: "spec.learners.resources.limits.memory must be at least spec.learners.resources.requests.memory, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.learners.resources.limits.memory must be at least spec.learners.resources.requests.memory, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.learners.resources.limits.memory, self.learners.resources.requests.memory])"
              fieldPath: ".learners.resources.limits.memory"
            - rule: "!has(self.clients.resources.limits.cpu) || quantity(string(self.clients.resources.limits.cpu)).compareTo(quantity(string(self.clients.resources.requests.cpu))) >= 0"
              message: "spec.clients.resources.limits.cpu must be at least spec.clients.resources.requests.cpu, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.clients.resources.limits.cpu must be at least spec.clients.resources.requests.cpu, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.clients.resources.limits.cpu, self.clients.resources.requests.cpu])"
              fieldPath: ".clients.resources.limits.cpu"
            - rule: "!has(self.clients.resources.limits.memory) || quantity(string(self.clients.resources.limits.memory)).compareTo(quantity(string(self.clients.resources.requests.memory))) >= 0"
              message: "spec.clients.resources.limits.memory must be at least spec.clients.resources.requests.memory, which is reserved. (rule requests-limits)"
              messageExpression: "'spec.clients.resources.limits.memory must be at least spec.clients.resources.requests.memory, which is reserved. Given: %s and %s (rule requests-limits).'.format([self.clients.resources.limits.memory, self.clients.resources.requests.memory])"
              fieldPath: ".clients.resources.limits.memory"
            - rule: "!has(self.publish.webFrom) || !has(self.publish.clientFrom) || self.publish.webFrom >= self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas) || self.publish.clientFrom >= self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + self.learners.replicas + self.clients.replicas))"
              message: "spec.publish.clientFrom must leave alone the ports that are counted up from spec.publish.webFrom. (rule ports-collide)"
              messageExpression: "'spec.publish.clientFrom must leave alone the ports that are counted up from spec.publish.webFrom. Given: %s and %s (rule ports-collide).'.format([self.publish.webFrom, self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "!has(self.publish.webFrom) || self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + self.learners.replicas + self.clients.replicas)) <= 65536"
              message: "spec.publish.webFrom must be low enough that no port is above 65535. (rule ports-end)"
              messageExpression: "'spec.publish.webFrom must be low enough that no port is above 65535. Given: %s (rule ports-end).'.format([self.publish.webFrom])"
              fieldPath: ".publish.webFrom"
            - rule: "!has(self.publish.webFrom) || [2377, 7946].all(port, port < self.publish.webFrom || port >= self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + self.learners.replicas + self.clients.replicas)))"
              message: "spec.publish.webFrom must not lead over the ports 2377 and 7946, which Swarm itself listens on. (rule ports-reserved)"
              messageExpression: "'spec.publish.webFrom must not lead over the ports 2377 and 7946, which Swarm itself listens on. Given: %s (rule ports-reserved).'.format([self.publish.webFrom])"
              fieldPath: ".publish.webFrom"
            - rule: "!has(self.publish.clientFrom) || self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas) <= 65536"
              message: "spec.publish.clientFrom must be low enough that no port is above 65535. (rule ports-end)"
              messageExpression: "'spec.publish.clientFrom must be low enough that no port is above 65535. Given: %s (rule ports-end).'.format([self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "!has(self.publish.clientFrom) || [2377, 7946].all(port, port < self.publish.clientFrom || port >= self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas))"
              message: "spec.publish.clientFrom must not lead over the ports 2377 and 7946, which Swarm itself listens on. (rule ports-reserved)"
              messageExpression: "'spec.publish.clientFrom must not lead over the ports 2377 and 7946, which Swarm itself listens on. Given: %s (rule ports-reserved).'.format([self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "self.publish.mode != 'Ingress' || self.publish.endpointMode == 'VirtualIP'"
              message: "spec.publish.endpointMode must be VirtualIP where spec.publish.mode is Ingress. (rule ingress-endpoint)"
              messageExpression: "'spec.publish.endpointMode must be VirtualIP where spec.publish.mode is Ingress. Given: %s (rule ingress-endpoint).'.format([self.publish.endpointMode])"
              fieldPath: ".publish.endpointMode"
            - rule: "!has(self.placement.acceptorNodes) || size(self.placement.acceptorNodes) == 0 || size(self.placement.acceptorNodes) == self.acceptors.replicas"
              message: "spec.placement.acceptorNodes must name one host for each node (spec.acceptors.replicas), or none. (rule hosts-count)"
              messageExpression: "'spec.placement.acceptorNodes must name one host for each node (spec.acceptors.replicas), or none. Given: %s and %s (rule hosts-count).'.format([size(self.placement.acceptorNodes), self.acceptors.replicas])"
              fieldPath: ".placement.acceptorNodes"
            - rule: "!has(self.placement.learnerNodes) || size(self.placement.learnerNodes) == 0 || size(self.placement.learnerNodes) == self.learners.replicas"
              message: "spec.placement.learnerNodes must name one host for each node (spec.learners.replicas), or none. (rule hosts-count)"
              messageExpression: "'spec.placement.learnerNodes must name one host for each node (spec.learners.replicas), or none. Given: %s and %s (rule hosts-count).'.format([size(self.placement.learnerNodes), self.learners.replicas])"
              fieldPath: ".placement.learnerNodes"
            - rule: "self.placement.acceptorSpread != 'Required' || !has(self.placement.acceptorNodes) || self.placement.acceptorNodes.all(host, self.placement.acceptorNodes.exists_one(other, other == host))"
              message: "spec.placement.acceptorNodes must name a host once where spec.placement.acceptorSpread is Required. (rule acceptor-hosts)"
              messageExpression: "'spec.placement.acceptorNodes must name a host once where spec.placement.acceptorSpread is Required. Given: %s (rule acceptor-hosts).'.format([self.placement.acceptorNodes.join(', ')])"
              fieldPath: ".placement.acceptorNodes"
            - rule: "self.clients.service.type == 'LoadBalancer' || !has(self.clients.service.loadBalancerClass)"
              message: "spec.clients.service.loadBalancerClass must be left out unless spec.clients.service.type is LoadBalancer. (rule service-type)"
              messageExpression: "'spec.clients.service.loadBalancerClass must be left out unless spec.clients.service.type is LoadBalancer. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.loadBalancerClass"
            - rule: "self.clients.service.type == 'LoadBalancer' || !has(self.clients.service.loadBalancerSourceRanges)"
              message: "spec.clients.service.loadBalancerSourceRanges must be left out unless spec.clients.service.type is LoadBalancer. (rule service-type)"
              messageExpression: "'spec.clients.service.loadBalancerSourceRanges must be left out unless spec.clients.service.type is LoadBalancer. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.loadBalancerSourceRanges"
            - rule: "self.clients.service.type != 'ClusterIP' || !has(self.clients.service.externalTrafficPolicy)"
              message: "spec.clients.service.externalTrafficPolicy must be left out unless spec.clients.service.type is LoadBalancer or NodePort. (rule service-type)"
              messageExpression: "'spec.clients.service.externalTrafficPolicy must be left out unless spec.clients.service.type is LoadBalancer or NodePort. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.externalTrafficPolicy"
            - rule: "!has(self.network.ipFamilies) || size(self.network.ipFamilies) < 2 || (self.network.ipFamilies[0] != self.network.ipFamilies[1] && has(self.network.ipFamilyPolicy) && self.network.ipFamilyPolicy != 'SingleStack')"
              message: "spec.network.ipFamilies must have two different families only where spec.network.ipFamilyPolicy is PreferDualStack or RequireDualStack. (rule ip-families)"
              messageExpression: "'spec.network.ipFamilies must have two different families only where spec.network.ipFamilyPolicy is PreferDualStack or RequireDualStack. Given: %s (rule ip-families).'.format([self.network.ipFamilies.join(', ')])"
              fieldPath: ".network.ipFamilies"
            - rule: "self.consensus.autoCompactionRetention.matches('^[0-9]+$') ? self.consensus.autoCompactionMode == 'revision' || int(self.consensus.autoCompactionRetention) <= 87600 : self.consensus.autoCompactionMode == 'periodic'"
              message: "spec.consensus.autoCompactionRetention must be a number of revisions where spec.consensus.autoCompactionMode is revision, and a time or at most 87600 hours where it is periodic. (rule retention-mode)"
              messageExpression: "'spec.consensus.autoCompactionRetention must be a number of revisions where spec.consensus.autoCompactionMode is revision, and a time or at most 87600 hours where it is periodic. Given: %s and %s (rule retention-mode).'.format([self.consensus.autoCompactionRetention, self.consensus.autoCompactionMode])"
              fieldPath: ".consensus.autoCompactionRetention"
            - rule: "self.tls.source == 'None' || !self.version.matches('^0+[.]0*[0-3][.]')"
              message: "spec.tls.source must be None unless spec.version is 0.4.0 or later: older nodes have no TLS. (rule tls-version)"
              messageExpression: "'spec.tls.source must be None unless spec.version is 0.4.0 or later: older nodes have no TLS. Given: %s and %s (rule tls-version).'.format([self.tls.source, self.version])"
              fieldPath: ".tls.source"
            - rule: "has(self.tls.issuerRef) == (self.tls.source == 'CertManager')"
              message: "spec.tls.issuerRef must be given where spec.tls.source is CertManager, and only there. (rule tls-source)"
              messageExpression: "'spec.tls.issuerRef must be given where spec.tls.source is CertManager, and only there. Given: %s (rule tls-source).'.format([self.tls.source])"
              fieldPath: ".tls.issuerRef"
            - rule: "has(self.tls.nodesSecret) == (self.tls.source == 'Secrets')"
              message: "spec.tls.nodesSecret must be given where spec.tls.source is Secrets, and only there. (rule tls-source)"
              messageExpression: "'spec.tls.nodesSecret must be given where spec.tls.source is Secrets, and only there. Given: %s (rule tls-source).'.format([self.tls.source])"
              fieldPath: ".tls.nodesSecret"
            - rule: "!self.auth.enabled || self.tls.source != 'None'"
              message: "spec.auth.enabled needs a spec.tls.source such as Operator: without TLS anybody can read passwords and pose as a node. (rule auth-tls)"
              messageExpression: "'spec.auth.enabled needs a spec.tls.source such as Operator: without TLS anybody can read passwords and pose as a node. Given: %s (rule auth-tls).'.format([self.tls.source])"
              fieldPath: ".auth.enabled"
            - rule: "!has(self.backup) || has(self.backup.destination.s3) != has(self.backup.destination.volume)"
              message: "spec.backup.destination must have either s3 or volume. (rule backup-destination)"
              messageExpression: "'spec.backup.destination must have either s3 or volume. Given: %s (rule backup-destination).'.format([(has(self.backup.destination.s3) ? 'both' : 'neither')])"
              fieldPath: ".backup.destination"
            - rule: "!has(self.bootstrap) || has(self.bootstrap.fromBackup.destination.s3) != has(self.bootstrap.fromBackup.destination.volume)"
              message: "spec.bootstrap.fromBackup.destination must have either s3 or volume. (rule backup-destination)"
              messageExpression: "'spec.bootstrap.fromBackup.destination must have either s3 or volume. Given: %s (rule backup-destination).'.format([(has(self.bootstrap.fromBackup.destination.s3) ? 'both' : 'neither')])"
              fieldPath: ".bootstrap.fromBackup.destination"
            - rule: "!has(self.bootstrap) || ((has(self.bootstrap.fromBackup.at) ? 1 : 0) + (has(self.bootstrap.fromBackup.revision) ? 1 : 0) + (has(self.bootstrap.fromBackup.name) ? 1 : 0)) <= 1"
              message: "spec.bootstrap.fromBackup must have at most one of at, revision and name. (rule bootstrap-state)"
              messageExpression: "'spec.bootstrap.fromBackup must have at most one of at, revision and name. Given: %s (rule bootstrap-state).'.format([((has(self.bootstrap.fromBackup.at) ? 1 : 0) + (has(self.bootstrap.fromBackup.revision) ? 1 : 0) + (has(self.bootstrap.fromBackup.name) ? 1 : 0))])"
              fieldPath: ".bootstrap.fromBackup"
            - rule: "!(has(self.backup) || has(self.bootstrap)) || !self.version.matches('^0+[.]0*[0-4][.]')"
              message: "spec.version must be 0.5.0 or later with spec.backup or spec.bootstrap: older nodes have no archive. (rule backup-version)"
              messageExpression: "'spec.version must be 0.5.0 or later with spec.backup or spec.bootstrap: older nodes have no archive. Given: %s (rule backup-version).'.format([self.version])"
              fieldPath: ".version"
            - rule: "!self.version.matches('^0+[.]0*[0-5][.]') || !((has(self.backup) && (has(self.backup.destination.s3) && (has(self.backup.destination.s3.caSecret) || has(self.backup.destination.s3.addressing)))) || (has(self.bootstrap) && ((has(self.bootstrap.fromBackup.destination.s3) && (has(self.bootstrap.fromBackup.destination.s3.caSecret) || has(self.bootstrap.fromBackup.destination.s3.addressing))) || has(self.bootstrap.fromBackup.timeline) || (has(self.bootstrap.fromBackup.allowEmpty) && self.bootstrap.fromBackup.allowEmpty))))"
              message: "spec.version must be 0.6.0 or later with caSecret, addressing, allowEmpty or timeline: older nodes lack them. (rule backup-fields-version)"
              messageExpression: "'spec.version must be 0.6.0 or later with caSecret, addressing, allowEmpty or timeline: older nodes lack them. Given: %s (rule backup-fields-version).'.format([self.version])"
              fieldPath: ".version"
            - rule: "!has(self.learners.serviceAccount) || !has(self.learners.serviceAccount.name) || !has(self.learners.serviceAccount.annotations) || size(self.learners.serviceAccount.annotations) == 0"
              message: "spec.learners.serviceAccount.name must not be given with annotations: annotate an account of your own yourself. (rule service-account)"
              messageExpression: "'spec.learners.serviceAccount.name must not be given with annotations: annotate an account of your own yourself. Given: %s (rule service-account).'.format([self.learners.serviceAccount.name])"
              fieldPath: ".learners.serviceAccount.name"
            - rule: "!has(self.quotas) || size(self.quotas) == 0 || !self.version.matches('^0+[.]0*[0-4][.]')"
              message: "spec.version must be 0.5.0 or later with spec.quotas: older nodes have no quotas of prefixes. (rule quota-version)"
              messageExpression: "'spec.version must be 0.5.0 or later with spec.quotas: older nodes have no quotas of prefixes. Given: %s (rule quota-version).'.format([self.version])"
              fieldPath: ".version"
            - rule: "!has(self.podTemplate.labels) || self.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.podTemplate.labels.map(key, key)])"
              fieldPath: ".podTemplate.labels"
            - rule: "!has(self.podTemplate.annotations) || self.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.podTemplate.annotations.map(key, key)])"
              fieldPath: ".podTemplate.annotations"
            - rule: "!has(self.proposers.podTemplate.labels) || self.proposers.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.proposers.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.proposers.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.proposers.podTemplate.labels.map(key, key)])"
              fieldPath: ".proposers.podTemplate.labels"
            - rule: "!has(self.proposers.podTemplate.annotations) || self.proposers.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.proposers.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.proposers.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.proposers.podTemplate.annotations.map(key, key)])"
              fieldPath: ".proposers.podTemplate.annotations"
            - rule: "!has(self.acceptors.podTemplate.labels) || self.acceptors.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.acceptors.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.acceptors.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.acceptors.podTemplate.labels.map(key, key)])"
              fieldPath: ".acceptors.podTemplate.labels"
            - rule: "!has(self.acceptors.podTemplate.annotations) || self.acceptors.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.acceptors.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.acceptors.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.acceptors.podTemplate.annotations.map(key, key)])"
              fieldPath: ".acceptors.podTemplate.annotations"
            - rule: "!has(self.learners.podTemplate.labels) || self.learners.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.learners.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.learners.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.learners.podTemplate.labels.map(key, key)])"
              fieldPath: ".learners.podTemplate.labels"
            - rule: "!has(self.learners.podTemplate.annotations) || self.learners.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.learners.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.learners.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.learners.podTemplate.annotations.map(key, key)])"
              fieldPath: ".learners.podTemplate.annotations"
            - rule: "!has(self.clients.podTemplate.labels) || self.clients.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.clients.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.clients.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.clients.podTemplate.labels.map(key, key)])"
              fieldPath: ".clients.podTemplate.labels"
            - rule: "!has(self.clients.podTemplate.annotations) || self.clients.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.clients.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.clients.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.clients.podTemplate.annotations.map(key, key)])"
              fieldPath: ".clients.podTemplate.annotations"
          status:
            description: "What the operator sees. Nobody else writes it."
            type: object
            properties:
              observedGeneration:
                description: "The generation of the spec that the operator has seen; -1 before it has seen any."
                type: integer
                format: int64
              keptBy:
                description: "Which operator keeps this cluster. Another one that sees the resource leaves the cluster alone."
                type: string
              phase:
                description: "The state in one word, for people; programs read conditions."
                type: string
              clusterId:
                description: "The id that the acceptors gave the cluster when they formed it: 16 hexadecimal digits. Written once."
                type: string
              timeline:
                description: "The timeline that the cluster writes in its archive: 8 hexadecimal digits. For nodes from 0.6.0 on."
                type: string
              backup:
                description: "What can be restored from the archive. Absent without spec.backup."
                type: object
                properties:
                  restorableFrom:
                    description: "The earliest point in time of the newest window without a gap that can be restored. For nodes from 0.6.0 on."
                    type: string
                    format: date-time
                  restorableTo:
                    description: "The latest point in time of that window. It follows the archive within a minute or two. For nodes from 0.6.0 on."
                    type: string
                    format: date-time
                  lastBackup:
                    description: "The time of the newest base backup."
                    type: string
                    format: date-time
                  lastVerification:
                    description: "When the archive was last verified. The condition BackupVerified has the result."
                    type: string
                    format: date-time
                  suspendedSince:
                    description: "Since when the learners run without the archive, because its volume kept them from starting."
                    type: string
                    format: date-time
              restore:
                description: "What this cluster was restored from, or that spec.bootstrap was ignored. Absent if it never had spec.bootstrap."
                type: object
                properties:
                  phase:
                    description: "Final are Restored; Empty, where allowEmpty found an empty archive; and Ignored, where the store had data already."
                    type: string
                    enum:
                    - Pending
                    - Restoring
                    - Restored
                    - Empty
                    - Ignored
                    default: Pending
                  source:
                    description: "The archive, and after a # the recovery target, as spec.bootstrap gave them."
                    type: string
                    default: ""
                  clusterId:
                    description: "The id of the cluster whose data was restored. For nodes from 0.6.0 on."
                    type: string
                  revision:
                    description: "The last revision of that cluster that was restored. For nodes from 0.6.0 on."
                    type: integer
                    format: int64
                  finishedAt:
                    description: "When the operator saw the final phase."
                    type: string
                    format: date-time
              initialized:
                description: "Whether the acceptors have formed the cluster. From then on an empty disk only joins it, and never forms another."
                type: boolean
              epoch:
                description: "The epoch of the acceptors' configuration."
                type: integer
                format: int64
              leader:
                description: "The leading proposer. Absent while none is known."
                type: object
                properties:
                  name:
                    description: "The node's name."
                    type: string
                    default: ""
                  ballot:
                    description: "The ballot that it leads at: epoch, round and owner."
                    type: string
                    default: ""
              version:
                description: "The version that runs and the one that is wanted."
                type: object
                properties:
                  current:
                    description: "The version that every node has; absent while they differ."
                    type: string
                  target:
                    description: "The version that the spec wants."
                    type: string
                    default: ""
              acceptors:
                description: "The acceptors."
                type: object
                properties:
                  voting:
                    description: "How many vote: their pod runs and their disk is of this cluster."
                    type: integer
                    format: int32
                    default: 0
                  claimed:
                    description: "The largest size that is claimed for a disk of theirs: spec.acceptors.storage.size can be taken back to it."
                    type: string
                    maxLength: 32
                  faultTolerance:
                    description: "How many hosts may fail before those that vote are no majority."
                    type: integer
                    format: int32
                    default: 0
                  change:
                    description: "The change of the acceptors that is under way or waits; absent when there is none."
                    type: object
                    properties:
                      phase:
                        description: "Preparing until the leader is asked; then Proposed, Decided, Switched, Started and Complete."
                        type: string
                        default: ""
                      target:
                        description: "The acceptors afterwards."
                        type: array
                        maxItems: 64
                        items:
                          type: string
                      waiting:
                        description: "What it waits for; absent when nothing hinders it."
                        type: string
                  retiredClaims:
                    description: "Claims of former acceptors, which the cluster does not need and a person may delete; the first 32."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                  desired:
                    description: "How many are wanted."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "How many pods are there."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "How many do their role's work, by their pod's probe and their own word."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "How many have the wanted template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and wanted, such as 3/3."
                    type: string
                    default: ""
              proposers:
                description: "The proposers."
                type: object
                properties:
                  desired:
                    description: "How many are wanted."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "How many pods are there."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "How many do their role's work, by their pod's probe and their own word."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "How many have the wanted template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and wanted, such as 3/3."
                    type: string
                    default: ""
              learners:
                description: "The learners; the scale subresource reads them."
                type: object
                properties:
                  lagMax:
                    description: "How many slots the last of the ready ones is behind; absent while unknown."
                    type: integer
                    format: int64
                  claimed:
                    description: "The largest size that is claimed for a disk of theirs: spec.learners.storage.size can be taken back to it."
                    type: string
                    maxLength: 32
                  retiredClaims:
                    description: "Claims of former learners, which the cluster does not need and a person may delete; the first 32."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                  selector:
                    description: "The labels of their pods, for the scale subresource."
                    type: string
                    default: ""
                  desired:
                    description: "How many are wanted."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "How many pods are there."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "How many do their role's work, by their pod's probe and their own word."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "How many have the wanted template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and wanted, such as 3/3."
                    type: string
                    default: ""
              clients:
                description: "The client nodes."
                type: object
                properties:
                  desired:
                    description: "How many are wanted."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "How many pods are there."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "How many do their role's work, by their pod's probe and their own word."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "How many have the wanted template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and wanted, such as 3/3."
                    type: string
                    default: ""
              members:
                description: "Every node that is wanted or there, by its name."
                type: array
                maxItems: 150
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - id
                items:
                  description: "One of them."
                  type: object
                  required:
                  - id
                  properties:
                    id:
                      description: "The node's name, such as acceptor1."
                      type: string
                    role:
                      description: "The node's role. In the layout Combined it is acceptor, and the node has the other roles too."
                      type: string
                      default: ""
                    pod:
                      description: "The pod's name."
                      type: string
                      default: ""
                    node:
                      description: "The Kubernetes node that the pod is on; absent before it has one."
                      type: string
                    claim:
                      description: "The claim of its disk; absent where it has none."
                      type: string
                    claimUid:
                      description: "The uid of the claim. Another one under the same name is another disk."
                      type: string
                    diskId:
                      description: "The identity that the node has on its disk; absent where it has none or is not heard."
                      type: string
                    state:
                      description: "What the node says of itself, such as Ready or CatchingUp; what its pod says where it is not heard."
                      type: string
                      default: ""
                    reason:
                      description: "What it waits for; absent when nothing hinders it."
                      type: string
                    ready:
                      description: "Whether it does its role's work."
                      type: boolean
                      default: false
                    updated:
                      description: "Whether its pod has the wanted template."
                      type: boolean
                      default: false
                    version:
                      description: "The program's version; absent while it is not heard."
                      type: string
                    lag:
                      description: "How many chosen slots it has not applied yet; only learners."
                      type: integer
                      format: int64
                    silentSince:
                      description: "Since when an acceptor's host seems lost; spec.acceptors.onDataLoss.nodeLossDelay counts from then."
                      type: string
                      format: date-time
                    unreadySince:
                      description: "Since when it is not ready or does not respond to the operator, although its pod is ready."
                      type: string
                      format: date-time
              rollout:
                description: "How many nodes have the wanted template, and why others are replaced. Absent when all have it."
                type: object
                properties:
                  updated:
                    description: "How many nodes have the wanted template."
                    type: integer
                    format: int32
                    default: 0
                  total:
                    description: "How many nodes there are."
                    type: integer
                    format: int32
                    default: 0
                  reasons:
                    description: "Why the others are to be replaced."
                    type: array
                    maxItems: 8
                    items:
                      type: string
                  waiting:
                    description: "What it waits for; absent when nothing hinders it."
                    type: string
              service:
                description: "The nodes' health summary: whether the cluster serves, and what hinders it. Absent while no node responds."
                type: string
              endpoints:
                description: "Where applications reach the cluster."
                type: object
                properties:
                  client:
                    description: "Host and port for applications in Kubernetes."
                    type: string
                    default: ""
              conditions:
                description: "Ready, QuorumAvailable and Degraded always; CertificatesValid with TLS; BackupHealthy and BackupVerified with an archive; BackupNotRestored, BootstrapIgnored, Reconciling, Stalled, Paused and Advice only while true."
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  description: "One of them."
                  type: object
                  required:
                  - type
                  - status
                  properties:
                    type:
                      description: "What it is about."
                      type: string
                    status:
                      description: "Whether it is so."
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    reason:
                      description: "Why, in one word for programs."
                      type: string
                      default: ""
                    message:
                      description: "Why, for people, with the next step where one is needed."
                      type: string
                      default: ""
                    observedGeneration:
                      description: "The generation of the spec that it was found for."
                      type: integer
                      format: int64
                    lastTransitionTime:
                      description: "When its status changed last."
                      type: string
                      format: date-time
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: "size(self.metadata.name) <= 40"
          message: "metadata.name must have at most 40 characters: names of pods and services begin with it. (rule name-length)"
          messageExpression: "'metadata.name must have at most 40 characters: names of pods and services begin with it. Given: %s (rule name-length).'.format([self.metadata.name])"
        - rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          message: "metadata.name must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label). (rule name-form)"
          messageExpression: "'metadata.name must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label). Given: %s (rule name-form).'.format([self.metadata.name])"
        - rule: "quantity(string(self.spec.acceptors.storage.size)).compareTo(quantity(string(oldSelf.spec.acceptors.storage.size))) >= 0 || (has(self.status) && has(self.status.acceptors) && has(self.status.acceptors.claimed) && quantity(string(self.spec.acceptors.storage.size)).compareTo(quantity(self.status.acceptors.claimed)) >= 0)"
          message: "spec.acceptors.storage.size can grow and never shrinks below what its disks are claimed with. (rule storage-grows)"
          messageExpression: "'spec.acceptors.storage.size can grow and never shrinks below what its disks are claimed with. Given: %s before, now %s (rule storage-grows).'.format([oldSelf.spec.acceptors.storage.size, self.spec.acceptors.storage.size])"
          fieldPath: ".spec.acceptors.storage.size"
        - rule: "!has(self.status) || !has(self.status.initialized) || !self.status.initialized || (has(self.spec.acceptors.storage.storageClassName) == has(oldSelf.spec.acceptors.storage.storageClassName) && (!has(self.spec.acceptors.storage.storageClassName) || self.spec.acceptors.storage.storageClassName == oldSelf.spec.acceptors.storage.storageClassName))"
          message: "spec.acceptors.storage.storageClassName cannot be changed once the cluster is formed: a disk stays of its class. (rule storage-class-fixed)"
          messageExpression: "'spec.acceptors.storage.storageClassName cannot be changed once the cluster is formed: a disk stays of its class. Given: %s (rule storage-class-fixed).'.format([(has(self.spec.acceptors.storage.storageClassName) ? self.spec.acceptors.storage.storageClassName : 'none')])"
          fieldPath: ".spec.acceptors.storage.storageClassName"
        - rule: "quantity(string(self.spec.learners.storage.size)).compareTo(quantity(string(oldSelf.spec.learners.storage.size))) >= 0 || (has(self.status) && has(self.status.learners) && has(self.status.learners.claimed) && quantity(string(self.spec.learners.storage.size)).compareTo(quantity(self.status.learners.claimed)) >= 0)"
          message: "spec.learners.storage.size can grow and never shrinks below what its disks are claimed with. (rule storage-grows)"
          messageExpression: "'spec.learners.storage.size can grow and never shrinks below what its disks are claimed with. Given: %s before, now %s (rule storage-grows).'.format([oldSelf.spec.learners.storage.size, self.spec.learners.storage.size])"
          fieldPath: ".spec.learners.storage.size"
        - rule: "!has(self.status) || !has(self.status.initialized) || !self.status.initialized || (has(self.spec.learners.storage.storageClassName) == has(oldSelf.spec.learners.storage.storageClassName) && (!has(self.spec.learners.storage.storageClassName) || self.spec.learners.storage.storageClassName == oldSelf.spec.learners.storage.storageClassName))"
          message: "spec.learners.storage.storageClassName cannot be changed once the cluster is formed: a disk stays of its class. (rule storage-class-fixed)"
          messageExpression: "'spec.learners.storage.storageClassName cannot be changed once the cluster is formed: a disk stays of its class. Given: %s (rule storage-class-fixed).'.format([(has(self.spec.learners.storage.storageClassName) ? self.spec.learners.storage.storageClassName : 'none')])"
          fieldPath: ".spec.learners.storage.storageClassName"
        - rule: "!has(self.status) || !has(self.status.initialized) || !self.status.initialized || (self.spec.tls.source == 'None') == (oldSelf.spec.tls.source == 'None') || (self.spec.tls.source == 'None' ? oldSelf.spec.tls.clients : self.spec.tls.clients) == 'Optional'"
          message: "spec.tls.clients must be Optional when a running cluster gets TLS, and before it gives TLS up: applications need time to change. (rule tls-step)"
          messageExpression: "'spec.tls.clients must be Optional when a running cluster gets TLS, and before it gives TLS up: applications need time to change. Given: %s before, now %s (rule tls-step).'.format([oldSelf.spec.tls.source, self.spec.tls.source])"
          fieldPath: ".spec.tls.clients"
---
# Source: paxos-operator/templates/crd.yaml
# Made of operator/Paxos.Operator.Api; do not edit. UPDATE_GOLDEN=1 regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxosbackups.paxos.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: paxos.dev
  names:
    kind: PaxosBackup
    listKind: PaxosBackupList
    plural: paxosbackups
    singular: paxosbackup
    shortNames:
    - pxb
    categories:
    - paxos
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: ".spec.cluster"
      description: "Whose backup it is."
    - name: Phase
      type: string
      jsonPath: ".status.phase"
      description: "Pending, Running, Completed, Expired or Failed."
    - name: Backup
      type: string
      jsonPath: ".status.backup"
      description: "Its name in the archive."
    - name: Revision
      type: integer
      jsonPath: ".status.revision"
      description: "The store's revision."
    - name: Bytes
      type: integer
      jsonPath: ".status.bytes"
      description: "Its size before compression."
    - name: Verified
      type: date
      jsonPath: ".status.verified"
      description: "How long ago it was verified."
    - name: Age
      type: date
      jsonPath: ".status.date"
      description: "The age of its state."
    - name: Message
      type: string
      jsonPath: ".status.message"
      description: "What it waits for."
      priority: 1
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        description: "A backup of a PaxosCluster. Create one to make a backup now; the others are listed as this kind too."
        type: object
        required:
        - spec
        properties:
          spec:
            description: "Which backup is wanted."
            type: object
            required:
            - cluster
            properties:
              cluster:
                description: "The PaxosCluster in the same namespace. It must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label)."
                type: string
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                maxLength: 40
              deletionPolicy:
                description: "A backup outlives its resource, until the cluster's spec.backup.keep has passed: later restores need it."
                type: string
                enum:
                - Retain
                default: Retain
            x-kubernetes-validations:
            - rule: "self.cluster == oldSelf.cluster"
              message: "spec.cluster cannot be changed. Create another PaxosBackup."
          status:
            description: "What the operator sees."
            type: object
            properties:
              phase:
                description: "Expired once the archive has deleted it. Failed is final."
                type: string
                enum:
                - Pending
                - Running
                - Completed
                - Expired
                - Failed
              message:
                description: "What it waits for, or why it failed."
                type: string
              backup:
                description: "Its name in the archive, for spec.bootstrap.fromBackup.name."
                type: string
              clusterId:
                description: "The id of the cluster that made it."
                type: string
              slot:
                description: "The last slot in it; while it runs, the least."
                type: integer
                format: int64
              revision:
                description: "The store's revision."
                type: integer
                format: int64
              date:
                description: "When this state was the store's."
                type: string
                format: date-time
              bytes:
                description: "Its size before compression. In bytes."
                type: integer
                format: int64
              verified:
                description: "When it was last verified with success."
                type: string
                format: date-time
              conditions:
                description: "Complete and Failed, as in a Job, and Progressing until one of them is true."
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  description: "One of them."
                  type: object
                  required:
                  - type
                  - status
                  properties:
                    type:
                      description: "What it is about."
                      type: string
                    status:
                      description: "Whether it is so."
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    reason:
                      description: "Why, in one word for programs."
                      type: string
                      default: ""
                    message:
                      description: "Why, for people, with the next step where one is needed."
                      type: string
                      default: ""
                    observedGeneration:
                      description: "The generation of the spec that it was found for."
                      type: integer
                      format: int64
                    lastTransitionTime:
                      description: "When its status changed last."
                      type: string
                      format: date-time
            default:
              phase: Pending
              message: "Waits for a running PaxosCluster of the name in spec.cluster, which must have spec.backup."
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
rules:
  - apiGroups: [paxos.dev]
    resources: [paxosclusters]
    verbs: [get, list, watch]
  - apiGroups: [paxos.dev]
    resources: [paxosclusters/status]
    verbs: [get, patch]
  # Owned objects block the deletion of their owner in the foreground.
  - apiGroups: [paxos.dev]
    resources: [paxosclusters/finalizers]
    verbs: [update]
  # The backups that the learners make by themselves are listed as resources.
  - apiGroups: [paxos.dev]
    resources: [paxosbackups]
    verbs: [list, create, patch, delete]
  - apiGroups: [paxos.dev]
    resources: [paxosbackups/status]
    verbs: [patch]
  # The CronJob that verifies an archive.
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, create, patch, delete]
  # That of an acceptor is deleted when the cluster does not need it any more.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services, serviceaccounts]
    verbs: [get, list, watch, create, patch, delete]
  # Data: never deleted by the operator.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch]
  # Rolls delete pods; nothing is executed in them, and their logs are not read.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # For clusters with TLS. They are read by name, and never listed.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch]
  # Events that are alike are counted in one object, which is read first.
  - apiGroups: [""]
    resources: [events]
    verbs: [get, create, patch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
# Source: paxos-operator/templates/roles-for-people.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator-edit
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [paxos.dev]
  resources: [paxosclusters, paxosbackups]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/scale]
  verbs: [get, update, patch]
---
# Source: paxos-operator/templates/roles-for-people.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxos-system:paxos-operator-view
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [paxos.dev]
  resources: [paxosclusters, paxosbackups]
  verbs: [get, list, watch]
- apiGroups: [paxos.dev]
  resources: [paxosclusters/status]
  verbs: [get]
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: paxos-system:paxos-operator
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: paxos-system:paxos-operator
subjects:
- kind: ServiceAccount
  name: paxos-operator
  namespace: paxos-system
---
# Source: paxos-operator/templates/rbac.yaml
# For the lease in the operator's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: paxos-operator-lease
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [paxos-operator]
  verbs: [get, update, patch]
---
# Source: paxos-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: paxos-operator-lease
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: paxos-operator-lease
subjects:
- kind: ServiceAccount
  name: paxos-operator
  namespace: paxos-system
---
# Source: paxos-operator/templates/service.yaml
# Gives /livez, /readyz and /metrics a name. The operator offers nothing else.
apiVersion: v1
kind: Service
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
spec:
  selector:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
  ports:
  - name: health
    port: 8080
    targetPort: health
    protocol: TCP
---
# Source: paxos-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paxos-operator
  namespace: paxos-system
  labels:
    app.kubernetes.io/name: paxos-operator
    app.kubernetes.io/instance: paxos-operator
    app.kubernetes.io/version: "0.6.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: paxos-operator-0.6.0
spec:
  replicas: 1
  # The old pod stops before the new one starts: two versions must not manage the same clusters.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: paxos-operator
      app.kubernetes.io/instance: paxos-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: paxos-operator
        app.kubernetes.io/instance: paxos-operator
        app.kubernetes.io/version: "0.6.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: paxos-operator-0.6.0
      # The volume has nothing that must be kept, so it does not keep the autoscaler from removing a host.
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: paxos-operator
      enableServiceLinks: false
      # The time that the operator needs to release its lease.
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: operator
        image: "paxos-operator:0.6.0"
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: LEASE_NAME
          value: paxos-operator
        - name: POD_USER
          value: Image
        - name: LOG_LEVEL
          value: information
        - name: LOG_FORMAT
          value: json
        ports:
        - name: health
          containerPort: 8080
          protocol: TCP
        livenessProbe:
          httpGet:
            path: /livez
            port: health
          periodSeconds: 20
          timeoutSeconds: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 96Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
---
# Source: paxos-operator/templates/roles-for-people.yaml
# Extends the default roles of Kubernetes: admins and editors may change PaxosClusters and PaxosBackups, viewers may read them.

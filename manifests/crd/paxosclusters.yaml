# Generated from operator/Paxos.Deployment; do not edit. UPDATE_GOLDEN=1 regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxosclusters.paxos.dev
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
      description: "Whether the cluster is ready."
    - name: Leader
      type: string
      jsonPath: ".status.leader.name"
      description: "The leading proposer."
    - name: Acceptors
      type: string
      jsonPath: ".status.acceptors.summary"
      description: "Ready and desired acceptors."
    - name: Learners
      type: string
      jsonPath: ".status.learners.summary"
      description: "Ready and desired learners."
    - name: Version
      type: string
      jsonPath: ".status.version.current"
      description: "The version that all nodes run."
    - name: Phase
      type: string
      jsonPath: ".status.phase"
      description: "The cluster's state in one word. Programs should read status.conditions."
    - name: Age
      type: date
      jsonPath: ".metadata.creationTimestamp"
      description: "The time since the resource was created."
    - name: Backup
      type: date
      jsonPath: ".status.backup.lastBackup"
      description: "The age of the newest base backup."
    - name: Epoch
      type: integer
      jsonPath: ".status.epoch"
      description: "The version number of the set of acceptors, which increases with each membership change."
      priority: 1
    - name: Message
      type: string
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      description: "Why the cluster is not ready."
      priority: 1
    - name: Service
      type: string
      jsonPath: ".status.service"
      description: "Whether the cluster serves requests, as reported by its nodes."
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
            description: "The cluster's desired state."
            type: object
            required:
            - version
            - image
            - acceptors
            properties:
              version:
                description: "The version of the nodes, which is also the image tag. It must be a version such as 0.9.0 or 1.2.0-rc.1, in quotes."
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
                    description: "The image without its tag, such as registry.example.com/paxos-node. There is no default, because the image is not published in a public registry. It must be an image without a tag, such as paxos-node or registry.example.com:5000/paxos-node."
                    type: string
                    pattern: "^[a-z0-9]([-._a-z0-9]*[a-z0-9])?(:[0-9]{1,5}/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)?(/[a-z0-9]([-._a-z0-9]*[a-z0-9])?)*$"
                    maxLength: 200
                  digest:
                    description: "Pins the image to a digest. spec.version must still match the image's version. It must be sha256: and 64 hexadecimal digits."
                    type: string
                    pattern: "^sha256:[0-9a-f]{64}$"
                  pullPolicy:
                    description: "The image pull policy."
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
                description: "Separate, the default, runs each role in nodes of its own. Combined runs one, three or five nodes with all four roles, like the members of etcd; spec.acceptors describes them. It cannot be changed later."
                type: string
                enum:
                - Separate
                - Combined
              acceptors:
                description: "The voting members, which store each write on disk before it commits. A majority of them must run. In the Combined layout they have all roles."
                type: object
                required:
                - storage
                properties:
                  replicas:
                    description: "The number of acceptors (voting members). Use an odd number: 3 tolerate one failure, 5 tolerate two. It can be changed online."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 9
                    default: 3
                  allowEven:
                    description: "Allows an even number of acceptors, although 4 tolerate no more failures than 3."
                    type: boolean
                    default: false
                  storage:
                    description: "Each acceptor's volume, which holds its votes, and in the Combined layout also the store. A majority of these volumes must survive."
                    type: object
                    required:
                    - size
                    properties:
                      size:
                        description: "The size of each acceptor's volume. It can be increased but never decreased, so there is no default. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      storageClassName:
                        description: "The Kubernetes storage class. Defaults to the cluster's default class. A change moves the nodes to new volumes one by one. It must be the name of a storage class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      labels:
                        description: "Labels of the PersistentVolumeClaims. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of the PersistentVolumeClaims."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      maxSize:
                        description: "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep their size if unset. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      reclaimPolicy:
                        description: "Whether the PersistentVolumeClaims are retained or deleted when the PaxosCluster is deleted. A PaxosCluster that is recreated under the same name reuses retained claims."
                        type: string
                        enum:
                        - Retain
                        - Delete
                        default: Retain
                  onDataLoss:
                    description: "What the operator does when an acceptor's disk or host is lost. Not used by Swarm."
                    type: object
                    properties:
                      policy:
                        description: "What the operator does when an acceptor's PersistentVolumeClaim or host is lost, or its disk is quarantined (damaged or rolled back). Replace gives the acceptor a new volume. Wait only reports the loss."
                        type: string
                        enum:
                        - Replace
                        - Wait
                        default: Replace
                      nodeLossDelay:
                        description: "How long an acceptor may be unreachable, or unschedulable with its volume, before it is replaced on another host. It must be a duration of at least 10s with one unit, such as 20s, 5m or 1h."
                        type: string
                        pattern: "^([1-9][0-9]{1,4}s|[1-9][0-9]{0,3}[mh])$"
                        maxLength: 6
                        default: "20s"
                    default: {}
                  resources:
                    description: "CPU and memory for each node of this role."
                    type: object
                    properties:
                      requests:
                        description: "The node's resource requests."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "The amount of memory. Defaults to the limit for a learner or a combined node, and to half of it for others. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                      limits:
                        description: "The node's resource limits."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "The memory limit, by which the node sizes its buffers and caches. A learner can hold keys and small values (at most 256 bytes each) up to about a third of this limit. Defaults to 1Gi for a learner or a combined node and to 512Mi for others, or to a larger request. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "Additions to this role's pods. They override entries of the same name in spec.podTemplate."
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
                        description: "Labels to add to every pod. On Swarm they are added to every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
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
                        description: "The pods' tolerations, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The pods' PriorityClass. It must be the name of a priority class."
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
                        description: "Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement."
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
                        description: "The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults."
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
                        description: "Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields instead."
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
                        description: "Additional volumes for the pods, as in a pod's spec.volumes."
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
                        description: "Additional volume mounts for the node's container."
                    default: {}
              proposers:
                description: "The nodes that order writes. One is the leader, and the others are standbys."
                type: object
                properties:
                  replicas:
                    description: "The number of proposers. One is the leader, and the others take over if it fails."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 9
                    default: 2
                  resources:
                    description: "CPU and memory for each node of this role."
                    type: object
                    properties:
                      requests:
                        description: "The node's resource requests."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "The amount of memory. Defaults to the limit for a learner or a combined node, and to half of it for others. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                      limits:
                        description: "The node's resource limits."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "The memory limit, by which the node sizes its buffers and caches. A learner can hold keys and small values (at most 256 bytes each) up to about a third of this limit. Defaults to 1Gi for a learner or a combined node and to 512Mi for others, or to a larger request. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "Additions to this role's pods. They override entries of the same name in spec.podTemplate."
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
                        description: "Labels to add to every pod. On Swarm they are added to every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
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
                        description: "The pods' tolerations, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The pods' PriorityClass. It must be the name of a priority class."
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
                        description: "Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement."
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
                        description: "The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults."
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
                        description: "Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields instead."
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
                        description: "Additional volumes for the pods, as in a pod's spec.volumes."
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
                        description: "Additional volume mounts for the node's container."
                    default: {}
                default: {}
              learners:
                description: "The nodes that apply committed writes to the store and serve reads."
                type: object
                properties:
                  replicas:
                    description: "The number of learners. Defaults to one more than the acceptors that may fail, and at least 2. More learners serve more reads, but the leader sends every write to each of them."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 32
                  storage:
                    description: "Each learner's volume, which holds its log and snapshots. A lost volume is rebuilt from the other learners."
                    type: object
                    properties:
                      size:
                        description: "The size of each learner's volume, which must hold two snapshots of the store and the log after them. It can be increased but never decreased. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: "10Gi"
                      storageClassName:
                        description: "The Kubernetes storage class. Defaults to the cluster's default class. A change moves the nodes to new volumes one by one. It must be the name of a storage class."
                        type: string
                        pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      labels:
                        description: "Labels of the PersistentVolumeClaims. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: "^([A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?)?$"
                      annotations:
                        description: "Annotations of the PersistentVolumeClaims."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                      maxSize:
                        description: "The size up to which the operator expands a volume that is filling up. The storage class must allow expansion. Volumes keep their size if unset. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                        minimum: 0
                        pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                      reclaimPolicy:
                        description: "Whether the PersistentVolumeClaims are retained or deleted when the PaxosCluster is deleted. A PaxosCluster that is recreated under the same name reuses retained claims."
                        type: string
                        enum:
                        - Retain
                        - Delete
                        default: Retain
                    default: {}
                  serviceAccount:
                    description: "The ServiceAccount of the learners and the verification Job, for access to the archive through a cloud identity."
                    type: object
                    properties:
                      name:
                        description: "The name of an existing ServiceAccount for the learners. If unset, the operator creates CLUSTER-learner, where CLUSTER is the cluster's name. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                        maxLength: 253
                      annotations:
                        description: "Annotations of the ServiceAccount that the operator creates, such as eks.amazonaws.com/role-arn."
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                  resources:
                    description: "CPU and memory for each node of this role."
                    type: object
                    properties:
                      requests:
                        description: "The node's resource requests."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "The amount of memory. Defaults to the limit for a learner or a combined node, and to half of it for others. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                      limits:
                        description: "The node's resource limits."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "The memory limit, by which the node sizes its buffers and caches. A learner can hold keys and small values (at most 256 bytes each) up to about a third of this limit. Defaults to 1Gi for a learner or a combined node and to 512Mi for others, or to a larger request. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "Additions to this role's pods. They override entries of the same name in spec.podTemplate."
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
                        description: "Labels to add to every pod. On Swarm they are added to every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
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
                        description: "The pods' tolerations, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The pods' PriorityClass. It must be the name of a priority class."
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
                        description: "Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement."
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
                        description: "The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults."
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
                        description: "Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields instead."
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
                        description: "Additional volumes for the pods, as in a pod's spec.volumes."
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
                        description: "Additional volume mounts for the node's container."
                    default: {}
                default: {}
              clients:
                description: "The nodes that applications connect to."
                type: object
                properties:
                  replicas:
                    description: "The number of client nodes. Each handles thousands of connections."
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
                    description: "The Kubernetes Service in front of the client nodes. On Swarm, use spec.publish instead."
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
                      port:
                        description: "The Service's port, such as etcd's 2379; 6001 if unset. The pods keep listening on 6001."
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 65535
                      annotations:
                        description: "Annotations of the Service, for example to configure a cloud load balancer."
                        type: object
                        maxProperties: 64
                        additionalProperties:
                          type: string
                      loadBalancerClass:
                        description: "The Service's loadBalancerClass. Only for type LoadBalancer; it cannot be changed later. It must be a load balancer class, such as service.k8s.aws/nlb."
                        type: string
                        pattern: "^([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$"
                      loadBalancerSourceRanges:
                        description: "The CIDR ranges that may connect to the load balancer; all if unset. Only for type LoadBalancer. It must be a network such as 10.0.0.0/8 or fd00::/8."
                        type: array
                        maxItems: 64
                        items:
                          type: string
                          pattern: "^[0-9a-fA-F.:]+/[0-9]{1,3}$"
                          maxLength: 43
                      externalTrafficPolicy:
                        description: "The Service's externalTrafficPolicy: Cluster routes to any client node; Local routes only within the host and preserves the source IP. Not for type ClusterIP."
                        type: string
                        enum:
                        - Cluster
                        - Local
                      trafficDistribution:
                        description: "The Service's trafficDistribution, which routes connections to nearby client nodes. PreferSameZone and PreferSameNode require Kubernetes 1.34. PreferClose is the deprecated name of PreferSameZone, for 1.31 to 1.33."
                        type: string
                        enum:
                        - PreferClose
                        - PreferSameZone
                        - PreferSameNode
                    default: {}
                  resources:
                    description: "CPU and memory for each node of this role."
                    type: object
                    properties:
                      requests:
                        description: "The node's resource requests."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                            default: "100m"
                          memory:
                            description: "The amount of memory. Defaults to the limit for a learner or a combined node, and to half of it for others. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                      limits:
                        description: "The node's resource limits."
                        type: object
                        properties:
                          cpu:
                            description: "The amount of CPU. In cores. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                          memory:
                            description: "The memory limit, by which the node sizes its buffers and caches. A learner can hold keys and small values (at most 256 bytes each) up to about a third of this limit. Defaults to 1Gi for a learner or a combined node and to 512Mi for others, or to a larger request. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            minimum: 0
                            pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
                        default: {}
                    default: {}
                  podTemplate:
                    description: "Additions to this role's pods. They override entries of the same name in spec.podTemplate."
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
                        description: "Labels to add to every pod. On Swarm they are added to every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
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
                        description: "The pods' tolerations, as in a pod's spec.tolerations."
                      priorityClassName:
                        description: "The pods' PriorityClass. It must be the name of a priority class."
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
                        description: "Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement."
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
                        description: "The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults."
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
                        description: "Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields instead."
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
                        description: "Additional volumes for the pods, as in a pod's spec.volumes."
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
                        description: "Additional volume mounts for the node's container."
                    default: {}
                default: {}
              insecure:
                description: "Lets everybody who reaches the cluster read and write all keys. A new cluster then has neither TLS nor users, unless spec.tls and spec.auth ask for them. Adding it to a running cluster disables authentication, unless spec.auth enables it or lists users. Removing it changes nothing."
                type: boolean
              tls:
                description: "TLS on all ports, with mutual TLS between nodes. If it is left out, a running cluster keeps what it has."
                type: object
                properties:
                  source:
                    description: "Where the nodes' certificates come from: Operator issues them, CertManager requests them from issuerRef, Secrets takes them from nodesSecret. With None all ports speak plaintext, which needs spec.insecure. Defaults to Operator in a new cluster, and to what a running one has."
                    type: string
                    enum:
                    - None
                    - Operator
                    - CertManager
                    - Secrets
                  clients:
                    description: "Whether applications must use TLS. Optional also accepts plaintext on the same port, while applications migrate."
                    type: string
                    enum:
                    - Required
                    - Optional
                    default: Required
                  issuerRef:
                    description: "The cert-manager issuer that signs the certificates. Set it only if spec.tls.source is CertManager."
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
                        description: "The API group of the cert-manager issuer. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                        default: cert-manager.io
                  nodesSecret:
                    description: "A Secret with ca.crt, and with NODE.crt and NODE.key for each node, such as acceptor1.crt. Only with the source Secrets. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  serverSecret:
                    description: "A Secret with tls.crt and tls.key for the client and web ports, for example from a public CA. Works with any source. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  clientCaSecret:
                    description: "A Secret with ca.crt: more CAs of applications' certificates, such as an etcd's. They can issue a login for any user, root too. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  serverNames:
                    description: "Additional DNS names and IP addresses (SANs) for the client port's certificate. It must be a DNS name or an IP address in lower case and without a port, such as orders.example.com."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                      pattern: "^((\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?|[0-9a-f]*:[0-9a-f:.]+)$"
                      maxLength: 253
                  validityDays:
                    description: "How long a new certificate is valid. On Kubernetes, which renews it, the default is 90 days and at most 365 apply. On Swarm the default is ten years. In days."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3650
                default: {}
              auth:
                description: "Authentication, users and roles. If it is left out, a running cluster keeps its authentication."
                type: object
                properties:
                  enabled:
                    description: "Enables authentication and role-based access control, which need TLS. Defaults to true in a new cluster, and to what a running one has. false needs spec.insecure."
                    type: boolean
                  anonymousMemberList:
                    description: "Allows etcd's MemberList call without authentication, for clients such as Patroni up to 4.1.0."
                    type: boolean
                  roles:
                    description: "Roles to create and keep in sync with this list. One that was created for this list is deleted when it leaves it."
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      description: "An item of the list."
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "The role's name. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: string
                          pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        permissions:
                          description: "The complete list of the role's permissions."
                          type: array
                          maxItems: 64
                          items:
                            description: "An item of the list."
                            type: object
                            required:
                            - access
                            properties:
                              access:
                                description: "The type of access to the keys."
                                type: string
                                enum:
                                - Read
                                - Write
                                - ReadWrite
                              prefix:
                                description: "A key prefix; the empty prefix matches every key. Set either prefix or key. It must be a single-line string."
                                type: string
                                pattern: "^.*$"
                                maxLength: 1024
                              key:
                                description: "A single key. Set either prefix or key. It must be a non-empty single-line string."
                                type: string
                                pattern: "^.+$"
                                maxLength: 1024
                  users:
                    description: "Users to create and keep in sync with this list. One that was created for this list is deleted when it leaves it; those that a person made stay. On Kubernetes, the Secret CLUSTER-user-NAME contains everything that an application needs to connect as the user. A new cluster that lists none gets the user app, with the role all-keys, until that is listed as Absent."
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      description: "An item of the list."
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "The user's name. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: string
                          pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        roles:
                          description: "The complete list of the user's roles: root, all-keys, or names from spec.auth.roles. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                          type: array
                          maxItems: 32
                          items:
                            type: string
                            pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                        passwordSecret:
                          description: "The Secret with the user's password. Changes to it are applied. If neither this nor certificate is set, a password is generated."
                          type: object
                          required:
                          - name
                          properties:
                            name:
                              description: "The Secret's name. It must be a name of lower-case letters, digits, hyphens and dots."
                              type: string
                              pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                            key:
                              description: "The key within the Secret. It must be a key of letters, digits, '-', '.' and '_'."
                              type: string
                              pattern: "^[-._A-Za-z0-9]{1,253}$"
                              default: password
                        certificate:
                          description: "Whether the user gets a client certificate, which needs no password."
                          type: boolean
                          default: false
                        namespace:
                          description: "The namespace of the user's application, if it is not the cluster's. The operator keeps the user's Secret there and admits its pods, while that namespace has the label consent.paxos.dev/CLUSTER_NAMESPACE=true. Kubernetes only. It must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label)."
                          type: string
                          pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                          maxLength: 63
                        ensure:
                          description: "Set it to Absent to delete a user of this name, whoever created it. Defaults to Present."
                          type: string
                          enum:
                          - Present
                          - Absent
                default: {}
              quotas:
                description: "Size limits for key prefixes, so that one application cannot fill the store. Quotas that were set manually are not changed."
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - prefix
                items:
                  description: "An item of the list."
                  type: object
                  required:
                  - prefix
                  - size
                  properties:
                    prefix:
                      description: "The key prefix that the quota applies to. It must be a non-empty single-line string."
                      type: string
                      pattern: "^.+$"
                      maxLength: 256
                    size:
                      description: "The maximum total size of the keys under the prefix. Each key counts with its value and 240 bytes of overhead. In bytes. It must be an amount such as 250m, 2, 512Mi or 10Gi."
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                      minimum: 0
                      pattern: "^[0-9]{1,12}(\\.[0-9]{1,9})?(m|k|M|G|T|Ki|Mi|Gi|Ti)?$"
              backup:
                description: "Continuous archiving of base backups and the log, for point-in-time recovery."
                type: object
                required:
                - destination
                properties:
                  destination:
                    description: "The location of the backup archive. Several clusters may share one."
                    type: object
                    properties:
                      s3:
                        description: "A bucket in S3 or an S3-compatible store. Set either s3 or volume."
                        type: object
                        required:
                        - bucket
                        properties:
                          bucket:
                            description: "The bucket. It must be a bucket's name, without s3://."
                            type: string
                            pattern: "^[a-z0-9][-._a-z0-9]{1,62}$"
                          prefix:
                            description: "The prefix of all object names in the bucket. It must be letters, digits, '-', '.', '_', '/'."
                            type: string
                            pattern: "^[-._/A-Za-z0-9]{0,200}$"
                          endpoint:
                            description: "The S3 endpoint. Defaults to Amazon S3. It must be a URL such as https://s3.example.com:9000."
                            type: string
                            pattern: "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$"
                          region:
                            description: "The region. Defaults to us-east-1. It must be a region such as eu-west-1."
                            type: string
                            pattern: "^[-A-Za-z0-9]{0,64}$"
                          credentialsSecret:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's cloud identity is used. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                          caSecret:
                            description: "A Secret with the PEM certificate of the private CA that signed the S3 server's certificate. On Kubernetes it is read from the key ca.crt. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                          addressing:
                            description: "The S3 addressing style: Virtual puts the bucket in the host name, Path in the path. Defaults to Path if endpoint is set."
                            type: string
                            enum:
                            - Path
                            - Virtual
                      volume:
                        description: "A PersistentVolumeClaim that all learners can mount at once. Kubernetes only. Set either s3 or volume."
                        type: object
                        required:
                        - claimName
                        properties:
                          claimName:
                            description: "The PersistentVolumeClaim's name. It must be a name of lower-case letters, digits, hyphens and dots."
                            type: string
                            pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  keep:
                    description: "The retention period for point-in-time recovery. The two newest backups are always kept. It must be whole days or hours, such as 14d or 36h."
                    type: string
                    pattern: "^[1-9][0-9]{0,3}[dh]$"
                    maxLength: 5
                    default: "14d"
                  intervalSeconds:
                    description: "How often the log is uploaded. This is the RPO: the span of writes that is lost if all disks are lost. In seconds."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3600
                    default: 10
                  encryptionSecret:
                    description: "A Secret with the backup archive's encryption keys, one per line. On Kubernetes they are read from its entry 'keys'. Keep a copy elsewhere: a restore needs them. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  verifySchedule:
                    description: "The schedule of the CronJob that verifies the archive. Kubernetes only. It must be never, or a CronJob's schedule such as @daily or 0 3 * * 0 (minute 0-59, hour 0-23, day, month, weekday 0-6)."
                    type: string
                    pattern: "^(never|@(hourly|daily|weekly|monthly)|(([*]|[0-5]?[0-9](-[0-5]?[0-9])?)(/[1-9][0-9]*)?,)*([*]|[0-5]?[0-9](-[0-5]?[0-9])?)(/[1-9][0-9]*)? (([*]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/[1-9][0-9]*)?,)*([*]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/[1-9][0-9]*)? (([*]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/[1-9][0-9]*)?,)*([*]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/[1-9][0-9]*)? (([*]|(0?[1-9]|1[0-2]|[A-Za-z]{3})(-(0?[1-9]|1[0-2]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?,)*([*]|(0?[1-9]|1[0-2]|[A-Za-z]{3})(-(0?[1-9]|1[0-2]|[A-Za-z]{3}))?)(/[1-9][0-9]*)? (([*]|(0?[0-6]|[A-Za-z]{3})(-(0?[0-6]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?,)*(([*]|(0?[0-6]|[A-Za-z]{3})(-(0?[0-6]|[A-Za-z]{3}))?)(/[1-9][0-9]*)?|7))$"
                    maxLength: 100
                    default: "@weekly"
              bootstrap:
                description: "Restores a new cluster from an archive. Ignored if the store already has data."
                type: object
                required:
                - fromBackup
                properties:
                  fromBackup:
                    description: "The archive to restore from, and the recovery target. Restores the latest state unless at, revision or name is set."
                    type: object
                    required:
                    - destination
                    properties:
                      destination:
                        description: "The location of the archive."
                        type: object
                        properties:
                          s3:
                            description: "A bucket in S3 or an S3-compatible store. Set either s3 or volume."
                            type: object
                            required:
                            - bucket
                            properties:
                              bucket:
                                description: "The bucket. It must be a bucket's name, without s3://."
                                type: string
                                pattern: "^[a-z0-9][-._a-z0-9]{1,62}$"
                              prefix:
                                description: "The prefix of all object names in the bucket. It must be letters, digits, '-', '.', '_', '/'."
                                type: string
                                pattern: "^[-._/A-Za-z0-9]{0,200}$"
                              endpoint:
                                description: "The S3 endpoint. Defaults to Amazon S3. It must be a URL such as https://s3.example.com:9000."
                                type: string
                                pattern: "^(https?://[-.:A-Za-z0-9\\[\\]]{1,260}/?)?$"
                              region:
                                description: "The region. Defaults to us-east-1. It must be a region such as eu-west-1."
                                type: string
                                pattern: "^[-A-Za-z0-9]{0,64}$"
                              credentialsSecret:
                                description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; in Swarm as lines NAME=VALUE. Without one the pod's cloud identity is used. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                              caSecret:
                                description: "A Secret with the PEM certificate of the private CA that signed the S3 server's certificate. On Kubernetes it is read from the key ca.crt. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                              addressing:
                                description: "The S3 addressing style: Virtual puts the bucket in the host name, Path in the path. Defaults to Path if endpoint is set."
                                type: string
                                enum:
                                - Path
                                - Virtual
                          volume:
                            description: "A PersistentVolumeClaim that all learners can mount at once. Kubernetes only. Set either s3 or volume."
                            type: object
                            required:
                            - claimName
                            properties:
                              claimName:
                                description: "The PersistentVolumeClaim's name. It must be a name of lower-case letters, digits, hyphens and dots."
                                type: string
                                pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      encryptionSecret:
                        description: "The Secret with the archive's encryption keys. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      allowEmpty:
                        description: "Starts with an empty store if the archive is empty and no recovery target is set, so that one manifest works for both the first deployment and disaster recovery."
                        type: boolean
                      clusterId:
                        description: "The ID of the cluster to restore, if the archive contains several. It must be 16 hexadecimal digits, in quotes."
                        type: string
                        pattern: "^([0-9a-f]{16})?$"
                      timeline:
                        description: "The ID of the timeline (a branch of history, as in PostgreSQL) to restore, if the archive has several for the backed-up cluster. It must be 8 hexadecimal digits, in quotes."
                        type: string
                        pattern: "^[0-9a-f]{8}$"
                      at:
                        description: "The point in time to restore. It must be a date and a time with a zone, such as 2026-12-18T14:05:00Z."
                        type: string
                        pattern: "^20[0-9]{2}-(0[1-9]|1[0-2])-[0-3][0-9][Tt ][0-2][0-9]:[0-5][0-9](:[0-5][0-9]([.][0-9]{1,9})?)? ?([Zz]|UTC|[-+][01][0-9](:?[0-5][0-9])?( [A-Z]{3,5})?)$"
                        maxLength: 42
                      revision:
                        description: "The revision to restore. It must be a whole number in quotes."
                        type: string
                        pattern: "^[1-9][0-9]{0,17}$"
                        maxLength: 18
                      name:
                        description: "The backup to restore, as shown in the BACKUP column of kubectl get paxosbackups. It must be a backup's name, such as 20261218-060000-90000."
                        type: string
                        pattern: "^[0-9]{8}-[0-9]{6}-[0-9]{1,20}$"
                        maxLength: 36
              replicaOf:
                description: "Makes a new cluster a read-only replica of an etcd or of another cluster, until it is promoted. Ignored if the store has data of its own. Removing it does not promote."
                type: object
                required:
                - endpoints
                properties:
                  endpoints:
                    description: "The source's client URLs. It must be http://host:port or https://host:port, such as https://etcd1:2379."
                    type: array
                    maxItems: 16
                    items:
                      type: string
                      pattern: "^https?://([A-Za-z0-9][-_A-Za-z0-9]{0,62}([.][A-Za-z0-9][-_A-Za-z0-9]{0,62})*[.]?|\\[[0-9A-Fa-f:.]+\\]):([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])/?$"
                      maxLength: 253
                  caSecret:
                    description: "A Secret with the CAs of the source's certificates, as PEM. On Kubernetes they are read from the key ca.crt. Defaults to the system's CAs. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  certificateSecret:
                    description: "A Secret with a client certificate for the source: the keys tls.crt and tls.key on Kubernetes, or certificate and key in one PEM file on Swarm. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                  user:
                    description: "The user that logs in at the source with passwordSecret. It needs the role root. Defaults to root. It must be a name of 1 to 64 letters, digits, '-', '.', '_', '@' and ':'."
                    type: string
                    pattern: "^[A-Za-z0-9][-._@:A-Za-z0-9]{0,63}$"
                    maxLength: 64
                  passwordSecret:
                    description: "The Secret with that user's password. On Swarm the whole secret is the password."
                    type: object
                    required:
                    - name
                    properties:
                      name:
                        description: "The Secret's name. It must be a name of lower-case letters, digits, hyphens and dots."
                        type: string
                        pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
                      key:
                        description: "The key within the Secret. It must be a key of letters, digits, '-', '.' and '_'."
                        type: string
                        pattern: "^[-._A-Za-z0-9]{1,253}$"
                        default: password
                  promote:
                    description: "Changing it to true starts one switchover to this cluster, which is never forced. The condition Promoted has the outcome. Requires Kubernetes."
                    type: boolean
                  timeoutSeconds:
                    description: "For how long writes may pause before that switchover is undone. Defaults to 30. In seconds."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 3600
                  statefulSet:
                    description: "The StatefulSet of an etcd in this namespace. The switchover completes when you have scaled it to 0, and its pods are gone. It must be a name of lower-case letters, digits, hyphens and dots."
                    type: string
                    pattern: "^[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?$"
              inheritFrom:
                description: "PaxosClusters of this namespace whose applications this cluster takes over, the newest first. It copies the client CA and the passwords of the first. spec.replicaOf.promote points their Services NAME-client here. Once they are deleted, it keeps those Services and their users' Secrets. It must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label)."
                type: array
                maxItems: 4
                items:
                  type: string
                  pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                  maxLength: 40
              consensus:
                description: "Node settings for consensus and storage."
                type: object
                properties:
                  heartbeatMilliseconds:
                    description: "The leader's heartbeat interval. Lower values detect a failed leader sooner but send more messages. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 1000
                    default: 100
                  electionMinimumMilliseconds:
                    description: "The minimum election timeout; at least four heartbeat intervals. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 40
                    maximum: 60000
                    default: 500
                  electionMaximumMilliseconds:
                    description: "The maximum election timeout. It must exceed the minimum, so that proposers rarely campaign at the same time. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 41
                    maximum: 120000
                    default: 1000
                  journalSegmentMebibytes:
                    description: "The size of one journal (write-ahead log) segment. One extra segment is preallocated. In MiB."
                    type: integer
                    format: int32
                    minimum: 4
                    maximum: 1024
                    default: 64
                  snapshotMebibytes:
                    description: "How much log a learner writes before it takes the next snapshot. In MiB."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 4096
                    default: 64
                  quotaMebibytes:
                    description: "The store size at which the NOSPACE alarm blocks further growth; 0 for no quota. Defaults to what the learners' disks and memory hold, and at most 2048. In MiB."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1048576
                  quotaCompaction:
                    description: "Compacts the oldest revisions before the store reaches its quota. If false, they are kept and the NOSPACE alarm blocks writes."
                    type: boolean
                    default: true
                  autoCompactionMode:
                    description: "Whether autoCompactionRetention is a duration or a number of revisions."
                    type: string
                    enum:
                    - periodic
                    - revision
                    default: periodic
                  autoCompactionRetention:
                    description: "How much history automatic compaction keeps: a duration or a number of hours in periodic mode, otherwise a number of revisions. \"0\" keeps everything up to the quota. Watches can resume within this history. It must be a duration such as 1h30m or 45m, or a whole number in quotes."
                    type: string
                    pattern: "^([0-9]{1,9}|[0-9]{1,4}h([0-9]{1,5}m)?([0-9]{1,6}s)?|[0-9]{1,5}m([0-9]{1,6}s)?|[0-9]{1,6}s)$"
                    maxLength: 18
                    default: "1h"
                  trimCopies:
                    description: "How many learners must have a log entry in a durable snapshot before acceptors trim it. Defaults to one more than the acceptors that may fail and at least 2, or to all learners if there are fewer."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 8
                  replaceAfterSeconds:
                    description: "How long an acceptor must be unreachable before a node with its name and an empty disk may take over its membership; 0 for never. Defaults to 30. This delay does not apply when the operator replaces an acceptor. In seconds."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 86400
                  watchProgressNotifyInterval:
                    description: "How often an idle watch that asks for progress notifications gets one. Defaults to 10m. Use 5s if the cluster is the store of a Kubernetes API server. It must be a duration from 100ms to 24h in one unit, such as 500ms, 5s or 10m."
                    type: string
                    pattern: "^([1-9][0-9]{2,4}ms|[1-9][0-9]{0,3}s|[1-9][0-9]{0,2}m|([1-9]|1[0-9]|2[0-4])h)$"
                    maxLength: 7
                  maxTxnOps:
                    description: "The maximum number of comparisons, or of operations in one branch, of a transaction. Defaults to 128."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65536
                  maxRequestBytes:
                    description: "The maximum size of a write request. Defaults to 1572864. In bytes."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 4000000
                default: {}
              gossip:
                description: "Node settings for gossip, which discovers members and detects failures."
                type: object
                properties:
                  probeIntervalMilliseconds:
                    description: "The interval between gossip probes. Lower values detect failures sooner but send more messages. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 50
                    maximum: 10000
                    default: 500
                  ackTimeoutMilliseconds:
                    description: "The timeout of a direct probe, after which other nodes probe indirectly. It must be below the probe interval. In milliseconds."
                    type: integer
                    format: int32
                    minimum: 10
                    maximum: 5000
                    default: 200
                  indirectProbes:
                    description: "How many other nodes probe a node that missed a direct probe."
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 16
                    default: 2
                  suspicionMultiplier:
                    description: "A multiplier for the time that a node which missed its gossip probes has to respond before it is declared dead. Higher values tolerate longer pauses but detect failures later."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 20
                    default: 4
                default: {}
              logging:
                description: "Node settings for logging."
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
                    description: "The log format."
                    type: string
                    enum:
                    - text
                    - json
                    default: text
                default: {}
              page:
                description: "Node settings for the web UI."
                type: object
                properties:
                  showKeys:
                    description: "Whether the web UI shows keys and values to anyone who can open it while authentication is off."
                    type: boolean
                  public:
                    description: "Serves the web UI also over plain HTTP and without a login. It then shows no key. Requires version 0.9.0 or later."
                    type: boolean
                default: {}
              placement:
                description: "Controls which hosts the nodes run on."
                type: object
                properties:
                  acceptorSpread:
                    description: "Anti-affinity between acceptors: Preferred shares a host if there is no other, or if no other has capacity within three minutes; Required leaves a pod Pending rather than share a host."
                    type: string
                    enum:
                    - Preferred
                    - Required
                    default: Preferred
                  topologyKey:
                    description: "The Kubernetes node label that identifies a failure domain. It must be a label's key: an optional DNS prefix with a slash, and 1 to 63 letters, digits, '-', '_' and '.'."
                    type: string
                    pattern: "^([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?$"
                    default: kubernetes.io/hostname
                  zoneSpread:
                    description: "Spreads each role's pods across zones (topology.kubernetes.io/zone): Preferred does so if possible; Required otherwise leaves pods Pending. If unset, zones are ignored."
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
                    description: "Pins the acceptors to hosts: the first entry is the host of acceptor1, and so on. Volumes stay on their host, so on Kubernetes changing an entry gives that acceptor a new volume on the new host. It must be a host's name of letters, digits, hyphens, dots and underscores."
                    type: array
                    maxItems: 9
                    items:
                      type: string
                      pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxLength: 253
                  learnerNodes:
                    description: "The hosts that the learners run on, one entry per learner. On Swarm the first is the host of learner1, and so on. It must be a host's name of letters, digits, hyphens, dots and underscores."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                      pattern: "^[A-Za-z0-9]([-._A-Za-z0-9]{0,251}[A-Za-z0-9])?$"
                      maxLength: 253
                default: {}
              preferredLeaders:
                description: "The nodes that should be the leader, such as proposer1, or acceptor1 in the Combined layout. Leadership returns to a listed node after it has been healthy for a minute. A name includes its successors (acceptor11). It must be a node name such as proposer1, or acceptor1 in the Combined layout."
                type: array
                maxItems: 9
                items:
                  type: string
                  pattern: "^(proposer|acceptor)[1-9][0-9]?$"
                  maxLength: 10
              publish:
                description: "The ports that Swarm publishes on its hosts. On Kubernetes, use clients.service instead."
                type: object
                properties:
                  webFrom:
                    description: "The first published web UI port. Nodes get consecutive ports in the order proposers, acceptors, learners, clients. If unset, none is published."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  clientFrom:
                    description: "The first published client port. Client nodes get consecutive ports. If unset, none is published."
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  mode:
                    description: "Host opens a port on the host that runs the node; Ingress opens it on every host and forwards connections (routing mesh)."
                    type: string
                    enum:
                    - Host
                    - Ingress
                    default: Host
                  endpointMode:
                    description: "What a service name resolves to inside the stack: the container's address, or a virtual IP, which Ingress requires."
                    type: string
                    enum:
                    - DnsRoundRobin
                    - VirtualIP
                    default: DnsRoundRobin
                default: {}
              swarm:
                description: "Settings that apply only to Docker Swarm."
                type: object
                properties:
                  encryptNetwork:
                    description: "Encrypts the overlay network with IPsec, at some cost in throughput. Every host needs the IPsec kernel modules and IP protocol 50 open. Use it on shared networks."
                    type: boolean
                    default: false
                  mtu:
                    description: "The MTU of the hosts' network. Set it if it is below Docker's default of 1500, as in many clouds and VPNs. Docker subtracts the overlay network's overhead. In bytes."
                    type: integer
                    format: int32
                    minimum: 576
                    maximum: 65535
                default: {}
              networkPolicy:
                description: "NetworkPolicies for the nodes. Kubernetes only; on Swarm, the stack's overlay network isolates them."
                type: object
                properties:
                  enabled:
                    description: "Creates NetworkPolicies that let nodes, the operator and applications reach only the ports that each needs."
                    type: boolean
                    default: true
                  clientsFrom:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      properties:
                        podSelector:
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
                        ipBlock:
                          type: object
                          required:
                          - cidr
                          properties:
                            cidr:
                              type: string
                              pattern: "^[0-9a-fA-F:.]+/[0-9]{1,3}$"
                            except:
                              type: array
                              maxItems: 64
                              items:
                                type: string
                                pattern: "^[0-9a-fA-F:.]+/[0-9]{1,3}$"
                    description: "Who may connect to the client port, as in a NetworkPolicy's ingress.from. Defaults to the cluster's namespace, and to everybody if the Service is published or the cluster was founded before 0.9.0. The operator, the nodes and the namespaces of users always may, so an empty list leaves the rest to your own policies."
                default: {}
              network:
                description: "The IP families of the Services. Kubernetes only."
                type: object
                properties:
                  ipFamilyPolicy:
                    description: "The Services' ipFamilyPolicy: single-stack or dual-stack. Defaults to the Kubernetes cluster's primary family only."
                    type: string
                    enum:
                    - SingleStack
                    - PreferDualStack
                    - RequireDualStack
                  ipFamilies:
                    description: "The Services' IP families, primary first. It cannot be changed later. Defaults to those of the Kubernetes cluster. It must be IPv4 or IPv6."
                    type: array
                    maxItems: 2
                    items:
                      type: string
                      pattern: "^IPv[46]$"
                default: {}
              podUser:
                description: "How the pods get their user and group IDs: Image uses 10001; Platform lets the platform assign them, as OpenShift does. If unset, the operator detects it."
                type: string
                enum:
                - Image
                - Platform
              podTemplate:
                description: "Additions to the pods and containers of all nodes, such as labels and tolerations."
                type: object
                properties:
                  labels:
                    description: "Labels to add to every pod. On Swarm they are added to every service and container. It must be a label's value: at most 63 letters, digits, '-', '_' and '.'."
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
                    description: "The pods' tolerations, as in a pod's spec.tolerations."
                  priorityClassName:
                    description: "The pods' PriorityClass. It must be the name of a priority class."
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
                    description: "Affinity rules, as in a pod's spec.affinity. They are added to those from spec.placement."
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
                    description: "The pods' security context, as in a pod's spec.securityContext. Fields set here override the operator's defaults."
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
                    description: "Additional environment variables for the node's container. Names starting with PAXOS_ are reserved; use this resource's fields instead."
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
                    description: "Additional volumes for the pods, as in a pod's spec.volumes."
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
                    description: "Additional volume mounts for the node's container."
                default: {}
              paused:
                description: "Pauses reconciliation: the operator updates the status but changes nothing else. No effect on Swarm."
                type: boolean
                default: false
            x-kubernetes-validations:
            - rule: "(has(self.layout) ? self.layout : 'Separate') == (has(oldSelf.layout) ? oldSelf.layout : 'Separate')"
              message: "spec.layout cannot be changed. Create a cluster with another name in the new layout, and restore a backup into it with spec.bootstrap.fromBackup. (rule layout-fixed)"
              messageExpression: "'spec.layout cannot be changed. Create a cluster with another name in the new layout, and restore a backup into it with spec.bootstrap.fromBackup. Given: %s before, now %s (rule layout-fixed).'.format([(has(oldSelf.layout) ? oldSelf.layout : 'Separate'), (has(self.layout) ? self.layout : 'Separate')])"
              fieldPath: ".layout"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || self.acceptors.replicas in [1, 3, 5]"
              message: "spec.acceptors.replicas must be 1, 3 or 5 when spec.layout is Combined. (rule layout-replicas)"
              messageExpression: "'spec.acceptors.replicas must be 1, 3 or 5 when spec.layout is Combined. Given: %s (rule layout-replicas).'.format([self.acceptors.replicas])"
              fieldPath: ".acceptors.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.proposers.replicas == 2)"
              message: "spec.proposers.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.proposers.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.proposers.resources.requests.cpu == '100m' && (!has(self.proposers.resources.requests.memory) || self.proposers.resources.requests.memory == '128Mi') && !has(self.proposers.resources.limits.cpu) && !has(self.proposers.resources.limits.memory))"
              message: "spec.proposers.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.proposers.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.proposers.podTemplate.nodeSelector) || size(self.proposers.podTemplate.nodeSelector) == 0) && (!has(self.proposers.podTemplate.labels) || size(self.proposers.podTemplate.labels) == 0) && (!has(self.proposers.podTemplate.annotations) || size(self.proposers.podTemplate.annotations) == 0) && !has(self.proposers.podTemplate.tolerations) && !has(self.proposers.podTemplate.priorityClassName) && !has(self.proposers.podTemplate.affinity) && !has(self.proposers.podTemplate.securityContext) && !has(self.proposers.podTemplate.env) && !has(self.proposers.podTemplate.volumes) && !has(self.proposers.podTemplate.volumeMounts))"
              message: "spec.proposers.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.proposers.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".proposers.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.learners.replicas) || self.learners.replicas == 2))"
              message: "spec.learners.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.learners.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.learners.resources.requests.cpu == '100m' && (!has(self.learners.resources.requests.memory) || self.learners.resources.requests.memory == '128Mi') && !has(self.learners.resources.limits.cpu) && !has(self.learners.resources.limits.memory))"
              message: "spec.learners.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.learners.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.learners.podTemplate.nodeSelector) || size(self.learners.podTemplate.nodeSelector) == 0) && (!has(self.learners.podTemplate.labels) || size(self.learners.podTemplate.labels) == 0) && (!has(self.learners.podTemplate.annotations) || size(self.learners.podTemplate.annotations) == 0) && !has(self.learners.podTemplate.tolerations) && !has(self.learners.podTemplate.priorityClassName) && !has(self.learners.podTemplate.affinity) && !has(self.learners.podTemplate.securityContext) && !has(self.learners.podTemplate.env) && !has(self.learners.podTemplate.volumes) && !has(self.learners.podTemplate.volumeMounts))"
              message: "spec.learners.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.learners.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.clients.replicas == 2)"
              message: "spec.clients.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. (rule layout-fields)"
              messageExpression: "'spec.clients.replicas must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.replicas. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.replicas"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.clients.resources.requests.cpu == '100m' && (!has(self.clients.resources.requests.memory) || self.clients.resources.requests.memory == '128Mi') && !has(self.clients.resources.limits.cpu) && !has(self.clients.resources.limits.memory))"
              message: "spec.clients.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. (rule layout-fields)"
              messageExpression: "'spec.clients.resources must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.resources. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.resources"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.clients.podTemplate.nodeSelector) || size(self.clients.podTemplate.nodeSelector) == 0) && (!has(self.clients.podTemplate.labels) || size(self.clients.podTemplate.labels) == 0) && (!has(self.clients.podTemplate.annotations) || size(self.clients.podTemplate.annotations) == 0) && !has(self.clients.podTemplate.tolerations) && !has(self.clients.podTemplate.priorityClassName) && !has(self.clients.podTemplate.affinity) && !has(self.clients.podTemplate.securityContext) && !has(self.clients.podTemplate.env) && !has(self.clients.podTemplate.volumes) && !has(self.clients.podTemplate.volumeMounts))"
              message: "spec.clients.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. (rule layout-fields)"
              messageExpression: "'spec.clients.podTemplate must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.podTemplate. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".clients.podTemplate"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || (self.learners.storage.size == '10Gi' && !has(self.learners.storage.storageClassName) && (!has(self.learners.storage.labels) || size(self.learners.storage.labels) == 0) && (!has(self.learners.storage.annotations) || size(self.learners.storage.annotations) == 0) && !has(self.learners.storage.maxSize) && self.learners.storage.reclaimPolicy == 'Retain')"
              message: "spec.learners.storage must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.storage. (rule layout-fields)"
              messageExpression: "'spec.learners.storage must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.acceptors.storage. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".learners.storage"
            - rule: "!(has(self.layout) && self.layout == 'Combined') || ((!has(self.placement.learnerNodes) || size(self.placement.learnerNodes) == 0))"
              message: "spec.placement.learnerNodes must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.placement.acceptorNodes. (rule layout-fields)"
              messageExpression: "'spec.placement.learnerNodes must be omitted when spec.layout is Combined, because the acceptors have all roles. Use spec.placement.acceptorNodes. Given: %s (rule layout-fields).'.format([self.layout])"
              fieldPath: ".placement.learnerNodes"
            - rule: "!has(self.preferredLeaders) || self.preferredLeaders.all(name, name.startsWith((has(self.layout) && self.layout == 'Combined') ? 'acceptor' : 'proposer') && int(name.substring(8)) % 10 > 0 && int(name.substring(8)) % ((has(self.layout) && self.layout == 'Combined') ? 10 : 100) <= ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.proposers.replicas))"
              message: "spec.preferredLeaders must list only existing nodes with the proposer role: proposers, or acceptors in the Combined layout. (rule preferred-leaders)"
              messageExpression: "'spec.preferredLeaders must list only existing nodes with the proposer role: proposers, or acceptors in the Combined layout. Given: %s (rule preferred-leaders).'.format([self.preferredLeaders])"
              fieldPath: ".preferredLeaders"
            - rule: "self.acceptors.allowEven || self.acceptors.replicas % 2 == 1"
              message: "spec.acceptors.replicas must be odd: an even number adds no fault tolerance. To allow it, set spec.acceptors.allowEven: true. (rule acceptors-odd)"
              messageExpression: "'spec.acceptors.replicas must be odd: an even number adds no fault tolerance. To allow it, set spec.acceptors.allowEven: true. Given: %s (rule acceptors-odd).'.format([self.acceptors.replicas])"
              fieldPath: ".acceptors.replicas"
            - rule: "!has(self.consensus.trimCopies) || self.consensus.trimCopies <= ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : (has(self.learners.replicas) ? self.learners.replicas : has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2))"
              message: "spec.consensus.trimCopies must be at most the number of learners, or acceptors never trim their log and their disks fill. (rule trim-copies)"
              messageExpression: "'spec.consensus.trimCopies must be at most the number of learners, or acceptors never trim their log and their disks fill. Given: %s and %s (rule trim-copies).'.format([self.consensus.trimCopies, ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : (has(self.learners.replicas) ? self.learners.replicas : has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2))])"
              fieldPath: ".consensus.trimCopies"
            - rule: "self.consensus.electionMinimumMilliseconds >= 4 * self.consensus.heartbeatMilliseconds"
              message: "spec.consensus.electionMinimumMilliseconds must be at least four times spec.consensus.heartbeatMilliseconds. (rule election-heartbeats)"
              messageExpression: "'spec.consensus.electionMinimumMilliseconds must be at least four times spec.consensus.heartbeatMilliseconds. Given: %s and %s (rule election-heartbeats).'.format([self.consensus.electionMinimumMilliseconds, self.consensus.heartbeatMilliseconds])"
              fieldPath: ".consensus.electionMinimumMilliseconds"
            - rule: "!has(self.consensus.maxRequestBytes) || self.consensus.maxRequestBytes <= 1572864 || self.consensus.journalSegmentMebibytes >= 16"
              message: "spec.consensus.journalSegmentMebibytes must be at least 16 when spec.consensus.maxRequestBytes is above 1572864. (rule request-segment)"
              messageExpression: "'spec.consensus.journalSegmentMebibytes must be at least 16 when spec.consensus.maxRequestBytes is above 1572864. Given: %s and %s (rule request-segment).'.format([self.consensus.journalSegmentMebibytes, self.consensus.maxRequestBytes])"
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
              message: "spec.acceptors.storage.size must be at least four times spec.consensus.journalSegmentMebibytes, to hold four journal segments. (rule storage-size)"
              messageExpression: "'spec.acceptors.storage.size must be at least four times spec.consensus.journalSegmentMebibytes, to hold four journal segments. Given: %s and %s (rule storage-size).'.format([self.acceptors.storage.size, self.consensus.journalSegmentMebibytes])"
              fieldPath: ".acceptors.storage.size"
            - rule: "!has(self.acceptors.storage.maxSize) || quantity(string(self.acceptors.storage.maxSize)).compareTo(quantity(string(self.acceptors.storage.size))) >= 0"
              message: "spec.acceptors.storage.maxSize must be at least spec.acceptors.storage.size. (rule storage-max)"
              messageExpression: "'spec.acceptors.storage.maxSize must be at least spec.acceptors.storage.size. Given: %s and %s (rule storage-max).'.format([self.acceptors.storage.maxSize, self.acceptors.storage.size])"
              fieldPath: ".acceptors.storage.maxSize"
            - rule: "quantity(string(self.learners.storage.size)).asApproximateFloat() >= double(4 * 1048576 * self.consensus.journalSegmentMebibytes)"
              message: "spec.learners.storage.size must be at least four times spec.consensus.journalSegmentMebibytes, to hold four journal segments. (rule storage-size)"
              messageExpression: "'spec.learners.storage.size must be at least four times spec.consensus.journalSegmentMebibytes, to hold four journal segments. Given: %s and %s (rule storage-size).'.format([self.learners.storage.size, self.consensus.journalSegmentMebibytes])"
              fieldPath: ".learners.storage.size"
            - rule: "!has(self.learners.storage.maxSize) || quantity(string(self.learners.storage.maxSize)).compareTo(quantity(string(self.learners.storage.size))) >= 0"
              message: "spec.learners.storage.maxSize must be at least spec.learners.storage.size. (rule storage-max)"
              messageExpression: "'spec.learners.storage.maxSize must be at least spec.learners.storage.size. Given: %s and %s (rule storage-max).'.format([self.learners.storage.maxSize, self.learners.storage.size])"
              fieldPath: ".learners.storage.maxSize"
            - rule: "!has(self.acceptors.resources.limits.cpu) || !has(self.acceptors.resources.requests.cpu) || quantity(string(self.acceptors.resources.limits.cpu)).compareTo(quantity(string(self.acceptors.resources.requests.cpu))) >= 0"
              message: "spec.acceptors.resources.limits.cpu must be at least spec.acceptors.resources.requests.cpu. (rule requests-limits)"
              messageExpression: "'spec.acceptors.resources.limits.cpu must be at least spec.acceptors.resources.requests.cpu. Given: %s and %s (rule requests-limits).'.format([self.acceptors.resources.limits.cpu, self.acceptors.resources.requests.cpu])"
              fieldPath: ".acceptors.resources.limits.cpu"
            - rule: "!has(self.acceptors.resources.limits.memory) || !has(self.acceptors.resources.requests.memory) || quantity(string(self.acceptors.resources.limits.memory)).compareTo(quantity(string(self.acceptors.resources.requests.memory))) >= 0"
              message: "spec.acceptors.resources.limits.memory must be at least spec.acceptors.resources.requests.memory. (rule requests-limits)"
              messageExpression: "'spec.acceptors.resources.limits.memory must be at least spec.acceptors.resources.requests.memory. Given: %s and %s (rule requests-limits).'.format([self.acceptors.resources.limits.memory, self.acceptors.resources.requests.memory])"
              fieldPath: ".acceptors.resources.limits.memory"
            - rule: "!has(self.proposers.resources.limits.cpu) || !has(self.proposers.resources.requests.cpu) || quantity(string(self.proposers.resources.limits.cpu)).compareTo(quantity(string(self.proposers.resources.requests.cpu))) >= 0"
              message: "spec.proposers.resources.limits.cpu must be at least spec.proposers.resources.requests.cpu. (rule requests-limits)"
              messageExpression: "'spec.proposers.resources.limits.cpu must be at least spec.proposers.resources.requests.cpu. Given: %s and %s (rule requests-limits).'.format([self.proposers.resources.limits.cpu, self.proposers.resources.requests.cpu])"
              fieldPath: ".proposers.resources.limits.cpu"
            - rule: "!has(self.proposers.resources.limits.memory) || !has(self.proposers.resources.requests.memory) || quantity(string(self.proposers.resources.limits.memory)).compareTo(quantity(string(self.proposers.resources.requests.memory))) >= 0"
              message: "spec.proposers.resources.limits.memory must be at least spec.proposers.resources.requests.memory. (rule requests-limits)"
              messageExpression: "'spec.proposers.resources.limits.memory must be at least spec.proposers.resources.requests.memory. Given: %s and %s (rule requests-limits).'.format([self.proposers.resources.limits.memory, self.proposers.resources.requests.memory])"
              fieldPath: ".proposers.resources.limits.memory"
            - rule: "!has(self.learners.resources.limits.cpu) || !has(self.learners.resources.requests.cpu) || quantity(string(self.learners.resources.limits.cpu)).compareTo(quantity(string(self.learners.resources.requests.cpu))) >= 0"
              message: "spec.learners.resources.limits.cpu must be at least spec.learners.resources.requests.cpu. (rule requests-limits)"
              messageExpression: "'spec.learners.resources.limits.cpu must be at least spec.learners.resources.requests.cpu. Given: %s and %s (rule requests-limits).'.format([self.learners.resources.limits.cpu, self.learners.resources.requests.cpu])"
              fieldPath: ".learners.resources.limits.cpu"
            - rule: "!has(self.learners.resources.limits.memory) || !has(self.learners.resources.requests.memory) || quantity(string(self.learners.resources.limits.memory)).compareTo(quantity(string(self.learners.resources.requests.memory))) >= 0"
              message: "spec.learners.resources.limits.memory must be at least spec.learners.resources.requests.memory. (rule requests-limits)"
              messageExpression: "'spec.learners.resources.limits.memory must be at least spec.learners.resources.requests.memory. Given: %s and %s (rule requests-limits).'.format([self.learners.resources.limits.memory, self.learners.resources.requests.memory])"
              fieldPath: ".learners.resources.limits.memory"
            - rule: "!has(self.clients.resources.limits.cpu) || !has(self.clients.resources.requests.cpu) || quantity(string(self.clients.resources.limits.cpu)).compareTo(quantity(string(self.clients.resources.requests.cpu))) >= 0"
              message: "spec.clients.resources.limits.cpu must be at least spec.clients.resources.requests.cpu. (rule requests-limits)"
              messageExpression: "'spec.clients.resources.limits.cpu must be at least spec.clients.resources.requests.cpu. Given: %s and %s (rule requests-limits).'.format([self.clients.resources.limits.cpu, self.clients.resources.requests.cpu])"
              fieldPath: ".clients.resources.limits.cpu"
            - rule: "!has(self.clients.resources.limits.memory) || !has(self.clients.resources.requests.memory) || quantity(string(self.clients.resources.limits.memory)).compareTo(quantity(string(self.clients.resources.requests.memory))) >= 0"
              message: "spec.clients.resources.limits.memory must be at least spec.clients.resources.requests.memory. (rule requests-limits)"
              messageExpression: "'spec.clients.resources.limits.memory must be at least spec.clients.resources.requests.memory. Given: %s and %s (rule requests-limits).'.format([self.clients.resources.limits.memory, self.clients.resources.requests.memory])"
              fieldPath: ".clients.resources.limits.memory"
            - rule: "!has(self.publish.webFrom) || !has(self.publish.clientFrom) || self.publish.webFrom >= self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas) || self.publish.clientFrom >= self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + (has(self.learners.replicas) ? self.learners.replicas : has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2) + self.clients.replicas))"
              message: "The ports from spec.publish.clientFrom must not overlap the ports from spec.publish.webFrom. (rule ports-collide)"
              messageExpression: "'The ports from spec.publish.clientFrom must not overlap the ports from spec.publish.webFrom. Given: %s and %s (rule ports-collide).'.format([self.publish.webFrom, self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "!has(self.publish.webFrom) || self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + (has(self.learners.replicas) ? self.learners.replicas : has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2) + self.clients.replicas)) <= 65536"
              message: "spec.publish.webFrom must be low enough that no port is above 65535. (rule ports-end)"
              messageExpression: "'spec.publish.webFrom must be low enough that no port is above 65535. Given: %s (rule ports-end).'.format([self.publish.webFrom])"
              fieldPath: ".publish.webFrom"
            - rule: "!has(self.publish.webFrom) || [2377, 7946].all(port, port < self.publish.webFrom || port >= self.publish.webFrom + (self.acceptors.replicas + ((has(self.layout) && self.layout == 'Combined') ? 0 : self.proposers.replicas + (has(self.learners.replicas) ? self.learners.replicas : has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2) + self.clients.replicas)))"
              message: "The ports from spec.publish.webFrom must not include 2377 or 7946, which Swarm itself listens on. (rule ports-reserved)"
              messageExpression: "'The ports from spec.publish.webFrom must not include 2377 or 7946, which Swarm itself listens on. Given: %s (rule ports-reserved).'.format([self.publish.webFrom])"
              fieldPath: ".publish.webFrom"
            - rule: "!has(self.publish.clientFrom) || self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas) <= 65536"
              message: "spec.publish.clientFrom must be low enough that no port is above 65535. (rule ports-end)"
              messageExpression: "'spec.publish.clientFrom must be low enough that no port is above 65535. Given: %s (rule ports-end).'.format([self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "!has(self.publish.clientFrom) || [2377, 7946].all(port, port < self.publish.clientFrom || port >= self.publish.clientFrom + ((has(self.layout) && self.layout == 'Combined') ? self.acceptors.replicas : self.clients.replicas))"
              message: "The ports from spec.publish.clientFrom must not include 2377 or 7946, which Swarm itself listens on. (rule ports-reserved)"
              messageExpression: "'The ports from spec.publish.clientFrom must not include 2377 or 7946, which Swarm itself listens on. Given: %s (rule ports-reserved).'.format([self.publish.clientFrom])"
              fieldPath: ".publish.clientFrom"
            - rule: "self.publish.mode != 'Ingress' || self.publish.endpointMode == 'VirtualIP'"
              message: "spec.publish.endpointMode must be VirtualIP when spec.publish.mode is Ingress. (rule ingress-endpoint)"
              messageExpression: "'spec.publish.endpointMode must be VirtualIP when spec.publish.mode is Ingress. Given: %s (rule ingress-endpoint).'.format([self.publish.endpointMode])"
              fieldPath: ".publish.endpointMode"
            - rule: "!has(self.placement.acceptorNodes) || size(self.placement.acceptorNodes) == 0 || !has(self.acceptors.replicas) || size(self.placement.acceptorNodes) == self.acceptors.replicas"
              message: "spec.placement.acceptorNodes must name one host for each node (spec.acceptors.replicas), or none. (rule hosts-count)"
              messageExpression: "'spec.placement.acceptorNodes must name one host for each node (spec.acceptors.replicas), or none. Given: %s and %s (rule hosts-count).'.format([size(self.placement.acceptorNodes), self.acceptors.replicas])"
              fieldPath: ".placement.acceptorNodes"
            - rule: "!has(self.placement.learnerNodes) || size(self.placement.learnerNodes) == 0 || !has(self.learners.replicas) || size(self.placement.learnerNodes) == self.learners.replicas"
              message: "spec.placement.learnerNodes must name one host for each node (spec.learners.replicas), or none. (rule hosts-count)"
              messageExpression: "'spec.placement.learnerNodes must name one host for each node (spec.learners.replicas), or none. Given: %s and %s (rule hosts-count).'.format([size(self.placement.learnerNodes), self.learners.replicas])"
              fieldPath: ".placement.learnerNodes"
            - rule: "self.placement.acceptorSpread != 'Required' || !has(self.placement.acceptorNodes) || self.placement.acceptorNodes.all(host, self.placement.acceptorNodes.exists_one(other, other == host))"
              message: "spec.placement.acceptorNodes must not repeat a host when spec.placement.acceptorSpread is Required. (rule acceptor-hosts)"
              messageExpression: "'spec.placement.acceptorNodes must not repeat a host when spec.placement.acceptorSpread is Required. Given: %s (rule acceptor-hosts).'.format([self.placement.acceptorNodes.join(', ')])"
              fieldPath: ".placement.acceptorNodes"
            - rule: "self.clients.service.type == 'LoadBalancer' || !has(self.clients.service.loadBalancerClass)"
              message: "spec.clients.service.loadBalancerClass must be omitted unless spec.clients.service.type is LoadBalancer. (rule service-type)"
              messageExpression: "'spec.clients.service.loadBalancerClass must be omitted unless spec.clients.service.type is LoadBalancer. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.loadBalancerClass"
            - rule: "self.clients.service.type == 'LoadBalancer' || !has(self.clients.service.loadBalancerSourceRanges)"
              message: "spec.clients.service.loadBalancerSourceRanges must be omitted unless spec.clients.service.type is LoadBalancer. (rule service-type)"
              messageExpression: "'spec.clients.service.loadBalancerSourceRanges must be omitted unless spec.clients.service.type is LoadBalancer. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.loadBalancerSourceRanges"
            - rule: "self.clients.service.type != 'ClusterIP' || !has(self.clients.service.externalTrafficPolicy)"
              message: "spec.clients.service.externalTrafficPolicy must be omitted unless spec.clients.service.type is LoadBalancer or NodePort. (rule service-type)"
              messageExpression: "'spec.clients.service.externalTrafficPolicy must be omitted unless spec.clients.service.type is LoadBalancer or NodePort. Given: %s (rule service-type).'.format([self.clients.service.type])"
              fieldPath: ".clients.service.externalTrafficPolicy"
            - rule: "self.networkPolicy.enabled || !has(self.networkPolicy.clientsFrom)"
              message: "spec.networkPolicy.clientsFrom needs spec.networkPolicy.enabled, or it would keep nobody out. (rule policy-clients)"
              messageExpression: "'spec.networkPolicy.clientsFrom needs spec.networkPolicy.enabled, or it would keep nobody out. Given: %s (rule policy-clients).'.format([self.networkPolicy.enabled])"
              fieldPath: ".networkPolicy.clientsFrom"
            - rule: "!has(self.network.ipFamilies) || size(self.network.ipFamilies) < 2 || (self.network.ipFamilies[0] != self.network.ipFamilies[1] && has(self.network.ipFamilyPolicy) && self.network.ipFamilyPolicy != 'SingleStack')"
              message: "spec.network.ipFamilies may have two entries only if they differ and spec.network.ipFamilyPolicy is PreferDualStack or RequireDualStack. (rule ip-families)"
              messageExpression: "'spec.network.ipFamilies may have two entries only if they differ and spec.network.ipFamilyPolicy is PreferDualStack or RequireDualStack. Given: %s (rule ip-families).'.format([self.network.ipFamilies.join(', ')])"
              fieldPath: ".network.ipFamilies"
            - rule: "self.consensus.autoCompactionRetention.matches('^[0-9]+$') ? self.consensus.autoCompactionMode == 'revision' || int(self.consensus.autoCompactionRetention) <= 87600 : self.consensus.autoCompactionMode == 'periodic'"
              message: "spec.consensus.autoCompactionRetention must be a number of revisions when spec.consensus.autoCompactionMode is revision, and a duration or at most 87600 hours when it is periodic. (rule retention-mode)"
              messageExpression: "'spec.consensus.autoCompactionRetention must be a number of revisions when spec.consensus.autoCompactionMode is revision, and a duration or at most 87600 hours when it is periodic. Given: %s and %s (rule retention-mode).'.format([self.consensus.autoCompactionRetention, self.consensus.autoCompactionMode])"
              fieldPath: ".consensus.autoCompactionRetention"
            - rule: "has(self.tls.issuerRef) == ((has(self.tls.source) ? self.tls.source : 'no source') == 'CertManager')"
              message: "spec.tls.issuerRef is required when spec.tls.source is CertManager, and not allowed otherwise. (rule tls-source)"
              messageExpression: "'spec.tls.issuerRef is required when spec.tls.source is CertManager, and not allowed otherwise. Given: %s (rule tls-source).'.format([(has(self.tls.source) ? self.tls.source : 'no source')])"
              fieldPath: ".tls.issuerRef"
            - rule: "has(self.tls.nodesSecret) == ((has(self.tls.source) ? self.tls.source : 'no source') == 'Secrets')"
              message: "spec.tls.nodesSecret is required when spec.tls.source is Secrets, and not allowed otherwise. (rule tls-source)"
              messageExpression: "'spec.tls.nodesSecret is required when spec.tls.source is Secrets, and not allowed otherwise. Given: %s (rule tls-source).'.format([(has(self.tls.source) ? self.tls.source : 'no source')])"
              fieldPath: ".tls.nodesSecret"
            - rule: "!has(self.auth.enabled) || !self.auth.enabled || (has(self.tls.source) ? self.tls.source : 'no source') != 'None'"
              message: "spec.auth.enabled needs a spec.tls.source such as Operator: without TLS anybody can read passwords and impersonate a node. (rule auth-tls)"
              messageExpression: "'spec.auth.enabled needs a spec.tls.source such as Operator: without TLS anybody can read passwords and impersonate a node. Given: %s (rule auth-tls).'.format([(has(self.tls.source) ? self.tls.source : 'no source')])"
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
            - rule: "!has(self.learners.serviceAccount) || !has(self.learners.serviceAccount.name) || !has(self.learners.serviceAccount.annotations) || size(self.learners.serviceAccount.annotations) == 0"
              message: "spec.learners.serviceAccount.name cannot be combined with annotations. Annotate the existing ServiceAccount directly. (rule service-account)"
              messageExpression: "'spec.learners.serviceAccount.name cannot be combined with annotations. Annotate the existing ServiceAccount directly. Given: %s (rule service-account).'.format([self.learners.serviceAccount.name])"
              fieldPath: ".learners.serviceAccount.name"
            - rule: "!has(self.replicaOf) || size(self.replicaOf.endpoints) > 0"
              message: "spec.replicaOf.endpoints must have one or more valid URLs, such as https://etcd1:2379. (rule replica-endpoints)"
              messageExpression: "'spec.replicaOf.endpoints must have one or more valid URLs, such as https://etcd1:2379. Given: %s (rule replica-endpoints).'.format([self.replicaOf.endpoints])"
              fieldPath: ".replicaOf.endpoints"
            - rule: "!has(self.replicaOf) || !has(self.replicaOf.user) || has(self.replicaOf.passwordSecret)"
              message: "spec.replicaOf.user needs spec.replicaOf.passwordSecret. To log in by certificate, omit the user. (rule replica-user)"
              messageExpression: "'spec.replicaOf.user needs spec.replicaOf.passwordSecret. To log in by certificate, omit the user. Given: %s (rule replica-user).'.format([self.replicaOf.user])"
              fieldPath: ".replicaOf.user"
            - rule: "!has(self.podTemplate.labels) || self.podTemplate.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.podTemplate.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.podTemplate.labels.map(key, key)])"
              fieldPath: ".podTemplate.labels"
            - rule: "!has(self.podTemplate.annotations) || self.podTemplate.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.podTemplate.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.podTemplate.annotations.map(key, key)])"
              fieldPath: ".podTemplate.annotations"
            - rule: "!has(self.acceptors.storage.labels) || self.acceptors.storage.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.acceptors.storage.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.acceptors.storage.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.acceptors.storage.labels.map(key, key)])"
              fieldPath: ".acceptors.storage.labels"
            - rule: "!has(self.acceptors.storage.annotations) || self.acceptors.storage.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.acceptors.storage.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.acceptors.storage.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.acceptors.storage.annotations.map(key, key)])"
              fieldPath: ".acceptors.storage.annotations"
            - rule: "!has(self.learners.storage.labels) || self.learners.storage.labels.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.learners.storage.labels must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.learners.storage.labels must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.learners.storage.labels.map(key, key)])"
              fieldPath: ".learners.storage.labels"
            - rule: "!has(self.learners.storage.annotations) || self.learners.storage.annotations.all(key, !key.startsWith('paxos.dev/') && !key.startsWith('com.docker.'))"
              message: "A key of spec.learners.storage.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. (rule reserved-keys)"
              messageExpression: "'A key of spec.learners.storage.annotations must not begin with paxos.dev/ or com.docker.: those are reserved. Given: %s (rule reserved-keys).'.format([self.learners.storage.annotations.map(key, key)])"
              fieldPath: ".learners.storage.annotations"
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
            description: "The cluster's observed state. Only the operator writes it."
            type: object
            properties:
              observedGeneration:
                description: "The generation of the spec that the operator has seen; -1 before it has seen any."
                type: integer
                format: int64
              keptBy:
                description: "The operator installation that manages this cluster. Other installations do not change it."
                type: string
              phase:
                description: "The cluster's state in one word, for display. Programs should read status.conditions."
                type: string
              clusterId:
                description: "The cluster ID, 16 hexadecimal digits. It is set once, when the cluster forms."
                type: string
              timeline:
                description: "The ID of the backup archive's current timeline (history branch): 8 hexadecimal digits."
                type: string
              backup:
                description: "What can be restored from the archive. Absent without spec.backup."
                type: object
                properties:
                  restorableFrom:
                    description: "The earliest time from which point-in-time recovery is possible without a gap up to restorableTo."
                    type: string
                    format: date-time
                  restorableTo:
                    description: "The latest time that can be restored. This field may be up to two minutes behind the backup archive."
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
                    description: "When archiving was suspended because the archive's volume prevented the learners from starting."
                    type: string
                    format: date-time
              restore:
                description: "What this cluster was restored from, or that spec.bootstrap was ignored. Absent if it never had spec.bootstrap."
                type: object
                properties:
                  phase:
                    description: "The phase of the restore. The final phases are Restored, Empty (allowEmpty found an empty archive) and Ignored (the store already had data)."
                    type: string
                    enum:
                    - Pending
                    - Restoring
                    - Restored
                    - Empty
                    - Ignored
                    default: Pending
                  source:
                    description: "The restore source from spec.bootstrap: the archive's URL, then # and the recovery target."
                    type: string
                    default: ""
                  clusterId:
                    description: "The id of the cluster whose data was restored."
                    type: string
                  revision:
                    description: "The last revision that was restored from the backed-up cluster."
                    type: integer
                    format: int64
                  newSecrets:
                    description: "The Secrets whose CA or password is new, because the archive did not have it. A saved one that is put back leaves the list."
                    type: array
                    maxItems: 300
                    items:
                      type: string
                  finishedAt:
                    description: "When the operator saw the restore end, as Restored, Empty or Ignored."
                    type: string
                    format: date-time
              recovery:
                description: "The ways back from a lost majority of the acceptors, or the progress of kubectl paxos recover."
                type: object
                properties:
                  phase:
                    description: "Possible while the majority is missing. After a request: Saving (or Failed), Stopping, Restoring and Recovered."
                    type: string
                    default: ""
                  message:
                    description: "What the recovery does or waits for."
                    type: string
                    default: ""
                  outage:
                    description: "Identifies the cluster and its outage. A request counts only for the outage that it names."
                    type: string
                    default: ""
                  request:
                    description: "The value of the annotation paxos.dev/recover that the operator has seen."
                    type: string
                  source:
                    description: "The source that is in use, or else the one that loses least; absent if a person has to choose."
                    type: string
                  sources:
                    description: "The sources of data."
                    type: array
                    maxItems: 4
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    items:
                      description: "An item of the list."
                      type: object
                      required:
                      - name
                      properties:
                        name:
                          description: "survivors, archive, or a replica's primary."
                          type: string
                        has:
                          description: "The data that it has."
                          type: string
                        host:
                          description: "The host of the survivor, where a new node must mount its volume."
                          type: string
                        loses:
                          description: "What a recovery from it loses."
                          type: string
                        obstacle:
                          description: "Why it cannot be used; absent if it can."
                          type: string
                  archivedUntil:
                    description: "The latest time that the archive is known to reach."
                    type: string
                    format: date-time
              replica:
                description: "The state of replication from another cluster. Present with spec.replicaOf, and on both clusters of a pair."
                type: object
                properties:
                  state:
                    description: "The state of replication in one word, such as Streaming or SourceUnreachable. Primary after a promotion."
                    type: string
                    default: ""
                  message:
                    description: "The state as text, with the next step if one is needed."
                    type: string
                    default: ""
                  readOnly:
                    description: "Whether the cluster is a replica, and so refuses writes."
                    type: boolean
                    default: false
                  source:
                    description: "The source's client URLs, separated by commas."
                    type: string
                    default: ""
                  revision:
                    description: "The replica's revision. This field and the following are absent on a primary."
                    type: integer
                    format: int64
                  sourceRevision:
                    description: "The highest revision that was seen at the source."
                    type: integer
                    format: int64
                  lagMilliseconds:
                    description: "For how long the replica has not been known to have all of the source's changes."
                    type: integer
                    format: int64
                  lastComparison:
                    description: "When the last complete comparison with the source ended; absent if none has."
                    type: string
                    format: date-time
                  observedAt:
                    description: "When these values were read. They are updated when the state changes, and otherwise about once a minute."
                    type: string
                    format: date-time
              partner:
                description: "The other cluster of the pair, if it is a PaxosCluster that the operator sees."
                type: object
                properties:
                  namespace:
                    description: "The namespace of its PaxosCluster."
                    type: string
                    default: ""
                  name:
                    description: "The name of its PaxosCluster."
                    type: string
                    default: ""
                  clusterId:
                    description: "Its cluster id."
                    type: string
                    default: ""
                  seenAt:
                    description: "When the operator last saw that resource, to about a minute."
                    type: string
                    format: date-time
                  mayBePromoted:
                    description: "Whether it may have replaced this cluster as the primary. The operator then never forgets it."
                    type: boolean
                    default: false
                  deleted:
                    description: "Whether it is deleted, and is yet to be forgotten."
                    type: boolean
                    default: false
              initialized:
                description: "Whether the cluster has been bootstrapped. After that, an acceptor with an empty disk can only join it, and never forms a new cluster."
                type: boolean
              epoch:
                description: "The version number of the set of acceptors (voting members). It increases with each membership change."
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
                    description: "The leader's ballot (comparable to a Raft term). It consists of the membership version (epoch), the election round and the proposer that owns it."
                    type: string
                    default: ""
              version:
                description: "The running and the desired version."
                type: object
                properties:
                  current:
                    description: "The version that every node has; absent while they differ."
                    type: string
                  target:
                    description: "The version in the spec."
                    type: string
                    default: ""
              clusterVersion:
                description: "The highest cluster version that a node has reported, such as 0.8. The operator refuses a spec.version below it."
                type: string
              defaults:
                description: "The version whose defaults the cluster was founded with, and keeps: 0.9, or 0.1 for any earlier one."
                type: string
              security:
                description: "The TLS and the authentication that the cluster has, and keeps while the spec leaves them out."
                type: object
                properties:
                  tls:
                    description: "The source of the certificates; None without TLS."
                    type: string
                    maxLength: 16
                    default: ""
                  users:
                    description: "Whether callers must log in. If not, everybody who reaches the cluster can read and write all keys."
                    type: boolean
                    default: false
                  record:
                    description: "What applies while spec.tls or spec.auth is left out, as JSON. The claims have a copy."
                    type: string
                    default: ""
              acceptors:
                description: "The acceptors."
                type: object
                properties:
                  voting:
                    description: "The number of voting acceptors: their pod is running and their disk belongs to this cluster."
                    type: integer
                    format: int32
                    default: 0
                  claimed:
                    description: "The size that the acceptors' largest PersistentVolumeClaim requests."
                    type: string
                    maxLength: 32
                  granted:
                    description: "The size that all volumes of the acceptors have reached. spec.acceptors.storage.size can be lowered to it."
                    type: string
                    maxLength: 32
                  faultTolerance:
                    description: "How many hosts can fail without losing the quorum."
                    type: integer
                    format: int32
                    default: 0
                  change:
                    description: "The acceptor membership change that is pending or in progress, if any."
                    type: object
                    properties:
                      phase:
                        description: "The membership change's phase, in order: Preparing (not yet sent to the leader), Proposed, Decided (committed to the log), Switched (the new acceptors vote), Started (elections no longer need the old acceptors) and Complete (their disks are no longer needed)."
                        type: string
                        default: ""
                      target:
                        description: "The acceptors after the change."
                        type: array
                        maxItems: 64
                        items:
                          type: string
                      waiting:
                        description: "What the membership change is waiting for, if anything."
                        type: string
                  retiredClaims:
                    description: "Unused PersistentVolumeClaims of removed acceptors, which you can delete. At most 32 are listed."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                  desired:
                    description: "The desired number of nodes."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "The number of existing pods."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "The number of nodes that pass their readiness probe and report themselves ready."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "The number of nodes with the current pod template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and desired nodes, such as 3/3."
                    type: string
                    default: ""
              proposers:
                description: "The proposers."
                type: object
                properties:
                  desired:
                    description: "The desired number of nodes."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "The number of existing pods."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "The number of nodes that pass their readiness probe and report themselves ready."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "The number of nodes with the current pod template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and desired nodes, such as 3/3."
                    type: string
                    default: ""
              learners:
                description: "The learners' status, which the scale subresource also uses."
                type: object
                properties:
                  lagMax:
                    description: "How many log entries the slowest ready learner lags behind; absent while unknown."
                    type: integer
                    format: int64
                  claimed:
                    description: "The size that the learners' largest PersistentVolumeClaim requests."
                    type: string
                    maxLength: 32
                  granted:
                    description: "The size that all volumes of the learners have reached. spec.learners.storage.size can be lowered to it."
                    type: string
                    maxLength: 32
                  retiredClaims:
                    description: "Unused PersistentVolumeClaims of removed learners, which you can delete. At most 32 are listed."
                    type: array
                    maxItems: 32
                    items:
                      type: string
                  selector:
                    description: "The label selector of the learner pods, for the scale subresource."
                    type: string
                    default: ""
                  desired:
                    description: "The desired number of nodes."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "The number of existing pods."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "The number of nodes that pass their readiness probe and report themselves ready."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "The number of nodes with the current pod template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and desired nodes, such as 3/3."
                    type: string
                    default: ""
              clients:
                description: "The client nodes."
                type: object
                properties:
                  desired:
                    description: "The desired number of nodes."
                    type: integer
                    format: int32
                    default: 0
                  current:
                    description: "The number of existing pods."
                    type: integer
                    format: int32
                    default: 0
                  ready:
                    description: "The number of nodes that pass their readiness probe and report themselves ready."
                    type: integer
                    format: int32
                    default: 0
                  updated:
                    description: "The number of nodes with the current pod template."
                    type: integer
                    format: int32
                    default: 0
                  summary:
                    description: "Ready and desired nodes, such as 3/3."
                    type: string
                    default: ""
              members:
                description: "All desired or existing nodes, by name."
                type: array
                maxItems: 150
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - id
                items:
                  description: "An item of the list."
                  type: object
                  required:
                  - id
                  properties:
                    id:
                      description: "The node's name, such as acceptor1."
                      type: string
                    role:
                      description: "The node's role. In the Combined layout it is acceptor, and the node has the other roles too."
                      type: string
                      default: ""
                    pod:
                      description: "The pod's name."
                      type: string
                      default: ""
                    node:
                      description: "The Kubernetes node that runs the pod; absent until it is scheduled."
                      type: string
                    claim:
                      description: "The node's PersistentVolumeClaim, if it has one."
                      type: string
                    claimUid:
                      description: "The claim's UID, which reveals a claim that was recreated under the same name."
                      type: string
                    diskId:
                      description: "The ID stored on the node's disk; absent if the node has no disk or does not respond."
                      type: string
                    state:
                      description: "The state that the node reports, such as Ready or CatchingUp, or the pod's state if the node does not respond."
                      type: string
                      default: ""
                    reason:
                      description: "Why the node is not ready; absent if it is ready or does not respond."
                      type: string
                    ready:
                      description: "Whether the node is ready."
                      type: boolean
                      default: false
                    updated:
                      description: "Whether the node's pod has the current template."
                      type: boolean
                      default: false
                    version:
                      description: "The node's version; absent while it does not respond."
                      type: string
                    lag:
                      description: "How many committed log entries the node has not applied yet. Learners only."
                      type: integer
                      format: int64
                    silentSince:
                      description: "When the acceptor's host first appeared to be lost. The wait before the acceptor is replaced (spec.acceptors.onDataLoss.nodeLossDelay) counts from this time."
                      type: string
                      format: date-time
                    unreadySince:
                      description: "When the node became unready or stopped responding to the operator, although its pod is Ready."
                      type: string
                      format: date-time
                    restarting:
                      description: "True from when a rolling update stops the node until it is ready again. The update does not continue meanwhile."
                      type: boolean
              rollout:
                description: "The progress and reasons of a rolling update. Absent when all nodes are up to date."
                type: object
                properties:
                  updated:
                    description: "The number of nodes with the current pod template."
                    type: integer
                    format: int32
                    default: 0
                  total:
                    description: "The total number of nodes."
                    type: integer
                    format: int32
                    default: 0
                  reasons:
                    description: "Why the outdated pods must be replaced."
                    type: array
                    maxItems: 8
                    items:
                      type: string
                  waiting:
                    description: "What the rolling update is waiting for, if anything."
                    type: string
              requestedStep:
                description: "What the last reconciliation asked the nodes to change: spec.auth, spec.quotas, or the pod that is to give up the leadership. Absent if an action failed."
                type: string
              failingSince:
                description: "Since when an action has failed in every reconciliation. Absent if none failed in the last one."
                type: string
                format: date-time
              service:
                description: "The nodes' health summary: whether the cluster serves requests, and any problems. Absent while no node responds."
                type: string
              endpoints:
                description: "The endpoints for applications."
                type: object
                properties:
                  client:
                    description: "Host and port for applications in Kubernetes."
                    type: string
                    default: ""
              conditions:
                description: "The cluster's conditions. Ready, QuorumAvailable and Degraded are always present. TLS adds CertificatesValid, and a backup archive adds BackupHealthy and BackupVerified. BackupNotRestored, BootstrapIgnored, Reconciling, Stalled, Paused and Advice (a warning) appear only while true. A replica has ReplicaHealthy, and spec.replicaOf.promote adds Promoted."
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
                items:
                  description: "An item of the list."
                  type: object
                  required:
                  - type
                  - status
                  properties:
                    type:
                      description: "The type of the condition."
                      type: string
                    status:
                      description: "The status of the condition."
                      type: string
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                    reason:
                      description: "A machine-readable reason in CamelCase."
                      type: string
                      default: ""
                    message:
                      description: "A human-readable explanation, with the next step if one is needed."
                      type: string
                      default: ""
                    observedGeneration:
                      description: "The metadata.generation that the condition is based on."
                      type: integer
                      format: int64
                    lastTransitionTime:
                      description: "When the condition's status last changed."
                      type: string
                      format: date-time
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: "size(self.metadata.name) <= 40"
          message: "metadata.name must have at most 40 characters, because it is the prefix of pod and Service names. (rule name-length)"
          messageExpression: "'metadata.name must have at most 40 characters, because it is the prefix of pod and Service names. Given: %s (rule name-length).'.format([self.metadata.name])"
        - rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          message: "metadata.name must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label). (rule name-form)"
          messageExpression: "'metadata.name must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label). Given: %s (rule name-form).'.format([self.metadata.name])"
        - rule: "quantity(string(self.spec.acceptors.storage.size)).compareTo(quantity(string(oldSelf.spec.acceptors.storage.size))) >= 0 || (has(self.status) && has(self.status.acceptors) && ((has(self.status.acceptors.granted) && quantity(string(self.spec.acceptors.storage.size)).compareTo(quantity(self.status.acceptors.granted)) >= 0) || (has(self.status.acceptors.claimed) && quantity(string(self.spec.acceptors.storage.size)).compareTo(quantity(self.status.acceptors.claimed)) >= 0)))"
          message: "spec.acceptors.storage.size cannot be less than status.acceptors.granted, because volumes cannot shrink. (rule storage-grows)"
          messageExpression: "'spec.acceptors.storage.size cannot be less than status.acceptors.granted, because volumes cannot shrink. Given: %s before, now %s (rule storage-grows).'.format([oldSelf.spec.acceptors.storage.size, self.spec.acceptors.storage.size])"
          fieldPath: ".spec.acceptors.storage.size"
        - rule: "quantity(string(self.spec.learners.storage.size)).compareTo(quantity(string(oldSelf.spec.learners.storage.size))) >= 0 || (has(self.status) && has(self.status.learners) && ((has(self.status.learners.granted) && quantity(string(self.spec.learners.storage.size)).compareTo(quantity(self.status.learners.granted)) >= 0) || (has(self.status.learners.claimed) && quantity(string(self.spec.learners.storage.size)).compareTo(quantity(self.status.learners.claimed)) >= 0)))"
          message: "spec.learners.storage.size cannot be less than status.learners.granted, because volumes cannot shrink. (rule storage-grows)"
          messageExpression: "'spec.learners.storage.size cannot be less than status.learners.granted, because volumes cannot shrink. Given: %s before, now %s (rule storage-grows).'.format([oldSelf.spec.learners.storage.size, self.spec.learners.storage.size])"
          fieldPath: ".spec.learners.storage.size"
        - rule: "!has(self.status) || !has(self.status.initialized) || !self.status.initialized || ((has(self.spec.tls.source) ? self.spec.tls.source : has(self.status) && has(self.status.security) ? self.status.security.tls : 'None') == 'None') == ((has(oldSelf.spec.tls.source) ? oldSelf.spec.tls.source : has(self.status) && has(self.status.security) ? self.status.security.tls : 'None') == 'None') || ((has(self.spec.tls.source) ? self.spec.tls.source : has(self.status) && has(self.status.security) ? self.status.security.tls : 'None') == 'None' ? oldSelf.spec.tls.clients : self.spec.tls.clients) == 'Optional' || !has(self.spec.tls.source)"
          message: "spec.tls.clients must be Optional when TLS is enabled on a running cluster, and before it is disabled, so that applications have time to switch. (rule tls-step)"
          messageExpression: "'spec.tls.clients must be Optional when TLS is enabled on a running cluster, and before it is disabled, so that applications have time to switch. Given: %s before, now %s (rule tls-step).'.format([(has(oldSelf.spec.tls.source) ? oldSelf.spec.tls.source : has(self.status) && has(self.status.security) ? self.status.security.tls : 'None'), (has(self.spec.tls.source) ? self.spec.tls.source : has(self.status) && has(self.status.security) ? self.status.security.tls : 'None')])"
          fieldPath: ".spec.tls.clients"
        - rule: "!(has(self.status) && has(self.status.security) && self.status.security.users) || (has(self.spec.insecure) && self.spec.insecure) || !(has(self.spec.tls.source) && self.spec.tls.source == 'None') || (has(oldSelf.spec.tls.source) && oldSelf.spec.tls.source == 'None')"
          message: "spec.tls.source: None needs spec.insecure: true, because everybody who reaches the cluster could read and write all keys. (rule insecure)"
          messageExpression: "'spec.tls.source: None needs spec.insecure: true, because everybody who reaches the cluster could read and write all keys. Given: %s (rule insecure).'.format([self.spec.tls.source])"
          fieldPath: ".spec.tls.source"
        - rule: "!(has(self.status) && has(self.status.security) && self.status.security.users) || (has(self.spec.insecure) && self.spec.insecure) || !(has(self.spec.auth.enabled) && self.spec.auth.enabled == false) || (has(oldSelf.spec.auth.enabled) && oldSelf.spec.auth.enabled == false)"
          message: "spec.auth.enabled: false needs spec.insecure: true, because everybody who reaches the cluster could read and write all keys. (rule insecure)"
          messageExpression: "'spec.auth.enabled: false needs spec.insecure: true, because everybody who reaches the cluster could read and write all keys. Given: %s (rule insecure).'.format([self.spec.auth.enabled])"
          fieldPath: ".spec.auth.enabled"
        - rule: "!has(self.spec.replicaOf) || !((self.metadata.name + '-client:6001') in self.spec.replicaOf.endpoints.map(endpoint, endpoint.find('[^/]+:[0-9]+')))"
          message: "spec.replicaOf.endpoints must name another cluster: a cluster cannot replicate itself. (rule replica-self)"
          messageExpression: "'spec.replicaOf.endpoints must name another cluster: a cluster cannot replicate itself. Given: %s (rule replica-self).'.format([self.spec.replicaOf.endpoints])"
          fieldPath: ".spec.replicaOf.endpoints"
        - rule: "!has(self.spec.inheritFrom) || !(self.metadata.name in self.spec.inheritFrom)"
          message: "spec.inheritFrom must name other clusters. (rule inherit-self)"
          messageExpression: "'spec.inheritFrom must name other clusters. Given: %s (rule inherit-self).'.format([self.spec.inheritFrom])"
          fieldPath: ".spec.inheritFrom"

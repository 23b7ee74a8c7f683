# Made of operator/Paxos.Operator.Api; do not edit. UPDATE_GOLDEN=1 regenerates it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxosbackups.paxos.dev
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

# Generated from operator/Paxos.Deployment; do not edit. UPDATE_GOLDEN=1 regenerates it.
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
      description: "The cluster that is backed up."
    - name: Phase
      type: string
      jsonPath: ".status.phase"
      description: "Pending, Running, Completed, Expired or Failed."
    - name: Backup
      type: string
      jsonPath: ".status.backup"
      description: "The backup's name in the archive."
    - name: Revision
      type: integer
      jsonPath: ".status.revision"
      description: "The store's revision."
    - name: Bytes
      type: integer
      jsonPath: ".status.bytes"
      description: "The backup's uncompressed size."
    - name: Verified
      type: date
      jsonPath: ".status.verified"
      description: "The time since the backup was last verified."
    - name: Age
      type: date
      jsonPath: ".status.date"
      description: "The age of the data in the backup."
    - name: Message
      type: string
      jsonPath: ".status.message"
      description: "Why the backup is waiting or has failed."
      priority: 1
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        description: "A backup of a PaxosCluster. Create one to take a backup now. The operator also creates one for each automatic backup."
        type: object
        required:
        - spec
        properties:
          spec:
            description: "The requested backup."
            type: object
            required:
            - cluster
            properties:
              cluster:
                description: "The name of the PaxosCluster to back up. It must be in the same namespace. It must be lower-case letters, digits and hyphens that begin with a letter and do not end with a hyphen (a DNS label)."
                type: string
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                maxLength: 40
              deletionPolicy:
                description: "What happens to the backup when this resource is deleted. With Retain, the only choice, it stays in the archive for the cluster's retention period (spec.backup.keep), because point-in-time recovery needs it."
                type: string
                enum:
                - Retain
                default: Retain
            x-kubernetes-validations:
            - rule: "self.cluster == oldSelf.cluster"
              message: "spec.cluster cannot be changed. Create another PaxosBackup."
          status:
            description: "The backup's observed state."
            type: object
            properties:
              phase:
                description: "The backup's phase. Expired means that retention has deleted it from the archive. Failed is final."
                type: string
                enum:
                - Pending
                - Running
                - Completed
                - Expired
                - Failed
              message:
                description: "Why the backup is waiting or has failed."
                type: string
              backup:
                description: "The backup's name in the archive, for spec.bootstrap.fromBackup.name."
                type: string
              clusterId:
                description: "The ID of the cluster that was backed up."
                type: string
              slot:
                description: "The index (slot) of the last log entry in the backup. While the backup is running, the index that it must at least reach."
                type: integer
                format: int64
              revision:
                description: "The store's revision."
                type: integer
                format: int64
              date:
                description: "The point in time that the backup represents."
                type: string
                format: date-time
              bytes:
                description: "The backup's uncompressed size. In bytes."
                type: integer
                format: int64
              verified:
                description: "When the backup last passed verification."
                type: string
                format: date-time
              observedGeneration:
                description: "The metadata.generation that this status is based on; -1 until the operator has seen the resource."
                type: integer
                format: int64
              conditions:
                description: "The conditions Complete and Failed, as in a Job, and Progressing until one of them is true. Reconciling and Stalled say the same to Flux and Helm."
                type: array
                maxItems: 8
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
              phase: Pending
              message: "Waiting for the PaxosCluster named in spec.cluster. It must be running and have spec.backup."

# A patch for Argo CD's ConfigMap argocd-cm: how it tells the health of a PaxosCluster and of a PaxosBackup.
data:
  resource.customizations.health.paxos.dev_PaxosBackup: |
    local status = obj.status or {}
    local health = {Completed = "Healthy", Expired = "Healthy", Failed = "Degraded"}
    return {status = health[status.phase or ""] or "Progressing", message = status.message or ""}
  resource.customizations.health.paxos.dev_PaxosCluster: |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The operator has not seen this spec yet."}
    end
    local is = {}
    for _, condition in ipairs(status.conditions or {}) do
      is[condition.type] = condition
    end
    if is.Paused and is.Paused.status == "True" then
      return {status = "Suspended", message = is.Paused.message}
    end
    if is.Stalled and is.Stalled.status == "True" then
      return {status = "Degraded", message = is.Stalled.message}
    end
    if status.initialized and is.QuorumAvailable and is.QuorumAvailable.status == "False" then
      return {status = "Degraded", message = is.QuorumAvailable.message}
    end
    if is.Degraded and is.Degraded.status == "True" then
      return {status = "Degraded", message = is.Degraded.message}
    end
    local switch = is.Promoted and is.Promoted.reason
    local isStandby = status.replica and status.replica.readOnly
    if switch == "SwitchoverFailed" or (switch == "SwitchoverNotAttempted" and isStandby) then
      return {status = "Degraded", message = is.Promoted.message}
    end
    if switch == "SwitchoverPending" or (is.Promoted and is.Promoted.status == "Unknown") then
      return {status = "Progressing", message = is.Promoted.message}
    end
    if is.Ready and is.Ready.status == "True" then
      return {status = "Healthy", message = is.Ready.message}
    end
    return {status = "Progressing", message = is.Ready and is.Ready.message or ""}

/** The library code that one page of the upgrade simulation runs. A patched bundle of it stands for an older release. */
export { ClusterClient } from '../../../shared/recovery/cluster-client.ts'
export { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'

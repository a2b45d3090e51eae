/**
 * To keep downloads small, `scripts/stubbed.ts` substitutes this file for unused parts of libraries. In room.js it also
 * replaces the cluster panel's traces, carets and injected faults, which rooms do not have.
 */
class NoopHandler {
  handleFrame(): void {}
  handleTransition(): void {}
  receive(): void {}
  update(): void {}
  isWatchedBy(): boolean {
    return false
  }
  isCut(): boolean {
    return false
  }
  isParted(): boolean {
    return false
  }
}

export { NoopHandler as Carets, NoopHandler as TracePublisher, NoopHandler as ElectionStats, NoopHandler as MeshFaults }
export { NoopHandler as WT, NoopHandler as ExtensionCodec }

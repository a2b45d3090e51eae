/**
 * Rooms have no cluster panel, carets or injected faults. To keep the bundle small, `scripts/room.config.ts`
 * substitutes this file for their modules, and for two parts of libraries that are never used: socket.io's WebTransport
 * and MessagePack's extensions.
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

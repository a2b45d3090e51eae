/**
 * Rooms have neither a cluster panel nor carets. To keep the bundle small, `scripts/room.config.ts` substitutes this file for
 * `shared/host/trace-publisher.ts` and `carets.ts`, and for two parts of libraries that are never used: socket.io's WebTransport and
 * MessagePack's extensions.
 */
class NoopHandler {
  handleFrame(): void {}
  handleTransition(): void {}
  receive(): void {}
  isWatchedBy(): boolean {
    return false
  }
}

export { NoopHandler as Carets, NoopHandler as TracePublisher, NoopHandler as WT, NoopHandler as ExtensionCodec }

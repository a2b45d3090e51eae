/**
 * Rooms have neither a cluster panel nor carets. To keep the bundle small, `scripts/room.config.ts` substitutes this file for
 * `shared/host/trace-publisher.ts` and `carets.ts`.
 */
class NoopHandler {
  handleFrame(): void {}
  handleTransition(): void {}
  receive(): void {}
  isWatchedBy(): boolean {
    return false
  }
}

export { NoopHandler as Carets, NoopHandler as TracePublisher }

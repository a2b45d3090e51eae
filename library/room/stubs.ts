/**
 * Rooms have neither a cluster panel nor carets in items. `scripts/room.config.ts` puts this in the place of `shared/host/trace-publisher.ts` and
 * `carets.ts`, so that pages load less.
 */
class Deaf {
  hear(): void {}
  receive(): void {}
}

export { Deaf as Carets, Deaf as TracePublisher }

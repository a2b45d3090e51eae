/** The tables of a keeper in PostgreSQL (docs/formats.md). Times are the servers' wall time in milliseconds. */
import type { CatalogEntry, StoredDecision } from '../store.ts'

export const SCHEMA_VERSION = '1'
export const TABLES = ['flotilla_meta', 'flotilla_logs', 'flotilla_pages', 'flotilla_usage', 'flotilla_changes']
/** In `flotilla_changes`, this stands for all ids. */
export const EVERYTHING = '*'

export interface LogRow {
  readonly id: string
  /** Changes with every Keep and Stop. It is random, so a failover cannot repeat it, as it could a counter. */
  readonly revision: string
  /** Null after a Stop. */
  readonly kind: 'encrypted' | 'room' | null
  readonly token_hash: string
  readonly marker_id: string
  readonly kept_at: number
  readonly decision: StoredDecision | null
  /** Lags a little while the log is held. */
  readonly bytes: number
  readonly has_data: boolean
  readonly is_unused: boolean
  readonly used_at: number
  /** The random id of the current grant, and the id of its keeper. They outlast a server that crashes. */
  readonly hold: string | null
  readonly holder: string | null
}

/** The `used_at` of a deleted room. It puts the row beyond all Stops that can be dropped, in their index. */
export const NEVER_DROPPED = 999_999_999_999_999

/** The `used_at` of a row that gets this decision. */
export const usedAtOf = ({ on, storedAt, isRoomDeleted }: StoredDecision): number =>
  isRoomDeleted && !on ? NEVER_DROPPED : Math.floor(storedAt)

export function entryOf(row: LogRow | null): CatalogEntry {
  if (row === null) return { kept: null, decision: null, isDamaged: false }
  const { kind, token_hash: tokenHash, marker_id: markerId, kept_at: keptAt, decision } = row
  return { kept: kind && { kind, secret: null, tokenHash, markerId, keptAt }, decision, isDamaged: false }
}

/** One query, and therefore one transaction. */
export const CREATE_SCHEMA = `
CREATE TABLE flotilla_meta (key text PRIMARY KEY, value bytea NOT NULL);
INSERT INTO flotilla_meta VALUES ('schema', '${SCHEMA_VERSION}');

CREATE TABLE flotilla_logs (
  id text PRIMARY KEY,
  revision uuid NOT NULL,
  kind text CHECK (kind IN ('encrypted', 'room')),
  pool text GENERATED ALWAYS AS (CASE kind WHEN 'encrypted' THEN 'lists' WHEN 'room' THEN 'rooms' ELSE 'stops' END) STORED,
  token_hash text NOT NULL,
  marker_id text NOT NULL,
  kept_at bigint NOT NULL,
  decision jsonb,
  bytes bigint NOT NULL,
  has_data boolean NOT NULL DEFAULT false,
  is_unused boolean NOT NULL DEFAULT false,
  used_at bigint NOT NULL,
  hold uuid,
  holder text,
  writes bigint NOT NULL DEFAULT 0
) WITH (fillfactor = 80);
CREATE INDEX flotilla_logs_marker ON flotilla_logs (marker_id) WHERE kind IS NOT NULL;
CREATE INDEX flotilla_logs_use ON flotilla_logs (pool, used_at);
CREATE INDEX flotilla_logs_unused ON flotilla_logs (pool, used_at) WHERE is_unused OR NOT has_data;
CREATE INDEX flotilla_logs_empty ON flotilla_logs (kept_at) WHERE kind IS NOT NULL AND NOT has_data;
CREATE INDEX flotilla_logs_pending ON flotilla_logs (id) WHERE decision ->> 'remains' = 'pending';

CREATE TABLE flotilla_pages (
  id text REFERENCES flotilla_logs ON DELETE CASCADE,
  key text COLLATE "C",
  value bytea NOT NULL,
  PRIMARY KEY (id, key)
);
-- Ciphertext does not compress.
ALTER TABLE flotilla_pages ALTER value SET STORAGE EXTERNAL;

CREATE TABLE flotilla_usage (pool text PRIMARY KEY, count bigint NOT NULL DEFAULT 0, bytes bigint NOT NULL DEFAULT 0);
INSERT INTO flotilla_usage VALUES ('lists'), ('rooms'), ('stops');

CREATE TABLE flotilla_changes (
  xid xid8 DEFAULT pg_current_xact_id(),
  id text,
  at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (xid, id)
);

CREATE OR REPLACE FUNCTION flotilla_track() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- A restore counts once, at its end.
  IF current_setting('flotilla.restoring', true) = 'on' THEN RETURN NULL; END IF;
  IF (OLD.pool, OLD.bytes) IS DISTINCT FROM (NEW.pool, NEW.bytes) THEN
    UPDATE flotilla_usage SET count = count - 1, bytes = bytes - OLD.bytes WHERE pool = OLD.pool;
    UPDATE flotilla_usage SET count = count + 1, bytes = bytes + NEW.bytes WHERE pool = NEW.pool;
  END IF;
  IF (OLD.revision, OLD.hold) IS DISTINCT FROM (NEW.revision, NEW.hold) THEN
    INSERT INTO flotilla_changes (id) VALUES (coalesce(NEW.id, OLD.id)) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER flotilla_track AFTER INSERT OR DELETE ON flotilla_logs FOR EACH ROW EXECUTE FUNCTION flotilla_track();
CREATE TRIGGER flotilla_track_update AFTER UPDATE ON flotilla_logs FOR EACH ROW
  WHEN ((OLD.revision, OLD.hold, OLD.bytes) IS DISTINCT FROM (NEW.revision, NEW.hold, NEW.bytes))
  EXECUTE FUNCTION flotilla_track();`

/** Differs after every restart or failover of the database. */
export const INCARNATION = 'extract(epoch FROM pg_postmaster_start_time())::text'

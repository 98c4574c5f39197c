CREATE TABLE monitoring_damaged_block (
  id TEXT PRIMARY KEY, kind TEXT NOT NULL, name TEXT NOT NULL, mn TEXT NOT NULL, start BIGINT NOT NULL, month TEXT NOT NULL, from_at BIGINT NOT NULL,
  to_at BIGINT NOT NULL, packets INTEGER, found_at BIGINT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);

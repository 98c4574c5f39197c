CREATE TABLE platform_program (id TEXT PRIMARY KEY, report TEXT NOT NULL);

CREATE TABLE platform_backup (
  id TEXT PRIMARY KEY, at BIGINT NOT NULL, made_by TEXT NOT NULL, folder TEXT NOT NULL, bytes BIGINT, seconds INTEGER NOT NULL, fault TEXT,
  checked_at BIGINT, mismatch TEXT);

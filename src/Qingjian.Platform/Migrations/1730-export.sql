CREATE TABLE platform_kept_export (
  id TEXT PRIMARY KEY, person_id TEXT NOT NULL, post TEXT NOT NULL, title TEXT, scope TEXT, begun_at BIGINT NOT NULL, done INTEGER NOT NULL, total INTEGER,
  stored_as TEXT NOT NULL, file_name TEXT, media_type TEXT, size BIGINT, failure TEXT);

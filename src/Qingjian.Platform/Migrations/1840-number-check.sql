-- The command restore runs no migrations, so it makes this table itself in the data of an older version.
CREATE TABLE IF NOT EXISTS platform_number_check (id TEXT PRIMARY KEY, division TEXT NOT NULL, backup_at BIGINT NOT NULL, restored_at BIGINT NOT NULL);

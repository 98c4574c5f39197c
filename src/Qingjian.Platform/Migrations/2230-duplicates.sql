-- A request that came with an Idempotency-Key and has written something, with its answer.
CREATE TABLE platform_sent_request (id TEXT PRIMARY KEY, at BIGINT NOT NULL, answer TEXT);
CREATE INDEX platform_sent_request_at ON platform_sent_request (at);
-- One row for each value that a check for duplicates has looked for, where no index on the table itself can back the check.
CREATE TABLE platform_claim (id TEXT PRIMARY KEY, version BIGINT NOT NULL);
-- What the migrations that add a unique index found entered twice. They mark these rows, and the index leaves them out.
CREATE TABLE platform_old_duplicate (id TEXT PRIMARY KEY, other_id TEXT NOT NULL, division TEXT NOT NULL, title TEXT NOT NULL, path TEXT NOT NULL);

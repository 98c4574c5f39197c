-- Outages that an earlier version recorded and ended leave rates and verdicts as they were.
ALTER TABLE monitoring_outage ADD COLUMN deducted BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE monitoring_outage SET deducted = TRUE WHERE ended_at IS NULL;
ALTER TABLE monitoring_outage ADD COLUMN note TEXT;
DROP INDEX monitoring_outage_since;
CREATE UNIQUE INDEX monitoring_outage_since ON monitoring_outage (since) WHERE cause <> 'Entered';
CREATE TABLE monitoring_outage_recount (id TEXT PRIMARY KEY, subject TEXT NOT NULL, first_day TEXT NOT NULL, last_day TEXT NOT NULL, due_at BIGINT NOT NULL);
ALTER TABLE monitoring_day_transmission ADD COLUMN excused INTEGER NOT NULL DEFAULT 0;

-- The inbox reads the verdicts that await a review in this order. With the division first, SQLite read all verdicts instead.
DROP INDEX monitoring_verdict_record_review;
CREATE INDEX monitoring_verdict_record_review ON monitoring_verdict_record (start_at, id) WHERE awaits_review AND superseded_at IS NULL;

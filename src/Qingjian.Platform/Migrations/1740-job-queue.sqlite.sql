-- The ids that wait for a job (QueuedJob). due_at is 0 for a change, -1 for a pass over everything, and otherwise the instant from which the id is due.
CREATE TABLE platform_job_item (position {{serial}}, queue TEXT NOT NULL, subject_id TEXT NOT NULL, due_at BIGINT NOT NULL DEFAULT 0);
CREATE INDEX platform_job_item_due ON platform_job_item (queue, due_at, position);
CREATE TABLE platform_job_pass (queue TEXT PRIMARY KEY, pass TEXT NOT NULL);

-- A start asks for these once for each kind of entity.
CREATE INDEX platform_turn_without_matter ON platform_turn (object_id, box, since) WHERE matter IS NULL;

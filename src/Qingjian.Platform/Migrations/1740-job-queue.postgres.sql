-- The ids that wait for a job (QueuedJob). due_at is 0 for a change, -1 for a pass over everything, and otherwise the instant from which the id is due.
CREATE TABLE platform_job_item (position {{serial}}, queue TEXT NOT NULL, subject_id TEXT NOT NULL, due_at BIGINT NOT NULL DEFAULT 0);
CREATE INDEX platform_job_item_due ON platform_job_item (queue, due_at, position);
CREATE TABLE platform_job_pass (queue TEXT PRIMARY KEY, pass TEXT NOT NULL);

-- A start asks for these once for each kind of entity.
CREATE INDEX platform_turn_without_matter ON platform_turn (object_id, box, since) WHERE matter IS NULL;

-- The first argument names the column that holds the id, and the others name the queues.
CREATE FUNCTION platform_queue_change() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE ids TEXT[];
BEGIN
  CASE TG_ARGV[0]
    WHEN 'id' THEN ids := ARRAY[NEW.id, NULLIF(OLD.id, NEW.id)];
    WHEN 'enterprise_id' THEN ids := ARRAY[NEW.enterprise_id, NULLIF(OLD.enterprise_id, NEW.enterprise_id)];
    WHEN 'case_id' THEN ids := ARRAY[NEW.case_id, NULLIF(OLD.case_id, NEW.case_id)];
    WHEN 'owner_id' THEN ids := ARRAY[NEW.owner_id, NULLIF(OLD.owner_id, NEW.owner_id)];
    WHEN 'object_id' THEN ids := ARRAY[NEW.object_id, NULLIF(OLD.object_id, NEW.object_id)];
  END CASE;
  INSERT INTO platform_job_item (queue, subject_id) SELECT queue, id FROM unnest(TG_ARGV[1:]) queue, unnest(ids) id WHERE id IS NOT NULL;
  RETURN NULL;
END $$;

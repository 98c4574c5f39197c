-- The inbox counts the things that somebody has begun.
CREATE INDEX IF NOT EXISTS platform_step_begun ON platform_step (person_id, object_id) WHERE from_state IS NULL AND to_state IS NOT NULL;

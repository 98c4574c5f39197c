ALTER TABLE matters_clue ADD COLUMN longitude DOUBLE PRECISION;
ALTER TABLE matters_clue ADD COLUMN latitude DOUBLE PRECISION;
CREATE INDEX matters_clue_enterprise ON matters_clue (enterprise_id, registered_at);
CREATE INDEX matters_field_task_enterprise ON matters_field_task (enterprise_id, initiated_at);

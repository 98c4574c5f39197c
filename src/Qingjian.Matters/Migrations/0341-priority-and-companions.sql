ALTER TABLE matters_clue ADD COLUMN priority TEXT NOT NULL DEFAULT 'Normal';
ALTER TABLE matters_clue ADD COLUMN points INTEGER NOT NULL DEFAULT 0;
ALTER TABLE matters_clue ADD COLUMN weights TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_clue ADD COLUMN dispute TEXT;
ALTER TABLE matters_field_task ADD COLUMN matters TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_field_task ADD COLUMN companions TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_field_task ADD COLUMN guests TEXT NOT NULL DEFAULT '';
ALTER TABLE matters_field_task ADD COLUMN step_roles TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_field_task ADD COLUMN step_form TEXT;
ALTER TABLE matters_field_task ADD COLUMN forms TEXT NOT NULL DEFAULT '[]';
-- The lists come latest first, and count their tabs without reading a row.
CREATE INDEX matters_clue_latest ON matters_clue (registered_at DESC, id);
CREATE INDEX matters_clue_counted ON matters_clue (state, division, source_code, element, enterprise_id);
CREATE INDEX matters_clue_task ON matters_clue (task_id);
CREATE INDEX matters_field_task_latest ON matters_field_task (initiated_at DESC, id);
CREATE INDEX matters_field_task_counted ON matters_field_task (state, division, guests, step_due, enterprise_id);
CREATE INDEX matters_field_task_visit ON matters_field_task (visit_on);
CREATE INDEX matters_clue_weighty ON matters_clue (points DESC, id);

-- A record is large: nothing may have to read all of them to find one, or to count them.
CREATE INDEX IF NOT EXISTS matters_inspection_thread ON matters_inspection (thread_id);
CREATE INDEX IF NOT EXISTS matters_inspection_enterprise ON matters_inspection (enterprise_id, started_at);
CREATE INDEX IF NOT EXISTS matters_inspection_counted ON matters_inspection (state, started_at DESC, id, division);
CREATE INDEX IF NOT EXISTS matters_inspection_latest ON matters_inspection (started_at DESC, id, division, thread_id);
CREATE INDEX IF NOT EXISTS matters_inspection_searched ON matters_inspection (target, number, division, state, id);
CREATE INDEX IF NOT EXISTS matters_complaint_counted ON matters_complaint (state, received_at DESC, id, division);
CREATE INDEX IF NOT EXISTS matters_complaint_enterprise ON matters_complaint (enterprise_id, received_at);
CREATE INDEX IF NOT EXISTS matters_complaint_latest ON matters_complaint (received_at DESC, id);
CREATE INDEX IF NOT EXISTS matters_deadline_instance_open
  ON matters_deadline_instance (due_on, key, division, due_at, not_before, owner_type, owner_id, id, done_on) WHERE done_on IS NULL;
DROP INDEX IF EXISTS matters_deadline_instance_running;
CREATE INDEX IF NOT EXISTS matters_clue_filing ON matters_clue (filing_due) WHERE filing_done IS NULL AND filing_due IS NOT NULL;
-- The index that counts a tab also gives its first page.
DROP INDEX IF EXISTS matters_clue_counted;
CREATE INDEX matters_clue_counted ON matters_clue (state, registered_at DESC, id, division, source_code, element, enterprise_id);
DROP INDEX IF EXISTS matters_field_task_counted;
CREATE INDEX matters_field_task_counted ON matters_field_task (state, initiated_at DESC, id, division, guests, step_due, enterprise_id);
CREATE INDEX IF NOT EXISTS matters_clue_case ON matters_clue (case_id) WHERE case_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS matters_clue_patrol ON matters_clue (patrol_id, state) WHERE patrol_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS matters_clue_unfiled ON matters_clue (registered_at) WHERE filing_done IS NULL;
CREATE INDEX IF NOT EXISTS matters_field_task_due ON matters_field_task (step_due) WHERE step_due IS NOT NULL;

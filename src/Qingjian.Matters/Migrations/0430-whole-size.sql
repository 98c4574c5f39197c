-- A record is large: nothing may have to read all of them to find one, or to count them.
CREATE INDEX IF NOT EXISTS matters_inspection_thread ON matters_inspection (thread_id);
CREATE INDEX IF NOT EXISTS matters_inspection_enterprise ON matters_inspection (enterprise_id, started_at);
CREATE INDEX IF NOT EXISTS matters_inspection_counted ON matters_inspection (state, division, started_at, id);
CREATE INDEX IF NOT EXISTS matters_inspection_latest ON matters_inspection (started_at DESC, id, division, thread_id);
CREATE INDEX IF NOT EXISTS matters_inspection_searched ON matters_inspection (target, number, division, state, id);
CREATE INDEX IF NOT EXISTS matters_complaint_counted ON matters_complaint (state, division);
CREATE INDEX IF NOT EXISTS matters_complaint_latest ON matters_complaint (received_at DESC, id);
CREATE INDEX IF NOT EXISTS matters_deadline_instance_open
  ON matters_deadline_instance (due_on, key, division, due_at, not_before, owner_type, owner_id, id, done_on) WHERE done_on IS NULL;
DROP INDEX IF EXISTS matters_deadline_instance_running;
CREATE INDEX IF NOT EXISTS matters_clue_filing ON matters_clue (filing_due) WHERE filing_done IS NULL AND filing_due IS NOT NULL;

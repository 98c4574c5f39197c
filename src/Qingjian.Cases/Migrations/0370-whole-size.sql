-- A case is large: lists and figures count cases without reading them.
CREATE INDEX IF NOT EXISTS matters_case_counted ON matters_case (state, created_at DESC, id, division, original_id, version);
CREATE INDEX IF NOT EXISTS matters_case_searched ON matters_case (title, number, clue_number, division, id);
CREATE INDEX IF NOT EXISTS matters_case_found ON matters_case (found_on, division, filed_on, id);
CREATE INDEX IF NOT EXISTS matters_case_acted ON matters_case (acted_at);
CREATE INDEX IF NOT EXISTS matters_case_daily ON matters_case (created_at DESC, id) WHERE original_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS matters_case_awaited ON matters_case (acted_at) WHERE awaited_rules IS NOT NULL;

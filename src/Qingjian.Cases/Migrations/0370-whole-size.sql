-- A case is large: lists and figures count cases without reading them.
CREATE INDEX IF NOT EXISTS matters_case_counted ON matters_case (state, created_at DESC, id, division, original_id);
CREATE INDEX IF NOT EXISTS matters_case_searched ON matters_case (title, number, clue_number, division, id);
CREATE INDEX IF NOT EXISTS matters_case_found ON matters_case (found_on, division, filed_on, id);
CREATE INDEX IF NOT EXISTS matters_case_acted ON matters_case (acted_at);

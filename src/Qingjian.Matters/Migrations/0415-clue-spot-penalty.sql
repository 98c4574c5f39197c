ALTER TABLE matters_clue ADD COLUMN spot_penalty_id TEXT;

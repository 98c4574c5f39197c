ALTER TABLE matters_clue ADD COLUMN assign_by BIGINT;

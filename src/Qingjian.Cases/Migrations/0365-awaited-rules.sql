ALTER TABLE matters_case ADD COLUMN awaited_rules TEXT;

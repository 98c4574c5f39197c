ALTER TABLE matters_case ADD COLUMN awaited_rules TEXT;
CREATE INDEX matters_case_awaited_rules ON matters_case (division) WHERE awaited_rules IS NOT NULL;

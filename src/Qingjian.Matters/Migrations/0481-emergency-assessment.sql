ALTER TABLE matters_emergency ADD COLUMN assessment TEXT;

ALTER TABLE matters_crime_transfer ADD COLUMN reached_hints TEXT;

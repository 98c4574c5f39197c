-- A clue that came from another agency of the house names the one it was; campaigns have matters, plans industries.
ALTER TABLE matters_clue ADD COLUMN came_from TEXT;
ALTER TABLE matters_campaign ADD COLUMN matters TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_year_plan ADD COLUMN industries TEXT NOT NULL DEFAULT '[]';

-- The one search index: a row for each thing, written with it. The first start of this build enters the things that are stored.
CREATE TABLE platform_search (position {{serial}}, thing TEXT NOT NULL, thing_id TEXT NOT NULL, area TEXT NOT NULL, words TEXT NOT NULL);
CREATE INDEX platform_search_thing ON platform_search (thing_id, thing);
CREATE INDEX platform_search_pairs ON platform_search USING gin (search_pairs(words)) WITH (gin_pending_list_limit = 256);
ALTER INDEX platform_search_pairs ALTER COLUMN 1 SET STATISTICS 0;

DROP INDEX platform_turn_pairs;
DROP INDEX platform_paper_shortest;
DROP FUNCTION search_is;

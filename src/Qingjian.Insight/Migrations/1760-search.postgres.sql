-- Search indexes. The platform's migration 1760 explains them.

CREATE INDEX insight_publication_pairs ON insight_publication
  USING gin (search_pairs(number, title, confirmed_by_name)) WITH (gin_pending_list_limit = 256);
ALTER INDEX insight_publication_pairs ALTER COLUMN 1 SET STATISTICS 0;

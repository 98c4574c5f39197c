-- Search indexes. The platform's migration 1760 explains them.

CREATE INDEX matters_case_pairs ON matters_case
  USING gin (search_pairs(number, clue_number, title)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_case_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX matters_case_volume_pairs ON matters_case_volume
  USING gin (search_pairs(number, case_number, title)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_case_volume_pairs ALTER COLUMN 1 SET STATISTICS 0;

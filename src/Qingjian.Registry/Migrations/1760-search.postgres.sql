-- Search indexes. The platform's migration 1760 explains them.

CREATE INDEX registry_outlet_pairs ON registry_outlet
  USING gin (search_pairs(code, name)) WITH (gin_pending_list_limit = 256);
ALTER INDEX registry_outlet_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX registry_enterprise_pairs ON registry_enterprise
  USING gin (search_pairs(search_text, name)) WITH (gin_pending_list_limit = 256);
ALTER INDEX registry_enterprise_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX registry_credit_rating_pairs ON registry_credit_rating
  USING gin (search_pairs(enterprise_name, objection, answer)) WITH (gin_pending_list_limit = 256);
ALTER INDEX registry_credit_rating_pairs ALTER COLUMN 1 SET STATISTICS 0;

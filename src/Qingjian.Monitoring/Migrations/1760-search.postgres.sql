-- Search indexes. The platform's migration 1760 explains them.

CREATE INDEX monitoring_mark_pairs ON monitoring_mark
  USING gin (search_pairs(enterprise_name, outlet_name, name, note)) WITH (gin_pending_list_limit = 256);
ALTER INDEX monitoring_mark_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX monitoring_supervision_order_pairs ON monitoring_supervision_order
  USING gin (search_pairs(number, enterprise_name, outlet_name, title)) WITH (gin_pending_list_limit = 256);
ALTER INDEX monitoring_supervision_order_pairs ALTER COLUMN 1 SET STATISTICS 0;

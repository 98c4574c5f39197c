-- Search indexes. The platform's migration 1760 explains them.

CREATE INDEX matters_complaint_pairs ON matters_complaint
  USING gin (search_pairs(number, outer_number, place, text, enterprise_name, forwarded_to, reply, remark, called_back)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_complaint_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX matters_inspection_pairs ON matters_inspection
  USING gin (search_pairs(number, target)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_inspection_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX matters_field_task_pairs ON matters_field_task
  USING gin (search_pairs(number, target, title)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_field_task_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX matters_clue_pairs ON matters_clue
  USING gin (search_pairs(number, order_number, target, content)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_clue_pairs ALTER COLUMN 1 SET STATISTICS 0;

CREATE INDEX matters_brought_in_pairs ON matters_brought_in
  USING gin (search_pairs(number, paper_numbers, name)) WITH (gin_pending_list_limit = 256);
ALTER INDEX matters_brought_in_pairs ALTER COLUMN 1 SET STATISTICS 0;

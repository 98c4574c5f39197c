-- Unique indexes behind the checks for duplicates. Rows that were entered twice before are reported and stay.
INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), form_name || '的编号' || outside_number, '/outside-entries/' || max(id)
  FROM exchange_outside_entry WHERE outside_number IS NOT NULL
  GROUP BY outside_number, form_name, division HAVING count(*) > 1;
ALTER TABLE exchange_outside_entry ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE exchange_outside_entry SET may_repeat = TRUE WHERE (outside_number, form_name, division) IN
  (SELECT outside_number, form_name, division FROM exchange_outside_entry GROUP BY outside_number, form_name, division HAVING count(*) > 1);
CREATE UNIQUE INDEX exchange_outside_entry_number_once ON exchange_outside_entry (outside_number, form_name, division)
  WHERE outside_number IS NOT NULL AND NOT may_repeat;

-- Unique indexes behind the checks for duplicates. Rows that were entered twice before are reported and stay.
INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), '举报' || min(number) || '和' || max(number), '/complaints/' || max(id)
  FROM matters_complaint WHERE outer_number IS NOT NULL AND imported_on IS NULL
  GROUP BY outer_number, channel, division HAVING count(*) > 1;
ALTER TABLE matters_complaint ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
-- Any of them may have been withdrawn. The check that reads finds them all, so the index only has to part two new ones.
UPDATE matters_complaint SET may_repeat = TRUE WHERE outer_number IS NOT NULL;
CREATE UNIQUE INDEX matters_complaint_once ON matters_complaint (outer_number, channel, division)
  WHERE outer_number IS NOT NULL AND imported_on IS NULL AND NOT may_repeat;

INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), year || '年的检查计划', '/year-plans/' || max(id)
  FROM matters_year_plan WHERE state <> 'Dropped'
  GROUP BY division, year HAVING count(*) > 1;
ALTER TABLE matters_year_plan ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE matters_year_plan SET may_repeat = TRUE WHERE (division, year) IN
  (SELECT division, year FROM matters_year_plan GROUP BY division, year HAVING count(*) > 1);
CREATE UNIQUE INDEX matters_year_plan_once ON matters_year_plan (division, year)
  WHERE state <> 'Dropped' AND NOT may_repeat;

-- Unique indexes behind the checks for duplicates. Rows that were entered twice before are reported and stay.
INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(area), '部门“' || name || '”', '/departments/' || max(id)
  FROM registry_department WHERE state = 'InUse' AND organisation_id IS NULL
  GROUP BY area, name HAVING count(*) > 1;
ALTER TABLE registry_department ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE registry_department SET may_repeat = TRUE WHERE (area, name) IN
  (SELECT area, name FROM registry_department GROUP BY area, name HAVING count(*) > 1);
CREATE UNIQUE INDEX registry_department_once ON registry_department (area, name)
  WHERE state = 'InUse' AND organisation_id IS NULL AND NOT may_repeat;

INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), division, '企业“' || name || '”', '/sources/doubles'
  FROM registry_enterprise WHERE credit_code IS NULL AND merged_into IS NULL
  GROUP BY division, name HAVING count(*) > 1;
ALTER TABLE registry_enterprise ADD COLUMN has_unique_name BOOLEAN;
CREATE UNIQUE INDEX registry_enterprise_once ON registry_enterprise (division, name) WHERE credit_code IS NULL AND merged_into IS NULL AND has_unique_name;

-- Unique indexes behind the checks for duplicates. Rows that were entered twice before are reported and stay.
INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), '实训基地“' || name || '”', '/training-bases/' || max(id)
  FROM staff_training_base
  GROUP BY division, name HAVING count(*) > 1;
ALTER TABLE staff_training_base ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE staff_training_base SET may_repeat = TRUE WHERE (division, name) IN
  (SELECT division, name FROM staff_training_base GROUP BY division, name HAVING count(*) > 1);
CREATE UNIQUE INDEX staff_training_base_once ON staff_training_base (division, name)
  WHERE NOT may_repeat;

INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), '课程“' || title || '”', '/courses/' || max(id)
  FROM staff_course
  GROUP BY division, title HAVING count(*) > 1;
ALTER TABLE staff_course ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE staff_course SET may_repeat = TRUE WHERE (division, title) IN
  (SELECT division, title FROM staff_course GROUP BY division, title HAVING count(*) > 1);
CREATE UNIQUE INDEX staff_course_once ON staff_course (division, title)
  WHERE NOT may_repeat;

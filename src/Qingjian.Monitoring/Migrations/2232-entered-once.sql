-- Unique indexes behind the checks for duplicates. Rows that were entered twice before are reported and stay.
INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), '用电监测点“' || max(name) || '”', '/meters'
  FROM monitoring_meter_point WHERE retired_at IS NULL
  GROUP BY enterprise_id, mn, code HAVING count(*) > 1;
ALTER TABLE monitoring_meter_point ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE monitoring_meter_point SET may_repeat = TRUE WHERE (enterprise_id, mn, code) IN
  (SELECT enterprise_id, mn, code FROM monitoring_meter_point GROUP BY enterprise_id, mn, code HAVING count(*) > 1);
CREATE UNIQUE INDEX monitoring_meter_point_once ON monitoring_meter_point (enterprise_id, mn, code)
  WHERE retired_at IS NULL AND NOT may_repeat;

INSERT INTO platform_old_duplicate (id, other_id, division, title, path)
  SELECT max(id), min(id), max(division), max(enterprise_name) || '的质控记录', '/quality-checks/' || max(id)
  FROM monitoring_quality_check WHERE state <> 'Refused'
  GROUP BY outlet_id, factor, kind, made_on HAVING count(*) > 1;
ALTER TABLE monitoring_quality_check ADD COLUMN may_repeat BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE monitoring_quality_check SET may_repeat = TRUE WHERE (outlet_id, factor, kind, made_on) IN
  (SELECT outlet_id, factor, kind, made_on FROM monitoring_quality_check GROUP BY outlet_id, factor, kind, made_on HAVING count(*) > 1);
CREATE UNIQUE INDEX monitoring_quality_check_once ON monitoring_quality_check (outlet_id, factor, kind, made_on)
  WHERE state <> 'Refused' AND NOT may_repeat;

-- The sums of a year are read from this index alone, in the order of their groups.
CREATE INDEX monitoring_day_amount_year_counted ON monitoring_day_amount (
  substr(day, 1, 4), outlet_id, enterprise_id, division, factor, day, measured, substituted, substituted_hours, invalid, missing, differing, superseded_at)
  WHERE superseded_at IS NULL;

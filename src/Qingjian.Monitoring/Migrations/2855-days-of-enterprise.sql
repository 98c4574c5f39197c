-- An enterprise that is merged, or moves to another area, takes all of its days along, also the superseded ones.
CREATE INDEX monitoring_day_mean_enterprise ON monitoring_day_mean (enterprise_id);
DROP INDEX monitoring_day_amount_enterprise;
CREATE INDEX monitoring_day_amount_enterprise ON monitoring_day_amount (enterprise_id, day);
DROP INDEX monitoring_day_transmission_enterprise;
CREATE INDEX monitoring_day_transmission_enterprise ON monitoring_day_transmission (enterprise_id, day);

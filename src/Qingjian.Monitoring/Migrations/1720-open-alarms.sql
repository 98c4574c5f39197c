-- A new alarm looks for an open one of its outlet, and after a cut line every outlet has one.
CREATE INDEX monitoring_duty_alarm_outlet ON monitoring_duty_alarm (outlet_id, at) WHERE acknowledged_at IS NULL;

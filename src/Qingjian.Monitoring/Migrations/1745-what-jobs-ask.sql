-- Jobs ask for these every few minutes or seconds.
CREATE INDEX monitoring_hour_review_made ON monitoring_hour_review (at);
CREATE INDEX monitoring_quality_check_accepted_at ON monitoring_quality_check (accepted_at) WHERE accepted_at IS NOT NULL;
CREATE INDEX monitoring_quality_check_ended_at ON monitoring_quality_check (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX monitoring_mark_unreviewed ON monitoring_mark (to_at) WHERE reviewed_at IS NULL;
CREATE INDEX monitoring_sample_keeps_until ON monitoring_sample (keeps_until) WHERE state = 'Full';
CREATE INDEX monitoring_duty_alarm_raised ON monitoring_duty_alarm (at);
CREATE INDEX monitoring_silence_of_outlet ON monitoring_silence (outlet_id, since);

-- A day of an outlet with what it was before, and the days of an enterprise.
CREATE INDEX IF NOT EXISTS monitoring_day_mean_outlet ON monitoring_day_mean (outlet_id, day);
CREATE INDEX IF NOT EXISTS monitoring_day_amount_outlet ON monitoring_day_amount (outlet_id, day);
CREATE INDEX IF NOT EXISTS monitoring_day_amount_enterprise ON monitoring_day_amount (enterprise_id, day) WHERE superseded_at IS NULL;
CREATE INDEX IF NOT EXISTS monitoring_day_transmission_outlet ON monitoring_day_transmission (outlet_id, day);
CREATE INDEX IF NOT EXISTS monitoring_day_transmission_enterprise ON monitoring_day_transmission (enterprise_id, day) WHERE superseded_at IS NULL;
CREATE INDEX IF NOT EXISTS monitoring_ledger_day_outlet ON monitoring_ledger_day (outlet_id, day);
CREATE INDEX IF NOT EXISTS monitoring_ledger_day_enterprise ON monitoring_ledger_day (enterprise_id, day);
CREATE INDEX IF NOT EXISTS monitoring_balance_day_outlet ON monitoring_balance_day (outlet_id, day);
CREATE INDEX IF NOT EXISTS monitoring_check_finding_enterprise ON monitoring_check_finding (enterprise_id, to_at);
-- Lists count their tabs without reading their rows, and find the latest first.
CREATE INDEX IF NOT EXISTS monitoring_ledger_day_counted ON monitoring_ledger_day (medium, day DESC, id, division, superseded_at);
CREATE INDEX IF NOT EXISTS monitoring_ledger_day_latest ON monitoring_ledger_day (day DESC, id);
CREATE INDEX IF NOT EXISTS monitoring_balance_day_counted ON monitoring_balance_day (state, day DESC, id, division, superseded_at);
CREATE INDEX IF NOT EXISTS monitoring_balance_day_latest ON monitoring_balance_day (day DESC, id);
CREATE INDEX IF NOT EXISTS monitoring_check_finding_counted ON monitoring_check_finding (set_aside_at, gone_at, division);
CREATE INDEX IF NOT EXISTS monitoring_check_finding_latest ON monitoring_check_finding (to_at DESC, id);
CREATE INDEX IF NOT EXISTS monitoring_supervision_order_counted
  ON monitoring_supervision_order (state, issued_at DESC, id, division, due_at, class, first_due_at, first_answered_at);
CREATE INDEX IF NOT EXISTS monitoring_supervision_order_latest ON monitoring_supervision_order (issued_at DESC, id);
CREATE INDEX IF NOT EXISTS monitoring_verdict_record_counted
  ON monitoring_verdict_record (outcome, start_at DESC, id, division, superseded_at, awaits_review, period, factor, reason);
CREATE INDEX IF NOT EXISTS monitoring_verdict_record_latest ON monitoring_verdict_record (start_at DESC, id);
DROP INDEX IF EXISTS monitoring_verdict_record_at;
CREATE INDEX IF NOT EXISTS monitoring_verdict_record_searched
  ON monitoring_verdict_record (enterprise_name, outlet_name, factor_name, division, superseded_at, id);
CREATE INDEX IF NOT EXISTS monitoring_mark_latest ON monitoring_mark (made_at DESC, id);
CREATE INDEX IF NOT EXISTS monitoring_mark_order ON monitoring_mark (order_id);
CREATE INDEX IF NOT EXISTS monitoring_conversation_open ON monitoring_conversation (asked_at) WHERE ended_at IS NULL;
-- What recurring work looks for among all that ever was.
CREATE INDEX IF NOT EXISTS monitoring_supervision_order_ongoing ON monitoring_supervision_order ("trigger") WHERE ongoing;
CREATE INDEX IF NOT EXISTS monitoring_mark_accepted ON monitoring_mark (accepted_at);
CREATE INDEX IF NOT EXISTS monitoring_mark_ended ON monitoring_mark (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX IF NOT EXISTS monitoring_trend_reminder_day ON monitoring_trend_reminder (day);
CREATE INDEX IF NOT EXISTS monitoring_trend_reminder_enterprise ON monitoring_trend_reminder (enterprise_id, at);

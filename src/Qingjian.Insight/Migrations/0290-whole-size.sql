-- Lists count their rows without reading them.
CREATE INDEX IF NOT EXISTS insight_public_decision_counted ON insight_public_decision (withdrawn_at, ended_at, area_code, shown_until);

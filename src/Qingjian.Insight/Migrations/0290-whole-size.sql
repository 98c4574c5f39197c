-- Lists count their tabs without reading their rows, and find the latest first.
CREATE INDEX IF NOT EXISTS insight_publication_counted ON insight_publication (state, prepared_at DESC, id, division, case_id);
CREATE INDEX IF NOT EXISTS insight_publication_latest ON insight_publication (prepared_at DESC, id);
CREATE INDEX IF NOT EXISTS insight_public_decision_counted ON insight_public_decision (withdrawn_at, ended_at, decided_on DESC, id, area_code);
-- The public page of a source finds its decisions.
CREATE INDEX IF NOT EXISTS insight_public_decision_party ON insight_public_decision (credit_code, party);
CREATE INDEX IF NOT EXISTS insight_publication_unended ON insight_publication (decided_on) WHERE shown_until IS NULL;

CREATE TABLE insight_concluded_evaluation (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, by_division TEXT NOT NULL, area TEXT NOT NULL, agency TEXT NOT NULL, title TEXT NOT NULL, from_day TEXT NOT NULL, to_day TEXT NOT NULL,
  conclusion TEXT NOT NULL, concluded_by TEXT NOT NULL, concluded_by_name TEXT NOT NULL, concluded_at BIGINT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);

CREATE TABLE insight_kept_sheet (id TEXT PRIMARY KEY, division TEXT NOT NULL, sheet TEXT NOT NULL);

CREATE TABLE insight_improvement (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, by_division TEXT NOT NULL, area TEXT NOT NULL, evaluation_id TEXT NOT NULL, evaluation_title TEXT NOT NULL, title TEXT NOT NULL,
  demand TEXT NOT NULL, gauge TEXT NOT NULL, gauge_title TEXT NOT NULL, unit TEXT NOT NULL, target TEXT, evaluated TEXT NOT NULL, reached TEXT,
  owner_id TEXT NOT NULL, owner_name TEXT NOT NULL, assigned_by TEXT NOT NULL, assigned_at BIGINT NOT NULL, due_at BIGINT NOT NULL, report TEXT NOT NULL,
  reported_at BIGINT, state TEXT NOT NULL, version BIGINT NOT NULL);
CREATE INDEX insight_improvement_evaluation ON insight_improvement (evaluation_id);

CREATE INDEX insight_publication_decided ON insight_publication (decided_on);

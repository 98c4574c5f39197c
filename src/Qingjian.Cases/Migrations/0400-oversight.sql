CREATE TABLE matters_oversight_round (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL, number TEXT NOT NULL, kind TEXT NOT NULL,
  organisation_id TEXT NOT NULL, organisation_name TEXT NOT NULL, units TEXT NOT NULL, by_division TEXT NOT NULL,
  period_from TEXT NOT NULL, period_to TEXT NOT NULL, subject TEXT NOT NULL, keyword TEXT, team TEXT NOT NULL, finish_by TEXT NOT NULL, draw TEXT,
  findings INTEGER NOT NULL, unmended INTEGER NOT NULL, opinion TEXT, mend_by TEXT, planned_at BIGINT NOT NULL, acted_at BIGINT NOT NULL);

CREATE TABLE matters_oversight_sample (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, round_id TEXT NOT NULL, place INTEGER NOT NULL, drawn BOOLEAN NOT NULL, kind TEXT NOT NULL,
  object_id TEXT NOT NULL, number TEXT NOT NULL, title TEXT NOT NULL, involved TEXT NOT NULL, examined_by TEXT, note TEXT);
CREATE INDEX matters_oversight_sample_round ON matters_oversight_sample (round_id);

CREATE TABLE matters_oversight_finding (
  id TEXT PRIMARY KEY, object_id TEXT NOT NULL, division TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL, round_id TEXT NOT NULL, place INTEGER NOT NULL,
  number TEXT NOT NULL, organisation_id TEXT NOT NULL, organisation_name TEXT NOT NULL, units TEXT NOT NULL, by_division TEXT NOT NULL,
  team TEXT NOT NULL, involved TEXT NOT NULL, sample_id TEXT, about TEXT, sort TEXT NOT NULL, facts TEXT NOT NULL, basis TEXT NOT NULL,
  demand TEXT NOT NULL, mend_by TEXT, due_at BIGINT, owner_id TEXT, owner_name TEXT, measures TEXT, report TEXT, files TEXT NOT NULL,
  reminded BOOLEAN NOT NULL, found_at BIGINT NOT NULL, acted_at BIGINT NOT NULL);
CREATE INDEX matters_oversight_finding_round ON matters_oversight_finding (round_id);

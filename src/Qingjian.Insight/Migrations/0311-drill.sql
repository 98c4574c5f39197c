CREATE TABLE insight_drill (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, guests TEXT NOT NULL, organiser_id TEXT, title TEXT NOT NULL, from_day TEXT NOT NULL, to_day TEXT NOT NULL,
  items TEXT NOT NULL, participants TEXT NOT NULL, begun_at BIGINT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);

CREATE TABLE insight_drill_score (drill_id TEXT NOT NULL, person_id TEXT NOT NULL, item TEXT NOT NULL, score TEXT NOT NULL, PRIMARY KEY (drill_id, person_id, item));

CREATE TABLE insight_kept_ranks (id TEXT PRIMARY KEY, ranks TEXT NOT NULL);

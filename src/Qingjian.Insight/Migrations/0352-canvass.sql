CREATE TABLE insight_canvass (
  id TEXT PRIMARY KEY, version BIGINT NOT NULL, state TEXT NOT NULL, division TEXT NOT NULL, guests TEXT NOT NULL, number TEXT NOT NULL, title TEXT NOT NULL,
  note TEXT NOT NULL, from_day TEXT NOT NULL, to_day TEXT NOT NULL, columns TEXT NOT NULL, asker_id TEXT NOT NULL, asker_name TEXT NOT NULL, asked_at BIGINT NOT NULL,
  due_at BIGINT NOT NULL);
CREATE TABLE insight_canvass_reply (
  id TEXT PRIMARY KEY, version BIGINT NOT NULL, state TEXT NOT NULL, canvass_id TEXT NOT NULL, division TEXT NOT NULL, area TEXT NOT NULL, offices TEXT NOT NULL,
  number TEXT NOT NULL, title TEXT NOT NULL, asker_name TEXT NOT NULL, stands_since BIGINT NOT NULL, due_at BIGINT NOT NULL, urged_at BIGINT, cells TEXT NOT NULL,
  answered_by TEXT, answered_at BIGINT, first_answered_at BIGINT);
CREATE UNIQUE INDEX insight_canvass_reply_once ON insight_canvass_reply (canvass_id, division);
CREATE INDEX insight_canvass_reply_due ON insight_canvass_reply (state, due_at);

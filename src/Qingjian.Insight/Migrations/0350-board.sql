CREATE TABLE insight_board (
  id TEXT PRIMARY KEY, version BIGINT NOT NULL, title TEXT NOT NULL, period TEXT NOT NULL, pieces TEXT NOT NULL, owner_id TEXT NOT NULL, owner_name TEXT NOT NULL);
CREATE INDEX insight_board_owner ON insight_board (owner_id);
CREATE TABLE insight_home_board (person_id TEXT PRIMARY KEY, board_id TEXT NOT NULL);
CREATE TABLE insight_board_schedule (
  id TEXT PRIMARY KEY, version BIGINT NOT NULL, board_id TEXT NOT NULL, title TEXT NOT NULL, rhythm TEXT NOT NULL, person_id TEXT NOT NULL, post_id TEXT NOT NULL,
  site TEXT NOT NULL, due_on TEXT NOT NULL, halted TEXT NOT NULL);
CREATE UNIQUE INDEX insight_board_schedule_once ON insight_board_schedule (post_id, board_id, rhythm);

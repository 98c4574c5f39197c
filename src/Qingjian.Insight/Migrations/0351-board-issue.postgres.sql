CREATE TABLE insight_board_issue (
  id TEXT PRIMARY KEY, board_id TEXT NOT NULL, person_id TEXT NOT NULL, division TEXT NOT NULL, title TEXT NOT NULL, rhythm TEXT NOT NULL, from_day TEXT NOT NULL,
  to_day TEXT NOT NULL, made_at BIGINT NOT NULL, sections TEXT NOT NULL, docx BYTEA NOT NULL, xlsx BYTEA NOT NULL);
CREATE INDEX insight_board_issue_person ON insight_board_issue (person_id, made_at);

CREATE TABLE matters_joint_session (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, number TEXT, topic TEXT NOT NULL, held_at BIGINT NOT NULL, place TEXT NOT NULL, about_id TEXT NOT NULL,
  about TEXT, about_path TEXT, enterprise_id TEXT, chair_id TEXT NOT NULL, chair TEXT NOT NULL, attendees TEXT NOT NULL, others TEXT, remarks TEXT NOT NULL,
  motions TEXT NOT NULL, guests TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);
CREATE INDEX matters_joint_session_state ON matters_joint_session (division, state);
CREATE TABLE matters_resolution (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, session_id TEXT NOT NULL, topic TEXT NOT NULL, about_id TEXT NOT NULL, text TEXT NOT NULL,
  owner_id TEXT NOT NULL, owner TEXT NOT NULL, owner_post TEXT NOT NULL, given_at BIGINT NOT NULL, due_on TEXT NOT NULL, task_id TEXT, task_number TEXT,
  result TEXT, ended_at BIGINT, guests TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);
CREATE INDEX matters_resolution_session ON matters_resolution (session_id);
CREATE INDEX matters_resolution_state ON matters_resolution (division, state);

CREATE TABLE staff_expert (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, guests TEXT NOT NULL, person_id TEXT, name TEXT NOT NULL, unit TEXT NOT NULL, job_title TEXT NOT NULL,
  office_phone TEXT NOT NULL, roles TEXT NOT NULL, fields TEXT NOT NULL, grade TEXT, about TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);
CREATE UNIQUE INDEX staff_expert_once ON staff_expert (division, name, unit);

CREATE TABLE staff_expert_invitation (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, guests TEXT NOT NULL, matter_id TEXT NOT NULL, matter TEXT NOT NULL, matter_path TEXT NOT NULL,
  expert_id TEXT NOT NULL, expert_name TEXT NOT NULL, expert_unit TEXT NOT NULL, person_id TEXT, person_division TEXT, question TEXT NOT NULL,
  material TEXT NOT NULL, inviter_id TEXT NOT NULL, inviter_name TEXT NOT NULL, invited_at BIGINT NOT NULL, due_at BIGINT NOT NULL, opinion TEXT,
  enclosures TEXT NOT NULL, given_at BIGINT, state TEXT NOT NULL, version BIGINT NOT NULL);
CREATE INDEX staff_expert_invitation_matter ON staff_expert_invitation (matter_id);
CREATE INDEX staff_expert_invitation_expert ON staff_expert_invitation (expert_id);

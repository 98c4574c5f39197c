CREATE TABLE staff_model_unit_review (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL, organisation_id TEXT NOT NULL,
  organisation_name TEXT NOT NULL, reviewed_in TEXT NOT NULL, applicant_id TEXT NOT NULL, statement TEXT NOT NULL, lines TEXT NOT NULL,
  pass_points INTEGER NOT NULL, own_points INTEGER NOT NULL, points INTEGER, reviewer_name TEXT, applied_at BIGINT NOT NULL, acted_at BIGINT NOT NULL,
  accepted_on TEXT, withdrawn_on TEXT);
CREATE UNIQUE INDEX staff_model_unit_review_standing ON staff_model_unit_review (organisation_id) WHERE state IN ('Applied', 'Scored', 'Accepted');

-- The open turns are few among those of all things that ever were, and every open page counts its own: from the index alone.
DROP INDEX IF EXISTS platform_turn_box;
CREATE INDEX IF NOT EXISTS platform_turn_open ON platform_turn
  (box, division, duty, people, not_people, roles, organisation_id, shows_from, shows_until, due_at, since, kind, object_type, object_id, ordinal)
  WHERE box <> 'Done';
-- The steps of one kind of thing in some days.
CREATE INDEX IF NOT EXISTS platform_step_mark ON platform_step (at) WHERE object_type = 'mark';
-- Lists count their rows without reading them.
CREATE INDEX IF NOT EXISTS platform_audit_counted ON platform_audit (result, division, person_id);
CREATE INDEX IF NOT EXISTS platform_audit_of ON platform_audit (object_id, object_type);
DROP INDEX IF EXISTS platform_audit_object;
CREATE INDEX IF NOT EXISTS platform_evidence_counted ON platform_evidence (log_index, division, object_id);
DROP INDEX IF EXISTS platform_evidence_index;
CREATE INDEX IF NOT EXISTS platform_evidence_of ON platform_evidence (object_id, object_type);
DROP INDEX IF EXISTS platform_evidence_object;
CREATE INDEX IF NOT EXISTS platform_paper_numbered ON platform_paper (issued_at DESC, id, division, guests, owner_id, number) WHERE number IS NOT NULL;
-- The page of a paper finds its corrections; a past day finds how a row stood.
CREATE INDEX IF NOT EXISTS platform_paper_corrects ON platform_paper (corrects_id, issued_at) WHERE corrects_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS platform_former_object ON platform_former (object_id, until);
CREATE INDEX IF NOT EXISTS platform_receipt_latest ON platform_receipt (at DESC, id);

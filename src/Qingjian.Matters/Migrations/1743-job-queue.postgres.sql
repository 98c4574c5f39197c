-- What the reminders of a permit depend on.
CREATE TRIGGER matters_reported_amount_queue_permit AFTER UPDATE OR DELETE ON matters_reported_amount
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit');
CREATE TRIGGER matters_permit_note_queue_permit AFTER INSERT OR UPDATE OR DELETE ON matters_permit_note
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit');

-- Each start asks for these.
CREATE INDEX matters_complaint_unscreened ON matters_complaint (id) WHERE NOT screened;
CREATE INDEX matters_clue_unscreened ON matters_clue (id) WHERE NOT screened;

-- What the due days of a permit depend on.
CREATE TRIGGER matters_reported_amount_queue_due AFTER INSERT OR UPDATE OR DELETE ON matters_reported_amount
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit-due');
CREATE TRIGGER matters_permit_note_queue_due AFTER INSERT OR UPDATE OR DELETE ON matters_permit_note
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit-due');

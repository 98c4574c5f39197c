-- What the due days of a permit depend on.
CREATE TRIGGER registry_enterprise_queue_due AFTER INSERT OR UPDATE OR DELETE ON registry_enterprise
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('id', 'permit-due');
CREATE TRIGGER registry_entry_queue_due AFTER INSERT OR UPDATE OR DELETE ON registry_entry
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit-due');

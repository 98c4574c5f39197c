-- What the risk of a source and the reminders of its permit depend on.
CREATE TRIGGER registry_enterprise_queue_risk AFTER INSERT OR UPDATE ON registry_enterprise
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('id', 'risk', 'permit');
CREATE TRIGGER registry_entry_queue_risk AFTER INSERT OR UPDATE OR DELETE ON registry_entry
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk', 'permit');
CREATE TRIGGER registry_listing_queue_risk AFTER INSERT OR UPDATE OR DELETE ON registry_listing
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');
CREATE TRIGGER registry_credit_rating_queue_risk AFTER INSERT OR UPDATE OR DELETE ON registry_credit_rating
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');

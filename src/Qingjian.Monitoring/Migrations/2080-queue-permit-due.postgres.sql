-- What the due days of a permit depend on.
CREATE TRIGGER monitoring_manual_result_queue_due AFTER INSERT OR UPDATE OR DELETE ON monitoring_manual_result
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'permit-due');

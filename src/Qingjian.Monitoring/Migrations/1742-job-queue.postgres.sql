-- What the risk of a source depends on. An answer also becomes late by time alone.
CREATE TRIGGER monitoring_supervision_order_queue_risk AFTER INSERT OR UPDATE OF state, checked_at, first_due_at, first_answered_at, enterprise_id ON monitoring_supervision_order
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');
CREATE TRIGGER monitoring_card_queue_risk AFTER INSERT OR UPDATE OR DELETE ON monitoring_card
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');

CREATE FUNCTION monitoring_supervision_order_queue_late() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO platform_job_item (queue, subject_id, due_at) VALUES ('risk', NEW.enterprise_id, NEW.first_due_at + 1);
  RETURN NULL;
END $$;
CREATE TRIGGER monitoring_supervision_order_queue_late AFTER INSERT OR UPDATE OF first_due_at, enterprise_id ON monitoring_supervision_order
  FOR EACH ROW WHEN (NEW.first_due_at IS NOT NULL AND NEW.enterprise_id IS NOT NULL) EXECUTE FUNCTION monitoring_supervision_order_queue_late();

CREATE INDEX monitoring_supervision_order_first_due ON monitoring_supervision_order (enterprise_id, first_due_at) WHERE first_due_at IS NOT NULL;
INSERT INTO platform_job_item (queue, subject_id, due_at)
  SELECT 'risk', enterprise_id, first_due_at + 1 FROM monitoring_supervision_order
  WHERE first_due_at IS NOT NULL AND enterprise_id IS NOT NULL AND first_answered_at IS NULL AND state <> 'Closed';

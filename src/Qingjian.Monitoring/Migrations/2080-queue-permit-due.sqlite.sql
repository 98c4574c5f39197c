-- What the due days of a permit depend on.
CREATE TRIGGER monitoring_manual_result_queue_due_insert AFTER INSERT ON monitoring_manual_result BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER monitoring_manual_result_queue_due_update AFTER UPDATE ON monitoring_manual_result BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER monitoring_manual_result_queue_due_delete AFTER DELETE ON monitoring_manual_result BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT OLD.enterprise_id AS id) WHERE id IS NOT NULL;
END;

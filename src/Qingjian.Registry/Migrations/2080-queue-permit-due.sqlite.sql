-- What the due days of a permit depend on.
CREATE TRIGGER registry_enterprise_queue_due_insert AFTER INSERT ON registry_enterprise BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_enterprise_queue_due_update AFTER UPDATE ON registry_enterprise BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.id AS id UNION SELECT OLD.id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_enterprise_queue_due_delete AFTER DELETE ON registry_enterprise BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT OLD.id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_entry_queue_due_insert AFTER INSERT ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_entry_queue_due_update AFTER UPDATE ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_entry_queue_due_delete AFTER DELETE ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT OLD.enterprise_id AS id) WHERE id IS NOT NULL;
END;

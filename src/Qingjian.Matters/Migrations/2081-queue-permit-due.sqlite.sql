-- What the due days of a permit depend on.
CREATE TRIGGER matters_reported_amount_queue_due_insert AFTER INSERT ON matters_reported_amount BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_reported_amount_queue_due_update AFTER UPDATE ON matters_reported_amount BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_reported_amount_queue_due_delete AFTER DELETE ON matters_reported_amount BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT OLD.enterprise_id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_due_insert AFTER INSERT ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_due_update AFTER UPDATE ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_due_delete AFTER DELETE ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
  SELECT 'permit-due', id FROM (SELECT OLD.enterprise_id AS id) WHERE id IS NOT NULL;
END;

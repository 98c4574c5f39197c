-- What the reminders of a permit depend on.
CREATE TRIGGER matters_reported_amount_queue_permit_update AFTER UPDATE ON matters_reported_amount BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_reported_amount_queue_permit_delete AFTER DELETE ON matters_reported_amount BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_permit_insert AFTER INSERT ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_permit_update AFTER UPDATE ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_permit_note_queue_permit_delete AFTER DELETE ON matters_permit_note BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;

-- Each start asks for these.
CREATE INDEX matters_complaint_unscreened ON matters_complaint (id) WHERE NOT screened;
CREATE INDEX matters_clue_unscreened ON matters_clue (id) WHERE NOT screened;

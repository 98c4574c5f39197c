-- What the risk of a source and the reminders of its permit depend on.
CREATE TRIGGER registry_enterprise_queue_risk_insert AFTER INSERT ON registry_enterprise BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('risk', NEW.id), ('permit', NEW.id);
END;
CREATE TRIGGER registry_enterprise_queue_risk_update AFTER UPDATE ON registry_enterprise BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('risk', NEW.id), ('permit', NEW.id);
END;
CREATE TRIGGER registry_entry_queue_risk_insert AFTER INSERT ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER registry_entry_queue_risk_update AFTER UPDATE ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_entry_queue_risk_delete AFTER DELETE ON registry_entry BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'permit', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER registry_listing_queue_risk_insert AFTER INSERT ON registry_listing BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER registry_listing_queue_risk_update AFTER UPDATE ON registry_listing BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_listing_queue_risk_delete AFTER DELETE ON registry_listing BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER registry_credit_rating_queue_risk_insert AFTER INSERT ON registry_credit_rating BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER registry_credit_rating_queue_risk_update AFTER UPDATE ON registry_credit_rating BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER registry_credit_rating_queue_risk_delete AFTER DELETE ON registry_credit_rating BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;

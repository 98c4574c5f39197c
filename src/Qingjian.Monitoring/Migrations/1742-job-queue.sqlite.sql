-- What the risk of a source depends on. An answer also becomes late by time alone.
CREATE TRIGGER monitoring_supervision_order_queue_risk_insert AFTER INSERT ON monitoring_supervision_order BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER monitoring_supervision_order_queue_risk_update AFTER UPDATE OF state, checked_at, first_due_at, first_answered_at, enterprise_id ON monitoring_supervision_order BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER monitoring_card_queue_risk_insert AFTER INSERT ON monitoring_card BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER monitoring_card_queue_risk_update AFTER UPDATE ON monitoring_card BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER monitoring_card_queue_risk_delete AFTER DELETE ON monitoring_card BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;

CREATE TRIGGER monitoring_supervision_order_queue_late_insert AFTER INSERT ON monitoring_supervision_order
WHEN (NEW.first_due_at IS NOT NULL AND NEW.enterprise_id IS NOT NULL) BEGIN
  INSERT INTO platform_job_item (queue, subject_id, due_at) VALUES ('risk', NEW.enterprise_id, NEW.first_due_at + 1);
END;
CREATE TRIGGER monitoring_supervision_order_queue_late_update AFTER UPDATE OF first_due_at, enterprise_id ON monitoring_supervision_order
WHEN (NEW.first_due_at IS NOT NULL AND NEW.enterprise_id IS NOT NULL) BEGIN
  INSERT INTO platform_job_item (queue, subject_id, due_at) VALUES ('risk', NEW.enterprise_id, NEW.first_due_at + 1);
END;

CREATE INDEX monitoring_supervision_order_first_due ON monitoring_supervision_order (enterprise_id, first_due_at) WHERE first_due_at IS NOT NULL;
INSERT INTO platform_job_item (queue, subject_id, due_at)
  SELECT 'risk', enterprise_id, first_due_at + 1 FROM monitoring_supervision_order
  WHERE first_due_at IS NOT NULL AND enterprise_id IS NOT NULL AND first_answered_at IS NULL AND state <> 'Closed';

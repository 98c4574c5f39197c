-- What tallies, the ledger of fines, volumes and the risk of a source depend on.
CREATE TRIGGER matters_case_queue_tally_insert AFTER INSERT ON matters_case BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('tally', NEW.id), ('ledger', NEW.id), ('closed', NEW.id), ('volume', NEW.id);
END;
CREATE TRIGGER matters_case_queue_tally_update AFTER UPDATE ON matters_case BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('tally', NEW.id), ('ledger', NEW.id), ('closed', NEW.id), ('volume', NEW.id);
END;
CREATE TRIGGER matters_case_queue_risk_insert AFTER INSERT ON matters_case BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_case_queue_risk_update AFTER UPDATE ON matters_case BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_case_queue_risk_delete AFTER DELETE ON matters_case BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_spot_penalty_queue_closed_insert AFTER INSERT ON matters_spot_penalty BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('closed', NEW.id), ('volume', NEW.id);
END;
CREATE TRIGGER matters_spot_penalty_queue_closed_update AFTER UPDATE ON matters_spot_penalty BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('closed', NEW.id), ('volume', NEW.id);
END;
CREATE TRIGGER matters_spot_penalty_queue_risk_insert AFTER INSERT ON matters_spot_penalty BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', NEW.enterprise_id WHERE NEW.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_spot_penalty_queue_risk_update AFTER UPDATE ON matters_spot_penalty BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', id FROM (SELECT NEW.enterprise_id AS id UNION SELECT OLD.enterprise_id) WHERE id IS NOT NULL;
END;
CREATE TRIGGER matters_spot_penalty_queue_risk_delete AFTER DELETE ON matters_spot_penalty BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'risk', OLD.enterprise_id WHERE OLD.enterprise_id IS NOT NULL;
END;
CREATE TRIGGER matters_case_volume_queue_volume_insert AFTER INSERT ON matters_case_volume BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.case_id);
END;
CREATE TRIGGER matters_case_volume_queue_volume_update AFTER UPDATE OF version ON matters_case_volume BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.case_id);
END;
CREATE TRIGGER matters_deadline_instance_queue_volume_update AFTER UPDATE OF due_on, not_before ON matters_deadline_instance BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.owner_id);
END;
CREATE TRIGGER platform_paper_queue_closed_insert AFTER INSERT ON platform_paper BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('closed', NEW.owner_id);
END;
CREATE TRIGGER platform_case_seal_queue_volume_insert AFTER INSERT ON platform_case_seal BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.object_id);
END;
CREATE TRIGGER platform_case_seal_queue_volume_delete AFTER DELETE ON platform_case_seal BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', OLD.object_id);
END;
CREATE TRIGGER platform_stamp_request_queue_volume_insert AFTER INSERT ON platform_stamp_request BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.owner_id);
END;
CREATE TRIGGER platform_stamp_request_queue_volume_update AFTER UPDATE ON platform_stamp_request BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.owner_id);
END;
CREATE TRIGGER platform_countersignature_queue_volume_insert AFTER INSERT ON platform_countersignature BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.owner_id);
END;
CREATE TRIGGER platform_countersignature_queue_volume_update AFTER UPDATE ON platform_countersignature BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.owner_id);
END;

CREATE TRIGGER platform_step_queue_volume_insert AFTER INSERT ON platform_step
WHEN (NEW.object_type NOT IN ('order', 'mark', 'clue', 'task', 'complaint', 'case-volume')) BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.object_id);
END;

CREATE TRIGGER platform_stamped_paper_queue_volume_insert AFTER INSERT ON platform_stamped_paper BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'volume', owner_id FROM platform_paper WHERE id = NEW.paper_id;
END;
CREATE TRIGGER platform_stamped_paper_queue_volume_update AFTER UPDATE ON platform_stamped_paper BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'volume', owner_id FROM platform_paper WHERE id = NEW.paper_id;
END;

CREATE TRIGGER platform_case_seal_queue_risk_insert AFTER INSERT ON platform_case_seal BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
    SELECT 'risk', enterprise_id FROM matters_case WHERE id = NEW.object_id AND enterprise_id IS NOT NULL
    UNION ALL SELECT 'risk', enterprise_id FROM matters_spot_penalty WHERE id = NEW.object_id AND enterprise_id IS NOT NULL;
END;
CREATE TRIGGER platform_case_seal_queue_risk_delete AFTER DELETE ON platform_case_seal BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
    SELECT 'risk', enterprise_id FROM matters_case WHERE id = OLD.object_id AND enterprise_id IS NOT NULL
    UNION ALL SELECT 'risk', enterprise_id FROM matters_spot_penalty WHERE id = OLD.object_id AND enterprise_id IS NOT NULL;
END;

CREATE INDEX matters_volume_source_object ON matters_volume_source (object_id);

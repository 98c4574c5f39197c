-- What tallies, the ledger of fines, volumes and the risk of a source depend on.
CREATE TRIGGER matters_case_queue_tally AFTER INSERT OR UPDATE ON matters_case
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('id', 'tally', 'ledger', 'closed', 'volume');
CREATE TRIGGER matters_case_queue_risk AFTER INSERT OR UPDATE OR DELETE ON matters_case
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');
CREATE TRIGGER matters_spot_penalty_queue_closed AFTER INSERT OR UPDATE ON matters_spot_penalty
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('id', 'closed', 'volume');
CREATE TRIGGER matters_spot_penalty_queue_risk AFTER INSERT OR UPDATE OR DELETE ON matters_spot_penalty
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('enterprise_id', 'risk');
CREATE TRIGGER matters_case_volume_queue_volume AFTER INSERT OR UPDATE OF version ON matters_case_volume
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('case_id', 'volume');
CREATE TRIGGER matters_deadline_instance_queue_volume AFTER UPDATE OF due_on, not_before ON matters_deadline_instance
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('owner_id', 'volume');
CREATE TRIGGER platform_paper_queue_closed AFTER INSERT ON platform_paper
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('owner_id', 'closed');
CREATE TRIGGER platform_case_seal_queue_volume AFTER INSERT OR DELETE ON platform_case_seal
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('object_id', 'volume');
CREATE TRIGGER platform_stamp_request_queue_volume AFTER INSERT OR UPDATE ON platform_stamp_request
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('owner_id', 'volume');
CREATE TRIGGER platform_countersignature_queue_volume AFTER INSERT OR UPDATE ON platform_countersignature
  FOR EACH ROW EXECUTE FUNCTION platform_queue_change('owner_id', 'volume');

CREATE FUNCTION platform_step_queue_volume() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO platform_job_item (queue, subject_id) VALUES ('volume', NEW.object_id);
  RETURN NULL;
END $$;
CREATE TRIGGER platform_step_queue_volume AFTER INSERT ON platform_step
  FOR EACH ROW WHEN (NEW.object_type NOT IN ('order', 'mark', 'clue', 'task', 'complaint', 'case-volume')) EXECUTE FUNCTION platform_step_queue_volume();

CREATE FUNCTION platform_stamped_paper_queue_volume() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO platform_job_item (queue, subject_id) SELECT 'volume', owner_id FROM platform_paper WHERE id = NEW.paper_id;
  RETURN NULL;
END $$;
CREATE TRIGGER platform_stamped_paper_queue_volume AFTER INSERT OR UPDATE ON platform_stamped_paper
  FOR EACH ROW EXECUTE FUNCTION platform_stamped_paper_queue_volume();

CREATE FUNCTION platform_case_seal_queue_risk() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO platform_job_item (queue, subject_id)
    SELECT 'risk', enterprise_id FROM matters_case WHERE id = COALESCE(NEW.object_id, OLD.object_id) AND enterprise_id IS NOT NULL
    UNION ALL SELECT 'risk', enterprise_id FROM matters_spot_penalty WHERE id = COALESCE(NEW.object_id, OLD.object_id) AND enterprise_id IS NOT NULL;
  RETURN NULL;
END $$;
CREATE TRIGGER platform_case_seal_queue_risk AFTER INSERT OR DELETE ON platform_case_seal
  FOR EACH ROW EXECUTE FUNCTION platform_case_seal_queue_risk();

CREATE INDEX matters_volume_source_object ON matters_volume_source (object_id);

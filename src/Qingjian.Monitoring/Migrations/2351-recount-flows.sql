-- Volumes that were counted without a recorded basis took the flow for dry standard. All are counted again; those with a basis come out the same.
INSERT INTO monitoring_judgement_state (key, value)
SELECT DISTINCT 'flow-recount ' || outlet_id || ' upgrade', 0 FROM monitoring_day_amount WHERE factor = 'a00000' AND superseded_at IS NULL AND valid > 0;

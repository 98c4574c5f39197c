-- The workbench finds the visits of a week, and an officer's open tasks, without reading those of past years.
CREATE INDEX IF NOT EXISTS matters_inspection_ended ON matters_inspection (ended_at);
CREATE INDEX IF NOT EXISTS matters_field_task_of_record ON matters_field_task (inspection_id);
CREATE INDEX IF NOT EXISTS matters_field_task_running ON matters_field_task (lead_person_id, second_person_id, state, visit_on, division, guests, id)
  WHERE state <> 'Closed';

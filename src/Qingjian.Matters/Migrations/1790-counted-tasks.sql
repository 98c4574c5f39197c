-- Closed tasks are counted apart from the others, and from an index alone.
CREATE INDEX matters_field_task_closed ON matters_field_task (division, found, step_since, visit_on, guests, id, state, step_due)
  WHERE state = 'Closed' AND step_due IS NULL AND merged_into IS NULL;
CREATE INDEX matters_field_task_guests ON matters_field_task (guests) WHERE guests <> '';

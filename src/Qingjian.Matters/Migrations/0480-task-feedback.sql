CREATE INDEX matters_field_task_feedback ON matters_field_task (feedback_at, division) WHERE feedback_at IS NOT NULL;

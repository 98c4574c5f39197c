-- The one search follows a matter to those that came of it.
CREATE INDEX matters_clue_of_spot_penalty ON matters_clue (spot_penalty_id) WHERE spot_penalty_id IS NOT NULL;
CREATE INDEX matters_field_task_of_clue ON matters_field_task (clue_id) WHERE clue_id IS NOT NULL;
CREATE INDEX matters_field_task_of_problem ON matters_field_task (problem_id) WHERE problem_id IS NOT NULL;

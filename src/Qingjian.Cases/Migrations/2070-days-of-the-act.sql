-- The page of a case looks for a second fine on the same days, and a job for the cases that wait for their party.
CREATE INDEX matters_case_act_to ON matters_case (act_to);
CREATE INDEX matters_case_heard ON matters_case (heard_until) WHERE heard_until IS NOT NULL AND decision IS NULL;

CREATE INDEX matters_case_filed ON matters_case (filed_on, division) WHERE filed_on IS NOT NULL;

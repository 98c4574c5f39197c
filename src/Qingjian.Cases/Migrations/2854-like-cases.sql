-- The latest decided cases of a cause are found without sorting all of them.
CREATE INDEX matters_case_like ON matters_case (cause_code, found_on DESC) WHERE decision IS NOT NULL;

-- Nearly all cases are not of a responsible person, and SQLite took the whole index for the quickest way to those of one enterprise.
DROP INDEX matters_case_firm;
CREATE INDEX matters_case_firm ON matters_case (firm_case_id) WHERE firm_case_id IS NOT NULL;

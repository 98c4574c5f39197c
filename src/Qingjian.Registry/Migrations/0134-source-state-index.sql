-- Counts by state, and the page of one state, without sorting.
CREATE INDEX registry_enterprise_by_state ON registry_enterprise (state, merged_into, name, id, division);

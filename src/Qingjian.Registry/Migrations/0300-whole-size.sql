-- The list of entries begins with what must be renewed first.
CREATE INDEX IF NOT EXISTS registry_entry_sorted ON registry_entry (COALESCE(renew_by, '9999-12-31'), id);
CREATE INDEX IF NOT EXISTS registry_outlet_standard_number ON registry_outlet_standard (standard_no, outlet_id);

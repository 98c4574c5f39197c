ALTER TABLE registry_enterprise ADD COLUMN also_found_by TEXT NOT NULL DEFAULT '';
UPDATE registry_enterprise
  SET also_found_by = (SELECT ' ' || string_agg(merged.search_text, ' ') FROM registry_enterprise merged WHERE merged.merged_into = registry_enterprise.id)
  WHERE id IN (SELECT merged_into FROM registry_enterprise);
UPDATE registry_enterprise SET search_text = search_text || also_found_by WHERE also_found_by <> '';

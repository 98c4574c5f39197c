ALTER TABLE monitoring_rule_confirmation ADD COLUMN known_changes INTEGER;

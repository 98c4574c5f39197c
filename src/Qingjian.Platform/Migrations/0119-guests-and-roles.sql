ALTER TABLE platform_paper ADD COLUMN guests TEXT NOT NULL DEFAULT '';
ALTER TABLE platform_turn ADD COLUMN roles TEXT NOT NULL DEFAULT '';
CREATE INDEX platform_turn_of_enterprise ON platform_turn (enterprise_id, object_type);

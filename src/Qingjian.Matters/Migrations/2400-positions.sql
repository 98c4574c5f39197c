-- Earlier rows keep position 0, so they stay in the order of their times, before all later ones.
ALTER TABLE matters_deadline_instance ADD COLUMN position BIGINT NOT NULL DEFAULT 0;
CREATE INDEX matters_deadline_instance_position ON matters_deadline_instance (position);

-- Earlier rows keep position 0, so they stay in the order of their times, before all later ones.
ALTER TABLE monitoring_order_answer ADD COLUMN position BIGINT NOT NULL DEFAULT 0;
CREATE INDEX monitoring_order_answer_position ON monitoring_order_answer (position);
ALTER TABLE monitoring_mark ADD COLUMN position BIGINT NOT NULL DEFAULT 0;
CREATE INDEX monitoring_mark_position ON monitoring_mark (position);

-- Earlier papers keep position 0, so they stay in the order of their times, before all later ones.
ALTER TABLE platform_paper ADD COLUMN position BIGINT NOT NULL DEFAULT 0;
CREATE INDEX platform_paper_position ON platform_paper (position);

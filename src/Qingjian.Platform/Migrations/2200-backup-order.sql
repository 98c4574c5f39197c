-- Earlier lines keep position 0, so they stay in the order of their times, below all later ones.
ALTER TABLE platform_backup ADD COLUMN position BIGINT NOT NULL DEFAULT 0;
ALTER TABLE platform_backup ADD COLUMN on_other_disk BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE platform_backup_drill ADD COLUMN position BIGINT NOT NULL DEFAULT 0;

ALTER TABLE platform_kept_export ADD COLUMN sealed_cases TEXT NOT NULL DEFAULT '';

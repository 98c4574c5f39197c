-- The migrations in C# that have finished, by their numbers in DataMigration.
CREATE TABLE platform_data_migration (number INTEGER PRIMARY KEY, finished_at BIGINT NOT NULL);

-- A colleague was reminded of a step. The id names entity and day, so that nobody is reminded of one entity twice on a day.
CREATE TABLE platform_reminder (
    id TEXT PRIMARY KEY, object_id TEXT NOT NULL, step TEXT NOT NULL, people TEXT NOT NULL, by_name TEXT NOT NULL, at BIGINT NOT NULL
);
CREATE INDEX platform_reminder_at ON platform_reminder (at);

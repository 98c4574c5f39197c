-- Verdicts whose orders wait for the confirmation of a shipped standard.
CREATE TABLE monitoring_held_order (id TEXT PRIMARY KEY, "trigger" TEXT NOT NULL, standards TEXT NOT NULL);

-- The limits by which the stored verdicts of an outlet were judged, as digests by their first day.
CREATE TABLE monitoring_judged_limits (id TEXT PRIMARY KEY, spans TEXT NOT NULL);

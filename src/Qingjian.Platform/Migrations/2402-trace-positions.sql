-- Null in earlier traces, whose later work is found by its time.
ALTER TABLE platform_change_trace ADD COLUMN last_step BIGINT;
ALTER TABLE platform_change_trace ADD COLUMN last_audit BIGINT;

-- The open entries that belong to one matter are found without reading those of all past matters.
CREATE INDEX platform_turn_open_thread ON platform_turn (thread_id) WHERE box <> 'Done' AND thread_id IS NOT NULL;

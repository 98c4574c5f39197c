CREATE TABLE staff_training_base (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, guests TEXT NOT NULL, kind TEXT NOT NULL, name TEXT NOT NULL, address TEXT NOT NULL, seats INTEGER NOT NULL,
  about TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);

CREATE TABLE staff_base_booking (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, base_id TEXT NOT NULL, base_name TEXT NOT NULL, unit TEXT NOT NULL, part TEXT NOT NULL,
  starts_at BIGINT NOT NULL, ends_at BIGINT NOT NULL, people INTEGER NOT NULL, purpose TEXT NOT NULL, booked_by_name TEXT NOT NULL, state TEXT NOT NULL,
  version BIGINT NOT NULL);
CREATE INDEX staff_base_booking_base ON staff_base_booking (base_id, ends_at);

CREATE TABLE staff_scene (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, guests TEXT NOT NULL, maker TEXT NOT NULL, title TEXT NOT NULL, brief TEXT NOT NULL, minutes INTEGER NOT NULL,
  pictures TEXT NOT NULL, spots TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);

CREATE TABLE staff_scene_run (
  id TEXT PRIMARY KEY, division TEXT NOT NULL, scene_id TEXT NOT NULL, title TEXT NOT NULL, brief TEXT NOT NULL, person_id TEXT NOT NULL, name TEXT NOT NULL,
  unit TEXT NOT NULL, base_id TEXT, base_name TEXT, attempt INTEGER NOT NULL, counts BOOLEAN NOT NULL, begun_at BIGINT NOT NULL, ends_at BIGINT NOT NULL,
  score INTEGER, seconds INTEGER, state TEXT NOT NULL, version BIGINT NOT NULL, pictures TEXT NOT NULL, misses TEXT NOT NULL, spots TEXT NOT NULL);
CREATE UNIQUE INDEX staff_scene_run_once ON staff_scene_run (person_id, scene_id, attempt);
CREATE INDEX staff_scene_run_running ON staff_scene_run (state, ends_at);

-- Since when a vehicle stands as it does, so that an import can be taken back; zones of noise and drinking water.
ALTER TABLE registry_vehicle ADD COLUMN since BIGINT NOT NULL DEFAULT 0;
ALTER TABLE registry_vehicle_check ADD COLUMN since BIGINT NOT NULL DEFAULT 0;
CREATE TABLE registry_zone (
  id TEXT PRIMARY KEY, name TEXT NOT NULL, class TEXT NOT NULL, rings TEXT NOT NULL, since BIGINT NOT NULL, version BIGINT NOT NULL,
  UNIQUE (name, class));

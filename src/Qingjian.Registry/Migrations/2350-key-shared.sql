-- Whether a logger sends to another platform under the same key. It is null until a person has said so.
ALTER TABLE registry_monitor ADD COLUMN key_shared BOOLEAN;

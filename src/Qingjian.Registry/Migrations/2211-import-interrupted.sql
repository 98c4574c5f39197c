-- Which program works on a batch, so that it gives the batch back at its next start; and whether an undo has begun and not come to its end.
ALTER TABLE registry_import ADD COLUMN claimed_by TEXT;
ALTER TABLE registry_import ADD COLUMN undoing BOOLEAN NOT NULL DEFAULT FALSE;

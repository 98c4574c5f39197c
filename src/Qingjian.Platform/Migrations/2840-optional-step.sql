-- A step that may be left unused is not counted as work. Until now the only one was the objection to a credit rating.
ALTER TABLE platform_turn ADD COLUMN is_optional BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE platform_turn SET is_optional = TRUE WHERE object_type = 'credit-rating' AND box = 'Todo' AND step = '提出异议';

-- Which of several uploads of the same bytes was handed in.
ALTER TABLE platform_evidence ADD COLUMN file_id TEXT;

-- A paper is found by the check code that is printed on it.
CREATE INDEX platform_paper_digest ON platform_paper (content_sha256);

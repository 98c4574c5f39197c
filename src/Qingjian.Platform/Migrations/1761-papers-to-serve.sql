CREATE INDEX platform_paper_unserved ON platform_paper (issued_at DESC, id) WHERE for_party AND service IS NULL AND cancelled_reason IS NULL;

-- A county's first rows may stand far down a sorted list. With the area in the index, the rows of other counties are not fetched.
DROP INDEX monitoring_supervision_order_latest;
CREATE INDEX monitoring_supervision_order_latest ON monitoring_supervision_order (issued_at DESC, id, division text_pattern_ops);

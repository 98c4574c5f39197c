-- A county's first rows may stand far down a sorted list. With the area in the index, the rows of other counties are not fetched.
DROP INDEX registry_enterprise_sorted, registry_credit_rating_latest;
CREATE INDEX registry_enterprise_sorted ON registry_enterprise (name, id, division text_pattern_ops);
CREATE INDEX registry_credit_rating_latest ON registry_credit_rating (rated_at DESC, id, division text_pattern_ops);

CREATE INDEX registry_credit_rating_latest ON registry_credit_rating (rated_at DESC, id);

-- The list of cases shows the nearest deadline of each. The times for a remedy stay open in nearly every closed case, and are never shown there.
CREATE INDEX matters_deadline_instance_shown ON matters_deadline_instance (owner_id)
  WHERE done_on IS NULL AND key NOT IN ('review_apply', 'litigation', 'suit_after_review');

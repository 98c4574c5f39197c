-- The periods of the parties stay open until a case is archived. Jobs ask for the few deadlines of other kinds among them.
CREATE INDEX matters_deadline_instance_key_counted ON matters_deadline_instance (key, due_on) WHERE done_on IS NULL;

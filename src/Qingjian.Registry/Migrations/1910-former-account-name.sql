-- The name that an account bore before it was joined to a person, for taking the joining back.
ALTER TABLE registry_account ADD COLUMN former_name TEXT;

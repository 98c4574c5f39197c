-- An enterprise without an account is told of its rating on paper, and may object from that day.
ALTER TABLE registry_credit_rating ADD COLUMN without_account BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE registry_credit_rating ADD COLUMN told_on TEXT;

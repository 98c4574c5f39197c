-- Why a finding does not count towards a clue.
ALTER TABLE monitoring_check_finding ADD COLUMN doubt TEXT;

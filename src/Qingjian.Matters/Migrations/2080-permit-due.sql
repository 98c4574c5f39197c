-- The current due days of permits (KeepPermitDues). They follow from other rows, and the job fills the table.
CREATE TABLE matters_permit_due_row (
  id TEXT PRIMARY KEY, enterprise_id TEXT NOT NULL, enterprise_name TEXT NOT NULL, division TEXT NOT NULL, division_name TEXT NOT NULL, title TEXT NOT NULL,
  period TEXT, due_on TEXT NOT NULL, origin TEXT NOT NULL, state TEXT NOT NULL, remark TEXT NOT NULL, reminded_on TEXT, "current" BOOLEAN NOT NULL,
  is_open BOOLEAN NOT NULL, on_file BOOLEAN NOT NULL, can_take_back BOOLEAN NOT NULL, can_remind BOOLEAN NOT NULL, urgency INTEGER NOT NULL,
  ordinal INTEGER NOT NULL);
CREATE INDEX matters_permit_due_source ON matters_permit_due_row (enterprise_id);
CREATE INDEX matters_permit_due_order ON matters_permit_due_row (urgency, due_on, enterprise_name, ordinal);
CREATE INDEX matters_permit_due_state ON matters_permit_due_row (state, division);

CREATE TABLE matters_fonds_check (id TEXT PRIMARY KEY);

-- One row: the latest time that the programs trusted, how often a person has confirmed the date, and what a program whose clock is held says about it.
CREATE TABLE platform_clock (id TEXT PRIMARY KEY, at BIGINT NOT NULL, confirmations BIGINT NOT NULL, held_by TEXT, notice TEXT);

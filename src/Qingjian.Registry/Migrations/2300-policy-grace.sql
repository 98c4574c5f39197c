-- An installation that has accounts already gets level 3 after a period of grace, which begins with the next sign-in.
CREATE TABLE registry_policy_grace (id TEXT PRIMARY KEY, level_three_on TEXT);
INSERT INTO registry_policy_grace (id) SELECT 'house' WHERE EXISTS (SELECT 1 FROM registry_account);

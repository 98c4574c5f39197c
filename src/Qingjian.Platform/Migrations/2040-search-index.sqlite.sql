-- The one search index: a row for each thing, written with it. The first start of this build enters the things that are stored.
CREATE TABLE platform_search (position {{serial}}, thing TEXT NOT NULL, thing_id TEXT NOT NULL, area TEXT NOT NULL, words TEXT NOT NULL);
CREATE INDEX platform_search_thing ON platform_search (thing_id, thing);

-- Each pair of neighbouring characters is a word of FTS5, in hexadecimal. Its own tokenizers know no Chinese words of two characters.
CREATE VIRTUAL TABLE platform_search_pairs USING fts5 (pairs, content = '', contentless_delete = 1, detail = none, tokenize = ascii);
CREATE TRIGGER platform_search_added AFTER INSERT ON platform_search BEGIN
  INSERT INTO platform_search_pairs (rowid, pairs) VALUES (new.position, (
    WITH RECURSIVE place(at) AS (SELECT length(new.words) - 1 UNION ALL SELECT at - 1 FROM place WHERE at > 1)
    SELECT group_concat(hex(substr(new.words, at, 2)), ' ') FROM place));
END;
CREATE TRIGGER platform_search_changed AFTER UPDATE OF words ON platform_search BEGIN
  DELETE FROM platform_search_pairs WHERE rowid = old.position;
  INSERT INTO platform_search_pairs (rowid, pairs) VALUES (new.position, (
    WITH RECURSIVE place(at) AS (SELECT length(new.words) - 1 UNION ALL SELECT at - 1 FROM place WHERE at > 1)
    SELECT group_concat(hex(substr(new.words, at, 2)), ' ') FROM place));
END;
CREATE TRIGGER platform_search_removed AFTER DELETE ON platform_search BEGIN
  DELETE FROM platform_search_pairs WHERE rowid = old.position;
END;

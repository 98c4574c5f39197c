-- A search index holds the pairs of neighbouring characters in some texts of a row, each pair as a number. The extension pg_trgm would need three
-- characters, where most Chinese words have two, and under the locale C it passes over Chinese. The index only chooses candidates; LIKE decides.
CREATE FUNCTION search_pairs(VARIADIC texts text[]) RETURNS integer[] LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE COST 1000 AS $$
DECLARE
  signs text[] := string_to_array(lower(array_to_string(texts, ' ')), NULL);
BEGIN
  RETURN ARRAY(SELECT (ascii(unnest(signs[:cardinality(signs) - 1])) << 16) # ascii(unnest(signs[2:])));
END
$$;

-- No pair reaches from one word into the next, because something else may stand between them in the row.
CREATE FUNCTION search_pairs_of_words(words text) RETURNS integer[] LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$
BEGIN
  RETURN ARRAY(SELECT unnest(search_pairs(word)) FROM string_to_table(words, ' ') word);
END
$$;

-- The planner puts the bodies of these two in the place of their calls, and so finds the index.
CREATE FUNCTION search_holds(pairs integer[], words text) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
  AS 'SELECT pairs @> search_pairs_of_words(words)';
CREATE FUNCTION search_is(field text, wanted text) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
  AS 'SELECT ARRAY[field] @> ARRAY[wanted]';

-- The one search shows the shortest numbers first.
CREATE INDEX platform_paper_shortest ON platform_paper (length(number), issued_at DESC) WHERE number IS NOT NULL;

-- Every search reads the list of pending entries, so it is kept short. Without statistics the planner takes every word for rare, and never
-- prefers to work out the pairs of all rows, which takes fifty times as long as LIKE.

CREATE INDEX platform_turn_pairs ON platform_turn
  USING gin (search_pairs(title, matter, from_whom, tag, kind), (ARRAY[object_type])) WITH (gin_pending_list_limit = 256) WHERE ordinal = 0;
ALTER INDEX platform_turn_pairs ALTER COLUMN 1 SET STATISTICS 0;
ALTER INDEX platform_turn_pairs ALTER COLUMN 2 SET STATISTICS 0;

CREATE INDEX platform_paper_pairs ON platform_paper
  USING gin (search_pairs(number, title)) WITH (gin_pending_list_limit = 256);
ALTER INDEX platform_paper_pairs ALTER COLUMN 1 SET STATISTICS 0;

-- What PinyinOrder sorts by. It is declared immutable so that it can be indexed: the database's encoding never changes.
CREATE FUNCTION pinyin_order(words text) RETURNS bytea LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS $$ SELECT convert_to(words, 'GB18030') $$;

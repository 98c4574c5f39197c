-- A firm that was renamed earlier is found by its former names, and its posts and accounts take its present one.
CREATE TABLE renamed_firm AS
  SELECT DISTINCT firm.id, firm.name, former.row::json ->> 'name' AS was
  FROM platform_former former JOIN registry_enterprise firm ON firm.id = former.object_id
  WHERE former.kind = 'registry.enterprise' AND (former.row::json ->> 'name') <> firm.name;

UPDATE registry_enterprise SET also_found_by = also_found_by || earlier.words, search_text = search_text || earlier.words
  FROM (SELECT id, ' ' || string_agg(lower(was), ' ') AS words FROM renamed_firm GROUP BY id) earlier
  WHERE earlier.id = registry_enterprise.id;

UPDATE registry_post SET organisation_name = firm.name
  FROM renamed_firm firm
  WHERE firm.id = registry_post.enterprise_id AND firm.was = registry_post.organisation_name;

UPDATE registry_account SET display_name = firm.name
  FROM renamed_firm firm JOIN registry_post post ON post.enterprise_id = firm.id
  WHERE post.person_id = registry_account.person_id AND firm.was = registry_account.display_name;

DROP TABLE renamed_firm;

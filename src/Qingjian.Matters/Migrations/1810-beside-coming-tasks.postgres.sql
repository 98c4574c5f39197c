-- After a draw hundreds of visits are planned. Their ids are read once, and their rows only where something goes with them.
CREATE OR REPLACE FUNCTION matters_beside_coming_tasks()
  RETURNS TABLE (object_id text, number text, division text, readers text, roles text, untriaged integer)
  LANGUAGE plpgsql STABLE PARALLEL SAFE ROWS 10 SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  coming text[] := ARRAY(SELECT id FROM matters_coming_task);
BEGIN
  RETURN QUERY
  WITH merged AS (SELECT one.id, one.number, one.merged_into FROM matters_field_task one WHERE one.merged_into = ANY (coming)),
  beside (id, number, task_id, guests) AS (
    SELECT merged.id, merged.number, merged.merged_into, '' FROM merged
    UNION ALL
    SELECT earlier.id, earlier.number, merged.merged_into, '' FROM merged JOIN matters_field_task earlier ON earlier.merged_into = merged.id
    UNION ALL
    SELECT session_id, NULL, task_id, guests FROM matters_resolution WHERE task_id = ANY (coming)
    UNION ALL
    SELECT id, NULL, owner_id, '' FROM platform_stamp_request WHERE owner_id = ANY (coming)
    UNION ALL
    SELECT id, NULL, owner_id, '' FROM platform_countersignature WHERE owner_id = ANY (coming))
  SELECT beside.id, COALESCE(beside.number, task.number), task.division, task.readers || beside.guests, task.roles, task.untriaged
  FROM beside JOIN matters_coming_task task ON task.id = beside.task_id;
END
$$;

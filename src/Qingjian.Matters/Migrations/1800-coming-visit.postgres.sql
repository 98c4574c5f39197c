-- Most queries name this view, and planning its joins took longer than running them. A function keeps its plan.
CREATE FUNCTION matters_beside_coming_tasks()
  RETURNS TABLE (object_id text, number text, division text, readers text, roles text, untriaged integer)
  LANGUAGE plpgsql STABLE PARALLEL SAFE ROWS 10 AS $$
BEGIN
  RETURN QUERY
  SELECT merged.id, merged.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task JOIN matters_field_task merged ON merged.merged_into = task.id
  UNION ALL
  SELECT earlier.id, earlier.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task JOIN matters_field_task merged ON merged.merged_into = task.id JOIN matters_field_task earlier ON earlier.merged_into = merged.id
  UNION ALL
  SELECT decided.session_id, task.number, task.division, task.readers || decided.guests, task.roles, task.untriaged
  FROM matters_coming_task task JOIN matters_resolution decided ON decided.task_id = task.id
  UNION ALL
  SELECT asked.id, task.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task JOIN platform_stamp_request asked ON asked.owner_id = task.id
  UNION ALL
  SELECT asked.id, task.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task JOIN platform_countersignature asked ON asked.owner_id = task.id;
END
$$;

CREATE OR REPLACE VIEW platform_coming_visit AS
  SELECT id AS object_id, number, division, readers, roles, untriaged FROM matters_coming_task
  UNION ALL
  SELECT object_id, number, division, readers, roles, untriaged FROM matters_beside_coming_tasks();

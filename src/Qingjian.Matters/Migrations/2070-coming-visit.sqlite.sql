-- Most queries ask this view for what they must hide, and SQLite read all tasks each time. CROSS JOIN makes it begin with the planned ones.
DROP VIEW platform_coming_visit;
CREATE VIEW platform_coming_visit AS
  SELECT id AS object_id, number, division, readers, roles, untriaged FROM matters_coming_task
  UNION ALL
  SELECT merged.id, merged.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task CROSS JOIN matters_field_task merged ON merged.merged_into = task.id
  UNION ALL
  SELECT earlier.id, earlier.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task CROSS JOIN matters_field_task merged ON merged.merged_into = task.id
    CROSS JOIN matters_field_task earlier ON earlier.merged_into = merged.id
  UNION ALL
  SELECT decided.session_id, task.number, task.division, task.readers || decided.guests, task.roles, task.untriaged
  FROM matters_coming_task task CROSS JOIN matters_resolution decided ON decided.task_id = task.id
  UNION ALL
  SELECT asked.id, task.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task CROSS JOIN platform_stamp_request asked ON asked.owner_id = task.id
  UNION ALL
  SELECT asked.id, task.number, task.division, task.readers, task.roles, task.untriaged
  FROM matters_coming_task task CROSS JOIN platform_countersignature asked ON asked.owner_id = task.id;

-- It took this index for the many tasks that are not merged, in place of a better one.
DROP INDEX matters_field_task_merged;
CREATE INDEX matters_field_task_merged ON matters_field_task (merged_into) WHERE merged_into IS NOT NULL;

ALTER TABLE matters_draw ADD COLUMN value_at BIGINT;
ALTER TABLE matters_draw ADD COLUMN partners TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_campaign ADD COLUMN guests TEXT NOT NULL DEFAULT '';
UPDATE matters_campaign SET guests = COALESCE((
  SELECT '|' || string_agg(county, '|') || '|' FROM (SELECT DISTINCT campaign_id, substr(division, 1, 6) AS county FROM matters_campaign_point) counties
  WHERE counties.campaign_id = matters_campaign.id), '');
ALTER TABLE matters_year_plan ADD COLUMN matters TEXT NOT NULL DEFAULT '[]';
ALTER TABLE matters_duty_item ADD COLUMN measure TEXT;
ALTER TABLE matters_duty_item ADD COLUMN milestones TEXT NOT NULL DEFAULT '[]';
CREATE TABLE matters_assist_request (
  id TEXT PRIMARY KEY, number TEXT NOT NULL, division TEXT NOT NULL, asker TEXT NOT NULL, asked_by_id TEXT NOT NULL, asked_at BIGINT NOT NULL,
  helper TEXT NOT NULL, helper_division TEXT, guests TEXT NOT NULL, clue_id TEXT NOT NULL, target TEXT NOT NULL, matter TEXT NOT NULL, contact TEXT NOT NULL,
  due_on TEXT NOT NULL, answer TEXT, custodies TEXT NOT NULL, state TEXT NOT NULL, version BIGINT NOT NULL);
-- The start writes anew whose turn it is: counties have theirs in a campaign, and the file of a source finds its points.
DELETE FROM platform_turn WHERE object_type IN ('campaign', 'campaign-point');

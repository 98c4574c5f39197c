ALTER TABLE monitoring_supervision_order ADD COLUMN penalised BOOLEAN NOT NULL DEFAULT FALSE;

-- Earlier versions kept the outcome only in the closing sentence.
UPDATE monitoring_supervision_order SET penalised = TRUE
WHERE (close_note LIKE '案件%已结案（%' OR close_note LIKE '当场处罚%已结案（%')
  AND close_note NOT LIKE '%，不予行政处罚）%' AND close_note NOT LIKE '%（处罚决定已撤销）%' AND close_note NOT LIKE '%（未作出处罚决定）%';

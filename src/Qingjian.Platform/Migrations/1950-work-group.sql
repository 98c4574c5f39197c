-- The section of the workbench in which an item stands. Stored items get the one that the pages used to read from their labels.
ALTER TABLE platform_turn ADD COLUMN work_group TEXT NOT NULL DEFAULT 'Other';
UPDATE platform_turn SET work_group = CASE
  WHEN object_type = 'task' THEN CASE
    WHEN step LIKE '%到达%' THEN 'Visit'
    WHEN step LIKE '%反馈%' OR step LIKE '%结论%' THEN 'Materials'
    WHEN step LIKE '%接受%' THEN 'Accept'
    WHEN step LIKE '%研判%' OR step LIKE '%派发%' THEN 'Dispatch'
    WHEN step LIKE '%核验%' OR step LIKE '%审核%' OR step LIKE '%办结%' THEN 'Verify'
    ELSE 'Other' END
  WHEN object_type = 'case' THEN CASE
    WHEN step LIKE '%复查%' THEN 'Visit'
    WHEN step LIKE '%审批%' OR step LIKE '%批准%' OR step LIKE '%意见%' OR step LIKE '%审查%' OR step LIKE '作出%'
      OR step IN ('决定回避', '法制审核', '集体讨论') THEN 'Approve'
    ELSE 'Cases' END
  WHEN object_type = 'complaint' THEN CASE WHEN step = '受理' THEN 'Dispatch' ELSE 'Reply' END
  WHEN object_type = 'clue' AND step LIKE '%初核%' THEN 'Dispatch'
  WHEN object_type = 'clue' AND step LIKE '%立案%' THEN 'Cases'
  WHEN object_type = 'problem' THEN 'Problems'
  WHEN kind IN ('样品', '现场记录') THEN 'Materials'
  WHEN kind IN ('询问笔录', '查封扣押', '先行登记保存', '限产停产', '当场处罚', '复议申请') OR kind LIKE '移送%' THEN 'Cases'
  WHEN kind IN ('督办', '标记', '质控', '留样', '黄红牌', '数据问询', '数据转发') THEN 'Monitoring'
  ELSE 'Other' END
WHERE box <> 'Done';

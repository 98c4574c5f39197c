-- Version 0.1.0 let a caller skip some rules, and named them by their wording in the line of the step. That line cannot change, so its notes get codes here.
-- Rules that the check of the file tests again need no row.
CREATE TABLE matters_skipped_rule (step_id TEXT NOT NULL, code TEXT NOT NULL, PRIMARY KEY (step_id, code));
WITH note (wording, code) AS (VALUES
  ('写明案情', 'facts-missing'),
  ('同一当事人同一时段另有相近案由的，写明不是同一违法行为的理由', 'act-maybe-twice'),
  ('罚款按次计算的，写明次数', 'count-missing'),
  ('另一部法律按数量罚款的，写明数量', 'other-count-missing'),
  ('所勾选的证据能够证明该要件', 'evidence-unfit'),
  ('用于认定超标的监测报告附有采样记录，登记了采样情况', 'sampling-unentered'),
  ('违法事实中的日期与登记的终了日适用同一法律', 'days-differ'),
  ('当事人的类别、名称、地址和负责人齐全', 'party-incomplete'),
  ('本机关的地址、电话、复议机关、法院、银行和已用文号已经登记', 'agency-incomplete'),
  ('审核事项是现行的，没有重复', 'review-unknown'),
  ('每项说明不超过200个字', 'review-note-long'),
  ('有易被撤销的疑点（新旧法难分轻重、疑似重复处罚、顶格或者过罚失当、当事人存疑、超期）的，已经法制审核', 'doubt-unreviewed'),
  ('依法应当限产停产、移送拘留的，已经办理或者写明理由', 'ordered-by-law'),
  ('条文规定应当办理的其他处罚和移送，已经办理或者写明理由', 'ordered-by-law'))
INSERT INTO matters_skipped_rule (step_id, code)
SELECT DISTINCT step.id, note.code FROM platform_step step JOIN note ON step.title LIKE '%（未满足：' || note.wording || '）%'
WHERE step.title LIKE '%（未满足：%';

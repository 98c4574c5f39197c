-- The list of sources opens in this order.
CREATE INDEX registry_enterprise_pinyin ON registry_enterprise (pinyin_order(name), id, division text_pattern_ops);

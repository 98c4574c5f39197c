-- The order of the list of volumes, which every search for a common word asks for too.
CREATE INDEX matters_case_volume_waiting ON matters_case_volume (
  (CASE WHEN state IN ('Failed', 'Returned', 'Outdated') THEN 0 WHEN state = 'Packing' THEN 1 WHEN state = 'Packed' THEN 2 WHEN state = 'Waiting' THEN 3
    WHEN state = 'Received' THEN 5 ELSE 4 END),
  id, division text_pattern_ops);

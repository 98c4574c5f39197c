-- The number of a withdrawn complaint can be entered again.
CREATE FUNCTION platform_withdrawal_complaint() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE matters_complaint SET may_repeat = TRUE WHERE id = NEW.id;
  RETURN NULL;
END $$;
CREATE TRIGGER platform_withdrawal_complaint AFTER INSERT ON platform_withdrawal FOR EACH ROW EXECUTE FUNCTION platform_withdrawal_complaint();

-- The number of a withdrawn complaint can be entered again.
CREATE TRIGGER platform_withdrawal_complaint AFTER INSERT ON platform_withdrawal BEGIN
  UPDATE matters_complaint SET may_repeat = TRUE WHERE id = NEW.id;
END;

-- Alarms from before this column do not know their orders, and are answered by the desk.
ALTER TABLE monitoring_duty_alarm ADD COLUMN awaited_orders TEXT;

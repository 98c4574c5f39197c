-- Old hour values lie in blocks from here on; the stores of readings make that table themselves.
-- A program that does not know blocks would take those hours for missing. By this number it refuses the data instead.
SELECT 1;

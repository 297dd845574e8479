DROP INDEX customer_reach_due;
CREATE INDEX customer_reach_due ON customer_reach (look_at) WHERE look_at IS NOT NULL OR is_untold;
ALTER TABLE customer_reach DROP COLUMN has_new_text;
DROP TABLE blocked_numbers;
ALTER TABLE conversations DROP COLUMN is_blocked;

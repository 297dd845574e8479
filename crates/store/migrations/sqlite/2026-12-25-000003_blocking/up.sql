-- A blocked chat stays closed whatever its visitor writes.
ALTER TABLE conversations ADD COLUMN is_blocked integer NOT NULL DEFAULT 0;

CREATE TABLE blocked_numbers (
    phone text NOT NULL PRIMARY KEY,
    blocked_at integer NOT NULL
) STRICT;

-- A text has come, and admin-api has yet to decide whether its sender gets a receipt.
ALTER TABLE customer_reach ADD COLUMN has_new_text integer NOT NULL DEFAULT 0;
DROP INDEX customer_reach_due;
CREATE INDEX customer_reach_due ON customer_reach (look_at) WHERE look_at IS NOT NULL OR is_untold OR has_new_text;

-- A blocked chat stays closed whatever its visitor writes.
ALTER TABLE conversations ADD COLUMN is_blocked boolean NOT NULL DEFAULT false;

CREATE TABLE blocked_numbers (
    phone text PRIMARY KEY,
    blocked_at timestamptz NOT NULL
);

-- A text has come, and admin-api has yet to decide whether its sender gets a receipt.
ALTER TABLE customer_reach ADD COLUMN has_new_text boolean NOT NULL DEFAULT false;
DROP INDEX customer_reach_due;
CREATE INDEX customer_reach_due ON customer_reach (look_at) WHERE look_at IS NOT NULL OR is_untold OR has_new_text;

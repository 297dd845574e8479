-- The schema is unchanged.
SELECT 1;

-- Set while the emergency offer is the latest text to the customer.
ALTER TABLE customer_reach ADD COLUMN urgent_offered_at timestamptz;

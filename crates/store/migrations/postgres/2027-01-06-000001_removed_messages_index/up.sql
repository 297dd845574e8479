-- A widget asks for its chat's removed messages whenever it polls or reconnects.
CREATE INDEX removed_messages ON messages (conversation_id, seq) WHERE removed_at IS NOT NULL;

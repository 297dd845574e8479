DROP INDEX conversations_by_assignee;
CREATE INDEX conversations_by_assignee ON conversations (assignee_id, last_message_at DESC, id DESC)
    WHERE assignee_id IS NOT NULL;

-- Each inbox view reads only its own chats. The expression is the chat's owner, and must match `OWNER` in
-- queries/conversations/list.rs.
CREATE INDEX conversations_open_by_owner ON conversations (
    (coalesce(assignee_id, CASE WHEN status = 'open' THEN taker_id END, '00000000-0000-0000-0000-000000000000')),
    last_message_at DESC, id DESC
) WHERE status = 'open';
CREATE INDEX conversations_waiting_by_owner ON conversations (
    (coalesce(assignee_id, CASE WHEN status = 'open' THEN taker_id END, '00000000-0000-0000-0000-000000000000')),
    waiting_since, id
) WHERE waiting_since IS NOT NULL AND status <> 'closed';
CREATE INDEX conversations_waiting_urgent ON conversations (waiting_since, id)
    WHERE waiting_since IS NOT NULL AND status <> 'closed' AND urgent_since IS NOT NULL;

-- Answers follow customers who have left.

-- An answer that has reached nobody and that nobody has seen to; it counts while it is above `seen_by_visitor`.
ALTER TABLE conversations ADD COLUMN unreached_seq integer NOT NULL DEFAULT 0;
CREATE INDEX conversations_unreached ON conversations (unreached_seq) WHERE unreached_seq > 0;
-- Null for what came through the chat window or the panel.
ALTER TABLE messages ADD COLUMN via text;
-- What the sender can do for customers; null for one that is not in use.
ALTER TABLE sender_budgets ADD COLUMN kind text;
-- Texts to customers that came to nothing, until admin-api has seen to them.
CREATE INDEX deliveries_missed_customer ON deliveries (id)
    WHERE kind = 'customer_answer' AND state IN ('failed', 'undelivered', 'unknown', 'suppressed') AND acknowledged_at IS NULL;

-- Changed only under the conversation's row lock.
CREATE TABLE customer_reach (
    conversation_id blob NOT NULL PRIMARY KEY REFERENCES conversations ON DELETE CASCADE,
    -- The last answer for which a delivery was written, or none is needed.
    told_seq integer NOT NULL,
    -- When to look for later ones, and when that was decided.
    look_at integer,
    looked_at integer,
    delivery_id blob,
    unreached_reason text,
    -- The chat was marked as not reached, and admin-api has yet to plan who is told.
    is_untold INTEGER NOT NULL DEFAULT 0,
    -- E.164: the number whose texts belong to this chat, and when it was last texted or began the chat.
    phone text,
    texted_at integer,
    -- When somebody last texted from there, or opened a link that was sent there.
    confirmed_at integer,
    -- How often the visitor has replaced their number or address.
    corrections integer NOT NULL DEFAULT 0,
    -- Proof of consent: the number, the sentence that stood under it, and when it was given.
    consent_phone text,
    consent_sentence text,
    consent_at integer
) STRICT;
CREATE INDEX customer_reach_due ON customer_reach (look_at) WHERE look_at IS NOT NULL
 OR is_untold;
CREATE INDEX customer_reach_by_phone ON customer_reach (phone) WHERE phone IS NOT NULL;

-- The links in texts to customers, which expire, and the visitor tokens that browsers got for them, which do not. There is no
-- foreign key: whoever sends a text must not wait for the conversation's lock.
CREATE TABLE visitor_keys (
    token_hash blob NOT NULL PRIMARY KEY,
    conversation_id blob NOT NULL,
    phone text NOT NULL,
    created_at integer NOT NULL,
    link_expires_at integer
) STRICT;
CREATE INDEX visitor_keys_by_conversation ON visitor_keys (conversation_id);

-- Texts of customers, until they stand in a chat; `id` is their `client_message_id` there.
CREATE TABLE customer_texts (
    id blob NOT NULL PRIMARY KEY,
    phone text NOT NULL,
    body text NOT NULL,
    received_at integer NOT NULL
) STRICT;

-- Who wants no texts. After START the row stays without a reason, so that an earlier STOP that is heard of late does not count.
CREATE TABLE silenced (
    address text NOT NULL PRIMARY KEY,
    reason text,
    since integer NOT NULL
) STRICT;

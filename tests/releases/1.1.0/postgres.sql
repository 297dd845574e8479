--
-- PostgreSQL database dump
--


-- Dumped from database version 17.10
-- Dumped by pg_dump version 17.10

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: queue_for_search(); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.queue_for_search() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
    CASE TG_TABLE_NAME
        WHEN 'messages' THEN INSERT INTO search_queue SELECT conversation_id, seq / 200 FROM added;
        WHEN 'notes' THEN INSERT INTO search_queue VALUES (NEW.conversation_id, 0);
        WHEN 'conversations' THEN INSERT INTO search_queue VALUES (NEW.id, 0);
    END CASE;
    RETURN NULL;
END
$$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: __diesel_schema_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.__diesel_schema_migrations (
    version character varying(50) NOT NULL,
    run_on timestamp without time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
);


--
-- Name: absences; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.absences (
    id uuid NOT NULL,
    recipient_id uuid NOT NULL,
    from_at timestamp with time zone NOT NULL,
    until_at timestamp with time zone NOT NULL,
    created_by uuid,
    created_at timestamp with time zone NOT NULL,
    instead_id uuid
);


--
-- Name: api_tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.api_tokens (
    id uuid NOT NULL,
    token_hash bytea NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    user_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone,
    is_read_only boolean DEFAULT false NOT NULL
);


--
-- Name: attempts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.attempts (
    id uuid NOT NULL,
    delivery_id uuid NOT NULL,
    number integer NOT NULL,
    body text NOT NULL,
    reference text NOT NULL,
    segments integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    outcome text,
    sid text,
    status text,
    code integer,
    chat_number text
);


--
-- Name: audit; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.audit (
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    actor_id uuid,
    actor text NOT NULL,
    action text NOT NULL,
    target text NOT NULL,
    detail jsonb NOT NULL
);


--
-- Name: blocked_numbers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.blocked_numbers (
    phone text NOT NULL,
    blocked_at timestamp with time zone NOT NULL
);


--
-- Name: chat_calls; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.chat_calls (
    id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    called_at timestamp with time zone NOT NULL,
    outcome text NOT NULL,
    teammate_id uuid NOT NULL,
    teammate_name text NOT NULL,
    is_first_response boolean NOT NULL,
    started_chat boolean NOT NULL
);


--
-- Name: chat_numbers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.chat_numbers (
    recipient_id uuid NOT NULL,
    number text NOT NULL,
    conversation_id uuid,
    used_at timestamp with time zone NOT NULL
);


--
-- Name: conversation_extras; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conversation_extras (
    conversation_id uuid NOT NULL,
    asked_at timestamp with time zone,
    is_question_over boolean DEFAULT false NOT NULL,
    rating text,
    rating_words text,
    rated_at timestamp with time zone,
    rating_changes integer DEFAULT 0 NOT NULL,
    customer_id text,
    customer_name text,
    imported_at timestamp with time zone,
    safety_seq bigint,
    was_urgent boolean DEFAULT false NOT NULL,
    source text
);


--
-- Name: conversations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.conversations (
    id uuid NOT NULL,
    start_client_message_id uuid NOT NULL,
    token_hash bytea NOT NULL,
    status text NOT NULL,
    name text,
    email text,
    phone text,
    page_url text,
    locale text,
    created_at timestamp with time zone NOT NULL,
    last_seq bigint NOT NULL,
    last_message_at timestamp with time zone NOT NULL,
    waiting_since timestamp with time zone,
    urgent_since timestamp with time zone,
    assignee_id uuid,
    taker_id uuid,
    first_reply_at timestamp with time zone,
    closed_at timestamp with time zone,
    unassigned_due_at timestamp with time zone,
    unassigned_repeat integer NOT NULL,
    seen_by_visitor bigint DEFAULT 0 NOT NULL,
    seen_by_agent bigint DEFAULT 0 NOT NULL,
    known_email text,
    known_phone text,
    told_seq bigint DEFAULT 0 NOT NULL,
    added_due_at timestamp with time zone,
    unreached_seq bigint DEFAULT 0 NOT NULL,
    is_blocked boolean DEFAULT false NOT NULL,
    hand_over_id uuid,
    handed_over_by uuid,
    auto_due_at timestamp with time zone,
    group_id uuid,
    CONSTRAINT conversations_status_check CHECK ((status = ANY (ARRAY['waiting'::text, 'open'::text, 'closed'::text])))
);


--
-- Name: customer_reach; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.customer_reach (
    conversation_id uuid NOT NULL,
    told_seq bigint NOT NULL,
    look_at timestamp with time zone,
    looked_at timestamp with time zone,
    delivery_id uuid,
    unreached_reason text,
    is_untold boolean DEFAULT false NOT NULL,
    phone text,
    texted_at timestamp with time zone,
    confirmed_at timestamp with time zone,
    corrections integer DEFAULT 0 NOT NULL,
    consent_phone text,
    consent_sentence text,
    consent_at timestamp with time zone,
    email text,
    has_new_text boolean DEFAULT false NOT NULL,
    phone_since_seq bigint DEFAULT 0 NOT NULL,
    landline_phone text,
    consent_by text
);


--
-- Name: customer_texts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.customer_texts (
    id uuid NOT NULL,
    phone text NOT NULL,
    body text NOT NULL,
    received_at timestamp with time zone NOT NULL,
    files text,
    call_sid text,
    call_state text,
    due_at timestamp with time zone,
    consent_at timestamp with time zone,
    emergency_key text,
    speech text DEFAULT ''::text NOT NULL,
    speech_position integer DEFAULT 0 NOT NULL,
    teammate_id uuid,
    teammate_name text
);


--
-- Name: daily_secrets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.daily_secrets (
    ends_at timestamp with time zone NOT NULL,
    secret bytea NOT NULL
);


--
-- Name: dead_letters; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.dead_letters (
    id uuid NOT NULL,
    received_at timestamp with time zone NOT NULL,
    event_id uuid,
    name text NOT NULL,
    reason text NOT NULL,
    payload bytea NOT NULL,
    replayed_at timestamp with time zone
);


--
-- Name: deliveries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deliveries (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    conversation_id uuid,
    recipient_id uuid,
    recipient_name text NOT NULL,
    recipient_role text NOT NULL,
    phone text NOT NULL,
    provider text NOT NULL,
    kind text NOT NULL,
    priority integer NOT NULL,
    facts jsonb NOT NULL,
    state text NOT NULL,
    reason text,
    code integer,
    resend text,
    attempts integer NOT NULL,
    due_at timestamp with time zone NOT NULL,
    next_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    told_with uuid,
    acknowledged_at timestamp with time zone,
    text_after_s integer DEFAULT 0 NOT NULL,
    shown_at timestamp with time zone,
    seen_at timestamp with time zone,
    taken_by text,
    new_reason text,
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['ready'::text, 'sending'::text, 'ambiguous'::text, 'accepted'::text, 'sent'::text, 'delivered'::text, 'undelivered'::text, 'failed'::text, 'unknown'::text, 'suppressed'::text, 'simulated'::text])))
);


--
-- Name: duties; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.duties (
    group_id uuid NOT NULL,
    recipient_id uuid,
    until_at timestamp with time zone NOT NULL
);


--
-- Name: emergencies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.emergencies (
    message_id uuid NOT NULL,
    network bigint NOT NULL,
    raised_at timestamp with time zone NOT NULL
);


--
-- Name: files; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.files (
    key uuid NOT NULL,
    conversation_id uuid,
    keep_until timestamp with time zone,
    seq bigint,
    "position" integer NOT NULL,
    kind text NOT NULL,
    secret bytea NOT NULL,
    media_type text,
    bytes bigint DEFAULT 0 NOT NULL,
    small_bytes bigint DEFAULT 0 NOT NULL,
    width integer,
    height integer,
    duration_ms integer,
    removed_at timestamp with time zone,
    refused_at timestamp with time zone,
    sms_sid text,
    fetch_at timestamp with time zone
);


--
-- Name: follow_ups; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.follow_ups (
    conversation_id uuid NOT NULL,
    user_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    notice_id uuid
);


--
-- Name: heartbeats; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.heartbeats (
    service text NOT NULL,
    beat_at timestamp with time zone NOT NULL
);


--
-- Name: hooks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hooks (
    id uuid NOT NULL,
    url text NOT NULL,
    events text NOT NULL,
    secrets jsonb NOT NULL,
    failing_since timestamp with time zone,
    off_reason text,
    created_at timestamp with time zone NOT NULL,
    options jsonb DEFAULT '{}'::jsonb NOT NULL,
    paused_until timestamp with time zone
);


--
-- Name: inbound_sms; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.inbound_sms (
    sid text NOT NULL,
    received_at timestamp with time zone NOT NULL
);


--
-- Name: inbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    received_at timestamp with time zone NOT NULL
);


--
-- Name: installations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.installations (
    origin text NOT NULL,
    allowed boolean NOT NULL,
    first_seen_at timestamp with time zone NOT NULL,
    last_seen_at timestamp with time zone NOT NULL
);


--
-- Name: invitations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.invitations (
    id uuid NOT NULL,
    token_hash bytea NOT NULL,
    user_id uuid,
    email text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    created_by uuid,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    CONSTRAINT invitations_role_check CHECK ((role = ANY (ARRAY['admin'::text, 'agent'::text])))
);


--
-- Name: link_chats; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.link_chats (
    token_hash bytea NOT NULL,
    conversation_id uuid NOT NULL
);


--
-- Name: links; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.links (
    token_hash bytea NOT NULL,
    attempt_id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    recipient_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    spent_at timestamp with time zone,
    revoked_at timestamp with time zone
);


--
-- Name: messages; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.messages (
    conversation_id uuid NOT NULL,
    seq bigint NOT NULL,
    id uuid NOT NULL,
    author text NOT NULL,
    author_id uuid,
    recipient_id uuid,
    client_message_id uuid NOT NULL,
    body text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    via text,
    files text,
    auto text,
    CONSTRAINT messages_author_check CHECK ((author = ANY (ARRAY['visitor'::text, 'agent'::text])))
);


--
-- Name: notes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notes (
    id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    client_note_id uuid NOT NULL,
    author_id uuid NOT NULL,
    body text NOT NULL,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: offers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.offers (
    conversation_id uuid NOT NULL,
    user_id uuid NOT NULL,
    offered_at timestamp with time zone NOT NULL,
    is_open boolean NOT NULL
);


--
-- Name: opened_chats; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.opened_chats (
    browser_hash bytea NOT NULL,
    conversation_id uuid NOT NULL,
    recipient_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: outbox; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outbox (
    id uuid NOT NULL,
    name text NOT NULL,
    payload bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    lease_until timestamp with time zone NOT NULL,
    published_at timestamp with time zone
);


--
-- Name: outgoing; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outgoing (
    id uuid NOT NULL,
    hook_id uuid,
    address text,
    event text NOT NULL,
    conversation_id uuid,
    body text,
    attempts integer DEFAULT 0 NOT NULL,
    next_at timestamp with time zone,
    last_at timestamp with time zone,
    last_status integer,
    last_error text,
    last_ms integer,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: passkey_challenges; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.passkey_challenges (
    id uuid NOT NULL,
    user_id uuid,
    state jsonb NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: passkeys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.passkeys (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    credential_id bytea NOT NULL,
    credential jsonb NOT NULL,
    name text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone
);


--
-- Name: push_devices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.push_devices (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    session bytea NOT NULL,
    endpoint text NOT NULL,
    p256dh bytea NOT NULL,
    auth bytea NOT NULL,
    name text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    shown_at timestamp with time zone,
    failing_since timestamp with time zone,
    platform text,
    shows_previews boolean DEFAULT false NOT NULL,
    ticket text,
    ticket_at timestamp with time zone
);


--
-- Name: push_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.push_keys (
    id integer NOT NULL,
    private_key bytea NOT NULL,
    public_key bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    CONSTRAINT push_keys_id_check CHECK ((id = 1))
);


--
-- Name: recipients; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recipients (
    id uuid NOT NULL,
    name text NOT NULL,
    phone text NOT NULL,
    role text NOT NULL,
    types jsonb NOT NULL,
    quiet_hours jsonb DEFAULT 'null'::jsonb NOT NULL,
    "position" integer NOT NULL,
    verified_at timestamp with time zone,
    disabled_reason text,
    created_at timestamp with time zone NOT NULL,
    texts_fail boolean DEFAULT false NOT NULL,
    unreachable_told boolean DEFAULT false NOT NULL,
    user_id uuid,
    opted_at timestamp with time zone,
    email text,
    email_when text DEFAULT 'never'::text NOT NULL,
    text_after_s integer DEFAULT 0 NOT NULL,
    CONSTRAINT recipients_role_check CHECK ((role = ANY (ARRAY['owner'::text, 'manager'::text])))
);


--
-- Name: recovery_codes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.recovery_codes (
    user_id uuid NOT NULL,
    code_hash bytea NOT NULL
);


--
-- Name: reply_topics; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reply_topics (
    id text NOT NULL,
    recipient_id uuid NOT NULL,
    caller text,
    started_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL
);


--
-- Name: search_documents; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.search_documents (
    conversation_id uuid NOT NULL,
    part bigint NOT NULL,
    words tsvector NOT NULL,
    content text NOT NULL
);


--
-- Name: search_queue; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.search_queue (
    conversation_id uuid NOT NULL,
    part bigint NOT NULL
);


--
-- Name: sender_budgets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sender_budgets (
    sender text NOT NULL,
    next_free_at timestamp with time zone NOT NULL,
    day bigint NOT NULL,
    segments integer NOT NULL,
    circuit_until timestamp with time zone,
    circuit_code integer,
    told_segments integer DEFAULT 0 NOT NULL,
    kind text,
    hazard_segments integer DEFAULT 0 NOT NULL
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    token_hash bytea NOT NULL,
    user_id uuid,
    conversation_id uuid,
    recipient_id uuid,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    confirmed_at timestamp with time zone,
    CONSTRAINT sessions_check CHECK (((user_id IS NULL) = ((conversation_id IS NOT NULL) AND (recipient_id IS NOT NULL))))
);


--
-- Name: settings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.settings (
    section text NOT NULL,
    value jsonb NOT NULL,
    version bigint NOT NULL,
    updated_at timestamp with time zone NOT NULL
);


--
-- Name: setup_codes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.setup_codes (
    code_hash bytea NOT NULL,
    created_at timestamp with time zone NOT NULL
);


--
-- Name: silenced; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.silenced (
    address text NOT NULL,
    reason text,
    since timestamp with time zone NOT NULL
);


--
-- Name: sms_answers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sms_answers (
    sid text NOT NULL,
    recipient_id uuid NOT NULL,
    body text NOT NULL,
    has_picture boolean NOT NULL,
    received_at timestamp with time zone NOT NULL,
    state text NOT NULL,
    chat_number text,
    files text,
    conversation_id uuid
);


--
-- Name: sms_choices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sms_choices (
    recipient_id uuid NOT NULL,
    offered jsonb NOT NULL,
    chosen uuid,
    at timestamp with time zone NOT NULL
);


--
-- Name: sms_threads; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sms_threads (
    recipient_id uuid NOT NULL,
    chat_number text NOT NULL,
    state jsonb NOT NULL
);


--
-- Name: totp; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.totp (
    user_id uuid NOT NULL,
    secret bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    confirmed_at timestamp with time zone,
    last_step bigint NOT NULL
);


--
-- Name: users; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.users (
    id uuid NOT NULL,
    email text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    password_hash text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    disabled_at timestamp with time zone,
    away_until timestamp with time zone,
    browser_key text,
    CONSTRAINT users_role_check CHECK ((role = ANY (ARRAY['admin'::text, 'agent'::text])))
);


--
-- Name: visitor_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.visitor_keys (
    token_hash bytea NOT NULL,
    conversation_id uuid NOT NULL,
    phone text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    link_expires_at timestamp with time zone
);


--
-- Name: visitor_presence; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.visitor_presence (
    conversation_id uuid NOT NULL,
    online_until timestamp with time zone NOT NULL
);


--
-- Data for Name: __diesel_schema_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.__diesel_schema_migrations (version, run_on) FROM stdin;
20261123000001	2026-12-31 04:03:32.956092
20261218000001	2026-12-31 04:03:33.03187
20261219000001	2026-12-31 04:03:33.035292
20261220000001	2026-12-31 04:03:33.038374
20261220000002	2026-12-31 04:03:33.041279
20261220000003	2026-12-31 04:03:33.050624
20261220000004	2026-12-31 04:03:33.060452
20261220000005	2026-12-31 04:03:33.062542
20261220000006	2026-12-31 04:03:33.064989
20261220000007	2026-12-31 04:03:33.068611
20261220000008	2026-12-31 04:03:33.075029
20261221000001	2026-12-31 04:03:33.077957
20261222000003	2026-12-31 04:03:33.081452
20261222000004	2026-12-31 04:03:33.090951
20261222000005	2026-12-31 04:03:33.09814
20261223000001	2026-12-31 04:03:33.10419
20261223000002	2026-12-31 04:03:33.107358
20261223000003	2026-12-31 04:03:33.113081
20261223000004	2026-12-31 04:03:33.116865
20261225000001	2026-12-31 04:03:33.121805
20261225000002	2026-12-31 04:03:33.141252
20261225000003	2026-12-31 04:03:33.145245
20261225000004	2026-12-31 04:03:33.154527
20261225000005	2026-12-31 04:03:33.16122
20261226000001	2026-12-31 04:03:33.164596
20261226000002	2026-12-31 04:03:33.169534
20261226000003	2026-12-31 04:03:33.175309
20261226000004	2026-12-31 04:03:33.185322
20261226000005	2026-12-31 04:03:33.188867
20261227000001	2026-12-31 04:03:33.197
20261228000001	2026-12-31 04:03:33.210231
20261228000002	2026-12-31 04:03:33.214105
20261228000003	2026-12-31 04:03:33.216275
20261229000001	2026-12-31 04:03:33.218099
20261229000002	2026-12-31 04:03:33.22033
20261229000003	2026-12-31 04:03:33.222731
20261229000004	2026-12-31 04:03:33.2272
20261229000005	2026-12-31 04:03:33.233675
20261230000001	2026-12-31 04:03:33.236792
20261230000002	2026-12-31 04:03:33.243795
20261230000003	2026-12-31 04:03:33.246776
20261230000004	2026-12-31 04:03:33.252991
20261230000005	2026-12-31 04:03:33.256073
20261230000006	2026-12-31 04:03:33.267174
20261231000001	2026-12-31 04:03:33.272028
\.


--
-- Data for Name: absences; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.absences (id, recipient_id, from_at, until_at, created_by, created_at, instead_id) FROM stdin;
\.


--
-- Data for Name: api_tokens; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.api_tokens (id, token_hash, name, role, user_id, created_at, expires_at, last_used_at, is_read_only) FROM stdin;
\.


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.attempts (id, delivery_id, number, body, reference, segments, started_at, ended_at, outcome, sid, status, code, chat_number) FROM stdin;
01a2c582-db90-7b1a-9127-92e7bc61bb8e	01a2c582-db90-7e6f-b6c7-25c9a1d15088	1	Bright Homes: New message from Daniel Kim: Perfect, thank you! http://localhost:8081/r/FIHT2Yei…	FIHT2Yei	1	2026-12-30 05:53:37.163323+00	2026-12-30 05:53:37.20313+00	accepted	SM0b004ced5470d8d9e1c878d84ef132a2	delivered	\N	\N
01a2c582-db91-7fac-bc01-a47135ee9d39	01a2c582-db90-7be1-a24f-e4c1f044903d	1	Bright Homes: New message from Daniel Kim: Perfect, thank you! http://localhost:8081/r/Xf8nx5Ss…	Xf8nx5Ss	1	2026-12-30 05:53:37.163323+00	2026-12-30 05:53:37.179306+00	accepted	SM43ca903f5082840f9bc3246c7d5b1f08	delivered	\N	\N
01a2c582-db9e-7c25-94d3-f2769caa956a	01a2c582-db90-7935-ab11-510a44e9a22f	1	Bright Homes: New message from Daniel Kim: Perfect, thank you! http://localhost:8081/r/Wg8s-5Sp…	Wg8s-5Sp	1	2026-12-30 05:53:37.176079+00	2026-12-30 05:53:37.203137+00	accepted	SM9673b3c89ff5814ef28d9bf93eccae03	delivered	\N	\N
01a2c968-d1ef-72a0-adc1-b23ad1705243	01a2c968-d1e9-7a64-b818-f0d1d31f071b	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/W7YvhmD4…	W7YvhmD4	2	2026-12-31 00:03:39.618764+00	2026-12-31 00:03:39.645142+00	accepted	SMa30339056438200d0d1865b14bc80dbc	delivered	\N	\N
01a2c4b0-401e-70a5-a28b-48ebdafa7846	01a2c4b0-401b-7ce3-95fe-fabe2d9a4dab	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=R9iXfvUl…	R9iXfvUl	1	2026-12-30 02:03:34.803795+00	2026-12-30 02:03:34.855946+00	accepted	SM2cf33517376425d36d8fc15a3248c9da	delivered	\N	\N
01a2c4b0-401e-7325-8761-940fc2a7053b	01a2c4b0-401b-72da-9fc4-797a51af11bd	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=-06AdrzG…	-06AdrzG	1	2026-12-30 02:03:34.803795+00	2026-12-30 02:03:34.830905+00	accepted	SMb0f4d125cc0d694af9681a64d3301861	delivered	\N	\N
01a2c4b0-4035-7089-8a26-6491ea665157	01a2c4b0-401b-7bf5-91d6-459144b30ea6	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=OJBXBjPN…	OJBXBjPN	1	2026-12-30 02:03:34.826285+00	2026-12-30 02:03:34.855958+00	accepted	SMf66d22c18495153b412a4de2c53d7454	delivered	\N	\N
01a2c582-d999-7bc3-9f56-fe0beeb1ae5b	01a2c582-d993-7903-b612-1520bc1b9885	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/yacm_IPT…	yacm_IPT	2	2026-12-30 05:53:36.652927+00	2026-12-30 05:53:36.67816+00	accepted	SM6ec89502cdff9aa3ef846158cf4735f1	delivered	\N	\N
01a2c582-d9aa-7ec3-80c4-d20c6b281ba6	01a2c582-d993-719e-be2d-25c57dd076bd	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/sLSWPZB4…	sLSWPZB4	2	2026-12-30 05:53:36.673006+00	2026-12-30 05:53:36.697183+00	accepted	SM2460de355d10546e31bcd62524bd4009	delivered	\N	\N
01a2c582-d9ce-79f3-a64d-f1180e4c7b94	01a2c582-d993-7ec7-9ea1-6a67c2aa6919	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/I0dXSelC…	I0dXSelC	2	2026-12-30 05:53:36.704769+00	2026-12-30 05:53:36.737526+00	accepted	SM63f8fe177f55f4a4e46d13fb359a76c9	delivered	\N	\N
01a2c4e7-311d-7a39-a0c9-d63f0adee2b6	01a2c4e7-3114-74c0-ba81-6247a414eb72	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/XYaiAFOM…	XYaiAFOM	1	2026-12-30 03:03:35.435051+00	2026-12-30 03:03:35.498137+00	accepted	SMb560cd66ff56cbc7637bcda8cac4cfec	delivered	\N	\N
01a2c4e7-311d-7574-8581-0b030f27660f	01a2c4e7-3114-7873-83fc-086516f65f0f	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/v9okjptp…	v9okjptp	1	2026-12-30 03:03:35.435051+00	2026-12-30 03:03:35.471554+00	accepted	SM62b019a827e588ea85353f1c1cb3b3a6	delivered	\N	\N
01a2c4e7-3132-7f44-b0c8-995af1a2557f	01a2c4e7-3114-796c-b9fa-57fc6593ba91	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/4iqG4pfz…	4iqG4pfz	1	2026-12-30 03:03:35.463112+00	2026-12-30 03:03:35.498154+00	accepted	SM0fef89656956c4dc33b2740d8a4880c6	delivered	\N	\N
01a2c968-d209-7857-86db-c12e2d9dc13c	01a2c968-d1e9-7b03-83d3-8adfed1849fd	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/Tv86T251…	Tv86T251	2	2026-12-31 00:03:39.641393+00	2026-12-31 00:03:39.669042+00	accepted	SM72c5497114cb6ba930e8b9424cd39632	delivered	\N	\N
01a2c8c4-032c-79d3-ae23-32531100f82e	01a2c8c4-0327-7ea2-a650-0ad7b3a78f9d	1	Bright Homes: New chat from Olivia Brown: How much do you charge to hook up a dishwasher? http://localhost:8081/r/F3TzDnj9…	F3TzDnj9	1	2026-12-30 21:03:38.781416+00	2026-12-30 21:03:38.810387+00	accepted	SM59f2c15a7041677e9db2506628f4779d	delivered	\N	\N
01a2c8c4-032d-7120-bedb-cf7c90738ffb	01a2c8c4-0327-7fa1-a33d-a7241e5beccf	1	Bright Homes: New chat from Olivia Brown: How much do you charge to hook up a dishwasher? http://localhost:8081/r/oj589UPj…	oj589UPj	1	2026-12-30 21:03:38.781416+00	2026-12-30 21:03:38.83072+00	accepted	SM3c25aa000c3f0b5d79520305ebd55ac8	delivered	\N	\N
01a2c8c4-033b-77fb-b2d4-2eae30337554	01a2c8c4-0327-7666-9c46-c32d8f40e083	1	Bright Homes: New chat from Olivia Brown: How much do you charge to hook up a dishwasher? http://localhost:8081/r/vuwDeP3a…	vuwDeP3a	1	2026-12-30 21:03:38.805453+00	2026-12-30 21:03:38.830735+00	accepted	SM43bd0a27cb68f270f4c4c9f506cc05a3	delivered	\N	\N
01a2c58a-3113-74f0-ab8e-a499fb1e49c6	01a2c58a-310e-71ff-987d-652204829ac8	1	Bright Homes: Urgent chat with Carmen Ortega: Sofia Reyes claimed it http://localhost:8081/r/h61APGCn…	h61APGCn	1	2026-12-30 06:01:37.800677+00	2026-12-30 06:01:37.823612+00	accepted	SM1fd4eedc0b8b41bfa1f53e67f4050d9a	delivered	\N	\N
01a2c58a-3128-7c43-8a81-b1536c2d716d	01a2c58a-3123-7120-8989-9850c2eb023f	1	Bright Homes: Urgent chat with Carmen Ortega: Sofia Reyes claimed it http://localhost:8081/r/T0vjiPu3…	T0vjiPu3	1	2026-12-30 06:01:37.820561+00	2026-12-30 06:01:37.842203+00	accepted	SM30ab56b6843ecf224335531e5ff6006a	delivered	\N	\N
01a2c969-bea0-7936-a7e2-788815abfd8f	01a2c969-be99-73b9-906c-6bd578a2ae9f	1	Bright Homes: Urgent chat with Raj Patel: Alex Bright claimed it http://localhost:8081/r/aNqrh89M…	aNqrh89M	1	2026-12-31 00:04:40.212873+00	2026-12-31 00:04:40.238066+00	accepted	SMd6051a209be16f1f30636567c90e9460	delivered	\N	\N
01a2c968-d224-74cb-b1e4-3ec324cbbe59	01a2c968-d1e9-763a-bad1-ec81ab179438	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/gEDK-VQI…	gEDK-VQI	2	2026-12-31 00:03:39.674243+00	2026-12-31 00:03:39.696242+00	accepted	SMca965a0bd7e94e48292d78ca331bac9d	delivered	\N	\N
01a2c969-be90-7d82-944e-c18abcdab3c0	01a2c969-be8c-7854-8a2e-24c115779237	1	Bright Homes: Urgent chat with Raj Patel: Alex Bright claimed it http://localhost:8081/r/VZbOa7Mb…	VZbOa7Mb	1	2026-12-31 00:04:40.201079+00	2026-12-31 00:04:40.218187+00	accepted	SMb0be7efa37b2f21044e75049dd3fe14f	delivered	\N	\N
01a2c996-9d01-7001-bbf9-dce1eb1fa403	01a2c996-9cfa-7f7c-911a-040a04820f1e	1	Bright Homes: New chat from Lucia Fernandez: Hola, ¿pueden darme un presupuesto para cambiar el calentador de... http://localhost:8081/r/lPXqroMb…	lPXqroMb	1	2026-12-31 00:53:40.7237+00	2026-12-31 00:53:40.748475+00	accepted	SMdab90e9861b497641f60ae08fdcbb668	delivered	\N	\N
01a2c996-9d00-778f-8582-5173113d5067	01a2c996-9cfa-7212-bcba-d4547e60d7b7	1	Bright Homes: New chat from Lucia Fernandez: Hola, ¿pueden darme un presupuesto para cambiar el calentador de... http://localhost:8081/r/Te4bCbtM…	Te4bCbtM	1	2026-12-31 00:53:40.7237+00	2026-12-31 00:53:40.767048+00	accepted	SM992dccfc7a6ac630e35f132edcc1e3c7	delivered	\N	\N
01a2c996-9d13-7082-9352-3b43e17eda5c	01a2c996-9cfa-716b-a2b2-37a06bcde09d	1	Bright Homes: New chat from Lucia Fernandez: Hola, ¿pueden darme un presupuesto para cambiar el calentador de... http://localhost:8081/r/t6kxY4nD…	t6kxY4nD	1	2026-12-31 00:53:40.744714+00	2026-12-31 00:53:40.767056+00	accepted	SMb04f3c08f59b309e0e1ef2963832068b	delivered	\N	\N
01a2c99e-e046-7df2-a93a-b122845429ab	01a2c996-9edd-77c8-97da-a4ee752e2354	1	Bright Homes: Still waiting (55 min): Raj Patel: Found it, water's off. Thank you!! http://localhost:8081/r/3tiFmj7K…	3tiFmj7K	1	2026-12-31 01:02:42.22727+00	2026-12-31 01:02:42.280325+00	accepted	SMa44312cffec87880437899101443ab41	delivered	\N	\N
01a2ca41-0ab5-761f-96ff-6d1673be3703	01a2ca41-0aa4-7e18-acce-4b70b48398fa	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/8tySTJCO…	8tySTJCO	2	2026-12-31 03:59:49.932682+00	2026-12-31 03:59:49.952742+00	accepted	SM48606b48e388f4bdf85006bfa9c7df1d	delivered	\N	\N
01a2c99e-e047-7f31-b10b-8b37ea611d47	01a2c996-9edd-7e13-bf95-e7d344d8ce3f	1	Bright Homes: Still waiting (55 min) (claimed by Alex Bright): Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!! http://localhost:8081/r/IktQgizA…	IktQgizA	2	2026-12-31 01:02:42.22727+00	2026-12-31 01:02:42.255117+00	accepted	SMb6c190063322237b006556327d54e039	delivered	\N	\N
01a2ca44-c1e2-75d3-ad35-95ccd40d2e37	01a2ca43-d347-7c4c-b4a9-ab681bcd3768	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/_f4GYiDM…	_f4GYiDM	2	2026-12-31 04:03:53.369968+00	2026-12-31 04:03:53.455497+00	accepted	SMdff3f85b119d6b016864d3db1e146421	delivered	\N	\N
01a2c9f4-0cff-7c82-add0-af4fe21ad1e8	01a2c9ed-a05e-7cde-8069-2d11a31cc1b3	1	Bright Homes: Still waiting (88 min): Lucia Fernandez: Se la mando esta tarde cuando llegue a casa. http://localhost:8081/r/DZZT5aWk…	DZZT5aWk	1	2026-12-31 02:35:44.238556+00	2026-12-31 02:35:44.262561+00	accepted	SM55ca93d653f4fd69c80b4a3fd4024a74	delivered	\N	\N
01a2c9f4-0cff-7709-8a06-fb36c3fddef0	01a2c9ed-a05e-71ac-8637-ffc90b52f5af	1	Bright Homes: Still waiting (88 min): Lucia Fernandez: Se la mando esta tarde cuando llegue a casa. http://localhost:8081/r/9t69G4yY…	9t69G4yY	1	2026-12-31 02:35:44.238556+00	2026-12-31 02:35:44.278899+00	accepted	SM514d191fcb57c2ca0aebeb56a4dbf589	delivered	\N	\N
01a2c9f4-0d15-7b75-8a28-28f731ae8beb	01a2c9ed-a05e-75a8-9843-b35ecb6e02ac	1	Bright Homes: Still waiting (88 min): Lucia Fernandez: Se la mando esta tarde cuando llegue a casa. http://localhost:8081/r/bq6MewcF…	bq6MewcF	1	2026-12-31 02:35:44.263242+00	2026-12-31 02:35:44.297874+00	accepted	SM520a841574f786c972a447461220673f	delivered	\N	\N
01a2ca21-dfa9-7a2a-96ca-b3b38386b427	01a2ca1f-1c7c-7d38-bb28-49bfedc17431	1	Bright Homes: URGENT, waiting 9 min: Miguel Santos: Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/BHkGzWLW…	BHkGzWLW	1	2026-12-31 03:25:47.270393+00	2026-12-31 03:25:47.317892+00	accepted	SMb6721fc2d0f3acc8d4ce735df101f8e5	delivered	\N	\N
01a2ca41-0aa7-714d-a56f-c811ef24adac	01a2ca41-0aa4-71a7-823e-732f39f56067	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/DY8uvIu2…	DY8uvIu2	2	2026-12-31 03:59:49.918055+00	2026-12-31 03:59:49.93677+00	accepted	SM41e8a808935001360779ececc587fcba	delivered	\N	\N
01a2ca44-c621-7682-8f4b-a4928b0ddb3d	01a2ca44-c609-74df-b823-49fd622b5932	1	Bright Homes: New chat from Ada: (photo) Here is a photo of the leak. http://localhost:8081/r/EUf9y714…	EUf9y714	1	2026-12-31 04:03:54.499611+00	2026-12-31 04:03:54.552981+00	accepted	SMd8db9f60dea865f4263aaf11ee3e9926	delivered	\N	\N
01a2ca44-c622-7e25-a832-b012f0fde04e	01a2ca44-c609-7fb5-8dd0-237a57845930	1	Bright Homes: New chat from Ada: (photo) Here is a photo of the leak. http://localhost:8081/r/JmWfa693…	JmWfa693	1	2026-12-31 04:03:54.499611+00	2026-12-31 04:03:54.576868+00	accepted	SM330d1c8aa8c9d3848539572207be9749	delivered	\N	\N
01a2c99e-e069-7427-9a5e-1c45727cbc55	01a2c996-9edd-7995-aaa8-7dcb3405c7ee	1	Bright Homes: Still waiting (55 min) (claimed by Alex Bright): Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!! http://localhost:8081/r/kjpH_HI1…	kjpH_HI1	2	2026-12-31 01:02:42.259921+00	2026-12-31 01:02:42.300056+00	accepted	SM013b9a7bdde06891f3e239fcd34c9f1b	delivered	\N	\N
01a2ca15-04d9-72df-897c-baee1f13652c	01a2ca15-04c6-7986-99ef-b7a46ad687a2	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/Bj-sLw13…	Bj-sLw13	1	2026-12-31 03:11:44.84968+00	2026-12-31 03:11:44.87222+00	accepted	SM4c6c38b8d550e650f49abb8ba17e520c	delivered	\N	\N
01a2c9ed-a007-7579-83a4-ec3b2eb2c313	01a2c9ed-a002-7808-9e57-a0c0caf4aa71	1	Bright Homes: New chat from Grace Lee: Your tech left his drill here yesterday. Should I hang on to it or drop... http://localhost:8081/r/LEJ4i53i…	LEJ4i53i	1	2026-12-31 02:28:43.133207+00	2026-12-31 02:28:43.153484+00	accepted	SMfaef227acd3a85e6a48383ee22ec6b69	delivered	\N	\N
01a2c9ed-a006-7253-8f9f-0de9af4c5d59	01a2c9ed-a002-7ba7-b018-3a04339f2202	1	Bright Homes: New chat from Grace Lee: Your tech left his drill here yesterday. Should I hang on to it or drop... http://localhost:8081/r/w09ZqE-A…	w09ZqE-A	1	2026-12-31 02:28:43.133207+00	2026-12-31 02:28:43.174498+00	accepted	SM0e5500e02a0b2328aa3f3c228686edf4	delivered	\N	\N
01a2c9ed-a01a-7a84-917c-3bf7292d4a3e	01a2c9ed-a002-7481-9586-6c705fb38d34	1	Bright Homes: New chat from Grace Lee: Your tech left his drill here yesterday. Should I hang on to it or drop... http://localhost:8081/r/ndox4r76…	ndox4r76	1	2026-12-31 02:28:43.150401+00	2026-12-31 02:28:43.174507+00	accepted	SM88611d6b395bda662a652c7deb82e50b	delivered	\N	\N
01a2ca41-0adc-70e5-8be7-5eec9b9672b3	01a2ca41-0aa4-7c26-9614-058323cea739	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/hv_hPdrc…	hv_hPdrc	2	2026-12-31 03:59:49.970455+00	2026-12-31 03:59:49.988596+00	accepted	SM45a85d6931665d182753932703a99865	delivered	\N	\N
01a2ca1f-1b60-712e-8f45-40d5ba95151a	01a2ca1f-1b5d-770f-a62c-f71ee44f9ffc	1	Bright Homes: New chat: Are you open on Saturday? http://localhost:8081/r/M28IyyMp…	M28IyyMp	1	2026-12-31 03:22:45.976634+00	2026-12-31 03:22:45.994441+00	accepted	SM93bd7a8671bed86daa2ff1747db8e846	delivered	\N	\N
01a2ca1f-1b60-76a4-a0ad-0684ffdaf9da	01a2ca1f-1b5d-7138-a7e5-4da2d6a70d1c	1	Bright Homes: New chat: Are you open on Saturday? http://localhost:8081/r/-sBa_yua…	-sBa_yua	1	2026-12-31 03:22:45.976634+00	2026-12-31 03:22:46.014281+00	accepted	SMfbcdcb7eec76974ecfca9e0fc8b8f87a	delivered	\N	\N
01a2ca1f-1b6e-7b82-932c-089f753ab5ba	01a2ca1f-1b5d-7711-a022-60346dad773a	1	Bright Homes: New chat: Are you open on Saturday? http://localhost:8081/r/sOSfpFhr…	sOSfpFhr	1	2026-12-31 03:22:45.989558+00	2026-12-31 03:22:46.014288+00	accepted	SM7fc680dd971b0c2a1d052d9e2d9253f0	delivered	\N	\N
01a2ca15-f14c-7380-9c10-43e1cf25a0b1	01a2ca15-0664-7964-8995-8aad18a16a7f	1	Bright Homes: Still waiting (29 min): Grace Lee: I'll be home until 2. See you then! http://localhost:8081/r/stkO-qle…	stkO-qle	1	2026-12-31 03:12:45.35734+00	2026-12-31 03:12:45.398472+00	accepted	SM6d837deb49d115fd40e89ad7f77eab69	delivered	\N	\N
01a2ca15-f14b-7275-a8dd-6f0ca99b520a	01a2ca15-0664-7b64-97e0-b0f2509b3483	1	Bright Homes: Still waiting (29 min): Grace Lee: I'll be home until 2. See you then! http://localhost:8081/r/Scm9R_TK…	Scm9R_TK	1	2026-12-31 03:12:45.35734+00	2026-12-31 03:12:45.416764+00	accepted	SM37900f32b429cc28144c809c8a1b3231	delivered	\N	\N
01a2ca15-f165-766a-baf0-aae0a3a25155	01a2ca15-f135-77ca-85a1-99e93a85dc5a	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/xepD01ZF…	xepD01ZF	1	2026-12-31 03:12:45.394422+00	2026-12-31 03:12:45.436914+00	accepted	SM9919a0f9889ce391ad531f494272ed3c	delivered	\N	\N
01a2ca15-f164-71ce-a2d1-d7785154da8f	01a2ca15-0664-78d4-aa45-004eca798e31	1	Bright Homes: Still waiting (29 min): Grace Lee: I'll be home until 2. See you then! http://localhost:8081/r/rOyuuEIJ…	rOyuuEIJ	1	2026-12-31 03:12:45.394422+00	2026-12-31 03:12:45.43692+00	accepted	SM430af2dc54b1eb51d0d7b7e44b082a20	delivered	\N	\N
01a2ca42-e501-7c1b-a75f-fb0e0c56c1f0	01a2ca41-0c3f-7706-a832-9168ddf4b8f5	1	Bright Homes: 2 chats waiting, oldest since 3:37 AM UTC: Emma Wilson, José Navarro http://localhost:8081/r/vHiLDphS…	vHiLDphS	1	2026-12-31 04:01:51.347146+00	2026-12-31 04:01:51.377442+00	accepted	SMc0c33c4b6f19645751b74c0d820de02c	delivered	\N	\N
01a2ca3a-a01e-7ed9-b3eb-4421244440a4	01a2ca3a-a019-77d3-aa36-fd20ce494eff	1	Bright Homes: New chat from José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy? http://localhost:8081/r/sBnC3uh1…	sBnC3uh1	1	2026-12-31 03:52:49.429901+00	2026-12-31 03:52:49.447945+00	accepted	SM70483f8c39d5512001bdd17208fc6ef9	delivered	\N	\N
01a2ca3a-a01d-7c79-8304-09e3c755b927	01a2ca3a-a019-7178-a2e1-a3b295ee6304	1	Bright Homes: New chat from José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy? http://localhost:8081/r/ZCcLUC7h…	ZCcLUC7h	1	2026-12-31 03:52:49.429901+00	2026-12-31 03:52:49.464915+00	accepted	SMfde23508a54b0ac790ce9bcc0d1d68ba	delivered	\N	\N
01a2ca3a-a02c-7d10-b6c7-8471c91a7d67	01a2ca3a-a019-7611-b0ca-d3f7be075e27	1	Bright Homes: New chat from José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy? http://localhost:8081/r/WCr2zeSj…	WCr2zeSj	1	2026-12-31 03:52:49.444346+00	2026-12-31 03:52:49.464923+00	accepted	SM4d724868faad3a22d143d496f44c4dcd	delivered	\N	\N
01a2ca26-7774-720f-a2d6-30cbb86470cf	01a2ca26-7773-7352-9861-020e70c63189	1	Bright Homes: New message: ok thx http://localhost:8081/r/1kEQEsvf…	1kEQEsvf	1	2026-12-31 03:30:48.302535+00	2026-12-31 03:30:48.317542+00	accepted	SMaaf2279d50f0804efe15745d9d22346d	delivered	\N	\N
01a2ca26-7774-7f5d-899b-34306df426ac	01a2ca26-7773-7acd-b671-be033b3f44d1	1	Bright Homes: New message: ok thx http://localhost:8081/r/nTC8hP3V…	nTC8hP3V	1	2026-12-31 03:30:48.302535+00	2026-12-31 03:30:48.338953+00	accepted	SM29967c3b61062706648ffebeb14d277c	delivered	\N	\N
01a2ca26-777f-7ce5-9004-f5809b275318	01a2ca26-7773-750f-a141-c39f74f1de6a	1	Bright Homes: New message: ok thx http://localhost:8081/r/Y3Popyhh…	Y3Popyhh	1	2026-12-31 03:30:48.31331+00	2026-12-31 03:30:48.338968+00	accepted	SM2c595c029ef22bfdb050a2d064106445	delivered	\N	\N
01a2ca42-e502-7569-b200-8e5e2a30d2ab	01a2ca41-0c3f-77dc-b3a5-909fe765f1e7	1	Bright Homes: 2 chats waiting, oldest since 3:37 AM UTC: Emma Wilson, José Navarro http://localhost:8081/r/35fd5Nv2…	35fd5Nv2	1	2026-12-31 04:01:51.347146+00	2026-12-31 04:01:51.396952+00	accepted	SMb411b9c9c76eda0e33a2725c20874fbb	delivered	\N	\N
01a2ca42-e521-7ee1-bd38-fddf4315b0a7	01a2ca41-0c3f-77f4-9de4-2ba9c8e56253	1	Bright Homes: 2 chats waiting, oldest since 3:37 AM UTC: Emma Wilson, José Navarro http://localhost:8081/r/119z7fTo…	119z7fTo	1	2026-12-31 04:01:51.372002+00	2026-12-31 04:01:51.416246+00	accepted	SM56143b0ae11fca71cda7e997f834d81d	delivered	\N	\N
01a2ca43-d1a3-73c2-9f21-921b23d070c8	01a2ca43-d19e-7ef7-9696-e68c2d0e5ca0	1	Bright Homes: New chat: Hi, anyone there? Quick question about your rates. http://localhost:8081/r/Z8ShVm0f…	Z8ShVm0f	1	2026-12-31 04:02:51.929208+00	2026-12-31 04:02:51.947065+00	accepted	SMb2a1348218f7d15336e608d15f4149af	delivered	\N	\N
01a2ca43-d1a2-712d-9be8-6d2b5d37147c	01a2ca43-d19e-737f-9e5d-ae909a09797d	1	Bright Homes: New chat: Hi, anyone there? Quick question about your rates. http://localhost:8081/r/u5Se8BOM…	u5Se8BOM	1	2026-12-31 04:02:51.929208+00	2026-12-31 04:02:51.966969+00	accepted	SM3228d565bd1b2afa941c42053bfe7af7	delivered	\N	\N
01a2ca43-d1af-7cd4-be8e-84e85c85f8db	01a2ca43-d19e-7943-96de-b31d7443ca6a	1	Bright Homes: New chat: Hi, anyone there? Quick question about your rates. http://localhost:8081/r/ZibLDfTl…	ZibLDfTl	1	2026-12-31 04:02:51.943747+00	2026-12-31 04:02:51.96698+00	accepted	SMc0833584b2519a2a9f68a5056391898d	delivered	\N	\N
01a2ca15-04ca-7ff5-acaa-0a35b462b8de	01a2ca15-04c6-766f-9200-54ce6cb8a999	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/fGcjKRUJ…	fGcjKRUJ	1	2026-12-31 03:11:44.831077+00	2026-12-31 03:11:44.854826+00	accepted	SMc2c34eacd449f549ceae1d95ff4d2ed1	delivered	\N	\N
01a2ca15-f178-739e-8149-827e1bf2accd	01a2ca15-f159-790a-bbd6-a66a0ab47bb8	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/qaoOYkoY…	qaoOYkoY	1	2026-12-31 03:12:45.4231+00	2026-12-31 03:12:45.455884+00	accepted	SMbaff461bf7425dea7fbbb5d0c0663c1d	delivered	\N	\N
01a2ca15-04ca-7e5a-bd8c-b783fde20b15	01a2ca15-04c6-7c82-9a22-2101dca38082	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/maRjekNS…	maRjekNS	1	2026-12-31 03:11:44.831077+00	2026-12-31 03:11:44.872214+00	accepted	SM2c2d168b22c1e0f5a1961f3c20b8c283	delivered	\N	\N
01a2ca44-c1a8-7119-a2e6-fdfab4c703a1	01a2ca43-d347-7cf1-aac0-4aa8dece17b6	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/jCMVRaEk…	jCMVRaEk	2	2026-12-31 04:03:53.359279+00	2026-12-31 04:03:53.42141+00	accepted	SM9b3e2e981f115876ded653036fce44cd	delivered	\N	\N
01a2ca44-c203-706d-972d-0ede08108d00	01a2ca43-d347-7fc9-8c1f-df2f28642f01	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/Mt22O_Dl…	Mt22O_Dl	2	2026-12-31 04:03:53.420525+00	2026-12-31 04:03:53.520467+00	accepted	SM351356d7f6a708cfc0e99d6a3e127ccc	delivered	\N	\N
01a2ca44-c643-783a-9450-10a8715db5d5	01a2ca44-c609-7a32-9f19-6f4dbf988fd7	1	Bright Homes: New chat from Ada: (photo) Here is a photo of the leak. http://localhost:8081/r/lqdulf6P…	lqdulf6P	1	2026-12-31 04:03:54.550063+00	2026-12-31 04:03:54.576878+00	accepted	SM88f417e7afcc62a2e8088bfa3db42bde	delivered	\N	\N
01a2ca2c-e257-7f5c-a903-c114df063de3	01a2ca2c-e24d-78f6-a6f2-1290ccae000e	1	Bright Homes: New chat from Emma Wilson: We're looking to put an EV charger in our garage. Can someone come ou... http://localhost:8081/r/ey8fpKUP…	ey8fpKUP	1	2026-12-31 03:37:48.871667+00	2026-12-31 03:37:48.90013+00	accepted	SMd9ada8f59546ac3dcfe73256d8fc1b21	delivered	\N	\N
01a2ca2c-e256-734e-89e8-28c82aa99c58	01a2ca2c-e24d-76e4-a65f-09dc0eaff22c	1	Bright Homes: New chat from Emma Wilson: We're looking to put an EV charger in our garage. Can someone come ou... http://localhost:8081/r/rv_5o5JF…	rv_5o5JF	1	2026-12-31 03:37:48.871667+00	2026-12-31 03:37:48.924079+00	accepted	SM6f045af375ee127aea3f0a902ef036a8	delivered	\N	\N
01a2ca2c-e268-70ca-a959-92c684ddf6a3	01a2ca2c-e24d-76a2-beee-656752264747	1	Bright Homes: New chat from Emma Wilson: We're looking to put an EV charger in our garage. Can someone come ou... http://localhost:8081/r/0bo9sm_0…	0bo9sm_0	1	2026-12-31 03:37:48.895175+00	2026-12-31 03:37:48.924085+00	accepted	SM34de46962525fb7baacd691a0e05856f	delivered	\N	\N
01a2ca21-dfaa-74ba-a462-93857fd90391	01a2ca1f-1c7c-7516-a226-e669877b0bd3	1	Bright Homes: URGENT, waiting 9 min (claimed by Alex Bright): Miguel Santos: Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/84-WHqFj…	84-WHqFj	2	2026-12-31 03:25:47.270393+00	2026-12-31 03:25:47.338738+00	accepted	SM0b83f0bdca504fd81ed9e5b435b0c8ef	delivered	\N	\N
01a2ca21-dfd7-7a33-a754-67a11d839721	01a2ca1f-1c7c-7cd0-bbc8-82427bbe216b	1	Bright Homes: URGENT, waiting 9 min (claimed by Alex Bright): Miguel Santos: Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/bXXjvvdd…	bXXjvvdd	2	2026-12-31 03:25:47.316959+00	2026-12-31 03:25:47.360594+00	accepted	SMc955f6aae7a2a50e7389515225f52a0e	delivered	\N	\N
01a2ca26-7643-7359-b5a6-035013cb14d3	01a2ca26-763f-7742-88a1-95deda1dd02f	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/lO75TGys…	lO75TGys	1	2026-12-31 03:30:47.99331+00	2026-12-31 03:30:48.011027+00	accepted	SM3da599b199f6d02a24002ec4283024c3	delivered	\N	\N
01a2ca26-7652-7978-ba99-33bedb86a725	01a2ca26-764e-7d57-8145-90c455f9b15c	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/AFdHFMte…	AFdHFMte	1	2026-12-31 03:30:48.008255+00	2026-12-31 03:30:48.031755+00	accepted	SMeeec118cc16d559ce000b999beef3190	delivered	\N	\N
\.


--
-- Data for Name: audit; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.audit (id, at, actor_id, actor, action, target, detail) FROM stdin;
01a2c4b0-3c58-7e65-bcdc-6fd935a9b50e	2026-12-30 02:03:33.848556+00	\N	first start	user.create	user:01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	{"name": "owner", "role": "admin", "email": "owner@brighthomes.example", "active": true}
01a2c4b0-3c68-7b0e-9c9b-a5648397ef5d	2026-12-30 02:03:33.864448+00	\N	first start	recipient.update	recipient:01a2c4b0-3bb5-7248-be7e-78112f0481a7	{"user_id": {"to": "01a2c4b0-3bc6-75b3-b965-8ba8d74fab68", "from": null}}
01a2c4b0-3e5d-7554-a6a7-9994c77e4ce0	2026-12-30 02:03:34.365283+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	user.log_in	user:01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	{"with": "password", "address": "127.0.0.1"}
01a2c4b0-3e6f-73a1-8086-d10e34a11598	2026-12-30 02:03:34.383279+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	user.update	user:01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	{"name": {"to": "Alex Bright", "from": "owner"}}
01a2c4b0-3e7c-7b49-b857-fe6cf108c627	2026-12-30 02:03:34.396897+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	recipient.update	recipient:01a2c4b0-3bb5-7248-be7e-78112f0481a7	{"name": {"to": "Alex Bright", "from": "Owner"}}
01a2c4b0-3ede-7142-9209-4e58b8f7875c	2026-12-30 02:03:34.49452+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	user.create	user:01a2c4b0-3e8d-77c1-ab24-eac5af055954	{"name": "Sofia Reyes", "role": "agent", "email": "sofia@brighthomes.example", "active": true}
01a2c4b0-3f20-7805-9ece-4b569f28395d	2026-12-30 02:03:34.560532+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	user.log_in	user:01a2c4b0-3e8d-77c1-ab24-eac5af055954	{"with": "password", "address": "127.0.0.1"}
01a2c4b0-3f5c-719c-868a-ca47bb5384ef	2026-12-30 02:03:34.620243+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	recipient.update	recipient:01a2c4b0-3bb5-7248-be7e-78112f0481a7	{}
01a2c4b0-3f7e-7bf8-8b63-0789fe80763c	2026-12-30 02:03:34.654596+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	recipient.create	recipient:01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	{"name": "Sofia Reyes", "role": "manager", "email": null, "phone": "+1••••••••72", "types": null, "user_id": "01a2c4b0-3e8d-77c1-ab24-eac5af055954", "position": 1, "verified": true, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2c4b0-3f91-724b-85ce-0acd1e5f6360	2026-12-30 02:03:34.673205+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	recipient.create	recipient:01a2c4b0-3f91-7375-ad47-20b0183d56a9	{"name": "Dispatch", "role": "manager", "email": null, "phone": "+1••••••••73", "types": null, "user_id": null, "position": 2, "verified": true, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2c4b0-3fa4-7ec9-8e4f-93224bb4300f	2026-12-30 02:03:34.692853+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	quick_replies.update	settings:quick_replies	{"titles": ["On my way", "Please send a photo", "What's your address?", "We'll call you shortly", "Prices"]}
01a2c4b0-3fb7-7cc8-8177-1121a4ca5493	2026-12-30 02:03:34.711428+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	site.update	settings:site	{"widget": {"to": {"colour": "#0f6b66", "greeting": "Hi there! What can we fix for you?", "position": "end"}, "from": {"colour": "#0f6b66", "position": "end"}}, "allowed_origins": {"to": ["https://www.brighthomes.example"], "from": []}}
01a2c4b0-3fe4-7f3a-af78-b8da0f432b67	2026-12-30 02:03:34.756143+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	settings.update	settings:notifications	{"customer_texts": {"to": {"enabled": true, "countries": [], "terms_url": "https://www.brighthomes.example/terms", "privacy_url": "https://www.brighthomes.example/privacy", "daily_cap_segments": 600}, "from": {"enabled": true, "countries": [], "terms_url": null, "privacy_url": null, "daily_cap_segments": 600}}}
01a2c4b0-400e-74e5-9ca5-cd3c182d35ff	2026-12-30 02:03:34.798713+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	notifications.test	event:01a2c4b0-400e-72e3-9d74-e72a2e687a5c	{"event_id": "01a2c4b0-400e-72e3-9d74-e72a2e687a5c", "recipient_id": null}
01a2c4ee-8692-7d35-9c35-e30e9dd0087e	2026-12-30 03:11:36.082256+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.claim	conversation:01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	{}
01a2c507-4036-7732-bda4-3c201797ecf7	2026-12-30 03:38:36.470778+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.close	conversation:01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	{}
01a2c58a-30f8-71eb-b28e-b4a7d6dea4df	2026-12-30 06:01:37.784952+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	conversation.claim	conversation:01a2c582-d97b-7634-a68d-6359e2aeef38	{}
01a2c7c3-a9c6-7fad-8446-56ffbb5b1e6a	2026-12-30 16:23:38.694325+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.close	conversation:01a2c582-d97b-7634-a68d-6359e2aeef38	{}
01a2c8cc-429a-7e8c-aa42-a4bd743a35c9	2026-12-30 21:12:39.322146+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	conversation.claim	conversation:01a2c8c4-0316-7ee7-84f1-27392b012de1	{}
01a2c8d8-2a2f-7b7b-aecd-87f4988135aa	2026-12-30 21:25:39.503591+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.close	conversation:01a2c8c4-0316-7ee7-84f1-27392b012de1	{}
01a2c969-be75-7888-ab53-3c92c16c87ea	2026-12-31 00:04:40.181025+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.claim	conversation:01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	{}
01a2c99e-dc7a-7ade-803b-7acc6f1ca49f	2026-12-31 01:02:41.274683+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	conversation.claim	conversation:01a2c996-9ced-7f94-bb0f-25a12e0fa2de	{}
01a2c9cd-9466-7189-be40-cb73facfa5cf	2026-12-31 01:53:43.014641+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.close	conversation:01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	{}
01a2c9f4-0ab3-7182-94ba-7b6e04d819a4	2026-12-31 02:35:43.667499+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	conversation.claim	conversation:01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	{}
01a2ca15-f120-7217-894c-2ae921dc33bd	2026-12-31 03:12:45.344886+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.claim	conversation:01a2ca15-04b3-7b8a-bf14-e71f7121798b	{}
01a2ca21-dc79-7098-8bec-eda2fa17fb2b	2026-12-31 03:25:46.48944+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	conversation.claim	conversation:01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	{}
01a2ca29-3871-7773-a060-39f008a769bc	2026-12-31 03:33:48.785606+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	conversation.close	conversation:01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	{}
01a2ca44-c7af-7ac4-9ba5-c15bf9d633ba	2026-12-31 04:03:54.927439+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	user.log_in	user:01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	{"with": "password", "address": "127.0.0.1"}
01a2ca44-c7db-7001-a1e0-d39bb17dff15	2026-12-31 04:03:54.971995+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	export.download	export	{"to": null, "file": "everything.jsonl", "from": null}
\.


--
-- Data for Name: blocked_numbers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.blocked_numbers (phone, blocked_at) FROM stdin;
\.


--
-- Data for Name: chat_calls; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.chat_calls (id, conversation_id, called_at, outcome, teammate_id, teammate_name, is_first_response, started_chat) FROM stdin;
\.


--
-- Data for Name: chat_numbers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.chat_numbers (recipient_id, number, conversation_id, used_at) FROM stdin;
\.


--
-- Data for Name: conversation_extras; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.conversation_extras (conversation_id, asked_at, is_question_over, rating, rating_words, rated_at, rating_changes, customer_id, customer_name, imported_at, safety_seq, was_urgent, source) FROM stdin;
01a18a99-e968-797b-9e68-ff7a4bebb478	\N	f	bad	\N	2026-10-30 04:51:22+00	0	\N	\N	\N	\N	f	\N
01a18c25-2130-7231-be7e-765452734e01	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a18e17-2560-753a-82a4-162b6c9d7d81	\N	f	good	\N	2026-10-30 19:24:03+00	0	\N	\N	\N	\N	f	\N
01a18df1-d698-7409-a23d-344e580c6716	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a18ee4-9ef0-7e1d-8942-a0080e347259	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a18dbb-5d48-71cf-b1f1-1a699d47754b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a190c8-6698-70d1-86a2-348bf80d20b7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a19854-06b0-7e9d-9456-0412ece490a5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a19c87-b5b0-7267-bd48-d9c51204b4a1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a19bcd-7218-7511-8c1c-61abc3930137	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a19ce2-1a50-7652-9415-c08189e14624	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a19b2c-6f58-7bed-9088-9382495b6496	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a255-5dd0-7ae0-9490-5120e434ee03	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a00d-7170-7c3e-bc74-35c083330f12	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a471-b5f0-7438-829e-78456a84b5dd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a71b-7d18-7635-997f-f229d6f42380	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a63d-d6e8-7b33-a013-438aa4a44be7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a62f-fff0-79f4-b452-392b5a388177	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a75f-6000-7625-9728-89e18d6ba2cd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ab0f-5458-7f77-9b19-1c628f139e3d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1aa78-2d08-79ad-9b4f-081a321edaef	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ab40-d820-7580-b495-4860af2a8043	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1abfc-19a0-797f-839c-ffe6e45896e6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1aa74-ed00-7452-8c56-ad42a8738566	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	\N	f	good	\N	2026-11-05 17:05:22+00	0	\N	\N	\N	\N	f	\N
01a1ac1a-7af8-7c77-a42d-b21fb562085f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1adca-ee00-7338-843f-7de84df11f24	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1af87-7e98-7957-902f-8f39e3793c3c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1afc6-6428-73b0-99d1-f97db2bbcee2	\N	f	good	\N	2026-11-06 08:10:42+00	0	\N	\N	\N	\N	f	\N
01a1b25c-8410-727b-b0c7-1084c39e5361	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1b12f-6df0-7f50-af5c-ced3322408bc	\N	f	good	\N	2026-11-06 14:29:02+00	0	\N	\N	\N	\N	f	\N
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1af9d-8738-7137-ba53-8c9563e46acf	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1b597-9a70-7532-80a9-49cc5ab3d28d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1b836-22b0-792a-9593-aa0b111da5fd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	\N	f	good	\N	2026-11-09 07:56:02+00	0	\N	\N	\N	\N	f	\N
01a1c052-7d90-7786-9035-aabade4c572a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c162-8a18-7879-8400-6842bd03e950	\N	f	good	\N	2026-11-09 18:01:06+00	0	\N	\N	\N	\N	f	\N
01a1c1dd-8290-7359-864e-ff8e4aa396f9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c78e-a200-7186-bb82-38f56e5f09c2	\N	f	bad	\N	2026-11-10 23:17:35+00	0	\N	\N	\N	\N	f	\N
01a1c586-75f0-7d73-9b0e-611dd74bda8d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c5ed-32b8-707c-b74b-3813224880a2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1caba-2fd0-7341-bc0b-894b7ab8667f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ccc2-7738-74c7-a648-7a1c51df19ea	\N	f	good	\N	2026-11-11 23:14:16+00	0	\N	\N	\N	\N	f	\N
01a1cb74-a248-7e9d-afac-d059bc05b1a6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1c99b-f660-7df9-8b4a-38a61638c059	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1cbdf-3f40-772c-a608-a737f6e4b458	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ceab-5790-7faf-9e41-4e09d26bb286	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ced3-1370-7b33-b7d6-a80756a97a58	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1cee7-33c8-7360-a871-13d8781e52d4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1cf17-4478-7ab5-b36c-860b48fc7413	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d481-2988-72fd-a9c8-8cf9e71510a8	\N	f	good	\N	2026-11-13 11:18:29+00	0	\N	\N	\N	\N	f	\N
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	\N	f	good	\N	2026-11-13 19:16:11+00	0	\N	\N	\N	\N	f	\N
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d548-78f8-7644-9321-2b671c941db1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d5e2-b170-7439-92ee-51d2c49cd030	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d8d3-a740-756c-84fd-843fd272a688	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1db01-1660-7cf4-bce2-aea1e073805a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1de4e-5d00-785f-a649-c6263d584a66	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	\N	f	bad	\N	2026-11-15 19:41:42+00	0	\N	\N	\N	\N	f	\N
01a1deda-2628-781d-a8d3-0c503379e14f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ddcc-bd68-7705-b5ba-9056d6fae777	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1e66d-b580-7988-b1e5-86ec0b1af00a	\N	f	good	\N	2026-11-16 22:46:30+00	0	\N	\N	\N	\N	f	\N
01a1e334-1238-70ee-9bc7-7498b1e30f1d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1e4c5-dd98-7d6e-ae8f-3a2afeb0c75c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1eadf-a9e8-7d77-b211-47f675aa0504	\N	f	bad	\N	2026-11-17 20:09:56+00	0	\N	\N	\N	\N	f	\N
01a1e8ac-1878-7ce5-95b1-64e2dc0ea48d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1eaa1-1278-74f5-9906-dfa349ee7b5d	\N	f	good	\N	2026-11-17 18:12:55+00	0	\N	\N	\N	\N	f	\N
01a1ea90-8818-70e3-89d0-38d1d3d47a76	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1e9b0-9410-7fd6-bca1-0588c9016b29	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ead2-1558-7880-818f-c4d6b466e389	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ea21-66e0-7c1e-887b-ed0e46886ca5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1eba5-5760-71d0-89ac-4232129a92c5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ec93-a730-7063-b57f-0ca6325dd790	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1eed6-4430-7334-a8c8-7f8a4d36348a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ed7f-8600-7d7a-9e3c-89ccfe8d9859	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ed91-44f8-70ff-b185-41a33b1e896e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ed89-3678-7c42-af4a-eb8b2ba42a6b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ee6d-58d0-7a8a-930d-7dde057b74d7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1ede0-d810-7e54-981d-1ff7fa733864	\N	f	good	\N	2026-11-18 09:20:40+00	0	\N	\N	\N	\N	f	\N
01a1edb1-3c90-7e45-8fdb-d5c641df4cd4	\N	f	good	\N	2026-11-18 08:33:35+00	0	\N	\N	\N	\N	f	\N
01a1f2b5-8200-785c-bcec-2350991a87a3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f4db-30c0-7ca1-807e-9be666880f1d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f34d-0710-7daf-a11f-73325038311e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f397-71d8-7a78-b41b-dce8832871ca	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f2e5-f070-7b2e-98e9-ca2b47a4dd3d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1fb29-43e0-7a22-928a-f299abc2c0bb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f8db-8738-7cde-b985-cae77d8bde62	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f79b-7d88-72b2-8ee6-92041aae8d27	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f8db-e8e0-7c7c-ab86-e9b4126fc4ee	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f7a4-d040-7183-8e29-1141d66bd4f7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f7f3-0b98-78f2-9afd-3382f515b05d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1f9b6-ef30-7b2b-9202-bd39c382cb4d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a1fe7d-cde0-7992-a89c-ba56c50b07a6	\N	f	good	\N	2026-11-21 14:49:08+00	0	\N	\N	\N	\N	f	\N
01a1fe8c-d588-7798-b369-117e1ef0c71d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2043f-f4b0-75bb-a1e7-810801b32f65	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2041c-ebf0-7e34-931a-af10623864b7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20768-a420-7a59-a0b7-53c385a219fc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a207b5-7fe8-7c35-bf99-455c06700845	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a207cf-bac0-7aa4-9a7f-3d9986c700ad	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a208f6-e540-797c-bc22-75ae135d2075	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20830-8030-7375-aa12-49d1af1988dc	\N	f	good	\N	2026-11-23 12:11:06+00	0	\N	\N	\N	\N	f	\N
01a20770-6480-7155-b508-4a3408e0d5ec	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20de6-9cf8-74bb-859b-f6f462c30ab7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20c89-2420-7ea8-a51d-9f96a6260158	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20c88-9780-79b7-86d3-1713254148c0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20e90-7570-7ba1-9963-a179b1a90ce1	\N	f	good	\N	2026-11-24 17:39:42+00	0	\N	\N	\N	\N	f	\N
01a20d22-b0b8-7fe9-ab39-d6cef387b6d1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a20ebd-c318-7859-8d96-feafba4ee2bd	\N	f	good	\N	2026-11-24 18:37:28+00	0	\N	\N	\N	\N	f	\N
01a21266-b290-7516-b2e9-37dea794f938	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a213ae-6d00-778a-ba73-188dc288b92e	\N	f	good	\N	2026-11-25 17:34:35+00	0	\N	\N	\N	\N	f	\N
01a21249-2428-7947-b6ac-09c6b39aaf71	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a213b0-9f80-7777-999f-b93645fa4365	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21286-f848-7cb9-ade5-9ac2b81e0d07	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a219ec-3ff8-7187-b215-2ac82034d9f8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21870-d710-7084-9c60-304b77aeeb63	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a219f4-0828-7870-bb44-cace54813bb9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21700-4780-7038-97a1-3ef61db60e26	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2173d-19d0-7918-822a-3be197f623a3	\N	f	good	\N	2026-11-26 10:09:47+00	0	\N	\N	\N	\N	f	\N
01a2172d-c7f0-770c-a5ad-035d7c755fb0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2194e-f270-7b25-96d5-0b529e2d2b11	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21c69-22f0-766c-bfdf-3e8a69702934	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21c15-abc0-756f-be51-62cec9241155	\N	f	good	\N	2026-11-27 08:43:05+00	0	\N	\N	\N	\N	f	\N
01a21df5-5c88-7d3a-9aa8-5dcccc51a04d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21c62-6460-7b3e-a533-598610ef4976	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21c32-d498-70ad-88a7-8b282dbf9d69	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21c61-9d28-7e27-af25-0e77e8ed38ef	\N	f	good	\N	2026-11-27 10:12:03+00	0	\N	\N	\N	\N	f	\N
01a21ca1-2e98-7f66-9a32-df2c27f61beb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a21cca-d2c0-78b2-98c4-3ea10d29fe34	\N	f	good	\N	2026-11-27 11:58:09+00	0	\N	\N	\N	\N	f	\N
01a21c4f-3250-7a2d-849f-8a6b170d5c58	\N	f	good	\N	2026-11-27 09:45:27+00	0	\N	\N	\N	\N	f	\N
01a21cbb-6970-7f31-ab09-ea4caac60b09	\N	f	good	\N	2026-11-27 11:51:48+00	0	\N	\N	\N	\N	f	\N
01a22153-6c08-7bea-b050-fb77385e81df	\N	f	good	\N	2026-11-28 09:06:36+00	0	\N	\N	\N	\N	f	\N
01a221b8-2d00-706c-a4cb-8237442ef018	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22338-ed18-7741-b330-0c5efc6b8d51	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2252e-d948-7eb4-973c-c4afbdb8d1a0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22651-6c00-7bc8-8745-c9b6e6aac131	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2270c-a1c8-7435-90cf-977e4d483bc4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22be8-8b30-7ff0-a31d-f0fa1b13fc53	\N	f	good	\N	2026-11-30 10:30:24+00	0	\N	\N	\N	\N	f	\N
01a22c08-0d98-7eee-b380-c7cef8dd0e0e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22d6b-3778-76e0-ad16-52d2e85ff461	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22b6d-4c68-71aa-8221-2dc01be5114a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a22c97-b6f0-7498-b1d4-4e053813340f	\N	f	good	\N	2026-11-30 13:37:06+00	0	\N	\N	\N	\N	f	\N
01a2331a-ef88-74a2-ae56-5a321dc5cdab	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23149-11d0-7655-95cc-f5227197aa4d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a230b8-1888-7697-a8ed-ba7adb248291	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2319a-f2c0-7394-a554-78781e3bfd70	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23202-c8c8-7cb6-8a71-aead6bc8440b	\N	f	good	\N	2026-12-01 14:51:30+00	0	\N	\N	\N	\N	f	\N
01a230b4-3088-7479-a1bd-ca341690d320	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a230eb-f5e0-7ad7-81f8-74909fdc80ad	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2309c-14a8-75c5-afa9-eb96147ae7ab	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a232f4-7bc8-7bd1-8493-3573a4b71fc9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23256-5f38-7078-b00f-9972dc0580d8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a237bd-bfc0-779d-81bd-95dc38b6a2f4	\N	f	good	\N	2026-12-02 17:34:37+00	0	\N	\N	\N	\N	f	\N
01a23656-a9f8-711c-b39c-b391e0a66738	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23770-18d8-7420-b327-1d27eb08b938	\N	f	good	\N	2026-12-02 16:15:55+00	0	\N	\N	\N	\N	f	\N
01a2374e-e4d8-7ab1-b57f-30130c18cf69	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a235df-7658-71f5-9853-47a72115b95b	\N	f	good	\N	2026-12-02 08:52:53+00	0	\N	\N	\N	\N	f	\N
01a23650-29e8-72dd-8acd-01397e4b397c	\N	f	good	\N	2026-12-02 10:55:14+00	0	\N	\N	\N	\N	f	\N
01a235a3-76f8-7623-b25d-92793f29784a	\N	f	good	\N	2026-12-02 07:46:12+00	0	\N	\N	\N	\N	f	\N
01a23652-9ae8-767f-8db8-a7be6d37313c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a235f8-1708-795f-9021-09611a644b26	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23bf1-66f0-7157-b182-759b9b9d52b6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23bd6-4988-7628-92db-330825516b83	\N	f	good	\N	2026-12-03 12:44:02+00	0	\N	\N	\N	\N	f	\N
01a23d6b-d9c0-7d65-97fe-70bfcdd772f9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23bbb-2838-7e13-b513-aa5645ff998e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23ae5-5dc0-7171-a146-8bee67c45c1a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23b28-9c98-7449-86cb-4fd7aeb89011	\N	f	good	\N	2026-12-03 09:34:56+00	0	\N	\N	\N	\N	f	\N
01a23aee-00b0-7f4f-a5cc-8fb607cad715	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23b84-7c20-7f3d-85a4-167639e91383	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2405a-2010-7bae-bccd-c56c8febb8fc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24332-6d60-7017-8be6-0503608aef13	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a23fe3-9080-719c-91bb-1d988f1db9c5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2403e-0c90-7bc8-b3cb-3f6bf505fe2d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24123-8e78-7308-a85f-3f88976ab878	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24869-8688-7468-b964-a93cfb534e9b	\N	f	good	\N	2026-12-05 23:40:45+00	0	\N	\N	\N	\N	f	\N
01a24a3f-2918-7b1f-87a0-ebe779cb9a3c	\N	f	good	\N	2026-12-06 07:56:15+00	0	\N	\N	\N	\N	f	\N
01a24aaa-79c0-7486-a270-b85eb2d04945	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24ad5-6220-78cc-b174-a8bed2f83e98	\N	f	good	\N	2026-12-06 10:39:47+00	0	\N	\N	\N	\N	f	\N
01a25156-a2d0-7012-8515-d971ad5ef9b0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25195-edf0-7d0b-9dce-b16506f3c980	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2516a-bb58-77a6-abc0-2f8b531bd446	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2502f-d228-7208-adc9-e05f94cec218	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24e70-76b8-734c-a927-a6683611165b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24fb4-4928-7030-a250-c584d8fc4e48	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24f27-18a0-727e-9bcb-ebfbade29da7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a24e63-b518-7c2b-9f51-98e5255cae63	\N	f	bad	\N	2026-12-07 03:56:15+00	0	\N	\N	\N	\N	f	\N
01a24fe2-61f0-7336-886b-fdad6d087ccf	\N	f	good	\N	2026-12-07 10:03:29+00	0	\N	\N	\N	\N	f	\N
01a25660-d7c8-7fc8-94ee-9b1f0ffc2176	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a254ad-7aa8-7cea-8220-2878b6157f1a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25537-8680-7917-b371-51ad7cf52e1f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2562b-d960-70a1-972b-65a179b4e857	\N	f	good	\N	2026-12-08 15:25:10+00	0	\N	\N	\N	\N	f	\N
01a25736-e0c0-7e56-8889-2b0b3e5586bc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2560f-a6a0-7a2b-947d-7c7b15908176	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a254fe-c728-75ab-a4b8-63e3ec1066c1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25532-0c28-7fb2-aac9-6f7be17f74c4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25480-c940-7f59-bc81-f6948d5c398f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a254bd-da10-740b-87f2-87381b2707c4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25abd-e888-7834-8216-939939e12ea6	\N	f	good	\N	2026-12-09 12:43:38+00	0	\N	\N	\N	\N	f	\N
01a259ee-2cd8-7ff1-99d0-15deceb24ac5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25a73-f2f0-7671-add2-8540a6f4ba84	\N	f	good	\N	2026-12-09 11:22:27+00	0	\N	\N	\N	\N	f	\N
01a2597d-7560-7c08-b1da-484a0f484e54	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a259dd-48a0-7dcf-85fa-7437c672c7fe	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25a9d-7fa8-7ff4-9b19-b166f6f2493a	\N	f	good	\N	2026-12-09 12:09:33+00	0	\N	\N	\N	\N	f	\N
01a25f43-bae0-78d4-8a5a-5f9355a55844	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25f9f-fff8-7693-904c-d11e223bbfc7	\N	f	good	\N	2026-12-10 11:31:15+00	0	\N	\N	\N	\N	f	\N
01a25ea8-a3c0-7288-a687-2b2243ebb971	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26119-4600-77cd-8763-bc55d3187c00	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a25fd5-a270-7baa-86c7-457570ac3988	\N	f	good	\N	2026-12-10 12:26:59+00	0	\N	\N	\N	\N	f	\N
01a266b0-22c8-7628-97ca-7d8092145d11	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26636-6e88-737c-9fec-5f04ee252df4	\N	f	good	\N	2026-12-11 18:09:29+00	0	\N	\N	\N	\N	f	\N
01a263ce-b1a0-7190-9a5b-2797cc7703b4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26435-6a80-77a0-b773-c1615a70a083	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26afb-39f8-7b78-925f-2c7b51cfa233	\N	f	good	\N	2026-12-12 16:29:06+00	0	\N	\N	\N	\N	f	\N
01a26814-8528-7c8b-bfb2-2500855156d8	\N	f	good	\N	2026-12-12 02:59:20+00	0	\N	\N	\N	\N	f	\N
01a26807-88f0-70e8-b134-8d3a89f5cdf5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26bbb-8c58-76d4-a944-4be43fc221db	\N	f	bad	\N	2026-12-12 20:56:26+00	0	\N	\N	\N	\N	f	\N
01a26f04-eee0-7b22-abca-71771b5582d8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26e96-ead0-7645-83b7-7fb0c694c2bd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a26e9a-3e60-7159-816d-aa2666717c72	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a275af-52d0-7c4e-b5a7-595bc7525a47	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2738d-d648-7b9b-99b4-d31a2ef9e97a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2725c-b118-7f2a-90d2-21d4cab8c161	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a273c7-31e0-74b5-ba6e-84fbb9f1e0ce	\N	f	good	\N	2026-12-14 09:20:45+00	0	\N	\N	\N	\N	f	\N
01a2724c-b358-7cbf-898b-8690db122f63	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a274de-bc60-7287-922e-83bcfee62803	\N	f	good	\N	2026-12-14 14:27:20+00	0	\N	\N	\N	\N	f	\N
01a27511-b728-7c73-8fd2-6dd9d753bba8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a273ed-b540-7205-bbbf-a1f5c226c859	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a273f9-e270-741d-948a-548255687c1a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a273ae-3f28-720f-89b0-ed362ab49e4d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a27a19-4858-7c6b-9fd9-e2d4b815220b	\N	f	good	\N	2026-12-15 14:47:41+00	0	\N	\N	\N	\N	f	\N
01a279e6-bed8-7dea-b40e-ac5179769b20	\N	f	good	\N	2026-12-15 13:54:55+00	0	\N	\N	\N	\N	f	\N
01a27bba-0fa8-75bb-a62e-0bc3658737a2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a27900-a880-7ede-acb4-204f31c5af83	\N	f	good	\N	2026-12-15 09:51:15+00	0	\N	\N	\N	\N	f	\N
01a27941-d030-7797-9174-267b154309a3	\N	f	good	\N	2026-12-15 10:52:03+00	0	\N	\N	\N	\N	f	\N
01a27fdd-a978-7924-92c8-0d075d3aa30f	\N	f	good	\N	2026-12-16 17:41:16+00	0	\N	\N	\N	\N	f	\N
01a27fc2-f1a0-7e2a-9b93-51431088513a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a27e72-3298-784d-b311-aaf96dd4c9dc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a27ec7-d860-7994-984c-516227ae3ce7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a27ca1-df68-7161-b27f-72a2cf5abb24	\N	f	good	\N	2026-12-16 02:37:10+00	0	\N	\N	\N	\N	f	\N
01a28593-0ac0-7cd5-8d95-a7071f44f562	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a284f4-4a20-744e-a3fc-211b53c6611f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2833a-70d8-7145-9a0a-24bfda0452de	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a282b0-5d30-784e-ae67-29cff9fb8fe6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a28428-89f8-7b63-aecf-6b5f6913fdcc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2837d-daa8-7ebf-badf-781d3ba3c93e	\N	f	good	\N	2026-12-17 10:43:57+00	0	\N	\N	\N	\N	f	\N
01a281eb-82a8-7569-8109-e3b835199e2f	\N	f	bad	\N	2026-12-17 04:09:52+00	0	\N	\N	\N	\N	f	\N
01a284a8-6c40-721b-9c66-d6d0accb2b28	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2834c-6298-7437-99d2-ff0021aeea44	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2856e-67d8-7d8f-a7b9-dcc53853cd2e	\N	f	good	\N	2026-12-17 20:02:54+00	0	\N	\N	\N	\N	f	\N
01a28816-a090-78d6-96ae-3d7c2b9aed7a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a28978-f398-7175-9a07-dcc56c6f5ae1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a288a8-da28-7380-a329-d153bcac1d17	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2895e-10c8-7768-a7f3-d9b17678ce8b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a287f7-be50-7d80-aac6-fe926993fecd	\N	f	good	\N	2026-12-18 07:31:03+00	0	\N	\N	\N	\N	f	\N
01a28e2b-7370-7d55-be7d-23edcef85967	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a28d50-4610-7da1-a28c-deb69130d16a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a292ca-1d28-76df-a3d6-64337f571b5c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a299a6-5300-7563-a876-ceef787f40b7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a297e1-b3e8-7e2a-9005-92ca154c7113	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a297cc-a548-7cd5-bd08-94bbf15fe6d8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a299b4-2228-7adc-a56b-88580388f785	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2977c-1448-74cc-b588-91b897f40587	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29806-1468-7e60-8d1d-e88145f09cba	\N	f	good	\N	2026-12-21 10:19:42+00	0	\N	\N	\N	\N	f	\N
01a297f0-d6e8-7b46-9e8c-e29b645e2a4d	\N	f	good	\N	2026-12-21 09:54:21+00	0	\N	\N	\N	\N	f	\N
01a29dd2-2648-74ee-9da4-fb5fe2cdddc6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29efc-1f88-72eb-abec-9142d8ec8fd2	\N	f	bad	\N	2026-12-22 19:29:48+00	0	\N	\N	\N	\N	f	\N
01a29dec-0f18-7d57-b8e2-b421934d68ed	\N	f	good	\N	2026-12-22 13:45:20+00	0	\N	\N	\N	\N	f	\N
01a29cd3-f410-7926-9155-c7a7f441a040	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29f13-1670-78e9-b36b-35271187cf54	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29ce1-1f28-72b3-aa82-f05810f7caae	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29c6a-7ff8-77e0-9246-3a9c9a8e35a6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a29e3e-bb28-735d-8cb1-34b8da60b8a0	\N	f	good	\N	2026-12-22 15:15:10+00	0	\N	\N	\N	\N	f	\N
01a29cf7-52c0-79d3-a49d-c3a9794b0956	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a19e-b6d8-7070-b223-0f73bc040870	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a1c5-1710-7c48-b3bf-f487fc6d4888	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a318-23f0-747b-8654-1f1b7db32058	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a227-ff60-7b24-9d42-5387c0bb66e6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a1f4-a2f0-75a2-8682-6cc87c2a3f2b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a2da-7eb0-715b-99f4-e813e44d41e5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a456-1a60-7df1-9b25-0da7a9d5e458	\N	f	good	\N	2026-12-23 19:51:59+00	0	\N	\N	\N	\N	f	\N
01a2a8d3-3258-74a5-a26a-1892abdebc29	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a725-1110-7042-8989-cbf05458d54c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2a76a-cca0-7e40-9414-a735770f96d7	\N	f	good	\N	2026-12-24 09:59:46+00	0	\N	\N	\N	\N	f	\N
01a2a87c-4470-7be7-ad63-d66f5cfbf873	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2ab1d-9b70-7847-b6e3-d912c95feb02	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2ae54-9af0-7a09-84d1-115f1e96e77b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2add3-68b8-7c83-ad02-953648f7b0f7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2ac8b-e4f8-7d7e-9aa0-8c5a42038d2f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2acb6-63e0-7ff2-b493-c83aed0bb480	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2adc0-3e78-7182-be78-d1e1c7bd839e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2b159-b8e8-7560-9a66-cb7bf4a8ca0c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2b147-ee38-7706-9c57-cf63c76b129c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2b7b1-2690-7c0f-8f88-cd34e9063037	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2b75e-7e68-7d55-b0ce-35f4968cf701	\N	f	good	\N	2026-12-27 12:26:15+00	0	\N	\N	\N	\N	f	\N
01a2bbce-6378-7a68-8f51-564938543296	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2bdeb-c150-754f-912c-a38364c2e102	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2bc27-39a8-7a73-938b-ce1e3db490fe	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2bded-e430-7e4e-99bd-cd81dbe1d235	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c2f2-c5e0-766f-b5d5-647796fc7dd9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c352-1450-764a-ba70-409d29dcc6e0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c146-9c80-7049-9a8e-4c95622b7170	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c332-99b8-75c3-8e40-4be5ec1b464f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c139-4288-7ab7-93cc-f6e49e8cb602	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c0ef-83a0-7eab-8473-6749e48d7b04	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
01a2c0cd-da70-71fc-b184-1e1ad63623ec	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	\N
\.


--
-- Data for Name: conversations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.conversations (id, start_client_message_id, token_hash, status, name, email, phone, page_url, locale, created_at, last_seq, last_message_at, waiting_since, urgent_since, assignee_id, taker_id, first_reply_at, closed_at, unassigned_due_at, unassigned_repeat, seen_by_visitor, seen_by_agent, known_email, known_phone, told_seq, added_due_at, unreached_seq, is_blocked, hand_over_id, handed_over_by, auto_due_at, group_id) FROM stdin;
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2ca44-7b15-7889-9d53-8241faf6433e	\\x7ba82c3ac12aac38d577f1b7961b39162c6e84a623cf22816032cc4206cc60a6	closed	Daniel Kim	daniel.kim@example.com	\N	https://www.brighthomes.example/services/heating	en	2026-12-30 03:03:35.421028+00	5	2026-12-30 03:32:36.411876+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-30 03:11:36.137622+00	2026-12-30 03:38:36.470778+00	\N	0	4	4	\N	\N	5	\N	0	f	\N	\N	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	01a2ca44-801c-70e2-b672-d3765778d136	\\xc00a9f5c4b66c90ec6aeeb491e40f7a58f484ff7471c6602304f8ecc95d0325b	closed	Carmen Ortega	\N	+1 415 555 0134	https://www.brighthomes.example/es/contacto	es	2026-12-30 05:53:36.635148+00	4	2026-12-30 06:13:38.604367+00	\N	2026-12-30 05:53:36.635148+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-30 06:01:37.851176+00	2026-12-30 16:23:38.694325+00	\N	0	4	4	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2ca44-8895-7e17-a073-c406c55fb9f7	\\xa120c9fd2e0128c0fa237eadfe2235a3eba3dbd72617ec2435bd0269c520cf9c	closed	Olivia Brown	olivia@example.com	\N	https://www.brighthomes.example/prices	en	2026-12-30 21:03:38.774819+00	3	2026-12-30 21:18:39.439123+00	2026-12-30 21:18:39.439123+00	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-30 21:12:39.36215+00	2026-12-30 21:25:39.503591+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2ca44-9992-7b69-b069-2cf3c75ae27b	\\x4a27983a8f9de0c572ab863b8ca982cabd0d974a714a7a98ee4deb374ada1346	open	Grace Lee	\N	+1 415 555 0119	https://www.brighthomes.example/contact	en	2026-12-31 02:28:43.125055+00	3	2026-12-31 02:43:44.774076+00	2026-12-31 02:43:44.774076+00	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-31 02:35:43.712711+00	\N	\N	1	2	2	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2ca44-8bc5-738a-9d99-80e5aa35c341	\\x438cb87e483cf4708878328cd1f68fba9b998919cdc2452c75b7b08e4322283b	closed	Raj Patel	\N	+1 415 555 0177	https://www.brighthomes.example/services/plumbing	en	2026-12-31 00:03:39.599615+00	5	2026-12-31 01:39:42.948685+00	2026-12-31 01:39:42.948685+00	2026-12-31 00:03:39.599615+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-31 00:04:40.271187+00	2026-12-31 01:53:43.014641+00	\N	0	4	4	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2ca44-9029-7753-8617-97e5ee737a7f	\\x97e0682004252fd88e9ac5d5a1ff9ebb67c4a27ee11d58e04da603367939056c	open	Lucía Fernández	lucia.f@example.com	\N	https://www.brighthomes.example/es/servicios	es	2026-12-31 00:53:40.71746+00	3	2026-12-31 01:07:42.778879+00	2026-12-31 01:07:42.778879+00	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-31 01:02:41.305726+00	\N	\N	1	2	2	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2ca44-a031-781b-b6d0-814eff273111	\\x5bc9c3b0b9cbe31dc045076e5dd5b74313ae878cb826f1f190f298d913558911	open	Miguel Santos	\N	+1 415 555 0188	https://www.brighthomes.example/es/contacto	es	2026-12-31 03:11:44.819609+00	4	2026-12-31 03:30:47.97117+00	\N	2026-12-31 03:11:44.819609+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-31 03:12:45.41495+00	\N	\N	0	4	4	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2ca44-b22d-7b02-8ad7-d652a0fcfb1a	\\xecb30ceaa2bccba8a107d02469e234eda727c5fa4ab035aec43a007ef34f7649	waiting	José Navarro	\N	+1 415 555 0161	https://www.brighthomes.example/es	es	2026-12-31 03:52:49.423535+00	2	2026-12-31 03:52:49.423535+00	2026-12-31 03:52:49.423535+00	\N	\N	\N	\N	\N	2026-12-31 04:09:00+00	1	0	0	\N	\N	1	\N	0	f	\N	\N	\N	\N
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2ca44-a4b1-75b6-ba33-d91764025e28	\\x5cc450507951665317911be359403bf9cfc5750ac58b03136322633e3c1b094a	closed	\N	\N	\N	https://www.brighthomes.example/	en	2026-12-31 03:22:45.971426+00	3	2026-12-31 03:26:47.889848+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-31 03:25:46.531845+00	2026-12-31 03:33:48.785606+00	\N	0	2	2	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2ca44-afff-7a5c-b1a6-d02eb2f1c15a	\\xf07256f57b93d2ceefb62f326e989ce4f86d3dfd5b733f7c1f92dcc8fc48b884	waiting	Emma Wilson	emma.wilson@example.com	\N	https://www.brighthomes.example/services/electric	en	2026-12-31 03:37:48.865714+00	2	2026-12-31 03:44:49.370246+00	2026-12-31 03:37:48.865714+00	\N	\N	\N	\N	\N	2026-12-31 04:09:00+00	1	0	0	\N	\N	2	\N	0	f	\N	\N	\N	\N
01a19bcd-7218-7511-8c1c-61abc3930137	d373a7fe-6944-4443-8a75-ae8b0f8b36eb	\\xc71d4016d88fc5ddff408bee483e9bdb7a5e6ab7b89f2ff080c74193d6261309	closed	Chloe Chen	\N	\N	\N	en	2026-11-02 10:28:15+00	2	2026-11-02 10:30:00+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-02 10:30:00+00	2026-11-02 10:50:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19ce2-1a50-7652-9415-c08189e14624	783156f6-c143-4cdf-8c37-070d58796100	\\x77132e48bd186982f3fed9507a087242689c09ab100e95b704857803231537eb	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-02 15:30:26+00	2	2026-11-02 15:32:40+00	\N	2026-11-02 15:30:26+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-02 15:32:40+00	2026-11-02 15:52:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19b2c-6f58-7bed-9088-9382495b6496	0b313df0-a555-4749-9150-8d1e25462965	\\x1c578645067b1d64f970862a50d06849c964b49d922249901bb403e9bea25838	closed	Hiro Walker	\N	\N	\N	en	2026-11-02 07:32:23+00	2	2026-11-02 07:47:13+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-02 07:47:13+00	2026-11-02 08:07:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2ca44-b410-727b-8227-88e03786cfb0	\\x7eaeae58426457cad6423838d9f3fd6b25c807470ef026c34b56c2cf32d70483	waiting	Hannah Schmidt	\N	+1 415 555 0142	https://www.brighthomes.example/contact	en	2026-12-31 03:59:49.90798+00	3	2026-12-31 04:01:50.429374+00	2026-12-31 03:59:49.90798+00	2026-12-31 03:59:49.90798+00	\N	\N	\N	\N	2026-12-31 04:09:00+00	1	0	0	\N	\N	3	\N	0	f	\N	\N	2026-12-31 04:04:49.90798+00	\N
01a18a99-e968-797b-9e68-ff7a4bebb478	af3825ea-ba07-4051-babd-454f50574623	\\x6581f9b5c6be5837c8758980a4d6ac9e42b2c3ee8a62939f9bbe48fb43064926	closed	Irene Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-10-30 02:18:25+00	2	2026-10-30 04:31:22+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-10-30 04:31:22+00	2026-10-30 04:51:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18c25-2130-7231-be7e-765452734e01	83dd2e41-34e4-433b-9950-b858407a2df0	\\xa95adc385d36c9e8b72fe7bd2fd1eabadfd4b7bcc6b13fd000ebcaafcffad7e1	closed	Kate Garcia	\N	\N	\N	en	2026-10-30 09:30:06+00	2	2026-10-30 09:33:28+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-10-30 09:33:28+00	2026-10-30 09:53:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18e17-2560-753a-82a4-162b6c9d7d81	47b10bd3-d265-4006-9577-6916b8e491e5	\\x49fc19cfa22c643657bd4696e2f8c05a01b4633738c0348419a063c0687b99f1	closed	Elena Okafor	\N	\N	https://www.brighthomes.example/	en	2026-10-30 18:34:04+00	2	2026-10-30 19:04:03+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-10-30 19:04:03+00	2026-10-30 19:24:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18df1-d698-7409-a23d-344e580c6716	27450c71-c96d-4ec6-a3b3-8706e06ddbc9	\\x469cc80de83b2fd30679bd2b2ae040da93e2cdc7da1e43cc3cee30de2997e1e4	closed	Frank Chen	\N	\N	\N	en	2026-10-30 17:53:19+00	2	2026-10-30 17:56:15+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-10-30 17:56:15+00	2026-10-30 18:16:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18ee4-9ef0-7e1d-8942-a0080e347259	a9f62eca-8a6c-4126-9205-8723e9b61a81	\\x726f0262ec7475234e51ae0d7dd3014df60109819055436e1337a643bf9b5211	closed	Gwen Davis	\N	\N	\N	en	2026-10-30 22:18:30+00	2	2026-10-30 23:10:13+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-10-30 23:10:13+00	2026-10-30 23:30:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18dbb-5d48-71cf-b1f1-1a699d47754b	00c0c747-d96f-4618-b179-91e29b8a89c7	\\x7fe406d80c94c0dba0e3f7d48b42a108f87f71b5fd41c1a4234f9efed585ffdf	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/	en	2026-10-30 16:53:49+00	2	2026-10-30 17:09:47+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-10-30 17:09:47+00	2026-10-30 17:29:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a190c8-6698-70d1-86a2-348bf80d20b7	f1129389-2e25-43ff-b13e-ad7e8ed9f220	\\x2dc445d80bcd7939c86e937520c33cc230a585885c9ea398bdadb29f8a37763a	closed	Hiro Adams	\N	\N	\N	en	2026-10-31 07:06:55+00	2	2026-10-31 07:20:06+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-10-31 07:20:06+00	2026-10-31 07:40:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19854-06b0-7e9d-9456-0412ece490a5	ce8c2b67-c3a9-4c64-ba31-5d4e82aab012	\\x8ee9e5b0882671206480035282239ce0656ce17bc88e709e7bd174096e33f992	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/	en	2026-11-01 18:16:46+00	2	2026-11-01 19:33:48+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-01 19:33:48+00	2026-11-01 19:53:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19c87-b5b0-7267-bd48-d9c51204b4a1	71971621-1bd7-40a3-abfa-7033faf5ea77	\\x901ec42cc94f54b544dbcc97a21604d783c76ee809f34dba30ae3bf14d2e7d94	closed	Frank Rossi	\N	\N	\N	en	2026-11-02 13:51:42+00	2	2026-11-02 13:57:23+00	\N	2026-11-02 13:51:42+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-02 13:57:23+00	2026-11-02 14:17:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	ea24b82b-8f2d-4b81-bb62-98244608adee	\\xd91c9217f9181d6581f578ce9cb1f91229774729d826b7701a1c3d3790af6cdb	closed	Hiro Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-03 09:10:19+00	2	2026-11-03 09:12:42+00	\N	2026-11-03 09:10:19+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-03 09:12:42+00	2026-11-03 09:32:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	679d824d-a34a-4dba-9ae2-e5e4ecb7d9be	\\xe5a489a4ec4351d891b3b5b10d7785db4907527c666c04a8fc43b0fb5698d144	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-11-03 17:35:50+00	2	2026-11-03 17:47:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-03 17:47:01+00	2026-11-03 18:07:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a255-5dd0-7ae0-9490-5120e434ee03	85534ab0-2d50-40a0-a73c-115c6ed34be4	\\xc39fe18148544d66d89e5ea5b2fa592716d55c507fa8f0edb42aefbfbfb1fb87	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-03 16:54:26+00	2	2026-11-03 17:10:29+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-03 17:10:29+00	2026-11-03 17:30:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a00d-7170-7c3e-bc74-35c083330f12	5f8e48f4-e60d-416d-a8b1-1f4a7450fd51	\\xf8725565f244e57c8c4525b71ef7e30930c1e3a594faaa84f58f727bc9d1e02b	closed	Gwen Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-03 06:16:38+00	2	2026-11-03 07:21:25+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-03 07:21:25+00	2026-11-03 07:41:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	512688c3-834f-4f73-91cb-889341d232ed	\\x95911ca08a38433774aec7e4af9b1eab16da9bb9c11279f5292eed0b6b15009c	closed	Kate Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-04 17:55:03+00	2	2026-11-04 18:01:07+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-04 18:01:07+00	2026-11-04 18:21:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a266b0-22c8-7628-97ca-7d8092145d11	302bdb8f-2813-43b7-bf53-8815b1a75ec4	\\x6d3e0031b17648fde7eb8c38d0cfac87238a90d9f56182ac1a2addb3f8e2ddf4	closed	Frank Rossi	\N	\N	\N	en	2026-12-11 19:59:09+00	2	2026-12-11 20:24:28+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-11 20:24:28+00	2026-12-11 20:44:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a471-b5f0-7438-829e-78456a84b5dd	773155c9-ca13-4a32-8b00-e48cb8777a2c	\\x2aa4f2222ba87974aef6cd1afa0c0439988fdc2334b822dafacccaf1fc4410f1	closed	Gwen Miller	\N	\N	\N	en	2026-11-04 02:44:38+00	2	2026-11-04 03:45:48+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-04 03:45:48+00	2026-11-04 04:05:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a71b-7d18-7635-997f-f229d6f42380	659556d9-4b8f-4430-9205-6d24e0fa8d94	\\x5d60e8531fbb081951f2ae87b930c70665acf7dd6d0ff88214f5efae5ca39186	closed	Elena Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-04 15:09:19+00	1	2026-11-04 15:09:19+00	2026-11-04 15:09:19+00	\N	\N	\N	\N	2026-11-04 15:29:19+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a63d-d6e8-7b33-a013-438aa4a44be7	7775759c-88e0-4df6-8446-5cab2dfc02f3	\\x9c56262b2cd438723ce360795e253650af648db7ad8bbfdebf850a98581f03f5	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-04 11:07:13+00	2	2026-11-04 11:08:03+00	\N	2026-11-04 11:07:13+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-04 11:08:03+00	2026-11-04 11:28:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	fafefe73-3660-4306-bf2b-7ec221909a58	\\x570377e20407c281f61fbbe85afab710022a4840e737df6cc7a358f96469846f	closed	Irene Walker	\N	\N	\N	en	2026-11-04 22:18:43+00	2	2026-11-04 22:19:47+00	\N	2026-11-04 22:18:43+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-04 22:19:47+00	2026-11-04 22:39:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a62f-fff0-79f4-b452-392b5a388177	6bd32461-373a-46c8-9835-9f54c6cc99a3	\\x5c7f66a9f6363e919fa649c2c996cca8eef2a6dc099f17b271a3bb800a377c58	closed	Kate Okafor	\N	\N	\N	en	2026-11-04 10:52:06+00	2	2026-11-04 10:54:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-04 10:54:10+00	2026-11-04 11:14:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a75f-6000-7625-9728-89e18d6ba2cd	6e2ce8a9-b6c3-4ff9-90de-a93a3b022c77	\\xa8ec812f01970707f279b1b6c44c3d99e2c2766904f742ef30e19f8af974ec43	closed	Elena Garcia	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-04 16:23:28+00	2	2026-11-04 16:33:22+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-04 16:33:22+00	2026-11-04 16:53:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	f421b8f1-775b-46e7-8477-f6e1af429d85	\\xa5e10f0205dd855c595d5f6d1a6bba7b72e34b8de1440651552d0e38b3b96f99	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-04 19:22:11+00	2	2026-11-04 19:32:48+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-04 19:32:48+00	2026-11-04 19:52:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ab0f-5458-7f77-9b19-1c628f139e3d	a5480f15-ebeb-4739-b195-0f37acf8f4f4	\\x37a70b007dbd5e81fe583bd6010908fe4d10f566ae1f5fcc67cc3e0c1891cb6f	closed	Ben Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-05 09:34:31+00	2	2026-11-05 09:40:41+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 09:40:41+00	2026-11-05 10:00:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aa78-2d08-79ad-9b4f-081a321edaef	181182b6-9ebd-4392-b12e-24ec2ce55213	\\x032ee323ad2eb09eac06ab51da4fc343bcaff10b9023c38f86cad3a9f09804ad	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/	en	2026-11-05 06:49:25+00	2	2026-11-05 07:04:41+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-05 07:04:41+00	2026-11-05 07:24:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ab40-d820-7580-b495-4860af2a8043	e64c9992-c1e4-4d00-839c-72929fb82b24	\\x23a76e64e02be6d01e32c291a810526481ee97a59388454028c654b5ea3135b1	closed	Frank Okafor	\N	\N	https://www.brighthomes.example/	en	2026-11-05 10:28:36+00	2	2026-11-05 10:34:27+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 10:34:27+00	2026-11-05 10:54:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	4819393b-a9f6-408e-b76a-5aeb39a932fa	\\xf64db72e612e56256de4c9ebe3dd1274310484b65b4b89dccd27c104a9d28dad	closed	Irene Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-05 10:42:47+00	2	2026-11-05 10:58:38+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 10:58:38+00	2026-11-05 11:18:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1abfc-19a0-797f-839c-ffe6e45896e6	8e54e6c8-38b6-41f8-a63f-3d2cf242fa9b	\\xd88cd93065a94a2b2d8236b2586f93942a47120c6eab0d852aa8bb5c0a186ec2	closed	Jamal Davis	\N	\N	\N	en	2026-11-05 13:53:08+00	2	2026-11-05 13:58:48+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 13:58:48+00	2026-11-05 14:18:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	581714ac-61e7-4f59-bff4-cb7f89777643	\\x4aa045858ecfc82fbadb8e2dbc63b4d9c05a619b0681ece9dd641ad2a169483b	closed	Diego Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-05 13:39:46+00	2	2026-11-05 13:42:18+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 13:42:18+00	2026-11-05 14:02:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aa74-ed00-7452-8c56-ad42a8738566	16b2f578-9928-4cb4-bfa4-18a9ff765962	\\x81df456e094fa4defcf6512659de674e57bbdc8e13e84654c00bd1241ecd6692	closed	Diego Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-05 06:45:52+00	2	2026-11-05 07:51:23+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-05 07:51:23+00	2026-11-05 08:11:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	ab57ffef-6df0-4743-941f-08d7359c8990	\\x5c736bb6f80fcd4333f4e8af2c8e51d7c5c05b51a38e0451e93fbaea8367b2bc	closed	Aisha Okafor	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-05 16:43:20+00	2	2026-11-05 16:45:22+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 16:45:22+00	2026-11-05 17:05:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ac1a-7af8-7c77-a42d-b21fb562085f	b0196f89-1e39-46a0-b867-53f75ad0d626	\\xb7c3275c93664f19122e20bfd5d03a6f69da320f7c7addbaf9aa714563aa75ff	closed	Jamal Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-05 14:26:19+00	2	2026-11-05 14:27:09+00	\N	2026-11-05 14:26:19+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-05 14:27:09+00	2026-11-05 14:47:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1adca-ee00-7338-843f-7de84df11f24	b68a3e3d-24d5-4163-a431-75868640c09d	\\xcc0e2892af77e2bfc9c1fda5f3c0ecc02f90c7ce09fa8ef2f14a95c12a458666	closed	Frank Adams	\N	\N	\N	en	2026-11-05 22:18:40+00	2	2026-11-05 23:55:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-05 23:55:15+00	2026-11-06 00:15:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1af87-7e98-7957-902f-8f39e3793c3c	420811a0-30df-4dcd-83a5-d70e24c79983	\\x3bab736044309da414c6b02137f8f09b8051878dcfcf36e0858978b34eb46fb0	closed	Elena Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-06 06:24:15+00	2	2026-11-06 06:39:04+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-06 06:39:04+00	2026-11-06 06:59:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1afc6-6428-73b0-99d1-f97db2bbcee2	17c95c4e-672b-42c7-8cb1-aae65d2bbbee	\\xace369f3142cfc35ba389f4b99e7ece3eb678ab861b0b1f36d42a56e278358b6	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-06 07:32:57+00	2	2026-11-06 07:50:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-06 07:50:42+00	2026-11-06 08:10:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b25c-8410-727b-b0c7-1084c39e5361	75d7013f-4dba-4973-a7b7-589eb52d3946	\\xe1262d85f3a4b8d280aed2ae805fced8c58604f772414c0917c491cd8b42fc49	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-06 19:36:10+00	2	2026-11-06 19:52:58+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-06 19:52:58+00	2026-11-06 20:12:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b12f-6df0-7f50-af5c-ced3322408bc	c76060df-dda4-472a-86c4-cef9eab00340	\\x7a506d8317ef0e08cf5b174bb770eb78b6282c040f13ce8e28e017df5e887c7d	closed	Jamal Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-06 14:07:18+00	2	2026-11-06 14:09:02+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-06 14:09:02+00	2026-11-06 14:29:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	6abf4945-df07-4539-aad1-a1607ee0a498	\\x93c6ad5e9f158685807ad2e14de8652232f8d9ed4ee22073718bd7255a897999	closed	Aisha Okafor	\N	\N	\N	en	2026-11-06 08:28:32+00	2	2026-11-06 08:39:40+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-06 08:39:40+00	2026-11-06 08:59:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1af9d-8738-7137-ba53-8c9563e46acf	729056ca-6e62-418d-bb14-9d69d1b68265	\\xef890761630a7fa6f6963425183665a8ad209e402142dedeb7a60fdd59c64152	closed	Elena Adams	\N	\N	\N	en	2026-11-06 06:48:19+00	2	2026-11-06 08:02:43+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-06 08:02:43+00	2026-11-06 08:22:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b597-9a70-7532-80a9-49cc5ab3d28d	659f322f-5019-4755-8c75-6cde09b457ab	\\xb62224693e503aa8ffd271e0f84fd6c5bc312ccc8ee03635c1b3197d09081a8a	closed	Elena Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-07 10:39:34+00	2	2026-11-07 10:48:25+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-07 10:48:25+00	2026-11-07 11:08:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b836-22b0-792a-9593-aa0b111da5fd	7deef37c-cba4-4cc7-8443-961801bfc861	\\xe7d387c400d1cc2eefebbdf08b92fe3a900564d91fe25e7bc6f3c1e3513b4305	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/	en	2026-11-07 22:51:58+00	2	2026-11-08 00:48:06+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-08 00:48:06+00	2026-11-08 01:08:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	1535d933-3b91-4044-892a-2ab3650b750e	\\x47def5f3fafd0a9b7179ed63bde1b55ef0a70ea53905688d5ab6328b6fad4bca	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-08 16:34:30+00	2	2026-11-08 16:39:38+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-08 16:39:38+00	2026-11-08 16:59:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	3df595ac-5db9-42fc-8bc4-509a119182ae	\\xbcc250ae185f6bc753e146a93be3b1defed049d9c9ae7e747b83d285bc98f31f	closed	Chloe Adams	\N	\N	\N	en	2026-11-08 13:28:36+00	2	2026-11-08 13:40:50+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-08 13:40:50+00	2026-11-08 14:00:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	e2ee43d9-5756-4cb0-9859-1acb7f48cc2d	\\x683d1024cb7e4f8f5185f9823683237742c9c90d089a5ab165ada89ad37758b6	closed	Ben Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-09 07:34:26+00	2	2026-11-09 07:36:02+00	\N	2026-11-09 07:34:26+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-09 07:36:02+00	2026-11-09 07:56:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c052-7d90-7786-9035-aabade4c572a	24db4da4-c2d6-4313-a452-52d8455b9731	\\xded5b2a1d7138977b12107c40da8496386f8765b5019a03c534dc25ae9256e1b	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-09 12:39:54+00	2	2026-11-09 12:42:27+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-09 12:42:27+00	2026-11-09 13:02:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c162-8a18-7879-8400-6842bd03e950	14e17800-08d2-4a5d-9fda-8765d47edbdf	\\x50e9600e0aade332e1fc2d1601b27ecb0a1fae67f182e4d3df912d47ede33c01	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/	en	2026-11-09 17:37:03+00	2	2026-11-09 17:41:06+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-09 17:41:06+00	2026-11-09 18:01:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c1dd-8290-7359-864e-ff8e4aa396f9	08a17bc1-caae-499a-bb90-4bbfc656d896	\\x9337f3b95726e50df02dd738a8773d347d9322a0b173d6a96154bbb0d4d7f89d	closed	Diego Walker	\N	\N	\N	en	2026-11-09 19:51:22+00	2	2026-11-09 21:13:09+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-09 21:13:09+00	2026-11-09 21:33:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	0baea6a3-3917-409f-aeaf-21a5e64521d8	\\xc1b3f744b37a95e0714850c2deabebb60e3ab63afd5d677f8812c5966dd46299	closed	Kate Miller	\N	\N	\N	en	2026-11-10 14:15:16+00	2	2026-11-10 14:15:49+00	\N	2026-11-10 14:15:16+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-10 14:15:49+00	2026-11-10 14:35:49+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	d7a15ac3-64b9-48d7-8017-41429cd4556a	\\x6262b4d2951ee2cb926475b141b63fbd58731484fa8e827bacc507a4907b48a2	closed	Hiro Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-10 09:45:06+00	2	2026-11-10 09:56:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-10 09:56:35+00	2026-11-10 10:16:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c78e-a200-7186-bb82-38f56e5f09c2	d29ba0d4-fac5-4761-931d-2e2a1928918e	\\xfb851a00d0d060f35944e9370d16a4521f245d2c880fc31440dcc76082047d1e	closed	Elena Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-10 22:22:56+00	2	2026-11-10 22:57:35+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-10 22:57:35+00	2026-11-10 23:17:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c586-75f0-7d73-9b0e-611dd74bda8d	780f15f8-4dc5-456d-8ddb-5d5783c94739	\\xb121c3e14c5923d4b3e9d9bfb4c0277c344b50773d41683a53688c7cde704a97	closed	Diego Adams	\N	\N	\N	en	2026-11-10 12:54:46+00	2	2026-11-10 12:57:45+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-10 12:57:45+00	2026-11-10 13:17:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c5ed-32b8-707c-b74b-3813224880a2	9442bb0b-9a7b-4c47-a15c-c00c570e9189	\\x5698d778b6a75907de63b98df9a32fe703a949ec22915e0cdeac4938590f31ea	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/	en	2026-11-10 14:46:59+00	2	2026-11-10 14:53:57+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-10 14:53:57+00	2026-11-10 15:13:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	d459b456-9b1c-4d13-8570-b1ee645f92e5	\\xd0e16cc6c094bbd472b1430d0918a058c77809acd76c905577d63c74d42dd52b	closed	Hiro Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-10 10:23:13+00	2	2026-11-10 10:23:47+00	\N	2026-11-10 10:23:13+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-10 10:23:47+00	2026-11-10 10:43:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1caba-2fd0-7341-bc0b-894b7ab8667f	d5c1ccfa-443a-4ca8-be51-9047cfa82539	\\x19c83bfe37b3f31896bc008a126863926ae3cc4d656bf4a667ccb4570b0d409b	closed	Frank Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-11 13:09:22+00	2	2026-11-11 13:16:19+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-11 13:16:19+00	2026-11-11 13:36:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ccc2-7738-74c7-a648-7a1c51df19ea	e603ea0d-cdff-4bab-923f-1c41688d5cc7	\\x41f458386c75144ebba95a54bb3e06c1cf1e0ea03bb3d7f479c69efc6f0204a9	closed	Diego Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-11-11 22:37:39+00	2	2026-11-11 22:54:16+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-11 22:54:16+00	2026-11-11 23:14:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cb74-a248-7e9d-afac-d059bc05b1a6	27781925-c143-439b-b410-00dbce5dfe8d	\\x06a9a99ed199ab636114a8864ca01e3e1436cdb8f0a0f09e142b7b7c0390b00c	closed	Chloe Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-11 16:33:01+00	2	2026-11-11 16:35:38+00	\N	2026-11-11 16:33:01+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-11 16:35:38+00	2026-11-11 16:55:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c99b-f660-7df9-8b4a-38a61638c059	aec2ec84-1112-4523-a82f-db0de2cf3eaa	\\xb6094f444aa43b7ad2fa0540edc8f37fffdfdf6fc43a43fa3bd082c937ea82bc	closed	Luis Ito	\N	\N	https://www.brighthomes.example/contact	en	2026-11-11 07:56:44+00	2	2026-11-11 08:00:03+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-11 08:00:03+00	2026-11-11 08:20:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	dfa4f501-b774-44b3-82ad-189ba8c4f760	\\x7983307cbbed3347a1391033a4ee9916402198572aa03a74017950036ec53df2	closed	Hiro Okafor	\N	\N	\N	en	2026-11-11 11:23:57+00	2	2026-11-11 11:42:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-11 11:42:15+00	2026-11-11 12:02:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cbdf-3f40-772c-a608-a737f6e4b458	f6871e73-8c6b-4b54-a627-49a4d209cc7e	\\x8bb2aa23970cace717cf9d565cad2168c301b7dc02209c2b490e0ca16db7c140	closed	Jamal Chen	\N	\N	https://www.brighthomes.example/	en	2026-11-11 18:29:28+00	1	2026-11-11 18:29:28+00	2026-11-11 18:29:28+00	\N	\N	\N	\N	2026-11-11 18:49:28+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ceab-5790-7faf-9e41-4e09d26bb286	ad72c2f3-6a2f-4429-9b42-da0fed30b0be	\\x18756737e145b7a6cace23fff8d2891af549ba1e4ec5847c945d1fa2b2a7941d	closed	Luis Nguyen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-12 07:31:38+00	2	2026-11-12 07:34:11+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-12 07:34:11+00	2026-11-12 07:54:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	eeb3efc3-ce33-41d4-b9d9-505069e7b8cf	\\xa3a649731cb9ec3a8462929c428dc315caf7c08f258cf533941d5a1125e3f817	closed	Irene Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-12 17:08:35+00	2	2026-11-12 17:10:48+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-12 17:10:48+00	2026-11-12 17:30:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	f715f514-a268-4075-9249-bb66d2be5699	\\xb5a38569918b2bafe4892967c1c911c7875251637f3229d33f991e68012f98e1	closed	Chloe Chen	\N	\N	\N	en	2026-11-12 08:11:46+00	2	2026-11-12 08:20:08+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-12 08:20:08+00	2026-11-12 08:40:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ced3-1370-7b33-b7d6-a80756a97a58	771e4da7-0e6e-4b11-95dd-f0c86992e520	\\x98533c84fe794e5cd29eee05b9ae9a2fe88cb7a6f13478b66b263da910cdd6b4	closed	Frank Garcia	\N	\N	\N	en	2026-11-12 08:15:02+00	2	2026-11-12 08:18:27+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-12 08:18:27+00	2026-11-12 08:38:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cee7-33c8-7360-a871-13d8781e52d4	0438e745-6d17-47cc-ba74-80d8a02b88f8	\\x0411c98d478b71d4c0631d21cd268a1710f62241bfceda440585d49bd1659ace	closed	Aisha Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-11-12 08:37:01+00	2	2026-11-12 08:45:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-12 08:45:01+00	2026-11-12 09:05:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cf17-4478-7ab5-b36c-860b48fc7413	f6259726-c287-4f48-99cb-1a5e71972c1f	\\xa6da78408f731965fb4c5f6d2f7a37aeea1d624aea1602a93de9804a79ed3407	closed	Hiro Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-12 09:29:31+00	2	2026-11-12 09:33:27+00	\N	2026-11-12 09:29:31+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-12 09:33:27+00	2026-11-12 09:53:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	7787b53d-8019-4285-8b28-aba8d64b3ae8	\\x097f44f641545fdd3c583f737b747d06933e49a4a354fdf00af28c25902a0434	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-12 10:29:54+00	2	2026-11-12 10:35:30+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-12 10:35:30+00	2026-11-12 10:55:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	6a69b7d0-f419-4d9d-9ad6-4bab136292dc	\\x1309c152559b591de91b95907ba8d457ce5294d59e731492cf809d676538a365	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-11-13 10:14:05+00	2	2026-11-13 10:31:29+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-13 10:31:29+00	2026-11-13 10:51:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d481-2988-72fd-a9c8-8cf9e71510a8	ed188f26-4103-4def-9b81-c2afb4c19b65	\\xe8b54861254820283bed717ce8623a5e9a5e475ca103a5deb2fb6d8ffa760f9f	closed	Irene Okafor	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-13 10:43:17+00	2	2026-11-13 10:58:29+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-13 10:58:29+00	2026-11-13 11:18:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	62c3c343-04c5-4e81-ac00-78b08f6206c1	\\x0da39d7b22a80a2398a72fa30effc2b710db5ac8a38397216de0e80101bffd8f	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-11-13 11:53:21+00	2	2026-11-13 11:55:52+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-13 11:55:52+00	2026-11-13 12:15:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	6dc4100c-b816-4544-adbc-1c900ee1f6ff	\\xe5b552f7a53d9c73ff5f7693d207cfd4869e1aaf8b574c52799c00859274a7b0	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/contact	en	2026-11-13 12:53:10+00	2	2026-11-13 12:56:25+00	\N	2026-11-13 12:53:10+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-13 12:56:25+00	2026-11-13 13:16:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	d2449d11-3dfc-411e-a367-c9a489499bae	\\xc53bc82b226adab0d27876908e3828856479ab4ce10755e5cb2624e0c7c394ac	closed	Elena Chen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-13 18:35:48+00	2	2026-11-13 18:56:11+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-13 18:56:11+00	2026-11-13 19:16:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	fa07482a-eb6e-4e5c-ab69-93354e6ccf95	\\x83caac723eba1b20cfc2e0199d782bd8649c31ea4ea6352fa016d0e29fcb2045	closed	Hiro Nguyen	\N	\N	\N	en	2026-11-13 08:33:16+00	2	2026-11-13 08:35:46+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-13 08:35:46+00	2026-11-13 08:55:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d548-78f8-7644-9321-2b671c941db1	97bca29b-8d7f-4e91-a337-36518916cc47	\\x47cd6aba30b9fee375ba064f644aba76b7b59d22e6e6c1d0b244b599e87acca3	closed	Ben Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-13 14:20:59+00	2	2026-11-13 14:25:20+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-13 14:25:20+00	2026-11-13 14:45:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d5e2-b170-7439-92ee-51d2c49cd030	e3e53be5-e070-45d6-8c5e-9980c307f3c6	\\x589ad2b1681da74515db80a95850eaf73487e2cf2d48a1a6b556f04ae67ea0e1	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-13 17:09:26+00	2	2026-11-13 17:15:24+00	\N	2026-11-13 17:09:26+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-13 17:15:24+00	2026-11-13 17:35:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d8d3-a740-756c-84fd-843fd272a688	e9a2cee4-04bc-4ca3-b86c-c776c8293e59	\\x1faa65076ed434dbbfa911428429a2d20a2eaef273b2b7ae3fab2f44fd1e3a52	closed	Jamal Rossi	\N	\N	\N	en	2026-11-14 06:51:52+00	2	2026-11-14 08:19:45+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-14 08:19:45+00	2026-11-14 08:39:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	50f18903-1f6f-417a-9cec-0aa7799151be	\\xf8a72f8173fb764c5a921249937932a0f5507f2ca7f801213351c6e18bb9f3d8	closed	Ben Okafor	\N	\N	https://www.brighthomes.example/	en	2026-11-14 02:05:56+00	2	2026-11-14 02:21:16+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-14 02:21:16+00	2026-11-14 02:41:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1db01-1660-7cf4-bce2-aea1e073805a	0bfa3977-75d7-4760-95d4-8bc662fd6ab5	\\x28f53cb81fcd0c6ceee982af7c79be658bb9fdc07a17bb81d92e1cda753c2f2a	closed	Luis Walker	\N	\N	\N	en	2026-11-14 17:00:44+00	1	2026-11-14 17:00:44+00	2026-11-14 17:00:44+00	\N	\N	\N	\N	2026-11-14 17:20:44+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1de4e-5d00-785f-a649-c6263d584a66	286748b0-c565-4b31-83f6-2be7d23e71ec	\\x89e269b5a1ff187d9459b6f0b889d88a96fa056694cf5d3854a50c119afdf547	closed	Hiro Adams	\N	\N	\N	en	2026-11-15 08:24:00+00	2	2026-11-15 08:25:54+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-15 08:25:54+00	2026-11-15 08:45:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ca43-d194-711e-823c-e48d34ef8af7	01a2ca44-bbf2-7131-bc5f-a92a1203ad99	\\x628255d2985544ac3923e2c5e846c6c1662e362027f765182180f19f730ce611	waiting	\N	\N	\N	https://www.brighthomes.example/prices	en	2026-12-31 04:02:51.924573+00	1	2026-12-31 04:02:51.924573+00	2026-12-31 04:02:51.924573+00	\N	\N	\N	\N	\N	2026-12-31 04:07:00+00	0	0	0	\N	\N	0	\N	0	f	\N	\N	2026-12-31 04:12:51.924573+00	\N
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	dc5d57e6-885f-4c45-81a7-3d8c7d446504	\\x9d597dc0b832646720800581b3df36c3099fbc603af9ce933441febc7a5bc2f5	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-15 18:31:32+00	2	2026-11-15 19:21:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-15 19:21:42+00	2026-11-15 19:41:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1deda-2628-781d-a8d3-0c503379e14f	c29099b1-4b93-4836-beb8-c043f085bba4	\\x836b381aac034eccfd606539b8dea81c053edac9c3ef3c6fa25e881f9fc10d20	closed	Irene Garcia	\N	\N	\N	en	2026-11-15 10:56:41+00	2	2026-11-15 10:59:14+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-15 10:59:14+00	2026-11-15 11:19:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ddcc-bd68-7705-b5ba-9056d6fae777	4a230475-980d-4f3a-9d3e-ae2e97139132	\\x3351adfbef9cd96186ca8bae89abbd9078060fa25199ddf89d10fe879c84805d	closed	Luis Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-15 06:02:25+00	2	2026-11-15 07:38:10+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-15 07:38:10+00	2026-11-15 07:58:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e66d-b580-7988-b1e5-86ec0b1af00a	f629f69b-d8d0-4737-8701-2a59cdff65cb	\\xf972c396d4b29bad15e3d52cdfaba2ef5544a6d6573605b74f4d6faf9648587b	closed	Irene Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-16 22:15:12+00	2	2026-11-16 22:26:30+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-16 22:26:30+00	2026-11-16 22:46:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e334-1238-70ee-9bc7-7498b1e30f1d	269751bc-9745-4a36-b3ca-7658cba85b98	\\x881818bdf2ce98c26ed5c34eb0f2354aea1d0d202c78a4aad1f3b737a61efee1	closed	Gwen Davis	\N	\N	\N	en	2026-11-16 07:13:23+00	2	2026-11-16 07:20:18+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-16 07:20:18+00	2026-11-16 07:40:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e4c5-dd98-7d6e-ae8f-3a2afeb0c75c	eb65e25f-aa7c-4f6b-b3a4-4dbfe73077ed	\\x2a75e68ae9819d2d699b1fe73d9cbf829be79c27f3e42329634886f090f9069b	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-16 14:32:15+00	2	2026-11-16 14:32:54+00	\N	2026-11-16 14:32:15+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-16 14:32:54+00	2026-11-16 14:52:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	2fbe8757-f6d7-4630-b043-dd83f8796d6b	\\xc1b50e18a98035a58587dddbe40dd5a9c99ee7ff0faa865c2d2cc24b8cd5bc02	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-16 14:24:56+00	2	2026-11-16 14:26:41+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-16 14:26:41+00	2026-11-16 14:46:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eadf-a9e8-7d77-b211-47f675aa0504	e9633270-e6d9-4222-a74a-77222ed4e2bc	\\xe3075bc318de9331fa0f6a7af6afae1ae863c403f0150d1de2ab1e43f0d280e1	closed	Elena Davis	\N	\N	https://www.brighthomes.example/	en	2026-11-17 18:58:09+00	2	2026-11-17 19:49:56+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 19:49:56+00	2026-11-17 20:09:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e8ac-1878-7ce5-95b1-64e2dc0ea48d	17b43373-ebec-4fab-9494-b0b3e3c93095	\\xdfd45dbd232868d97c478cb28b90aba9b11d70e99aef8ed4a17d92467b27c79b	closed	Elena Nguyen	\N	\N	\N	en	2026-11-17 08:42:35+00	2	2026-11-17 08:44:52+00	\N	2026-11-17 08:42:35+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-17 08:44:52+00	2026-11-17 09:04:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eaa1-1278-74f5-9906-dfa349ee7b5d	dc371631-a076-4ccf-9d48-c65f2b42a20d	\\x03e28b86deaa9f6f5dc1057f64cfabe051ce98358cfa6ed20aca86c56fa3bd59	closed	Irene Davis	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-17 17:49:47+00	2	2026-11-17 17:52:55+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-17 17:52:55+00	2026-11-17 18:12:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ea90-8818-70e3-89d0-38d1d3d47a76	fb5622b2-099d-4d08-8573-b9faba5dbbae	\\x5a1c67143e3573656bef39081ceaba03a597fdb907b4131255e4c73d9d61554b	closed	Chloe Rossi	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-17 17:31:43+00	2	2026-11-17 17:37:18+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 17:37:18+00	2026-11-17 17:57:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e9b0-9410-7fd6-bca1-0588c9016b29	5b3d8a83-367e-4658-9c68-6e15ebeda2d6	\\xd1b0712c1161245b61ccaba056408779214fd0d354e4e18d6fa517dfdd25fb6b	closed	Chloe Davis	\N	\N	https://www.brighthomes.example/contact	en	2026-11-17 13:27:06+00	2	2026-11-17 13:30:06+00	\N	2026-11-17 13:27:06+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 13:30:06+00	2026-11-17 13:50:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ead2-1558-7880-818f-c4d6b466e389	ace40cc0-472d-4006-9f37-1dd526aac5b0	\\xe93821778d0fbe955c6e50ef71280f801e857ec13a815f93cc690a54853387d4	closed	Jamal Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-17 18:43:19+00	2	2026-11-17 18:53:13+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 18:53:13+00	2026-11-17 19:13:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ea21-66e0-7c1e-887b-ed0e46886ca5	c6cd2b86-883d-40a4-94aa-4b74d033cade	\\x92bafeec3a2b4a2a34644a699263e097d17042df23c18a7e048103670a4832df	closed	Ben Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-11-17 15:30:20+00	2	2026-11-17 15:35:38+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 15:35:38+00	2026-11-17 15:55:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eba5-5760-71d0-89ac-4232129a92c5	f60dee4f-63a1-4aec-a3c1-4e86b7162e1c	\\xc9db7319abe57e2e5065e28f19eeef6b59cc961c25878f12392d7f456fcdd0b2	closed	Frank Walker	\N	\N	\N	en	2026-11-17 22:34:04+00	2	2026-11-17 23:02:26+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-17 23:02:26+00	2026-11-17 23:22:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ec93-a730-7063-b57f-0ca6325dd790	59727934-fd52-4206-9821-d748de144f6a	\\x174821600cbab2737efac36d268cdbcc1caeb76c78675b529f3200c38d5350c8	closed	Hiro Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-18 02:54:22+00	2	2026-11-18 02:56:23+00	\N	2026-11-18 02:54:22+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-18 02:56:23+00	2026-11-18 03:16:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eed6-4430-7334-a8c8-7f8a4d36348a	bd38d79a-f6de-453c-932a-abb5756f91fa	\\x5220c3394404f261b38c1b92bf10dfdb299cc83928f96fbb1ba3567142091e0a	closed	Luis Garcia	\N	\N	\N	en	2026-11-18 13:26:22+00	2	2026-11-18 13:39:44+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 13:39:44+00	2026-11-18 13:59:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ed7f-8600-7d7a-9e3c-89ccfe8d9859	8c842b93-d672-490e-a053-61b2222855f4	\\xfef4cd6d6d82ba7a1de736b93a7d6d4fc44e6ff8188196a6dafd5245af193a23	closed	Jamal Miller	\N	\N	\N	en	2026-11-18 07:12:00+00	2	2026-11-18 07:23:09+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 07:23:09+00	2026-11-18 07:43:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ed91-44f8-70ff-b185-41a33b1e896e	25071c40-e558-4a8c-a7f2-de29f92a4c7f	\\x8ff0111a0202aa0ede1062662f8e9ba2eb2566dfebc37138ce75f2c06bd25ed1	closed	Kate Nguyen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-18 07:31:23+00	2	2026-11-18 07:46:18+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-18 07:46:18+00	2026-11-18 08:06:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ed89-3678-7c42-af4a-eb8b2ba42a6b	2d92fcee-ae70-4da1-90dd-8984f822a35b	\\x7eb3d224eba9df9fea2809ad70ff86be48506ed830597d6eb623314b22853619	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-18 07:22:35+00	2	2026-11-18 07:30:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 07:30:35+00	2026-11-18 07:50:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ee6d-58d0-7a8a-930d-7dde057b74d7	d83d5ec9-bd46-478a-9c0e-ebe2417f5567	\\x140bf7ce2c39073a9ddf8b57b5a405c8d64738b2dcb9d2bd8c631d4f5561c6e0	closed	Irene Garcia	\N	\N	\N	en	2026-11-18 11:31:46+00	2	2026-11-18 11:43:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 11:43:35+00	2026-11-18 12:03:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ede0-d810-7e54-981d-1ff7fa733864	30bd5dc4-729a-4c21-a2c9-067db96031eb	\\xa31030ff8756d3ee361fa314f7c12f6bd73fca85a4d6ff4626be63e6ae11d8b6	closed	Kate Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-18 08:58:18+00	2	2026-11-18 09:00:40+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 09:00:40+00	2026-11-18 09:20:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1edb1-3c90-7e45-8fdb-d5c641df4cd4	07ab53a8-f650-42e7-ab16-f439c06dc210	\\x5eef05f3a8ab22a3af5a88270a24aa63b2f304cf388ea6445af7ecb11e8279c5	closed	Ben Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-11-18 08:06:18+00	2	2026-11-18 08:13:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-18 08:13:35+00	2026-11-18 08:33:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f2b5-8200-785c-bcec-2350991a87a3	ac94abae-2fe5-467b-a986-2b8a6fcad3e0	\\x6cdf2c113ec5cd38ee6704bccd9c0d83909f34d8d8fbc002253f33d04fbdb581	closed	Irene Walker	\N	\N	\N	en	2026-11-19 07:29:04+00	2	2026-11-19 07:30:41+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-19 07:30:41+00	2026-11-19 07:50:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f4db-30c0-7ca1-807e-9be666880f1d	d67347a5-134a-474b-90ee-7c106a720759	\\x364ba1745aebeeeaa80a1f65f17157de54ead8bee4d50dd71da66cf672d9c836	closed	Chloe Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-11-19 17:29:28+00	2	2026-11-19 17:34:33+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-19 17:34:33+00	2026-11-19 17:54:33+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f34d-0710-7daf-a11f-73325038311e	73c94ad0-f995-4a75-b9c6-e1494aca8395	\\x5c3a31b41e6e615ec9b77bad8d3a0280560f91ba2debe9b7d2074f4b1e826c0f	closed	Frank Davis	\N	\N	\N	en	2026-11-19 10:14:34+00	2	2026-11-19 10:15:57+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-19 10:15:57+00	2026-11-19 10:35:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f397-71d8-7a78-b41b-dce8832871ca	d95b5471-4970-4c39-8da8-b03e4bddbbe0	\\xde5f438a7a1d271c61bf1c00f4fb03e97d675c46b8236bd66a728d4636f5165c	closed	Aisha Davis	\N	\N	\N	en	2026-11-19 11:35:51+00	1	2026-11-19 11:35:51+00	2026-11-19 11:35:51+00	\N	\N	\N	\N	2026-11-19 11:55:51+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f2e5-f070-7b2e-98e9-ca2b47a4dd3d	bec69d40-87de-4fd5-ada7-6510d4ef0626	\\x919b2ef95153c29508741bd13ce9c01f46e2f9bf758bad95ef7e623fe7a40adf	closed	Hiro Nguyen	\N	\N	\N	en	2026-11-19 08:21:58+00	2	2026-11-19 08:27:12+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-19 08:27:12+00	2026-11-19 08:47:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1fb29-43e0-7a22-928a-f299abc2c0bb	876e9aba-7377-4689-a279-9293b06444a8	\\x1ece9c5bfd96bf5d61fa5c02676b5d3f58f8849d2a4b3a937127cc8a9a034953	closed	Aisha Davis	\N	\N	\N	en	2026-11-20 22:52:28+00	2	2026-11-20 23:01:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-20 23:01:15+00	2026-11-20 23:21:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f8db-8738-7cde-b985-cae77d8bde62	1aca700a-f04b-4986-aad9-6a144639fdd5	\\x5b0c1b742b3ce98775542c83f58c081dd2dad8f2f2c560c65a6e2d349ba0e9c7	closed	Chloe Rossi	\N	\N	\N	en	2026-11-20 12:08:19+00	2	2026-11-20 12:18:46+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-20 12:18:46+00	2026-11-20 12:38:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f79b-7d88-72b2-8ee6-92041aae8d27	4a20c373-7798-45ed-81f4-4e750b975a87	\\x70be1132d58d920fffd58e058ab41ca5580b173f5206a31be5a465070e082830	closed	Diego Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-20 06:18:45+00	2	2026-11-20 07:09:01+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-20 07:09:01+00	2026-11-20 07:29:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f8db-e8e0-7c7c-ab86-e9b4126fc4ee	74011cd7-7e0e-4eb3-8a7b-49f6552e1aef	\\xa92793f9dff9edb839896e261aafa7661b2127f7665b0f577bb844059aedbc73	closed	Irene Chen	\N	\N	\N	en	2026-11-20 12:08:44+00	2	2026-11-20 12:23:14+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-20 12:23:14+00	2026-11-20 12:43:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f7a4-d040-7183-8e29-1141d66bd4f7	0bae573d-0333-4675-a81a-ddc9c957a29e	\\x946359caf3922f34dcb5394271db009257f101aa1747856b181f0a032406619e	closed	Luis Adams	\N	\N	https://www.brighthomes.example/contact	en	2026-11-20 06:28:56+00	2	2026-11-20 06:39:53+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-20 06:39:53+00	2026-11-20 06:59:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f7f3-0b98-78f2-9afd-3382f515b05d	ba1910e1-d47b-4fa8-bbd7-70af9ff30704	\\x9573f6e458137ba91dde1af3ffa0b290cbc4d77d54982bf9a17c9f1ba16a0b0b	closed	Elena Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-20 07:54:23+00	2	2026-11-20 07:59:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-20 07:59:01+00	2026-11-20 08:19:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f9b6-ef30-7b2b-9202-bd39c382cb4d	b25b4cde-04f1-43f6-9a52-b85404f3b2c2	\\x7569724374355e07dbf440eb5c57cd31ab096fcca25144672577bfbfdeb2f6ff	closed	Ben Rossi	\N	\N	\N	en	2026-11-20 16:07:58+00	2	2026-11-20 16:15:50+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-20 16:15:50+00	2026-11-20 16:35:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1fe7d-cde0-7992-a89c-ba56c50b07a6	41b57be9-6976-4931-9183-db02c0826b77	\\x95724828735c7a5fe06f22c7012d14144abe255a3360fc02c55fddbf58c483ff	closed	Kate Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-21 14:23:40+00	2	2026-11-21 14:29:08+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-21 14:29:08+00	2026-11-21 14:49:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1fe8c-d588-7798-b369-117e1ef0c71d	086236df-e7f0-4f87-aa55-ee7a13020d72	\\xbb6f9e4d88a5ea2fd04c9c97b2fb6a0e454ada155fc91eccb6257fa4b4f1e9b6	closed	Gwen Nguyen	\N	\N	\N	en	2026-11-21 14:40:05+00	2	2026-11-21 14:52:46+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-21 14:52:46+00	2026-11-21 15:12:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2043f-f4b0-75bb-a1e7-810801b32f65	b3f54c23-56a8-4fda-829f-ea6812e68a03	\\xcaf2580d1c92fbed2cc4f61582f2384bdcbf212a210da6a6816dd1f736ba383f	closed	Jamal Garcia	\N	\N	https://www.brighthomes.example/contact	en	2026-11-22 17:13:50+00	2	2026-11-22 17:21:04+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-22 17:21:04+00	2026-11-22 17:41:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2041c-ebf0-7e34-931a-af10623864b7	852e915e-92ee-42d2-93d7-34d58709317f	\\x830bbe89dfaa34ed53b8ffc805fb911c804ed1075a17b7db39e1684ce6628108	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-22 16:35:34+00	2	2026-11-22 16:37:22+00	\N	2026-11-22 16:35:34+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-22 16:37:22+00	2026-11-22 16:57:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20768-a420-7a59-a0b7-53c385a219fc	5bb278f9-1732-46cb-97dc-a29ad5c1758c	\\x96b85f4563a2fc7aea78ee732a63d64d3d87391ba0995b506e320ac47f5e1599	closed	Elena Walker	\N	\N	\N	en	2026-11-23 07:57:08+00	2	2026-11-23 08:07:49+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 08:07:49+00	2026-11-23 08:27:49+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a207b5-7fe8-7c35-bf99-455c06700845	ec6c5c74-542a-4669-b75f-ee4a0390b05e	\\x451b0fd5dd21e6fe14508228e2330738ceee10d163e851b4bc095ca72a6f7e8f	closed	Elena Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-11-23 09:21:05+00	2	2026-11-23 09:23:53+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 09:23:53+00	2026-11-23 09:43:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a207cf-bac0-7aa4-9a7f-3d9986c700ad	52489788-7c43-4ec0-bdb3-a515dee4b0b4	\\x8ef5ab099e1f6a7002c318a2edad7aa3124fa590756df66a2874148d7962c4fd	closed	Diego Davis	\N	\N	\N	en	2026-11-23 09:49:44+00	2	2026-11-23 09:59:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 09:59:15+00	2026-11-23 10:19:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a208f6-e540-797c-bc22-75ae135d2075	1556d3e7-ee54-4d62-964b-b64fd3dcd4ad	\\x3fe4dcced1ef3775966e70d6ef535c496aeae2c865b385b11786f3fb96e5e67b	closed	Jamal Garcia	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-23 15:12:08+00	2	2026-11-23 15:16:36+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 15:16:36+00	2026-11-23 15:36:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20830-8030-7375-aa12-49d1af1988dc	9006535e-5056-41d0-8b9f-5788a5db7695	\\xc7b0961040cfb4dc504abe068549c519df7ef500b3cdae5891fe004206b38902	closed	Hiro Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-23 11:35:26+00	2	2026-11-23 11:51:06+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 11:51:06+00	2026-11-23 12:11:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20770-6480-7155-b508-4a3408e0d5ec	9abc5197-1afe-427a-b53c-3b7c2ffba51d	\\xaf2b9ea61d8161f5bf15fcaf8434ec619a99fc096944c328cf93500735d27c77	closed	Jamal Garcia	\N	\N	\N	en	2026-11-23 08:05:36+00	2	2026-11-23 08:07:22+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-23 08:07:22+00	2026-11-23 08:27:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20de6-9cf8-74bb-859b-f6f462c30ab7	6775bcc3-751a-4a40-9886-3664da69a00f	\\x2d1ad2904a4c363845262fb05361f3b5536c14062501b1df5a415ddd08765f88	closed	Kate Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-24 14:12:27+00	2	2026-11-24 14:13:46+00	\N	2026-11-24 14:12:27+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-24 14:13:46+00	2026-11-24 14:33:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20c89-2420-7ea8-a51d-9f96a6260158	1c6194a9-af4e-4c29-9468-dc2aa50e536f	\\xff21b95c9cc9e1cceda4f967cdf754505e5014644046d7d0d06f3494fe67c2bb	closed	Jamal Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-11-24 07:50:44+00	2	2026-11-24 07:57:16+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-24 07:57:16+00	2026-11-24 08:17:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20c88-9780-79b7-86d3-1713254148c0	1bd0239f-183d-4690-be05-78ef4ab3f35c	\\xfc8d1eb7f7053d3949aca486ee2f3581add5ee2667c3a1fb0607476ff1dce230	closed	Hiro Rossi	\N	\N	\N	en	2026-11-24 07:50:08+00	2	2026-11-24 07:54:50+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-24 07:54:50+00	2026-11-24 08:14:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20e90-7570-7ba1-9963-a179b1a90ce1	61d4a7cf-fb84-413b-9d78-e12e115f97a9	\\xe4ff5a2ee4a61ce1e1be438bf9d9f27ba450e0172e41a3014489535471373521	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/contact	en	2026-11-24 17:17:58+00	2	2026-11-24 17:19:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-24 17:19:42+00	2026-11-24 17:39:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20d22-b0b8-7fe9-ab39-d6cef387b6d1	214c016d-18d1-48f1-a6a6-2ab67cf24af3	\\x655c67b830c68e927547a2f62e749356f0267920956eaca9a13a49bd05af2643	closed	Aisha Walker	\N	\N	\N	en	2026-11-24 10:38:27+00	2	2026-11-24 10:40:52+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-24 10:40:52+00	2026-11-24 11:00:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20ebd-c318-7859-8d96-feafba4ee2bd	840521eb-a28b-48cb-a061-42e8b682f858	\\x7621c229f64aa403725c606ba16e664fce280415c3d76405e3f609a7fdd25a20	closed	Irene Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-11-24 18:07:27+00	2	2026-11-24 18:17:28+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-24 18:17:28+00	2026-11-24 18:37:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21266-b290-7516-b2e9-37dea794f938	3e6390bd-f250-4286-888d-4bcba9c98883	\\xcede8c95e1c041dc8ff2537174a77628307ff27bdcb0b709e1d05fae4c7ca3be	closed	Luis Rossi	\N	\N	\N	en	2026-11-25 11:10:50+00	1	2026-11-25 11:10:50+00	2026-11-25 11:10:50+00	\N	\N	\N	\N	2026-11-25 11:30:50+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a213ae-6d00-778a-ba73-188dc288b92e	56358fcf-2cba-449d-8820-d7aa43d8b453	\\x50b2f505cb2354e9aec76867208564fa6416884089695f186b714746863ecc2e	closed	Ben Rossi	\N	\N	https://www.brighthomes.example/	en	2026-11-25 17:08:48+00	2	2026-11-25 17:14:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-25 17:14:35+00	2026-11-25 17:34:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21249-2428-7947-b6ac-09c6b39aaf71	f5b4105d-07cb-4d5e-9d5d-12fc3f3fb513	\\x4bdd0dc3651890f677eb2bd641069b53118b76dc5cd0f80a0907fdd8609e9ce6	closed	Frank Davis	\N	\N	\N	en	2026-11-25 10:38:33+00	2	2026-11-25 10:42:18+00	\N	2026-11-25 10:38:33+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-25 10:42:18+00	2026-11-25 11:02:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a213b0-9f80-7777-999f-b93645fa4365	5cb61b7c-2240-49db-8c2e-a6ea5a6d00c0	\\xc5614aa087ab8bb229bd8b013fcd99b39e7cb0eb560986171e5cd09ab2deb05e	closed	Frank Adams	\N	\N	\N	en	2026-11-25 17:11:12+00	2	2026-11-25 17:19:23+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-25 17:19:23+00	2026-11-25 17:39:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21286-f848-7cb9-ade5-9ac2b81e0d07	90b604de-7815-4ec2-afe7-4086334e1ce5	\\xb889d125220b21a5e98a993369ba252acdf33c9fa7b871f3b3b8c9fa1ff292f5	closed	Chloe Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-25 11:46:05+00	2	2026-11-25 11:47:39+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-25 11:47:39+00	2026-11-25 12:07:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a219ec-3ff8-7187-b215-2ac82034d9f8	e8d6763d-df12-4445-8216-ba83775bf6fd	\\x2854dc6f7aac2ea14be62d0db080efc4b8f086ebdd95912040a8f1ce8a3d59f0	closed	Diego Okafor	\N	\N	\N	en	2026-11-26 22:14:03+00	2	2026-11-26 23:54:25+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-26 23:54:25+00	2026-11-27 00:14:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21870-d710-7084-9c60-304b77aeeb63	cbe63e14-bac7-437d-9f9c-9927d551cdd3	\\x3c04f6f9fdc5036785a896c304b0c4bb0550120427bf166c55e678d38f45bffa	closed	Jamal Okafor	\N	\N	\N	en	2026-11-26 15:19:38+00	2	2026-11-26 15:23:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-26 15:23:01+00	2026-11-26 15:43:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a219f4-0828-7870-bb44-cace54813bb9	fc565bd1-f3ed-4475-91f1-5f74f617b936	\\x03121a62cfd064f5dea2ca06b098932421fb4143d9519b13a8d8d1e00bb5913a	closed	Aisha Garcia	\N	\N	https://www.brighthomes.example/prices	en	2026-11-26 22:22:33+00	2	2026-11-26 22:55:03+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-26 22:55:03+00	2026-11-26 23:15:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21700-4780-7038-97a1-3ef61db60e26	a41c5fb3-e150-4255-9108-9295fcac9810	\\x44fe366bf6fd285aaf045cbc57220044a376e6c866eeeca415e2a9bff6e80df3	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-26 08:37:04+00	2	2026-11-26 08:40:49+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-26 08:40:49+00	2026-11-26 09:00:49+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2173d-19d0-7918-822a-3be197f623a3	adc15ead-36b8-4aba-ba63-1be9546ce236	\\x7305659ea5b7e92b53956b29a93e5f89790d0a0b4567391db36f258d5e0f62a4	closed	Elena Garcia	\N	\N	https://www.brighthomes.example/contact	en	2026-11-26 09:43:30+00	2	2026-11-26 09:49:47+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-26 09:49:47+00	2026-11-26 10:09:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2172d-c7f0-770c-a5ad-035d7c755fb0	cc2fe588-9fd4-499e-a1b0-0bc9ebbc6f81	\\xb65049ea99da6daa80111cd5c7871d459f2126c1b4b1fb483f1a10cc2e868f94	closed	Hiro Nguyen	\N	\N	\N	en	2026-11-26 09:26:46+00	2	2026-11-26 09:36:30+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-26 09:36:30+00	2026-11-26 09:56:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2194e-f270-7b25-96d5-0b529e2d2b11	78d0d5c5-c7fb-40d6-897f-bc9c7b70ffc1	\\xafbf2ee8f082e9e30e5994c574aef79aa5106d54ed8e7d903501ce0a5497424f	closed	Frank Rossi	\N	\N	\N	en	2026-11-26 19:22:14+00	2	2026-11-26 19:53:00+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-26 19:53:00+00	2026-11-26 20:13:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c69-22f0-766c-bfdf-3e8a69702934	8d6a78dd-f124-4203-9b15-5b8fa6088e89	\\x1d8362d9ebf06b0375f46ce664e8b64b8f592c29324ebce76660f961060585d1	closed	Elena Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-27 09:49:42+00	2	2026-11-27 09:50:19+00	\N	2026-11-27 09:49:42+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 09:50:19+00	2026-11-27 10:10:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c15-abc0-756f-be51-62cec9241155	3435da21-497a-41fe-adc1-90a24d1ac495	\\xfea1be2e1a8f9e2f02f81b765a7e95052c07d07afeb223826d905f7a9641f114	closed	Elena Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-27 08:18:32+00	2	2026-11-27 08:23:05+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 08:23:05+00	2026-11-27 08:43:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21df5-5c88-7d3a-9aa8-5dcccc51a04d	bba04543-02b6-4a8a-a691-243bd0e0df22	\\x6e7f8f488b36b1dcabe05cfed49d251beb770aa91792ec9f15f4ab63abc27674	closed	Kate Rossi	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-27 17:02:29+00	2	2026-11-27 17:07:50+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 17:07:50+00	2026-11-27 17:27:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c62-6460-7b3e-a533-598610ef4976	706a43c3-5039-46ed-8622-144e0080c6ae	\\x66f90ae53120394509ca9cb8229fc0416802e2e1c1454709a1a2b9cd99562246	closed	Diego Adams	\N	\N	\N	en	2026-11-27 09:42:20+00	2	2026-11-27 09:47:39+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 09:47:39+00	2026-11-27 10:07:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c32-d498-70ad-88a7-8b282dbf9d69	e749ad6e-d8c2-483e-a9d2-37bc7bb114d8	\\x628d3068ab2c262f3b08dece519a5e55c7aeca5a881c552f1c5846f1f6a5d74c	closed	Elena Okafor	\N	\N	\N	en	2026-11-27 08:50:23+00	2	2026-11-27 08:51:58+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-27 08:51:58+00	2026-11-27 09:11:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c61-9d28-7e27-af25-0e77e8ed38ef	cdb06804-28cf-4538-abfa-dd44511e8ec7	\\x794dfec6161eff7e4573ae37966b48eebe3e26f766b07cf30dcb83da5b318cc8	closed	Ben Davis	\N	\N	https://www.brighthomes.example/	en	2026-11-27 09:41:29+00	2	2026-11-27 09:52:03+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-27 09:52:03+00	2026-11-27 10:12:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21ca1-2e98-7f66-9a32-df2c27f61beb	828c4ec1-aedd-4732-b8cc-61aa9d553ea2	\\x0184ac7e41b6bb3c3cfc04c347982e7ac28ec352ae361269fbb0041ce8fce96b	closed	Frank Ito	\N	\N	\N	en	2026-11-27 10:50:55+00	2	2026-11-27 10:57:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 10:57:01+00	2026-11-27 11:17:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21cca-d2c0-78b2-98c4-3ea10d29fe34	1fdf40a2-ff8e-46cc-9252-dad95297caeb	\\xf95aa6d74fddce7b0529a1aad76b606ef4af53e7e5f9d03d78e29d8b92e82b63	closed	Ben Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-27 11:36:24+00	2	2026-11-27 11:38:09+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-27 11:38:09+00	2026-11-27 11:58:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c4f-3250-7a2d-849f-8a6b170d5c58	6b79be31-964c-4cd7-90ef-7ca136644e47	\\xf1ba3b00c8bbf0d5478844c1ee609eeeecbc0cc25a0b719753a08224dcf692c6	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/contact	en	2026-11-27 09:21:22+00	2	2026-11-27 09:25:27+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-27 09:25:27+00	2026-11-27 09:45:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21cbb-6970-7f31-ab09-ea4caac60b09	dce95034-e8bf-48af-8511-0d1d53a0d37b	\\x78347bb3ac5aa843f484c723e6b292d5a1b0b767419cd538a8929cf6f5b164a9	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-27 11:19:34+00	2	2026-11-27 11:31:48+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-27 11:31:48+00	2026-11-27 11:51:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22153-6c08-7bea-b050-fb77385e81df	865dca3a-a99f-4e60-94da-f86f225b350e	\\x5a5f3b05d8aaa59f4130526bea8d92edf2c9d7990e1fe5863d05ff6e6529f990	closed	Kate Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-28 08:44:05+00	2	2026-11-28 08:46:36+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-28 08:46:36+00	2026-11-28 09:06:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a221b8-2d00-706c-a4cb-8237442ef018	8a658afb-bac4-48a3-a8ef-d05ddb56d8dd	\\x19fabc7ff14dde624ec80c3551d2da557143461a52032689a419f83659e32f8c	closed	Elena Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-28 10:34:08+00	2	2026-11-28 10:35:05+00	\N	2026-11-28 10:34:08+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-28 10:35:05+00	2026-11-28 10:55:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22338-ed18-7741-b330-0c5efc6b8d51	5805cfaf-838c-448a-9a87-4480afe4fb91	\\x2514cd7f5aa9286dd748b1f7a120cae21eaf34182781580d9bf45c7242aa4ba0	closed	Frank Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-28 17:34:23+00	1	2026-11-28 17:34:23+00	2026-11-28 17:34:23+00	\N	\N	\N	\N	2026-11-28 17:54:23+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2252e-d948-7eb4-973c-c4afbdb8d1a0	98b684ec-6410-4580-a3be-0fecc2f27836	\\x64b4adf54fa78d804ab7ed42c39d78929483585dda339f0a61ddf9724a76b35d	closed	Irene Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-29 02:42:37+00	2	2026-11-29 03:27:50+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-11-29 03:27:50+00	2026-11-29 03:47:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22651-6c00-7bc8-8745-c9b6e6aac131	2366a85f-f8d7-447c-beb3-02fd17c90a5a	\\xcea1722c45a5253b5500f2e0b5e5c4986623f945d07a82a80c2d1650fdeb442c	closed	Aisha Chen	\N	\N	\N	en	2026-11-29 08:00:00+00	2	2026-11-29 08:03:37+00	\N	2026-11-29 08:00:00+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-29 08:03:37+00	2026-11-29 08:23:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2270c-a1c8-7435-90cf-977e4d483bc4	d4866aff-d13a-4885-a3dc-0eea479c8f6b	\\x92d02c0a5c8fae5dbb007cf5e669108fd8997fc193c333adc060f7489586a6a4	closed	Elena Walker	\N	\N	\N	en	2026-11-29 11:24:29+00	2	2026-11-29 11:26:12+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-29 11:26:12+00	2026-11-29 11:46:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22be8-8b30-7ff0-a31d-f0fa1b13fc53	8ee98f95-0e13-4670-a089-eb6ad5cde2f7	\\x2930c8746b5ee4eb83140d245bee8d139d70cddc13f06c70348e648d55e12eaa	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-30 10:03:10+00	2	2026-11-30 10:10:24+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-30 10:10:24+00	2026-11-30 10:30:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22c08-0d98-7eee-b380-c7cef8dd0e0e	8661705c-1505-488c-a255-ba247cce1670	\\x47c5b12c4910b890a1a3d3231f1c66e5f853f38a9c3b7dfc49eca0b45e9cb792	closed	Hiro Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-11-30 10:37:35+00	2	2026-11-30 10:38:59+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-30 10:38:59+00	2026-11-30 10:58:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22d6b-3778-76e0-ad16-52d2e85ff461	7e2e6fce-1eb9-453a-adb1-c64973910ef2	\\x40ad18bda053ea3abe4564865b210dc6564cf4b3e749585fd528a693abc20f14	closed	Jamal Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-11-30 17:05:31+00	2	2026-11-30 17:06:44+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-30 17:06:44+00	2026-11-30 17:26:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22b6d-4c68-71aa-8221-2dc01be5114a	2040b6e2-00d4-40a7-bd5e-74cf758abf81	\\xd781e5a96294a8f084c28f4eefac281f841da112d7f7c5390418ee10f9c09940	closed	Diego Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-11-30 07:48:33+00	2	2026-11-30 07:56:44+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-30 07:56:44+00	2026-11-30 08:16:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22c97-b6f0-7498-b1d4-4e053813340f	f64fd995-c1e0-4983-a3a0-3073bd89c1cb	\\x07ac7e7bcaf174228197b3258def82bd61e1d398f49e8f149fa8b6b498a2aadf	closed	Luis Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-11-30 13:14:30+00	2	2026-11-30 13:17:06+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-11-30 13:17:06+00	2026-11-30 13:37:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2331a-ef88-74a2-ae56-5a321dc5cdab	e743911e-c86d-4eb1-967b-d481ccf59381	\\x3c0802ccd2a5c091f582c4fb84df336fb1c090a8543beacd9dd8b4f1a638a826	closed	Frank Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-01 19:35:33+00	2	2026-12-01 21:09:11+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-01 21:09:11+00	2026-12-01 21:29:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23149-11d0-7655-95cc-f5227197aa4d	07132322-0924-4516-a0dc-cfddfe694e02	\\xc490cb869b6a3970215b82cd0234065b581ebf6a45ca6f123f21d1d29067f6f1	closed	Chloe Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-12-01 11:06:42+00	2	2026-12-01 11:12:22+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 11:12:22+00	2026-12-01 11:32:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a230b8-1888-7697-a8ed-ba7adb248291	91e43b96-a567-47f0-9a60-40d0ec373990	\\x1a948bc76d0602c08ff32e212fac54bd15479df54d5359888d0ef3f85f78333b	closed	Aisha Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-01 08:28:21+00	2	2026-12-01 08:35:32+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-01 08:35:32+00	2026-12-01 08:55:32+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2319a-f2c0-7394-a554-78781e3bfd70	a7f2af2e-94fe-462e-ba52-0481f0115511	\\xe39d6fb8bed5155dafc17dfbe98a5c64f2144cd70e3ba85be4e837cf50183678	closed	Luis Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-01 12:36:08+00	2	2026-12-01 12:38:11+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 12:38:11+00	2026-12-01 12:58:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23202-c8c8-7cb6-8a71-aead6bc8440b	122819e1-7429-4f95-af75-e6bce2461f8b	\\x6394af526b2a1f3c37e1862e47b34ac379f16fee453d612cbaf5b597425dec0a	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-01 14:29:33+00	2	2026-12-01 14:31:30+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 14:31:30+00	2026-12-01 14:51:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a230b4-3088-7479-a1bd-ca341690d320	26769ac2-8b8c-4fd1-b48b-fd488f52a02a	\\x8532a58c8ffdb6ea8190646cc9b1e7b8d361dab7de55bac64289794aa4bf1e40	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-01 08:24:05+00	2	2026-12-01 08:25:16+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 08:25:16+00	2026-12-01 08:45:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a230eb-f5e0-7ad7-81f8-74909fdc80ad	94183e57-1220-485a-89b5-6f4e4aff6958	\\xa0633b68265a59fd17eca340f9d129330ebab9ef9790bb34afc41a9ef5987822	closed	Frank Nguyen	\N	\N	\N	en	2026-12-01 09:25:00+00	2	2026-12-01 09:26:05+00	\N	2026-12-01 09:25:00+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 09:26:05+00	2026-12-01 09:46:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2309c-14a8-75c5-afa9-eb96147ae7ab	6934d9d0-4a24-4b10-8822-3c3a2996f4a1	\\x7b0cd63481f6e2806f8da3c3ddae7c6c8eb0acd611d633a0b8ef2c810b7f7399	closed	Aisha Nguyen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-01 07:57:45+00	2	2026-12-01 07:59:47+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-01 07:59:47+00	2026-12-01 08:19:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a232f4-7bc8-7bd1-8493-3573a4b71fc9	aad634c7-087f-4657-98df-2cf41bc9b530	\\xb6069a05f720cfe3e39e13f87effafc2fa8ece21fd6dc12c0ff8a04a57e84abe	closed	Elena Rossi	\N	\N	\N	en	2026-12-01 18:53:33+00	2	2026-12-01 19:19:15+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-01 19:19:15+00	2026-12-01 19:39:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23256-5f38-7078-b00f-9972dc0580d8	a1188240-0ea5-4194-be3e-23c1375eceb2	\\xbb8628dc43d8bc118d14aabc2aa75046d61e912d469a0cbca971a67b1dd9035a	closed	Irene Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-01 16:00:51+00	2	2026-12-01 16:03:38+00	\N	2026-12-01 16:00:51+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-01 16:03:38+00	2026-12-01 16:23:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a237bd-bfc0-779d-81bd-95dc38b6a2f4	6b00636c-97ae-410e-8357-1dd0ce714198	\\xdfe43e555738775958a8adff975a395327c9303fdf99900cd4536f324de461c8	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-02 17:11:52+00	2	2026-12-02 17:14:37+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 17:14:37+00	2026-12-02 17:34:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23656-a9f8-711c-b39c-b391e0a66738	fcf92d86-64ff-4258-9f33-0186d0133306	\\x378c34b297be1d35d04f19bbba0d3a162d4eef09434f10dbb88d7bdf496aaf8b	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-02 10:39:39+00	2	2026-12-02 10:51:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 10:51:01+00	2026-12-02 11:11:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23770-18d8-7420-b327-1d27eb08b938	ae6551f1-5067-4f27-b670-f22baac5a4ce	\\x0c07dc51cb07735e76bb7ca47b15da0b1ae603d38829a254e110b32052e5d254	closed	Diego Rossi	\N	\N	https://www.brighthomes.example/contact	en	2026-12-02 15:47:03+00	2	2026-12-02 15:55:55+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 15:55:55+00	2026-12-02 16:15:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2374e-e4d8-7ab1-b57f-30130c18cf69	2242019d-bee4-4e61-95d0-9a0da07866d8	\\x4cea584f2fcf4e4bea60e54d1b476c85bb9e4422eb3212b9fcea142c34d1945a	closed	Irene Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-02 15:10:47+00	2	2026-12-02 15:13:07+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 15:13:07+00	2026-12-02 15:33:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a235df-7658-71f5-9853-47a72115b95b	c5867340-fd30-412f-a872-f03cf1e5001d	\\x6abde92fcc14ec2749a81976b5ec19be2a2b5cd40c60dd0ad2e25fb2a84e3528	closed	Luis Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-02 08:29:27+00	2	2026-12-02 08:32:53+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 08:32:53+00	2026-12-02 08:52:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23650-29e8-72dd-8acd-01397e4b397c	078393f3-2ad9-4584-90d8-9e085d5ab63a	\\xf919f98b2c89117c1c59265329ab65782884a593ab5e271c88a4c56843669d17	closed	Luis Chen	\N	\N	https://www.brighthomes.example/	en	2026-12-02 10:32:33+00	2	2026-12-02 10:35:14+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-02 10:35:14+00	2026-12-02 10:55:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a235a3-76f8-7623-b25d-92793f29784a	429edd79-fac1-4a6e-96f9-aa10a67101e0	\\x5662d9005336742fd6d392d66c6baa92330017744efce3ae8d82a50e10a236d4	closed	Luis Garcia	\N	\N	https://www.brighthomes.example/	en	2026-12-02 07:23:55+00	2	2026-12-02 07:26:12+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-02 07:26:12+00	2026-12-02 07:46:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23652-9ae8-767f-8db8-a7be6d37313c	9bbb5647-4367-4c67-a7fc-f1d3315e4a05	\\xd5bf6e845a2e86013415f97356101ad42a9596d1f3a0c259d78d2668b799816e	closed	Jamal Rossi	\N	\N	\N	en	2026-12-02 10:35:13+00	2	2026-12-02 10:38:12+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-02 10:38:12+00	2026-12-02 10:58:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a235f8-1708-795f-9021-09611a644b26	bd14a991-0350-4eb6-b2a6-0999cbca1067	\\xa338d87f13bbb6fbf956a76abd84abf8e98d7203ce439c12482574c88f023da5	closed	Kate Rossi	\N	\N	\N	en	2026-12-02 08:56:21+00	2	2026-12-02 08:57:59+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-02 08:57:59+00	2026-12-02 09:17:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23bf1-66f0-7157-b182-759b9b9d52b6	ea86abfa-78da-4474-8306-2a5745eeb9f9	\\x29e0a1e74a3b7e5be50623d302ca2169823980f63acc1736597fb9f6d9077fc8	closed	Irene Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-03 12:46:46+00	2	2026-12-03 12:58:50+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-03 12:58:50+00	2026-12-03 13:18:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23bd6-4988-7628-92db-330825516b83	58ce1ae2-afe6-44ef-93b3-ef7c38420044	\\xc6cd62c7d5332c41ef745827c9287eae75c8e8d6e6c786bb2267a01f336fb76c	closed	Irene Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-03 12:17:09+00	2	2026-12-03 12:24:02+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 12:24:02+00	2026-12-03 12:44:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23d6b-d9c0-7d65-97fe-70bfcdd772f9	4cd0460d-eaed-47ef-ae25-905039fcffe1	\\x9e8db22eb320f61df7892fc6eb1234b6359095e37eaa4832847d0196aa6e757d	closed	Hiro Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-03 19:40:08+00	2	2026-12-03 19:40:42+00	\N	2026-12-03 19:40:08+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 19:40:42+00	2026-12-03 20:00:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23bbb-2838-7e13-b513-aa5645ff998e	9d685c98-1bf0-4a14-8659-d9f922a55f0e	\\x49549f86de341a8ca35ccac28c558036c7a1b62213dc04fc2acf163cde3bd2c5	closed	Diego Davis	\N	\N	\N	en	2026-12-03 11:47:31+00	2	2026-12-03 11:49:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 11:49:10+00	2026-12-03 12:09:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23ae5-5dc0-7171-a146-8bee67c45c1a	02f10c69-5e6d-4cdf-bd94-ae992ef880dc	\\x96ceb9cb921eaeee244178ebf01adc705e03411d482be7673ecd8a18fb49bcd1	closed	Diego Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-03 07:54:00+00	2	2026-12-03 07:55:17+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 07:55:17+00	2026-12-03 08:15:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23b28-9c98-7449-86cb-4fd7aeb89011	dec0b11a-171c-4fc0-95b8-405249142d5f	\\xe532ed5432847c4d5c2ffc8730240b96f54395cf10ea3cf64405449efa5059d2	closed	Diego Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-03 09:07:27+00	2	2026-12-03 09:14:56+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 09:14:56+00	2026-12-03 09:34:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23aee-00b0-7f4f-a5cc-8fb607cad715	8b066064-e3ee-4e03-968a-68ffad0c0a2b	\\x827d556470bd3a9701b56378647b05ffa217791fb695e3ba7d931e6f4756c896	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-03 08:03:26+00	2	2026-12-03 08:06:53+00	\N	2026-12-03 08:03:26+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-03 08:06:53+00	2026-12-03 08:26:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23b84-7c20-7f3d-85a4-167639e91383	15c1c2ed-f34f-47a4-9e4f-74ca18d1ee9d	\\xf623ecd55c08797d1a65ded0f6e2f5260a3dcacfe57222f1336a698e55936ec8	closed	Chloe Adams	\N	\N	https://www.brighthomes.example/	en	2026-12-03 10:47:48+00	2	2026-12-03 10:49:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-03 10:49:01+00	2026-12-03 11:09:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2405a-2010-7bae-bccd-c56c8febb8fc	f8bdc67c-b774-492a-aaeb-f11a6373c4df	\\xc9471ded0920783c479aebdc9891a79deae58025d9884aa878a3fe4ae494589b	closed	Jamal Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-04 09:19:38+00	2	2026-12-04 09:22:24+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-04 09:22:24+00	2026-12-04 09:42:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24332-6d60-7017-8be6-0503608aef13	c90cdbb0-ad68-4e98-83ef-58e38430041a	\\xe37d6d0eaabc4ed45d7cc6fae686856811a80884507e1f2211c27f07af704910	closed	Frank Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-04 22:35:08+00	2	2026-12-04 23:58:19+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-04 23:58:19+00	2026-12-05 00:18:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23fe3-9080-719c-91bb-1d988f1db9c5	192b3d7a-6524-491b-b633-1241bc04366e	\\xdaa37951bcfdc6ef9ca70daddc9bc845f35eb883ff1592d59359e48360f80455	closed	Luis Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-04 07:10:08+00	2	2026-12-04 07:14:06+00	\N	2026-12-04 07:10:08+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-04 07:14:06+00	2026-12-04 07:34:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2403e-0c90-7bc8-b3cb-3f6bf505fe2d	2aea0e5b-2d88-4ab2-ac73-cce6dbdc6465	\\x1de22e155214d48c3a60e0d767b9648953c15051f388f3aef9a36491b9ba81ed	closed	Kate Okafor	\N	\N	\N	en	2026-12-04 08:48:58+00	2	2026-12-04 08:50:31+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-04 08:50:31+00	2026-12-04 09:10:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24123-8e78-7308-a85f-3f88976ab878	c63c96f1-8fe9-4738-a031-cbd9cfe1c9e0	\\x0cb4692ad1d4e3c756734cc10565392db154598c228641c8243f9d309eeaf7a8	closed	Jamal Garcia	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-04 12:59:39+00	2	2026-12-04 13:07:37+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-04 13:07:37+00	2026-12-04 13:27:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24869-8688-7468-b964-a93cfb534e9b	15eba690-ffa7-4a2e-ac9d-f0387b52443d	\\x3b87172bc2bb38cf43b3778f824f34a9a7143e18b971442cf52856ce0deb4356	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-12-05 22:53:25+00	2	2026-12-05 23:20:45+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-05 23:20:45+00	2026-12-05 23:40:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24a3f-2918-7b1f-87a0-ebe779cb9a3c	e84137f5-50cd-4500-9336-9614d4cd38f4	\\x94590d2b122c762432608faf18fa400cce14abde33202c2300f03280d70001aa	closed	Luis Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-12-06 07:26:23+00	2	2026-12-06 07:36:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-06 07:36:15+00	2026-12-06 07:56:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24aaa-79c0-7486-a270-b85eb2d04945	09390f32-982d-4e87-b036-6ba89299ef66	\\xce5714d50167d2977b66fab62939302af69aa03e4d5da7d8a360191c451a656a	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-06 09:23:36+00	2	2026-12-06 09:25:04+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-06 09:25:04+00	2026-12-06 09:45:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24ad5-6220-78cc-b174-a8bed2f83e98	20c8816b-3c63-4582-a942-691f5204da82	\\x1306d07d1e459cea6d4e51669f1fcb289740e2e77f566565b6de7a4743a4ef27	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-06 10:10:28+00	2	2026-12-06 10:19:47+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-06 10:19:47+00	2026-12-06 10:39:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25156-a2d0-7012-8515-d971ad5ef9b0	028aacb6-44da-4148-88ad-9c5497206b64	\\x249d1f4100193eb0ee74a687c892d00fdeab1586399ad24c0ef349a19eb9553e	closed	Irene Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-07 16:29:22+00	1	2026-12-07 16:29:22+00	2026-12-07 16:29:22+00	\N	\N	\N	\N	2026-12-07 16:49:22+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25195-edf0-7d0b-9dce-b16506f3c980	1c1ebc7a-d2a8-47c1-8965-177f1a1ad07f	\\x07cea953f09a26050e5c6c161686653231aade79834e8d259b279f1dddd3f9c2	closed	Ben Garcia	\N	\N	\N	en	2026-12-07 17:38:30+00	2	2026-12-07 17:40:02+00	\N	2026-12-07 17:38:30+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-07 17:40:02+00	2026-12-07 18:00:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2516a-bb58-77a6-abc0-2f8b531bd446	d3da24f8-f6bc-473d-8a7b-2ab60e5d0fee	\\xa6ae9b9e0aa679daee8e5567597194a08d1da86635b1004e05534f4d2956f70e	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-07 16:51:19+00	2	2026-12-07 16:52:59+00	\N	2026-12-07 16:51:19+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-07 16:52:59+00	2026-12-07 17:12:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2502f-d228-7208-adc9-e05f94cec218	f5b8a079-ac27-4541-96e0-f854fd2d4ea2	\\x69cf780deb9039650f04d6b2f4d17df3795c45e5286e7151a12c77ff53478f8d	closed	Luis Chen	\N	\N	https://www.brighthomes.example/contact	en	2026-12-07 11:07:21+00	2	2026-12-07 11:15:11+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-07 11:15:11+00	2026-12-07 11:35:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24e70-76b8-734c-a927-a6683611165b	944b7495-e0bc-4b83-b0d7-521828e4f10a	\\x439f300f79c70c93510538c29f7d14d7c82192003e6701ae4b0566f82d7e9d7c	closed	Gwen Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-12-07 02:58:43+00	2	2026-12-07 03:15:59+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-07 03:15:59+00	2026-12-07 03:35:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24fb4-4928-7030-a250-c584d8fc4e48	b967d6d3-8a22-4190-9674-81f919333ed0	\\xd4b11ce4fde0ce99a81d79b79776e4fc24c3e940cb8747f6b22f3f5fce343b11	closed	Diego Ito	\N	\N	\N	en	2026-12-07 08:52:25+00	2	2026-12-07 08:53:25+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-07 08:53:25+00	2026-12-07 09:13:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24f27-18a0-727e-9bcb-ebfbade29da7	cfd80da3-8592-4521-8ad6-96014b708c8a	\\x8cec209b4fa58f65c1f0b45635cf19a30c1998586f5d6978a8202a4992c3d285	closed	Irene Chen	\N	\N	\N	en	2026-12-07 06:18:12+00	2	2026-12-07 06:53:51+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-07 06:53:51+00	2026-12-07 07:13:51+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24e63-b518-7c2b-9f51-98e5255cae63	1a229749-9477-4b3d-94db-54214fe5f396	\\x6525c367b9091e7db6c542b25201c512679da1dd231f417ab246e5faf0aa6f14	closed	Chloe Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-07 02:44:47+00	2	2026-12-07 03:36:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-07 03:36:15+00	2026-12-07 03:56:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24fe2-61f0-7336-886b-fdad6d087ccf	2030389b-ec56-4e24-b581-fc2afd6daf4e	\\x2323b9a27cfcdfa3001c598b5080ceeda24eaec7a5a653d27955a236167b9605	closed	Kate Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-07 09:42:46+00	2	2026-12-07 09:43:29+00	\N	2026-12-07 09:42:46+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-07 09:43:29+00	2026-12-07 10:03:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25660-d7c8-7fc8-94ee-9b1f0ffc2176	db03c4f5-8151-4a8f-80fc-e7acf831ade9	\\x94b43f3eeb37674e81e6d24eb14dade8909f4a737c51f0b1b9e2f8afb6c7d8dd	closed	Irene Garcia	\N	\N	https://www.brighthomes.example/	en	2026-12-08 15:58:37+00	2	2026-12-08 16:02:16+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-08 16:02:16+00	2026-12-08 16:22:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a254ad-7aa8-7cea-8220-2878b6157f1a	2194bbbb-9031-475e-b81f-d6a0896bc0c4	\\xc7ed7aba773d8cc7b48a856d42b3b25ba655397da9136f6fc871959dabf59062	closed	Frank Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-08 08:03:05+00	2	2026-12-08 08:04:52+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-08 08:04:52+00	2026-12-08 08:24:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25537-8680-7917-b371-51ad7cf52e1f	ca968a63-81aa-4575-87c5-8c73309a06e4	\\x4a1c88b890cd9845c6b1276ce9a9ae3afc0066a782bda16080db09d9dcd57060	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/	en	2026-12-08 10:33:52+00	2	2026-12-08 10:35:19+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-08 10:35:19+00	2026-12-08 10:55:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2562b-d960-70a1-972b-65a179b4e857	c95b5fb0-c0b8-4d46-b403-e32aa8a059f0	\\xdc007e32cfe17372feb54dee29370037968c17c6c28dea2a3bc84aa89190a608	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-08 15:00:44+00	2	2026-12-08 15:05:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-08 15:05:10+00	2026-12-08 15:25:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25736-e0c0-7e56-8889-2b0b3e5586bc	d48d6703-3189-4f6a-83a7-152d536bdb1d	\\x21b95225f9f3c4f3ded638d3f81b458effb13cbb8591e1be70b58f0394e00748	closed	Elena Rossi	\N	\N	\N	en	2026-12-08 19:52:24+00	2	2026-12-08 20:52:09+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-08 20:52:09+00	2026-12-08 21:12:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2560f-a6a0-7a2b-947d-7c7b15908176	ad61524e-2711-45eb-8163-a323ef3a7bf3	\\x0325dfc6f72cf2155c98adc5e2a64951d62c911b50c17db9cae9fc73a0b6e067	closed	Chloe Miller	\N	\N	\N	en	2026-12-08 14:29:56+00	2	2026-12-08 14:36:41+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-08 14:36:41+00	2026-12-08 14:56:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a254fe-c728-75ab-a4b8-63e3ec1066c1	cbcf8cf1-6c6a-46aa-97b9-5751e70653d5	\\x47d214a163270d9458ad4c34c114706ecc571e909e9a4371bd0a0cda3e2f8e2a	closed	Ben Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-08 09:31:53+00	2	2026-12-08 09:33:07+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-08 09:33:07+00	2026-12-08 09:53:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25532-0c28-7fb2-aac9-6f7be17f74c4	acc398fd-26ec-4f37-a65c-873728fe275c	\\x5e741e2217b8ef5115ae5fe96027694b0cdd52582bf551a713fc35537a35021e	closed	Luis Chen	\N	\N	\N	en	2026-12-08 10:27:53+00	2	2026-12-08 10:36:08+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-08 10:36:08+00	2026-12-08 10:56:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25480-c940-7f59-bc81-f6948d5c398f	c387b5c1-1269-4279-a2aa-d6a4c6dbc522	\\x0a3bdfca7d70524ebee581a63870293638103996181a21369744e4ecfc9cfe46	closed	Frank Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-08 07:14:16+00	2	2026-12-08 07:16:51+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-08 07:16:51+00	2026-12-08 07:36:51+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a254bd-da10-740b-87f2-87381b2707c4	97e69cdf-5cbb-403d-a6f4-c65fd6a76d0a	\\x744ed444e5fd993176b32d052cbe0016245bce084a513df93d6ea790c7790ed3	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/	en	2026-12-08 08:20:58+00	2	2026-12-08 08:30:27+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-08 08:30:27+00	2026-12-08 08:50:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25abd-e888-7834-8216-939939e12ea6	ff26dea1-3de6-4ed4-98d2-6d8b1ae8af2f	\\x49f5859521c5278779b3ce26686deda33aefaad365b97f46f4e513565a707729	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-09 12:18:45+00	2	2026-12-09 12:23:38+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 12:23:38+00	2026-12-09 12:43:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a259ee-2cd8-7ff1-99d0-15deceb24ac5	bfe64f57-a3b3-40d3-b2ef-77eb8503d5b7	\\x48eac27d4705a41cd5d25adaa10f79553572ac8ab069126e2bf8c337412805dd	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-09 08:31:51+00	2	2026-12-09 08:35:36+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 08:35:36+00	2026-12-09 08:55:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25a73-f2f0-7671-add2-8540a6f4ba84	2befe792-7e35-47b3-ac98-05aace56d87d	\\xa5f1753adae4c72498458deb4fa1c3a5c4e0172b02fe48ad2b46eb23faf22a69	closed	Frank Garcia	\N	\N	https://www.brighthomes.example/	en	2026-12-09 10:57:58+00	2	2026-12-09 11:02:27+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 11:02:27+00	2026-12-09 11:22:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2597d-7560-7c08-b1da-484a0f484e54	c04854dc-7096-4bdd-870d-95252fdb0ba0	\\x542a5eedc6f3ec224705ca5a870c5721d58b35658f5e8d33938cffa1dcf2b2da	closed	Elena Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-09 06:28:44+00	2	2026-12-09 07:14:13+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 07:14:13+00	2026-12-09 07:34:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a259dd-48a0-7dcf-85fa-7437c672c7fe	535a35e5-eea0-4c98-ad4c-bb305906a423	\\xa353cea7aabbda218a9c28a7937a05defa25e8551b7548d941de270ac4c5501c	closed	Ben Miller	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-09 08:13:24+00	2	2026-12-09 08:14:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 08:14:42+00	2026-12-09 08:34:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25a9d-7fa8-7ff4-9b19-b166f6f2493a	658126b6-73e5-45e3-9837-58b84f2ae7fb	\\x21961ec9d8d73a1279a654a42a3692a710275ddc3b2ff513bbf2c99f95030d2a	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-09 11:43:21+00	2	2026-12-09 11:49:33+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-09 11:49:33+00	2026-12-09 12:09:33+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25f43-bae0-78d4-8a5a-5f9355a55844	ca1a8604-6b77-466a-922b-1bb1371e21d6	\\x7fe02b99802d42c7589eb8b59a71d6bcba776acf3b3b368b9a508689af3677c3	closed	Irene Ito	\N	\N	\N	en	2026-12-10 09:23:24+00	2	2026-12-10 09:25:32+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-10 09:25:32+00	2026-12-10 09:45:32+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25f9f-fff8-7693-904c-d11e223bbfc7	ef2411be-f943-4407-a64d-32a8623d5b8f	\\xf5ae78bc9126ffec5c7b4e503ce8227c3e997aca0376dbaab748e8f56fb9de76	closed	Chloe Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-10 11:04:11+00	2	2026-12-10 11:11:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-10 11:11:15+00	2026-12-10 11:31:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25ea8-a3c0-7288-a687-2b2243ebb971	8aa9af2d-0bcb-4344-9c55-7dc8d366f7ad	\\x177425b0f06e33d9485f6d2bab1eaf55de5d2e123280db10cddcee2341d800bb	closed	Jamal Davis	\N	\N	\N	en	2026-12-10 06:34:00+00	2	2026-12-10 07:53:01+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-10 07:53:01+00	2026-12-10 08:13:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26119-4600-77cd-8763-bc55d3187c00	1de4b255-078a-4259-9caa-33cd7b84fe3b	\\xbb6b0219949a6f0221bd9f3d3769aa420a54addeff45a3d6eaadf446acb701e7	closed	Ben Okafor	\N	\N	\N	en	2026-12-10 17:56:16+00	2	2026-12-10 17:59:27+00	\N	2026-12-10 17:56:16+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-10 17:59:27+00	2026-12-10 18:19:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25fd5-a270-7baa-86c7-457570ac3988	3b8252bb-dc54-4d83-8011-59c4b495883d	\\x83b2cd286edd1be19c2399758a5f89597888dc69e4817860bd33cb8f087b0681	closed	Aisha Garcia	\N	\N	https://www.brighthomes.example/prices	en	2026-12-10 12:02:46+00	2	2026-12-10 12:06:59+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-10 12:06:59+00	2026-12-10 12:26:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26636-6e88-737c-9fec-5f04ee252df4	f1386542-163c-491f-a3b1-8b5d8871d410	\\xdf41aacc6770e16bd325c0036b5386c7c0bea1f5530d5f0bf49ee0808e15470c	closed	Irene Rossi	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-11 17:46:13+00	2	2026-12-11 17:49:29+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-11 17:49:29+00	2026-12-11 18:09:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a263ce-b1a0-7190-9a5b-2797cc7703b4	418ae809-b5be-41a9-8663-a457dbe3cf5d	\\xf4ed35a0e625b716cf08086cc354de98a56ea4b96d0875e808e6098da5e7cf70	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-11 06:33:40+00	2	2026-12-11 07:39:36+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-11 07:39:36+00	2026-12-11 07:59:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26435-6a80-77a0-b773-c1615a70a083	048999aa-8066-4fa6-af12-27c0f76c1324	\\x5f7a42395cdf461429140c549aa387239b61e0ab2995748f9013002fb59832a5	closed	Diego Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-11 08:25:52+00	2	2026-12-11 08:30:53+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-11 08:30:53+00	2026-12-11 08:50:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26afb-39f8-7b78-925f-2c7b51cfa233	dbc05473-a3ba-4a65-ba1d-18ce7439d063	\\x5c6d4ca65d59f5306f9968bd18ddf596dcef69f587d52f6baa4db453dc0f3c22	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-12 15:59:39+00	2	2026-12-12 16:09:06+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-12 16:09:06+00	2026-12-12 16:29:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26814-8528-7c8b-bfb2-2500855156d8	e0b8c151-1017-4d92-ac3a-978c82a3d88a	\\xf33447eb5314ca7651a185ee1d4b759a720d7d0b9db596969ce118e79bdde101	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/	en	2026-12-12 02:28:25+00	2	2026-12-12 02:39:20+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-12 02:39:20+00	2026-12-12 02:59:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26807-88f0-70e8-b134-8d3a89f5cdf5	bac33d37-bb15-4ac6-be70-1c3a8f76d504	\\xb0373cb282ac666f9c2947d468dbc9efbbecf57112879b3fedde2be030d1f080	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-12 02:14:14+00	2	2026-12-12 02:17:12+00	\N	2026-12-12 02:14:14+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-12 02:17:12+00	2026-12-12 02:37:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26bbb-8c58-76d4-a944-4be43fc221db	fb599aba-87da-48c6-b52f-ab179d4afca9	\\xce6d6dc67e41fcf6ced8a30d8e5bbcb1492571471834b1881e90100c88d74b3a	closed	Kate Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-12-12 19:29:43+00	2	2026-12-12 20:36:26+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-12 20:36:26+00	2026-12-12 20:56:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26f04-eee0-7b22-abca-71771b5582d8	cf803bbe-2cf1-45aa-acdf-5ee9eb06dc29	\\x831fc095d6e136a8e6a9cd719d2eb97685031c2d2d438cafc2de19d24f80f0b8	closed	Ben Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-13 10:48:44+00	2	2026-12-13 10:49:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-13 10:49:42+00	2026-12-13 11:09:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26e96-ead0-7645-83b7-7fb0c694c2bd	98c50478-77eb-444a-9454-17cd906944bf	\\x39bb9fba586d9ff6dbd87096770d054bc016023123af3b5e04e15f72555dd4fe	closed	Luis Nguyen	\N	\N	\N	en	2026-12-13 08:48:34+00	2	2026-12-13 08:56:29+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-13 08:56:29+00	2026-12-13 09:16:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26e9a-3e60-7159-816d-aa2666717c72	a9c35e06-1a3e-40fc-a795-e92c1dd5034b	\\x89b9fd5c5e2a80ddbfcd6961ca2e4bd378a24f6033d47079ad2f9d5985a77b21	closed	Ben Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-13 08:52:12+00	2	2026-12-13 08:54:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-13 08:54:10+00	2026-12-13 09:14:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a275af-52d0-7c4e-b5a7-595bc7525a47	d54e90a4-7bf9-40b1-9727-8974aa785f42	\\x3c099ce9e4483b9e7845accf52c8fa9cd1ab1f73389aeba62b3344368263222f	closed	Elena Nguyen	\N	\N	\N	en	2026-12-14 17:52:34+00	2	2026-12-14 18:00:41+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 18:00:41+00	2026-12-14 18:20:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2738d-d648-7b9b-99b4-d31a2ef9e97a	91b28009-4206-43a1-aeda-5ad7de8fd987	\\x4e48715ec8fd53686744496f1651fabd3d6762f7e0e4e39a0b028c5c555aeb3c	closed	Ben Garcia	\N	\N	\N	en	2026-12-14 07:56:45+00	2	2026-12-14 08:02:26+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-14 08:02:26+00	2026-12-14 08:22:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2725c-b118-7f2a-90d2-21d4cab8c161	db9994c8-0fc4-492c-a828-0ddaf3776cd8	\\x081310a5a575ef124f6af609df036ba94a11fa1092941f7f488a9ea2c5bda594	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-14 02:23:27+00	2	2026-12-14 03:31:58+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 03:31:58+00	2026-12-14 03:51:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273c7-31e0-74b5-ba6e-84fbb9f1e0ce	b9cfa100-1a82-4685-9114-db8287df6f41	\\x7a143498b53def371b0228c3d6d367b25863a286c726458e1593ddacb63b9956	closed	Ben Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-14 08:59:24+00	2	2026-12-14 09:00:45+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 09:00:45+00	2026-12-14 09:20:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2724c-b358-7cbf-898b-8690db122f63	38fd29bf-35b2-426b-9487-748f4242e906	\\xad224a7b4f07efc47b39474a91c0adb7a64862c128983ad3d97b99abaaa1e651	closed	Gwen Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-14 02:05:59+00	2	2026-12-14 02:17:09+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-14 02:17:09+00	2026-12-14 02:37:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a274de-bc60-7287-922e-83bcfee62803	79910546-3714-404b-a0ad-98a8f45646ad	\\x0a6fb39b7fef8d94f1feb9864d1e5e560ffbf86c9d335f23675e01ee8aacc9d9	closed	Kate Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-14 14:04:44+00	2	2026-12-14 14:07:20+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 14:07:20+00	2026-12-14 14:27:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27511-b728-7c73-8fd2-6dd9d753bba8	cc342179-5e2c-481c-bfce-9ecd9a6526c1	\\x01cb7f5e9beda71663f900ecaa44b0f67dfad122c00480dacece8e801a9c90bc	closed	Irene Okafor	\N	\N	https://www.brighthomes.example/prices	en	2026-12-14 15:00:25+00	2	2026-12-14 15:09:04+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 15:09:04+00	2026-12-14 15:29:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273ed-b540-7205-bbbf-a1f5c226c859	36739148-893a-4c5b-bf29-6b2275b6a63a	\\xbc2aaaee815dc33666975bae9e437b42e3ad12f88ea88e8dd2d9e57b5e76155d	closed	Aisha Garcia	\N	\N	\N	en	2026-12-14 09:41:28+00	2	2026-12-14 09:48:18+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 09:48:18+00	2026-12-14 10:08:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273f9-e270-741d-948a-548255687c1a	2e8ba7e1-db99-4a00-a03f-8f778802b1a3	\\x19a3fedfb34e6fa655425a05ffa2c882550b60a89bd9107edbeff1e3e48e9ee3	closed	Luis Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-14 09:54:46+00	2	2026-12-14 09:55:57+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 09:55:57+00	2026-12-14 10:15:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273ae-3f28-720f-89b0-ed362ab49e4d	6630ee29-1ec5-49c7-9c10-9c10d87c7c0f	\\xb90da58ad5e73faeaedf8f097af295c14c659f7a146c3f4d7fac3e1963efb168	closed	Irene Ito	\N	\N	\N	en	2026-12-14 08:32:09+00	2	2026-12-14 08:34:43+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-14 08:34:43+00	2026-12-14 08:54:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27a19-4858-7c6b-9fd9-e2d4b815220b	670c8523-867e-4b2f-bd62-a16c889b44cd	\\x35f60e0a38e76e7e1a53feb1a674c5f73229d750feba3e0e0fe667ea1a5e864a	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-15 14:26:47+00	2	2026-12-15 14:27:41+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-15 14:27:41+00	2026-12-15 14:47:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a279e6-bed8-7dea-b40e-ac5179769b20	20cd46a2-8bf5-4987-9640-f711e422c5c3	\\xb0b641befa69eff80b1ab5cdef375c6640b72f55241acdfd129ae35cd67f31cb	closed	Kate Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-15 13:31:35+00	2	2026-12-15 13:34:55+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-15 13:34:55+00	2026-12-15 13:54:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27bba-0fa8-75bb-a62e-0bc3658737a2	92506bfe-dd52-4c77-a3fa-76afd967c566	\\x0fcb5a80240fadbec0ae0c7e4c89f8a533973934a913ae503b8a36d5edc48538	closed	Jamal Garcia	\N	\N	\N	en	2026-12-15 22:02:01+00	2	2026-12-15 22:12:05+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-15 22:12:05+00	2026-12-15 22:32:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27900-a880-7ede-acb4-204f31c5af83	e96e2b17-fe7f-40c2-ad49-6e45b4374c5f	\\x125ac996c6b7b342ac923c5f6a5aa03019d5bb8ccbaf7444361ffca2bd52408b	closed	Jamal Ito	\N	\N	https://www.brighthomes.example/contact	en	2026-12-15 09:20:16+00	2	2026-12-15 09:31:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-15 09:31:15+00	2026-12-15 09:51:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27941-d030-7797-9174-267b154309a3	634ead59-ba36-4935-b5a8-8439025edd9e	\\x9b9747114605c372b4221bfae0dc6d439deae2543fae429307005c09ecf55bee	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-15 10:31:26+00	2	2026-12-15 10:32:03+00	\N	2026-12-15 10:31:26+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-15 10:32:03+00	2026-12-15 10:52:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27fdd-a978-7924-92c8-0d075d3aa30f	92a98145-f7f9-46ce-b28a-4f752e24fb7e	\\x3ccf3b8eec8661d262801ef352ec730017b295bb4d26f2ee4b961509f13c6965	closed	Frank Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-16 17:19:23+00	2	2026-12-16 17:21:16+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-16 17:21:16+00	2026-12-16 17:41:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27fc2-f1a0-7e2a-9b93-51431088513a	a542f5c8-d91d-4bef-b81c-91bdcfd82f92	\\xe0ed776ea9cda863a512a42580f704c182cb022e1ac793043b0573f9e803e143	closed	Hiro Ito	\N	\N	\N	en	2026-12-16 16:50:12+00	2	2026-12-16 16:52:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-16 16:52:10+00	2026-12-16 17:12:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27e72-3298-784d-b311-aaf96dd4c9dc	6797fcb2-5a89-416f-8c7d-cb1e0fe2e552	\\x9268065cc77ce0e4cb080a421f23fbc6f841b7e687ec12e95b71d635412a02b3	closed	Jamal Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-16 10:42:23+00	2	2026-12-16 10:43:32+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-16 10:43:32+00	2026-12-16 11:03:32+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27ec7-d860-7994-984c-516227ae3ce7	3dcdd74e-f1f1-4136-868c-5ac7fe61a881	\\xec5c26c9ab3b37dec711732a577e02ba005215253dfe307b64c546d10b7933cf	closed	Irene Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-16 12:15:56+00	2	2026-12-16 12:16:39+00	\N	2026-12-16 12:15:56+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-16 12:16:39+00	2026-12-16 12:36:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27ca1-df68-7161-b27f-72a2cf5abb24	8c763fcc-5d29-4085-bbdb-fca38e3c1c2f	\\x5b684391fb53806997b04863b4b4ee10fb9d086b0fa8a560077943d8de09445a	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-16 02:15:13+00	2	2026-12-16 02:17:10+00	\N	2026-12-16 02:15:13+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-16 02:17:10+00	2026-12-16 02:37:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ca44-c5fc-7787-9191-d712514c1e1a	9f3ab7c4-f5b2-4b0b-8fd0-a69119a6d89b	\\xcde3c5ee6147d86befe41e782c463f12dc8477fac68ed48452fe2d2ddc29114b	waiting	Ada	\N	\N	\N	\N	2026-12-31 04:03:54.492818+00	1	2026-12-31 04:03:54.492818+00	2026-12-31 04:03:54.492818+00	\N	\N	\N	\N	\N	2026-12-31 04:08:00+00	0	0	0	\N	\N	0	\N	0	f	\N	\N	2026-12-31 04:03:56.492818+00	\N
01a28593-0ac0-7cd5-8d95-a7071f44f562	43e3f473-5797-4e61-a98a-1b50726691b2	\\x826a71537eee3f9e5961a173045599174d2e27eaa1359810d14e64a5e5534be7	closed	Frank Ito	\N	\N	https://www.brighthomes.example/contact	en	2026-12-17 19:55:36+00	2	2026-12-17 19:55:56+00	\N	2026-12-17 19:55:36+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 19:55:56+00	2026-12-17 20:15:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a284f4-4a20-744e-a3fc-211b53c6611f	a1c74e07-d5ee-4a44-a636-3aa86c83dab2	\\x903271640faa28ca7acfd59ad790116cc0ba2158446ca9f485011b4da207ea12	closed	Ben Okafor	\N	\N	\N	en	2026-12-17 17:02:12+00	2	2026-12-17 17:03:37+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 17:03:37+00	2026-12-17 17:23:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2833a-70d8-7145-9a0a-24bfda0452de	44fe0cad-f866-4d35-9b9f-04f8e27dd483	\\x43276f3c8a430dfcbc95a007da5c9b4f5bffe9d0b9ba1c80802d7b665badf21b	closed	Ben Chen	\N	\N	https://www.brighthomes.example/	en	2026-12-17 08:59:35+00	2	2026-12-17 09:05:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 09:05:42+00	2026-12-17 09:25:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a282b0-5d30-784e-ae67-29cff9fb8fe6	3723f3bb-23c6-46c7-b76a-ab5950335fc3	\\x844d0702e5cc0f97eb9cfe888743de1075b2d50b1ef5948a1d761410da7e677e	closed	Ben Okafor	\N	\N	https://www.brighthomes.example/	en	2026-12-17 06:28:46+00	2	2026-12-17 06:37:41+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-17 06:37:41+00	2026-12-17 06:57:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28428-89f8-7b63-aecf-6b5f6913fdcc	1e47da65-bac2-4703-bb7c-e163b7046174	\\xdf81f8d471174a3745c877b008476e521073cd6003cb09e17d5068607cf509f6	closed	Luis Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-17 13:19:39+00	2	2026-12-17 13:20:37+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-17 13:20:37+00	2026-12-17 13:40:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2837d-daa8-7ebf-badf-781d3ba3c93e	df2c2d51-cf6b-4ec7-b99b-38c8096b6ef4	\\x8d5e56a4482d0b9b89c4ea4a9b988822f059a619da3d730040e7af256a5fe369	closed	Luis Adams	\N	\N	https://www.brighthomes.example/	en	2026-12-17 10:13:13+00	2	2026-12-17 10:23:57+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 10:23:57+00	2026-12-17 10:43:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a281eb-82a8-7569-8109-e3b835199e2f	0dc5f47e-d61d-4299-b0c1-25ba8857cfde	\\xcd80506a69271b05b16a3a991da820f65d62908aa517b5a3173d8b56b2beae16	closed	Luis Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-17 02:53:45+00	2	2026-12-17 03:49:52+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 03:49:52+00	2026-12-17 04:09:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a284a8-6c40-721b-9c66-d6d0accb2b28	2de9a9f4-6c88-4a11-8837-fea8dd8d4e41	\\xebdd80816022d66efdf27b0a1e8deb56f2f302cc0437ecc24835a2cf6aa2c594	closed	Frank Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-17 15:39:20+00	2	2026-12-17 15:47:18+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-17 15:47:18+00	2026-12-17 16:07:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2834c-6298-7437-99d2-ff0021aeea44	b7cc66a7-76c5-4dba-9d9d-a704ec13a1e6	\\xc6117cd652caa8b69a9ba269b67d427bac2cfc5143df0c0858bcd368ff53b7f9	closed	Diego Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-17 09:19:11+00	2	2026-12-17 09:21:14+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-17 09:21:14+00	2026-12-17 09:41:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2856e-67d8-7d8f-a7b9-dcc53853cd2e	1c66d8be-2b0c-497e-a23f-37bca27db943	\\x38ef7a280ef7d8c36cfd939f3d1554c8912584190730e690f3902d8943efb4a4	closed	Frank Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-17 19:15:35+00	2	2026-12-17 19:42:54+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-17 19:42:54+00	2026-12-17 20:02:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28816-a090-78d6-96ae-3d7c2b9aed7a	77b27d2a-7529-4d6d-be56-7ffa5ff90b2a	\\x97b9a112b997315d65272ead5915509dc0081d31f6532c81628af9a7c563b8f8	closed	Kate Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-18 07:38:34+00	2	2026-12-18 07:48:07+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-18 07:48:07+00	2026-12-18 08:08:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28978-f398-7175-9a07-dcc56c6f5ae1	d3406b29-545c-4fb4-a8c2-1b3e0bcf7cca	\\x44209f0038e2a275184f7e8267efea86ec3a897a515638458a74b11520cc43f8	closed	Frank Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-18 14:05:35+00	2	2026-12-18 14:07:11+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-18 14:07:11+00	2026-12-18 14:27:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a288a8-da28-7380-a329-d153bcac1d17	018ab45a-e259-42ff-8289-d63eb5e3d133	\\xe16111436b38930cc68cdd7191ed407379a2a252392a61b7aa6211c53d671dcf	closed	Elena Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-18 10:18:17+00	2	2026-12-18 10:19:40+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-18 10:19:40+00	2026-12-18 10:39:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2895e-10c8-7768-a7f3-d9b17678ce8b	157d2e59-a416-4d55-be77-07a7cb437a72	\\x6010659188752b7d80b83911b24210c264d181c8c7e75ae637691de60f1efd8f	closed	Luis Okafor	\N	\N	https://www.brighthomes.example/contact	en	2026-12-18 13:36:13+00	2	2026-12-18 13:40:25+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-18 13:40:25+00	2026-12-18 14:00:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a287f7-be50-7d80-aac6-fe926993fecd	b47f1969-aa73-4c6c-b958-bfdf22feab5c	\\xed29c426909b2b6e72b46265e028ed8f57f3c459f1920b0de8c5531f198b2420	closed	Jamal Rossi	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-18 07:04:50+00	2	2026-12-18 07:11:03+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-18 07:11:03+00	2026-12-18 07:31:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28e2b-7370-7d55-be7d-23edcef85967	0807e4bc-f382-4a80-8beb-e85a86c35ea0	\\xc6b264b19cffc2a361b83198cf0b0c8ec1c41da25e22befa0ec9dd4e4f2df26c	closed	Gwen Okafor	\N	\N	\N	en	2026-12-19 11:59:02+00	2	2026-12-19 12:03:30+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-19 12:03:30+00	2026-12-19 12:23:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28d50-4610-7da1-a28c-deb69130d16a	5bd3af3d-5074-4738-b134-abe9a7f6b704	\\x30701c6fe4bfce58d27dab16907a9fc130419874fd0b0865a82e91bd7d81ab4b	closed	Irene Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-19 07:59:38+00	2	2026-12-19 08:00:04+00	\N	2026-12-19 07:59:38+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-19 08:00:04+00	2026-12-19 08:20:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a292ca-1d28-76df-a3d6-64337f571b5c	9fb2e1b0-f142-4b59-ab12-342e5912c0e8	\\x0634a545689a2541b2159212a23fdc4f0e33fc3a3c887fe26aef660bc7c7adf7	closed	Elena Chen	\N	\N	\N	en	2026-12-20 09:30:49+00	2	2026-12-20 09:36:59+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-20 09:36:59+00	2026-12-20 09:56:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a299a6-5300-7563-a876-ceef787f40b7	7a69789f-a361-4c86-8df4-0b09ce09e499	\\x05974a667978d66c7ae96178c089cb440455391f6bed8a1af5583c7dd9c82e79	closed	Aisha Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-21 17:29:04+00	2	2026-12-21 17:34:36+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-21 17:34:36+00	2026-12-21 17:54:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a297e1-b3e8-7e2a-9005-92ca154c7113	3c07bbc7-8641-407f-8087-f951b73b5256	\\x952982fc1df10997c96eea06f9ce9d92cea2d7e529e12c135a41115ef123c6c7	closed	Aisha Chen	\N	\N	\N	en	2026-12-21 09:14:41+00	2	2026-12-21 09:15:39+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-21 09:15:39+00	2026-12-21 09:35:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a297cc-a548-7cd5-bd08-94bbf15fe6d8	cb9992c8-5d0e-4c05-839e-11887f1fa0ce	\\xb0f03c4fcfa4012f7550278953c0e3efc3d3f8a52a89edbb978a21b08f2be880	closed	Ben Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-21 08:51:41+00	2	2026-12-21 08:52:43+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-21 08:52:43+00	2026-12-21 09:12:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a299b4-2228-7adc-a56b-88580388f785	db00a2e2-b941-48ae-9566-fb05b8bb9b37	\\xfaf1c37385a521b7cb3590344324286faa89de04f661f8823bdcb83764f7cbea	closed	Chloe Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-21 17:44:09+00	2	2026-12-21 17:52:36+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-21 17:52:36+00	2026-12-21 18:12:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2977c-1448-74cc-b588-91b897f40587	52bfdef3-6111-42af-9855-ac3d18f59221	\\x06e44dac95ec6477e3fb09c93e805723768107abea6b70b72910f5ead699fdf7	closed	Frank Ito	\N	\N	\N	en	2026-12-21 07:23:41+00	1	2026-12-21 07:23:41+00	2026-12-21 07:23:41+00	\N	\N	\N	\N	2026-12-21 07:43:41+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29806-1468-7e60-8d1d-e88145f09cba	97d397e3-0312-4b16-89fc-8884c1ba7ba9	\\xde6e209112fd44d77815457cd4ea4e965f07750f1c99eba373939e29d49fcb03	closed	Aisha Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-21 09:54:25+00	2	2026-12-21 09:59:42+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-21 09:59:42+00	2026-12-21 10:19:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a297f0-d6e8-7b46-9e8c-e29b645e2a4d	d652acba-bbf4-4538-88bb-afffc36e1437	\\x1b7dccc88f0ed282a72a47db4be0dcaf030426f33819562d8d5e9a59161f721f	closed	Jamal Okafor	\N	\N	https://www.brighthomes.example/	en	2026-12-21 09:31:13+00	2	2026-12-21 09:34:21+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-21 09:34:21+00	2026-12-21 09:54:21+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29dd2-2648-74ee-9da4-fb5fe2cdddc6	5f6926cb-ef61-4a64-869b-c73ad7eb89aa	\\x6165afa802d3230a5d7fbf5526630aff578afd1e13726704ace6e5d17f4e5d9c	closed	Kate Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-22 12:55:25+00	2	2026-12-22 12:56:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 12:56:15+00	2026-12-22 13:16:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29efc-1f88-72eb-abec-9142d8ec8fd2	0501db50-847d-44a3-bfe1-e4f78c619556	\\xad845e09395f9c5be13f304ce3792a0fe4cc71a77b3c3430c5fdf7af54a2395c	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-22 18:20:53+00	2	2026-12-22 19:09:48+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-22 19:09:48+00	2026-12-22 19:29:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29dec-0f18-7d57-b8e2-b421934d68ed	373fcc3e-c013-4389-bed5-be7e2f720414	\\x94d954877c07890982bd131d67b8887dd32ea817f611be433f783d835181daa5	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-22 13:23:43+00	2	2026-12-22 13:25:20+00	\N	2026-12-22 13:23:43+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-22 13:25:20+00	2026-12-22 13:45:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29cd3-f410-7926-9155-c7a7f441a040	eef3f5c6-884e-41c6-aa6c-8043fa592b42	\\x84adcdec95617df350c7319d03a300aac0f9157f18fb4784e7afd1a8936fd444	closed	Kate Davis	\N	\N	https://www.brighthomes.example/	en	2026-12-22 08:17:46+00	2	2026-12-22 08:18:34+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 08:18:34+00	2026-12-22 08:38:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29f13-1670-78e9-b36b-35271187cf54	b73d4a54-8ff3-4f0a-931a-3c36cf7fd707	\\xbb05a7ded309586241b73b16c9eafbe6f45515009f73e4b5682f59473dc77a2e	closed	Irene Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-22 18:45:58+00	2	2026-12-22 18:56:39+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-22 18:56:39+00	2026-12-22 19:16:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29ce1-1f28-72b3-aa82-f05810f7caae	9dc86e6a-6e23-489b-a47f-33406989e3ef	\\x5b4cc71d2412f24b2bca038f3a7577c1e8467c446c4d5f396eb63132e93e0cfe	closed	Elena Walker	\N	\N	\N	en	2026-12-22 08:32:09+00	2	2026-12-22 08:35:03+00	\N	2026-12-22 08:32:09+00	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 08:35:03+00	2026-12-22 08:55:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29c6a-7ff8-77e0-9246-3a9c9a8e35a6	bfad20b6-0c3a-4034-99e6-138d51ff5307	\\x78667c34bb85be99b543c372a7c8d45da3b1859c3301b16437e72c03e852aadc	closed	Frank Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-22 06:22:35+00	2	2026-12-22 06:50:28+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 06:50:28+00	2026-12-22 07:10:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29e3e-bb28-735d-8cb1-34b8da60b8a0	21401541-7436-4f2c-b023-82f2b635056c	\\xed97b62b993f64e47e08e47324f56e4e543a30e651aab2df442ab42fe5d06f03	closed	Ben Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-22 14:54:01+00	2	2026-12-22 14:55:10+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 14:55:10+00	2026-12-22 15:15:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29cf7-52c0-79d3-a49d-c3a9794b0956	0db8a851-3cfa-4ca0-bde8-25d591bb836f	\\xb46fa87bc37f31f0d6f90db74c524a2da724c1df814dbc07dd7c42de9e44b37a	closed	Ben Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-12-22 08:56:24+00	2	2026-12-22 08:58:17+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-22 08:58:17+00	2026-12-22 09:18:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a19e-b6d8-7070-b223-0f73bc040870	412a8a08-7d3e-4f00-b4cc-97f62c9cfb65	\\x0819c03d89aa22c979f74215cbcd43402ab371f6364e25720dc46ee7a98b15c7	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-23 06:37:43+00	1	2026-12-23 06:37:43+00	2026-12-23 06:37:43+00	\N	\N	\N	\N	2026-12-23 06:57:43+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a1c5-1710-7c48-b3bf-f487fc6d4888	fa37e089-4777-474c-8656-855185158536	\\x3cdd42469d56113380857495517e44884c2e53f9817c341aff18665e6948f2eb	closed	Irene Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-12-23 07:19:38+00	2	2026-12-23 07:20:29+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-23 07:20:29+00	2026-12-23 07:40:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a318-23f0-747b-8654-1f1b7db32058	37da8ed1-141f-48bc-b594-d2b319d77159	\\x2e31a23b210898d9b76d3354ea7544838a2743d915500cffbdb81fbde94b9b40	closed	Chloe Chen	\N	\N	\N	en	2026-12-23 13:29:58+00	2	2026-12-23 13:34:59+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-23 13:34:59+00	2026-12-23 13:54:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a227-ff60-7b24-9d42-5387c0bb66e6	7283aeaf-0464-498a-b44e-336882b91ee6	\\x06f3d1064b8de11f3fbcfe247a61f4c67dafe6e8c966c3b3c971b2b3b8f91833	closed	Luis Nguyen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-23 09:07:40+00	2	2026-12-23 09:08:35+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-23 09:08:35+00	2026-12-23 09:28:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a1f4-a2f0-75a2-8682-6cc87c2a3f2b	7275d9eb-c233-48e2-b04f-bc13f915cbcb	\\x6077de57ddee7b2400da3e1197b1c630980c2ae4cbc4ee69461b88741842cb7f	closed	Aisha Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-23 08:11:34+00	2	2026-12-23 08:14:09+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-23 08:14:09+00	2026-12-23 08:34:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a2da-7eb0-715b-99f4-e813e44d41e5	795e4a22-6ff4-40e6-92b9-9860782f01cc	\\xf7b040dedfb93110700a7e3b4af987b58e75800d1f32e973606d3bf467785ca6	closed	Hiro Rossi	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-23 12:22:38+00	2	2026-12-23 12:28:25+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-23 12:28:25+00	2026-12-23 12:48:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a456-1a60-7df1-9b25-0da7a9d5e458	44648917-5a5d-404d-9135-8c4454bd4e0c	\\xf60b60d2573cd99905490795ff1361ef8e9da02b268d92174f549acf62a448ea	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-23 19:17:16+00	2	2026-12-23 19:31:59+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-23 19:31:59+00	2026-12-23 19:51:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a8d3-3258-74a5-a26a-1892abdebc29	9da1232a-2976-417e-83b0-1b04b72b2bdf	\\x97501c2a08c0d0bc263d44611c2c7533ad4f1dd30d8107c1f39045e49ff2c4aa	closed	Irene Davis	\N	\N	\N	en	2026-12-24 16:12:23+00	2	2026-12-24 16:15:09+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-24 16:15:09+00	2026-12-24 16:35:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a725-1110-7042-8989-cbf05458d54c	a5eeab63-0781-43d5-8fb0-ff8972b1afac	\\xaf886f3c85e871529d6bb97182e258fb3f3fccf65639ccaeadc72f7264de0735	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-24 08:22:34+00	2	2026-12-24 08:26:36+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-24 08:26:36+00	2026-12-24 08:46:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a76a-cca0-7e40-9414-a735770f96d7	4c0f1bcf-57b5-41b1-ad14-4fc77f018ea6	\\x9bf179bfceca60b45b18c1ee719b689a3c5fbb8cc226518d1f683d78711b5e46	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-24 09:38:44+00	2	2026-12-24 09:39:46+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-24 09:39:46+00	2026-12-24 09:59:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a87c-4470-7be7-ad63-d66f5cfbf873	01781632-8b6a-4849-883b-c9195506aae3	\\x7bd58c31ef00d19c43eb59fe646666fffed634a2a2423fc5f9e878cd649c83f1	closed	Luis Adams	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-24 14:37:26+00	2	2026-12-24 14:38:26+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-24 14:38:26+00	2026-12-24 14:58:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ab1d-9b70-7847-b6e3-d912c95feb02	24483049-161f-4f98-8285-db87f9def660	\\x37a75fdf79278450f9cb255528696900bf2cb961a42a826731d533e00eee821f	closed	Luis Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-25 02:52:54+00	2	2026-12-25 03:20:28+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-25 03:20:28+00	2026-12-25 03:40:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ae54-9af0-7a09-84d1-115f1e96e77b	719889e9-0998-44ba-afac-81323e35e2ae	\\x8538841e7fce285e47a1d5026dfad8cdb7efd0b9392a118639bdc72d483f795a	closed	Chloe Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-25 17:51:50+00	2	2026-12-25 17:55:06+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-25 17:55:06+00	2026-12-25 18:15:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2add3-68b8-7c83-ad02-953648f7b0f7	9cf31055-8209-44f3-b563-643091a74eb9	\\x65e2a4928ff2d76508b7e92f9752f50736d36969fec9ef0ba554f2ad49d1f62d	closed	Ben Walker	\N	\N	\N	en	2026-12-25 15:30:43+00	2	2026-12-25 15:31:38+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-25 15:31:38+00	2026-12-25 15:51:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ac8b-e4f8-7d7e-9aa0-8c5a42038d2f	30053d0a-803b-4b53-b3da-76448501de94	\\x5e12ba55d673a950bfc09d728207b1a1e04199537ed65e7c90f1641940612243	closed	Aisha Adams	\N	\N	\N	en	2026-12-25 09:32:59+00	2	2026-12-25 09:34:30+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-25 09:34:30+00	2026-12-25 09:54:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2acb6-63e0-7ff2-b493-c83aed0bb480	80d5884e-c846-4e62-8c04-8c1b946af803	\\xcb3573445bb9e7c5ea1f930b9f3ae1d586846603232c779c3d219f5238e2ec8b	closed	Diego Nguyen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-25 10:19:24+00	2	2026-12-25 10:27:27+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-25 10:27:27+00	2026-12-25 10:47:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2adc0-3e78-7182-be78-d1e1c7bd839e	1ef5647c-e9d3-4a84-b324-7129c6a05198	\\x49794fa18e8f26827b298678d9a1917ed66aaed28e8102d25e34c4283095e959	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-25 15:09:47+00	2	2026-12-25 15:11:50+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-25 15:11:50+00	2026-12-25 15:31:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b159-b8e8-7560-9a66-cb7bf4a8ca0c	91c3541a-5ace-4dd7-b808-2d3bf844941a	\\x478812f8ea90d2b572564d32bccef9b02a43151f2e17611245a7785e43ce06b3	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-26 07:56:17+00	2	2026-12-26 07:57:26+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-26 07:57:26+00	2026-12-26 08:17:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b147-ee38-7706-9c57-cf63c76b129c	fe684aef-d579-469d-9e58-b0c3400c7e8c	\\xe83555a8891f9edca1f6ad9a954bd15e90fd0ec95ae1c942a41db4976fddfb30	closed	Luis Davis	\N	\N	https://www.brighthomes.example/contact	en	2026-12-26 07:36:51+00	2	2026-12-26 07:38:22+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-26 07:38:22+00	2026-12-26 07:58:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b7b1-2690-7c0f-8f88-cd34e9063037	c8cbefe9-1033-4ddf-bf46-801ab74324e1	\\x60d97a9b7d9c1f08df7c70acce157a426dd0cfa1c49460ab07e777181c50898c	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-27 13:29:30+00	2	2026-12-27 13:30:27+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-27 13:30:27+00	2026-12-27 13:50:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b75e-7e68-7d55-b0ce-35f4968cf701	cf1ce701-d7b0-4b3b-9d66-dab3c06b25eb	\\xbb6771c971d5b5c816f9a346e4caeb937f9f6e1d51b7b1a5738e35a350456e0d	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-27 11:59:13+00	2	2026-12-27 12:06:15+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-27 12:06:15+00	2026-12-27 12:26:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bbce-6378-7a68-8f51-564938543296	77aea685-07ce-43e3-b5f5-560c8c481b79	\\xec29971e31767f305d79a1b5578f9138f66dac27db37bc559bed432c3b7e1f90	closed	Irene Rossi	\N	\N	\N	en	2026-12-28 08:39:55+00	2	2026-12-28 08:47:46+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-28 08:47:46+00	2026-12-28 09:07:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bdeb-c150-754f-912c-a38364c2e102	e1c05455-992e-46da-92cb-e3a88c17a860	\\xf71e228de168e808de20a54f5433c15d355b57e00b62fa0f0740a0060529c34c	closed	Irene Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-28 18:31:14+00	2	2026-12-28 18:36:42+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-28 18:36:42+00	2026-12-28 18:56:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bc27-39a8-7a73-938b-ce1e3db490fe	54f3d0b7-02f0-44d4-99d5-8d48e44e655e	\\xa8afee856ebf678a2dacdb23771a2bacac6ed5861835eaabda429f01c7029d37	closed	Diego Garcia	\N	\N	\N	en	2026-12-28 10:16:57+00	1	2026-12-28 10:16:57+00	2026-12-28 10:16:57+00	\N	\N	\N	\N	2026-12-28 10:36:57+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bded-e430-7e4e-99bd-cd81dbe1d235	78bd149a-c072-479f-bc77-31d0e1fa6fcf	\\x63cc388cc2aab670864ce434fd1e41e63f409e10897875dbabf2115587ea1b40	closed	Chloe Davis	\N	\N	\N	en	2026-12-28 18:33:34+00	2	2026-12-28 18:45:24+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-28 18:45:24+00	2026-12-28 19:05:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c2f2-c5e0-766f-b5d5-647796fc7dd9	28a1fe20-5c9b-4f25-96c4-ff75a8b9d949	\\x57f708ba21181a786b1ca61e2a8c1255695a3e9d596953c0b0a5be713f7e35e7	closed	Hiro Adams	\N	\N	\N	en	2026-12-29 17:57:00+00	2	2026-12-29 18:00:21+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-29 18:00:21+00	2026-12-29 18:20:21+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c352-1450-764a-ba70-409d29dcc6e0	fc0bb91d-49f0-4d60-9abb-7553ea45236d	\\x473f86fc440051b165b92829e4b3ca08b28a2b23ee8ee97f082e9777113ef985	closed	Irene Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-29 19:41:06+00	2	2026-12-29 19:53:48+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-29 19:53:48+00	2026-12-29 20:13:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c146-9c80-7049-9a8e-4c95622b7170	f24a691d-10e7-4324-b1a4-6257ab832991	\\x78e9e15c6706f3295916154bcd30fabf557274ee043a8fe9459cf5d822df5ae8	closed	Frank Adams	\N	\N	\N	en	2026-12-29 10:09:20+00	2	2026-12-29 10:10:00+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-29 10:10:00+00	2026-12-29 10:30:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c332-99b8-75c3-8e40-4be5ec1b464f	a0116e40-dfd3-40ca-a000-98275807ae37	\\xe9de70e37434064a38588e0dac5a56d98d325e6d0e9c42138283d152515c23e9	closed	Ben Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-29 19:06:43+00	1	2026-12-29 19:06:43+00	2026-12-29 19:06:43+00	\N	\N	\N	\N	2026-12-29 19:26:43+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c139-4288-7ab7-93cc-f6e49e8cb602	a77467aa-4acf-4107-8edc-7b6311146f35	\\x55fa1c18fc1d4412bbcd19b37024a972768b7106369b2b13a8c8f224727d8be0	closed	Chloe Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-29 09:54:45+00	2	2026-12-29 10:00:41+00	\N	\N	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	2026-12-29 10:00:41+00	2026-12-29 10:20:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c0ef-83a0-7eab-8473-6749e48d7b04	2d9d140c-e3a9-426e-8a11-c7c46eeeff44	\\x8fd0b7b1c0af9193aa5675ee2b210488a491ff2a009e84b63896807fd3d4e90f	closed	Irene Garcia	\N	\N	https://www.brighthomes.example/prices	en	2026-12-29 08:34:12+00	2	2026-12-29 08:35:48+00	\N	\N	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-29 08:35:48+00	2026-12-29 08:55:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c0cd-da70-71fc-b184-1e1ad63623ec	ec600b74-d103-4d9d-b825-9e1eee279924	\\x46cec9af0eaa7e0a66ad40b0486c8fc3d79f8966297e1dca5e472743c900f3ea	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/contact	en	2026-12-29 07:57:26+00	2	2026-12-29 07:57:54+00	\N	2026-12-29 07:57:26+00	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	2026-12-29 07:57:54+00	2026-12-29 08:17:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
\.


--
-- Data for Name: customer_reach; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.customer_reach (conversation_id, told_seq, look_at, looked_at, delivery_id, unreached_reason, is_untold, phone, texted_at, confirmed_at, corrections, consent_phone, consent_sentence, consent_at, email, has_new_text, phone_since_seq, landline_phone, consent_by) FROM stdin;
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	1	\N	2026-12-30 03:38:36.474297+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	1	\N	2026-12-30 21:03:39.026813+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2c8c4-0316-7ee7-84f1-27392b012de1	1	\N	2026-12-30 21:25:39.545378+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	1	\N	2026-12-31 01:02:41.585073+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	1	\N	2026-12-31 01:53:43.11101+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	1	\N	2026-12-31 02:35:44.127972+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	1	\N	2026-12-31 03:30:48.188047+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	1	\N	2026-12-31 03:25:46.665613+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N	\N
\.


--
-- Data for Name: customer_texts; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.customer_texts (id, phone, body, received_at, files, call_sid, call_state, due_at, consent_at, emergency_key, speech, speech_position, teammate_id, teammate_name) FROM stdin;
\.


--
-- Data for Name: daily_secrets; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.daily_secrets (ends_at, secret) FROM stdin;
2026-12-31 00:00:00+00	\\x439a54df05a8588423c19d11e3d7e50dfb2ef8292b7ef4bc937d3d20dc3ca9e1
2027-01-01 00:00:00+00	\\x9c5aa6c4a38e721ac838f0ef922d2fb9d3d9031303745a213150d2c937b90036
\.


--
-- Data for Name: dead_letters; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.dead_letters (id, received_at, event_id, name, reason, payload, replayed_at) FROM stdin;
\.


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.deliveries (id, event_id, conversation_id, recipient_id, recipient_name, recipient_role, phone, provider, kind, priority, facts, state, reason, code, resend, attempts, due_at, next_at, created_at, updated_at, told_with, acknowledged_at, text_after_s, shown_at, seen_at, taken_by, new_reason) FROM stdin;
01a2c4b0-401b-72da-9fc4-797a51af11bd	01a2c4b0-400e-72e3-9d74-e72a2e687a5c	\N	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-30 02:03:34.80374+00	\N	2026-12-30 02:03:34.803795+00	2026-12-30 02:03:35.232699+00	\N	\N	0	\N	\N	\N	\N
01a2c4b0-401b-7ce3-95fe-fabe2d9a4dab	01a2c4b0-400e-72e3-9d74-e72a2e687a5c	\N	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	test_notification	2	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-30 02:03:34.80374+00	\N	2026-12-30 02:03:34.803795+00	2026-12-30 02:03:35.235698+00	\N	\N	0	\N	\N	\N	\N
01a2c4b0-401b-7bf5-91d6-459144b30ea6	01a2c4b0-400e-72e3-9d74-e72a2e687a5c	\N	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-30 02:03:34.80374+00	\N	2026-12-30 02:03:34.803795+00	2026-12-30 02:03:35.253212+00	\N	\N	0	\N	\N	\N	\N
01a2c4e7-3114-74c0-ba81-6247a414eb72	01a2c4e7-3101-7dca-a9b4-bb112c1b5a33	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 03:03:35.435016+00	\N	2026-12-30 03:03:35.435051+00	2026-12-30 03:03:35.872309+00	\N	\N	0	\N	\N	\N	\N
01a2c4e7-3114-7873-83fc-086516f65f0f	01a2c4e7-3101-7dca-a9b4-bb112c1b5a33	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 03:03:35.435016+00	\N	2026-12-30 03:03:35.435051+00	2026-12-30 03:03:35.873905+00	\N	\N	0	\N	\N	\N	\N
01a2c4e7-3114-796c-b9fa-57fc6593ba91	01a2c4e7-3101-7dca-a9b4-bb112c1b5a33	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 03:03:35.435016+00	\N	2026-12-30 03:03:35.435051+00	2026-12-30 03:03:35.882641+00	\N	\N	0	\N	\N	\N	\N
01a2c582-d993-7903-b612-1520bc1b9885	01a2c582-d983-73df-b0f2-3558e2364326	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-30 05:53:36.652885+00	\N	2026-12-30 05:53:36.652927+00	2026-12-30 05:53:37.081043+00	\N	\N	0	\N	\N	\N	\N
01a2c582-d993-719e-be2d-25c57dd076bd	01a2c582-d983-73df-b0f2-3558e2364326	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-30 05:53:36.652885+00	\N	2026-12-30 05:53:36.652927+00	2026-12-30 05:53:37.095664+00	\N	\N	0	\N	\N	\N	\N
01a2c582-d993-7ec7-9ea1-6a67c2aa6919	01a2c582-d983-73df-b0f2-3558e2364326	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-30 05:53:36.652885+00	\N	2026-12-30 05:53:36.652927+00	2026-12-30 05:53:37.138681+00	\N	\N	0	\N	\N	\N	\N
01a2c582-db90-7be1-a24f-e4c1f044903d	01a2c582-db86-7d9b-b63b-eaffa8e306ea	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	customer_reply	3	{"preview": "Perfect, thank you!", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 05:53:37.163275+00	\N	2026-12-30 05:53:37.163323+00	2026-12-30 05:53:37.580962+00	\N	\N	0	\N	\N	\N	\N
01a2c582-db90-7e6f-b6c7-25c9a1d15088	01a2c582-db86-7d9b-b63b-eaffa8e306ea	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	customer_reply	2	{"preview": "Perfect, thank you!", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 05:53:37.163275+00	\N	2026-12-30 05:53:37.163323+00	2026-12-30 05:53:37.580057+00	\N	\N	0	\N	\N	\N	\N
01a2c582-db90-7935-ab11-510a44e9a22f	01a2c582-db86-7d9b-b63b-eaffa8e306ea	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	customer_reply	3	{"preview": "Perfect, thank you!", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-30 05:53:37.163275+00	\N	2026-12-30 05:53:37.163323+00	2026-12-30 05:53:37.59502+00	\N	\N	0	\N	\N	\N	\N
01a2c58a-310e-71ff-987d-652204829ac8	01a2c582-d993-7903-b612-1520bc1b9885	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	chat_taken	2	{"preview": "Sofia Reyes claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-30 06:01:37.800638+00	\N	2026-12-30 06:01:37.800677+00	2026-12-30 06:01:38.225232+00	\N	\N	0	\N	\N	\N	\N
01a2c58a-3123-7120-8989-9850c2eb023f	01a2c582-d993-7ec7-9ea1-6a67c2aa6919	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	chat_taken	3	{"preview": "Sofia Reyes claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-30 06:01:37.82053+00	\N	2026-12-30 06:01:37.820561+00	2026-12-30 06:01:38.239837+00	\N	\N	0	\N	\N	\N	\N
01a2c8c4-0327-7ea2-a650-0ad7b3a78f9d	01a2c8c4-0316-77e2-bf58-e4a1eb3b46a7	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	delivered	\N	\N	\N	1	2026-12-30 21:03:38.78137+00	\N	2026-12-30 21:03:38.781416+00	2026-12-30 21:03:39.211238+00	\N	\N	0	\N	\N	\N	\N
01a2c8c4-0327-7fa1-a33d-a7241e5beccf	01a2c8c4-0316-77e2-bf58-e4a1eb3b46a7	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	delivered	\N	\N	\N	1	2026-12-30 21:03:38.78137+00	\N	2026-12-30 21:03:38.781416+00	2026-12-30 21:03:39.214095+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a002-7ba7-b018-3a04339f2202	01a2c9ed-9ff5-715c-ad29-ca1294bf6528	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 02:28:43.133168+00	\N	2026-12-31 02:28:43.133207+00	2026-12-31 02:28:43.556675+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a002-7481-9586-6c705fb38d34	01a2c9ed-9ff5-715c-ad29-ca1294bf6528	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 02:28:43.133168+00	\N	2026-12-31 02:28:43.133207+00	2026-12-31 02:28:43.57101+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a05e-7cde-8069-2d11a31cc1b3	01a2c9ed-a053-7506-b556-8f0820b480b1	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 02:28:44.225845+00	\N	2026-12-31 02:28:43.225886+00	2026-12-31 02:35:44.664145+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-f159-790a-bbd6-a66a0ab47bb8	01a2ca15-04c6-766f-9200-54ce6cb8a999	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:12:45.394392+00	\N	2026-12-31 03:12:45.394422+00	2026-12-31 03:12:45.841499+00	\N	\N	0	\N	\N	\N	\N
01a2c8c4-0327-7666-9c46-c32d8f40e083	01a2c8c4-0316-77e2-bf58-e4a1eb3b46a7	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	delivered	\N	\N	\N	1	2026-12-30 21:03:38.78137+00	\N	2026-12-30 21:03:38.781416+00	2026-12-30 21:03:39.225852+00	\N	\N	0	\N	\N	\N	\N
01a2c968-d1e9-7a64-b818-f0d1d31f071b	01a2c968-d1da-76cb-80c8-744b48e821a8	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:03:39.618719+00	\N	2026-12-31 00:03:39.618764+00	2026-12-31 00:03:40.047527+00	\N	\N	0	\N	\N	\N	\N
01a2c968-d1e9-7b03-83d3-8adfed1849fd	01a2c968-d1da-76cb-80c8-744b48e821a8	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:03:39.618719+00	\N	2026-12-31 00:03:39.618764+00	2026-12-31 00:03:40.070401+00	\N	\N	0	\N	\N	\N	\N
01a2c968-d1e9-763a-bad1-ec81ab179438	01a2c968-d1da-76cb-80c8-744b48e821a8	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:03:39.618719+00	\N	2026-12-31 00:03:39.618764+00	2026-12-31 00:03:40.098787+00	\N	\N	0	\N	\N	\N	\N
01a2c969-be8c-7854-8a2e-24c115779237	01a2c968-d1e9-763a-bad1-ec81ab179438	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:04:40.201043+00	\N	2026-12-31 00:04:40.201079+00	2026-12-31 00:04:40.619519+00	\N	\N	0	\N	\N	\N	\N
01a2c969-be99-73b9-906c-6bd578a2ae9f	01a2c968-d1e9-7b03-83d3-8adfed1849fd	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:04:40.212853+00	\N	2026-12-31 00:04:40.212873+00	2026-12-31 00:04:40.640062+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9cfa-7f7c-911a-040a04820f1e	01a2c996-9ced-7faa-a7a6-9f95c3292642	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 00:53:40.72366+00	\N	2026-12-31 00:53:40.7237+00	2026-12-31 00:53:41.150478+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9cfa-7212-bcba-d4547e60d7b7	01a2c996-9ced-7faa-a7a6-9f95c3292642	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 00:53:40.72366+00	\N	2026-12-31 00:53:40.7237+00	2026-12-31 00:53:41.151825+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9cfa-716b-a2b2-37a06bcde09d	01a2c996-9ced-7faa-a7a6-9f95c3292642	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 00:53:40.72366+00	\N	2026-12-31 00:53:40.7237+00	2026-12-31 00:53:41.164561+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9edd-7e13-bf95-e7d344d8ce3f	01a2c996-9ecf-79ab-8a76-ba47952a8e85	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	delivered	\N	\N	\N	1	2026-12-31 00:53:42.205568+00	\N	2026-12-31 00:53:41.205608+00	2026-12-31 01:02:42.657367+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9edd-77c8-97da-a4ee752e2354	01a2c996-9ecf-79ab-8a76-ba47952a8e85	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Found it, water's off. Thank you!!", "waiting_s": 2760, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-31 00:53:42.205568+00	\N	2026-12-31 00:53:41.205608+00	2026-12-31 01:02:42.659132+00	\N	\N	0	\N	\N	\N	\N
01a2c996-9edd-7995-aaa8-7dcb3405c7ee	01a2c996-9ecf-79ab-8a76-ba47952a8e85	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	delivered	\N	\N	\N	1	2026-12-31 00:53:42.205568+00	\N	2026-12-31 00:53:41.205608+00	2026-12-31 01:02:42.69529+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a05e-71ac-8637-ffc90b52f5af	01a2c9ed-a053-7506-b556-8f0820b480b1	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 02:28:44.225845+00	\N	2026-12-31 02:28:43.225886+00	2026-12-31 02:35:44.665568+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-0664-7964-8995-8aad18a16a7f	01a2ca15-065b-7538-89f8-3bcbc61f742c	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 03:11:46.248913+00	\N	2026-12-31 03:11:45.248953+00	2026-12-31 03:12:45.799062+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-0664-7b64-97e0-b0f2509b3483	01a2ca15-065b-7538-89f8-3bcbc61f742c	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 03:11:46.248913+00	\N	2026-12-31 03:11:45.248953+00	2026-12-31 03:12:45.802677+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-0664-78d4-aa45-004eca798e31	01a2ca15-065b-7538-89f8-3bcbc61f742c	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 03:11:46.248913+00	\N	2026-12-31 03:11:45.248953+00	2026-12-31 03:12:45.831062+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1c7c-7d38-bb28-49bfedc17431	01a2ca1f-1c6e-79f8-8d4c-ff23ae138bf6	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	-2	{"locale": "es", "preview": "Ya estamos afuera. Ya vienen los bomberos.", "is_hazard": true, "waiting_s": 360, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:22:47.263825+00	\N	2026-12-31 03:22:46.263873+00	2026-12-31 03:25:47.71905+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d347-7c4c-b4a9-ab681bcd3768	01a2ca43-d337-7ac4-b4f1-b73c6979cb76	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 182, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 04:02:53.35566+00	\N	2026-12-31 04:02:52.355718+00	2026-12-31 04:03:53.855086+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a05e-75a8-9843-b35ecb6e02ac	01a2c9ed-a053-7506-b556-8f0820b480b1	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-31 02:28:44.225845+00	\N	2026-12-31 02:28:43.225886+00	2026-12-31 02:35:44.686608+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-04c6-7c82-9a22-2101dca38082	01a2ca15-04b9-743f-9ca2-8dad88815a70	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	-2	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "is_hazard": true, "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:11:44.831008+00	\N	2026-12-31 03:11:44.831077+00	2026-12-31 03:11:45.25519+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-04c6-766f-9200-54ce6cb8a999	01a2ca15-04b9-743f-9ca2-8dad88815a70	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	-1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "is_hazard": true, "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:11:44.831008+00	\N	2026-12-31 03:11:44.831077+00	2026-12-31 03:11:45.256796+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-04c6-7986-99ef-b7a46ad687a2	01a2ca15-04b9-743f-9ca2-8dad88815a70	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	-1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "is_hazard": true, "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:11:44.831008+00	\N	2026-12-31 03:11:44.831077+00	2026-12-31 03:11:45.268118+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d347-7cf1-aac0-4aa8dece17b6	01a2ca43-d337-7ac4-b4f1-b73c6979cb76	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 182, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 04:02:53.35566+00	\N	2026-12-31 04:02:52.355718+00	2026-12-31 04:03:53.821505+00	\N	\N	0	\N	\N	\N	\N
01a2c9ed-a002-7808-9e57-a0c0caf4aa71	01a2c9ed-9ff5-715c-ad29-ca1294bf6528	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-31 02:28:43.133168+00	\N	2026-12-31 02:28:43.133207+00	2026-12-31 02:28:43.555351+00	\N	\N	0	\N	\N	\N	\N
01a2ca15-f135-77ca-85a1-99e93a85dc5a	01a2ca15-04c6-7986-99ef-b7a46ad687a2	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:12:45.357297+00	\N	2026-12-31 03:12:45.35734+00	2026-12-31 03:12:45.828324+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1b5d-770f-a62c-f71ee44f9ffc	01a2ca1f-1b53-71d7-b913-9971c3cd2233	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:22:45.976596+00	\N	2026-12-31 03:22:45.976634+00	2026-12-31 03:22:46.395378+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1b5d-7138-a7e5-4da2d6a70d1c	01a2ca1f-1b53-71d7-b913-9971c3cd2233	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:22:45.976596+00	\N	2026-12-31 03:22:45.976634+00	2026-12-31 03:22:46.397414+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1b5d-7711-a022-60346dad773a	01a2ca1f-1b53-71d7-b913-9971c3cd2233	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:22:45.976596+00	\N	2026-12-31 03:22:45.976634+00	2026-12-31 03:22:46.40908+00	\N	\N	0	\N	\N	\N	\N
01a2ca26-7773-7acd-b671-be033b3f44d1	01a2ca26-7769-7ebb-9627-ffd10d30adef	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	customer_reply	3	{"preview": "ok thx", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:30:48.302494+00	\N	2026-12-31 03:30:48.302535+00	2026-12-31 03:30:48.719617+00	\N	\N	0	\N	\N	\N	\N
01a2ca26-7773-7352-9861-020e70c63189	01a2ca26-7769-7ebb-9627-ffd10d30adef	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	customer_reply	2	{"preview": "ok thx", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:30:48.302494+00	\N	2026-12-31 03:30:48.302535+00	2026-12-31 03:30:48.718437+00	\N	\N	0	\N	\N	\N	\N
01a2ca26-7773-750f-a141-c39f74f1de6a	01a2ca26-7769-7ebb-9627-ffd10d30adef	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	customer_reply	3	{"preview": "ok thx", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 03:30:48.302494+00	\N	2026-12-31 03:30:48.302535+00	2026-12-31 03:30:48.729004+00	\N	\N	0	\N	\N	\N	\N
01a2ca3a-a019-77d3-aa36-fd20ce494eff	01a2ca3a-a00f-78a1-b768-ccc5163050eb	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-31 03:52:49.429855+00	\N	2026-12-31 03:52:49.429901+00	2026-12-31 03:52:49.849825+00	\N	\N	0	\N	\N	\N	\N
01a2ca3a-a019-7178-a2e1-a3b295ee6304	01a2ca3a-a00f-78a1-b768-ccc5163050eb	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-31 03:52:49.429855+00	\N	2026-12-31 03:52:49.429901+00	2026-12-31 03:52:49.852298+00	\N	\N	0	\N	\N	\N	\N
01a2ca3a-a019-7611-b0ca-d3f7be075e27	01a2ca3a-a00f-78a1-b768-ccc5163050eb	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-31 03:52:49.429855+00	\N	2026-12-31 03:52:49.429901+00	2026-12-31 03:52:49.861531+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-7b8a-9b35-42f2d9b77a48	01a2ca41-0c34-788e-9a50-8a6172b2a50e	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 420, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	overtaken	\N	\N	0	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.347146+00	01a2ca41-0c3f-77dc-b3a5-909fe765f1e7	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-77dc-b3a5-909fe765f1e7	01a2ca41-0c2f-774b-bfd4-1c194ad9b968	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1321, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.782445+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d19e-7ef7-9696-e68c2d0e5ca0	01a2ca43-d194-7c2c-9b61-9917a15bdec4	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 04:02:51.92916+00	\N	2026-12-31 04:02:51.929208+00	2026-12-31 04:02:52.34865+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d19e-737f-9e5d-ae909a09797d	01a2ca43-d194-7c2c-9b61-9917a15bdec4	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 04:02:51.92916+00	\N	2026-12-31 04:02:51.929208+00	2026-12-31 04:02:52.353193+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d19e-7943-96de-b31d7443ca6a	01a2ca43-d194-7c2c-9b61-9917a15bdec4	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-31 04:02:51.92916+00	\N	2026-12-31 04:02:51.929208+00	2026-12-31 04:02:52.3626+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1c7c-7516-a226-e669877b0bd3	01a2ca1f-1c6e-79f8-8d4c-ff23ae138bf6	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	-1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "is_hazard": true, "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:22:47.263825+00	\N	2026-12-31 03:22:46.263873+00	2026-12-31 03:25:47.72387+00	\N	\N	0	\N	\N	\N	\N
01a2ca1f-1c7c-7cd0-bbc8-82427bbe216b	01a2ca1f-1c6e-79f8-8d4c-ff23ae138bf6	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	-1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "is_hazard": true, "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:22:47.263825+00	\N	2026-12-31 03:22:46.263873+00	2026-12-31 03:25:47.762068+00	\N	\N	0	\N	\N	\N	\N
01a2ca26-763f-7742-88a1-95deda1dd02f	01a2ca1f-1c7c-7cd0-bbc8-82427bbe216b	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:30:47.993271+00	\N	2026-12-31 03:30:47.99331+00	2026-12-31 03:30:48.413352+00	\N	\N	0	\N	\N	\N	\N
01a2ca26-764e-7d57-8145-90c455f9b15c	01a2ca1f-1c7c-7516-a226-e669877b0bd3	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-31 03:30:48.008232+00	\N	2026-12-31 03:30:48.008255+00	2026-12-31 03:30:48.428898+00	\N	\N	0	\N	\N	\N	\N
01a2ca2c-e24d-78f6-a6f2-1290ccae000e	01a2ca2c-e241-7e74-aec8-7ab1a510278b	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:37:48.871617+00	\N	2026-12-31 03:37:48.871667+00	2026-12-31 03:37:49.300855+00	\N	\N	0	\N	\N	\N	\N
01a2ca2c-e24d-76e4-a65f-09dc0eaff22c	01a2ca2c-e241-7e74-aec8-7ab1a510278b	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:37:48.871617+00	\N	2026-12-31 03:37:48.871667+00	2026-12-31 03:37:49.307514+00	\N	\N	0	\N	\N	\N	\N
01a2ca2c-e24d-76a2-beee-656752264747	01a2ca2c-e241-7e74-aec8-7ab1a510278b	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:37:48.871617+00	\N	2026-12-31 03:37:48.871667+00	2026-12-31 03:37:49.31691+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0aa4-71a7-823e-732f39f56067	01a2ca41-0a99-734c-8380-4f3435a34e39	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:59:49.918016+00	\N	2026-12-31 03:59:49.918055+00	2026-12-31 03:59:50.340353+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0aa4-7e18-acce-4b70b48398fa	01a2ca41-0a99-734c-8380-4f3435a34e39	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:59:49.918016+00	\N	2026-12-31 03:59:49.918055+00	2026-12-31 03:59:50.351617+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0aa4-7c26-9614-058323cea739	01a2ca41-0a99-734c-8380-4f3435a34e39	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 03:59:49.918016+00	\N	2026-12-31 03:59:49.918055+00	2026-12-31 03:59:50.388689+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-734a-a8aa-a476a8b3839b	01a2ca41-0c34-788e-9a50-8a6172b2a50e	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 420, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	overtaken	\N	\N	0	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.347146+00	01a2ca41-0c3f-7706-a832-9168ddf4b8f5	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-737c-86e3-ba1deaed13a2	01a2ca41-0c34-788e-9a50-8a6172b2a50e	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 420, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	overtaken	\N	\N	0	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.372002+00	01a2ca41-0c3f-77f4-9de4-2ba9c8e56253	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-7706-a832-9168ddf4b8f5	01a2ca41-0c2f-774b-bfd4-1c194ad9b968	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1321, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.776982+00	\N	\N	0	\N	\N	\N	\N
01a2ca41-0c3f-77f4-9de4-2ba9c8e56253	01a2ca41-0c2f-774b-bfd4-1c194ad9b968	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1321, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-31 03:59:51.331229+00	\N	2026-12-31 03:59:50.331282+00	2026-12-31 04:01:51.8052+00	\N	\N	0	\N	\N	\N	\N
01a2ca44-c609-74df-b823-49fd622b5932	01a2ca44-c5fd-75fb-83ec-afdb7ead8f45	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	delivered	\N	\N	\N	1	2026-12-31 04:03:54.499542+00	\N	2026-12-31 04:03:54.499611+00	2026-12-31 04:03:54.952011+00	\N	\N	0	\N	\N	\N	\N
01a2ca44-c609-7fb5-8dd0-237a57845930	01a2ca44-c5fd-75fb-83ec-afdb7ead8f45	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	delivered	\N	\N	\N	1	2026-12-31 04:03:54.499542+00	\N	2026-12-31 04:03:54.499611+00	2026-12-31 04:03:54.957276+00	\N	\N	0	\N	\N	\N	\N
01a2ca43-d347-7fc9-8c1f-df2f28642f01	01a2ca43-d337-7ac4-b4f1-b73c6979cb76	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 182, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-31 04:02:53.35566+00	\N	2026-12-31 04:02:52.355718+00	2026-12-31 04:03:53.922672+00	\N	\N	0	\N	\N	\N	\N
01a2ca44-c609-7a32-9f19-6f4dbf988fd7	01a2ca44-c5fd-75fb-83ec-afdb7ead8f45	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	manager	+14155552673	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	delivered	\N	\N	\N	1	2026-12-31 04:03:54.499542+00	\N	2026-12-31 04:03:54.499611+00	2026-12-31 04:03:54.979298+00	\N	\N	0	\N	\N	\N	\N
\.


--
-- Data for Name: duties; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.duties (group_id, recipient_id, until_at) FROM stdin;
\.


--
-- Data for Name: emergencies; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.emergencies (message_id, network, raised_at) FROM stdin;
01a2c582-d97b-71c4-9c29-690a912adb39	-5578823465283158633	2026-12-30 05:53:36.635148+00
01a2c582-d97b-71c4-9c29-690a912adb39	-5868098267553267265	2026-12-30 05:53:36.635148+00
01a2c582-d97b-71c4-9c29-690a912adb39	5578823465283158632	2026-12-30 05:53:36.635148+00
01a2c582-d97b-71c4-9c29-690a912adb39	5868098267553267264	2026-12-30 05:53:36.635148+00
01a2c968-d1cf-7164-89d8-eee3b8743691	1608470638050239297	2026-12-31 00:03:39.599615+00
01a2c968-d1cf-7164-89d8-eee3b8743691	5513840789184786334	2026-12-31 00:03:39.599615+00
01a2c968-d1cf-7164-89d8-eee3b8743691	-1608470638050239298	2026-12-31 00:03:39.599615+00
01a2c968-d1cf-7164-89d8-eee3b8743691	-5513840789184786335	2026-12-31 00:03:39.599615+00
01a2ca15-04b3-71a7-a858-e2c51b5d7cd5	1608470638050239296	2026-12-31 03:11:44.819609+00
01a2ca15-04b3-71a7-a858-e2c51b5d7cd5	5513840789184786335	2026-12-31 03:11:44.819609+00
01a2ca15-04b3-71a7-a858-e2c51b5d7cd5	-1608470638050239297	2026-12-31 03:11:44.819609+00
01a2ca15-04b3-71a7-a858-e2c51b5d7cd5	-5513840789184786336	2026-12-31 03:11:44.819609+00
01a2ca41-0a93-7603-a46f-a178402e0cc0	1608470638050239297	2026-12-31 03:59:49.90798+00
01a2ca41-0a93-7603-a46f-a178402e0cc0	5513840789184786334	2026-12-31 03:59:49.90798+00
\.


--
-- Data for Name: files; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.files (key, conversation_id, keep_until, seq, "position", kind, secret, media_type, bytes, small_bytes, width, height, duration_ms, removed_at, refused_at, sms_sid, fetch_at) FROM stdin;
01a2ca44-c6d3-7230-b6da-0e1165db77a4	01a2ca44-c5fc-7787-9191-d712514c1e1a	\N	1	0	photo	\\x35881d77d7e6af5a76fa1bd5ee41a2ec4cf74d7d97732ca6ce7b29b22b6a3db9	image/jpeg	25400	9791	390	780	\N	\N	\N	\N	\N
\.


--
-- Data for Name: follow_ups; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.follow_ups (conversation_id, user_id, due_at, notice_id) FROM stdin;
\.


--
-- Data for Name: heartbeats; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.heartbeats (service, beat_at) FROM stdin;
admin-api	2026-12-31 03:59:49.986445+00
chat-api	2026-12-31 03:59:50.137806+00
sms-notifier	2026-12-31 03:59:50.300673+00
\.


--
-- Data for Name: hooks; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.hooks (id, url, events, secrets, failing_since, off_reason, created_at, options, paused_until) FROM stdin;
\.


--
-- Data for Name: inbound_sms; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.inbound_sms (sid, received_at) FROM stdin;
	2026-12-31 04:03:33.09814+00
\.


--
-- Data for Name: inbox; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.inbox (consumer, event_id, received_at) FROM stdin;
sms-notifier	01a2c4b0-3fb7-7f0e-811b-3a6834aae762	2026-12-30 02:03:34.720676+00
sms-notifier	01a2c4b0-3fe4-7249-ac02-2fedaaf39a38	2026-12-30 02:03:34.783694+00
sms-notifier	01a2c4b0-400e-72e3-9d74-e72a2e687a5c	2026-12-30 02:03:34.803795+00
sms-notifier	01a2c4e7-3101-7dca-a9b4-bb112c1b5a33	2026-12-30 03:03:35.435051+00
sms-notifier	01a2c582-d983-73df-b0f2-3558e2364326	2026-12-30 05:53:36.652927+00
sms-notifier	01a2c582-db86-7d9b-b63b-eaffa8e306ea	2026-12-30 05:53:37.163323+00
sms-notifier	01a2c582-d993-7903-b612-1520bc1b9885	2026-12-30 06:01:37.800677+00
sms-notifier	01a2c582-d993-7ec7-9ea1-6a67c2aa6919	2026-12-30 06:01:37.820561+00
sms-notifier	01a2c8c4-0316-77e2-bf58-e4a1eb3b46a7	2026-12-30 21:03:38.781416+00
sms-notifier	01a2c968-d1da-76cb-80c8-744b48e821a8	2026-12-31 00:03:39.618764+00
sms-notifier	01a2c968-d1e9-763a-bad1-ec81ab179438	2026-12-31 00:04:40.201079+00
sms-notifier	01a2c968-d1e9-7b03-83d3-8adfed1849fd	2026-12-31 00:04:40.212873+00
sms-notifier	01a2c996-9ced-7faa-a7a6-9f95c3292642	2026-12-31 00:53:40.7237+00
sms-notifier	01a2c996-9ecf-79ab-8a76-ba47952a8e85	2026-12-31 00:53:41.205608+00
sms-notifier	01a2c9ed-9ff5-715c-ad29-ca1294bf6528	2026-12-31 02:28:43.133207+00
sms-notifier	01a2c9ed-a053-7506-b556-8f0820b480b1	2026-12-31 02:28:43.225886+00
sms-notifier	01a2ca15-04b9-743f-9ca2-8dad88815a70	2026-12-31 03:11:44.831077+00
sms-notifier	01a2ca15-065b-7538-89f8-3bcbc61f742c	2026-12-31 03:11:45.248953+00
sms-notifier	01a2ca15-04c6-7986-99ef-b7a46ad687a2	2026-12-31 03:12:45.35734+00
sms-notifier	01a2ca15-04c6-766f-9200-54ce6cb8a999	2026-12-31 03:12:45.394422+00
sms-notifier	01a2ca1f-1b53-71d7-b913-9971c3cd2233	2026-12-31 03:22:45.976634+00
sms-notifier	01a2ca1f-1c6e-79f8-8d4c-ff23ae138bf6	2026-12-31 03:22:46.263873+00
sms-notifier	01a2ca1f-1c7c-7cd0-bbc8-82427bbe216b	2026-12-31 03:30:47.99331+00
sms-notifier	01a2ca1f-1c7c-7516-a226-e669877b0bd3	2026-12-31 03:30:48.008255+00
sms-notifier	01a2ca26-7769-7ebb-9627-ffd10d30adef	2026-12-31 03:30:48.302535+00
sms-notifier	01a2ca2c-e241-7e74-aec8-7ab1a510278b	2026-12-31 03:37:48.871667+00
sms-notifier	01a2ca3a-a00f-78a1-b768-ccc5163050eb	2026-12-31 03:52:49.429901+00
sms-notifier	01a2ca41-0a99-734c-8380-4f3435a34e39	2026-12-31 03:59:49.918055+00
sms-notifier	01a2ca41-0c2f-774b-bfd4-1c194ad9b968	2026-12-31 03:59:50.331282+00
sms-notifier	01a2ca41-0c34-788e-9a50-8a6172b2a50e	2026-12-31 03:59:50.331282+00
sms-notifier	01a2ca43-d194-7c2c-9b61-9917a15bdec4	2026-12-31 04:02:51.929208+00
sms-notifier	01a2ca43-d337-7ac4-b4f1-b73c6979cb76	2026-12-31 04:02:52.355718+00
sms-notifier	01a2ca44-c5fd-75fb-83ec-afdb7ead8f45	2026-12-31 04:03:54.499611+00
\.


--
-- Data for Name: installations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.installations (origin, allowed, first_seen_at, last_seen_at) FROM stdin;
https://www.brighthomes.example	t	2026-12-30 03:03:35.312+00	2026-12-31 04:02:51.921916+00
\.


--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.invitations (id, token_hash, user_id, email, name, role, created_by, created_at, expires_at, used_at) FROM stdin;
\.


--
-- Data for Name: link_chats; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.link_chats (token_hash, conversation_id) FROM stdin;
\\x3125e85381839bef482cbb04398e89fa194bb5b6a177d9967befcb2e15abca9d	01a2ca3a-a00f-7617-bfc1-55850cb60aeb
\\x7cbcae58b020c35c8c42808bd9b702a64642400c0f79350a993863a806d9c1f4	01a2ca3a-a00f-7617-bfc1-55850cb60aeb
\\x5e6cf5dfa6427f93cb97174fb7e81c5281eb79c465ad483c1f8b60b7e081b0aa	01a2ca3a-a00f-7617-bfc1-55850cb60aeb
\.


--
-- Data for Name: links; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.links (token_hash, attempt_id, conversation_id, recipient_id, expires_at, spent_at, revoked_at) FROM stdin;
\\xce82dc60a4ec05f6557e2774940a0302db25c49144a393d7bd942731b6d87c00	01a2c4e7-311d-7a39-a0c9-d63f0adee2b6	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-01 03:03:35.453273+00	\N	\N
\\x4d18a22a9ce25118e88ad33f0df905f5b0d3c1248672997ee7af2ca7f837aa4e	01a2c4e7-311d-7574-8581-0b030f27660f	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-01 03:03:35.453763+00	\N	\N
\\xc6d6b4454ff2279c5fb080fd477711bde49950c02ceffea4fb481570c0c6bf9b	01a2c4e7-3132-7f44-b0c8-995af1a2557f	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-01 03:03:35.474341+00	\N	\N
\\x84588649b460bf953b89090546e848758595189bd8daa194b9859f7564ae78d5	01a2c582-d999-7bc3-9f56-fe0beeb1ae5b	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-01 05:53:36.665417+00	\N	\N
\\x5041b9f6116261980bd7967243ade629a7dc8c6fcd3b5294df8d844604a9e2d5	01a2c582-d9aa-7ec3-80c4-d20c6b281ba6	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-01 05:53:36.682853+00	\N	\N
\\x833b16cc8a8188db9775db5f14c895c2161fa4b69a5d1e973214fcb18a40f961	01a2c582-d9ce-79f3-a64d-f1180e4c7b94	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-01 05:53:36.71867+00	\N	\N
\\x81b1998b9b87d0f826d7f120fb81d95af1e1cefd4aeff84f9f5f0326891bbdc7	01a2c582-db90-7b1a-9127-92e7bc61bb8e	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-01 05:53:37.168978+00	\N	\N
\\x6f4d9950f68ea82697e4edb239a2fc95845cf11a15d32a7538a74ec45a1b74a0	01a2c582-db91-7fac-bc01-a47135ee9d39	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-01 05:53:37.169468+00	\N	\N
\\x9c83af77da7906611178595f57729e9f9e4a6dfd6798f63e0b35b7628fb4e4ef	01a2c582-db9e-7c25-94d3-f2769caa956a	01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-01 05:53:37.182318+00	\N	\N
\\x2e60e28e0ef3ef5d233f763b60b0b7cf656a0336cc1bc4df5e93291f2a690c5b	01a2c58a-3113-74f0-ab8e-a499fb1e49c6	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-01 06:01:37.81203+00	\N	\N
\\xad537b4c742a2e616d0ca05587d7bd77f10f5f3e32138ecf23ae2ef1770752d6	01a2c58a-3128-7c43-8a81-b1536c2d716d	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-01 06:01:37.832322+00	\N	\N
\\xd9a36792a858907c20abd84da678e9ffd31569e6ee31d7c7aedf75c9a4edd8d9	01a2c8c4-032c-79d3-ae23-32531100f82e	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-01 21:03:38.796417+00	\N	\N
\\xbeade23ce762f71f670b6264bce92188c48d3e390b21a7b56de82a9a9030e5ec	01a2c8c4-032d-7120-bedb-cf7c90738ffb	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-01 21:03:38.797213+00	\N	\N
\\x82b4c4ef4a9c2fb3219e97dbc38fbc88d8c23714e8fbcbd361fb4e6de0ee8d71	01a2c8c4-033b-77fb-b2d4-2eae30337554	01a2c8c4-0316-7ee7-84f1-27392b012de1	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-01 21:03:38.81162+00	\N	\N
\\xf8e4f4157585394cee1baf89339a10ff3989ab1275270245af69cd1d6487e37f	01a2c968-d1ef-72a0-adc1-b23ad1705243	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 00:03:39.631353+00	\N	\N
\\xf2b88119fe3d46742bd866f4384a18c45564e629589369fe5ffc19a9f9c05b77	01a2c968-d209-7857-86db-c12e2d9dc13c	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 00:03:39.657331+00	\N	\N
\\x31943695156636e2c2406970f2e2cff7b06e2673550776c7823726d168ffef68	01a2c968-d224-74cb-b1e4-3ec324cbbe59	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 00:03:39.684572+00	\N	\N
\\x673831829d3575a72d6fe63f3dbc573eea258a4fbc06c06731961ad0f7f79c3c	01a2c969-be90-7d82-944e-c18abcdab3c0	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 00:04:40.208206+00	\N	\N
\\xa8be6dae4a72d277ba6078a02356c8ac4ef4edfa3aee5c540f877e532427b3cc	01a2c969-bea0-7936-a7e2-788815abfd8f	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 00:04:40.224883+00	\N	\N
\\x92cab7383b0fe8fd7015d90de48f1bc42b16c8d3f9ea02d9bafea0429c58cccb	01a2c996-9d00-778f-8582-5173113d5067	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 00:53:40.736991+00	\N	\N
\\x3f37e5d4c3bd101135e6f9711ed732c460e25915bdeafcc65b5c18ebb4e2db6e	01a2c996-9d01-7001-bbf9-dce1eb1fa403	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 00:53:40.738044+00	\N	\N
\\xdd15db98ca4001ef662c0f60461794c9808f87605291a6e9ab57591dffa4e87b	01a2c996-9d13-7082-9352-3b43e17eda5c	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 00:53:40.755907+00	\N	\N
\\x5c630ece71fa64280d2aa45f4eb506ebf439a966ac4e886070b78bbbb4bcc8f1	01a2c99e-e046-7df2-a93a-b122845429ab	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 01:02:42.246698+00	\N	\N
\\x2a292217a1bfd41ddc8e75f94f0255cffdb1122a6f01fc3985e6767978691622	01a2c99e-e047-7f31-b10b-8b37ea611d47	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 01:02:42.247429+00	\N	\N
\\xbdf211171910be138f4730d25a703c923ef45306311cea85673669b8ac5d481f	01a2c99e-e069-7427-9a5e-1c45727cbc55	01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 01:02:42.281358+00	\N	\N
\\x53989bc1c7554badb94eb473df242304da1c07f2e93c00073bf2eefbd7f16d1f	01a2c9ed-a006-7253-8f9f-0de9af4c5d59	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 02:28:43.143065+00	\N	\N
\\x0ff5830c1ef908a1b99fbebf86b467e33e662fd0eb37d646f2668f8845b5607e	01a2c9ed-a007-7579-83a4-ec3b2eb2c313	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 02:28:43.143943+00	\N	\N
\\x94561979290b871dead57f9d84994c3a15d23cfe84cc92a6f54bb87404c8b072	01a2c9ed-a01a-7a84-917c-3bf7292d4a3e	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 02:28:43.162573+00	\N	\N
\\xd644b252f73ee444140e4a9e98a483e0c770a42f3ff47b33ce262441c9c8f6d7	01a2c9f4-0cff-7c82-add0-af4fe21ad1e8	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 02:35:44.255447+00	\N	\N
\\x3b0cb0b4c36073c6587b866a288faee88060c8132936c30d9a6f16993f291d57	01a2c9f4-0cff-7709-8a06-fb36c3fddef0	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 02:35:44.256027+00	\N	\N
\\xb3167c742dbfa55b79526a3976bb13925c5d16a769cb67b77b9b91a212a90890	01a2c9f4-0d15-7b75-8a28-28f731ae8beb	01a2c996-9ced-7f94-bb0f-25a12e0fa2de	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 02:35:44.277531+00	\N	\N
\\xf0db2cd8f7c4b036f8cf70c016d1b37309600b9bc61d67dfb0902b97bbe662a5	01a2ca15-04ca-7e5a-bd8c-b783fde20b15	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:11:44.842135+00	\N	\N
\\x17a200b0c775bef2c6a26f0225d777bb21086f94cb8aeed87fc44ca3746e80c4	01a2ca15-04ca-7ff5-acaa-0a35b462b8de	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:11:44.842757+00	\N	\N
\\xa2fc8d604d4ad1f3bff905e90319aa79830f014028d82c468e535f4d00fcd7d3	01a2ca15-04d9-72df-897c-baee1f13652c	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:11:44.857682+00	\N	\N
\\x5d41210690b551ac0cfefe6fc3ab74a8c0b1465032e7b23ed1fdf581aca7660f	01a2ca15-f14b-7275-a8dd-6f0ca99b520a	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:12:45.38748+00	\N	\N
\\x86947fe6b4103709aee784511920a130ae5de7252d84a8240fad3fc512cc109d	01a2ca15-f14c-7380-9c10-43e1cf25a0b1	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:12:45.388401+00	\N	\N
\\x715534a9dd501cc1c515f008d60790e64ce7c8a1b1d2c3ae85b459a7dc096c07	01a2ca15-f164-71ce-a2d1-d7785154da8f	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:12:45.413012+00	\N	\N
\\x923241b312ba0fb270f1957ba24f026a351d79099e41aca7aa1604f995733b39	01a2ca15-f165-766a-baf0-aae0a3a25155	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:12:45.413739+00	\N	\N
\\xa9a93514e66a535b5f57f779021ca00e60594cc8245f47881c7662358b4b5011	01a2ca15-f178-739e-8149-827e1bf2accd	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:12:45.432249+00	\N	\N
\\x42d7edbb6a856cd53c280b47158b27180f33d82b5be2dd96ab90391f516bf7f7	01a2ca1f-1b60-712e-8f45-40d5ba95151a	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:22:45.984192+00	\N	\N
\\x9c2d1aa8c5d9e59361b16d605abf98df5d6f76dd625fe1ad1b8e2d771a6696f0	01a2ca1f-1b60-76a4-a0ad-0684ffdaf9da	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:22:45.984743+00	\N	\N
\\xdb16fb0a39ea3dc75450fe1706ff87e19b1b3aeb18111b424bbdb465d379492d	01a2ca1f-1b6e-7b82-932c-089f753ab5ba	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:22:45.999062+00	\N	\N
\\xb887d3240a77be3d2bf5abd006bf7095e523895cb75eecce0cd4f0680736c43c	01a2ca21-dfa9-7a2a-96ca-b3b38386b427	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:25:47.305243+00	\N	\N
\\x9154e501698fa3a22161a0339c53a35c1bc13650cd43833798fb490c69ddb138	01a2ca21-dfaa-74ba-a462-93857fd90391	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:25:47.306157+00	\N	\N
\\x0fa90460dd454994746e02838b1150ab834b8bdbec36c14daff2dddc0759cc37	01a2ca21-dfd7-7a33-a754-67a11d839721	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:25:47.352069+00	\N	\N
\\xf0ed5141bc08a18bf0245c6aa7666f3ef4ce1444a0bf188d0ef878b032e54dea	01a2ca26-7643-7359-b5a6-035013cb14d3	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:30:48.003052+00	\N	\N
\\x57e91e8f8fec5e1eb2800f0cbb447314a47f2bdf467ad2883e5ee3f9e12c86ea	01a2ca26-7652-7978-ba99-33bedb86a725	01a2ca15-04b3-7b8a-bf14-e71f7121798b	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:30:48.018452+00	\N	\N
\\x70f33c9874b2407b499299bbeac67521b7fa2ae6b9af1f5daed52ec5087a0569	01a2ca26-7774-720f-a2d6-30cbb86470cf	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:30:48.308375+00	\N	\N
\\xe974a26472e93d1fbaa8ec6bfcfbf0243f56b4efd218ec9e4fda47d74a68048e	01a2ca26-7774-7f5d-899b-34306df426ac	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:30:48.308794+00	\N	\N
\\xa2d4624c82949d9fec6541a77d0ca2440757d2b6ff92feb5ccc167e912005527	01a2ca26-777f-7ce5-9004-f5809b275318	01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:30:48.319944+00	\N	\N
\\x67d3f7b1d713b4352a4544caa6b1429e862ab85fcceb895c358be5c1b9b2f957	01a2ca2c-e256-734e-89e8-28c82aa99c58	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:37:48.886532+00	\N	\N
\\x9cf8539aa3068879a76bdf4bfb81679bd0396ff7ede5391424d74ad755638707	01a2ca2c-e257-7f5c-a903-c114df063de3	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:37:48.887627+00	\N	\N
\\x6522fb1d797b1dbd9ee320f77b906351b3c782beb2fb4a34cb1ee365c568b767	01a2ca2c-e268-70ca-a959-92c684ddf6a3	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:37:48.904784+00	\N	\N
\\x3f1ec51c60fb1229dd26c5721ae808a5895b69b83f97145f423f66deae5f0342	01a2ca3a-a01d-7c79-8304-09e3c755b927	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:52:49.43769+00	\N	\N
\\xd5d0a65db013abde14a53055c50794d6398a1b182b32dd6989c4d28a05179cfe	01a2ca3a-a01e-7ed9-b3eb-4421244440a4	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:52:49.438551+00	\N	\N
\\xcef66cb45a7032fc59c80e50f0e8c32877c51973038928472789e0601f6fa881	01a2ca3a-a02c-7d10-b6c7-8471c91a7d67	01a2ca3a-a00f-7617-bfc1-55850cb60aeb	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:52:49.452336+00	\N	\N
\\x06cc8a204fcdd2bba5fbba91db60a5193dd2fb49cc7f67e9e7ba514845c5b4d6	01a2ca41-0aa7-714d-a56f-c811ef24adac	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 03:59:49.928044+00	\N	\N
\\x5d60a3882292eb8ebd215b4c6a7d3b5ae4f29d011aeca69d3f05fda47bf3c414	01a2ca41-0ab5-761f-96ff-6d1673be3703	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 03:59:49.941734+00	\N	\N
\\xebc974146cb84092f4bddb724f5179fcb471c8f64830563bbb4c43941f0517ff	01a2ca41-0adc-70e5-8be7-5eec9b9672b3	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 03:59:49.980469+00	\N	\N
\\x3125e85381839bef482cbb04398e89fa194bb5b6a177d9967befcb2e15abca9d	01a2ca42-e501-7c1b-a75f-fb0e0c56c1f0	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 04:01:51.362019+00	\N	\N
\\x7cbcae58b020c35c8c42808bd9b702a64642400c0f79350a993863a806d9c1f4	01a2ca42-e502-7569-b200-8e5e2a30d2ab	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 04:01:51.362734+00	\N	\N
\\x5e6cf5dfa6427f93cb97174fb7e81c5281eb79c465ad483c1f8b60b7e081b0aa	01a2ca42-e521-7ee1-bd38-fddf4315b0a7	01a2ca2c-e241-7166-95d6-85b37fd37d10	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 04:01:51.393383+00	\N	\N
\\x4ee9c4abc04471e1ab80223455282f9a7794c28e66b788e6bb2fb68be0b09bf2	01a2ca43-d1a2-712d-9be8-6d2b5d37147c	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 04:02:51.938931+00	\N	\N
\\xa2a1efcf33077abafea038d263e6004f72a133abc6ace06ac642c2b3cf291571	01a2ca43-d1a3-73c2-9f21-921b23d070c8	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 04:02:51.939263+00	\N	\N
\\xa8ddc2bb738f9f5d9e05e70bd305190223d683b927f234f57e3e3a32b765860a	01a2ca43-d1af-7cd4-be8e-84e85c85f8db	01a2ca43-d194-711e-823c-e48d34ef8af7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 04:02:51.951388+00	\N	\N
\\xe0751154fb3240dcedc05bf95700f8c044e4b9978151b974090e22593928a48e	01a2ca44-c1a8-7119-a2e6-fdfab4c703a1	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 04:03:53.384871+00	\N	\N
\\x279a6fa605c3d6bbb1aeb22a501657ec98aaa5757b164a35d6b78853c78069b3	01a2ca44-c203-706d-972d-0ede08108d00	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 04:03:53.475719+00	\N	\N
\\xdf365d19f2d6175282fafc9237caa7b3cc2ca13e2952dd4cf6e9fa80a1b25ca7	01a2ca44-c643-783a-9450-10a8715db5d5	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3f91-7375-ad47-20b0183d56a9	2027-01-02 04:03:54.563169+00	\N	\N
\\x48aa25b7b2b3501f9660451f4ac8868b5179f36554fdf2493d4835f650773961	01a2ca44-c1e2-75d3-ad35-95ccd40d2e37	01a2ca41-0a93-78ff-a3c6-83b20546c5e7	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 04:03:53.442291+00	\N	\N
\\xd05fcf77e0a3b3b6d2b8515f5af52fb5984b02a861e82d79aedc98fb0c39c3b9	01a2ca44-c621-7682-8f4b-a4928b0ddb3d	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3bb5-7248-be7e-78112f0481a7	2027-01-02 04:03:54.529805+00	\N	\N
\\x2ab32b7466cfc2d556c94c76cbdaef8dead259dd06acdf3dd1a8f177773cbe97	01a2ca44-c622-7e25-a832-b012f0fde04e	01a2ca44-c5fc-7787-9191-d712514c1e1a	01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	2027-01-02 04:03:54.530727+00	\N	\N
\.


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.messages (conversation_id, seq, id, author, author_id, recipient_id, client_message_id, body, created_at, via, files, auto) FROM stdin;
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	1	01a2c4e7-30fd-7e67-a187-e0859e7235a5	visitor	\N	\N	01a2ca44-7b15-7889-9d53-8241faf6433e	Hi, do you guys work on heat pumps? We have a 2019 Daikin.	2026-12-30 03:03:35.421028+00	\N	\N	\N
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	2	01a2c4ee-86c9-7995-8e4e-1a1b02332411	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-7e3a-7c85-8b48-b7c73f60f7db	Hi Daniel, we sure do. Is it acting up, or just due for a tune-up?	2026-12-30 03:11:36.137622+00	\N	\N	\N
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	3	01a2c4f2-30b6-7142-b00d-af35efb155e3	visitor	\N	\N	01a2ca44-7eb5-7134-a6bb-8e2758b0e612	Just the annual tune-up.	2026-12-30 03:15:36.246548+00	\N	\N	\N
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	4	01a2c4f9-8406-7206-8d91-0aaf43fa9d87	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-7f02-7a99-8a3c-b7935e169d63	I've got an opening Thursday at 10. Want me to put you down?	2026-12-30 03:23:36.326761+00	\N	\N	\N
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	5	01a2c501-c1bb-7d57-ad9f-0f2dce683f09	visitor	\N	\N	01a2ca44-7f5a-7a37-87c9-5ca9df8b7518	Perfect, thank you!	2026-12-30 03:32:36.411876+00	\N	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	1	01a2c582-d97b-71c4-9c29-690a912adb39	visitor	\N	\N	01a2ca44-801c-70e2-b672-d3765778d136	Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?	2026-12-30 05:53:36.635148+00	\N	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	2	01a2c58a-313b-7c96-b868-33783f3ab4e7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-84f4-717f-b81c-14bc465ec829	Buenas noches, Carmen. Sí, podemos estar ahí a las 8. ¿Cuál es su dirección?	2026-12-30 06:01:37.851176+00	\N	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	3	01a2c58d-dced-720b-8a7f-2607b63a9e57	visitor	\N	\N	01a2ca44-872b-700a-acb0-86586cea3871	812 Valencia St, apartamento 3. Muchas gracias.	2026-12-30 06:05:38.413913+00	\N	\N	\N
01a2c582-d97b-7634-a68d-6359e2aeef38	4	01a2c595-30ac-712e-ab6c-2c197cfd2069	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-87e6-797b-a007-75af470d5570	Listo, nos vemos mañana a las 8.	2026-12-30 06:13:38.604367+00	\N	\N	\N
01a2c8c4-0316-7ee7-84f1-27392b012de1	1	01a2c8c4-0316-7ff4-9250-8e22019a87c1	visitor	\N	\N	01a2ca44-8895-7e17-a073-c406c55fb9f7	How much do you charge to hook up a dishwasher?	2026-12-30 21:03:38.774819+00	\N	\N	\N
01a2c8c4-0316-7ee7-84f1-27392b012de1	2	01a2c8cc-42c2-71cf-899c-ee3925ace4b4	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-8adc-71c1-a9f3-73025997c11f	A service call is $95 and covers the first half hour. That's usually all a dishwasher takes.	2026-12-30 21:12:39.36215+00	\N	\N	\N
01a2c8c4-0316-7ee7-84f1-27392b012de1	3	01a2c8d1-c14f-7164-a2f3-25e2f47086ac	visitor	\N	\N	01a2ca44-8b2d-7af8-9132-7f42a2e554db	Great, I'll give you a call once it's delivered.	2026-12-30 21:18:39.439123+00	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	1	01a2c968-d1cf-7164-89d8-eee3b8743691	visitor	\N	\N	01a2ca44-8bc5-738a-9d99-80e5aa35c341	Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.	2026-12-31 00:03:39.599615+00	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	2	01a2c969-becf-7a98-a504-f8bab6be58b0	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-8e69-7eb8-9310-1becf074f391	Raj, shut off the main valve by your water meter. We're on our way, about 20 minutes out.	2026-12-31 00:04:40.271187+00	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	3	01a2c96c-7f72-7b0c-8a3e-fc52e87759ba	visitor	\N	\N	01a2ca44-8ff0-7438-8bd0-a10d93f5c526	Found it, water's off. Thank you!!	2026-12-31 00:07:40.658553+00	\N	\N	\N
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	1	01a2c996-9ced-7fa9-a4f1-638bd1a77698	visitor	\N	\N	01a2ca44-9029-7753-8617-97e5ee737a7f	Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?	2026-12-31 00:53:40.71746+00	\N	\N	\N
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	2	01a2c99e-dc99-7722-b9a0-5093aeba1553	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-9271-7f23-aff8-fe5fd29cf8cc	¡Hola, Lucía! Claro. ¿Nos puede enviar una foto de la etiqueta del calentador?	2026-12-31 01:02:41.305726+00	\N	\N	\N
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	3	01a2c9a3-763a-7a33-893b-ac98a7d67ce6	visitor	\N	\N	01a2ca44-9838-7741-9102-a298c10c41ad	Se la mando esta tarde cuando llegue a casa.	2026-12-31 01:07:42.778879+00	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	4	01a2c9bb-445a-7ef8-aba3-249341d93705	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-9895-776c-8e99-ac3cc09c272d	You're all set. We replaced that section of pipe. Just keep an eye on it tonight.	2026-12-31 01:33:42.87454+00	\N	\N	\N
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	5	01a2c9c0-c2e4-7720-a3b1-28c19344d24e	visitor	\N	\N	01a2ca44-98e2-752c-97f8-d3f694f63bc5	Dry so far. You guys are lifesavers.	2026-12-31 01:39:42.948685+00	\N	\N	\N
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	1	01a2c9ed-9ff5-78c6-bdd0-5345136102f7	visitor	\N	\N	01a2ca44-9992-7b69-b069-2cf3c75ae27b	Your tech left his drill here yesterday. Should I hang on to it or drop it off?	2026-12-31 02:28:43.125055+00	\N	\N	\N
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	2	01a2c9f4-0ae0-7115-a94c-66f4237d2057	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-9bdc-74f7-8980-24f1d0d4d7a5	Thanks for letting us know, Grace! We can swing by around noon tomorrow if you'll be home.	2026-12-31 02:35:43.712711+00	\N	\N	\N
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	3	01a2c9fb-6206-7289-8523-064ebb945716	visitor	\N	\N	01a2ca44-a004-729e-8fb0-4e723b3064e9	I'll be home until 2. See you then!	2026-12-31 02:43:44.774076+00	\N	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	1	01a2ca15-04b3-71a7-a858-e2c51b5d7cd5	visitor	\N	\N	01a2ca44-a031-781b-b6d0-814eff273111	Huele a gas en la cocina desde hace una hora.	2026-12-31 03:11:44.819609+00	\N	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	2	01a2ca15-f166-7e76-a74c-dd2cb0f9440b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-a283-7a3f-bfc5-470e2e217245	Miguel, salgan de la casa ahora mismo y no enciendan nada. Llame al 911 desde afuera. Vamos en camino.	2026-12-31 03:12:45.41495+00	\N	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	3	01a2ca19-9ce8-70ea-bf81-5718f8311dea	visitor	\N	\N	01a2ca44-a486-7bbd-b493-7257a656c09e	Ya estamos afuera. Ya vienen los bomberos.	2026-12-31 03:16:45.928045+00	\N	\N	\N
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	1	01a2ca1f-1b53-771a-8df2-fb6340dff2b8	visitor	\N	\N	01a2ca44-a4b1-75b6-ba33-d91764025e28	Are you open on Saturday?	2026-12-31 03:22:45.971426+00	\N	\N	\N
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	2	01a2ca21-dca3-796b-9730-d44f92fe82b0	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2ca44-a6dd-7992-9cf7-d5cff39c04a0	We are! 9 AM to 1 PM.	2026-12-31 03:25:46.531845+00	\N	\N	\N
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	3	01a2ca22-cc51-7c62-a284-6beba86e0872	visitor	\N	\N	01a2ca44-ac30-7027-8252-c2329db33f5f	ok thx	2026-12-31 03:26:47.889848+00	\N	\N	\N
01a2ca15-04b3-7b8a-bf14-e71f7121798b	4	01a2ca26-7623-7337-a356-e49ada347c47	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ca44-ac7d-7d68-a457-976525ee096e	Muy bien. Llegamos en 5 minutos.	2026-12-31 03:30:47.97117+00	\N	\N	\N
01a2ca2c-e241-7166-95d6-85b37fd37d10	1	01a2ca2c-e241-77e0-a98e-94bcd23ebd55	visitor	\N	\N	01a2ca44-afff-7a5c-b1a6-d02eb2f1c15a	We're looking to put an EV charger in our garage. Can someone come out and give us a quote?	2026-12-31 03:37:48.865714+00	\N	\N	\N
01a2ca2c-e241-7166-95d6-85b37fd37d10	2	01a2ca33-4cda-713f-b08c-9358bf22700a	visitor	\N	\N	01a2ca44-b1f8-7385-8c8a-fa7aab0e8356	The garage is about 30 ft from the breaker box, if that helps.	2026-12-31 03:44:49.370246+00	\N	\N	\N
01a2ca3a-a00f-7617-bfc1-55850cb60aeb	1	01a2ca3a-a00f-73e0-b420-aa38a17abe27	visitor	\N	\N	01a2ca44-b22d-7b02-8ad7-d652a0fcfb1a	Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?	2026-12-31 03:52:49.423535+00	\N	\N	\N
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	1	01a2ca41-0a93-7603-a46f-a178402e0cc0	visitor	\N	\N	01a2ca44-b410-727b-8227-88e03786cfb0	Emergency! There's water dripping from the ceiling light in our hallway.	2026-12-31 03:59:49.90798+00	\N	\N	\N
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	2	01a2ca42-e15d-7494-bc69-7e687de97e27	visitor	\N	\N	01a2ca44-b61b-7a03-87b9-44aad8004035	It's getting worse. What should I do?	2026-12-31 04:01:50.429374+00	\N	\N	\N
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	3	01a2ca42-e216-734e-8ba0-e9783ff0efdf	agent	\N	\N	01a2ca42-e216-7af2-afad-c8e6b54be9a2	We're notifying our team now.	2026-12-31 04:01:50.610792+00	\N	\N	urgent
01a2ca43-d194-711e-823c-e48d34ef8af7	1	01a2ca43-d194-7f7b-a3eb-571770253883	visitor	\N	\N	01a2ca44-bbf2-7131-bc5f-a92a1203ad99	Hi, anyone there? Quick question about your rates.	2026-12-31 04:02:51.924573+00	\N	\N	\N
01a2ca3a-a00f-7617-bfc1-55850cb60aeb	2	01a2ca43-d267-77dc-b5e8-81f0a78acf45	agent	\N	\N	01a2ca43-d267-76ed-83f6-f69151e2c01d	Disculpa la espera. Te responderemos lo antes posible.	2026-12-31 04:02:52.13362+00	\N	\N	late
01a18a99-e968-797b-9e68-ff7a4bebb478	1	01a18a99-e968-7569-bb50-a5b189133d5d	visitor	\N	\N	01a18a99-e968-7a82-a317-a939a8c0c1d0	The upstairs toilet keeps running.	2026-10-30 02:18:25+00	\N	\N	\N
01a18a99-e968-797b-9e68-ff7a4bebb478	2	01a18b13-a190-7604-bb15-70287e824334	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a18b13-a190-700a-9fe4-c2c55e579e38	That's usually a quick fix. Does Thursday work?	2026-10-30 04:31:22+00	\N	\N	\N
01a18c25-2130-7231-be7e-765452734e01	1	01a18c25-2130-7478-8473-86ef9db1cf86	visitor	\N	\N	01a18c25-2130-75d2-bb80-a1b47ebf7689	(Missed call) Do you work in Daly City?	2026-10-30 09:30:06+00	withheld_text	\N	\N
01a18c25-2130-7231-be7e-765452734e01	2	01a18c28-3640-7c81-8cf0-8f1b971d6518	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a18c28-3640-78af-ae06-2253361c1584	We do. What can we help with?	2026-10-30 09:33:28+00	\N	\N	\N
01a18e17-2560-753a-82a4-162b6c9d7d81	1	01a18e17-2560-7c67-be54-5c271fc1e61f	visitor	\N	\N	01a18e17-2560-752d-872e-275df67bec77	Do you work in Daly City?	2026-10-30 18:34:04+00	\N	\N	\N
01a18e17-2560-753a-82a4-162b6c9d7d81	2	01a18e32-98b8-7c61-ad0f-c42731119687	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a18e32-98b8-71c9-9421-7467bb32a422	We do. What can we help with?	2026-10-30 19:04:03+00	\N	\N	\N
01a18df1-d698-7409-a23d-344e580c6716	1	01a18df1-d698-755d-9815-5493533b3678	visitor	\N	\N	01a18df1-d698-77b1-a525-367197cfdf2c	Can you add two outlets in a bedroom?	2026-10-30 17:53:19+00	withheld_text	\N	\N
01a18df1-d698-7409-a23d-344e580c6716	2	01a18df4-8618-7a95-bc42-ebc12eb1b772	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a18df4-8618-71aa-b9cf-3be0bb21c677	Yes, that takes about two hours.	2026-10-30 17:56:15+00	\N	\N	\N
01a18ee4-9ef0-7e1d-8942-a0080e347259	1	01a18ee4-9ef0-7b4a-af57-e8ac25cf3792	visitor	\N	\N	01a18ee4-9ef0-7614-9f22-7087efb36a24	(Missed call) Are estimates free?	2026-10-30 22:18:30+00	withheld_text	\N	\N
01a18ee4-9ef0-7e1d-8942-a0080e347259	2	01a18f13-f808-7807-b163-305d897df1a8	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a18f13-f808-7eee-adc6-08da9f01fb57	They are, for any job over $500.	2026-10-30 23:10:13+00	\N	\N	\N
01a18dbb-5d48-71cf-b1f1-1a699d47754b	1	01a18dbb-5d48-739f-88c2-c1af4bf44e26	visitor	\N	\N	01a18dbb-5d48-76a4-85ce-c54fac72bc7e	Can I move my appointment to Friday?	2026-10-30 16:53:49+00	\N	\N	\N
01a18dbb-5d48-71cf-b1f1-1a699d47754b	2	01a18dc9-fb78-775d-91ae-4d9f5e37c178	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a18dc9-fb78-7848-a89f-17d8d8e7815a	Sure. I've moved you to Friday at 10.	2026-10-30 17:09:47+00	\N	\N	\N
01a190c8-6698-70d1-86a2-348bf80d20b7	1	01a190c8-6698-742e-ac1c-7c0353a7b105	visitor	\N	\N	01a190c8-6698-79b8-96a2-f18a3e5d7091	Do you work in Daly City?	2026-10-31 07:06:55+00	withheld_text	\N	\N
01a190c8-6698-70d1-86a2-348bf80d20b7	2	01a190d4-7870-7593-8f6d-92631f9bd293	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a190d4-7870-7eb8-9387-c3bc5957520d	We do. What can we help with?	2026-10-31 07:20:06+00	\N	\N	\N
01a19854-06b0-7e9d-9456-0412ece490a5	1	01a19854-06b0-7ce4-9026-9039d02abc9d	visitor	\N	\N	01a19854-06b0-7104-b105-f70ab2c209bd	Can I move my appointment to Friday?	2026-11-01 18:16:46+00	\N	\N	\N
01a19854-06b0-7e9d-9456-0412ece490a5	2	01a1989a-8d60-7c68-99f0-fd20ffa487ae	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1989a-8d60-738d-a890-1deb0903e67c	Sure. I've moved you to Friday at 10.	2026-11-01 19:33:48+00	\N	\N	\N
01a19c87-b5b0-7267-bd48-d9c51204b4a1	1	01a19c87-b5b0-7cc1-a2e9-686569dcf9e7	visitor	\N	\N	01a19c87-b5b0-7706-8bf4-dcbc6c7a751f	Our water heater is flooding the garage!	2026-11-02 13:51:42+00	withheld_text	\N	\N
01a19c87-b5b0-7267-bd48-d9c51204b4a1	2	01a19c8c-e9b8-74d5-9d08-e36bd4905024	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a19c8c-e9b8-719c-b42c-5f9fe915a6dc	Shut the valve on top of the tank. We're on our way.	2026-11-02 13:57:23+00	\N	\N	\N
01a19bcd-7218-7511-8c1c-61abc3930137	1	01a19bcd-7218-7aaa-a245-f38ad9aba121	visitor	\N	\N	01a19bcd-7218-7f9b-84fd-3e288c7a2e8a	Do you work in Daly City?	2026-11-02 10:28:15+00	withheld_text	\N	\N
01a19bcd-7218-7511-8c1c-61abc3930137	2	01a19bcf-0c40-7d89-b453-ddd779b0dd50	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a19bcf-0c40-74e5-a824-2b35c136c21b	We do. What can we help with?	2026-11-02 10:30:00+00	\N	\N	\N
01a19ce2-1a50-7652-9415-c08189e14624	1	01a19ce2-1a50-779b-b051-6de117806cec	visitor	\N	\N	01a19ce2-1a50-75c4-894e-34a407ac3524	Our water heater is flooding the garage!	2026-11-02 15:30:26+00	\N	\N	\N
01a19ce2-1a50-7652-9415-c08189e14624	2	01a19ce4-25c0-76be-b134-efaa6f936d96	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a19ce4-25c0-7419-ac18-4f177f823803	Shut the valve on top of the tank. We're on our way.	2026-11-02 15:32:40+00	\N	\N	\N
01a19b2c-6f58-7bed-9088-9382495b6496	1	01a19b2c-6f58-7c72-a23e-f353996b2a02	visitor	\N	\N	01a19b2c-6f58-799c-89b1-fd90665cc1f1	(Missed call) The upstairs toilet keeps running.	2026-11-02 07:32:23+00	withheld_text	\N	\N
01a19b2c-6f58-7bed-9088-9382495b6496	2	01a19b3a-03e8-7fdc-9dbe-51699d8156c7	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a19b3a-03e8-7a6d-82c1-2057f9f1ace9	That's usually a quick fix. Does Thursday work?	2026-11-02 07:47:13+00	\N	\N	\N
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	1	01a1a0ac-7478-74b6-a267-b63d157fa35f	visitor	\N	\N	01a1a0ac-7478-7b20-8244-967f91cf897f	We have no heat and a newborn at home.	2026-11-03 09:10:19+00	\N	\N	\N
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	2	01a1a0ae-a310-7921-b2bb-63487caefad2	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a0ae-a310-7e70-a87d-b9159de64488	We'll be there within the hour.	2026-11-03 09:12:42+00	\N	\N	\N
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	1	01a1a27b-44f0-7307-9c30-26b7f43ee5c8	visitor	\N	\N	01a1a27b-44f0-7cbc-9cc1-348960c5ef0c	Are estimates free?	2026-11-03 17:35:50+00	\N	\N	\N
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	2	01a1a285-8208-739e-953b-613b5e350433	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1a285-8208-736f-9795-9a3bd91a7d51	They are, for any job over $500.	2026-11-03 17:47:01+00	\N	\N	\N
01a1a255-5dd0-7ae0-9490-5120e434ee03	1	01a1a255-5dd0-7c93-ae81-5be04f765438	visitor	\N	\N	01a1a255-5dd0-7d9d-9430-9931a76beb1d	My kitchen sink is draining really slowly.	2026-11-03 16:54:26+00	\N	\N	\N
01a1a255-5dd0-7ae0-9490-5120e434ee03	2	01a1a264-0f88-7b4f-a536-bfba4a776010	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1a264-0f88-7a4b-a841-8a1dcd4d1e04	We can clear that tomorrow morning.	2026-11-03 17:10:29+00	\N	\N	\N
01a1a00d-7170-7c3e-bc74-35c083330f12	1	01a1a00d-7170-7eb8-90c0-729e3460558f	visitor	\N	\N	01a1a00d-7170-75f7-aea9-17e25e535466	The upstairs toilet keeps running.	2026-11-03 06:16:38+00	\N	\N	\N
01a1a00d-7170-7c3e-bc74-35c083330f12	2	01a1a048-c108-7161-b7bd-c9856d37101b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a048-c108-74d1-92bc-d866059e91bd	That's usually a quick fix. Does Thursday work?	2026-11-03 07:21:25+00	\N	\N	\N
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	1	01a1a7b3-38d8-7ce7-ae59-d3da4da7f8f5	visitor	\N	\N	01a1a7b3-38d8-7c65-b6ce-08660c37be54	The upstairs toilet keeps running.	2026-11-04 17:55:03+00	\N	\N	\N
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	2	01a1a7b8-c6b8-72da-8d2e-7ff8708ca1a5	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a7b8-c6b8-7ef0-babf-645cbc766b4d	That's usually a quick fix. Does Thursday work?	2026-11-04 18:01:07+00	\N	\N	\N
01a1a471-b5f0-7438-829e-78456a84b5dd	1	01a1a471-b5f0-73f9-ba27-1546ad60e360	visitor	\N	\N	01a1a471-b5f0-7a31-99da-4c836e5b6693	The upstairs toilet keeps running.	2026-11-04 02:44:38+00	withheld_text	\N	\N
01a1a471-b5f0-7438-829e-78456a84b5dd	2	01a1a4a9-b5e0-7051-994a-f8319ce0570f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1a4a9-b5e0-7ee6-8bb7-40ce4993ca39	That's usually a quick fix. Does Thursday work?	2026-11-04 03:45:48+00	\N	\N	\N
01a1a71b-7d18-7635-997f-f229d6f42380	1	01a1a71b-7d18-7385-890f-8b30244a2219	visitor	\N	\N	01a1a71b-7d18-7b3b-b33e-69ee3c15ab96	Are estimates free?	2026-11-04 15:09:19+00	\N	\N	\N
01a1a63d-d6e8-7b33-a013-438aa4a44be7	1	01a1a63d-d6e8-77da-869d-5117c06e88d6	visitor	\N	\N	01a1a63d-d6e8-79fd-acfe-1d09b9754ee2	Our water heater is flooding the garage!	2026-11-04 11:07:13+00	\N	\N	\N
01a1a63d-d6e8-7b33-a013-438aa4a44be7	2	01a1a63e-9a38-726d-80a0-aa39ccf21c2b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1a63e-9a38-7e78-8e2a-fecc5d3fab13	Shut the valve on top of the tank. We're on our way.	2026-11-04 11:08:03+00	\N	\N	\N
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	1	01a1a8a4-9db8-7ac1-be28-d8c2cd918b14	visitor	\N	\N	01a1a8a4-9db8-7e2e-b693-74e4510acebc	(Missed call) An outlet is sparking in the kitchen.	2026-11-04 22:18:43+00	withheld_text	\N	\N
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	2	01a1a8a5-97b8-73df-ad51-5573c2ca6b2d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a8a5-97b8-7627-bf6c-f03cf33fef94	Turn off that breaker. We're 15 minutes away.	2026-11-04 22:19:47+00	\N	\N	\N
01a1a62f-fff0-79f4-b452-392b5a388177	1	01a1a62f-fff0-7da9-9ddb-e00c3260f4dd	visitor	\N	\N	01a1a62f-fff0-7c88-8740-77482555480a	How much is it to replace a garbage disposal?	2026-11-04 10:52:06+00	withheld_text	\N	\N
01a1a62f-fff0-79f4-b452-392b5a388177	2	01a1a631-e450-76fa-a390-7df32cfae2bd	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1a631-e450-789e-97d4-b3862f0d18c5	Usually about $320, including the unit.	2026-11-04 10:54:10+00	\N	\N	\N
01a1a75f-6000-7625-9728-89e18d6ba2cd	1	01a1a75f-6000-7fce-a2cc-1f6b50f0fbdc	visitor	\N	\N	01a1a75f-6000-7599-b41f-e4d410149993	My kitchen sink is draining really slowly.	2026-11-04 16:23:28+00	\N	\N	\N
01a1a75f-6000-7625-9728-89e18d6ba2cd	2	01a1a768-7050-7362-85b9-ca2c78fcd3c4	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a768-7050-7748-b94a-2f44e0fbde59	We can clear that tomorrow morning.	2026-11-04 16:33:22+00	\N	\N	\N
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	1	01a1a802-feb8-7dcf-8162-75905e896cbc	visitor	\N	\N	01a1a802-feb8-7cea-b044-a09b33f89130	Can you add two outlets in a bedroom?	2026-11-04 19:22:11+00	\N	\N	\N
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	2	01a1a80c-b700-796b-a79b-9d3e8812c408	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1a80c-b700-7b3b-8537-11a9da822dcd	Yes, that takes about two hours.	2026-11-04 19:32:48+00	\N	\N	\N
01a1ab0f-5458-7f77-9b19-1c628f139e3d	1	01a1ab0f-5458-772d-90f3-9248eedc7ee8	visitor	\N	\N	01a1ab0f-5458-72a1-a613-4178f8df8105	Are estimates free?	2026-11-05 09:34:31+00	\N	\N	\N
01a1ab0f-5458-7f77-9b19-1c628f139e3d	2	01a1ab14-f9a8-7f4d-9171-ba720be1d41f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ab14-f9a8-7080-afec-147a451ad2d3	They are, for any job over $500.	2026-11-05 09:40:41+00	\N	\N	\N
01a1aa78-2d08-79ad-9b4f-081a321edaef	1	01a1aa78-2d08-7d96-8d00-acb3a80b1f09	visitor	\N	\N	01a1aa78-2d08-7d35-a29f-bef208f17cdc	Can I move my appointment to Friday?	2026-11-05 06:49:25+00	\N	\N	\N
01a1aa78-2d08-79ad-9b4f-081a321edaef	2	01a1aa86-2728-7c5e-8b94-185fd7b373a8	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1aa86-2728-740e-a85d-9add0d3284b7	Sure. I've moved you to Friday at 10.	2026-11-05 07:04:41+00	\N	\N	\N
01a1ab40-d820-7580-b495-4860af2a8043	1	01a1ab40-d820-7d37-a433-6de20e3766db	visitor	\N	\N	01a1ab40-d820-7fc8-8e6d-161be5f2072d	Can I move my appointment to Friday?	2026-11-05 10:28:36+00	\N	\N	\N
01a1ab40-d820-7580-b495-4860af2a8043	2	01a1ab46-3338-702b-b67d-d48b0851ba98	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ab46-3338-7007-b4cd-fef21933d92d	Sure. I've moved you to Friday at 10.	2026-11-05 10:34:27+00	\N	\N	\N
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	1	01a1ab4d-d458-73bc-817c-439184d487e5	visitor	\N	\N	01a1ab4d-d458-772f-97fb-51de56db507f	The upstairs toilet keeps running.	2026-11-05 10:42:47+00	\N	\N	\N
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	2	01a1ab5c-5730-719d-8feb-3af1cd9cd3cf	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ab5c-5730-7153-b243-f877252968e6	That's usually a quick fix. Does Thursday work?	2026-11-05 10:58:38+00	\N	\N	\N
01a1abfc-19a0-797f-839c-ffe6e45896e6	1	01a1abfc-19a0-758d-be25-5f62dfd1854f	visitor	\N	\N	01a1abfc-19a0-73ee-b361-543283676ba3	(Missed call) Our furnace rattles when it starts.	2026-11-05 13:53:08+00	withheld_text	\N	\N
01a1abfc-19a0-797f-839c-ffe6e45896e6	2	01a1ac01-49c0-747a-b242-251081e29372	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ac01-49c0-71b9-a273-f1c555c5754e	Let's take a look. Is anyone home this afternoon?	2026-11-05 13:58:48+00	\N	\N	\N
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	1	01a1abef-dcd0-7eec-84b6-f0979884088d	visitor	\N	\N	01a1abef-dcd0-78ad-b74f-0d3bedc27f63	Do you guarantee your work?	2026-11-05 13:39:46+00	\N	\N	\N
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	2	01a1abf2-2e90-701e-b5c1-943d60c1354c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1abf2-2e90-72a7-8a26-6b9b9041cf33	Every repair is covered for a year.	2026-11-05 13:42:18+00	\N	\N	\N
01a1aa74-ed00-7452-8c56-ad42a8738566	1	01a1aa74-ed00-7aea-8234-a46576525185	visitor	\N	\N	01a1aa74-ed00-701e-9d94-483b3c04b5b6	Our furnace rattles when it starts.	2026-11-05 06:45:52+00	\N	\N	\N
01a1aa74-ed00-7452-8c56-ad42a8738566	2	01a1aab0-e878-76c2-bf95-763a728f9bb6	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1aab0-e878-77a9-96f6-e9c8dd3c4658	Let's take a look. Is anyone home this afternoon?	2026-11-05 07:51:23+00	\N	\N	\N
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	1	01a1ac97-ec40-722c-944f-d14611899526	visitor	\N	\N	01a1ac97-ec40-7e74-8890-b8ee38ec9cf7	Do you guarantee your work?	2026-11-05 16:43:20+00	\N	\N	\N
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	2	01a1ac99-c8d0-7647-9b5e-ccb54e6bc374	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ac99-c8d0-7e61-ba6b-2fd1fc423425	Every repair is covered for a year.	2026-11-05 16:45:22+00	\N	\N	\N
01a1ac1a-7af8-7c77-a42d-b21fb562085f	1	01a1ac1a-7af8-7c70-94f2-e644a359f70a	visitor	\N	\N	01a1ac1a-7af8-7ef0-9c64-551207dd6c58	We have no heat and a newborn at home.	2026-11-05 14:26:19+00	\N	\N	\N
01a1ac1a-7af8-7c77-a42d-b21fb562085f	2	01a1ac1b-3e48-7843-9562-5714af40539a	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ac1b-3e48-72c5-95fc-26efa272663a	We'll be there within the hour.	2026-11-05 14:27:09+00	\N	\N	\N
01a1adca-ee00-7338-843f-7de84df11f24	1	01a1adca-ee00-733d-bbc8-fc8dca14d9a5	visitor	\N	\N	01a1adca-ee00-7243-b86a-b1fdfda78826	Are estimates free?	2026-11-05 22:18:40+00	withheld_text	\N	\N
01a1adca-ee00-7338-843f-7de84df11f24	2	01a1ae23-5ab8-73b0-bff9-aa429c6ceaab	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ae23-5ab8-7e0b-92c9-f03247984f8b	They are, for any job over $500.	2026-11-05 23:55:15+00	\N	\N	\N
01a1af87-7e98-7957-902f-8f39e3793c3c	1	01a1af87-7e98-7ea6-976f-35bc7dbea28d	visitor	\N	\N	01a1af87-7e98-79ec-9999-30a925308a07	The upstairs toilet keeps running.	2026-11-06 06:24:15+00	\N	\N	\N
01a1af87-7e98-7957-902f-8f39e3793c3c	2	01a1af95-0f40-7be0-a375-5f78cf821587	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1af95-0f40-7099-b7e9-23c46a5e5a15	That's usually a quick fix. Does Thursday work?	2026-11-06 06:39:04+00	\N	\N	\N
01a1afc6-6428-73b0-99d1-f97db2bbcee2	1	01a1afc6-6428-7166-a77f-61a19c910823	visitor	\N	\N	01a1afc6-6428-708b-8e9a-2dbc4b68340b	Can you add two outlets in a bedroom?	2026-11-06 07:32:57+00	\N	\N	\N
01a1afc6-6428-73b0-99d1-f97db2bbcee2	2	01a1afd6-a450-7da8-ac3f-3441f164c44c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1afd6-a450-7dff-8a59-c331af3be209	Yes, that takes about two hours.	2026-11-06 07:50:42+00	\N	\N	\N
01a1b25c-8410-727b-b0c7-1084c39e5361	1	01a1b25c-8410-78fa-b70a-03096fcc7166	visitor	\N	\N	01a1b25c-8410-7f44-8efb-ae8c3a01caf7	Our furnace rattles when it starts.	2026-11-06 19:36:10+00	\N	\N	\N
01a1b25c-8410-727b-b0c7-1084c39e5361	2	01a1b26b-e590-7971-9857-8cea4142a432	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1b26b-e590-71fe-a341-1e9ede657a64	Let's take a look. Is anyone home this afternoon?	2026-11-06 19:52:58+00	\N	\N	\N
01a1b12f-6df0-7f50-af5c-ced3322408bc	1	01a1b12f-6df0-7f49-a9b4-bb36ff670f10	visitor	\N	\N	01a1b12f-6df0-73bf-9861-d4a4a97b2c9f	Do you work in Daly City?	2026-11-06 14:07:18+00	\N	\N	\N
01a1b12f-6df0-7f50-af5c-ced3322408bc	2	01a1b131-0430-7356-9d22-8022ea8b2508	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1b131-0430-75e4-883d-ce7ff267ec39	We do. What can we help with?	2026-11-06 14:09:02+00	\N	\N	\N
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	1	01a1aff9-4780-71e8-b3cb-d08fc00f2a35	visitor	\N	\N	01a1aff9-4780-7add-9d24-2097b1fd6ecc	(Missed call) Are estimates free?	2026-11-06 08:28:32+00	withheld_text	\N	\N
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	2	01a1b003-78e0-77c6-b3ae-5d617c271eb4	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1b003-78e0-773e-8da6-aa7772ffa793	They are, for any job over $500.	2026-11-06 08:39:40+00	\N	\N	\N
01a1af9d-8738-7137-ba53-8c9563e46acf	1	01a1af9d-8738-74ad-b881-7766e084b1f2	visitor	\N	\N	01a1af9d-8738-7530-9fec-3daf067a9ce9	(Missed call) Do you guarantee your work?	2026-11-06 06:48:19+00	withheld_text	\N	\N
01a1af9d-8738-7137-ba53-8c9563e46acf	2	01a1afe1-a4b8-76f2-902c-9b5e55f648cc	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1afe1-a4b8-7346-b802-56e5b686aece	Every repair is covered for a year.	2026-11-06 08:02:43+00	\N	\N	\N
01a1b597-9a70-7532-80a9-49cc5ab3d28d	1	01a1b597-9a70-7720-8ef6-ae4feba73e85	visitor	\N	\N	01a1b597-9a70-7029-9844-31c9f9e81649	Can I move my appointment to Friday?	2026-11-07 10:39:34+00	\N	\N	\N
01a1b597-9a70-7532-80a9-49cc5ab3d28d	2	01a1b59f-b4a8-7d50-9887-2e3aa676e3c3	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1b59f-b4a8-7a27-a2c3-9df7c5a3bb1c	Sure. I've moved you to Friday at 10.	2026-11-07 10:48:25+00	\N	\N	\N
01a1b836-22b0-792a-9593-aa0b111da5fd	1	01a1b836-22b0-7c38-b615-7836f7bfac68	visitor	\N	\N	01a1b836-22b0-7048-9f35-397ff28b2a8e	Can I move my appointment to Friday?	2026-11-07 22:51:58+00	\N	\N	\N
01a1b836-22b0-792a-9593-aa0b111da5fd	2	01a1b8a0-7570-7353-bae1-74c2bb5d3eed	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1b8a0-7570-7055-ae8c-ab6bd031ec76	Sure. I've moved you to Friday at 10.	2026-11-08 00:48:06+00	\N	\N	\N
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	1	01a1bc02-e9f0-7717-8b2e-948278909a1a	visitor	\N	\N	01a1bc02-e9f0-7393-a213-5f61d1f6cd4c	The upstairs toilet keeps running.	2026-11-08 16:34:30+00	\N	\N	\N
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	2	01a1bc07-9d10-7de7-a5a9-3f1a9255ce26	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1bc07-9d10-7300-8862-51f959497bf5	That's usually a quick fix. Does Thursday work?	2026-11-08 16:39:38+00	\N	\N	\N
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	1	01a1bb58-b7a0-7ad8-bf25-03b53c0361a0	visitor	\N	\N	01a1bb58-b7a0-763e-8526-2f98f6bc2fc0	The upstairs toilet keeps running.	2026-11-08 13:28:36+00	withheld_text	\N	\N
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	2	01a1bb63-ead0-772e-b5ac-0d990022faba	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1bb63-ead0-7d8e-999f-9d6b787bf3b8	That's usually a quick fix. Does Thursday work?	2026-11-08 13:40:50+00	\N	\N	\N
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	1	01a1bf3a-d3d0-710c-b77d-1dd29e77452d	visitor	\N	\N	01a1bf3a-d3d0-780f-b89e-975f0272763f	Our water heater is flooding the garage!	2026-11-09 07:34:26+00	\N	\N	\N
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	2	01a1bf3c-4ad0-7618-834c-d045d488a727	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1bf3c-4ad0-763b-a522-6dd12eaa8f82	Shut the valve on top of the tank. We're on our way.	2026-11-09 07:36:02+00	\N	\N	\N
01a1c052-7d90-7786-9035-aabade4c572a	1	01a1c052-7d90-76a5-bbed-1cbb575a5856	visitor	\N	\N	01a1c052-7d90-781d-baab-c058ece55e3c	Do you guarantee your work?	2026-11-09 12:39:54+00	\N	\N	\N
01a1c052-7d90-7786-9035-aabade4c572a	2	01a1c054-d338-7753-b5da-0fb49f8cc0e4	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c054-d338-71eb-9d42-88c3811dc0e6	Every repair is covered for a year.	2026-11-09 12:42:27+00	\N	\N	\N
01a1c162-8a18-7879-8400-6842bd03e950	1	01a1c162-8a18-7190-81ed-8d55e1b21691	visitor	\N	\N	01a1c162-8a18-7aba-a417-97eb44b2ff91	Can I move my appointment to Friday?	2026-11-09 17:37:03+00	\N	\N	\N
01a1c162-8a18-7879-8400-6842bd03e950	2	01a1c166-3f50-7c67-9089-c02d5d8942d1	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c166-3f50-7057-ad9a-949717bff9da	Sure. I've moved you to Friday at 10.	2026-11-09 17:41:06+00	\N	\N	\N
01a1c1dd-8290-7359-864e-ff8e4aa396f9	1	01a1c1dd-8290-78d6-a198-9ec456b76cf4	visitor	\N	\N	01a1c1dd-8290-7f6b-af40-1fe7829e8de4	The upstairs toilet keeps running.	2026-11-09 19:51:22+00	withheld_text	\N	\N
01a1c1dd-8290-7359-864e-ff8e4aa396f9	2	01a1c228-6288-78b3-93f2-dc66387a8a88	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1c228-6288-760d-96c3-e9d65b006dba	That's usually a quick fix. Does Thursday work?	2026-11-09 21:13:09+00	\N	\N	\N
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	1	01a1c5d0-2920-748c-b8ab-a6d3690b3ca2	visitor	\N	\N	01a1c5d0-2920-7287-8f9e-57dcda958be5	An outlet is sparking in the kitchen.	2026-11-10 14:15:16+00	withheld_text	\N	\N
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	2	01a1c5d0-aa08-707b-b9cb-f0affdf823dc	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c5d0-aa08-7849-874d-9dff8007ec03	Turn off that breaker. We're 15 minutes away.	2026-11-10 14:15:49+00	\N	\N	\N
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	1	01a1c4d8-d0d0-75d9-ba2c-4ed1f886b4c1	visitor	\N	\N	01a1c4d8-d0d0-7eea-8630-6cf166ebc362	Do you guarantee your work?	2026-11-10 09:45:06+00	\N	\N	\N
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	2	01a1c4e3-5438-71bb-a822-6223c3c12169	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c4e3-5438-759c-9450-1d0d2dbfefb4	Every repair is covered for a year.	2026-11-10 09:56:35+00	\N	\N	\N
01a1c78e-a200-7186-bb82-38f56e5f09c2	1	01a1c78e-a200-71d9-afd8-ba6023bab64c	visitor	\N	\N	01a1c78e-a200-71a8-8665-c7c0f3c871e2	The upstairs toilet keeps running.	2026-11-10 22:22:56+00	\N	\N	\N
01a1c78e-a200-7186-bb82-38f56e5f09c2	2	01a1c7ae-5b18-7213-b0cb-7f9074be979e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1c7ae-5b18-763f-a235-b690982a3f9e	That's usually a quick fix. Does Thursday work?	2026-11-10 22:57:35+00	\N	\N	\N
01a1c586-75f0-7d73-9b0e-611dd74bda8d	1	01a1c586-75f0-7f2e-b6ce-7456c2e83c1d	visitor	\N	\N	01a1c586-75f0-772e-a5c4-bd57a1181525	(Missed call) Can you add two outlets in a bedroom?	2026-11-10 12:54:46+00	withheld_text	\N	\N
01a1c586-75f0-7d73-9b0e-611dd74bda8d	2	01a1c589-3128-70fe-8cae-56c9046d3cc8	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c589-3128-7a75-9012-e2cf0ea72876	Yes, that takes about two hours.	2026-11-10 12:57:45+00	\N	\N	\N
01a1c5ed-32b8-707c-b74b-3813224880a2	1	01a1c5ed-32b8-7295-a076-43a2bfcc4033	visitor	\N	\N	01a1c5ed-32b8-70b1-8b0b-07160aad27cc	Do you work in Daly City?	2026-11-10 14:46:59+00	\N	\N	\N
01a1c5ed-32b8-707c-b74b-3813224880a2	2	01a1c5f3-9388-7d7b-9429-593ef1c253b1	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c5f3-9388-7861-b06e-9e1df00231da	We do. What can we help with?	2026-11-10 14:53:57+00	\N	\N	\N
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	1	01a1c4fb-b668-7187-b29d-abe99e0c2964	visitor	\N	\N	01a1c4fb-b668-7232-a7f1-07e1852ee528	Our water heater is flooding the garage!	2026-11-10 10:23:13+00	\N	\N	\N
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	2	01a1c4fc-3b38-7e01-bb14-1242274985d1	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1c4fc-3b38-73ef-8061-6c0573974e98	Shut the valve on top of the tank. We're on our way.	2026-11-10 10:23:47+00	\N	\N	\N
01a1caba-2fd0-7341-bc0b-894b7ab8667f	1	01a1caba-2fd0-7d67-8021-9f4cd2e0b493	visitor	\N	\N	01a1caba-2fd0-73d8-80d5-3eca869098ac	The upstairs toilet keeps running.	2026-11-11 13:09:22+00	\N	\N	\N
01a1caba-2fd0-7341-bc0b-894b7ab8667f	2	01a1cac0-8cb8-7018-b3dc-f489c5904b53	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1cac0-8cb8-76de-be11-32a7b1b0e515	That's usually a quick fix. Does Thursday work?	2026-11-11 13:16:19+00	\N	\N	\N
01a1ccc2-7738-74c7-a648-7a1c51df19ea	1	01a1ccc2-7738-786e-8346-d334c649820e	visitor	\N	\N	01a1ccc2-7738-7cbc-88d4-648f141dd9ce	How much is it to replace a garbage disposal?	2026-11-11 22:37:39+00	\N	\N	\N
01a1ccc2-7738-74c7-a648-7a1c51df19ea	2	01a1ccd1-adc0-7fea-9271-027ddc0acbca	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ccd1-adc0-70e9-9d63-833a3fb4865c	Usually about $320, including the unit.	2026-11-11 22:54:16+00	\N	\N	\N
01a1cb74-a248-7e9d-afac-d059bc05b1a6	1	01a1cb74-a248-7f42-8462-f2757172f230	visitor	\N	\N	01a1cb74-a248-7c45-82a9-98a80165fc49	We have no heat and a newborn at home.	2026-11-11 16:33:01+00	\N	\N	\N
01a1cb74-a248-7e9d-afac-d059bc05b1a6	2	01a1cb77-0790-7758-9f55-7ad165f66507	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1cb77-0790-7d1f-8d2e-c5a1ae3b4e0a	We'll be there within the hour.	2026-11-11 16:35:38+00	\N	\N	\N
01a1c99b-f660-7df9-8b4a-38a61638c059	1	01a1c99b-f660-7584-8698-3ee42651951f	visitor	\N	\N	01a1c99b-f660-7468-86bd-ed8df4ad65d0	Could you resend my invoice?	2026-11-11 07:56:44+00	\N	\N	\N
01a1c99b-f660-7df9-8b4a-38a61638c059	2	01a1c99e-ffb8-7907-9ab7-c964742ea4e6	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1c99e-ffb8-7f0e-aa2d-d2883f6d8908	It's on its way to your inbox.	2026-11-11 08:00:03+00	\N	\N	\N
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	1	01a1ca59-acc8-79aa-ad28-b73bd71b1e5b	visitor	\N	\N	01a1ca59-acc8-7dcc-8df1-23c7b1bc330f	Do you work in Daly City?	2026-11-11 11:23:57+00	withheld_text	\N	\N
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	2	01a1ca6a-6dd8-78fd-bf4a-fce02f3c6bae	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ca6a-6dd8-77cc-b4c0-3341811e3591	We do. What can we help with?	2026-11-11 11:42:15+00	\N	\N	\N
01a1cbdf-3f40-772c-a608-a737f6e4b458	1	01a1cbdf-3f40-7b52-82e8-294f18785612	visitor	\N	\N	01a1cbdf-3f40-7450-95d9-4f18eed659f0	Can I move my appointment to Friday?	2026-11-11 18:29:28+00	\N	\N	\N
01a1ceab-5790-7faf-9e41-4e09d26bb286	1	01a1ceab-5790-7b1d-ae38-320825a21061	visitor	\N	\N	01a1ceab-5790-749a-8a60-6637b60999a9	Can you add two outlets in a bedroom?	2026-11-12 07:31:38+00	\N	\N	\N
01a1ceab-5790-7faf-9e41-4e09d26bb286	2	01a1cead-ad38-75e1-b9d9-a0841a1a3dd5	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1cead-ad38-7fbe-b5be-e8b63d6586ad	Yes, that takes about two hours.	2026-11-12 07:34:11+00	\N	\N	\N
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	1	01a1d0bb-8e38-7b0c-ae77-25ea5d3ec968	visitor	\N	\N	01a1d0bb-8e38-76cb-b9f0-690ebbd030a6	Our furnace rattles when it starts.	2026-11-12 17:08:35+00	\N	\N	\N
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	2	01a1d0bd-95c0-74b5-bebd-90884b77196d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1d0bd-95c0-76c3-b399-626708f8d8b5	Let's take a look. Is anyone home this afternoon?	2026-11-12 17:10:48+00	\N	\N	\N
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	1	01a1ced0-15d0-76ac-bfe1-ab1242873d6f	visitor	\N	\N	01a1ced0-15d0-7d97-bb34-6333797d60ae	(Missed call) Can you add two outlets in a bedroom?	2026-11-12 08:11:46+00	withheld_text	\N	\N
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	2	01a1ced7-bec0-7b79-80db-0ebeb3ce2b58	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ced7-bec0-7fd3-8536-5dd178c99443	Yes, that takes about two hours.	2026-11-12 08:20:08+00	\N	\N	\N
01a1ced3-1370-7b33-b7d6-a80756a97a58	1	01a1ced3-1370-78da-a768-6679c967fc36	visitor	\N	\N	01a1ced3-1370-7341-a630-2286ed27f76a	The upstairs toilet keeps running.	2026-11-12 08:15:02+00	withheld_text	\N	\N
01a1ced3-1370-7b33-b7d6-a80756a97a58	2	01a1ced6-3438-74e4-a81f-59aac8f58e80	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ced6-3438-797b-9e1d-44aff929afc8	That's usually a quick fix. Does Thursday work?	2026-11-12 08:18:27+00	\N	\N	\N
01a1cee7-33c8-7360-a871-13d8781e52d4	1	01a1cee7-33c8-7ab1-8c14-4225d0ef118e	visitor	\N	\N	01a1cee7-33c8-7d32-b73d-36ecff5d40c7	Could you resend my invoice?	2026-11-12 08:37:01+00	\N	\N	\N
01a1cee7-33c8-7360-a871-13d8781e52d4	2	01a1ceee-86c8-7b13-b6ed-e9bb55dce548	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ceee-86c8-7e2a-aa7e-675f80da6d37	It's on its way to your inbox.	2026-11-12 08:45:01+00	\N	\N	\N
01a1cf17-4478-7ab5-b36c-860b48fc7413	1	01a1cf17-4478-7d31-83d7-2dd8c0259b83	visitor	\N	\N	01a1cf17-4478-7257-8d58-e657eb82fbe7	Our water heater is flooding the garage!	2026-11-12 09:29:31+00	\N	\N	\N
01a1cf17-4478-7ab5-b36c-860b48fc7413	2	01a1cf1a-de58-7f7c-a831-138da3474dd9	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1cf1a-de58-7773-9dc2-a2f3b6c30d97	Shut the valve on top of the tank. We're on our way.	2026-11-12 09:33:27+00	\N	\N	\N
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	1	01a1cf4e-8cd0-7891-9cde-f249339d7907	visitor	\N	\N	01a1cf4e-8cd0-767e-87f2-3081e9d77f28	Can you add two outlets in a bedroom?	2026-11-12 10:29:54+00	\N	\N	\N
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	2	01a1cf53-ad50-7fb6-b3df-63cdb413b389	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1cf53-ad50-725a-bd64-8dc159925995	Yes, that takes about two hours.	2026-11-12 10:35:30+00	\N	\N	\N
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	1	01a1d466-6dc8-7408-8ad2-82bd22390939	visitor	\N	\N	01a1d466-6dc8-7b31-b029-72b5d557c8bf	How much is it to replace a garbage disposal?	2026-11-13 10:14:05+00	\N	\N	\N
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	2	01a1d476-5be8-7c80-af75-6f38fdd19a61	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1d476-5be8-79e7-b4c1-b435a6a288f4	Usually about $320, including the unit.	2026-11-13 10:31:29+00	\N	\N	\N
01a1d481-2988-72fd-a9c8-8cf9e71510a8	1	01a1d481-2988-77b4-924f-39706419d049	visitor	\N	\N	01a1d481-2988-7491-ae5d-721db1a74361	Can you add two outlets in a bedroom?	2026-11-13 10:43:17+00	\N	\N	\N
01a1d481-2988-72fd-a9c8-8cf9e71510a8	2	01a1d48f-1408-7615-85fe-5cb147e92e6d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1d48f-1408-7ed8-987f-19321bf69e2e	Yes, that takes about two hours.	2026-11-13 10:58:29+00	\N	\N	\N
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	1	01a1d4c1-4f68-78a4-9441-cbe8e7093065	visitor	\N	\N	01a1d4c1-4f68-7dd7-9e5e-ebe22a735507	How much is it to replace a garbage disposal?	2026-11-13 11:53:21+00	\N	\N	\N
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	2	01a1d4c3-9d40-79ae-a45d-7b89a985cee7	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d4c3-9d40-772d-9595-56597a88399d	Usually about $320, including the unit.	2026-11-13 11:55:52+00	\N	\N	\N
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	1	01a1d4f8-12f0-7353-a9fc-2246d75939b9	visitor	\N	\N	01a1d4f8-12f0-74b0-9ec1-3eb4d416d623	An outlet is sparking in the kitchen.	2026-11-13 12:53:10+00	\N	\N	\N
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	2	01a1d4fb-0ca8-7544-97f5-e677c2bce422	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d4fb-0ca8-7628-9233-ba7cbc1c4005	Turn off that breaker. We're 15 minutes away.	2026-11-13 12:56:25+00	\N	\N	\N
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	1	01a1d631-c3a0-71c4-a36c-da36195c33a6	visitor	\N	\N	01a1d631-c3a0-70ab-9d59-6c21362f9b8c	Can you add two outlets in a bedroom?	2026-11-13 18:35:48+00	\N	\N	\N
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	2	01a1d644-6cf8-74f2-b910-1129eda75db4	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d644-6cf8-74f9-983c-f47a2a0979f0	Yes, that takes about two hours.	2026-11-13 18:56:11+00	\N	\N	\N
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	1	01a1d40a-20e0-73f4-af77-1094ee0e0d53	visitor	\N	\N	01a1d40a-20e0-7f66-a4ef-9ca4ecfa3109	(Missed call) Can I move my appointment to Friday?	2026-11-13 08:33:16+00	withheld_text	\N	\N
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	2	01a1d40c-6ad0-7dae-bcdd-e8f095ffa649	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d40c-6ad0-70ff-8de1-d186c2eee3f3	Sure. I've moved you to Friday at 10.	2026-11-13 08:35:46+00	\N	\N	\N
01a1d548-78f8-7644-9321-2b671c941db1	1	01a1d548-78f8-74a6-9791-8514d7c4342a	visitor	\N	\N	01a1d548-78f8-715a-bd8c-02e9f7e75238	Do you guarantee your work?	2026-11-13 14:20:59+00	\N	\N	\N
01a1d548-78f8-7644-9321-2b671c941db1	2	01a1d54c-7480-71d5-a7ed-b920a291f4e8	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1d54c-7480-74b9-98ef-5397dfab3811	Every repair is covered for a year.	2026-11-13 14:25:20+00	\N	\N	\N
01a1d5e2-b170-7439-92ee-51d2c49cd030	1	01a1d5e2-b170-7c13-9818-404ca50756ab	visitor	\N	\N	01a1d5e2-b170-7f16-8aff-b6653ed85a16	We have no heat and a newborn at home.	2026-11-13 17:09:26+00	\N	\N	\N
01a1d5e2-b170-7439-92ee-51d2c49cd030	2	01a1d5e8-27e0-797a-97b8-879995ab555e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d5e8-27e0-7533-9bd2-ebc4e1752d5d	We'll be there within the hour.	2026-11-13 17:15:24+00	\N	\N	\N
01a1d8d3-a740-756c-84fd-843fd272a688	1	01a1d8d3-a740-73f4-98e8-ad1116d38f19	visitor	\N	\N	01a1d8d3-a740-7d6d-a865-3a9d75276c37	Could you resend my invoice?	2026-11-14 06:51:52+00	withheld_text	\N	\N
01a1d8d3-a740-756c-84fd-843fd272a688	2	01a1d924-1ce8-7eac-a4a5-dbb8e8c62d82	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d924-1ce8-7bb5-9e19-4a30d6867d1f	It's on its way to your inbox.	2026-11-14 08:19:45+00	\N	\N	\N
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	1	01a1d7cd-dfa0-7ec3-ab0a-e1f4b44b358e	visitor	\N	\N	01a1d7cd-dfa0-763d-9d54-bcdaa49f97ee	Do you work in Daly City?	2026-11-14 02:05:56+00	\N	\N	\N
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	2	01a1d7db-e960-7999-9568-e070928b2f54	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1d7db-e960-753f-b39c-9dbfdcf8c424	We do. What can we help with?	2026-11-14 02:21:16+00	\N	\N	\N
01a1db01-1660-7cf4-bce2-aea1e073805a	1	01a1db01-1660-7687-9d09-28b71f926672	visitor	\N	\N	01a1db01-1660-7a8e-bf9a-cc7757e076be	The upstairs toilet keeps running.	2026-11-14 17:00:44+00	withheld_text	\N	\N
01a1de4e-5d00-785f-a649-c6263d584a66	1	01a1de4e-5d00-7ced-aa6f-fd515e77b8d0	visitor	\N	\N	01a1de4e-5d00-75da-9c3c-0b65e2f4894c	Are estimates free?	2026-11-15 08:24:00+00	withheld_text	\N	\N
01a1de4e-5d00-785f-a649-c6263d584a66	2	01a1de50-1a50-7734-b9fe-d5e37623ac98	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1de50-1a50-73af-8c96-32c74f1afba1	They are, for any job over $500.	2026-11-15 08:25:54+00	\N	\N	\N
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	1	01a1e07a-93a0-732d-92a5-054369097be2	visitor	\N	\N	01a1e07a-93a0-7c6a-a08b-76defed46d20	Do you guarantee your work?	2026-11-15 18:31:32+00	\N	\N	\N
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	2	01a1e0a8-8170-7fc3-b5b0-df236eaf1111	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1e0a8-8170-7079-a6f2-479f2b6771ae	Every repair is covered for a year.	2026-11-15 19:21:42+00	\N	\N	\N
01a1deda-2628-781d-a8d3-0c503379e14f	1	01a1deda-2628-7688-8f42-ef93ddcef3c5	visitor	\N	\N	01a1deda-2628-739e-a915-735b068cf791	How much is it to replace a garbage disposal?	2026-11-15 10:56:41+00	withheld_text	\N	\N
01a1deda-2628-781d-a8d3-0c503379e14f	2	01a1dedc-7bd0-7436-9adc-c4ed834c5994	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1dedc-7bd0-7286-b38a-04ee1b9052f5	Usually about $320, including the unit.	2026-11-15 10:59:14+00	\N	\N	\N
01a1ddcc-bd68-7705-b5ba-9056d6fae777	1	01a1ddcc-bd68-773b-a402-b37b1ba1a467	visitor	\N	\N	01a1ddcc-bd68-7eed-84d9-632896997eaa	The upstairs toilet keeps running.	2026-11-15 06:02:25+00	\N	\N	\N
01a1ddcc-bd68-7705-b5ba-9056d6fae777	2	01a1de24-66d0-748f-b5a0-865d19e563f5	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1de24-66d0-79bd-bac1-6efc6750f82e	That's usually a quick fix. Does Thursday work?	2026-11-15 07:38:10+00	\N	\N	\N
01a1e66d-b580-7988-b1e5-86ec0b1af00a	1	01a1e66d-b580-7fe8-8a07-e6aadf3a4d8f	visitor	\N	\N	01a1e66d-b580-7981-864b-ae2d10c8a7e5	Do you guarantee your work?	2026-11-16 22:15:12+00	\N	\N	\N
01a1e66d-b580-7988-b1e5-86ec0b1af00a	2	01a1e678-0df0-7d66-a84d-790baef51116	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1e678-0df0-77d0-b489-c49fac479fde	Every repair is covered for a year.	2026-11-16 22:26:30+00	\N	\N	\N
01a1e334-1238-70ee-9bc7-7498b1e30f1d	1	01a1e334-1238-78d7-9592-d61a93ada508	visitor	\N	\N	01a1e334-1238-7276-941c-b586b4e0aa5d	Are estimates free?	2026-11-16 07:13:23+00	withheld_text	\N	\N
01a1e334-1238-70ee-9bc7-7498b1e30f1d	2	01a1e33a-6750-7062-af00-bf534ab2328b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1e33a-6750-7a58-afd0-3a06c60c0d99	They are, for any job over $500.	2026-11-16 07:20:18+00	\N	\N	\N
01a1e4c5-dd98-7d6e-ae8f-3a2afeb0c75c	1	01a1e4c5-dd98-70c3-ab5f-6f47b3b37a84	visitor	\N	\N	01a1e4c5-dd98-7b68-8dd9-51f7a0acf8f8	We have no heat and a newborn at home.	2026-11-16 14:32:15+00	\N	\N	\N
01a1e4c5-dd98-7d6e-ae8f-3a2afeb0c75c	2	01a1e4c6-75f0-714b-aff7-57ddc1e93f29	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1e4c6-75f0-7bdc-ab17-bf14921a01d4	We'll be there within the hour.	2026-11-16 14:32:54+00	\N	\N	\N
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	1	01a1e4bf-2ac0-7f1b-be53-a774f6beaad4	visitor	\N	\N	01a1e4bf-2ac0-72d7-8d4b-883b65fd25e5	Can you add two outlets in a bedroom?	2026-11-16 14:24:56+00	\N	\N	\N
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	2	01a1e4c0-c4e8-7dbb-a7a6-4d42b790717d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1e4c0-c4e8-71fe-ba5b-2b240686a6ed	Yes, that takes about two hours.	2026-11-16 14:26:41+00	\N	\N	\N
01a1eadf-a9e8-7d77-b211-47f675aa0504	1	01a1eadf-a9e8-7ec6-9a47-c0c6d43dbfb2	visitor	\N	\N	01a1eadf-a9e8-7d94-9d1c-e648c13a6490	Do you work in Daly City?	2026-11-17 18:58:09+00	\N	\N	\N
01a1eadf-a9e8-7d77-b211-47f675aa0504	2	01a1eb0f-12a0-7848-8446-77f173510422	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1eb0f-12a0-704a-99a3-3d2868d93209	We do. What can we help with?	2026-11-17 19:49:56+00	\N	\N	\N
01a1e8ac-1878-7ce5-95b1-64e2dc0ea48d	1	01a1e8ac-1878-77ad-85a6-2a359ff0661f	visitor	\N	\N	01a1e8ac-1878-75d9-9735-6ff49cd80c48	Our water heater is flooding the garage!	2026-11-17 08:42:35+00	withheld_text	\N	\N
01a1e8ac-1878-7ce5-95b1-64e2dc0ea48d	2	01a1e8ae-2fa0-7ef7-aa1e-6786b2f6b72c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1e8ae-2fa0-7a93-8d19-3e94989a9ae5	Shut the valve on top of the tank. We're on our way.	2026-11-17 08:44:52+00	\N	\N	\N
01a1eaa1-1278-74f5-9906-dfa349ee7b5d	1	01a1eaa1-1278-74db-85b7-c9c864245826	visitor	\N	\N	01a1eaa1-1278-7c49-aba3-2239eb4af55f	Do you guarantee your work?	2026-11-17 17:49:47+00	\N	\N	\N
01a1eaa1-1278-74f5-9906-dfa349ee7b5d	2	01a1eaa3-f0d8-7fa6-b391-c360e861b3d9	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1eaa3-f0d8-7a94-a65a-6f5f375ccf4b	Every repair is covered for a year.	2026-11-17 17:52:55+00	\N	\N	\N
01a1ea90-8818-70e3-89d0-38d1d3d47a76	1	01a1ea90-8818-73cb-9f9a-5d334f2671af	visitor	\N	\N	01a1ea90-8818-701c-8b6a-2ec9b4243618	Do you guarantee your work?	2026-11-17 17:31:43+00	\N	\N	\N
01a1ea90-8818-70e3-89d0-38d1d3d47a76	2	01a1ea95-a4b0-74c7-8aa0-237ab82feafb	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ea95-a4b0-7dde-a6b6-faa9bc147dd9	Every repair is covered for a year.	2026-11-17 17:37:18+00	\N	\N	\N
01a1e9b0-9410-7fd6-bca1-0588c9016b29	1	01a1e9b0-9410-7e70-9025-295929649fde	visitor	\N	\N	01a1e9b0-9410-784f-81bd-a3a08ac9b072	An outlet is sparking in the kitchen.	2026-11-17 13:27:06+00	\N	\N	\N
01a1e9b0-9410-7fd6-bca1-0588c9016b29	2	01a1e9b3-5330-73f1-bd28-9f1950fe48d1	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1e9b3-5330-704a-bd93-692489a42efb	Turn off that breaker. We're 15 minutes away.	2026-11-17 13:30:06+00	\N	\N	\N
01a1ead2-1558-7880-818f-c4d6b466e389	1	01a1ead2-1558-7743-a036-bd25946d9bbf	visitor	\N	\N	01a1ead2-1558-739f-ad1c-854f60f1c7a7	My kitchen sink is draining really slowly.	2026-11-17 18:43:19+00	\N	\N	\N
01a1ead2-1558-7880-818f-c4d6b466e389	2	01a1eadb-25a8-72cc-ac36-010cc732e8b5	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1eadb-25a8-7187-b804-6d43022ca7ab	We can clear that tomorrow morning.	2026-11-17 18:53:13+00	\N	\N	\N
01a1ea21-66e0-7c1e-887b-ed0e46886ca5	1	01a1ea21-66e0-7fd9-bced-6967c442dd6f	visitor	\N	\N	01a1ea21-66e0-7613-894a-6918d7b37a8f	Are estimates free?	2026-11-17 15:30:20+00	\N	\N	\N
01a1ea21-66e0-7c1e-887b-ed0e46886ca5	2	01a1ea26-4110-7393-a9dc-4833d2aaec1d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ea26-4110-7a18-ad4a-f5307d7f40bc	They are, for any job over $500.	2026-11-17 15:35:38+00	\N	\N	\N
01a1eba5-5760-71d0-89ac-4232129a92c5	1	01a1eba5-5760-7b53-913c-8bd57b6ae851	visitor	\N	\N	01a1eba5-5760-755e-92af-8ebcc9984c25	(Missed call) Can I move my appointment to Friday?	2026-11-17 22:34:04+00	withheld_text	\N	\N
01a1eba5-5760-71d0-89ac-4232129a92c5	2	01a1ebbf-4fd0-784d-9ae3-12fb75f7e7f2	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ebbf-4fd0-77f9-bd70-5f0b3de96938	Sure. I've moved you to Friday at 10.	2026-11-17 23:02:26+00	\N	\N	\N
01a1ec93-a730-7063-b57f-0ca6325dd790	1	01a1ec93-a730-760e-a652-4a75789d4dee	visitor	\N	\N	01a1ec93-a730-716c-b9ad-e3398755786d	Our water heater is flooding the garage!	2026-11-18 02:54:22+00	\N	\N	\N
01a1ec93-a730-7063-b57f-0ca6325dd790	2	01a1ec95-7fd8-7fba-b11e-632712ec35ca	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ec95-7fd8-7e14-8ec5-fb7820417c42	Shut the valve on top of the tank. We're on our way.	2026-11-18 02:56:23+00	\N	\N	\N
01a1eed6-4430-7334-a8c8-7f8a4d36348a	1	01a1eed6-4430-7ef0-bd6f-3d64760b24c3	visitor	\N	\N	01a1eed6-4430-7ff0-af9a-ab9198929fe1	(Missed call) Are estimates free?	2026-11-18 13:26:22+00	withheld_text	\N	\N
01a1eed6-4430-7334-a8c8-7f8a4d36348a	2	01a1eee2-8100-7cbb-8ef9-15c12bb6665e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1eee2-8100-75bb-be53-e029ec0ff27e	They are, for any job over $500.	2026-11-18 13:39:44+00	\N	\N	\N
01a1ed7f-8600-7d7a-9e3c-89ccfe8d9859	1	01a1ed7f-8600-7bfd-a7d6-bd744be786ea	visitor	\N	\N	01a1ed7f-8600-777f-9a9e-671fc228a76a	Do you work in Daly City?	2026-11-18 07:12:00+00	withheld_text	\N	\N
01a1ed7f-8600-7d7a-9e3c-89ccfe8d9859	2	01a1ed89-bb48-725e-b5ff-feaae154636a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ed89-bb48-7ce2-9ec7-7839b3ae5d7e	We do. What can we help with?	2026-11-18 07:23:09+00	\N	\N	\N
01a1ed91-44f8-70ff-b185-41a33b1e896e	1	01a1ed91-44f8-7f69-b7cb-6d3c4498a37c	visitor	\N	\N	01a1ed91-44f8-7148-9c10-d3c4a23cd3c7	Are estimates free?	2026-11-18 07:31:23+00	\N	\N	\N
01a1ed91-44f8-70ff-b185-41a33b1e896e	2	01a1ed9e-ed10-7fe1-989a-b3b1d106c7fd	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1ed9e-ed10-7d16-b9ad-5b874b6a5ebd	They are, for any job over $500.	2026-11-18 07:46:18+00	\N	\N	\N
01a1ed89-3678-7c42-af4a-eb8b2ba42a6b	1	01a1ed89-3678-752d-8102-c38219281182	visitor	\N	\N	01a1ed89-3678-7387-9a1b-f789c5d5a760	Do you guarantee your work?	2026-11-18 07:22:35+00	\N	\N	\N
01a1ed89-3678-7c42-af4a-eb8b2ba42a6b	2	01a1ed90-8978-7b39-b815-571ac0982df7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ed90-8978-7938-90e5-e098cbe9c6cc	Every repair is covered for a year.	2026-11-18 07:30:35+00	\N	\N	\N
01a1ee6d-58d0-7a8a-930d-7dde057b74d7	1	01a1ee6d-58d0-75b1-83be-ff0b8a89bdb5	visitor	\N	\N	01a1ee6d-58d0-7e90-9c4b-2c30202e105b	How much is it to replace a garbage disposal?	2026-11-18 11:31:46+00	withheld_text	\N	\N
01a1ee6d-58d0-7a8a-930d-7dde057b74d7	2	01a1ee78-2a58-7f7b-b6cd-f336fe423422	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ee78-2a58-7e5d-a841-04cb50205377	Usually about $320, including the unit.	2026-11-18 11:43:35+00	\N	\N	\N
01a1ede0-d810-7e54-981d-1ff7fa733864	1	01a1ede0-d810-7fed-86fc-897c9dc8e4d3	visitor	\N	\N	01a1ede0-d810-7872-b313-ed4b3abf96a3	Are estimates free?	2026-11-18 08:58:18+00	\N	\N	\N
01a1ede0-d810-7e54-981d-1ff7fa733864	2	01a1ede3-02c0-756e-9a4c-0f238829be9a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1ede3-02c0-700b-b5ff-54fb1c3880fd	They are, for any job over $500.	2026-11-18 09:00:40+00	\N	\N	\N
01a1edb1-3c90-7e45-8fdb-d5c641df4cd4	1	01a1edb1-3c90-7b95-8379-624c1ede2d87	visitor	\N	\N	01a1edb1-3c90-7064-bcd6-1db64acb1f56	Are estimates free?	2026-11-18 08:06:18+00	\N	\N	\N
01a1edb1-3c90-7e45-8fdb-d5c641df4cd4	2	01a1edb7-e798-748c-88bc-e076139a1b15	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1edb7-e798-7950-a6e3-cb3d06db9c74	They are, for any job over $500.	2026-11-18 08:13:35+00	\N	\N	\N
01a1f2b5-8200-785c-bcec-2350991a87a3	1	01a1f2b5-8200-77df-8ca0-e140cf925b24	visitor	\N	\N	01a1f2b5-8200-73db-977f-a40361f1b40a	(Missed call) Our furnace rattles when it starts.	2026-11-19 07:29:04+00	withheld_text	\N	\N
01a1f2b5-8200-785c-bcec-2350991a87a3	2	01a1f2b6-fce8-7c35-9528-c60bcf63332f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f2b6-fce8-7bd3-b576-7d36fb611a92	Let's take a look. Is anyone home this afternoon?	2026-11-19 07:30:41+00	\N	\N	\N
01a1f4db-30c0-7ca1-807e-9be666880f1d	1	01a1f4db-30c0-75ab-a5ee-7d7d13da2faf	visitor	\N	\N	01a1f4db-30c0-7b1f-ba46-8e3d27750c6a	How much is it to replace a garbage disposal?	2026-11-19 17:29:28+00	\N	\N	\N
01a1f4db-30c0-7ca1-807e-9be666880f1d	2	01a1f4df-d828-7b30-b81e-94e3a4e0fb58	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1f4df-d828-77a6-ae3e-05fb05590d0b	Usually about $320, including the unit.	2026-11-19 17:34:33+00	\N	\N	\N
01a1f34d-0710-7daf-a11f-73325038311e	1	01a1f34d-0710-72ac-91f7-f814cc03375b	visitor	\N	\N	01a1f34d-0710-7fca-acc8-661ce691a1a2	How much is it to replace a garbage disposal?	2026-11-19 10:14:34+00	withheld_text	\N	\N
01a1f34d-0710-7daf-a11f-73325038311e	2	01a1f34e-4b48-71dc-9d95-d09ecd054133	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f34e-4b48-7027-99d4-721de826d97a	Usually about $320, including the unit.	2026-11-19 10:15:57+00	\N	\N	\N
01a1f397-71d8-7a78-b41b-dce8832871ca	1	01a1f397-71d8-7064-b5fb-46b75c66540f	visitor	\N	\N	01a1f397-71d8-7a8a-ba6e-a87447b316ca	Our furnace rattles when it starts.	2026-11-19 11:35:51+00	withheld_text	\N	\N
01a1f2e5-f070-7b2e-98e9-ca2b47a4dd3d	1	01a1f2e5-f070-75cb-a110-cb3e83521db7	visitor	\N	\N	01a1f2e5-f070-7f8c-90a9-8d078cb5478f	Can you add two outlets in a bedroom?	2026-11-19 08:21:58+00	withheld_text	\N	\N
01a1f2e5-f070-7b2e-98e9-ca2b47a4dd3d	2	01a1f2ea-bb00-718c-8cd6-a46bb3196dc0	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f2ea-bb00-7b9b-8ac1-2ba1ab59e52c	Yes, that takes about two hours.	2026-11-19 08:27:12+00	\N	\N	\N
01a1fb29-43e0-7a22-928a-f299abc2c0bb	1	01a1fb29-43e0-767b-a207-9cd94c2344a9	visitor	\N	\N	01a1fb29-43e0-79e6-a553-b87769377b99	Do you work in Daly City?	2026-11-20 22:52:28+00	withheld_text	\N	\N
01a1fb29-43e0-7a22-928a-f299abc2c0bb	2	01a1fb31-4e78-77e4-a535-dde9a550237b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1fb31-4e78-7721-a2d0-2a46b218e8dd	We do. What can we help with?	2026-11-20 23:01:15+00	\N	\N	\N
01a1f8db-8738-7cde-b985-cae77d8bde62	1	01a1f8db-8738-7579-a4cb-5206c62ba802	visitor	\N	\N	01a1f8db-8738-746b-82ab-94d70f9c56ed	(Missed call) Can I move my appointment to Friday?	2026-11-20 12:08:19+00	withheld_text	\N	\N
01a1f8db-8738-7cde-b985-cae77d8bde62	2	01a1f8e5-1870-7900-97b8-16a8c1da1a33	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f8e5-1870-7545-b085-f101349304fb	Sure. I've moved you to Friday at 10.	2026-11-20 12:18:46+00	\N	\N	\N
01a1f79b-7d88-72b2-8ee6-92041aae8d27	1	01a1f79b-7d88-769a-bc3c-f2e446dbdb1a	visitor	\N	\N	01a1f79b-7d88-7029-8c7a-fa4e7eeaba38	The upstairs toilet keeps running.	2026-11-20 06:18:45+00	\N	\N	\N
01a1f79b-7d88-72b2-8ee6-92041aae8d27	2	01a1f7c9-82c8-724e-b275-2d6d59aa1394	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1f7c9-82c8-7894-a7dd-301381cd9e16	That's usually a quick fix. Does Thursday work?	2026-11-20 07:09:01+00	\N	\N	\N
01a1f8db-e8e0-7c7c-ab86-e9b4126fc4ee	1	01a1f8db-e8e0-71aa-985a-345aa0320e52	visitor	\N	\N	01a1f8db-e8e0-7077-8afa-5b06e0dee2fd	The upstairs toilet keeps running.	2026-11-20 12:08:44+00	withheld_text	\N	\N
01a1f8db-e8e0-7c7c-ab86-e9b4126fc4ee	2	01a1f8e9-2f50-722f-9b33-6e9f241a95db	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f8e9-2f50-7205-8e78-c6057f0e4bb9	That's usually a quick fix. Does Thursday work?	2026-11-20 12:23:14+00	\N	\N	\N
01a1f7a4-d040-7183-8e29-1141d66bd4f7	1	01a1f7a4-d040-74b0-817c-4060971c65e4	visitor	\N	\N	01a1f7a4-d040-7f9f-a1e7-f61b48a78016	Could you resend my invoice?	2026-11-20 06:28:56+00	\N	\N	\N
01a1f7a4-d040-7183-8e29-1141d66bd4f7	2	01a1f7ae-d6a8-73db-a7ad-c2f82b2defcf	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a1f7ae-d6a8-70ae-a952-ee1cc7d01171	It's on its way to your inbox.	2026-11-20 06:39:53+00	\N	\N	\N
01a1f7f3-0b98-78f2-9afd-3382f515b05d	1	01a1f7f3-0b98-7018-a68b-50a7fc7dea9f	visitor	\N	\N	01a1f7f3-0b98-7827-8b01-360e474ced1f	Our furnace rattles when it starts.	2026-11-20 07:54:23+00	\N	\N	\N
01a1f7f3-0b98-78f2-9afd-3382f515b05d	2	01a1f7f7-4988-7928-ae7d-de58e9e4f89b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f7f7-4988-79d1-b63d-5f2091026378	Let's take a look. Is anyone home this afternoon?	2026-11-20 07:59:01+00	\N	\N	\N
01a1f9b6-ef30-7b2b-9202-bd39c382cb4d	1	01a1f9b6-ef30-72b3-8ded-965dff1c27a8	visitor	\N	\N	01a1f9b6-ef30-7276-aabc-544f5c88dbfe	Do you guarantee your work?	2026-11-20 16:07:58+00	withheld_text	\N	\N
01a1f9b6-ef30-7b2b-9202-bd39c382cb4d	2	01a1f9be-22f0-7a53-beef-b89648541a9f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1f9be-22f0-7241-bf99-38ea5c729e5b	Every repair is covered for a year.	2026-11-20 16:15:50+00	\N	\N	\N
01a1fe7d-cde0-7992-a89c-ba56c50b07a6	1	01a1fe7d-cde0-7c09-9b48-a4848094f1a7	visitor	\N	\N	01a1fe7d-cde0-7637-ac87-22accb8d9548	Can I move my appointment to Friday?	2026-11-21 14:23:40+00	\N	\N	\N
01a1fe7d-cde0-7992-a89c-ba56c50b07a6	2	01a1fe82-cf20-73f7-bff1-19fdbcb5163b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1fe82-cf20-717c-8176-ee69a543ece8	Sure. I've moved you to Friday at 10.	2026-11-21 14:29:08+00	\N	\N	\N
01a1fe8c-d588-7798-b369-117e1ef0c71d	1	01a1fe8c-d588-75e8-9b47-ac422dea3528	visitor	\N	\N	01a1fe8c-d588-7450-9bed-256b303ffe12	(Missed call) Could you resend my invoice?	2026-11-21 14:40:05+00	withheld_text	\N	\N
01a1fe8c-d588-7798-b369-117e1ef0c71d	2	01a1fe98-7230-7c48-9448-470511c01443	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a1fe98-7230-7ad9-a70e-ab23de082311	It's on its way to your inbox.	2026-11-21 14:52:46+00	\N	\N	\N
01a2043f-f4b0-75bb-a1e7-810801b32f65	1	01a2043f-f4b0-7812-8a21-c079acdc85e0	visitor	\N	\N	01a2043f-f4b0-7af0-bce3-bc63865aba86	Could you resend my invoice?	2026-11-22 17:13:50+00	\N	\N	\N
01a2043f-f4b0-75bb-a1e7-810801b32f65	2	01a20446-9400-72b1-80ed-bbd7fad9e5c1	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20446-9400-77da-9bd1-feeafcdffaa2	It's on its way to your inbox.	2026-11-22 17:21:04+00	\N	\N	\N
01a2041c-ebf0-7e34-931a-af10623864b7	1	01a2041c-ebf0-778a-8f87-9eac24bedccc	visitor	\N	\N	01a2041c-ebf0-767f-9473-3061e1f48f21	Our water heater is flooding the garage!	2026-11-22 16:35:34+00	\N	\N	\N
01a2041c-ebf0-7e34-931a-af10623864b7	2	01a2041e-91d0-7813-a4f7-45f1e5ed7ab1	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2041e-91d0-7742-bd73-8c36992e1527	Shut the valve on top of the tank. We're on our way.	2026-11-22 16:37:22+00	\N	\N	\N
01a20768-a420-7a59-a0b7-53c385a219fc	1	01a20768-a420-7d87-a309-e961e3cd4bae	visitor	\N	\N	01a20768-a420-741d-8404-cfd8a8f3fe7a	The upstairs toilet keeps running.	2026-11-23 07:57:08+00	withheld_text	\N	\N
01a20768-a420-7a59-a0b7-53c385a219fc	2	01a20772-6c08-701e-8085-fc3224cb610f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20772-6c08-7d59-a79a-2262692473b5	That's usually a quick fix. Does Thursday work?	2026-11-23 08:07:49+00	\N	\N	\N
01a207b5-7fe8-7c35-bf99-455c06700845	1	01a207b5-7fe8-7868-9924-8f0702a14f8b	visitor	\N	\N	01a207b5-7fe8-7252-833f-751ad4b9763b	Are estimates free?	2026-11-23 09:21:05+00	\N	\N	\N
01a207b5-7fe8-7c35-bf99-455c06700845	2	01a207b8-1028-78db-9c76-9a098db0f4b5	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a207b8-1028-780d-aa11-63123ab5eb73	They are, for any job over $500.	2026-11-23 09:23:53+00	\N	\N	\N
01a207cf-bac0-7aa4-9a7f-3d9986c700ad	1	01a207cf-bac0-705e-ba29-caf7755fd9e7	visitor	\N	\N	01a207cf-bac0-7746-bbf6-195e1c14cad5	The upstairs toilet keeps running.	2026-11-23 09:49:44+00	withheld_text	\N	\N
01a207cf-bac0-7aa4-9a7f-3d9986c700ad	2	01a207d8-7138-766a-a4b9-54093ee871da	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a207d8-7138-7773-a3e5-119ee2d086ff	That's usually a quick fix. Does Thursday work?	2026-11-23 09:59:15+00	\N	\N	\N
01a208f6-e540-797c-bc22-75ae135d2075	1	01a208f6-e540-7bb6-b1f1-d7970ab46bbd	visitor	\N	\N	01a208f6-e540-7d40-9317-de939ee52b24	Do you guarantee your work?	2026-11-23 15:12:08+00	\N	\N	\N
01a208f6-e540-797c-bc22-75ae135d2075	2	01a208fa-fc20-7a4b-9c6b-1c34cb1ea69a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a208fa-fc20-7d31-a3f7-756bc9c89325	Every repair is covered for a year.	2026-11-23 15:16:36+00	\N	\N	\N
01a20830-8030-7375-aa12-49d1af1988dc	1	01a20830-8030-73f3-99d3-b0b7165f14e9	visitor	\N	\N	01a20830-8030-76a3-bf99-28284d1069ae	Do you guarantee your work?	2026-11-23 11:35:26+00	\N	\N	\N
01a20830-8030-7375-aa12-49d1af1988dc	2	01a2083e-d810-7a27-b97e-86d04dffab0d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2083e-d810-7161-9427-cbdece06fa62	Every repair is covered for a year.	2026-11-23 11:51:06+00	\N	\N	\N
01a20770-6480-7155-b508-4a3408e0d5ec	1	01a20770-6480-7770-944e-417cf1191381	visitor	\N	\N	01a20770-6480-77d2-a233-34ff6015f804	The upstairs toilet keeps running.	2026-11-23 08:05:36+00	withheld_text	\N	\N
01a20770-6480-7155-b508-4a3408e0d5ec	2	01a20772-0290-784b-a638-9401ed373ec5	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20772-0290-774c-8825-f8a7b844165f	That's usually a quick fix. Does Thursday work?	2026-11-23 08:07:22+00	\N	\N	\N
01a20de6-9cf8-74bb-859b-f6f462c30ab7	1	01a20de6-9cf8-7a09-b63c-14181c252ed4	visitor	\N	\N	01a20de6-9cf8-7b47-9cb0-aa8887115902	We have no heat and a newborn at home.	2026-11-24 14:12:27+00	\N	\N	\N
01a20de6-9cf8-74bb-859b-f6f462c30ab7	2	01a20de7-d190-7191-9606-05c04b2e438d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20de7-d190-763d-94ce-94d5efa6499b	We'll be there within the hour.	2026-11-24 14:13:46+00	\N	\N	\N
01a20c89-2420-7ea8-a51d-9f96a6260158	1	01a20c89-2420-7293-ba65-1d3d86fc4751	visitor	\N	\N	01a20c89-2420-7c89-a4ab-5d751e5216f5	How much is it to replace a garbage disposal?	2026-11-24 07:50:44+00	\N	\N	\N
01a20c89-2420-7ea8-a51d-9f96a6260158	2	01a20c8f-1f60-7e77-81f6-28e90e50ad65	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20c8f-1f60-7938-9ce3-0f6135c41196	Usually about $320, including the unit.	2026-11-24 07:57:16+00	\N	\N	\N
01a20c88-9780-79b7-86d3-1713254148c0	1	01a20c88-9780-7431-8ea5-25d6615a5db2	visitor	\N	\N	01a20c88-9780-7738-a1a8-53bff4ce7418	Can you add two outlets in a bedroom?	2026-11-24 07:50:08+00	withheld_text	\N	\N
01a20c88-9780-79b7-86d3-1713254148c0	2	01a20c8c-e510-7932-8845-6dfe7f754d22	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20c8c-e510-7c5e-bf8c-7a262d1747c5	Yes, that takes about two hours.	2026-11-24 07:54:50+00	\N	\N	\N
01a20e90-7570-7ba1-9963-a179b1a90ce1	1	01a20e90-7570-78ba-870f-a5a399205edf	visitor	\N	\N	01a20e90-7570-78be-976f-e567e05cc6e0	Could you resend my invoice?	2026-11-24 17:17:58+00	\N	\N	\N
01a20e90-7570-7ba1-9963-a179b1a90ce1	2	01a20e92-0bb0-7e38-8caf-13e16417e925	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20e92-0bb0-7d66-b770-1cb587fd2220	It's on its way to your inbox.	2026-11-24 17:19:42+00	\N	\N	\N
01a20d22-b0b8-7fe9-ab39-d6cef387b6d1	1	01a20d22-b0b8-75ae-9fe8-e42e90d60062	visitor	\N	\N	01a20d22-b0b8-7863-9718-640797652a2d	(Missed call) Are estimates free?	2026-11-24 10:38:27+00	withheld_text	\N	\N
01a20d22-b0b8-7fe9-ab39-d6cef387b6d1	2	01a20d24-e720-7bb4-84bc-d18676b4c9ed	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a20d24-e720-7291-8fd9-5c562d69422e	They are, for any job over $500.	2026-11-24 10:40:52+00	\N	\N	\N
01a20ebd-c318-7859-8d96-feafba4ee2bd	1	01a20ebd-c318-79c6-87f1-ac11ed758ee3	visitor	\N	\N	01a20ebd-c318-7335-9397-365e7bb8ecd5	How much is it to replace a garbage disposal?	2026-11-24 18:07:27+00	\N	\N	\N
01a20ebd-c318-7859-8d96-feafba4ee2bd	2	01a20ec6-eec0-7630-bf63-3d3a49ca8a4d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a20ec6-eec0-7362-a8b8-bf74a8d9bf98	Usually about $320, including the unit.	2026-11-24 18:17:28+00	\N	\N	\N
01a21266-b290-7516-b2e9-37dea794f938	1	01a21266-b290-796a-ad08-01be655ac918	visitor	\N	\N	01a21266-b290-7d30-9f98-8edc20e53467	Can you add two outlets in a bedroom?	2026-11-25 11:10:50+00	withheld_text	\N	\N
01a213ae-6d00-778a-ba73-188dc288b92e	1	01a213ae-6d00-7fc0-8436-8af26cbcab0f	visitor	\N	\N	01a213ae-6d00-73b1-8ec0-7b759273e2aa	Do you work in Daly City?	2026-11-25 17:08:48+00	\N	\N	\N
01a213ae-6d00-778a-ba73-188dc288b92e	2	01a213b3-b878-7795-975c-ae10f71480f2	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a213b3-b878-730a-b01c-71e06ded00b8	We do. What can we help with?	2026-11-25 17:14:35+00	\N	\N	\N
01a21249-2428-7947-b6ac-09c6b39aaf71	1	01a21249-2428-7415-b461-00b2380adc00	visitor	\N	\N	01a21249-2428-75ef-a857-608418bfb40e	An outlet is sparking in the kitchen.	2026-11-25 10:38:33+00	withheld_text	\N	\N
01a21249-2428-7947-b6ac-09c6b39aaf71	2	01a2124c-9310-7bd1-990b-5cd7bddbb906	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2124c-9310-7c8b-bd73-47ea9f30893a	Turn off that breaker. We're 15 minutes away.	2026-11-25 10:42:18+00	\N	\N	\N
01a213b0-9f80-7777-999f-b93645fa4365	1	01a213b0-9f80-786c-8c6e-957ba3a108a9	visitor	\N	\N	01a213b0-9f80-7e47-9e28-c5342640873c	Do you work in Daly City?	2026-11-25 17:11:12+00	withheld_text	\N	\N
01a213b0-9f80-7777-999f-b93645fa4365	2	01a213b8-1d78-7494-9b05-fd7066c7987d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a213b8-1d78-732e-b3b2-0aac46901b03	We do. What can we help with?	2026-11-25 17:19:23+00	\N	\N	\N
01a21286-f848-7cb9-ade5-9ac2b81e0d07	1	01a21286-f848-7bf0-acfa-34b4ce7f2223	visitor	\N	\N	01a21286-f848-72a2-8e88-5ca671866dc4	Can you add two outlets in a bedroom?	2026-11-25 11:46:05+00	\N	\N	\N
01a21286-f848-7cb9-ade5-9ac2b81e0d07	2	01a21288-6778-73f6-8753-219b224c2c89	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21288-6778-72a0-81af-1e56a30d1b1c	Yes, that takes about two hours.	2026-11-25 11:47:39+00	\N	\N	\N
01a219ec-3ff8-7187-b215-2ac82034d9f8	1	01a219ec-3ff8-7223-ae13-ef58a0c45548	visitor	\N	\N	01a219ec-3ff8-71e8-8250-06e7625ee1ff	The upstairs toilet keeps running.	2026-11-26 22:14:03+00	withheld_text	\N	\N
01a219ec-3ff8-7187-b215-2ac82034d9f8	2	01a21a48-2368-78b2-a4ce-43de0eb281cd	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21a48-2368-782c-9e90-5e7d36e226ce	That's usually a quick fix. Does Thursday work?	2026-11-26 23:54:25+00	\N	\N	\N
01a21870-d710-7084-9c60-304b77aeeb63	1	01a21870-d710-7df0-8346-ceceb7a9b388	visitor	\N	\N	01a21870-d710-7b4a-a8e6-bc02ae9a59b4	The upstairs toilet keeps running.	2026-11-26 15:19:38+00	withheld_text	\N	\N
01a21870-d710-7084-9c60-304b77aeeb63	2	01a21873-f008-78e3-a524-3d19282d0216	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21873-f008-7882-9511-23d91d7611b2	That's usually a quick fix. Does Thursday work?	2026-11-26 15:23:01+00	\N	\N	\N
01a219f4-0828-7870-bb44-cace54813bb9	1	01a219f4-0828-7b3a-9a31-ee0f5b0779ff	visitor	\N	\N	01a219f4-0828-75c7-b894-c21bd6947c6b	Are estimates free?	2026-11-26 22:22:33+00	\N	\N	\N
01a219f4-0828-7870-bb44-cace54813bb9	2	01a21a11-c958-70da-a675-bfccef67c413	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21a11-c958-7db2-9807-010415f8868e	They are, for any job over $500.	2026-11-26 22:55:03+00	\N	\N	\N
01a21700-4780-7038-97a1-3ef61db60e26	1	01a21700-4780-70d2-9ccd-f8b2a6ff7e27	visitor	\N	\N	01a21700-4780-7ee5-962a-24fc61e848fc	Can you add two outlets in a bedroom?	2026-11-26 08:37:04+00	\N	\N	\N
01a21700-4780-7038-97a1-3ef61db60e26	2	01a21703-b668-7fbc-8b24-e86ebc8a0c10	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21703-b668-7ada-af26-cabe93ccaa53	Yes, that takes about two hours.	2026-11-26 08:40:49+00	\N	\N	\N
01a2173d-19d0-7918-822a-3be197f623a3	1	01a2173d-19d0-7bcd-8d62-61c4c19b2ab5	visitor	\N	\N	01a2173d-19d0-767d-a971-a137505d9aa7	Could you resend my invoice?	2026-11-26 09:43:30+00	\N	\N	\N
01a2173d-19d0-7918-822a-3be197f623a3	2	01a21742-da78-74ae-9341-7b09b1454cc2	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21742-da78-7435-a476-a37a7a71a205	It's on its way to your inbox.	2026-11-26 09:49:47+00	\N	\N	\N
01a2172d-c7f0-770c-a5ad-035d7c755fb0	1	01a2172d-c7f0-7393-9325-5df2b9d4a8d0	visitor	\N	\N	01a2172d-c7f0-7061-8c7f-526ec7aaf350	Do you work in Daly City?	2026-11-26 09:26:46+00	withheld_text	\N	\N
01a2172d-c7f0-770c-a5ad-035d7c755fb0	2	01a21736-b130-7c5b-94c2-2fa9e091c355	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21736-b130-7550-b83e-b274393a9db9	We do. What can we help with?	2026-11-26 09:36:30+00	\N	\N	\N
01a2194e-f270-7b25-96d5-0b529e2d2b11	1	01a2194e-f270-71de-bbef-fde8bd0b506c	visitor	\N	\N	01a2194e-f270-7a25-bce6-dd483d781efa	Could you resend my invoice?	2026-11-26 19:22:14+00	withheld_text	\N	\N
01a2194e-f270-7b25-96d5-0b529e2d2b11	2	01a2196b-1d60-758e-a675-57e3729b345b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2196b-1d60-7ebb-ba88-87733a3693c1	It's on its way to your inbox.	2026-11-26 19:53:00+00	\N	\N	\N
01a21c69-22f0-766c-bfdf-3e8a69702934	1	01a21c69-22f0-7865-b7ce-4c8c31457beb	visitor	\N	\N	01a21c69-22f0-7dbe-aab0-fd2209a10bfa	We have no heat and a newborn at home.	2026-11-27 09:49:42+00	\N	\N	\N
01a21c69-22f0-766c-bfdf-3e8a69702934	2	01a21c69-b378-7855-8349-075fcc71a10d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21c69-b378-77b3-b626-b08b4184238b	We'll be there within the hour.	2026-11-27 09:50:19+00	\N	\N	\N
01a21c15-abc0-756f-be51-62cec9241155	1	01a21c15-abc0-7018-a9b9-89b957acf65e	visitor	\N	\N	01a21c15-abc0-7f23-b895-09eb423b4bae	Our furnace rattles when it starts.	2026-11-27 08:18:32+00	\N	\N	\N
01a21c15-abc0-756f-be51-62cec9241155	2	01a21c19-d628-76b8-a9ef-f86746b4d5dc	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21c19-d628-70de-b0ce-a8cb6521c042	Let's take a look. Is anyone home this afternoon?	2026-11-27 08:23:05+00	\N	\N	\N
01a21df5-5c88-7d3a-9aa8-5dcccc51a04d	1	01a21df5-5c88-7d36-ba6f-8cf697e47952	visitor	\N	\N	01a21df5-5c88-7647-9f42-3661c0d697b0	Our furnace rattles when it starts.	2026-11-27 17:02:29+00	\N	\N	\N
01a21df5-5c88-7d3a-9aa8-5dcccc51a04d	2	01a21dfa-4270-759a-961e-70efdc6edc5a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21dfa-4270-7022-bd42-eeac86e688c7	Let's take a look. Is anyone home this afternoon?	2026-11-27 17:07:50+00	\N	\N	\N
01a21c62-6460-7b3e-a533-598610ef4976	1	01a21c62-6460-7e47-a914-1718d6690308	visitor	\N	\N	01a21c62-6460-7fa2-bc75-6d3f26117084	Can you add two outlets in a bedroom?	2026-11-27 09:42:20+00	withheld_text	\N	\N
01a21c62-6460-7b3e-a533-598610ef4976	2	01a21c67-4278-7725-be90-93e90471ace0	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21c67-4278-7e12-8bec-d4a54bf8fb61	Yes, that takes about two hours.	2026-11-27 09:47:39+00	\N	\N	\N
01a21c32-d498-70ad-88a7-8b282dbf9d69	1	01a21c32-d498-7b01-beae-04e6ca9779ba	visitor	\N	\N	01a21c32-d498-742a-b171-065e165dd811	The upstairs toilet keeps running.	2026-11-27 08:50:23+00	withheld_text	\N	\N
01a21c32-d498-70ad-88a7-8b282dbf9d69	2	01a21c34-47b0-7448-a2c9-7f7e43db53f5	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21c34-47b0-7869-9de1-1e2f43ad4034	That's usually a quick fix. Does Thursday work?	2026-11-27 08:51:58+00	\N	\N	\N
01a21c61-9d28-7e27-af25-0e77e8ed38ef	1	01a21c61-9d28-763d-a5a5-345a02e88dad	visitor	\N	\N	01a21c61-9d28-72ca-91ec-b8087f8f3d6e	Do you work in Daly City?	2026-11-27 09:41:29+00	\N	\N	\N
01a21c61-9d28-7e27-af25-0e77e8ed38ef	2	01a21c6b-49b8-7443-8f6b-60f6e429096e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21c6b-49b8-738a-a1b4-49e7644e8822	We do. What can we help with?	2026-11-27 09:52:03+00	\N	\N	\N
01a21ca1-2e98-7f66-9a32-df2c27f61beb	1	01a21ca1-2e98-77f7-af09-bdcbc748d54c	visitor	\N	\N	01a21ca1-2e98-70e6-9c0a-f78b89022a32	(Missed call) Do you guarantee your work?	2026-11-27 10:50:55+00	withheld_text	\N	\N
01a21ca1-2e98-7f66-9a32-df2c27f61beb	2	01a21ca6-c448-7e67-8925-6b0536fd0c8d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21ca6-c448-7db4-af14-34e1321e28d5	Every repair is covered for a year.	2026-11-27 10:57:01+00	\N	\N	\N
01a21cca-d2c0-78b2-98c4-3ea10d29fe34	1	01a21cca-d2c0-7903-9b91-c016e1763145	visitor	\N	\N	01a21cca-d2c0-77e3-a2c2-06a44f10b52d	How much is it to replace a garbage disposal?	2026-11-27 11:36:24+00	\N	\N	\N
01a21cca-d2c0-78b2-98c4-3ea10d29fe34	2	01a21ccc-6ce8-7f8a-b656-572cd13ec028	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a21ccc-6ce8-7e60-ac4c-5ee481a88e4a	Usually about $320, including the unit.	2026-11-27 11:38:09+00	\N	\N	\N
01a21c4f-3250-7a2d-849f-8a6b170d5c58	1	01a21c4f-3250-744e-b40d-492b73c3ca3f	visitor	\N	\N	01a21c4f-3250-73bf-9992-c0b6ba108cfb	Could you resend my invoice?	2026-11-27 09:21:22+00	\N	\N	\N
01a21c4f-3250-7a2d-849f-8a6b170d5c58	2	01a21c52-ef58-7d50-9af5-2c7622915843	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21c52-ef58-7178-ae90-ac0449ccb067	It's on its way to your inbox.	2026-11-27 09:25:27+00	\N	\N	\N
01a21cbb-6970-7f31-ab09-ea4caac60b09	1	01a21cbb-6970-7b30-a343-51e30432dfb5	visitor	\N	\N	01a21cbb-6970-7b14-a810-74ebe08a9bef	Can you add two outlets in a bedroom?	2026-11-27 11:19:34+00	\N	\N	\N
01a21cbb-6970-7f31-ab09-ea4caac60b09	2	01a21cc6-9ca0-7ccc-8047-232653cacdb3	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a21cc6-9ca0-72f2-9ecc-fc042481d400	Yes, that takes about two hours.	2026-11-27 11:31:48+00	\N	\N	\N
01a22153-6c08-7bea-b050-fb77385e81df	1	01a22153-6c08-7030-8838-8122fda6953d	visitor	\N	\N	01a22153-6c08-7809-a462-bdf6a1533e15	My kitchen sink is draining really slowly.	2026-11-28 08:44:05+00	\N	\N	\N
01a22153-6c08-7bea-b050-fb77385e81df	2	01a22155-b9e0-76e3-b501-b78fe4872168	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a22155-b9e0-7f4b-b1a3-17e05db3d75d	We can clear that tomorrow morning.	2026-11-28 08:46:36+00	\N	\N	\N
01a221b8-2d00-706c-a4cb-8237442ef018	1	01a221b8-2d00-7fc6-852d-13082fdf30b8	visitor	\N	\N	01a221b8-2d00-7d28-bf38-438841d66d34	Our water heater is flooding the garage!	2026-11-28 10:34:08+00	\N	\N	\N
01a221b8-2d00-706c-a4cb-8237442ef018	2	01a221b9-0ba8-794e-aa7a-657f783512e9	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a221b9-0ba8-7f03-9db8-03360bd7d350	Shut the valve on top of the tank. We're on our way.	2026-11-28 10:35:05+00	\N	\N	\N
01a22338-ed18-7741-b330-0c5efc6b8d51	1	01a22338-ed18-7147-9f13-e8f0836967fe	visitor	\N	\N	01a22338-ed18-7a3c-9713-65971a99f711	The upstairs toilet keeps running.	2026-11-28 17:34:23+00	\N	\N	\N
01a2252e-d948-7eb4-973c-c4afbdb8d1a0	1	01a2252e-d948-7dc5-adad-48f584ef022f	visitor	\N	\N	01a2252e-d948-7b76-8950-5b03508868fa	My kitchen sink is draining really slowly.	2026-11-29 02:42:37+00	\N	\N	\N
01a2252e-d948-7eb4-973c-c4afbdb8d1a0	2	01a22558-3ef0-732a-bbc4-796438cd6cf1	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a22558-3ef0-72c7-852d-2bcb44458a52	We can clear that tomorrow morning.	2026-11-29 03:27:50+00	\N	\N	\N
01a22651-6c00-7bc8-8745-c9b6e6aac131	1	01a22651-6c00-7659-bcf2-b63137899308	visitor	\N	\N	01a22651-6c00-7512-a17d-1082d7836707	(Missed call) An outlet is sparking in the kitchen.	2026-11-29 08:00:00+00	withheld_text	\N	\N
01a22651-6c00-7bc8-8745-c9b6e6aac131	2	01a22654-bba8-7ab9-b9f9-258c9e16f454	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22654-bba8-763e-8fe0-d0258b8ab0b2	Turn off that breaker. We're 15 minutes away.	2026-11-29 08:03:37+00	\N	\N	\N
01a2270c-a1c8-7435-90cf-977e4d483bc4	1	01a2270c-a1c8-7430-af1a-3da1a2f69f7d	visitor	\N	\N	01a2270c-a1c8-7655-8df1-81888e898a8f	(Missed call) My kitchen sink is draining really slowly.	2026-11-29 11:24:29+00	withheld_text	\N	\N
01a2270c-a1c8-7435-90cf-977e4d483bc4	2	01a2270e-3420-7501-a01c-23c20a767f93	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2270e-3420-7f28-8c9e-ef0b308f8b8c	We can clear that tomorrow morning.	2026-11-29 11:26:12+00	\N	\N	\N
01a22be8-8b30-7ff0-a31d-f0fa1b13fc53	1	01a22be8-8b30-7281-a651-c1bcbd714abc	visitor	\N	\N	01a22be8-8b30-75db-8f3e-592384ad93f0	My kitchen sink is draining really slowly.	2026-11-30 10:03:10+00	\N	\N	\N
01a22be8-8b30-7ff0-a31d-f0fa1b13fc53	2	01a22bef-2a80-7ee0-aa2b-5ba795351316	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22bef-2a80-7f46-b14c-fd11486eeed5	We can clear that tomorrow morning.	2026-11-30 10:10:24+00	\N	\N	\N
01a22c08-0d98-7eee-b380-c7cef8dd0e0e	1	01a22c08-0d98-718a-9d14-5c6c65ed807a	visitor	\N	\N	01a22c08-0d98-7757-94f9-c810e94de9f2	Are estimates free?	2026-11-30 10:37:35+00	\N	\N	\N
01a22c08-0d98-7eee-b380-c7cef8dd0e0e	2	01a22c09-55b8-7a2d-82e2-9dacbf2ad471	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22c09-55b8-75b4-9b58-c03d29d5fc01	They are, for any job over $500.	2026-11-30 10:38:59+00	\N	\N	\N
01a22d6b-3778-76e0-ad16-52d2e85ff461	1	01a22d6b-3778-77c1-abdc-eb6eec68ecf3	visitor	\N	\N	01a22d6b-3778-7622-9ab4-4c07f02a296b	Could you resend my invoice?	2026-11-30 17:05:31+00	\N	\N	\N
01a22d6b-3778-76e0-ad16-52d2e85ff461	2	01a22d6c-54a0-7323-99c9-ac3a3c4e7d24	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22d6c-54a0-7e0e-af4f-b980ab8b9572	It's on its way to your inbox.	2026-11-30 17:06:44+00	\N	\N	\N
01a22b6d-4c68-71aa-8221-2dc01be5114a	1	01a22b6d-4c68-7130-b2b9-35dcde51c5f9	visitor	\N	\N	01a22b6d-4c68-7eb0-81d8-8948abb94faa	How much is it to replace a garbage disposal?	2026-11-30 07:48:33+00	\N	\N	\N
01a22b6d-4c68-71aa-8221-2dc01be5114a	2	01a22b74-ca60-7e6c-a56f-86bb29e0f123	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22b74-ca60-743b-ab53-84a3dc2ce618	Usually about $320, including the unit.	2026-11-30 07:56:44+00	\N	\N	\N
01a22c97-b6f0-7498-b1d4-4e053813340f	1	01a22c97-b6f0-7079-808e-28a6073171b6	visitor	\N	\N	01a22c97-b6f0-7470-9ecb-ab027b1e4c53	Do you work in Daly City?	2026-11-30 13:14:30+00	\N	\N	\N
01a22c97-b6f0-7498-b1d4-4e053813340f	2	01a22c9a-1850-7166-bb5b-092df194bdda	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a22c9a-1850-706b-a6ff-eae46a81a7ec	We do. What can we help with?	2026-11-30 13:17:06+00	\N	\N	\N
01a2331a-ef88-74a2-ae56-5a321dc5cdab	1	01a2331a-ef88-7f35-a13e-483c09c0e16a	visitor	\N	\N	01a2331a-ef88-7654-bdef-b5434bc5c879	Could you resend my invoice?	2026-12-01 19:35:33+00	\N	\N	\N
01a2331a-ef88-74a2-ae56-5a321dc5cdab	2	01a23370-a8d8-767e-8079-313ff4ac98f7	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a23370-a8d8-7f72-8bd8-97e0e1712a52	It's on its way to your inbox.	2026-12-01 21:09:11+00	\N	\N	\N
01a23149-11d0-7655-95cc-f5227197aa4d	1	01a23149-11d0-7073-9f31-befa32a49ba3	visitor	\N	\N	01a23149-11d0-74a7-8dd0-855567588181	How much is it to replace a garbage disposal?	2026-12-01 11:06:42+00	\N	\N	\N
01a23149-11d0-7655-95cc-f5227197aa4d	2	01a2314e-41f0-7adb-8081-a790365c22df	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2314e-41f0-729a-afc1-9f3ac724ad81	Usually about $320, including the unit.	2026-12-01 11:12:22+00	\N	\N	\N
01a230b8-1888-7697-a8ed-ba7adb248291	1	01a230b8-1888-75b1-8880-b0a58c19995a	visitor	\N	\N	01a230b8-1888-7998-901a-ac7a5438ba35	Our furnace rattles when it starts.	2026-12-01 08:28:21+00	\N	\N	\N
01a230b8-1888-7697-a8ed-ba7adb248291	2	01a230be-ac20-70ca-b49d-d1bd63c4c740	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a230be-ac20-7091-81da-0bbbbc849e41	Let's take a look. Is anyone home this afternoon?	2026-12-01 08:35:32+00	\N	\N	\N
01a2319a-f2c0-7394-a554-78781e3bfd70	1	01a2319a-f2c0-722d-943d-a26ccb9f0678	visitor	\N	\N	01a2319a-f2c0-7569-a1ab-61ca2adf31fd	The upstairs toilet keeps running.	2026-12-01 12:36:08+00	\N	\N	\N
01a2319a-f2c0-7394-a554-78781e3bfd70	2	01a2319c-d338-7f21-994a-79a65000f8ce	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2319c-d338-7c78-9f29-03e1d1f1b22c	That's usually a quick fix. Does Thursday work?	2026-12-01 12:38:11+00	\N	\N	\N
01a23202-c8c8-7cb6-8a71-aead6bc8440b	1	01a23202-c8c8-7363-83b1-d957fe1afe29	visitor	\N	\N	01a23202-c8c8-7251-a119-af4a66acf228	Our furnace rattles when it starts.	2026-12-01 14:29:33+00	\N	\N	\N
01a23202-c8c8-7cb6-8a71-aead6bc8440b	2	01a23204-91d0-73f4-bbd7-2c929eb99465	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23204-91d0-7981-bc06-d8d5c64241a7	Let's take a look. Is anyone home this afternoon?	2026-12-01 14:31:30+00	\N	\N	\N
01a230b4-3088-7479-a1bd-ca341690d320	1	01a230b4-3088-7f75-aae9-7aa282aacb4e	visitor	\N	\N	01a230b4-3088-7b71-a3ba-d9a0e4b3ba89	The upstairs toilet keeps running.	2026-12-01 08:24:05+00	\N	\N	\N
01a230b4-3088-7479-a1bd-ca341690d320	2	01a230b5-45e0-7728-a5d5-041da9978951	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a230b5-45e0-733e-87fe-25e27281eaa5	That's usually a quick fix. Does Thursday work?	2026-12-01 08:25:16+00	\N	\N	\N
01a230eb-f5e0-7ad7-81f8-74909fdc80ad	1	01a230eb-f5e0-74e8-990d-86fbafaa5dd1	visitor	\N	\N	01a230eb-f5e0-7ae2-be5a-00069085f2dc	We have no heat and a newborn at home.	2026-12-01 09:25:00+00	withheld_text	\N	\N
01a230eb-f5e0-7ad7-81f8-74909fdc80ad	2	01a230ec-f3c8-7059-a0de-be84bcd2ae51	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a230ec-f3c8-732f-af51-85d87643c39c	We'll be there within the hour.	2026-12-01 09:26:05+00	\N	\N	\N
01a2309c-14a8-75c5-afa9-eb96147ae7ab	1	01a2309c-14a8-7e9e-bfac-9c148c0240a0	visitor	\N	\N	01a2309c-14a8-79f6-8a83-0d07f817ff75	Can you add two outlets in a bedroom?	2026-12-01 07:57:45+00	\N	\N	\N
01a2309c-14a8-75c5-afa9-eb96147ae7ab	2	01a2309d-f138-7725-8b98-f7a3d793feaf	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2309d-f138-70ed-8654-624e6e016e8e	Yes, that takes about two hours.	2026-12-01 07:59:47+00	\N	\N	\N
01a232f4-7bc8-7bd1-8493-3573a4b71fc9	1	01a232f4-7bc8-78a2-95ba-fe9d394ac80a	visitor	\N	\N	01a232f4-7bc8-7b95-b479-cf2b74bd9615	(Missed call) Do you work in Daly City?	2026-12-01 18:53:33+00	withheld_text	\N	\N
01a232f4-7bc8-7bd1-8493-3573a4b71fc9	2	01a2330c-0338-7486-b6a8-f68fef701e99	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2330c-0338-7009-8768-1455846db250	We do. What can we help with?	2026-12-01 19:19:15+00	\N	\N	\N
01a23256-5f38-7078-b00f-9972dc0580d8	1	01a23256-5f38-77c9-9bb1-fd91a3970f09	visitor	\N	\N	01a23256-5f38-7e9d-a4be-db7ed56ee716	Our water heater is flooding the garage!	2026-12-01 16:00:51+00	\N	\N	\N
01a23256-5f38-7078-b00f-9972dc0580d8	2	01a23258-eb90-7f0e-910a-2cc37500832b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a23258-eb90-7209-a58f-3fefc3960a69	Shut the valve on top of the tank. We're on our way.	2026-12-01 16:03:38+00	\N	\N	\N
01a237bd-bfc0-779d-81bd-95dc38b6a2f4	1	01a237bd-bfc0-78b0-a1cc-f76dcc2abc6e	visitor	\N	\N	01a237bd-bfc0-724e-b997-be948d7e13c3	Our furnace rattles when it starts.	2026-12-02 17:11:52+00	\N	\N	\N
01a237bd-bfc0-779d-81bd-95dc38b6a2f4	2	01a237c0-4448-76a9-9ba7-de9d0fd3fa3d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a237c0-4448-7af1-9e9b-43d92d8d093b	Let's take a look. Is anyone home this afternoon?	2026-12-02 17:14:37+00	\N	\N	\N
01a23656-a9f8-711c-b39c-b391e0a66738	1	01a23656-a9f8-753a-92c0-84e9f08500b5	visitor	\N	\N	01a23656-a9f8-7e49-a0d3-2b029a8d3481	Our furnace rattles when it starts.	2026-12-02 10:39:39+00	\N	\N	\N
01a23656-a9f8-711c-b39c-b391e0a66738	2	01a23661-1208-76b3-a9e1-b42ec9534842	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23661-1208-7fe6-a7da-6c2578e94a0f	Let's take a look. Is anyone home this afternoon?	2026-12-02 10:51:01+00	\N	\N	\N
01a23770-18d8-7420-b327-1d27eb08b938	1	01a23770-18d8-7699-b696-fe95297384ba	visitor	\N	\N	01a23770-18d8-73da-97b1-151f388b7292	Could you resend my invoice?	2026-12-02 15:47:03+00	\N	\N	\N
01a23770-18d8-7420-b327-1d27eb08b938	2	01a23778-36f8-7ac4-ae2c-065c66c64199	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23778-36f8-7d6b-95d2-b1a7fb58ae04	It's on its way to your inbox.	2026-12-02 15:55:55+00	\N	\N	\N
01a2374e-e4d8-7ab1-b57f-30130c18cf69	1	01a2374e-e4d8-71b3-b4a3-ed84725fd3ef	visitor	\N	\N	01a2374e-e4d8-7ac3-9391-f0e7077dc050	Do you guarantee your work?	2026-12-02 15:10:47+00	\N	\N	\N
01a2374e-e4d8-7ab1-b57f-30130c18cf69	2	01a23751-07b8-7b21-8788-a80ad578f1b8	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23751-07b8-75a7-9117-7f8c59331e83	Every repair is covered for a year.	2026-12-02 15:13:07+00	\N	\N	\N
01a235df-7658-71f5-9853-47a72115b95b	1	01a235df-7658-746f-9f9b-c67051816af2	visitor	\N	\N	01a235df-7658-74f1-b01b-a7f4aaae6332	How much is it to replace a garbage disposal?	2026-12-02 08:29:27+00	\N	\N	\N
01a235df-7658-71f5-9853-47a72115b95b	2	01a235e2-9b08-7e8a-a19a-05bc1915db52	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a235e2-9b08-7a0e-81ac-f7512eb251f0	Usually about $320, including the unit.	2026-12-02 08:32:53+00	\N	\N	\N
01a23650-29e8-72dd-8acd-01397e4b397c	1	01a23650-29e8-71ad-96fd-5366f1504f9f	visitor	\N	\N	01a23650-29e8-7840-95c5-bfe47cf964ca	Do you work in Daly City?	2026-12-02 10:32:33+00	\N	\N	\N
01a23650-29e8-72dd-8acd-01397e4b397c	2	01a23652-9ed0-7873-842e-f19e3758d3b7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23652-9ed0-7842-833c-dea524f2e4e4	We do. What can we help with?	2026-12-02 10:35:14+00	\N	\N	\N
01a235a3-76f8-7623-b25d-92793f29784a	1	01a235a3-76f8-7d9b-8b5d-2fd373305d98	visitor	\N	\N	01a235a3-76f8-774e-a268-41e99c7cbfed	Can I move my appointment to Friday?	2026-12-02 07:23:55+00	\N	\N	\N
01a235a3-76f8-7623-b25d-92793f29784a	2	01a235a5-8e20-74eb-b0a7-95e456b7a941	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a235a5-8e20-7374-b52d-90c2cc19c32a	Sure. I've moved you to Friday at 10.	2026-12-02 07:26:12+00	\N	\N	\N
01a23652-9ae8-767f-8db8-a7be6d37313c	1	01a23652-9ae8-7571-8772-9bf3782829b4	visitor	\N	\N	01a23652-9ae8-76b6-829e-8a0d1057e017	My kitchen sink is draining really slowly.	2026-12-02 10:35:13+00	withheld_text	\N	\N
01a23652-9ae8-767f-8db8-a7be6d37313c	2	01a23655-5620-7cbd-b7ad-f7b95384214f	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a23655-5620-7493-b469-f22b6790426d	We can clear that tomorrow morning.	2026-12-02 10:38:12+00	\N	\N	\N
01a235f8-1708-795f-9021-09611a644b26	1	01a235f8-1708-7fe2-8c5b-452ccbfd5f7f	visitor	\N	\N	01a235f8-1708-7baf-a807-96ffc6cde4c2	The upstairs toilet keeps running.	2026-12-02 08:56:21+00	withheld_text	\N	\N
01a235f8-1708-795f-9021-09611a644b26	2	01a235f9-95d8-756f-bb13-c751f7816a6c	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a235f9-95d8-7229-a7af-d5ca165ce062	That's usually a quick fix. Does Thursday work?	2026-12-02 08:57:59+00	\N	\N	\N
01a23bf1-66f0-7157-b182-759b9b9d52b6	1	01a23bf1-66f0-7f9f-97f8-beab8986001b	visitor	\N	\N	01a23bf1-66f0-716c-8fd3-7bd154311706	The upstairs toilet keeps running.	2026-12-03 12:46:46+00	\N	\N	\N
01a23bf1-66f0-7157-b182-759b9b9d52b6	2	01a23bfc-7310-71f9-ac91-28fa948b6f3b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a23bfc-7310-725c-b10b-171e05eb08d7	That's usually a quick fix. Does Thursday work?	2026-12-03 12:58:50+00	\N	\N	\N
01a23bd6-4988-7628-92db-330825516b83	1	01a23bd6-4988-7f83-bbe4-b91dc5059ca6	visitor	\N	\N	01a23bd6-4988-79cd-bf39-f5910b4cec6c	My kitchen sink is draining really slowly.	2026-12-03 12:17:09+00	\N	\N	\N
01a23bd6-4988-7628-92db-330825516b83	2	01a23bdc-96d0-7ae4-a528-39ebdb46e635	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23bdc-96d0-7d2d-98a9-e91d6abfe247	We can clear that tomorrow morning.	2026-12-03 12:24:02+00	\N	\N	\N
01a23d6b-d9c0-7d65-97fe-70bfcdd772f9	1	01a23d6b-d9c0-7b10-a882-042b926aacee	visitor	\N	\N	01a23d6b-d9c0-7952-af80-35e235748c95	We have no heat and a newborn at home.	2026-12-03 19:40:08+00	\N	\N	\N
01a23d6b-d9c0-7d65-97fe-70bfcdd772f9	2	01a23d6c-5e90-749d-af87-d07889eaa04e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23d6c-5e90-71dd-84b3-61bdfefa900d	We'll be there within the hour.	2026-12-03 19:40:42+00	\N	\N	\N
01a23bbb-2838-7e13-b513-aa5645ff998e	1	01a23bbb-2838-751a-9c6d-12b163e5a8d2	visitor	\N	\N	01a23bbb-2838-7a79-a70d-c4375c42740b	(Missed call) Are estimates free?	2026-12-03 11:47:31+00	withheld_text	\N	\N
01a23bbb-2838-7e13-b513-aa5645ff998e	2	01a23bbc-aaf0-7603-9921-f9f939006656	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23bbc-aaf0-7c79-b23f-63ad35102fc1	They are, for any job over $500.	2026-12-03 11:49:10+00	\N	\N	\N
01a23ae5-5dc0-7171-a146-8bee67c45c1a	1	01a23ae5-5dc0-7789-8af5-7202cdcac822	visitor	\N	\N	01a23ae5-5dc0-7a38-b632-00e346d0ad4e	Our furnace rattles when it starts.	2026-12-03 07:54:00+00	\N	\N	\N
01a23ae5-5dc0-7171-a146-8bee67c45c1a	2	01a23ae6-8a88-7a88-bccc-b25db329a20b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23ae6-8a88-7012-8914-1933d4f5dde1	Let's take a look. Is anyone home this afternoon?	2026-12-03 07:55:17+00	\N	\N	\N
01a23b28-9c98-7449-86cb-4fd7aeb89011	1	01a23b28-9c98-70bd-84d4-afae3c99c24e	visitor	\N	\N	01a23b28-9c98-7a62-bbd3-970e3a095223	Can I move my appointment to Friday?	2026-12-03 09:07:27+00	\N	\N	\N
01a23b28-9c98-7449-86cb-4fd7aeb89011	2	01a23b2f-7680-7866-bce6-ea8d633b2ec8	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23b2f-7680-70c9-838e-12ef922db493	Sure. I've moved you to Friday at 10.	2026-12-03 09:14:56+00	\N	\N	\N
01a23aee-00b0-7f4f-a5cc-8fb607cad715	1	01a23aee-00b0-72f1-930c-7d753efa44b6	visitor	\N	\N	01a23aee-00b0-765b-ac59-892f1975b9de	Our water heater is flooding the garage!	2026-12-03 08:03:26+00	\N	\N	\N
01a23aee-00b0-7f4f-a5cc-8fb607cad715	2	01a23af1-2948-7edf-b0ee-3bf492b6d8ed	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a23af1-2948-7ba9-b8d4-347d875e4d4d	Shut the valve on top of the tank. We're on our way.	2026-12-03 08:06:53+00	\N	\N	\N
01a23b84-7c20-7f3d-85a4-167639e91383	1	01a23b84-7c20-7a39-9d3a-d1b95c7e38f0	visitor	\N	\N	01a23b84-7c20-7ee2-a96e-92c76a5a7ea0	Do you work in Daly City?	2026-12-03 10:47:48+00	\N	\N	\N
01a23b84-7c20-7f3d-85a4-167639e91383	2	01a23b85-9948-7f1f-bab1-e38b936d1f9c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23b85-9948-7e41-a5e2-b42de9143a2e	We do. What can we help with?	2026-12-03 10:49:01+00	\N	\N	\N
01a2405a-2010-7bae-bccd-c56c8febb8fc	1	01a2405a-2010-717c-90ea-411f987e6f1f	visitor	\N	\N	01a2405a-2010-7f8e-bf6e-4e1d0d039151	The upstairs toilet keeps running.	2026-12-04 09:19:38+00	\N	\N	\N
01a2405a-2010-7bae-bccd-c56c8febb8fc	2	01a2405c-a880-7edf-8c73-bb9740d4c0bd	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2405c-a880-765c-a81d-d268bee249a6	That's usually a quick fix. Does Thursday work?	2026-12-04 09:22:24+00	\N	\N	\N
01a24332-6d60-7017-8be6-0503608aef13	1	01a24332-6d60-755f-9919-d6cf17034fd8	visitor	\N	\N	01a24332-6d60-7a2d-b9c9-9f3fa8261e2d	How much is it to replace a garbage disposal?	2026-12-04 22:35:08+00	\N	\N	\N
01a24332-6d60-7017-8be6-0503608aef13	2	01a2437e-9578-7906-a4f1-17fdd5314187	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2437e-9578-7760-9987-1a45fd0a241e	Usually about $320, including the unit.	2026-12-04 23:58:19+00	\N	\N	\N
01a23fe3-9080-719c-91bb-1d988f1db9c5	1	01a23fe3-9080-7be2-8d1a-d198859981e5	visitor	\N	\N	01a23fe3-9080-77cf-93fd-1d25b4ef5fdf	Our water heater is flooding the garage!	2026-12-04 07:10:08+00	\N	\N	\N
01a23fe3-9080-719c-91bb-1d988f1db9c5	2	01a23fe7-3230-7ed8-8cb0-87559d3e2dbd	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a23fe7-3230-7f31-a95f-0db536652906	Shut the valve on top of the tank. We're on our way.	2026-12-04 07:14:06+00	\N	\N	\N
01a2403e-0c90-7bc8-b3cb-3f6bf505fe2d	1	01a2403e-0c90-7643-81e2-142e961a6ac3	visitor	\N	\N	01a2403e-0c90-7233-9881-c766529701ec	(Missed call) Are estimates free?	2026-12-04 08:48:58+00	withheld_text	\N	\N
01a2403e-0c90-7bc8-b3cb-3f6bf505fe2d	2	01a2403f-77d8-7e16-925f-03f82e1d84b7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2403f-77d8-7152-8fdc-d0736b05a906	They are, for any job over $500.	2026-12-04 08:50:31+00	\N	\N	\N
01a24123-8e78-7308-a85f-3f88976ab878	1	01a24123-8e78-7528-88db-7e2c3cada000	visitor	\N	\N	01a24123-8e78-776c-b24a-3b37030eaddd	The upstairs toilet keeps running.	2026-12-04 12:59:39+00	\N	\N	\N
01a24123-8e78-7308-a85f-3f88976ab878	2	01a2412a-d9a8-72a1-ad41-d3111df620e6	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2412a-d9a8-769b-99f1-b0eff9fb3556	That's usually a quick fix. Does Thursday work?	2026-12-04 13:07:37+00	\N	\N	\N
01a24869-8688-7468-b964-a93cfb534e9b	1	01a24869-8688-7b1e-b240-a131ca1e8ff9	visitor	\N	\N	01a24869-8688-7b1e-a31b-15072f24a506	Can I move my appointment to Friday?	2026-12-05 22:53:25+00	\N	\N	\N
01a24869-8688-7468-b964-a93cfb534e9b	2	01a24882-8cc8-70ee-85d9-1faaff6e59d9	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24882-8cc8-709a-9e5b-ec6a70f0e171	Sure. I've moved you to Friday at 10.	2026-12-05 23:20:45+00	\N	\N	\N
01a24a3f-2918-7b1f-87a0-ebe779cb9a3c	1	01a24a3f-2918-7211-83d9-3ccb02b73c06	visitor	\N	\N	01a24a3f-2918-764d-9e43-f89ec37a1350	How much is it to replace a garbage disposal?	2026-12-06 07:26:23+00	\N	\N	\N
01a24a3f-2918-7b1f-87a0-ebe779cb9a3c	2	01a24a48-3198-76a1-9cff-208419dc61b7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24a48-3198-7d6b-b2ea-5371d5a26c70	Usually about $320, including the unit.	2026-12-06 07:36:15+00	\N	\N	\N
01a24aaa-79c0-7486-a270-b85eb2d04945	1	01a24aaa-79c0-7944-a4b9-3c9d617a3e49	visitor	\N	\N	01a24aaa-79c0-70fd-ab8f-f539ae60d160	Can I move my appointment to Friday?	2026-12-06 09:23:36+00	\N	\N	\N
01a24aaa-79c0-7486-a270-b85eb2d04945	2	01a24aab-d180-7441-b273-71ab5c9a716c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24aab-d180-7371-be34-2a21dddddb77	Sure. I've moved you to Friday at 10.	2026-12-06 09:25:04+00	\N	\N	\N
01a24ad5-6220-78cc-b174-a8bed2f83e98	1	01a24ad5-6220-765c-aa27-2652526a8532	visitor	\N	\N	01a24ad5-6220-7b0f-8924-802a94677f4a	Do you guarantee your work?	2026-12-06 10:10:28+00	\N	\N	\N
01a24ad5-6220-78cc-b174-a8bed2f83e98	2	01a24add-e9b8-7383-9601-43e335347ad9	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a24add-e9b8-7e69-b503-44202f64c4af	Every repair is covered for a year.	2026-12-06 10:19:47+00	\N	\N	\N
01a25156-a2d0-7012-8515-d971ad5ef9b0	1	01a25156-a2d0-777f-ab5e-3805cb8949dc	visitor	\N	\N	01a25156-a2d0-70ef-ba14-f83f39d92750	The upstairs toilet keeps running.	2026-12-07 16:29:22+00	\N	\N	\N
01a25195-edf0-7d0b-9dce-b16506f3c980	1	01a25195-edf0-7a6a-99a9-e1df333fab57	visitor	\N	\N	01a25195-edf0-77e4-a956-1a0a6b4e07ae	(Missed call) Our water heater is flooding the garage!	2026-12-07 17:38:30+00	withheld_text	\N	\N
01a25195-edf0-7d0b-9dce-b16506f3c980	2	01a25197-5550-7d90-aaa6-70617d5989bb	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a25197-5550-780e-84ea-3023b1f5b0b1	Shut the valve on top of the tank. We're on our way.	2026-12-07 17:40:02+00	\N	\N	\N
01a2516a-bb58-77a6-abc0-2f8b531bd446	1	01a2516a-bb58-7d70-8108-41760e6e7b88	visitor	\N	\N	01a2516a-bb58-7ab1-95a8-4ee3671b792c	Our water heater is flooding the garage!	2026-12-07 16:51:19+00	\N	\N	\N
01a2516a-bb58-77a6-abc0-2f8b531bd446	2	01a2516c-41f8-7c03-add3-88ffe0c1d75b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2516c-41f8-7ad6-8734-c500504e9ef8	Shut the valve on top of the tank. We're on our way.	2026-12-07 16:52:59+00	\N	\N	\N
01a2502f-d228-7208-adc9-e05f94cec218	1	01a2502f-d228-7bd5-a089-a18d5f7918af	visitor	\N	\N	01a2502f-d228-7a94-b0b2-2f679c53c260	Could you resend my invoice?	2026-12-07 11:07:21+00	\N	\N	\N
01a2502f-d228-7208-adc9-e05f94cec218	2	01a25036-fe18-7657-b0e7-10a7b98184f6	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25036-fe18-7aee-9013-45065d8a1246	It's on its way to your inbox.	2026-12-07 11:15:11+00	\N	\N	\N
01a24e70-76b8-734c-a927-a6683611165b	1	01a24e70-76b8-7d7a-bf90-b78721960237	visitor	\N	\N	01a24e70-76b8-795a-a4fa-0ec2f64a3e3e	Are estimates free?	2026-12-07 02:58:43+00	\N	\N	\N
01a24e70-76b8-734c-a927-a6683611165b	2	01a24e80-4598-7810-b33d-bdf924d7b97d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a24e80-4598-797c-98cc-6f306ba99e1e	They are, for any job over $500.	2026-12-07 03:15:59+00	\N	\N	\N
01a24fb4-4928-7030-a250-c584d8fc4e48	1	01a24fb4-4928-7500-85e7-72f3901f3609	visitor	\N	\N	01a24fb4-4928-759a-b023-b4789620330a	Can I move my appointment to Friday?	2026-12-07 08:52:25+00	withheld_text	\N	\N
01a24fb4-4928-7030-a250-c584d8fc4e48	2	01a24fb5-3388-7a5d-8fa0-103c978446a6	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24fb5-3388-71de-8e6d-73164cab3cea	Sure. I've moved you to Friday at 10.	2026-12-07 08:53:25+00	\N	\N	\N
01a24f27-18a0-727e-9bcb-ebfbade29da7	1	01a24f27-18a0-7cae-8a97-48ebc7ac1027	visitor	\N	\N	01a24f27-18a0-7109-94f1-becd0af4c1ca	Do you guarantee your work?	2026-12-07 06:18:12+00	withheld_text	\N	\N
01a24f27-18a0-727e-9bcb-ebfbade29da7	2	01a24f47-bc18-7573-9dd4-461bd4dd57c1	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24f47-bc18-7f0b-8782-e9ca399d102c	Every repair is covered for a year.	2026-12-07 06:53:51+00	\N	\N	\N
01a24e63-b518-7c2b-9f51-98e5255cae63	1	01a24e63-b518-7571-97ea-f959a8272e28	visitor	\N	\N	01a24e63-b518-72f1-9656-165546593840	Our furnace rattles when it starts.	2026-12-07 02:44:47+00	\N	\N	\N
01a24e63-b518-7c2b-9f51-98e5255cae63	2	01a24e92-d398-787d-905b-508c228234f9	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a24e92-d398-7875-9696-32adce4d8f20	Let's take a look. Is anyone home this afternoon?	2026-12-07 03:36:15+00	\N	\N	\N
01a24fe2-61f0-7336-886b-fdad6d087ccf	1	01a24fe2-61f0-71ce-ad95-afca0c5d983c	visitor	\N	\N	01a24fe2-61f0-71bb-98c0-84114520aa0c	Our water heater is flooding the garage!	2026-12-07 09:42:46+00	\N	\N	\N
01a24fe2-61f0-7336-886b-fdad6d087ccf	2	01a24fe3-09e8-7129-a009-f74a7dc74b4e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a24fe3-09e8-710f-875c-0aed08ca4024	Shut the valve on top of the tank. We're on our way.	2026-12-07 09:43:29+00	\N	\N	\N
01a25660-d7c8-7fc8-94ee-9b1f0ffc2176	1	01a25660-d7c8-71aa-b5cc-817acf2edced	visitor	\N	\N	01a25660-d7c8-7850-afa9-46310b66a954	Do you work in Daly City?	2026-12-08 15:58:37+00	\N	\N	\N
01a25660-d7c8-7fc8-94ee-9b1f0ffc2176	2	01a25664-2f40-7288-b332-c98b910ec05c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25664-2f40-7f62-a0a2-874ddf29bbfc	We do. What can we help with?	2026-12-08 16:02:16+00	\N	\N	\N
01a254ad-7aa8-7cea-8220-2878b6157f1a	1	01a254ad-7aa8-704e-9918-cbb9e9c27e13	visitor	\N	\N	01a254ad-7aa8-7229-af93-f1a942e28e55	The upstairs toilet keeps running.	2026-12-08 08:03:05+00	\N	\N	\N
01a254ad-7aa8-7cea-8220-2878b6157f1a	2	01a254af-1ca0-725b-aea5-24ee06430493	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a254af-1ca0-7d87-9c65-8b4f13ec622f	That's usually a quick fix. Does Thursday work?	2026-12-08 08:04:52+00	\N	\N	\N
01a25537-8680-7917-b371-51ad7cf52e1f	1	01a25537-8680-7964-b059-ede188276342	visitor	\N	\N	01a25537-8680-7bd8-85e3-cca19a018118	Can I move my appointment to Friday?	2026-12-08 10:33:52+00	\N	\N	\N
01a25537-8680-7917-b371-51ad7cf52e1f	2	01a25538-da58-720b-b0f9-96a8cb86401b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a25538-da58-73ac-883e-942d8b47a0bb	Sure. I've moved you to Friday at 10.	2026-12-08 10:35:19+00	\N	\N	\N
01a2562b-d960-70a1-972b-65a179b4e857	1	01a2562b-d960-748f-bc4a-b2b7a7d8e156	visitor	\N	\N	01a2562b-d960-7926-ac02-101922d97670	Can you add two outlets in a bedroom?	2026-12-08 15:00:44+00	\N	\N	\N
01a2562b-d960-70a1-972b-65a179b4e857	2	01a2562f-e870-7c71-946e-c2830858dd3b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2562f-e870-7ee3-a31d-970283a51f53	Yes, that takes about two hours.	2026-12-08 15:05:10+00	\N	\N	\N
01a25736-e0c0-7e56-8889-2b0b3e5586bc	1	01a25736-e0c0-7051-b5c3-24a7df699517	visitor	\N	\N	01a25736-e0c0-72df-b126-7d979e0b6a72	Our furnace rattles when it starts.	2026-12-08 19:52:24+00	withheld_text	\N	\N
01a25736-e0c0-7e56-8889-2b0b3e5586bc	2	01a2576d-94a8-7514-952f-066d69e4506d	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2576d-94a8-76ca-aa7c-35d3b026bb6e	Let's take a look. Is anyone home this afternoon?	2026-12-08 20:52:09+00	\N	\N	\N
01a2560f-a6a0-7a2b-947d-7c7b15908176	1	01a2560f-a6a0-7d5e-889d-77020291aecc	visitor	\N	\N	01a2560f-a6a0-7c43-9fa5-0569978e3831	(Missed call) How much is it to replace a garbage disposal?	2026-12-08 14:29:56+00	withheld_text	\N	\N
01a2560f-a6a0-7a2b-947d-7c7b15908176	2	01a25615-d4a8-794d-8600-c0301eb1e5ec	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a25615-d4a8-715f-ab81-74e20171ac58	Usually about $320, including the unit.	2026-12-08 14:36:41+00	\N	\N	\N
01a254fe-c728-75ab-a4b8-63e3ec1066c1	1	01a254fe-c728-76ed-8724-4b2970751dba	visitor	\N	\N	01a254fe-c728-7a91-9d0c-5d32bdbbd2a8	Do you guarantee your work?	2026-12-08 09:31:53+00	\N	\N	\N
01a254fe-c728-75ab-a4b8-63e3ec1066c1	2	01a254ff-e838-76a3-83a2-032cec887f5d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a254ff-e838-726f-9b2e-9ba0fc460080	Every repair is covered for a year.	2026-12-08 09:33:07+00	\N	\N	\N
01a25532-0c28-7fb2-aac9-6f7be17f74c4	1	01a25532-0c28-7907-a6a6-6ba3a803bb1d	visitor	\N	\N	01a25532-0c28-7ea1-bf49-716cd6a9ddfe	(Missed call) Our furnace rattles when it starts.	2026-12-08 10:27:53+00	withheld_text	\N	\N
01a25532-0c28-7fb2-aac9-6f7be17f74c4	2	01a25539-99c0-7f00-b712-78772dc19d11	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25539-99c0-74a7-b9b0-bafee3517666	Let's take a look. Is anyone home this afternoon?	2026-12-08 10:36:08+00	\N	\N	\N
01a25480-c940-7f59-bc81-f6948d5c398f	1	01a25480-c940-7a81-afef-d49475a2467f	visitor	\N	\N	01a25480-c940-7149-98c9-7538cfd20211	Can I move my appointment to Friday?	2026-12-08 07:14:16+00	\N	\N	\N
01a25480-c940-7f59-bc81-f6948d5c398f	2	01a25483-26b8-7bc8-afd3-47611f81b4da	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a25483-26b8-72b0-bbb2-b7c4fb488227	Sure. I've moved you to Friday at 10.	2026-12-08 07:16:51+00	\N	\N	\N
01a254bd-da10-740b-87f2-87381b2707c4	1	01a254bd-da10-7b7c-a3b7-c313c4c39d3b	visitor	\N	\N	01a254bd-da10-768b-8a06-1873e706c7ec	Can I move my appointment to Friday?	2026-12-08 08:20:58+00	\N	\N	\N
01a254bd-da10-740b-87f2-87381b2707c4	2	01a254c6-88b8-72af-9db8-1cd4e2bae7fd	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a254c6-88b8-7bc6-a701-676c755c96d5	Sure. I've moved you to Friday at 10.	2026-12-08 08:30:27+00	\N	\N	\N
01a25abd-e888-7834-8216-939939e12ea6	1	01a25abd-e888-774b-a5d8-29ba5d956d6d	visitor	\N	\N	01a25abd-e888-7413-8adb-41617c37bc15	Our furnace rattles when it starts.	2026-12-09 12:18:45+00	\N	\N	\N
01a25abd-e888-7834-8216-939939e12ea6	2	01a25ac2-6110-709a-95d6-3a880b0e2f50	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25ac2-6110-78fe-ab4f-5385282cd981	Let's take a look. Is anyone home this afternoon?	2026-12-09 12:23:38+00	\N	\N	\N
01a259ee-2cd8-7ff1-99d0-15deceb24ac5	1	01a259ee-2cd8-7956-ab77-a1e354eedad1	visitor	\N	\N	01a259ee-2cd8-7ecd-923c-105af0640d04	The upstairs toilet keeps running.	2026-12-09 08:31:51+00	\N	\N	\N
01a259ee-2cd8-7ff1-99d0-15deceb24ac5	2	01a259f1-9bc0-7d81-b5a9-7c0e1cfb037d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a259f1-9bc0-7533-8d8c-ee344554b8e3	That's usually a quick fix. Does Thursday work?	2026-12-09 08:35:36+00	\N	\N	\N
01a25a73-f2f0-7671-add2-8540a6f4ba84	1	01a25a73-f2f0-74a0-888f-1b1d7a44fe47	visitor	\N	\N	01a25a73-f2f0-7bb9-a61b-f7285e79eb9a	Do you work in Daly City?	2026-12-09 10:57:58+00	\N	\N	\N
01a25a73-f2f0-7671-add2-8540a6f4ba84	2	01a25a78-0db8-74e0-98b9-0ed4f520e351	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25a78-0db8-757c-bf46-2563f7fdee06	We do. What can we help with?	2026-12-09 11:02:27+00	\N	\N	\N
01a2597d-7560-7c08-b1da-484a0f484e54	1	01a2597d-7560-7153-ae58-591b0ac08d27	visitor	\N	\N	01a2597d-7560-7315-aae5-57bf2065b6ce	The upstairs toilet keeps running.	2026-12-09 06:28:44+00	\N	\N	\N
01a2597d-7560-7c08-b1da-484a0f484e54	2	01a259a7-1988-7440-b10f-292eadc3fcff	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a259a7-1988-7fd6-bdf5-5617bab21717	That's usually a quick fix. Does Thursday work?	2026-12-09 07:14:13+00	\N	\N	\N
01a259dd-48a0-7dcf-85fa-7437c672c7fe	1	01a259dd-48a0-7927-8328-1f8a3ede708a	visitor	\N	\N	01a259dd-48a0-7988-9cb1-9772dccf1016	Can you add two outlets in a bedroom?	2026-12-09 08:13:24+00	\N	\N	\N
01a259dd-48a0-7dcf-85fa-7437c672c7fe	2	01a259de-7950-7c1d-afac-b607905f6615	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a259de-7950-79b1-ae65-2d20c3e0778f	Yes, that takes about two hours.	2026-12-09 08:14:42+00	\N	\N	\N
01a25a9d-7fa8-7ff4-9b19-b166f6f2493a	1	01a25a9d-7fa8-7964-9322-1a5fa1fbde5c	visitor	\N	\N	01a25a9d-7fa8-7ce1-b24c-7645ceebfec4	Can you add two outlets in a bedroom?	2026-12-09 11:43:21+00	\N	\N	\N
01a25a9d-7fa8-7ff4-9b19-b166f6f2493a	2	01a25aa3-2cc8-7f68-80ed-0a7a5bd97b8e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25aa3-2cc8-7f71-b67a-8e77d4ff156c	Yes, that takes about two hours.	2026-12-09 11:49:33+00	\N	\N	\N
01a25f43-bae0-78d4-8a5a-5f9355a55844	1	01a25f43-bae0-7539-baf7-00c962d08f44	visitor	\N	\N	01a25f43-bae0-74b1-b6ed-ec85e1612bb6	(Missed call) Our furnace rattles when it starts.	2026-12-10 09:23:24+00	withheld_text	\N	\N
01a25f43-bae0-78d4-8a5a-5f9355a55844	2	01a25f45-aee0-73a8-bbeb-688952c33b5c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25f45-aee0-78d6-b471-ba39f3dcd09e	Let's take a look. Is anyone home this afternoon?	2026-12-10 09:25:32+00	\N	\N	\N
01a25f9f-fff8-7693-904c-d11e223bbfc7	1	01a25f9f-fff8-791d-a6ed-a96d959cc805	visitor	\N	\N	01a25f9f-fff8-77e6-84a2-04efeb228628	Can you add two outlets in a bedroom?	2026-12-10 11:04:11+00	\N	\N	\N
01a25f9f-fff8-7693-904c-d11e223bbfc7	2	01a25fa6-7838-7517-ba8b-fa591b993d71	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25fa6-7838-7d6d-8b84-4d78b71a82f2	Yes, that takes about two hours.	2026-12-10 11:11:15+00	\N	\N	\N
01a25ea8-a3c0-7288-a687-2b2243ebb971	1	01a25ea8-a3c0-7abf-b005-c5b139d99ed4	visitor	\N	\N	01a25ea8-a3c0-76d0-a332-740d95a03883	Do you work in Daly City?	2026-12-10 06:34:00+00	withheld_text	\N	\N
01a25ea8-a3c0-7288-a687-2b2243ebb971	2	01a25ef0-fb48-75c8-8c7b-4bbc8a908ee2	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25ef0-fb48-7167-843f-7347d05e77be	We do. What can we help with?	2026-12-10 07:53:01+00	\N	\N	\N
01a26119-4600-77cd-8763-bc55d3187c00	1	01a26119-4600-7b0e-a783-ddea0d3b920d	visitor	\N	\N	01a26119-4600-75ac-8cb0-9a3da43dfb62	(Missed call) Our water heater is flooding the garage!	2026-12-10 17:56:16+00	withheld_text	\N	\N
01a26119-4600-77cd-8763-bc55d3187c00	2	01a2611c-3018-7bca-8da5-eed11297ae55	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2611c-3018-78fe-84ed-cb475d99bda8	Shut the valve on top of the tank. We're on our way.	2026-12-10 17:59:27+00	\N	\N	\N
01a25fd5-a270-7baa-86c7-457570ac3988	1	01a25fd5-a270-7df6-a262-c9c5183c7949	visitor	\N	\N	01a25fd5-a270-772d-9691-2672de786691	How much is it to replace a garbage disposal?	2026-12-10 12:02:46+00	\N	\N	\N
01a25fd5-a270-7baa-86c7-457570ac3988	2	01a25fd9-7eb8-7b54-b06a-68c7bcb74e2b	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a25fd9-7eb8-74df-8844-1cecbd99bba5	Usually about $320, including the unit.	2026-12-10 12:06:59+00	\N	\N	\N
01a266b0-22c8-7628-97ca-7d8092145d11	1	01a266b0-22c8-77db-9d0b-eabcf33f8acb	visitor	\N	\N	01a266b0-22c8-779c-a18f-db1efdc1b413	Are estimates free?	2026-12-11 19:59:09+00	withheld_text	\N	\N
01a266b0-22c8-7628-97ca-7d8092145d11	2	01a266c7-5060-7041-8190-0785fc2034f9	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a266c7-5060-7dc0-abfc-2c843154e614	They are, for any job over $500.	2026-12-11 20:24:28+00	\N	\N	\N
01a26636-6e88-737c-9fec-5f04ee252df4	1	01a26636-6e88-7dff-9788-6596861d7360	visitor	\N	\N	01a26636-6e88-7ca8-b283-38da85f1f4a5	Do you guarantee your work?	2026-12-11 17:46:13+00	\N	\N	\N
01a26636-6e88-737c-9fec-5f04ee252df4	2	01a26639-6c28-7052-a0da-445e99e973fc	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a26639-6c28-7c1e-9b52-351e24e1612f	Every repair is covered for a year.	2026-12-11 17:49:29+00	\N	\N	\N
01a263ce-b1a0-7190-9a5b-2797cc7703b4	1	01a263ce-b1a0-7fbf-9f2a-9f47d2b78696	visitor	\N	\N	01a263ce-b1a0-7e32-8711-fca999fc73cb	The upstairs toilet keeps running.	2026-12-11 06:33:40+00	\N	\N	\N
01a263ce-b1a0-7190-9a5b-2797cc7703b4	2	01a2640b-0ec0-771c-bc5b-a6009ba53141	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2640b-0ec0-7f84-bad2-c75966f858ff	That's usually a quick fix. Does Thursday work?	2026-12-11 07:39:36+00	\N	\N	\N
01a26435-6a80-77a0-b773-c1615a70a083	1	01a26435-6a80-7138-b068-dd247bd698f0	visitor	\N	\N	01a26435-6a80-768b-a0c1-50d8ddd61b12	Can you add two outlets in a bedroom?	2026-12-11 08:25:52+00	\N	\N	\N
01a26435-6a80-77a0-b773-c1615a70a083	2	01a2643a-0248-7386-bc24-1225b3cf751b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2643a-0248-7fd0-ab2a-b6e45e7b5492	Yes, that takes about two hours.	2026-12-11 08:30:53+00	\N	\N	\N
01a26afb-39f8-7b78-925f-2c7b51cfa233	1	01a26afb-39f8-7c2a-adfa-f7a5465b0fbc	visitor	\N	\N	01a26afb-39f8-7e58-9eb4-28a776d79cbb	How much is it to replace a garbage disposal?	2026-12-12 15:59:39+00	\N	\N	\N
01a26afb-39f8-7b78-925f-2c7b51cfa233	2	01a26b03-e0d0-7fe7-9d8d-eb09cc02efda	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a26b03-e0d0-77cf-a9d7-e834eb9333ec	Usually about $320, including the unit.	2026-12-12 16:09:06+00	\N	\N	\N
01a26814-8528-7c8b-bfb2-2500855156d8	1	01a26814-8528-7a58-8d5f-074226e74309	visitor	\N	\N	01a26814-8528-79ff-a292-5879ee231c4a	Do you work in Daly City?	2026-12-12 02:28:25+00	\N	\N	\N
01a26814-8528-7c8b-bfb2-2500855156d8	2	01a2681e-83c0-7850-8574-5bb09b288f80	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2681e-83c0-72d0-b0a3-65972720de4b	We do. What can we help with?	2026-12-12 02:39:20+00	\N	\N	\N
01a26807-88f0-70e8-b134-8d3a89f5cdf5	1	01a26807-88f0-790b-a2ec-efa5e9703521	visitor	\N	\N	01a26807-88f0-7033-8b09-064874c06201	Our water heater is flooding the garage!	2026-12-12 02:14:14+00	\N	\N	\N
01a26807-88f0-70e8-b134-8d3a89f5cdf5	2	01a2680a-4040-7142-b529-7eeed41a0edc	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2680a-4040-74f5-b0e4-09a9ff87f319	Shut the valve on top of the tank. We're on our way.	2026-12-12 02:17:12+00	\N	\N	\N
01a26bbb-8c58-76d4-a944-4be43fc221db	1	01a26bbb-8c58-7db9-b842-4d34861fef90	visitor	\N	\N	01a26bbb-8c58-7a93-9fc6-55161edc1fff	How much is it to replace a garbage disposal?	2026-12-12 19:29:43+00	\N	\N	\N
01a26bbb-8c58-76d4-a944-4be43fc221db	2	01a26bf8-a110-788e-9c0d-ca5959ea44f9	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a26bf8-a110-7838-a95d-21c8ba1bbb9c	Usually about $320, including the unit.	2026-12-12 20:36:26+00	\N	\N	\N
01a26f04-eee0-7b22-abca-71771b5582d8	1	01a26f04-eee0-718f-8cf9-9b68bb1b7473	visitor	\N	\N	01a26f04-eee0-7bbe-9ecc-b460b7538fa2	The upstairs toilet keeps running.	2026-12-13 10:48:44+00	\N	\N	\N
01a26f04-eee0-7b22-abca-71771b5582d8	2	01a26f05-d170-774e-9340-3a0c805fd52c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a26f05-d170-7cf6-a025-c8c42d792afa	That's usually a quick fix. Does Thursday work?	2026-12-13 10:49:42+00	\N	\N	\N
01a26e96-ead0-7645-83b7-7fb0c694c2bd	1	01a26e96-ead0-77eb-87e3-12805dfe75a0	visitor	\N	\N	01a26e96-ead0-721f-8fee-2e7b76b97a1d	Can you add two outlets in a bedroom?	2026-12-13 08:48:34+00	withheld_text	\N	\N
01a26e96-ead0-7645-83b7-7fb0c694c2bd	2	01a26e9e-2a48-7bdd-9ed5-425db5c96416	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a26e9e-2a48-7f6b-9bd0-9d7fc280400f	Yes, that takes about two hours.	2026-12-13 08:56:29+00	\N	\N	\N
01a26e9a-3e60-7159-816d-aa2666717c72	1	01a26e9a-3e60-7614-a9bb-aebf1a7a6b2e	visitor	\N	\N	01a26e9a-3e60-7624-84a3-3ef770d90231	Do you guarantee your work?	2026-12-13 08:52:12+00	\N	\N	\N
01a26e9a-3e60-7159-816d-aa2666717c72	2	01a26e9c-0b50-7819-8c4d-e5fba652bc41	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a26e9c-0b50-70ec-acf5-cf26dd1ef5ca	Every repair is covered for a year.	2026-12-13 08:54:10+00	\N	\N	\N
01a275af-52d0-7c4e-b5a7-595bc7525a47	1	01a275af-52d0-73e5-a817-70c41f021a19	visitor	\N	\N	01a275af-52d0-7ef2-9d56-61b2a03c2bd6	(Missed call) Can I move my appointment to Friday?	2026-12-14 17:52:34+00	withheld_text	\N	\N
01a275af-52d0-7c4e-b5a7-595bc7525a47	2	01a275b6-c128-7d83-9499-ee9f8a2b72bc	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a275b6-c128-7f17-8db0-8872d46eabe5	Sure. I've moved you to Friday at 10.	2026-12-14 18:00:41+00	\N	\N	\N
01a2738d-d648-7b9b-99b4-d31a2ef9e97a	1	01a2738d-d648-73af-b2d0-adf0bcf70c21	visitor	\N	\N	01a2738d-d648-7f3d-b33d-535d21db4d88	Can you add two outlets in a bedroom?	2026-12-14 07:56:45+00	withheld_text	\N	\N
01a2738d-d648-7b9b-99b4-d31a2ef9e97a	2	01a27393-0a50-7ed6-b703-ccc0a983f8dc	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a27393-0a50-7d98-85d7-4e1c81f8d0a5	Yes, that takes about two hours.	2026-12-14 08:02:26+00	\N	\N	\N
01a2725c-b118-7f2a-90d2-21d4cab8c161	1	01a2725c-b118-7f0b-8300-af2301f13726	visitor	\N	\N	01a2725c-b118-7791-8cc6-335e291306af	Our furnace rattles when it starts.	2026-12-14 02:23:27+00	\N	\N	\N
01a2725c-b118-7f2a-90d2-21d4cab8c161	2	01a2729b-6bb0-7929-b647-f8d4307d7a13	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2729b-6bb0-71f1-b7de-e327ffa026bb	Let's take a look. Is anyone home this afternoon?	2026-12-14 03:31:58+00	\N	\N	\N
01a273c7-31e0-74b5-ba6e-84fbb9f1e0ce	1	01a273c7-31e0-79c6-9dec-2db9213a23b0	visitor	\N	\N	01a273c7-31e0-7faa-ae8d-f009a29c9a88	Can I move my appointment to Friday?	2026-12-14 08:59:24+00	\N	\N	\N
01a273c7-31e0-74b5-ba6e-84fbb9f1e0ce	2	01a273c8-6e48-704c-a8f7-7b34984ca7ac	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a273c8-6e48-74a5-98d9-cc2ce4b03e21	Sure. I've moved you to Friday at 10.	2026-12-14 09:00:45+00	\N	\N	\N
01a2724c-b358-7cbf-898b-8690db122f63	1	01a2724c-b358-70d2-85a3-3e951f6add9e	visitor	\N	\N	01a2724c-b358-7259-8724-a0f7f473c00e	How much is it to replace a garbage disposal?	2026-12-14 02:05:59+00	\N	\N	\N
01a2724c-b358-7cbf-898b-8690db122f63	2	01a27256-ec88-73fb-9606-7593c8fac47e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a27256-ec88-7486-8db0-e84face48c83	Usually about $320, including the unit.	2026-12-14 02:17:09+00	\N	\N	\N
01a274de-bc60-7287-922e-83bcfee62803	1	01a274de-bc60-7ff0-8c78-3c01217b384b	visitor	\N	\N	01a274de-bc60-723f-8cc4-885dfe6ac9eb	Our furnace rattles when it starts.	2026-12-14 14:04:44+00	\N	\N	\N
01a274de-bc60-7287-922e-83bcfee62803	2	01a274e1-1dc0-74ac-9979-38bfcbbce08f	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a274e1-1dc0-7425-8995-1c13efdb57f0	Let's take a look. Is anyone home this afternoon?	2026-12-14 14:07:20+00	\N	\N	\N
01a27511-b728-7c73-8fd2-6dd9d753bba8	1	01a27511-b728-7b12-bc15-fe82ff2743e6	visitor	\N	\N	01a27511-b728-7739-aa6b-783609f6019e	Are estimates free?	2026-12-14 15:00:25+00	\N	\N	\N
01a27511-b728-7c73-8fd2-6dd9d753bba8	2	01a27519-a280-767b-8473-9fd7b43e94f3	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27519-a280-7adc-9725-1743dbdc3257	They are, for any job over $500.	2026-12-14 15:09:04+00	\N	\N	\N
01a273ed-b540-7205-bbbf-a1f5c226c859	1	01a273ed-b540-7277-a98f-efdd5664bad0	visitor	\N	\N	01a273ed-b540-7e57-b93a-f1f946015561	Could you resend my invoice?	2026-12-14 09:41:28+00	withheld_text	\N	\N
01a273ed-b540-7205-bbbf-a1f5c226c859	2	01a273f3-f6d0-7b43-b621-4f5fa1dd2ac3	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a273f3-f6d0-7310-8453-c04530a2e836	It's on its way to your inbox.	2026-12-14 09:48:18+00	\N	\N	\N
01a273f9-e270-741d-948a-548255687c1a	1	01a273f9-e270-74d6-868f-5b3fbb8eb621	visitor	\N	\N	01a273f9-e270-7e0e-ae0f-1fa5871466cb	The upstairs toilet keeps running.	2026-12-14 09:54:46+00	\N	\N	\N
01a273f9-e270-741d-948a-548255687c1a	2	01a273fa-f7c8-733b-b040-1e40cd4d5504	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a273fa-f7c8-7b72-85b0-5abb135cdfce	That's usually a quick fix. Does Thursday work?	2026-12-14 09:55:57+00	\N	\N	\N
01a273ae-3f28-720f-89b0-ed362ab49e4d	1	01a273ae-3f28-7eff-9223-74f2714eaf74	visitor	\N	\N	01a273ae-3f28-76e3-ad8d-292d1f2fc509	(Missed call) The upstairs toilet keeps running.	2026-12-14 08:32:09+00	withheld_text	\N	\N
01a273ae-3f28-720f-89b0-ed362ab49e4d	2	01a273b0-98b8-73e9-8b6f-ad874549eb3c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a273b0-98b8-753b-b906-3562ab454802	That's usually a quick fix. Does Thursday work?	2026-12-14 08:34:43+00	\N	\N	\N
01a27a19-4858-7c6b-9fd9-e2d4b815220b	1	01a27a19-4858-7eb8-9f3d-e8751143704c	visitor	\N	\N	01a27a19-4858-7a7a-9206-2ca6b5ef1c0b	Do you guarantee your work?	2026-12-15 14:26:47+00	\N	\N	\N
01a27a19-4858-7c6b-9fd9-e2d4b815220b	2	01a27a1a-1b48-72b9-ad3a-cd9b73415625	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27a1a-1b48-75fa-83e6-b2769491f583	Every repair is covered for a year.	2026-12-15 14:27:41+00	\N	\N	\N
01a279e6-bed8-7dea-b40e-ac5179769b20	1	01a279e6-bed8-7b37-ad67-e39084ea6c52	visitor	\N	\N	01a279e6-bed8-7898-a40e-fb8002a49fac	The upstairs toilet keeps running.	2026-12-15 13:31:35+00	\N	\N	\N
01a279e6-bed8-7dea-b40e-ac5179769b20	2	01a279e9-cc18-73c1-8627-72ba476b1c8e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a279e9-cc18-7a8a-9e48-9604e5ddac88	That's usually a quick fix. Does Thursday work?	2026-12-15 13:34:55+00	\N	\N	\N
01a27bba-0fa8-75bb-a62e-0bc3658737a2	1	01a27bba-0fa8-7f3e-9c6c-9b12d1357014	visitor	\N	\N	01a27bba-0fa8-714c-9593-f93dc8ecf041	Could you resend my invoice?	2026-12-15 22:02:01+00	withheld_text	\N	\N
01a27bba-0fa8-75bb-a62e-0bc3658737a2	2	01a27bc3-4708-7368-984a-8b9d07122598	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a27bc3-4708-7e2f-a764-2c69b60333b9	It's on its way to your inbox.	2026-12-15 22:12:05+00	\N	\N	\N
01a27900-a880-7ede-acb4-204f31c5af83	1	01a27900-a880-7426-9a76-20f833ebb9ac	visitor	\N	\N	01a27900-a880-7ec9-9dea-a27d6c54614f	Could you resend my invoice?	2026-12-15 09:20:16+00	\N	\N	\N
01a27900-a880-7ede-acb4-204f31c5af83	2	01a2790a-b6b8-7acf-a010-eead3545ce2a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2790a-b6b8-7cb6-8344-b065b3fa6897	It's on its way to your inbox.	2026-12-15 09:31:15+00	\N	\N	\N
01a27941-d030-7797-9174-267b154309a3	1	01a27941-d030-7f81-b251-5a9e974a40df	visitor	\N	\N	01a27941-d030-72e7-968d-7a4ccbe6ebcc	Our water heater is flooding the garage!	2026-12-15 10:31:26+00	\N	\N	\N
01a27941-d030-7797-9174-267b154309a3	2	01a27942-60b8-71d4-9443-ec5243fa2692	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27942-60b8-7cba-961e-0106c08ee385	Shut the valve on top of the tank. We're on our way.	2026-12-15 10:32:03+00	\N	\N	\N
01a27fdd-a978-7924-92c8-0d075d3aa30f	1	01a27fdd-a978-717c-9f2a-3d7c69de33ba	visitor	\N	\N	01a27fdd-a978-7a0f-9e8e-0f84841c4328	My kitchen sink is draining really slowly.	2026-12-16 17:19:23+00	\N	\N	\N
01a27fdd-a978-7924-92c8-0d075d3aa30f	2	01a27fdf-62e0-7537-8aad-fa740d35e45e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27fdf-62e0-7eee-9b49-6b60d7819412	We can clear that tomorrow morning.	2026-12-16 17:21:16+00	\N	\N	\N
01a27fc2-f1a0-7e2a-9b93-51431088513a	1	01a27fc2-f1a0-77d8-adbf-d98c4aa83283	visitor	\N	\N	01a27fc2-f1a0-7c68-b756-7cec5832b589	(Missed call) Do you work in Daly City?	2026-12-16 16:50:12+00	withheld_text	\N	\N
01a27fc2-f1a0-7e2a-9b93-51431088513a	2	01a27fc4-be90-70dd-a726-186f13b2f969	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27fc4-be90-778e-a5a8-9a9b32b5dfd0	We do. What can we help with?	2026-12-16 16:52:10+00	\N	\N	\N
01a27e72-3298-784d-b311-aaf96dd4c9dc	1	01a27e72-3298-7ffa-a9fa-5f7a07c77497	visitor	\N	\N	01a27e72-3298-7354-a126-df2ac6ce6181	Do you guarantee your work?	2026-12-16 10:42:23+00	\N	\N	\N
01a27e72-3298-784d-b311-aaf96dd4c9dc	2	01a27e73-4020-7528-8249-43ad5aef08db	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27e73-4020-737c-acc5-8b4b4b6e722c	Every repair is covered for a year.	2026-12-16 10:43:32+00	\N	\N	\N
01a27ec7-d860-7994-984c-516227ae3ce7	1	01a27ec7-d860-7c75-9580-11cb773e1308	visitor	\N	\N	01a27ec7-d860-77a1-9d6a-a07313e6f75b	Our water heater is flooding the garage!	2026-12-16 12:15:56+00	\N	\N	\N
01a27ec7-d860-7994-984c-516227ae3ce7	2	01a27ec8-8058-7062-bee2-151e730a44ec	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a27ec8-8058-78a8-92f4-dfd8ac0f10b0	Shut the valve on top of the tank. We're on our way.	2026-12-16 12:16:39+00	\N	\N	\N
01a27ca1-df68-7161-b27f-72a2cf5abb24	1	01a27ca1-df68-732d-bc24-373680e026e2	visitor	\N	\N	01a27ca1-df68-7fb0-9d41-f4eef50e18af	Our water heater is flooding the garage!	2026-12-16 02:15:13+00	\N	\N	\N
01a27ca1-df68-7161-b27f-72a2cf5abb24	2	01a27ca3-a870-73a4-8e1d-43f10598dd97	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a27ca3-a870-7458-b6dd-890fefcde4fd	Shut the valve on top of the tank. We're on our way.	2026-12-16 02:17:10+00	\N	\N	\N
01a28593-0ac0-7cd5-8d95-a7071f44f562	1	01a28593-0ac0-7753-b744-b1dd28072bef	visitor	\N	\N	01a28593-0ac0-71fd-a760-166a58b8eb5d	An outlet is sparking in the kitchen.	2026-12-17 19:55:36+00	\N	\N	\N
01a28593-0ac0-7cd5-8d95-a7071f44f562	2	01a28593-58e0-762e-8e01-7bab107a8298	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a28593-58e0-7366-bf89-4ea3865d9694	Turn off that breaker. We're 15 minutes away.	2026-12-17 19:55:56+00	\N	\N	\N
01a284f4-4a20-744e-a3fc-211b53c6611f	1	01a284f4-4a20-78ce-9b61-74d78fb5b3f2	visitor	\N	\N	01a284f4-4a20-74fd-94df-12ecc1abb87f	Do you work in Daly City?	2026-12-17 17:02:12+00	withheld_text	\N	\N
01a284f4-4a20-744e-a3fc-211b53c6611f	2	01a284f5-9628-70e3-b4ce-919c4beb1e92	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a284f5-9628-7889-8b3e-e970f9e5d5b8	We do. What can we help with?	2026-12-17 17:03:37+00	\N	\N	\N
01a2833a-70d8-7145-9a0a-24bfda0452de	1	01a2833a-70d8-72f5-87fb-96627aee878e	visitor	\N	\N	01a2833a-70d8-7358-9172-3f9f2775b26c	Can I move my appointment to Friday?	2026-12-17 08:59:35+00	\N	\N	\N
01a2833a-70d8-7145-9a0a-24bfda0452de	2	01a28340-0a70-79ba-8aa6-8d024fcbf2ba	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a28340-0a70-7d90-b90d-88ce9dd93d4f	Sure. I've moved you to Friday at 10.	2026-12-17 09:05:42+00	\N	\N	\N
01a282b0-5d30-784e-ae67-29cff9fb8fe6	1	01a282b0-5d30-7ad7-840d-99e1dcf89d3e	visitor	\N	\N	01a282b0-5d30-73b0-ac3a-b00b7bf18e48	Can I move my appointment to Friday?	2026-12-17 06:28:46+00	\N	\N	\N
01a282b0-5d30-784e-ae67-29cff9fb8fe6	2	01a282b8-8708-75ca-8309-ec23b0e20493	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a282b8-8708-7a9a-a3be-89f99f4404db	Sure. I've moved you to Friday at 10.	2026-12-17 06:37:41+00	\N	\N	\N
01a28428-89f8-7b63-aecf-6b5f6913fdcc	1	01a28428-89f8-7c0a-a533-d550767009e7	visitor	\N	\N	01a28428-89f8-724c-958f-c9aa05c4bca9	Do you work in Daly City?	2026-12-17 13:19:39+00	\N	\N	\N
01a28428-89f8-7b63-aecf-6b5f6913fdcc	2	01a28429-6c88-74c2-af7c-5be46d0bcfa0	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a28429-6c88-7ced-96d7-6d7072f4566f	We do. What can we help with?	2026-12-17 13:20:37+00	\N	\N	\N
01a2837d-daa8-7ebf-badf-781d3ba3c93e	1	01a2837d-daa8-769a-a81d-b9478ad61939	visitor	\N	\N	01a2837d-daa8-76eb-9d67-a6b9273f2ec0	Do you work in Daly City?	2026-12-17 10:13:13+00	\N	\N	\N
01a2837d-daa8-7ebf-badf-781d3ba3c93e	2	01a28387-ae48-7013-941d-86f1e7df2bb2	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a28387-ae48-7844-b779-9fadd13bc0ea	We do. What can we help with?	2026-12-17 10:23:57+00	\N	\N	\N
01a281eb-82a8-7569-8109-e3b835199e2f	1	01a281eb-82a8-7885-a575-1107e41a7ff3	visitor	\N	\N	01a281eb-82a8-7cbb-a330-2eee3e2bdc35	Are estimates free?	2026-12-17 02:53:45+00	\N	\N	\N
01a281eb-82a8-7569-8109-e3b835199e2f	2	01a2821e-e300-761f-ab66-d51d2f044e83	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2821e-e300-7374-9bbc-bb47e66706c3	They are, for any job over $500.	2026-12-17 03:49:52+00	\N	\N	\N
01a284a8-6c40-721b-9c66-d6d0accb2b28	1	01a284a8-6c40-7484-a3b1-0992f27614c0	visitor	\N	\N	01a284a8-6c40-726d-9a5d-02977a6cd9b1	Do you work in Daly City?	2026-12-17 15:39:20+00	\N	\N	\N
01a284a8-6c40-721b-9c66-d6d0accb2b28	2	01a284af-b770-7f6a-ace0-554415e3e008	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a284af-b770-72a8-9283-d012a30ade5c	We do. What can we help with?	2026-12-17 15:47:18+00	\N	\N	\N
01a2834c-6298-7437-99d2-ff0021aeea44	1	01a2834c-6298-79a4-824b-5db11960f900	visitor	\N	\N	01a2834c-6298-7798-b0c0-91658f997e34	Are estimates free?	2026-12-17 09:19:11+00	\N	\N	\N
01a2834c-6298-7437-99d2-ff0021aeea44	2	01a2834e-4310-73b2-af50-0a85bd49d489	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2834e-4310-7584-83c5-bb2e83b70b9d	They are, for any job over $500.	2026-12-17 09:21:14+00	\N	\N	\N
01a2856e-67d8-7d8f-a7b9-dcc53853cd2e	1	01a2856e-67d8-7886-a545-2237a30c015e	visitor	\N	\N	01a2856e-67d8-7692-b548-cace1226187a	Are estimates free?	2026-12-17 19:15:35+00	\N	\N	\N
01a2856e-67d8-7d8f-a7b9-dcc53853cd2e	2	01a28587-6a30-7abf-a74b-0ec4bb3f4490	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a28587-6a30-7c3b-b72e-0ce487b15f78	They are, for any job over $500.	2026-12-17 19:42:54+00	\N	\N	\N
01a28816-a090-78d6-96ae-3d7c2b9aed7a	1	01a28816-a090-7a4b-ba58-17a590293232	visitor	\N	\N	01a28816-a090-773c-87ed-b36193e9a96d	The upstairs toilet keeps running.	2026-12-18 07:38:34+00	\N	\N	\N
01a28816-a090-78d6-96ae-3d7c2b9aed7a	2	01a2881f-5ed8-78f5-857e-cec1c7e4a9c0	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2881f-5ed8-7ffb-bb5d-f700c9e3cc51	That's usually a quick fix. Does Thursday work?	2026-12-18 07:48:07+00	\N	\N	\N
01a28978-f398-7175-9a07-dcc56c6f5ae1	1	01a28978-f398-71c2-bec1-48ac4886b1e0	visitor	\N	\N	01a28978-f398-7a57-b1ba-291f63adf4e2	Can you add two outlets in a bedroom?	2026-12-18 14:05:35+00	\N	\N	\N
01a28978-f398-7175-9a07-dcc56c6f5ae1	2	01a2897a-6a98-7956-aaa2-1be267a65d83	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2897a-6a98-73ad-974d-9ea856dae28a	Yes, that takes about two hours.	2026-12-18 14:07:11+00	\N	\N	\N
01a288a8-da28-7380-a329-d153bcac1d17	1	01a288a8-da28-7f25-b0ba-cc133f848a9e	visitor	\N	\N	01a288a8-da28-78c2-81aa-a85be1bf441a	Our furnace rattles when it starts.	2026-12-18 10:18:17+00	\N	\N	\N
01a288a8-da28-7380-a329-d153bcac1d17	2	01a288aa-1e60-787f-820e-924c763dd75f	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a288aa-1e60-72b9-8430-6ab736c16b93	Let's take a look. Is anyone home this afternoon?	2026-12-18 10:19:40+00	\N	\N	\N
01a2895e-10c8-7768-a7f3-d9b17678ce8b	1	01a2895e-10c8-764d-8bda-425882f3c1e5	visitor	\N	\N	01a2895e-10c8-7d2a-8065-57dcd1f9277b	Could you resend my invoice?	2026-12-18 13:36:13+00	\N	\N	\N
01a2895e-10c8-7768-a7f3-d9b17678ce8b	2	01a28961-e928-7a42-84ee-06ee6bf8a706	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a28961-e928-7841-9b11-d111998af08e	It's on its way to your inbox.	2026-12-18 13:40:25+00	\N	\N	\N
01a287f7-be50-7d80-aac6-fe926993fecd	1	01a287f7-be50-7876-b999-4b0bbc5623a2	visitor	\N	\N	01a287f7-be50-7950-89ed-a2e34859bf57	Our furnace rattles when it starts.	2026-12-18 07:04:50+00	\N	\N	\N
01a287f7-be50-7d80-aac6-fe926993fecd	2	01a287fd-6f58-7535-aaae-54c4b89b79db	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a287fd-6f58-7c2b-bb1e-e320331df162	Let's take a look. Is anyone home this afternoon?	2026-12-18 07:11:03+00	\N	\N	\N
01a28e2b-7370-7d55-be7d-23edcef85967	1	01a28e2b-7370-7b73-9863-c610c8520f6a	visitor	\N	\N	01a28e2b-7370-7d6e-8327-7c0837ef4bdb	Our furnace rattles when it starts.	2026-12-19 11:59:02+00	withheld_text	\N	\N
01a28e2b-7370-7d55-be7d-23edcef85967	2	01a28e2f-8a50-7849-a5c9-e2fe2e65e374	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a28e2f-8a50-7b73-ad9f-6926c73337e5	Let's take a look. Is anyone home this afternoon?	2026-12-19 12:03:30+00	\N	\N	\N
01a28d50-4610-7da1-a28c-deb69130d16a	1	01a28d50-4610-7278-bff8-aebf8647996a	visitor	\N	\N	01a28d50-4610-76de-84bd-049f08f47572	We have no heat and a newborn at home.	2026-12-19 07:59:38+00	\N	\N	\N
01a28d50-4610-7da1-a28c-deb69130d16a	2	01a28d50-aba0-7152-bf8f-2b744207f9c1	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a28d50-aba0-78c2-b6c5-2e73ae52fdab	We'll be there within the hour.	2026-12-19 08:00:04+00	\N	\N	\N
01a292ca-1d28-76df-a3d6-64337f571b5c	1	01a292ca-1d28-715a-8cea-2a2d80284808	visitor	\N	\N	01a292ca-1d28-725a-8382-f6ac17836aa1	Our furnace rattles when it starts.	2026-12-20 09:30:49+00	withheld_text	\N	\N
01a292ca-1d28-76df-a3d6-64337f571b5c	2	01a292cf-c278-7406-9d52-4d51501f20b4	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a292cf-c278-71a9-840e-aecda4976e66	Let's take a look. Is anyone home this afternoon?	2026-12-20 09:36:59+00	\N	\N	\N
01a299a6-5300-7563-a876-ceef787f40b7	1	01a299a6-5300-7b1f-a300-985227c0eca2	visitor	\N	\N	01a299a6-5300-7fe5-aba2-6d5813599b55	Can you add two outlets in a bedroom?	2026-12-21 17:29:04+00	\N	\N	\N
01a299a6-5300-7563-a876-ceef787f40b7	2	01a299ab-63e0-7798-88ee-5a6a9568e209	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a299ab-63e0-7bd2-b44c-77e9d0f94318	Yes, that takes about two hours.	2026-12-21 17:34:36+00	\N	\N	\N
01a297e1-b3e8-7e2a-9005-92ca154c7113	1	01a297e1-b3e8-74aa-9c1d-1210ddb50a61	visitor	\N	\N	01a297e1-b3e8-713c-a826-095f14bf93f7	How much is it to replace a garbage disposal?	2026-12-21 09:14:41+00	withheld_text	\N	\N
01a297e1-b3e8-7e2a-9005-92ca154c7113	2	01a297e2-9678-7784-8d44-17e987160aa6	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a297e2-9678-71d0-84f1-80d474d76d61	Usually about $320, including the unit.	2026-12-21 09:15:39+00	\N	\N	\N
01a297cc-a548-7cd5-bd08-94bbf15fe6d8	1	01a297cc-a548-7cc3-b868-2c2e1b38cc93	visitor	\N	\N	01a297cc-a548-740f-b77a-4802b33c9f74	The upstairs toilet keeps running.	2026-12-21 08:51:41+00	\N	\N	\N
01a297cc-a548-7cd5-bd08-94bbf15fe6d8	2	01a297cd-9778-7f10-b67b-c271bed9068d	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a297cd-9778-70e4-97f4-057edb6b088c	That's usually a quick fix. Does Thursday work?	2026-12-21 08:52:43+00	\N	\N	\N
01a299b4-2228-7adc-a56b-88580388f785	1	01a299b4-2228-785a-bda0-29243d68c88f	visitor	\N	\N	01a299b4-2228-7fbd-9ed0-df33c46d3d2f	Can I move my appointment to Friday?	2026-12-21 17:44:09+00	\N	\N	\N
01a299b4-2228-7adc-a56b-88580388f785	2	01a299bb-dea0-7fd7-b994-bc1feaed20e1	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a299bb-dea0-77e5-954a-0b077ca43cc7	Sure. I've moved you to Friday at 10.	2026-12-21 17:52:36+00	\N	\N	\N
01a2977c-1448-74cc-b588-91b897f40587	1	01a2977c-1448-7643-a328-0d312c309d4f	visitor	\N	\N	01a2977c-1448-7990-9dc3-b5b8acfffba7	Our furnace rattles when it starts.	2026-12-21 07:23:41+00	withheld_text	\N	\N
01a29806-1468-7e60-8d1d-e88145f09cba	1	01a29806-1468-7f09-b532-4329ee52f8fb	visitor	\N	\N	01a29806-1468-7608-ba6d-5fe8fcff6ae4	My kitchen sink is draining really slowly.	2026-12-21 09:54:25+00	\N	\N	\N
01a29806-1468-7e60-8d1d-e88145f09cba	2	01a2980a-eab0-7a2a-9b62-4488014b298e	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2980a-eab0-7b53-b9dc-b5e22675c9d3	We can clear that tomorrow morning.	2026-12-21 09:59:42+00	\N	\N	\N
01a297f0-d6e8-7b46-9e8c-e29b645e2a4d	1	01a297f0-d6e8-7a2e-bcb8-38ca0e11c087	visitor	\N	\N	01a297f0-d6e8-774b-829f-e535b6626572	Do you work in Daly City?	2026-12-21 09:31:13+00	\N	\N	\N
01a297f0-d6e8-7b46-9e8c-e29b645e2a4d	2	01a297f3-b548-7272-86a8-e97e8b683c63	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a297f3-b548-7975-b9ba-7ec841e2bc55	We do. What can we help with?	2026-12-21 09:34:21+00	\N	\N	\N
01a29dd2-2648-74ee-9da4-fb5fe2cdddc6	1	01a29dd2-2648-7224-8479-9173f3b84660	visitor	\N	\N	01a29dd2-2648-7f61-8e4d-8f4d19fd74e3	How much is it to replace a garbage disposal?	2026-12-22 12:55:25+00	\N	\N	\N
01a29dd2-2648-74ee-9da4-fb5fe2cdddc6	2	01a29dd2-e998-72df-9cf8-672ad2a73c08	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29dd2-e998-7620-b3d5-56f9900440a2	Usually about $320, including the unit.	2026-12-22 12:56:15+00	\N	\N	\N
01a29efc-1f88-72eb-abec-9142d8ec8fd2	1	01a29efc-1f88-7692-a235-9249d3047a6f	visitor	\N	\N	01a29efc-1f88-7644-9369-1ea906b19d32	Are estimates free?	2026-12-22 18:20:53+00	\N	\N	\N
01a29efc-1f88-72eb-abec-9142d8ec8fd2	2	01a29f28-e860-7f89-91c9-f6cbfa29a22e	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a29f28-e860-703c-a38e-8f25919937f7	They are, for any job over $500.	2026-12-22 19:09:48+00	\N	\N	\N
01a29dec-0f18-7d57-b8e2-b421934d68ed	1	01a29dec-0f18-7773-aa9b-9287d274d1d7	visitor	\N	\N	01a29dec-0f18-7305-a802-c91d8b944d50	We have no heat and a newborn at home.	2026-12-22 13:23:43+00	\N	\N	\N
01a29dec-0f18-7d57-b8e2-b421934d68ed	2	01a29ded-8a00-7a42-8af2-e3f022366dad	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a29ded-8a00-782e-ac58-6fc16a883be6	We'll be there within the hour.	2026-12-22 13:25:20+00	\N	\N	\N
01a29cd3-f410-7926-9155-c7a7f441a040	1	01a29cd3-f410-7da3-9efc-baf37fffe14c	visitor	\N	\N	01a29cd3-f410-7bde-aed9-5994abc80bd6	Do you work in Daly City?	2026-12-22 08:17:46+00	\N	\N	\N
01a29cd3-f410-7926-9155-c7a7f441a040	2	01a29cd4-af90-7bd0-bd9e-a4287f91f8e3	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29cd4-af90-7b37-809e-09876a8cfaf5	We do. What can we help with?	2026-12-22 08:18:34+00	\N	\N	\N
01a29f13-1670-78e9-b36b-35271187cf54	1	01a29f13-1670-7b1c-ba97-4095fd87dbe5	visitor	\N	\N	01a29f13-1670-7377-b25b-44c52ce653cc	Do you work in Daly City?	2026-12-22 18:45:58+00	\N	\N	\N
01a29f13-1670-78e9-b36b-35271187cf54	2	01a29f1c-de58-76b9-8774-0bc36cf9fa47	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a29f1c-de58-784d-a87c-86a40fc457d0	We do. What can we help with?	2026-12-22 18:56:39+00	\N	\N	\N
01a29ce1-1f28-72b3-aa82-f05810f7caae	1	01a29ce1-1f28-7f37-9f3a-e1612a427c1a	visitor	\N	\N	01a29ce1-1f28-7011-a376-9294e1c0c79f	We have no heat and a newborn at home.	2026-12-22 08:32:09+00	withheld_text	\N	\N
01a29ce1-1f28-72b3-aa82-f05810f7caae	2	01a29ce3-c6d8-7671-9b3a-b262fb7e8aa6	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29ce3-c6d8-72b1-b30a-9b3eb4789755	We'll be there within the hour.	2026-12-22 08:35:03+00	\N	\N	\N
01a29c6a-7ff8-77e0-9246-3a9c9a8e35a6	1	01a29c6a-7ff8-75e8-ab00-4ace79d613b0	visitor	\N	\N	01a29c6a-7ff8-7d35-a4db-275c1c2d2981	Our furnace rattles when it starts.	2026-12-22 06:22:35+00	\N	\N	\N
01a29c6a-7ff8-77e0-9246-3a9c9a8e35a6	2	01a29c84-0720-71aa-bbb1-d66b7b67806a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29c84-0720-7788-8f7c-04831ec2522d	Let's take a look. Is anyone home this afternoon?	2026-12-22 06:50:28+00	\N	\N	\N
01a29e3e-bb28-735d-8cb1-34b8da60b8a0	1	01a29e3e-bb28-76e3-88e7-ddb3f776e75a	visitor	\N	\N	01a29e3e-bb28-7d4f-aaa3-6c62ab426d5a	Our furnace rattles when it starts.	2026-12-22 14:54:01+00	\N	\N	\N
01a29e3e-bb28-735d-8cb1-34b8da60b8a0	2	01a29e3f-c8b0-7b30-a446-474e84775730	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29e3f-c8b0-78ca-8fed-26e7a453af70	Let's take a look. Is anyone home this afternoon?	2026-12-22 14:55:10+00	\N	\N	\N
01a29cf7-52c0-79d3-a49d-c3a9794b0956	1	01a29cf7-52c0-7ac2-9530-9c1289efece9	visitor	\N	\N	01a29cf7-52c0-7c4a-8d08-ff99a3255bcf	How much is it to replace a garbage disposal?	2026-12-22 08:56:24+00	\N	\N	\N
01a29cf7-52c0-79d3-a49d-c3a9794b0956	2	01a29cf9-0c28-7722-957b-cb880f66eef7	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a29cf9-0c28-773d-b434-1a621dd51d3e	Usually about $320, including the unit.	2026-12-22 08:58:17+00	\N	\N	\N
01a2a19e-b6d8-7070-b223-0f73bc040870	1	01a2a19e-b6d8-733b-b463-437bfb3cc945	visitor	\N	\N	01a2a19e-b6d8-71ad-8e50-40b1e6adff15	My kitchen sink is draining really slowly.	2026-12-23 06:37:43+00	\N	\N	\N
01a2a1c5-1710-7c48-b3bf-f487fc6d4888	1	01a2a1c5-1710-7bc4-b5be-6ac472904301	visitor	\N	\N	01a2a1c5-1710-70fb-a6ff-3bdd7c8d984e	Are estimates free?	2026-12-23 07:19:38+00	\N	\N	\N
01a2a1c5-1710-7c48-b3bf-f487fc6d4888	2	01a2a1c5-de48-79fe-90ed-0452481d20f5	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a1c5-de48-7ee0-b674-8a9041c7d19b	They are, for any job over $500.	2026-12-23 07:20:29+00	\N	\N	\N
01a2a318-23f0-747b-8654-1f1b7db32058	1	01a2a318-23f0-7c28-b874-e42de98b41a8	visitor	\N	\N	01a2a318-23f0-7165-b79c-d10452dbb946	(Missed call) Can you add two outlets in a bedroom?	2026-12-23 13:29:58+00	withheld_text	\N	\N
01a2a318-23f0-747b-8654-1f1b7db32058	2	01a2a31c-bbb8-7ea2-86e2-e88b4658a9d9	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2a31c-bbb8-7f38-ad07-0a65b27afd10	Yes, that takes about two hours.	2026-12-23 13:34:59+00	\N	\N	\N
01a2a227-ff60-7b24-9d42-5387c0bb66e6	1	01a2a227-ff60-7f8e-a982-539901359c38	visitor	\N	\N	01a2a227-ff60-74ae-87ce-21abe8661cbf	How much is it to replace a garbage disposal?	2026-12-23 09:07:40+00	\N	\N	\N
01a2a227-ff60-7b24-9d42-5387c0bb66e6	2	01a2a228-d638-7fe8-b034-f3cd503f312a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a228-d638-7791-b14d-5e3410d0dda7	Usually about $320, including the unit.	2026-12-23 09:08:35+00	\N	\N	\N
01a2a1f4-a2f0-75a2-8682-6cc87c2a3f2b	1	01a2a1f4-a2f0-7aef-92cc-9c8f49638ddd	visitor	\N	\N	01a2a1f4-a2f0-7cf5-915e-0bf40ed7bd75	Our furnace rattles when it starts.	2026-12-23 08:11:34+00	\N	\N	\N
01a2a1f4-a2f0-75a2-8682-6cc87c2a3f2b	2	01a2a1f7-0068-767f-80f1-9577ed08f696	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a1f7-0068-7c6c-b8d0-aac7ff968f4a	Let's take a look. Is anyone home this afternoon?	2026-12-23 08:14:09+00	\N	\N	\N
01a2a2da-7eb0-715b-99f4-e813e44d41e5	1	01a2a2da-7eb0-769a-aa4f-17cb9576ae73	visitor	\N	\N	01a2a2da-7eb0-7c87-bbe5-39bfa8658046	Our furnace rattles when it starts.	2026-12-23 12:22:38+00	\N	\N	\N
01a2a2da-7eb0-715b-99f4-e813e44d41e5	2	01a2a2df-ca28-719f-9575-426527db5d53	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2a2df-ca28-7aad-82ec-9fa4650d5423	Let's take a look. Is anyone home this afternoon?	2026-12-23 12:28:25+00	\N	\N	\N
01a2a456-1a60-7df1-9b25-0da7a9d5e458	1	01a2a456-1a60-7b6a-8b5a-bbb88713d25e	visitor	\N	\N	01a2a456-1a60-78e3-8f24-f88cc67c627d	Can I move my appointment to Friday?	2026-12-23 19:17:16+00	\N	\N	\N
01a2a456-1a60-7df1-9b25-0da7a9d5e458	2	01a2a463-9398-71c2-bc63-4e8f475ebe5b	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2a463-9398-7b38-a90d-9d0108bf6ca4	Sure. I've moved you to Friday at 10.	2026-12-23 19:31:59+00	\N	\N	\N
01a2a8d3-3258-74a5-a26a-1892abdebc29	1	01a2a8d3-3258-77ca-b50c-0059412f5eda	visitor	\N	\N	01a2a8d3-3258-7417-bccd-93c206368f24	Can you add two outlets in a bedroom?	2026-12-24 16:12:23+00	withheld_text	\N	\N
01a2a8d3-3258-74a5-a26a-1892abdebc29	2	01a2a8d5-bac8-7b4b-b050-fd4f17047e9a	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a8d5-bac8-79ee-be6f-72017a4a17a5	Yes, that takes about two hours.	2026-12-24 16:15:09+00	\N	\N	\N
01a2a725-1110-7042-8989-cbf05458d54c	1	01a2a725-1110-726b-9f45-c257efc49c2c	visitor	\N	\N	01a2a725-1110-7ac8-86b8-9fe923e51de8	Do you guarantee your work?	2026-12-24 08:22:34+00	\N	\N	\N
01a2a725-1110-7042-8989-cbf05458d54c	2	01a2a728-c260-77a0-be81-358c2921a163	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a728-c260-7f56-82d0-a7af5577f0b9	Every repair is covered for a year.	2026-12-24 08:26:36+00	\N	\N	\N
01a2a76a-cca0-7e40-9414-a735770f96d7	1	01a2a76a-cca0-7d29-85bb-99d6a17ef4b4	visitor	\N	\N	01a2a76a-cca0-7488-aaa1-be503d0e72d3	The upstairs toilet keeps running.	2026-12-24 09:38:44+00	\N	\N	\N
01a2a76a-cca0-7e40-9414-a735770f96d7	2	01a2a76b-bed0-74f9-b95d-a5e8df33bb56	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2a76b-bed0-78a2-a0a1-60efc2e0b2a8	That's usually a quick fix. Does Thursday work?	2026-12-24 09:39:46+00	\N	\N	\N
01a2a87c-4470-7be7-ad63-d66f5cfbf873	1	01a2a87c-4470-7f80-865d-bd47212a89cd	visitor	\N	\N	01a2a87c-4470-78b6-a598-42f7bc76711d	Can you add two outlets in a bedroom?	2026-12-24 14:37:26+00	\N	\N	\N
01a2a87c-4470-7be7-ad63-d66f5cfbf873	2	01a2a87d-2ed0-7fc4-8f9a-47412abf6a84	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2a87d-2ed0-76f2-833f-717a68d6f5b2	Yes, that takes about two hours.	2026-12-24 14:38:26+00	\N	\N	\N
01a2ab1d-9b70-7847-b6e3-d912c95feb02	1	01a2ab1d-9b70-7b86-96dc-9d2e400c7285	visitor	\N	\N	01a2ab1d-9b70-76dc-910a-0a189f8f837e	Our furnace rattles when it starts.	2026-12-25 02:52:54+00	\N	\N	\N
01a2ab1d-9b70-7847-b6e3-d912c95feb02	2	01a2ab36-d860-7f59-8f5c-82bccae21b91	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ab36-d860-7695-a387-68abbe432c74	Let's take a look. Is anyone home this afternoon?	2026-12-25 03:20:28+00	\N	\N	\N
01a2ae54-9af0-7a09-84d1-115f1e96e77b	1	01a2ae54-9af0-7767-9f1d-db9a28e944cf	visitor	\N	\N	01a2ae54-9af0-7426-875d-a8fcab7a86e1	The upstairs toilet keeps running.	2026-12-25 17:51:50+00	\N	\N	\N
01a2ae54-9af0-7a09-84d1-115f1e96e77b	2	01a2ae57-9890-7962-8f3d-b314c9ab33aa	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ae57-9890-746b-91ec-362dfd917d67	That's usually a quick fix. Does Thursday work?	2026-12-25 17:55:06+00	\N	\N	\N
01a2add3-68b8-7c83-ad02-953648f7b0f7	1	01a2add3-68b8-7073-903c-d69a813ebb06	visitor	\N	\N	01a2add3-68b8-76c3-88fa-4d590bb06be6	How much is it to replace a garbage disposal?	2026-12-25 15:30:43+00	withheld_text	\N	\N
01a2add3-68b8-7c83-ad02-953648f7b0f7	2	01a2add4-3f90-76b2-9145-8efed1df0b9c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2add4-3f90-775b-a7b2-56c1b9e06a8e	Usually about $320, including the unit.	2026-12-25 15:31:38+00	\N	\N	\N
01a2ac8b-e4f8-7d7e-9aa0-8c5a42038d2f	1	01a2ac8b-e4f8-7254-9129-af3155f20a7c	visitor	\N	\N	01a2ac8b-e4f8-7f94-9902-f53028ca6c54	Our furnace rattles when it starts.	2026-12-25 09:32:59+00	withheld_text	\N	\N
01a2ac8b-e4f8-7d7e-9aa0-8c5a42038d2f	2	01a2ac8d-4870-7daf-948e-0cd245204a87	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2ac8d-4870-735c-a331-fe3709b05c78	Let's take a look. Is anyone home this afternoon?	2026-12-25 09:34:30+00	\N	\N	\N
01a2acb6-63e0-7ff2-b493-c83aed0bb480	1	01a2acb6-63e0-73ac-927f-cc0fdc9af2e3	visitor	\N	\N	01a2acb6-63e0-7811-b88e-db47d64e15b4	Are estimates free?	2026-12-25 10:19:24+00	\N	\N	\N
01a2acb6-63e0-7ff2-b493-c83aed0bb480	2	01a2acbd-c298-7a18-8e51-666bbacdd849	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2acbd-c298-7044-9677-debb93c1487b	They are, for any job over $500.	2026-12-25 10:27:27+00	\N	\N	\N
01a2adc0-3e78-7182-be78-d1e1c7bd839e	1	01a2adc0-3e78-77b4-90bf-ddbf126a511e	visitor	\N	\N	01a2adc0-3e78-7fe5-8f38-179b48e2b705	My kitchen sink is draining really slowly.	2026-12-25 15:09:47+00	\N	\N	\N
01a2adc0-3e78-7182-be78-d1e1c7bd839e	2	01a2adc2-1ef0-76fa-bd2a-26c309c8b7c0	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2adc2-1ef0-7f5c-b55a-dadf153ef7df	We can clear that tomorrow morning.	2026-12-25 15:11:50+00	\N	\N	\N
01a2b159-b8e8-7560-9a66-cb7bf4a8ca0c	1	01a2b159-b8e8-7d87-9bec-a16ce76be80a	visitor	\N	\N	01a2b159-b8e8-7079-a9b6-7f960709ec38	Our furnace rattles when it starts.	2026-12-26 07:56:17+00	\N	\N	\N
01a2b159-b8e8-7560-9a66-cb7bf4a8ca0c	2	01a2b15a-c670-7b04-887f-de2e12cd2f63	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2b15a-c670-7fd7-83ca-f10fc98c2f77	Let's take a look. Is anyone home this afternoon?	2026-12-26 07:57:26+00	\N	\N	\N
01a2b147-ee38-7706-9c57-cf63c76b129c	1	01a2b147-ee38-768b-bff1-098cb3f832f8	visitor	\N	\N	01a2b147-ee38-7a85-9625-43f254caca00	Could you resend my invoice?	2026-12-26 07:36:51+00	\N	\N	\N
01a2b147-ee38-7706-9c57-cf63c76b129c	2	01a2b149-51b0-7b63-b89d-4d205a3fdd5c	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2b149-51b0-769f-8370-d03e3db144e5	It's on its way to your inbox.	2026-12-26 07:38:22+00	\N	\N	\N
01a2b7b1-2690-7c0f-8f88-cd34e9063037	1	01a2b7b1-2690-78ca-9362-326448043c8c	visitor	\N	\N	01a2b7b1-2690-7b53-b0b7-87c45625eddb	Do you guarantee your work?	2026-12-27 13:29:30+00	\N	\N	\N
01a2b7b1-2690-7c0f-8f88-cd34e9063037	2	01a2b7b2-0538-7c5f-b04f-623bf2300d2c	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2b7b2-0538-7bf9-98fa-2c69c587e992	Every repair is covered for a year.	2026-12-27 13:30:27+00	\N	\N	\N
01a2b75e-7e68-7d55-b0ce-35f4968cf701	1	01a2b75e-7e68-7009-9be2-9274debba329	visitor	\N	\N	01a2b75e-7e68-7bae-acc2-85fb8c48c79a	Are estimates free?	2026-12-27 11:59:13+00	\N	\N	\N
01a2b75e-7e68-7d55-b0ce-35f4968cf701	2	01a2b764-eed8-72bc-85c2-75f43111b6fc	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2b764-eed8-7bef-a54d-949d86fe2b1e	They are, for any job over $500.	2026-12-27 12:06:15+00	\N	\N	\N
01a2bbce-6378-7a68-8f51-564938543296	1	01a2bbce-6378-7e1e-9fa6-1bf244ce5d42	visitor	\N	\N	01a2bbce-6378-7723-9a87-40ec33f6b583	Do you guarantee your work?	2026-12-28 08:39:55+00	withheld_text	\N	\N
01a2bbce-6378-7a68-8f51-564938543296	2	01a2bbd5-9350-7a6f-ad8c-18744d68d702	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2bbd5-9350-7957-89b3-dad85a585540	Every repair is covered for a year.	2026-12-28 08:47:46+00	\N	\N	\N
01a2bdeb-c150-754f-912c-a38364c2e102	1	01a2bdeb-c150-7f2f-9270-b6e351a6bedf	visitor	\N	\N	01a2bdeb-c150-71bd-95c5-d9be5ac5cd4d	Our furnace rattles when it starts.	2026-12-28 18:31:14+00	\N	\N	\N
01a2bdeb-c150-754f-912c-a38364c2e102	2	01a2bdf0-c290-7720-a217-54c88cd45ccc	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2bdf0-c290-7553-8818-d1b2e614c8df	Let's take a look. Is anyone home this afternoon?	2026-12-28 18:36:42+00	\N	\N	\N
01a2bc27-39a8-7a73-938b-ce1e3db490fe	1	01a2bc27-39a8-7e50-a7b6-ccc21bbed0d9	visitor	\N	\N	01a2bc27-39a8-732d-98bb-5d43aeb90de7	(Missed call) Could you resend my invoice?	2026-12-28 10:16:57+00	withheld_text	\N	\N
01a2bded-e430-7e4e-99bd-cd81dbe1d235	1	01a2bded-e430-7d7a-847a-b8346815508f	visitor	\N	\N	01a2bded-e430-73bd-a88f-6c1f16a26759	(Missed call) Do you guarantee your work?	2026-12-28 18:33:34+00	withheld_text	\N	\N
01a2bded-e430-7e4e-99bd-cd81dbe1d235	2	01a2bdf8-b9a0-76b3-9e7c-67fa331d3287	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2bdf8-b9a0-7c0e-9236-ecdf8b037f9d	Every repair is covered for a year.	2026-12-28 18:45:24+00	\N	\N	\N
01a2c2f2-c5e0-766f-b5d5-647796fc7dd9	1	01a2c2f2-c5e0-79cb-9f11-a651fb5ac6ab	visitor	\N	\N	01a2c2f2-c5e0-7821-8bb4-952b4b790478	Are estimates free?	2026-12-29 17:57:00+00	withheld_text	\N	\N
01a2c2f2-c5e0-766f-b5d5-647796fc7dd9	2	01a2c2f5-d708-77a1-b510-0dda50bebf69	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2c2f5-d708-767d-b2e0-dea905fa79e3	They are, for any job over $500.	2026-12-29 18:00:21+00	\N	\N	\N
01a2c352-1450-764a-ba70-409d29dcc6e0	1	01a2c352-1450-754c-acb5-a53c1796ab51	visitor	\N	\N	01a2c352-1450-7239-ab24-91ba9317a553	Could you resend my invoice?	2026-12-29 19:41:06+00	\N	\N	\N
01a2c352-1450-764a-ba70-409d29dcc6e0	2	01a2c35d-b4e0-7972-ae1d-44d574822ff8	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2c35d-b4e0-71d9-b538-9b9a3099773f	It's on its way to your inbox.	2026-12-29 19:53:48+00	\N	\N	\N
01a2c146-9c80-7049-9a8e-4c95622b7170	1	01a2c146-9c80-7ac6-a7bf-ff9b17c01fc4	visitor	\N	\N	01a2c146-9c80-7ed6-b0ed-8198853432c9	My kitchen sink is draining really slowly.	2026-12-29 10:09:20+00	withheld_text	\N	\N
01a2c146-9c80-7049-9a8e-4c95622b7170	2	01a2c147-38c0-7d8a-ba45-02cf506dd0ec	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2c147-38c0-7fad-b688-6aa7454292ee	We can clear that tomorrow morning.	2026-12-29 10:10:00+00	\N	\N	\N
01a2c332-99b8-75c3-8e40-4be5ec1b464f	1	01a2c332-99b8-76f7-bafc-f3a5ddda5254	visitor	\N	\N	01a2c332-99b8-791f-9abb-7a9e90bc4b04	Our furnace rattles when it starts.	2026-12-29 19:06:43+00	\N	\N	\N
01a2c139-4288-7ab7-93cc-f6e49e8cb602	1	01a2c139-4288-7c93-98cd-2bd66e3523ee	visitor	\N	\N	01a2c139-4288-7ea2-a2c0-216cbb00aea9	Our furnace rattles when it starts.	2026-12-29 09:54:45+00	\N	\N	\N
01a2c139-4288-7ab7-93cc-f6e49e8cb602	2	01a2c13e-b128-7b0f-a4f2-33109a208e86	agent	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	01a2c13e-b128-7099-8ce6-a28a07920a54	Let's take a look. Is anyone home this afternoon?	2026-12-29 10:00:41+00	\N	\N	\N
01a2c0ef-83a0-7eab-8473-6749e48d7b04	1	01a2c0ef-83a0-74e9-adc6-4cffe5f10749	visitor	\N	\N	01a2c0ef-83a0-7a95-a878-46e5ee00c8c8	How much is it to replace a garbage disposal?	2026-12-29 08:34:12+00	\N	\N	\N
01a2c0ef-83a0-7eab-8473-6749e48d7b04	2	01a2c0f0-faa0-74f4-95b4-53f8de077430	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2c0f0-faa0-787e-8424-c9697d1cd76a	Usually about $320, including the unit.	2026-12-29 08:35:48+00	\N	\N	\N
01a2c0cd-da70-71fc-b184-1e1ad63623ec	1	01a2c0cd-da70-7513-a1eb-f4949756ae4e	visitor	\N	\N	01a2c0cd-da70-7823-a08d-40d8d044d23d	An outlet is sparking in the kitchen.	2026-12-29 07:57:26+00	\N	\N	\N
01a2c0cd-da70-71fc-b184-1e1ad63623ec	2	01a2c0ce-47d0-724f-b624-b4c187d4cc43	agent	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	01a2c0ce-47d0-729d-b18a-fad54afe1c57	Turn off that breaker. We're 15 minutes away.	2026-12-29 07:57:54+00	\N	\N	\N
01a2ca44-c5fc-7787-9191-d712514c1e1a	1	01a2ca44-c5fc-72c1-a16c-8cee98e8d121	visitor	\N	\N	9f3ab7c4-f5b2-4b0b-8fd0-a69119a6d89b	Here is a photo of the leak.	2026-12-31 04:03:54.492818+00	\N	[{"id":"9f3ab7c4-f5b2-4b0b-8fd0-a69119a6d89b","kind":"photo"}]	\N
\.


--
-- Data for Name: notes; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.notes (id, conversation_id, client_note_id, author_id, body, created_at) FROM stdin;
01a2c58f-b1f8-74fe-b617-dd6df337e52d	01a2c582-d97b-7634-a68d-6359e2aeef38	01a2ca44-8771-7f3c-9449-091872686bba	01a2c4b0-3e8d-77c1-ab24-eac5af055954	Older building, panel's in the basement. Bring the extension ladder.	2026-12-30 06:07:38.488988+00
01a2c9f5-e39c-7526-9134-919ed0d866b4	01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	01a2ca44-9fd6-780a-b674-7c85b838700e	01a2c4b0-3e8d-77c1-ab24-eac5af055954	It's Tom's drill. He'll be in her neighborhood tomorrow anyway.	2026-12-31 02:37:44.732396+00
\.


--
-- Data for Name: offers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.offers (conversation_id, user_id, offered_at, is_open) FROM stdin;
\.


--
-- Data for Name: opened_chats; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.opened_chats (browser_hash, conversation_id, recipient_id, expires_at) FROM stdin;
\.


--
-- Data for Name: outbox; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.outbox (id, name, payload, created_at, lease_until, published_at) FROM stdin;
01a2ca44-c5fd-75fb-83ec-afdb7ead8f45	new_chat	\\x0a2430316132636134342d633566642d373566622d383365632d616664623765616438663435120c08aaa8d7d90610d09cffea011a3730302d33623338653964633432366639626335303030303030303030303030303165382d336233386539646334323666396461642d30318201790a2430316132636134342d633566632d373738372d393139312d643731323531346331653161122430316132636134342d633566632d373263312d613136632d386365653938653864313231180122034164612a242870686f746f29204865726520697320612070686f746f206f6620746865206c65616b2e	2026-12-31 04:03:54.492818+00	2026-12-31 04:04:24.492818+00	2026-12-31 04:03:54.499324+00
\.


--
-- Data for Name: outgoing; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.outgoing (id, hook_id, address, event, conversation_id, body, attempts, next_at, last_at, last_status, last_error, last_ms, created_at) FROM stdin;
\.


--
-- Data for Name: passkey_challenges; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.passkey_challenges (id, user_id, state, expires_at) FROM stdin;
\.


--
-- Data for Name: passkeys; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.passkeys (id, user_id, credential_id, credential, name, created_at, last_used_at) FROM stdin;
\.


--
-- Data for Name: push_devices; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.push_devices (id, user_id, session, endpoint, p256dh, auth, name, created_at, shown_at, failing_since, platform, shows_previews, ticket, ticket_at) FROM stdin;
\.


--
-- Data for Name: push_keys; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.push_keys (id, private_key, public_key, created_at) FROM stdin;
1	\\xd91bc2d703118774ac07e7ef3bf0d252900b9b22893bc2d74e05ebe9855e8813	\\x04bf56865a1035d9bc0c781d860d5f285340738380d9d064382b0bf390c224b7ec623262b9341db0e456909be62fa27a05589111a2ba46cc19f6bbbffbbe883503	2026-12-30 02:03:34.214441+00
\.


--
-- Data for Name: recipients; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.recipients (id, name, phone, role, types, quiet_hours, "position", verified_at, disabled_reason, created_at, texts_fail, unreachable_told, user_id, opted_at, email, email_when, text_after_s) FROM stdin;
01a2c4b0-3bb5-7248-be7e-78112f0481a7	Alex Bright	+14155552671	owner	null	null	0	2026-12-30 02:03:33.685085+00	\N	2026-12-30 02:03:33.685187+00	f	f	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	\N	never	0
01a2c4b0-3f7e-7586-9361-8334c9d3c3b8	Sofia Reyes	+14155552672	manager	null	null	1	2026-12-30 02:03:34.65439+00	\N	2026-12-30 02:03:34.654417+00	f	f	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	\N	never	0
01a2c4b0-3f91-7375-ad47-20b0183d56a9	Dispatch	+14155552673	manager	null	null	2	2026-12-30 02:03:34.673121+00	\N	2026-12-30 02:03:34.673142+00	f	f	\N	\N	\N	never	0
\.


--
-- Data for Name: recovery_codes; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.recovery_codes (user_id, code_hash) FROM stdin;
\.


--
-- Data for Name: reply_topics; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.reply_topics (id, recipient_id, caller, started_at, ends_at) FROM stdin;
\.


--
-- Data for Name: search_documents; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.search_documents (conversation_id, part, words, content) FROM stdin;
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	0	'10' '2019' 'a' 'acting' 'an' 'annual' 'at' 'com' 'daikin' 'daniel' 'danielkimexamplecom' 'do' 'down' 'due' 'example' 'for' 'got' 'guys' 'have' 'heat' 'hi' 'i' 'is' 'it' 'ive' 'just' 'kim' 'me' 'on' 'opening' 'or' 'perfect' 'pumps' 'put' 'sure' 'thank' 'the' 'thursday' 'to' 'tune' 'tuneup' 'up' 've' 'want' 'we' 'work' 'you'	daniel kim\ndaniel.kim@example.com\nhi, do you guys work on heat pumps? we have a 2019 daikin.\nhi daniel, we sure do. is it acting up, or just due for a tune-up?\njust the annual tune-up.\ni've got an opening thursday at 10. want me to put you down?\nperfect, thank you!
01a2c582-d97b-7634-a68d-6359e2aeef38	0	'0134' '1' '141555501' '155550134' '3' '415' '415555013' '50134' '550134' '555' '5550134' '55550134' '8' '812' 'a' 'ahi' 'apartamento' 'atienden' 'basement' 'bring' 'buenas' 'building' 'carmen' 'casa' 'cual' 'direccion' 'en' 'es' 'estar' 'extension' 'fue' 'gracias' 'in' 'la' 'ladder' 'las' 'listo' 'luz' 'manana' 'media' 'muchas' 'noches' 'nos' 'older' 'ortega' 'panel' 'panels' 'podemos' 's' 'se' 'si' 'st' 'su' 'temprano' 'the' 'valencia' 'vemos'	carmen ortega\n+1 415 555 0134\nolder building, panel's in the basement. bring the extension ladder.\nbuenas noches, se fue la luz en media casa. ¿atienden manana temprano?\nbuenas noches, carmen. si, podemos estar ahi a las 8. ¿cual es su direccion?\n812 valencia st, apartamento 3. muchas gracias.\nlisto, nos vemos manana a las 8.
01a2c8c4-0316-7ee7-84f1-27392b012de1	0	'95' 'a' 'all' 'and' 'brown' 'call' 'charge' 'com' 'covers' 'delivered' 'dishwasher' 'do' 'example' 'first' 'give' 'great' 'half' 'hook' 'hour' 'how' 'i' 'ill' 'is' 'it' 'its' 'll' 'much' 'olivia' 'oliviaexamplecom' 'once' 's' 'service' 'takes' 'that' 'thats' 'the' 'to' 'up' 'usually' 'you'	olivia brown\nolivia@example.com\nhow much do you charge to hook up a dishwasher?\na service call is $95 and covers the first half hour. that's usually all a dishwasher takes.\ngreat, i'll give you a call once it's delivered.
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	0	'0177' '1' '141555501' '155550177' '20' '415' '415555017' '50177' '550177' '555' '5550177' '55550177' 'about' 'all' 'almost' 'an' 'are' 'basement' 'burst' 'by' 'coming' 'dry' 'eye' 'far' 'fast' 'found' 'freezer' 'guys' 'in' 'is' 'it' 'its' 'just' 'keep' 'lifesavers' 'main' 'meter' 'minutes' 'of' 'off' 'on' 'our' 'out' 'patel' 'pipe' 'raj' 're' 'replaced' 's' 'section' 'set' 'shut' 'so' 'thank' 'that' 'the' 'to' 'tonight' 'up' 'valve' 'water' 'waters' 'way' 'we' 'were' 'you' 'your' 'youre'	raj patel\n+1 415 555 0177\nburst pipe in the basement! water is coming up fast, it's almost to the freezer.\nraj, shut off the main valve by your water meter. we're on our way, about 20 minutes out.\nfound it, water's off. thank you!!\nyou're all set. we replaced that section of pipe. just keep an eye on it tonight.\ndry so far. you guys are lifesavers.
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	0	'a' 'agua' 'calentador' 'cambiar' 'casa' 'claro' 'com' 'cuando' 'darme' 'de' 'del' 'el' 'enviar' 'esta' 'etiqueta' 'example' 'f' 'fernandez' 'foto' 'hola' 'la' 'llegue' 'lucia' 'luciafexamplecom' 'mando' 'nos' 'para' 'presupuesto' 'puede' 'pueden' 'se' 'tarde' 'un' 'una'	lucia fernandez\nlucia.f@example.com\nhola, ¿pueden darme un presupuesto para cambiar el calentador de agua?\n¡hola, lucia! claro. ¿nos puede enviar una foto de la etiqueta del calentador?\nse la mando esta tarde cuando llegue a casa.
01a299a6-5300-7563-a876-ceef787f40b7	0	'a' 'about' 'add' 'aisha' 'bedroom' 'can' 'garcia' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	aisha garcia\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a299b4-2228-7adc-a56b-88580388f785	0	'10' 'appointment' 'at' 'can' 'chloe' 'friday' 'i' 'ive' 'miller' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	chloe miller\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a29c6a-7ff8-77e0-9246-3a9c9a8e35a6	0	'a' 'afternoon' 'anyone' 'frank' 'furnace' 'garcia' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	frank garcia\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a29cd3-f410-7926-9155-c7a7f441a040	0	'can' 'city' 'daly' 'davis' 'do' 'help' 'in' 'kate' 'we' 'what' 'with' 'work' 'you'	kate davis\ndo you work in daly city?\nwe do. what can we help with?
01a29ce1-1f28-72b3-aa82-f05810f7caae	0	'a' 'and' 'at' 'be' 'elena' 'have' 'heat' 'home' 'hour' 'll' 'newborn' 'no' 'the' 'there' 'walker' 'we' 'well' 'within'	elena walker\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a29cf7-52c0-79d3-a49d-c3a9794b0956	0	'320' 'a' 'about' 'ben' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'miller' 'much' 'replace' 'the' 'to' 'unit' 'usually'	ben miller\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a29dd2-2648-74ee-9da4-fb5fe2cdddc6	0	'320' 'a' 'about' 'davis' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'kate' 'much' 'replace' 'the' 'to' 'unit' 'usually'	kate davis\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a29dec-0f18-7d57-b8e2-b421934d68ed	0	'a' 'and' 'at' 'be' 'have' 'heat' 'home' 'hour' 'll' 'luis' 'miller' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	luis miller\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a29e3e-bb28-735d-8cb1-34b8da60b8a0	0	'a' 'afternoon' 'anyone' 'ben' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'miller' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	ben miller\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a29efc-1f88-72eb-abec-9142d8ec8fd2	0	'500' 'aisha' 'any' 'are' 'estimates' 'for' 'free' 'job' 'over' 'they' 'walker'	aisha walker\nare estimates free?\nthey are, for any job over $500.
01a29f13-1670-78e9-b36b-35271187cf54	0	'can' 'city' 'daly' 'do' 'help' 'in' 'irene' 'miller' 'we' 'what' 'with' 'work' 'you'	irene miller\ndo you work in daly city?\nwe do. what can we help with?
01a2a19e-b6d8-7070-b223-0f73bc040870	0	'aisha' 'draining' 'is' 'kitchen' 'my' 'really' 'sink' 'slowly' 'walker'	aisha walker\nmy kitchen sink is draining really slowly.
01a2a1c5-1710-7c48-b3bf-f487fc6d4888	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'irene' 'ito' 'job' 'over' 'they'	irene ito\nare estimates free?\nthey are, for any job over $500.
01a27511-b728-7c73-8fd2-6dd9d753bba8	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'irene' 'job' 'okafor' 'over' 'they'	irene okafor\nare estimates free?\nthey are, for any job over $500.
01a2a1f4-a2f0-75a2-8682-6cc87c2a3f2b	0	'a' 'afternoon' 'aisha' 'anyone' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'nguyen' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	aisha nguyen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2a227-ff60-7b24-9d42-5387c0bb66e6	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'luis' 'much' 'nguyen' 'replace' 'the' 'to' 'unit' 'usually'	luis nguyen\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2a2da-7eb0-715b-99f4-e813e44d41e5	0	'a' 'afternoon' 'anyone' 'furnace' 'hiro' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 'rossi' 's' 'starts' 'take' 'this' 'when'	hiro rossi\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2a318-23f0-747b-8654-1f1b7db32058	0	'a' 'about' 'add' 'bedroom' 'call' 'can' 'chen' 'chloe' 'hours' 'in' 'missed' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	chloe chen\n(missed call) can you add two outlets in a bedroom?\nyes, that takes about two hours.
01a2a456-1a60-7df1-9b25-0da7a9d5e458	0	'10' 'appointment' 'at' 'can' 'friday' 'gwen' 'i' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'walker' 'you'	gwen walker\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a2a725-1110-7042-8989-cbf05458d54c	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'gwen' 'is' 'nguyen' 'repair' 'work' 'year' 'you' 'your'	gwen nguyen\ndo you guarantee your work?\nevery repair is covered for a year.
01a2a76a-cca0-7e40-9414-a735770f96d7	0	'a' 'does' 'fix' 'gwen' 'ito' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	gwen ito\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a2a87c-4470-7be7-ad63-d66f5cfbf873	0	'a' 'about' 'adams' 'add' 'bedroom' 'can' 'hours' 'in' 'luis' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	luis adams\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a2a8d3-3258-74a5-a26a-1892abdebc29	0	'a' 'about' 'add' 'bedroom' 'can' 'davis' 'hours' 'in' 'irene' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	irene davis\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a2ab1d-9b70-7847-b6e3-d912c95feb02	0	'a' 'adams' 'afternoon' 'anyone' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'luis' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	luis adams\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2ac8b-e4f8-7d7e-9aa0-8c5a42038d2f	0	'a' 'adams' 'afternoon' 'aisha' 'anyone' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	aisha adams\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2acb6-63e0-7ff2-b493-c83aed0bb480	0	'500' 'any' 'are' 'diego' 'estimates' 'for' 'free' 'job' 'nguyen' 'over' 'they'	diego nguyen\nare estimates free?\nthey are, for any job over $500.
01a2adc0-3e78-7182-be78-d1e1c7bd839e	0	'can' 'chen' 'chloe' 'clear' 'draining' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	chloe chen\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a2add3-68b8-7c83-ad02-953648f7b0f7	0	'320' 'a' 'about' 'ben' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually' 'walker'	ben walker\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2ae54-9af0-7a09-84d1-115f1e96e77b	0	'a' 'chloe' 'does' 'fix' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	chloe okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a2b147-ee38-7706-9c57-cf63c76b129c	0	'could' 'davis' 'inbox' 'invoice' 'it' 'its' 'luis' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	luis davis\ncould you resend my invoice?\nit's on its way to your inbox.
01a2b159-b8e8-7560-9a66-cb7bf4a8ca0c	0	'a' 'afternoon' 'anyone' 'furnace' 'home' 'irene' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'walker' 'when'	irene walker\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2b75e-7e68-7d55-b0ce-35f4968cf701	0	'500' 'adams' 'any' 'are' 'ben' 'estimates' 'for' 'free' 'job' 'over' 'they'	ben adams\nare estimates free?\nthey are, for any job over $500.
01a2b7b1-2690-7c0f-8f88-cd34e9063037	0	'a' 'chen' 'chloe' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'repair' 'work' 'year' 'you' 'your'	chloe chen\ndo you guarantee your work?\nevery repair is covered for a year.
01a2bbce-6378-7a68-8f51-564938543296	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'repair' 'rossi' 'work' 'year' 'you' 'your'	irene rossi\ndo you guarantee your work?\nevery repair is covered for a year.
01a2bc27-39a8-7a73-938b-ce1e3db490fe	0	'call' 'could' 'diego' 'garcia' 'invoice' 'missed' 'my' 'resend' 'you'	diego garcia\n(missed call) could you resend my invoice?
01a2bdeb-c150-754f-912c-a38364c2e102	0	'a' 'afternoon' 'anyone' 'furnace' 'home' 'irene' 'is' 'it' 'ito' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	irene ito\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2bded-e430-7e4e-99bd-cd81dbe1d235	0	'a' 'call' 'chloe' 'covered' 'davis' 'do' 'every' 'for' 'guarantee' 'is' 'missed' 'repair' 'work' 'year' 'you' 'your'	chloe davis\n(missed call) do you guarantee your work?\nevery repair is covered for a year.
01a2c0cd-da70-71fc-b184-1e1ad63623ec	0	'15' 'an' 'away' 'breaker' 'davis' 'hiro' 'in' 'is' 'kitchen' 'minutes' 'off' 'outlet' 're' 'sparking' 'that' 'the' 'turn' 'we' 'were'	hiro davis\nan outlet is sparking in the kitchen.\nturn off that breaker. we're 15 minutes away.
01a2c0ef-83a0-7eab-8473-6749e48d7b04	0	'320' 'a' 'about' 'disposal' 'garbage' 'garcia' 'how' 'including' 'irene' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	irene garcia\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2c139-4288-7ab7-93cc-f6e49e8cb602	0	'a' 'afternoon' 'anyone' 'chloe' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'walker' 'when'	chloe walker\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2c146-9c80-7049-9a8e-4c95622b7170	0	'adams' 'can' 'clear' 'draining' 'frank' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	frank adams\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a2c2f2-c5e0-766f-b5d5-647796fc7dd9	0	'500' 'adams' 'any' 'are' 'estimates' 'for' 'free' 'hiro' 'job' 'over' 'they'	hiro adams\nare estimates free?\nthey are, for any job over $500.
01a2c332-99b8-75c3-8e40-4be5ec1b464f	0	'ben' 'furnace' 'it' 'nguyen' 'our' 'rattles' 'starts' 'when'	ben nguyen\nour furnace rattles when it starts.
01a2c352-1450-764a-ba70-409d29dcc6e0	0	'could' 'inbox' 'invoice' 'irene' 'it' 'its' 'miller' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	irene miller\ncould you resend my invoice?\nit's on its way to your inbox.
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	0	'0119' '1' '141555501' '155550119' '2' '415' '415555011' '50119' '550119' '555' '5550119' '55550119' 'anyway' 'around' 'be' 'by' 'can' 'drill' 'drop' 'for' 'grace' 'hang' 'he' 'hell' 'her' 'here' 'his' 'home' 'i' 'if' 'ill' 'in' 'it' 'its' 'know' 'lee' 'left' 'letting' 'll' 'neighborhood' 'noon' 'off' 'on' 'or' 's' 'see' 'should' 'swing' 'tech' 'thanks' 'then' 'to' 'tom' 'tomorrow' 'toms' 'until' 'us' 'we' 'yesterday' 'you' 'youll' 'your'	grace lee\n+1 415 555 0119\nit's tom's drill. he'll be in her neighborhood tomorrow anyway.\nyour tech left his drill here yesterday. should i hang on to it or drop it off?\nthanks for letting us know, grace! we can swing by around noon tomorrow if you'll be home.\ni'll be home until 2. see you then!
01a2ca15-04b3-7b8a-bf14-e71f7121798b	0	'0188' '1' '141555501' '155550188' '415' '415555018' '5' '50188' '550188' '555' '5550188' '55550188' '911' 'a' 'afuera' 'ahora' 'al' 'bien' 'bomberos' 'camino' 'casa' 'cocina' 'de' 'desde' 'en' 'enciendan' 'estamos' 'gas' 'hace' 'hora' 'huele' 'la' 'llame' 'llegamos' 'los' 'miguel' 'minutos' 'mismo' 'muy' 'nada' 'no' 'salgan' 'santos' 'una' 'vamos' 'vienen' 'y' 'ya'	miguel santos\n+1 415 555 0188\nhuele a gas en la cocina desde hace una hora.\nmiguel, salgan de la casa ahora mismo y no enciendan nada. llame al 911 desde afuera. vamos en camino.\nya estamos afuera. ya vienen los bomberos.\nmuy bien. llegamos en 5 minutos.
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	0	'1' '9' 'am' 'are' 'ok' 'on' 'open' 'pm' 'saturday' 'thx' 'to' 'we' 'you'	\nare you open on saturday?\nwe are! 9 am to 1 pm.\nok thx
01a2ca2c-e241-7166-95d6-85b37fd37d10	0	'30' 'a' 'about' 'an' 'and' 'box' 'breaker' 'can' 'charger' 'com' 'come' 'emma' 'emmawilsonexamplecom' 'ev' 'example' 'from' 'ft' 'garage' 'give' 'helps' 'if' 'in' 'is' 'looking' 'our' 'out' 'put' 'quote' 're' 'someone' 'that' 'the' 'to' 'us' 'we' 'were' 'wilson'	emma wilson\nemma.wilson@example.com\nwe're looking to put an ev charger in our garage. can someone come out and give us a quote?\nthe garage is about 30 ft from the breaker box, if that helps.
01a2ca3a-a00f-7617-bfc1-55850cb60aeb	0	'0161' '1' '141555501' '155550161' '415' '415555016' '50161' '550161' '555' '5550161' '55550161' 'agua' 'buenas' 'debajo' 'hoy' 'jose' 'la' 'lavadora' 'navarro' 'pierde' 'por' 'pueden' 'venir'	jose navarro\n+1 415 555 0161\nbuenas, la lavadora pierde agua por debajo. ¿pueden venir hoy?
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	0	'0142' '1' '141555501' '155550142' '415' '415555014' '50142' '550142' '555' '5550142' '55550142' 'ceiling' 'do' 'dripping' 'emergency' 'from' 'getting' 'hallway' 'hannah' 'i' 'in' 'it' 'its' 'light' 'our' 's' 'schmidt' 'should' 'the' 'there' 'theres' 'water' 'what' 'worse'	hannah schmidt\n+1 415 555 0142\nemergency! there's water dripping from the ceiling light in our hallway.\nit's getting worse. what should i do?
01a2ca43-d194-711e-823c-e48d34ef8af7	0	'about' 'anyone' 'hi' 'question' 'quick' 'rates' 'there' 'your'	\nhi, anyone there? quick question about your rates.
01a26807-88f0-70e8-b134-8d3a89f5cdf5	0	'flooding' 'garage' 'gwen' 'heater' 'is' 'miller' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	gwen miller\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a26814-8528-7c8b-bfb2-2500855156d8	0	'can' 'city' 'daly' 'davis' 'do' 'help' 'hiro' 'in' 'we' 'what' 'with' 'work' 'you'	hiro davis\ndo you work in daly city?\nwe do. what can we help with?
01a26afb-39f8-7b78-925f-2c7b51cfa233	0	'320' 'a' 'about' 'adams' 'ben' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	ben adams\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a26bbb-8c58-76d4-a944-4be43fc221db	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'kate' 'miller' 'much' 'replace' 'the' 'to' 'unit' 'usually'	kate miller\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a26e96-ead0-7645-83b7-7fb0c694c2bd	0	'a' 'about' 'add' 'bedroom' 'can' 'hours' 'in' 'luis' 'nguyen' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	luis nguyen\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a26e9a-3e60-7159-816d-aa2666717c72	0	'a' 'ben' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'nguyen' 'repair' 'work' 'year' 'you' 'your'	ben nguyen\ndo you guarantee your work?\nevery repair is covered for a year.
01a26f04-eee0-7b22-abca-71771b5582d8	0	'a' 'ben' 'does' 'fix' 'keeps' 'miller' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	ben miller\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a2724c-b358-7cbf-898b-8690db122f63	0	'320' 'a' 'about' 'davis' 'disposal' 'garbage' 'gwen' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	gwen davis\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2725c-b118-7f2a-90d2-21d4cab8c161	0	'a' 'afternoon' 'aisha' 'anyone' 'davis' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	aisha davis\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2738d-d648-7b9b-99b4-d31a2ef9e97a	0	'a' 'about' 'add' 'bedroom' 'ben' 'can' 'garcia' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	ben garcia\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a273ae-3f28-720f-89b0-ed362ab49e4d	0	'a' 'call' 'does' 'fix' 'irene' 'ito' 'keeps' 'missed' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	irene ito\n(missed call) the upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a273c7-31e0-74b5-ba6e-84fbb9f1e0ce	0	'10' 'appointment' 'at' 'ben' 'can' 'friday' 'i' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'walker' 'you'	ben walker\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a273ed-b540-7205-bbbf-a1f5c226c859	0	'aisha' 'could' 'garcia' 'inbox' 'invoice' 'it' 'its' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	aisha garcia\ncould you resend my invoice?\nit's on its way to your inbox.
01a273f9-e270-741d-948a-548255687c1a	0	'a' 'adams' 'does' 'fix' 'keeps' 'luis' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	luis adams\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a274de-bc60-7287-922e-83bcfee62803	0	'a' 'afternoon' 'anyone' 'furnace' 'home' 'is' 'it' 'kate' 'let' 'lets' 'look' 'okafor' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	kate okafor\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a275af-52d0-7c4e-b5a7-595bc7525a47	0	'10' 'appointment' 'at' 'call' 'can' 'elena' 'friday' 'i' 'ive' 'missed' 'move' 'moved' 'my' 'nguyen' 'sure' 'to' 've' 'you'	elena nguyen\n(missed call) can i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a27900-a880-7ede-acb4-204f31c5af83	0	'could' 'inbox' 'invoice' 'it' 'ito' 'its' 'jamal' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	jamal ito\ncould you resend my invoice?\nit's on its way to your inbox.
01a27941-d030-7797-9174-267b154309a3	0	'elena' 'flooding' 'garage' 'heater' 'is' 'nguyen' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	elena nguyen\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a279e6-bed8-7dea-b40e-ac5179769b20	0	'a' 'davis' 'does' 'fix' 'kate' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	kate davis\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a27a19-4858-7c6b-9fd9-e2d4b815220b	0	'a' 'chen' 'chloe' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'repair' 'work' 'year' 'you' 'your'	chloe chen\ndo you guarantee your work?\nevery repair is covered for a year.
01a27bba-0fa8-75bb-a62e-0bc3658737a2	0	'could' 'garcia' 'inbox' 'invoice' 'it' 'its' 'jamal' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	jamal garcia\ncould you resend my invoice?\nit's on its way to your inbox.
01a27ca1-df68-7161-b27f-72a2cf5abb24	0	'aisha' 'davis' 'flooding' 'garage' 'heater' 'is' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	aisha davis\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a27e72-3298-784d-b311-aaf96dd4c9dc	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'jamal' 'nguyen' 'repair' 'work' 'year' 'you' 'your'	jamal nguyen\ndo you guarantee your work?\nevery repair is covered for a year.
01a27ec7-d860-7994-984c-516227ae3ce7	0	'chen' 'flooding' 'garage' 'heater' 'irene' 'is' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	irene chen\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a27fc2-f1a0-7e2a-9b93-51431088513a	0	'call' 'can' 'city' 'daly' 'do' 'help' 'hiro' 'in' 'ito' 'missed' 'we' 'what' 'with' 'work' 'you'	hiro ito\n(missed call) do you work in daly city?\nwe do. what can we help with?
01a27fdd-a978-7924-92c8-0d075d3aa30f	0	'can' 'clear' 'draining' 'frank' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'walker' 'we'	frank walker\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a281eb-82a8-7569-8109-e3b835199e2f	0	'500' 'any' 'are' 'chen' 'estimates' 'for' 'free' 'job' 'luis' 'over' 'they'	luis chen\nare estimates free?\nthey are, for any job over $500.
01a282b0-5d30-784e-ae67-29cff9fb8fe6	0	'10' 'appointment' 'at' 'ben' 'can' 'friday' 'i' 'ive' 'move' 'moved' 'my' 'okafor' 'sure' 'to' 've' 'you'	ben okafor\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a2833a-70d8-7145-9a0a-24bfda0452de	0	'10' 'appointment' 'at' 'ben' 'can' 'chen' 'friday' 'i' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	ben chen\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a2834c-6298-7437-99d2-ff0021aeea44	0	'500' 'any' 'are' 'davis' 'diego' 'estimates' 'for' 'free' 'job' 'over' 'they'	diego davis\nare estimates free?\nthey are, for any job over $500.
01a2837d-daa8-7ebf-badf-781d3ba3c93e	0	'adams' 'can' 'city' 'daly' 'do' 'help' 'in' 'luis' 'we' 'what' 'with' 'work' 'you'	luis adams\ndo you work in daly city?\nwe do. what can we help with?
01a28428-89f8-7b63-aecf-6b5f6913fdcc	0	'can' 'city' 'daly' 'do' 'help' 'in' 'luis' 'walker' 'we' 'what' 'with' 'work' 'you'	luis walker\ndo you work in daly city?\nwe do. what can we help with?
01a284a8-6c40-721b-9c66-d6d0accb2b28	0	'can' 'city' 'daly' 'do' 'frank' 'help' 'in' 'walker' 'we' 'what' 'with' 'work' 'you'	frank walker\ndo you work in daly city?\nwe do. what can we help with?
01a284f4-4a20-744e-a3fc-211b53c6611f	0	'ben' 'can' 'city' 'daly' 'do' 'help' 'in' 'okafor' 'we' 'what' 'with' 'work' 'you'	ben okafor\ndo you work in daly city?\nwe do. what can we help with?
01a2856e-67d8-7d8f-a7b9-dcc53853cd2e	0	'500' 'any' 'are' 'estimates' 'for' 'frank' 'free' 'job' 'over' 'they' 'walker'	frank walker\nare estimates free?\nthey are, for any job over $500.
01a28593-0ac0-7cd5-8d95-a7071f44f562	0	'15' 'an' 'away' 'breaker' 'frank' 'in' 'is' 'ito' 'kitchen' 'minutes' 'off' 'outlet' 're' 'sparking' 'that' 'the' 'turn' 'we' 'were'	frank ito\nan outlet is sparking in the kitchen.\nturn off that breaker. we're 15 minutes away.
01a287f7-be50-7d80-aac6-fe926993fecd	0	'a' 'afternoon' 'anyone' 'furnace' 'home' 'is' 'it' 'jamal' 'let' 'lets' 'look' 'our' 'rattles' 'rossi' 's' 'starts' 'take' 'this' 'when'	jamal rossi\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a28816-a090-78d6-96ae-3d7c2b9aed7a	0	'a' 'davis' 'does' 'fix' 'kate' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	kate davis\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a288a8-da28-7380-a329-d153bcac1d17	0	'a' 'afternoon' 'anyone' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'okafor' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	elena okafor\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2895e-10c8-7768-a7f3-d9b17678ce8b	0	'could' 'inbox' 'invoice' 'it' 'its' 'luis' 'my' 'okafor' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	luis okafor\ncould you resend my invoice?\nit's on its way to your inbox.
01a28978-f398-7175-9a07-dcc56c6f5ae1	0	'a' 'about' 'add' 'bedroom' 'can' 'frank' 'garcia' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	frank garcia\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a28d50-4610-7da1-a28c-deb69130d16a	0	'a' 'and' 'at' 'be' 'chen' 'have' 'heat' 'home' 'hour' 'irene' 'll' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	irene chen\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a28e2b-7370-7d55-be7d-23edcef85967	0	'a' 'afternoon' 'anyone' 'furnace' 'gwen' 'home' 'is' 'it' 'let' 'lets' 'look' 'okafor' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	gwen okafor\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a292ca-1d28-76df-a3d6-64337f571b5c	0	'a' 'afternoon' 'anyone' 'chen' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	elena chen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2977c-1448-74cc-b588-91b897f40587	0	'frank' 'furnace' 'it' 'ito' 'our' 'rattles' 'starts' 'when'	frank ito\nour furnace rattles when it starts.
01a297cc-a548-7cd5-bd08-94bbf15fe6d8	0	'a' 'adams' 'ben' 'does' 'fix' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	ben adams\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a297e1-b3e8-7e2a-9005-92ca154c7113	0	'320' 'a' 'about' 'aisha' 'chen' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	aisha chen\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a297f0-d6e8-7b46-9e8c-e29b645e2a4d	0	'can' 'city' 'daly' 'do' 'help' 'in' 'jamal' 'okafor' 'we' 'what' 'with' 'work' 'you'	jamal okafor\ndo you work in daly city?\nwe do. what can we help with?
01a29806-1468-7e60-8d1d-e88145f09cba	0	'adams' 'aisha' 'can' 'clear' 'draining' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	aisha adams\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a23aee-00b0-7f4f-a5cc-8fb607cad715	0	'flooding' 'garage' 'heater' 'is' 'jamal' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'walker' 'water' 'way' 'we' 'were'	jamal walker\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a23b28-9c98-7449-86cb-4fd7aeb89011	0	'10' 'appointment' 'at' 'can' 'diego' 'friday' 'i' 'ive' 'miller' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	diego miller\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a23b84-7c20-7f3d-85a4-167639e91383	0	'adams' 'can' 'chloe' 'city' 'daly' 'do' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	chloe adams\ndo you work in daly city?\nwe do. what can we help with?
01a23bbb-2838-7e13-b513-aa5645ff998e	0	'500' 'any' 'are' 'call' 'davis' 'diego' 'estimates' 'for' 'free' 'job' 'missed' 'over' 'they'	diego davis\n(missed call) are estimates free?\nthey are, for any job over $500.
01a23bd6-4988-7628-92db-330825516b83	0	'can' 'clear' 'davis' 'draining' 'irene' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	irene davis\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a23bf1-66f0-7157-b182-759b9b9d52b6	0	'a' 'does' 'fix' 'irene' 'keeps' 'nguyen' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	irene nguyen\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a23d6b-d9c0-7d65-97fe-70bfcdd772f9	0	'a' 'and' 'at' 'be' 'garcia' 'have' 'heat' 'hiro' 'home' 'hour' 'll' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	hiro garcia\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a23fe3-9080-719c-91bb-1d988f1db9c5	0	'flooding' 'garage' 'heater' 'is' 'luis' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'walker' 'water' 'way' 'we' 'were'	luis walker\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a2403e-0c90-7bc8-b3cb-3f6bf505fe2d	0	'500' 'any' 'are' 'call' 'estimates' 'for' 'free' 'job' 'kate' 'missed' 'okafor' 'over' 'they'	kate okafor\n(missed call) are estimates free?\nthey are, for any job over $500.
01a2405a-2010-7bae-bccd-c56c8febb8fc	0	'a' 'adams' 'does' 'fix' 'jamal' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	jamal adams\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a24123-8e78-7308-a85f-3f88976ab878	0	'a' 'does' 'fix' 'garcia' 'jamal' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	jamal garcia\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a24332-6d60-7017-8be6-0503608aef13	0	'320' 'a' 'about' 'davis' 'disposal' 'frank' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	frank davis\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a24869-8688-7468-b964-a93cfb534e9b	0	'10' 'appointment' 'at' 'can' 'elena' 'friday' 'i' 'ive' 'move' 'moved' 'my' 'nguyen' 'sure' 'to' 've' 'you'	elena nguyen\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a24a3f-2918-7b1f-87a0-ebe779cb9a3c	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'luis' 'much' 'replace' 'rossi' 'the' 'to' 'unit' 'usually'	luis rossi\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a24aaa-79c0-7486-a270-b85eb2d04945	0	'10' 'appointment' 'at' 'can' 'friday' 'gwen' 'i' 'ive' 'miller' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	gwen miller\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a24ad5-6220-78cc-b174-a8bed2f83e98	0	'a' 'aisha' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'repair' 'walker' 'work' 'year' 'you' 'your'	aisha walker\ndo you guarantee your work?\nevery repair is covered for a year.
01a24e63-b518-7c2b-9f51-98e5255cae63	0	'a' 'afternoon' 'anyone' 'chloe' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'okafor' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	chloe okafor\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a24e70-76b8-734c-a927-a6683611165b	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'gwen' 'job' 'over' 'rossi' 'they'	gwen rossi\nare estimates free?\nthey are, for any job over $500.
01a24f27-18a0-727e-9bcb-ebfbade29da7	0	'a' 'chen' 'covered' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'repair' 'work' 'year' 'you' 'your'	irene chen\ndo you guarantee your work?\nevery repair is covered for a year.
01a24fb4-4928-7030-a250-c584d8fc4e48	0	'10' 'appointment' 'at' 'can' 'diego' 'friday' 'i' 'ito' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	diego ito\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a24fe2-61f0-7336-886b-fdad6d087ccf	0	'flooding' 'garage' 'heater' 'is' 'kate' 'of' 'on' 'our' 're' 'rossi' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	kate rossi\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a2502f-d228-7208-adc9-e05f94cec218	0	'chen' 'could' 'inbox' 'invoice' 'it' 'its' 'luis' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	luis chen\ncould you resend my invoice?\nit's on its way to your inbox.
01a25156-a2d0-7012-8515-d971ad5ef9b0	0	'irene' 'ito' 'keeps' 'running' 'the' 'toilet' 'upstairs'	irene ito\nthe upstairs toilet keeps running.
01a2516a-bb58-77a6-abc0-2f8b531bd446	0	'ben' 'flooding' 'garage' 'garcia' 'heater' 'is' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	ben garcia\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a25195-edf0-7d0b-9dce-b16506f3c980	0	'ben' 'call' 'flooding' 'garage' 'garcia' 'heater' 'is' 'missed' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	ben garcia\n(missed call) our water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a25480-c940-7f59-bc81-f6948d5c398f	0	'10' 'appointment' 'at' 'can' 'frank' 'friday' 'i' 'ive' 'miller' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	frank miller\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a254ad-7aa8-7cea-8220-2878b6157f1a	0	'a' 'does' 'fix' 'frank' 'keeps' 'nguyen' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	frank nguyen\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a254bd-da10-740b-87f2-87381b2707c4	0	'10' 'appointment' 'at' 'can' 'friday' 'gwen' 'i' 'ito' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	gwen ito\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a254fe-c728-75ab-a4b8-63e3ec1066c1	0	'a' 'ben' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'miller' 'repair' 'work' 'year' 'you' 'your'	ben miller\ndo you guarantee your work?\nevery repair is covered for a year.
01a25532-0c28-7fb2-aac9-6f7be17f74c4	0	'a' 'afternoon' 'anyone' 'call' 'chen' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'luis' 'missed' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	luis chen\n(missed call) our furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a25537-8680-7917-b371-51ad7cf52e1f	0	'10' 'appointment' 'at' 'can' 'friday' 'gwen' 'i' 'ito' 'ive' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	gwen ito\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a2560f-a6a0-7a2b-947d-7c7b15908176	0	'320' 'a' 'about' 'call' 'chloe' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'miller' 'missed' 'much' 'replace' 'the' 'to' 'unit' 'usually'	chloe miller\n(missed call) how much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2562b-d960-70a1-972b-65a179b4e857	0	'a' 'about' 'add' 'bedroom' 'can' 'hours' 'in' 'luis' 'miller' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	luis miller\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a25660-d7c8-7fc8-94ee-9b1f0ffc2176	0	'can' 'city' 'daly' 'do' 'garcia' 'help' 'in' 'irene' 'we' 'what' 'with' 'work' 'you'	irene garcia\ndo you work in daly city?\nwe do. what can we help with?
01a25736-e0c0-7e56-8889-2b0b3e5586bc	0	'a' 'afternoon' 'anyone' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 'rossi' 's' 'starts' 'take' 'this' 'when'	elena rossi\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2597d-7560-7c08-b1da-484a0f484e54	0	'a' 'does' 'elena' 'fix' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	elena okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a259dd-48a0-7dcf-85fa-7437c672c7fe	0	'a' 'about' 'add' 'bedroom' 'ben' 'can' 'hours' 'in' 'miller' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	ben miller\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a259ee-2cd8-7ff1-99d0-15deceb24ac5	0	'a' 'aisha' 'does' 'fix' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'walker' 'work'	aisha walker\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a25a73-f2f0-7671-add2-8540a6f4ba84	0	'can' 'city' 'daly' 'do' 'frank' 'garcia' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	frank garcia\ndo you work in daly city?\nwe do. what can we help with?
01a25a9d-7fa8-7ff4-9b19-b166f6f2493a	0	'a' 'about' 'add' 'bedroom' 'can' 'chen' 'chloe' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	chloe chen\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a25abd-e888-7834-8216-939939e12ea6	0	'a' 'afternoon' 'anyone' 'ben' 'furnace' 'garcia' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	ben garcia\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a25ea8-a3c0-7288-a687-2b2243ebb971	0	'can' 'city' 'daly' 'davis' 'do' 'help' 'in' 'jamal' 'we' 'what' 'with' 'work' 'you'	jamal davis\ndo you work in daly city?\nwe do. what can we help with?
01a25f43-bae0-78d4-8a5a-5f9355a55844	0	'a' 'afternoon' 'anyone' 'call' 'furnace' 'home' 'irene' 'is' 'it' 'ito' 'let' 'lets' 'look' 'missed' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	irene ito\n(missed call) our furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a25f9f-fff8-7693-904c-d11e223bbfc7	0	'a' 'about' 'add' 'bedroom' 'can' 'chloe' 'garcia' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	chloe garcia\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a25fd5-a270-7baa-86c7-457570ac3988	0	'320' 'a' 'about' 'aisha' 'disposal' 'garbage' 'garcia' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	aisha garcia\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a26119-4600-77cd-8763-bc55d3187c00	0	'ben' 'call' 'flooding' 'garage' 'heater' 'is' 'missed' 'of' 'okafor' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	ben okafor\n(missed call) our water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a263ce-b1a0-7190-9a5b-2797cc7703b4	0	'a' 'diego' 'does' 'fix' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	diego okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a26435-6a80-77a0-b773-c1615a70a083	0	'a' 'about' 'add' 'bedroom' 'can' 'davis' 'diego' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	diego davis\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a26636-6e88-737c-9fec-5f04ee252df4	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'repair' 'rossi' 'work' 'year' 'you' 'your'	irene rossi\ndo you guarantee your work?\nevery repair is covered for a year.
01a266b0-22c8-7628-97ca-7d8092145d11	0	'500' 'any' 'are' 'estimates' 'for' 'frank' 'free' 'job' 'over' 'rossi' 'they'	frank rossi\nare estimates free?\nthey are, for any job over $500.
01a213b0-9f80-7777-999f-b93645fa4365	0	'adams' 'can' 'city' 'daly' 'do' 'frank' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	frank adams\ndo you work in daly city?\nwe do. what can we help with?
01a21700-4780-7038-97a1-3ef61db60e26	0	'a' 'about' 'add' 'bedroom' 'can' 'gwen' 'hours' 'in' 'miller' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	gwen miller\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a2172d-c7f0-770c-a5ad-035d7c755fb0	0	'can' 'city' 'daly' 'do' 'help' 'hiro' 'in' 'nguyen' 'we' 'what' 'with' 'work' 'you'	hiro nguyen\ndo you work in daly city?\nwe do. what can we help with?
01a2173d-19d0-7918-822a-3be197f623a3	0	'could' 'elena' 'garcia' 'inbox' 'invoice' 'it' 'its' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	elena garcia\ncould you resend my invoice?\nit's on its way to your inbox.
01a21870-d710-7084-9c60-304b77aeeb63	0	'a' 'does' 'fix' 'jamal' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	jamal okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a2194e-f270-7b25-96d5-0b529e2d2b11	0	'could' 'frank' 'inbox' 'invoice' 'it' 'its' 'my' 'on' 'resend' 'rossi' 's' 'to' 'way' 'you' 'your'	frank rossi\ncould you resend my invoice?\nit's on its way to your inbox.
01a219ec-3ff8-7187-b215-2ac82034d9f8	0	'a' 'diego' 'does' 'fix' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	diego okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a219f4-0828-7870-bb44-cace54813bb9	0	'500' 'aisha' 'any' 'are' 'estimates' 'for' 'free' 'garcia' 'job' 'over' 'they'	aisha garcia\nare estimates free?\nthey are, for any job over $500.
01a21c15-abc0-756f-be51-62cec9241155	0	'a' 'afternoon' 'anyone' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'walker' 'when'	elena walker\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a21c32-d498-70ad-88a7-8b282dbf9d69	0	'a' 'does' 'elena' 'fix' 'keeps' 'okafor' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	elena okafor\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a21c4f-3250-7a2d-849f-8a6b170d5c58	0	'could' 'diego' 'inbox' 'invoice' 'it' 'its' 'my' 'okafor' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	diego okafor\ncould you resend my invoice?\nit's on its way to your inbox.
01a21c61-9d28-7e27-af25-0e77e8ed38ef	0	'ben' 'can' 'city' 'daly' 'davis' 'do' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	ben davis\ndo you work in daly city?\nwe do. what can we help with?
01a21c62-6460-7b3e-a533-598610ef4976	0	'a' 'about' 'adams' 'add' 'bedroom' 'can' 'diego' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	diego adams\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a21c69-22f0-766c-bfdf-3e8a69702934	0	'a' 'adams' 'and' 'at' 'be' 'elena' 'have' 'heat' 'home' 'hour' 'll' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	elena adams\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a21ca1-2e98-7f66-9a32-df2c27f61beb	0	'a' 'call' 'covered' 'do' 'every' 'for' 'frank' 'guarantee' 'is' 'ito' 'missed' 'repair' 'work' 'year' 'you' 'your'	frank ito\n(missed call) do you guarantee your work?\nevery repair is covered for a year.
01a21cbb-6970-7f31-ab09-ea4caac60b09	0	'a' 'about' 'add' 'bedroom' 'ben' 'can' 'garcia' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	ben garcia\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a21cca-d2c0-78b2-98c4-3ea10d29fe34	0	'320' 'a' 'about' 'ben' 'chen' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	ben chen\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a21df5-5c88-7d3a-9aa8-5dcccc51a04d	0	'a' 'afternoon' 'anyone' 'furnace' 'home' 'is' 'it' 'kate' 'let' 'lets' 'look' 'our' 'rattles' 'rossi' 's' 'starts' 'take' 'this' 'when'	kate rossi\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a22153-6c08-7bea-b050-fb77385e81df	0	'can' 'clear' 'draining' 'is' 'kate' 'kitchen' 'morning' 'my' 'nguyen' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	kate nguyen\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a221b8-2d00-706c-a4cb-8237442ef018	0	'elena' 'flooding' 'garage' 'heater' 'is' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'walker' 'water' 'way' 'we' 'were'	elena walker\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a22338-ed18-7741-b330-0c5efc6b8d51	0	'chen' 'frank' 'keeps' 'running' 'the' 'toilet' 'upstairs'	frank chen\nthe upstairs toilet keeps running.
01a2252e-d948-7eb4-973c-c4afbdb8d1a0	0	'can' 'clear' 'davis' 'draining' 'irene' 'is' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	irene davis\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a22651-6c00-7bc8-8745-c9b6e6aac131	0	'15' 'aisha' 'an' 'away' 'breaker' 'call' 'chen' 'in' 'is' 'kitchen' 'minutes' 'missed' 'off' 'outlet' 're' 'sparking' 'that' 'the' 'turn' 'we' 'were'	aisha chen\n(missed call) an outlet is sparking in the kitchen.\nturn off that breaker. we're 15 minutes away.
01a2270c-a1c8-7435-90cf-977e4d483bc4	0	'call' 'can' 'clear' 'draining' 'elena' 'is' 'kitchen' 'missed' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'walker' 'we'	elena walker\n(missed call) my kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a22b6d-4c68-71aa-8221-2dc01be5114a	0	'320' 'a' 'about' 'diego' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'ito' 'much' 'replace' 'the' 'to' 'unit' 'usually'	diego ito\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a22be8-8b30-7ff0-a31d-f0fa1b13fc53	0	'can' 'clear' 'draining' 'garcia' 'is' 'kate' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	kate garcia\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a22c08-0d98-7eee-b380-c7cef8dd0e0e	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'hiro' 'job' 'over' 'they' 'walker'	hiro walker\nare estimates free?\nthey are, for any job over $500.
01a22c97-b6f0-7498-b1d4-4e053813340f	0	'can' 'city' 'daly' 'do' 'help' 'in' 'luis' 'nguyen' 'we' 'what' 'with' 'work' 'you'	luis nguyen\ndo you work in daly city?\nwe do. what can we help with?
01a22d6b-3778-76e0-ad16-52d2e85ff461	0	'could' 'inbox' 'invoice' 'it' 'its' 'jamal' 'miller' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	jamal miller\ncould you resend my invoice?\nit's on its way to your inbox.
01a2309c-14a8-75c5-afa9-eb96147ae7ab	0	'a' 'about' 'add' 'aisha' 'bedroom' 'can' 'hours' 'in' 'nguyen' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	aisha nguyen\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a230b4-3088-7479-a1bd-ca341690d320	0	'a' 'does' 'fix' 'irene' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'walker' 'work'	irene walker\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a230b8-1888-7697-a8ed-ba7adb248291	0	'a' 'afternoon' 'aisha' 'anyone' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'miller' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	aisha miller\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a230eb-f5e0-7ad7-81f8-74909fdc80ad	0	'a' 'and' 'at' 'be' 'frank' 'have' 'heat' 'home' 'hour' 'll' 'newborn' 'nguyen' 'no' 'the' 'there' 'we' 'well' 'within'	frank nguyen\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a23149-11d0-7655-95cc-f5227197aa4d	0	'320' 'a' 'about' 'chloe' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'rossi' 'the' 'to' 'unit' 'usually'	chloe rossi\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a2319a-f2c0-7394-a554-78781e3bfd70	0	'a' 'does' 'fix' 'ito' 'keeps' 'luis' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	luis ito\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a23202-c8c8-7cb6-8a71-aead6bc8440b	0	'a' 'afternoon' 'anyone' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'nguyen' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	elena nguyen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a23256-5f38-7078-b00f-9972dc0580d8	0	'adams' 'flooding' 'garage' 'heater' 'irene' 'is' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	irene adams\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a232f4-7bc8-7bd1-8493-3573a4b71fc9	0	'call' 'can' 'city' 'daly' 'do' 'elena' 'help' 'in' 'missed' 'rossi' 'we' 'what' 'with' 'work' 'you'	elena rossi\n(missed call) do you work in daly city?\nwe do. what can we help with?
01a2331a-ef88-74a2-ae56-5a321dc5cdab	0	'could' 'frank' 'inbox' 'invoice' 'it' 'its' 'miller' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	frank miller\ncould you resend my invoice?\nit's on its way to your inbox.
01a235a3-76f8-7623-b25d-92793f29784a	0	'10' 'appointment' 'at' 'can' 'friday' 'garcia' 'i' 'ive' 'luis' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	luis garcia\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a235df-7658-71f5-9853-47a72115b95b	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'luis' 'much' 'replace' 'the' 'to' 'unit' 'usually' 'walker'	luis walker\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a235f8-1708-795f-9021-09611a644b26	0	'a' 'does' 'fix' 'kate' 'keeps' 'quick' 'rossi' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	kate rossi\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a23650-29e8-72dd-8acd-01397e4b397c	0	'can' 'chen' 'city' 'daly' 'do' 'help' 'in' 'luis' 'we' 'what' 'with' 'work' 'you'	luis chen\ndo you work in daly city?\nwe do. what can we help with?
01a23652-9ae8-767f-8db8-a7be6d37313c	0	'can' 'clear' 'draining' 'is' 'jamal' 'kitchen' 'morning' 'my' 'really' 'rossi' 'sink' 'slowly' 'that' 'tomorrow' 'we'	jamal rossi\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a23656-a9f8-711c-b39c-b391e0a66738	0	'a' 'afternoon' 'anyone' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'nguyen' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	elena nguyen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2374e-e4d8-7ab1-b57f-30130c18cf69	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'miller' 'repair' 'work' 'year' 'you' 'your'	irene miller\ndo you guarantee your work?\nevery repair is covered for a year.
01a23770-18d8-7420-b327-1d27eb08b938	0	'could' 'diego' 'inbox' 'invoice' 'it' 'its' 'my' 'on' 'resend' 'rossi' 's' 'to' 'way' 'you' 'your'	diego rossi\ncould you resend my invoice?\nit's on its way to your inbox.
01a237bd-bfc0-779d-81bd-95dc38b6a2f4	0	'a' 'afternoon' 'anyone' 'chen' 'chloe' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	chloe chen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a23ae5-5dc0-7171-a146-8bee67c45c1a	0	'a' 'afternoon' 'anyone' 'diego' 'furnace' 'home' 'is' 'it' 'ito' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	diego ito\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a2ca44-c5fc-7787-9191-d712514c1e1a	0	'a' 'ada' 'here' 'is' 'leak' 'of' 'photo' 'the'	ada\nhere is a photo of the leak.
01a1e4c5-dd98-7d6e-ae8f-3a2afeb0c75c	0	'a' 'and' 'at' 'be' 'garcia' 'have' 'heat' 'home' 'hour' 'kate' 'll' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	kate garcia\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a1e66d-b580-7988-b1e5-86ec0b1af00a	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'miller' 'repair' 'work' 'year' 'you' 'your'	irene miller\ndo you guarantee your work?\nevery repair is covered for a year.
01a1e8ac-1878-7ce5-95b1-64e2dc0ea48d	0	'elena' 'flooding' 'garage' 'heater' 'is' 'nguyen' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	elena nguyen\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a1e9b0-9410-7fd6-bca1-0588c9016b29	0	'15' 'an' 'away' 'breaker' 'chloe' 'davis' 'in' 'is' 'kitchen' 'minutes' 'off' 'outlet' 're' 'sparking' 'that' 'the' 'turn' 'we' 'were'	chloe davis\nan outlet is sparking in the kitchen.\nturn off that breaker. we're 15 minutes away.
01a1ea21-66e0-7c1e-887b-ed0e46886ca5	0	'500' 'any' 'are' 'ben' 'estimates' 'for' 'free' 'job' 'over' 'rossi' 'they'	ben rossi\nare estimates free?\nthey are, for any job over $500.
01a1ea90-8818-70e3-89d0-38d1d3d47a76	0	'a' 'chloe' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'repair' 'rossi' 'work' 'year' 'you' 'your'	chloe rossi\ndo you guarantee your work?\nevery repair is covered for a year.
01a1eaa1-1278-74f5-9906-dfa349ee7b5d	0	'a' 'covered' 'davis' 'do' 'every' 'for' 'guarantee' 'irene' 'is' 'repair' 'work' 'year' 'you' 'your'	irene davis\ndo you guarantee your work?\nevery repair is covered for a year.
01a1ead2-1558-7880-818f-c4d6b466e389	0	'can' 'chen' 'clear' 'draining' 'is' 'jamal' 'kitchen' 'morning' 'my' 'really' 'sink' 'slowly' 'that' 'tomorrow' 'we'	jamal chen\nmy kitchen sink is draining really slowly.\nwe can clear that tomorrow morning.
01a1eadf-a9e8-7d77-b211-47f675aa0504	0	'can' 'city' 'daly' 'davis' 'do' 'elena' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	elena davis\ndo you work in daly city?\nwe do. what can we help with?
01a1eba5-5760-71d0-89ac-4232129a92c5	0	'10' 'appointment' 'at' 'call' 'can' 'frank' 'friday' 'i' 'ive' 'missed' 'move' 'moved' 'my' 'sure' 'to' 've' 'walker' 'you'	frank walker\n(missed call) can i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a1ec93-a730-7063-b57f-0ca6325dd790	0	'flooding' 'garage' 'heater' 'hiro' 'is' 'nguyen' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'water' 'way' 'we' 'were'	hiro nguyen\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a1ed7f-8600-7d7a-9e3c-89ccfe8d9859	0	'can' 'city' 'daly' 'do' 'help' 'in' 'jamal' 'miller' 'we' 'what' 'with' 'work' 'you'	jamal miller\ndo you work in daly city?\nwe do. what can we help with?
01a1ed89-3678-7c42-af4a-eb8b2ba42a6b	0	'a' 'aisha' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'ito' 'repair' 'work' 'year' 'you' 'your'	aisha ito\ndo you guarantee your work?\nevery repair is covered for a year.
01a1ed91-44f8-70ff-b185-41a33b1e896e	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'job' 'kate' 'nguyen' 'over' 'they'	kate nguyen\nare estimates free?\nthey are, for any job over $500.
01a1edb1-3c90-7e45-8fdb-d5c641df4cd4	0	'500' 'any' 'are' 'ben' 'estimates' 'for' 'free' 'job' 'over' 'they' 'walker'	ben walker\nare estimates free?\nthey are, for any job over $500.
01a1ede0-d810-7e54-981d-1ff7fa733864	0	'500' 'any' 'are' 'estimates' 'for' 'free' 'job' 'kate' 'miller' 'over' 'they'	kate miller\nare estimates free?\nthey are, for any job over $500.
01a1ee6d-58d0-7a8a-930d-7dde057b74d7	0	'320' 'a' 'about' 'disposal' 'garbage' 'garcia' 'how' 'including' 'irene' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	irene garcia\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a1eed6-4430-7334-a8c8-7f8a4d36348a	0	'500' 'any' 'are' 'call' 'estimates' 'for' 'free' 'garcia' 'job' 'luis' 'missed' 'over' 'they'	luis garcia\n(missed call) are estimates free?\nthey are, for any job over $500.
01a1f2b5-8200-785c-bcec-2350991a87a3	0	'a' 'afternoon' 'anyone' 'call' 'furnace' 'home' 'irene' 'is' 'it' 'let' 'lets' 'look' 'missed' 'our' 'rattles' 's' 'starts' 'take' 'this' 'walker' 'when'	irene walker\n(missed call) our furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a1f2e5-f070-7b2e-98e9-ca2b47a4dd3d	0	'a' 'about' 'add' 'bedroom' 'can' 'hiro' 'hours' 'in' 'nguyen' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	hiro nguyen\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a1f34d-0710-7daf-a11f-73325038311e	0	'320' 'a' 'about' 'davis' 'disposal' 'frank' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	frank davis\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a1f397-71d8-7a78-b41b-dce8832871ca	0	'aisha' 'davis' 'furnace' 'it' 'our' 'rattles' 'starts' 'when'	aisha davis\nour furnace rattles when it starts.
01a1f4db-30c0-7ca1-807e-9be666880f1d	0	'320' 'a' 'about' 'chloe' 'davis' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'much' 'replace' 'the' 'to' 'unit' 'usually'	chloe davis\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a1f79b-7d88-72b2-8ee6-92041aae8d27	0	'a' 'chen' 'diego' 'does' 'fix' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	diego chen\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a1f7a4-d040-7183-8e29-1141d66bd4f7	0	'adams' 'could' 'inbox' 'invoice' 'it' 'its' 'luis' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	luis adams\ncould you resend my invoice?\nit's on its way to your inbox.
01a1f7f3-0b98-78f2-9afd-3382f515b05d	0	'a' 'afternoon' 'anyone' 'chen' 'elena' 'furnace' 'home' 'is' 'it' 'let' 'lets' 'look' 'our' 'rattles' 's' 'starts' 'take' 'this' 'when'	elena chen\nour furnace rattles when it starts.\nlet's take a look. is anyone home this afternoon?
01a1f8db-8738-7cde-b985-cae77d8bde62	0	'10' 'appointment' 'at' 'call' 'can' 'chloe' 'friday' 'i' 'ive' 'missed' 'move' 'moved' 'my' 'rossi' 'sure' 'to' 've' 'you'	chloe rossi\n(missed call) can i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a1f8db-e8e0-7c7c-ab86-e9b4126fc4ee	0	'a' 'chen' 'does' 'fix' 'irene' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	irene chen\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a1f9b6-ef30-7b2b-9202-bd39c382cb4d	0	'a' 'ben' 'covered' 'do' 'every' 'for' 'guarantee' 'is' 'repair' 'rossi' 'work' 'year' 'you' 'your'	ben rossi\ndo you guarantee your work?\nevery repair is covered for a year.
01a1fb29-43e0-7a22-928a-f299abc2c0bb	0	'aisha' 'can' 'city' 'daly' 'davis' 'do' 'help' 'in' 'we' 'what' 'with' 'work' 'you'	aisha davis\ndo you work in daly city?\nwe do. what can we help with?
01a1fe7d-cde0-7992-a89c-ba56c50b07a6	0	'10' 'appointment' 'at' 'can' 'friday' 'i' 'ito' 'ive' 'kate' 'move' 'moved' 'my' 'sure' 'to' 've' 'you'	kate ito\ncan i move my appointment to friday?\nsure. i've moved you to friday at 10.
01a1fe8c-d588-7798-b369-117e1ef0c71d	0	'call' 'could' 'gwen' 'inbox' 'invoice' 'it' 'its' 'missed' 'my' 'nguyen' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	gwen nguyen\n(missed call) could you resend my invoice?\nit's on its way to your inbox.
01a2041c-ebf0-7e34-931a-af10623864b7	0	'flooding' 'garage' 'heater' 'is' 'jamal' 'of' 'on' 'our' 're' 'shut' 'tank' 'the' 'top' 'valve' 'walker' 'water' 'way' 'we' 'were'	jamal walker\nour water heater is flooding the garage!\nshut the valve on top of the tank. we're on our way.
01a2043f-f4b0-75bb-a1e7-810801b32f65	0	'could' 'garcia' 'inbox' 'invoice' 'it' 'its' 'jamal' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	jamal garcia\ncould you resend my invoice?\nit's on its way to your inbox.
01a20768-a420-7a59-a0b7-53c385a219fc	0	'a' 'does' 'elena' 'fix' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'walker' 'work'	elena walker\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a20770-6480-7155-b508-4a3408e0d5ec	0	'a' 'does' 'fix' 'garcia' 'jamal' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	jamal garcia\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a207b5-7fe8-7c35-bf99-455c06700845	0	'500' 'any' 'are' 'elena' 'estimates' 'for' 'free' 'ito' 'job' 'over' 'they'	elena ito\nare estimates free?\nthey are, for any job over $500.
01a207cf-bac0-7aa4-9a7f-3d9986c700ad	0	'a' 'davis' 'diego' 'does' 'fix' 'keeps' 'quick' 'running' 's' 'that' 'thats' 'the' 'thursday' 'toilet' 'upstairs' 'usually' 'work'	diego davis\nthe upstairs toilet keeps running.\nthat's usually a quick fix. does thursday work?
01a20830-8030-7375-aa12-49d1af1988dc	0	'a' 'covered' 'do' 'every' 'for' 'guarantee' 'hiro' 'is' 'miller' 'repair' 'work' 'year' 'you' 'your'	hiro miller\ndo you guarantee your work?\nevery repair is covered for a year.
01a208f6-e540-797c-bc22-75ae135d2075	0	'a' 'covered' 'do' 'every' 'for' 'garcia' 'guarantee' 'is' 'jamal' 'repair' 'work' 'year' 'you' 'your'	jamal garcia\ndo you guarantee your work?\nevery repair is covered for a year.
01a20c88-9780-79b7-86d3-1713254148c0	0	'a' 'about' 'add' 'bedroom' 'can' 'hiro' 'hours' 'in' 'outlets' 'rossi' 'takes' 'that' 'two' 'yes' 'you'	hiro rossi\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a20c89-2420-7ea8-a51d-9f96a6260158	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'is' 'it' 'jamal' 'much' 'replace' 'rossi' 'the' 'to' 'unit' 'usually'	jamal rossi\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a20d22-b0b8-7fe9-ab39-d6cef387b6d1	0	'500' 'aisha' 'any' 'are' 'call' 'estimates' 'for' 'free' 'job' 'missed' 'over' 'they' 'walker'	aisha walker\n(missed call) are estimates free?\nthey are, for any job over $500.
01a20de6-9cf8-74bb-859b-f6f462c30ab7	0	'a' 'and' 'at' 'be' 'davis' 'have' 'heat' 'home' 'hour' 'kate' 'll' 'newborn' 'no' 'the' 'there' 'we' 'well' 'within'	kate davis\nwe have no heat and a newborn at home.\nwe'll be there within the hour.
01a20e90-7570-7ba1-9963-a179b1a90ce1	0	'could' 'davis' 'inbox' 'invoice' 'it' 'its' 'jamal' 'my' 'on' 'resend' 's' 'to' 'way' 'you' 'your'	jamal davis\ncould you resend my invoice?\nit's on its way to your inbox.
01a20ebd-c318-7859-8d96-feafba4ee2bd	0	'320' 'a' 'about' 'disposal' 'garbage' 'how' 'including' 'irene' 'is' 'it' 'much' 'replace' 'rossi' 'the' 'to' 'unit' 'usually'	irene rossi\nhow much is it to replace a garbage disposal?\nusually about $320, including the unit.
01a21249-2428-7947-b6ac-09c6b39aaf71	0	'15' 'an' 'away' 'breaker' 'davis' 'frank' 'in' 'is' 'kitchen' 'minutes' 'off' 'outlet' 're' 'sparking' 'that' 'the' 'turn' 'we' 'were'	frank davis\nan outlet is sparking in the kitchen.\nturn off that breaker. we're 15 minutes away.
01a21266-b290-7516-b2e9-37dea794f938	0	'a' 'add' 'bedroom' 'can' 'in' 'luis' 'outlets' 'rossi' 'two' 'you'	luis rossi\ncan you add two outlets in a bedroom?
01a21286-f848-7cb9-ade5-9ac2b81e0d07	0	'a' 'about' 'add' 'bedroom' 'can' 'chloe' 'davis' 'hours' 'in' 'outlets' 'takes' 'that' 'two' 'yes' 'you'	chloe davis\ncan you add two outlets in a bedroom?\nyes, that takes about two hours.
01a213ae-6d00-778a-ba73-188dc288b92e	0	'ben' 'can' 'city' 'daly' 'do' 'help' 'in' 'rossi' 'we' 'what' 'with' 'work' 'you'	ben rossi\ndo you work in daly city?\nwe do. what can we help with?
\.


--
-- Data for Name: search_queue; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.search_queue (conversation_id, part) FROM stdin;
01a18a99-e968-797b-9e68-ff7a4bebb478	0
01a18a99-e968-797b-9e68-ff7a4bebb478	0
01a18c25-2130-7231-be7e-765452734e01	0
01a18c25-2130-7231-be7e-765452734e01	0
01a18e17-2560-753a-82a4-162b6c9d7d81	0
01a18e17-2560-753a-82a4-162b6c9d7d81	0
01a18df1-d698-7409-a23d-344e580c6716	0
01a18df1-d698-7409-a23d-344e580c6716	0
01a18ee4-9ef0-7e1d-8942-a0080e347259	0
01a18ee4-9ef0-7e1d-8942-a0080e347259	0
01a18dbb-5d48-71cf-b1f1-1a699d47754b	0
01a18dbb-5d48-71cf-b1f1-1a699d47754b	0
01a190c8-6698-70d1-86a2-348bf80d20b7	0
01a190c8-6698-70d1-86a2-348bf80d20b7	0
01a19854-06b0-7e9d-9456-0412ece490a5	0
01a19854-06b0-7e9d-9456-0412ece490a5	0
01a19c87-b5b0-7267-bd48-d9c51204b4a1	0
01a19c87-b5b0-7267-bd48-d9c51204b4a1	0
01a19bcd-7218-7511-8c1c-61abc3930137	0
01a19bcd-7218-7511-8c1c-61abc3930137	0
01a19ce2-1a50-7652-9415-c08189e14624	0
01a19ce2-1a50-7652-9415-c08189e14624	0
01a19b2c-6f58-7bed-9088-9382495b6496	0
01a19b2c-6f58-7bed-9088-9382495b6496	0
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	0
01a1a0ac-7478-7c6f-a4ad-04ecf458c8f0	0
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	0
01a1a27b-44f0-72f9-a06f-9ab2727e4dc9	0
01a1a255-5dd0-7ae0-9490-5120e434ee03	0
01a1a255-5dd0-7ae0-9490-5120e434ee03	0
01a1a00d-7170-7c3e-bc74-35c083330f12	0
01a1a00d-7170-7c3e-bc74-35c083330f12	0
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	0
01a1a7b3-38d8-7613-a26b-51d3fd796cb4	0
01a1a471-b5f0-7438-829e-78456a84b5dd	0
01a1a471-b5f0-7438-829e-78456a84b5dd	0
01a1a71b-7d18-7635-997f-f229d6f42380	0
01a1a63d-d6e8-7b33-a013-438aa4a44be7	0
01a1a63d-d6e8-7b33-a013-438aa4a44be7	0
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	0
01a1a8a4-9db8-7e3b-8136-8f9dba41a861	0
01a1a62f-fff0-79f4-b452-392b5a388177	0
01a1a62f-fff0-79f4-b452-392b5a388177	0
01a1a75f-6000-7625-9728-89e18d6ba2cd	0
01a1a75f-6000-7625-9728-89e18d6ba2cd	0
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	0
01a1a802-feb8-7fc2-a0f9-52d4d4df62c6	0
01a1ab0f-5458-7f77-9b19-1c628f139e3d	0
01a1ab0f-5458-7f77-9b19-1c628f139e3d	0
01a1aa78-2d08-79ad-9b4f-081a321edaef	0
01a1aa78-2d08-79ad-9b4f-081a321edaef	0
01a1ab40-d820-7580-b495-4860af2a8043	0
01a1ab40-d820-7580-b495-4860af2a8043	0
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	0
01a1ab4d-d458-7b81-a6eb-00452cd6d6b9	0
01a1abfc-19a0-797f-839c-ffe6e45896e6	0
01a1abfc-19a0-797f-839c-ffe6e45896e6	0
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	0
01a1abef-dcd0-75c1-82b1-e4ddb3b0b89c	0
01a1aa74-ed00-7452-8c56-ad42a8738566	0
01a1aa74-ed00-7452-8c56-ad42a8738566	0
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	0
01a1ac97-ec40-7c75-b8eb-4b2e886e883b	0
01a1ac1a-7af8-7c77-a42d-b21fb562085f	0
01a1ac1a-7af8-7c77-a42d-b21fb562085f	0
01a1adca-ee00-7338-843f-7de84df11f24	0
01a1adca-ee00-7338-843f-7de84df11f24	0
01a1af87-7e98-7957-902f-8f39e3793c3c	0
01a1af87-7e98-7957-902f-8f39e3793c3c	0
01a1afc6-6428-73b0-99d1-f97db2bbcee2	0
01a1afc6-6428-73b0-99d1-f97db2bbcee2	0
01a1b25c-8410-727b-b0c7-1084c39e5361	0
01a1b25c-8410-727b-b0c7-1084c39e5361	0
01a1b12f-6df0-7f50-af5c-ced3322408bc	0
01a1b12f-6df0-7f50-af5c-ced3322408bc	0
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	0
01a1aff9-4780-7820-90b0-1c5b7df2e4f1	0
01a1af9d-8738-7137-ba53-8c9563e46acf	0
01a1af9d-8738-7137-ba53-8c9563e46acf	0
01a1b597-9a70-7532-80a9-49cc5ab3d28d	0
01a1b597-9a70-7532-80a9-49cc5ab3d28d	0
01a1b836-22b0-792a-9593-aa0b111da5fd	0
01a1b836-22b0-792a-9593-aa0b111da5fd	0
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	0
01a1bc02-e9f0-7596-a6dc-29e2995a97f0	0
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	0
01a1bb58-b7a0-7bae-8da7-75ae7e655a43	0
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	0
01a1bf3a-d3d0-74e3-af5f-fc3ecd03d74e	0
01a1c052-7d90-7786-9035-aabade4c572a	0
01a1c052-7d90-7786-9035-aabade4c572a	0
01a1c162-8a18-7879-8400-6842bd03e950	0
01a1c162-8a18-7879-8400-6842bd03e950	0
01a1c1dd-8290-7359-864e-ff8e4aa396f9	0
01a1c1dd-8290-7359-864e-ff8e4aa396f9	0
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	0
01a1c5d0-2920-73f5-921a-3d0e9c04c6bc	0
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	0
01a1c4d8-d0d0-7f60-bcda-625c61f0bc0f	0
01a1c78e-a200-7186-bb82-38f56e5f09c2	0
01a1c78e-a200-7186-bb82-38f56e5f09c2	0
01a1c586-75f0-7d73-9b0e-611dd74bda8d	0
01a1c586-75f0-7d73-9b0e-611dd74bda8d	0
01a1c5ed-32b8-707c-b74b-3813224880a2	0
01a1c5ed-32b8-707c-b74b-3813224880a2	0
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	0
01a1c4fb-b668-7647-a2af-1cf4fe4e2beb	0
01a1caba-2fd0-7341-bc0b-894b7ab8667f	0
01a1caba-2fd0-7341-bc0b-894b7ab8667f	0
01a1ccc2-7738-74c7-a648-7a1c51df19ea	0
01a1ccc2-7738-74c7-a648-7a1c51df19ea	0
01a1cb74-a248-7e9d-afac-d059bc05b1a6	0
01a1cb74-a248-7e9d-afac-d059bc05b1a6	0
01a1c99b-f660-7df9-8b4a-38a61638c059	0
01a1c99b-f660-7df9-8b4a-38a61638c059	0
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	0
01a1ca59-acc8-7d8e-a5e9-5953b93fc2a5	0
01a1cbdf-3f40-772c-a608-a737f6e4b458	0
01a1ceab-5790-7faf-9e41-4e09d26bb286	0
01a1ceab-5790-7faf-9e41-4e09d26bb286	0
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	0
01a1d0bb-8e38-7458-8fa2-bfd4d2c71499	0
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	0
01a1ced0-15d0-7c1e-9688-a9959c2a9b3c	0
01a1ced3-1370-7b33-b7d6-a80756a97a58	0
01a1ced3-1370-7b33-b7d6-a80756a97a58	0
01a1cee7-33c8-7360-a871-13d8781e52d4	0
01a1cee7-33c8-7360-a871-13d8781e52d4	0
01a1cf17-4478-7ab5-b36c-860b48fc7413	0
01a1cf17-4478-7ab5-b36c-860b48fc7413	0
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	0
01a1cf4e-8cd0-7e19-b19f-68f1b584ac57	0
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	0
01a1d466-6dc8-7bd7-918d-7b91c79a64c1	0
01a1d481-2988-72fd-a9c8-8cf9e71510a8	0
01a1d481-2988-72fd-a9c8-8cf9e71510a8	0
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	0
01a1d4c1-4f68-79c5-b0d7-81d7fc1a328d	0
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	0
01a1d4f8-12f0-7811-aa58-a62a20ef5fb8	0
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	0
01a1d631-c3a0-76c8-8b8b-05768e6d9e11	0
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	0
01a1d40a-20e0-7b64-ac3e-4b70d6fe9cff	0
01a1d548-78f8-7644-9321-2b671c941db1	0
01a1d548-78f8-7644-9321-2b671c941db1	0
01a1d5e2-b170-7439-92ee-51d2c49cd030	0
01a1d5e2-b170-7439-92ee-51d2c49cd030	0
01a1d8d3-a740-756c-84fd-843fd272a688	0
01a1d8d3-a740-756c-84fd-843fd272a688	0
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	0
01a1d7cd-dfa0-7caf-a20d-c82daf3a4aa8	0
01a1db01-1660-7cf4-bce2-aea1e073805a	0
01a1de4e-5d00-785f-a649-c6263d584a66	0
01a1de4e-5d00-785f-a649-c6263d584a66	0
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	0
01a1e07a-93a0-7aff-baa7-7f3037a1bf84	0
01a1deda-2628-781d-a8d3-0c503379e14f	0
01a1deda-2628-781d-a8d3-0c503379e14f	0
01a1ddcc-bd68-7705-b5ba-9056d6fae777	0
01a1ddcc-bd68-7705-b5ba-9056d6fae777	0
01a1e334-1238-70ee-9bc7-7498b1e30f1d	0
01a1e334-1238-70ee-9bc7-7498b1e30f1d	0
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	0
01a1e4bf-2ac0-789e-b228-b4fabbcc6289	0
\.


--
-- Data for Name: sender_budgets; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sender_budgets (sender, next_free_at, day, segments, circuit_until, circuit_code, told_segments, kind, hazard_segments) FROM stdin;
call	1970-01-01 00:00:00+00	0	0	\N	\N	0	calls_with_keys	0
push	1970-01-01 00:00:00+00	0	0	\N	\N	0	\N	0
+15005550006	2026-12-31 04:03:54.570063+00	20818	70	\N	\N	0	two_way	0
\.


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sessions (token_hash, user_id, conversation_id, recipient_id, created_at, expires_at, confirmed_at) FROM stdin;
\\x60c4b89e2f1e54451d6df3cc036aabca149c2c8e1b940b32f100085c0d5af5a0	01a2c4b0-3e8d-77c1-ab24-eac5af055954	\N	\N	2026-12-30 02:03:34.56039+00	2027-01-14 03:25:46.467276+00	\N
\\xa7a12bf4e0e5d3b97704bbe61a87b5fc7046865fae6075c0c9e19eab1b1f1bf3	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	\N	2026-12-30 02:03:34.365218+00	2027-01-14 04:02:51.933682+00	\N
\\x8c42e8171e6b55fde9a38f1eae2da1b04cf4d191bd124bb19775dfa40dbda2c4	01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	\N	\N	2026-12-31 04:03:54.927342+00	2027-01-14 04:03:54.927342+00	\N
\.


--
-- Data for Name: settings; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.settings (section, value, version, updated_at) FROM stdin;
epoch	{"epoch": "8c22bf87-bbc3-4221-9b76-835902d9aa7f"}	1	2026-12-31 04:03:32.956092+00
staff_reach	{"urgent": true}	1	2026-12-30 02:03:34.461147+00
quick_replies	[{"id": "01a2c4b0-3bb5-7960-b6ea-d1db69f1012a", "body": "We're on our way.", "title": "On my way"}, {"id": "01a2c4b0-3bb5-7b7d-8559-96385883cf0a", "body": "Could you send us a photo of the problem?", "title": "Please send a photo"}, {"id": "01a2c4b0-3bb5-7551-adff-d85d956c2a52", "body": "What's your address?", "title": "What's your address?"}, {"id": "01a2c4b0-3bb5-7f2d-963d-9ceb7f0d7cbb", "body": "Thanks! We'll call you shortly.", "title": "We'll call you shortly"}, {"id": "01a2ca44-78a0-705f-8077-5f63e67bc03f", "body": "A service call is $95 and covers the first half hour. We'll give you a quote before we start.", "title": "Prices"}]	2	2026-12-30 02:03:34.692853+00
site	{"widget": {"colour": "#0f6b66", "greeting": "Hi there! What can we fix for you?", "position": "end"}, "allowed_origins": ["https://www.brighthomes.example"]}	1	2026-12-30 02:03:34.711428+00
notifications	{"types": ["new_chat", "urgent_chat", "offline_hours", "customer_reply", "unassigned_chat"], "country": "US", "enabled": true, "currency": "USD", "business_name": "Bright Homes", "other_scripts": "as_written", "customer_texts": {"enabled": true, "countries": [], "terms_url": "https://www.brighthomes.example/terms", "privacy_url": "https://www.brighthomes.example/privacy", "daily_cap_segments": 600}, "mail_customers": true, "acknowledge_texts": true, "price_per_segment": "0.0083", "daily_cap_segments": 500, "unassigned_after_s": 300, "require_text_consent": true, "customer_reply_after_s": 30, "visitor_may_mark_urgent": true}	2	2026-12-30 02:03:34.75625+00
\.


--
-- Data for Name: setup_codes; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.setup_codes (code_hash, created_at) FROM stdin;
\.


--
-- Data for Name: silenced; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.silenced (address, reason, since) FROM stdin;
\.


--
-- Data for Name: sms_answers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sms_answers (sid, recipient_id, body, has_picture, received_at, state, chat_number, files, conversation_id) FROM stdin;
\.


--
-- Data for Name: sms_choices; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sms_choices (recipient_id, offered, chosen, at) FROM stdin;
\.


--
-- Data for Name: sms_threads; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sms_threads (recipient_id, chat_number, state) FROM stdin;
\.


--
-- Data for Name: totp; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.totp (user_id, secret, created_at, confirmed_at, last_step) FROM stdin;
\.


--
-- Data for Name: users; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.users (id, email, name, role, password_hash, created_at, disabled_at, away_until, browser_key) FROM stdin;
01a2c4b0-3bc6-75b3-b965-8ba8d74fab68	owner@brighthomes.example	Alex Bright	admin	$argon2id$v=19$m=19456,t=2,p=1$TjP1/8ioAcWPQW7Afub5Xw$Lmj9BW7BkKIVMjGkUgrhGXgH883pvWbzMtnITqn+k1Q	2026-12-30 02:03:33.848365+00	\N	\N	\N
01a2c4b0-3e8d-77c1-ab24-eac5af055954	sofia@brighthomes.example	Sofia Reyes	agent	$argon2id$v=19$m=19456,t=2,p=1$ow0CewCaFQSg8hYn2fPTFA$1u5b1HsfKwufsyR64aXeTxxjT6Ub1GgC6o3OWJNKAqs	2026-12-30 02:03:34.494346+00	\N	\N	\N
\.


--
-- Data for Name: visitor_keys; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.visitor_keys (token_hash, conversation_id, phone, created_at, link_expires_at) FROM stdin;
\.


--
-- Data for Name: visitor_presence; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.visitor_presence (conversation_id, online_until) FROM stdin;
01a2c4e7-30fd-7fa0-a3c4-7c6dd533db9b	2026-12-30 03:32:36+00
01a2c582-d97b-7634-a68d-6359e2aeef38	2026-12-30 06:13:38+00
01a2c8c4-0316-7ee7-84f1-27392b012de1	2026-12-30 21:18:39+00
01a2c996-9ced-7f94-bb0f-25a12e0fa2de	2026-12-31 01:07:42+00
01a2c968-d1cf-7581-bfc8-7d64dd9b09fa	2026-12-31 01:39:42+00
01a2c9ed-9ff5-7b6d-8403-46c6f2864d37	2026-12-31 02:43:44+00
01a2ca1f-1b53-7ad9-aa37-50f0ffeb1883	2026-12-31 03:26:47+00
01a2ca15-04b3-7b8a-bf14-e71f7121798b	2026-12-31 03:30:48+00
01a2ca2c-e241-7166-95d6-85b37fd37d10	2026-12-31 03:44:49+00
01a2ca3a-a00f-7617-bfc1-55850cb60aeb	2026-12-31 03:52:49+00
01a2ca41-0a93-78ff-a3c6-83b20546c5e7	2026-12-31 04:01:50+00
01a2ca43-d194-711e-823c-e48d34ef8af7	2026-12-31 04:02:51+00
01a2ca44-c5fc-7787-9191-d712514c1e1a	2026-12-31 04:06:54.804393+00
\.


--
-- Name: __diesel_schema_migrations __diesel_schema_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.__diesel_schema_migrations
    ADD CONSTRAINT __diesel_schema_migrations_pkey PRIMARY KEY (version);


--
-- Name: absences absences_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.absences
    ADD CONSTRAINT absences_pkey PRIMARY KEY (id);


--
-- Name: api_tokens api_tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);


--
-- Name: api_tokens api_tokens_token_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_token_hash_key UNIQUE (token_hash);


--
-- Name: attempts attempts_delivery_id_number_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_delivery_id_number_key UNIQUE (delivery_id, number);


--
-- Name: attempts attempts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (id);


--
-- Name: audit audit_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);


--
-- Name: blocked_numbers blocked_numbers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.blocked_numbers
    ADD CONSTRAINT blocked_numbers_pkey PRIMARY KEY (phone);


--
-- Name: chat_calls chat_calls_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chat_calls
    ADD CONSTRAINT chat_calls_pkey PRIMARY KEY (id);


--
-- Name: chat_numbers chat_numbers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chat_numbers
    ADD CONSTRAINT chat_numbers_pkey PRIMARY KEY (recipient_id, number);


--
-- Name: conversation_extras conversation_extras_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conversation_extras
    ADD CONSTRAINT conversation_extras_pkey PRIMARY KEY (conversation_id);


--
-- Name: conversations conversations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conversations
    ADD CONSTRAINT conversations_pkey PRIMARY KEY (id);


--
-- Name: conversations conversations_start_client_message_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conversations
    ADD CONSTRAINT conversations_start_client_message_id_key UNIQUE (start_client_message_id);


--
-- Name: customer_reach customer_reach_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer_reach
    ADD CONSTRAINT customer_reach_pkey PRIMARY KEY (conversation_id);


--
-- Name: customer_texts customer_texts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer_texts
    ADD CONSTRAINT customer_texts_pkey PRIMARY KEY (id);


--
-- Name: daily_secrets daily_secrets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.daily_secrets
    ADD CONSTRAINT daily_secrets_pkey PRIMARY KEY (ends_at);


--
-- Name: dead_letters dead_letters_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.dead_letters
    ADD CONSTRAINT dead_letters_pkey PRIMARY KEY (id);


--
-- Name: deliveries deliveries_event_id_recipient_id_provider_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_event_id_recipient_id_provider_key UNIQUE (event_id, recipient_id, provider);


--
-- Name: deliveries deliveries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);


--
-- Name: duties duties_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.duties
    ADD CONSTRAINT duties_pkey PRIMARY KEY (group_id);


--
-- Name: emergencies emergencies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.emergencies
    ADD CONSTRAINT emergencies_pkey PRIMARY KEY (message_id, network);


--
-- Name: files files_conversation_id_seq_position_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.files
    ADD CONSTRAINT files_conversation_id_seq_position_key UNIQUE (conversation_id, seq, "position");


--
-- Name: files files_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.files
    ADD CONSTRAINT files_pkey PRIMARY KEY (key);


--
-- Name: follow_ups follow_ups_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.follow_ups
    ADD CONSTRAINT follow_ups_pkey PRIMARY KEY (conversation_id, user_id);


--
-- Name: heartbeats heartbeats_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.heartbeats
    ADD CONSTRAINT heartbeats_pkey PRIMARY KEY (service);


--
-- Name: hooks hooks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hooks
    ADD CONSTRAINT hooks_pkey PRIMARY KEY (id);


--
-- Name: inbound_sms inbound_sms_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.inbound_sms
    ADD CONSTRAINT inbound_sms_pkey PRIMARY KEY (sid);


--
-- Name: inbox inbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);


--
-- Name: installations installations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.installations
    ADD CONSTRAINT installations_pkey PRIMARY KEY (origin);


--
-- Name: invitations invitations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);


--
-- Name: invitations invitations_token_hash_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_token_hash_key UNIQUE (token_hash);


--
-- Name: link_chats link_chats_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.link_chats
    ADD CONSTRAINT link_chats_pkey PRIMARY KEY (token_hash, conversation_id);


--
-- Name: links links_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.links
    ADD CONSTRAINT links_pkey PRIMARY KEY (token_hash);


--
-- Name: messages messages_conversation_id_client_message_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_conversation_id_client_message_id_key UNIQUE (conversation_id, client_message_id);


--
-- Name: messages messages_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (conversation_id, seq);


--
-- Name: notes notes_conversation_id_client_note_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_conversation_id_client_note_id_key UNIQUE (conversation_id, client_note_id);


--
-- Name: notes notes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_pkey PRIMARY KEY (id);


--
-- Name: offers offers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.offers
    ADD CONSTRAINT offers_pkey PRIMARY KEY (conversation_id, user_id);


--
-- Name: opened_chats opened_chats_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.opened_chats
    ADD CONSTRAINT opened_chats_pkey PRIMARY KEY (browser_hash, conversation_id);


--
-- Name: outbox outbox_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);


--
-- Name: outgoing outgoing_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outgoing
    ADD CONSTRAINT outgoing_pkey PRIMARY KEY (id);


--
-- Name: passkey_challenges passkey_challenges_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkey_challenges
    ADD CONSTRAINT passkey_challenges_pkey PRIMARY KEY (id);


--
-- Name: passkeys passkeys_credential_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkeys
    ADD CONSTRAINT passkeys_credential_id_key UNIQUE (credential_id);


--
-- Name: passkeys passkeys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkeys
    ADD CONSTRAINT passkeys_pkey PRIMARY KEY (id);


--
-- Name: push_devices push_devices_endpoint_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_devices
    ADD CONSTRAINT push_devices_endpoint_key UNIQUE (endpoint);


--
-- Name: push_devices push_devices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_devices
    ADD CONSTRAINT push_devices_pkey PRIMARY KEY (id);


--
-- Name: push_devices push_devices_session_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_devices
    ADD CONSTRAINT push_devices_session_key UNIQUE (session);


--
-- Name: push_keys push_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_keys
    ADD CONSTRAINT push_keys_pkey PRIMARY KEY (id);


--
-- Name: recipients recipients_phone_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recipients
    ADD CONSTRAINT recipients_phone_key UNIQUE (phone);


--
-- Name: recipients recipients_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recipients
    ADD CONSTRAINT recipients_pkey PRIMARY KEY (id);


--
-- Name: recovery_codes recovery_codes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_pkey PRIMARY KEY (user_id, code_hash);


--
-- Name: reply_topics reply_topics_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reply_topics
    ADD CONSTRAINT reply_topics_pkey PRIMARY KEY (id);


--
-- Name: search_documents search_documents_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.search_documents
    ADD CONSTRAINT search_documents_pkey PRIMARY KEY (conversation_id, part);


--
-- Name: sender_budgets sender_budgets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sender_budgets
    ADD CONSTRAINT sender_budgets_pkey PRIMARY KEY (sender);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);


--
-- Name: settings settings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.settings
    ADD CONSTRAINT settings_pkey PRIMARY KEY (section);


--
-- Name: setup_codes setup_codes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.setup_codes
    ADD CONSTRAINT setup_codes_pkey PRIMARY KEY (code_hash);


--
-- Name: silenced silenced_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.silenced
    ADD CONSTRAINT silenced_pkey PRIMARY KEY (address);


--
-- Name: sms_answers sms_answers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_answers
    ADD CONSTRAINT sms_answers_pkey PRIMARY KEY (sid);


--
-- Name: sms_choices sms_choices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_choices
    ADD CONSTRAINT sms_choices_pkey PRIMARY KEY (recipient_id);


--
-- Name: sms_threads sms_threads_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_threads
    ADD CONSTRAINT sms_threads_pkey PRIMARY KEY (recipient_id, chat_number);


--
-- Name: totp totp_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.totp
    ADD CONSTRAINT totp_pkey PRIMARY KEY (user_id);


--
-- Name: users users_email_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_email_key UNIQUE (email);


--
-- Name: users users_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);


--
-- Name: visitor_keys visitor_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.visitor_keys
    ADD CONSTRAINT visitor_keys_pkey PRIMARY KEY (token_hash);


--
-- Name: visitor_presence visitor_presence_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.visitor_presence
    ADD CONSTRAINT visitor_presence_pkey PRIMARY KEY (conversation_id);


--
-- Name: absences_by_recipient; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX absences_by_recipient ON public.absences USING btree (recipient_id, until_at);


--
-- Name: attempts_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX attempts_by_time ON public.attempts USING btree (started_at);


--
-- Name: audit_by_target; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_by_target ON public.audit USING btree (target, id);


--
-- Name: audit_deletions; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX audit_deletions ON public.audit USING btree (at) WHERE (action = ANY (ARRAY['conversation.delete'::text, 'customer.delete'::text]));


--
-- Name: chat_calls_by_chat; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX chat_calls_by_chat ON public.chat_calls USING btree (conversation_id);


--
-- Name: conversation_extras_by_source; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversation_extras_by_source ON public.conversation_extras USING btree (source, conversation_id) WHERE (source IS NOT NULL);


--
-- Name: conversations_added; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_added ON public.conversations USING btree (added_due_at) WHERE (added_due_at IS NOT NULL);


--
-- Name: conversations_answered; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_answered ON public.conversations USING btree (first_reply_at) WHERE (first_reply_at IS NOT NULL);


--
-- Name: conversations_auto_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_auto_due ON public.conversations USING btree (auto_due_at) WHERE (auto_due_at IS NOT NULL);


--
-- Name: conversations_by_assignee; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_by_assignee ON public.conversations USING btree (assignee_id, last_message_at DESC, id DESC) WHERE (assignee_id IS NOT NULL);


--
-- Name: conversations_by_recency; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_by_recency ON public.conversations USING btree (last_message_at DESC, id DESC);


--
-- Name: conversations_by_status; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_by_status ON public.conversations USING btree (status, last_message_at DESC, id DESC);


--
-- Name: conversations_longest_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_longest_waiting ON public.conversations USING btree (waiting_since, id) WHERE ((waiting_since IS NOT NULL) AND (status <> 'closed'::text));


--
-- Name: conversations_open_by_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_open_by_owner ON public.conversations USING btree (COALESCE(assignee_id,
CASE
    WHEN (status = 'open'::text) THEN taker_id
    ELSE NULL::uuid
END, '00000000-0000-0000-0000-000000000000'::uuid), last_message_at DESC, id DESC) WHERE (status = 'open'::text);


--
-- Name: conversations_unassigned; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_unassigned ON public.conversations USING btree (unassigned_due_at) WHERE (unassigned_due_at IS NOT NULL);


--
-- Name: conversations_unreached; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_unreached ON public.conversations USING btree (unreached_seq) WHERE (unreached_seq > 0);


--
-- Name: conversations_urgent; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_urgent ON public.conversations USING btree (last_message_at DESC, id DESC) WHERE (urgent_since IS NOT NULL);


--
-- Name: conversations_waiting_by_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_waiting_by_owner ON public.conversations USING btree (COALESCE(assignee_id,
CASE
    WHEN (status = 'open'::text) THEN taker_id
    ELSE NULL::uuid
END, '00000000-0000-0000-0000-000000000000'::uuid), waiting_since, id) WHERE ((waiting_since IS NOT NULL) AND (status <> 'closed'::text));


--
-- Name: conversations_waiting_urgent; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX conversations_waiting_urgent ON public.conversations USING btree (waiting_since, id) WHERE ((waiting_since IS NOT NULL) AND (status <> 'closed'::text) AND (urgent_since IS NOT NULL));


--
-- Name: customer_reach_by_phone; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX customer_reach_by_phone ON public.customer_reach USING btree (phone) WHERE (phone IS NOT NULL);


--
-- Name: customer_reach_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX customer_reach_due ON public.customer_reach USING btree (look_at) WHERE ((look_at IS NOT NULL) OR is_untold OR has_new_text);


--
-- Name: dead_letters_open; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX dead_letters_open ON public.dead_letters USING btree (received_at) WHERE (replayed_at IS NULL);


--
-- Name: deliveries_by_conversation; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_by_conversation ON public.deliveries USING btree (conversation_id, id);


--
-- Name: deliveries_by_recipient; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_by_recipient ON public.deliveries USING btree (recipient_id, id);


--
-- Name: deliveries_by_state; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_by_state ON public.deliveries USING btree (state, next_at);


--
-- Name: deliveries_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_due ON public.deliveries USING btree (state, priority, next_at) WHERE (state = ANY (ARRAY['ready'::text, 'sending'::text, 'ambiguous'::text]));


--
-- Name: deliveries_missed_customer; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_missed_customer ON public.deliveries USING btree (id) WHERE ((kind = 'customer_answer'::text) AND (state = ANY (ARRAY['failed'::text, 'undelivered'::text, 'unknown'::text, 'suppressed'::text])) AND (acknowledged_at IS NULL));


--
-- Name: deliveries_oldest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_oldest ON public.deliveries USING btree (due_at) WHERE (state = ANY (ARRAY['ready'::text, 'sending'::text, 'ambiguous'::text]));


--
-- Name: deliveries_told_with; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX deliveries_told_with ON public.deliveries USING btree (told_with) WHERE (told_with IS NOT NULL);


--
-- Name: emergencies_by_network; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX emergencies_by_network ON public.emergencies USING btree (network, raised_at);


--
-- Name: files_not_had; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX files_not_had ON public.files USING btree (key) WHERE (sms_sid IS NOT NULL);


--
-- Name: files_to_fetch; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX files_to_fetch ON public.files USING btree (fetch_at) WHERE (fetch_at IS NOT NULL);


--
-- Name: follow_ups_by_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX follow_ups_by_user ON public.follow_ups USING btree (user_id, due_at);


--
-- Name: follow_ups_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX follow_ups_due ON public.follow_ups USING btree (due_at) WHERE (notice_id IS NULL);


--
-- Name: inbox_by_event; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX inbox_by_event ON public.inbox USING btree (event_id);


--
-- Name: inbox_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX inbox_by_time ON public.inbox USING btree (received_at);


--
-- Name: links_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX links_expiry ON public.links USING btree (expires_at);


--
-- Name: messages_by_user_request; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX messages_by_user_request ON public.messages USING btree (client_message_id) WHERE (author_id IS NOT NULL);


--
-- Name: notes_by_conversation; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX notes_by_conversation ON public.notes USING btree (conversation_id, id);


--
-- Name: opened_chats_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX opened_chats_expiry ON public.opened_chats USING btree (expires_at);


--
-- Name: outbox_published; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outbox_published ON public.outbox USING btree (published_at) WHERE (published_at IS NOT NULL);


--
-- Name: outbox_unpublished; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outbox_unpublished ON public.outbox USING btree (lease_until) WHERE (published_at IS NULL);


--
-- Name: outgoing_by_conversation; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outgoing_by_conversation ON public.outgoing USING btree (conversation_id);


--
-- Name: outgoing_by_hook; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outgoing_by_hook ON public.outgoing USING btree (hook_id, id);


--
-- Name: outgoing_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX outgoing_due ON public.outgoing USING btree (hook_id, next_at) WHERE (next_at IS NOT NULL);


--
-- Name: outgoing_started_once; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX outgoing_started_once ON public.outgoing USING btree (hook_id, conversation_id) WHERE (event = 'chat.started'::text);


--
-- Name: passkey_challenges_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX passkey_challenges_expiry ON public.passkey_challenges USING btree (expires_at);


--
-- Name: passkeys_by_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX passkeys_by_user ON public.passkeys USING btree (user_id, id);


--
-- Name: push_devices_by_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX push_devices_by_user ON public.push_devices USING btree (user_id);


--
-- Name: recipients_user; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX recipients_user ON public.recipients USING btree (user_id);


--
-- Name: search_queue_by_part; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX search_queue_by_part ON public.search_queue USING btree (conversation_id, part);


--
-- Name: search_words; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX search_words ON public.search_documents USING gin (words);


--
-- Name: sessions_by_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_by_user ON public.sessions USING btree (user_id) WHERE (user_id IS NOT NULL);


--
-- Name: sessions_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_expiry ON public.sessions USING btree (expires_at);


--
-- Name: sms_answers_held; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sms_answers_held ON public.sms_answers USING btree (recipient_id) WHERE (state = 'asked'::text);


--
-- Name: sms_answers_unsettled; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sms_answers_unsettled ON public.sms_answers USING btree (received_at) WHERE (state = 'new'::text);


--
-- Name: visitor_keys_by_conversation; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX visitor_keys_by_conversation ON public.visitor_keys USING btree (conversation_id);


--
-- Name: visitor_presence_by_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX visitor_presence_by_time ON public.visitor_presence USING btree (online_until);


--
-- Name: conversations search_contact; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER search_contact AFTER UPDATE OF name, email, phone ON public.conversations FOR EACH ROW EXECUTE FUNCTION public.queue_for_search();


--
-- Name: messages search_message; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER search_message AFTER INSERT ON public.messages REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.queue_for_search();


--
-- Name: notes search_note; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER search_note AFTER INSERT ON public.notes FOR EACH ROW EXECUTE FUNCTION public.queue_for_search();


--
-- Name: absences absences_instead_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.absences
    ADD CONSTRAINT absences_instead_id_fkey FOREIGN KEY (instead_id) REFERENCES public.recipients(id) ON DELETE SET NULL;


--
-- Name: absences absences_recipient_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.absences
    ADD CONSTRAINT absences_recipient_id_fkey FOREIGN KEY (recipient_id) REFERENCES public.recipients(id) ON DELETE CASCADE;


--
-- Name: api_tokens api_tokens_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: attempts attempts_delivery_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_delivery_id_fkey FOREIGN KEY (delivery_id) REFERENCES public.deliveries(id) ON DELETE CASCADE;


--
-- Name: chat_calls chat_calls_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.chat_calls
    ADD CONSTRAINT chat_calls_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: conversation_extras conversation_extras_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.conversation_extras
    ADD CONSTRAINT conversation_extras_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: customer_reach customer_reach_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.customer_reach
    ADD CONSTRAINT customer_reach_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: files files_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.files
    ADD CONSTRAINT files_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE SET NULL;


--
-- Name: follow_ups follow_ups_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.follow_ups
    ADD CONSTRAINT follow_ups_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: follow_ups follow_ups_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.follow_ups
    ADD CONSTRAINT follow_ups_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: invitations invitations_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: link_chats link_chats_token_hash_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.link_chats
    ADD CONSTRAINT link_chats_token_hash_fkey FOREIGN KEY (token_hash) REFERENCES public.links(token_hash) ON DELETE CASCADE;


--
-- Name: messages messages_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: notes notes_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: offers offers_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.offers
    ADD CONSTRAINT offers_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: offers offers_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.offers
    ADD CONSTRAINT offers_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: passkey_challenges passkey_challenges_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkey_challenges
    ADD CONSTRAINT passkey_challenges_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: passkeys passkeys_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.passkeys
    ADD CONSTRAINT passkeys_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: push_devices push_devices_session_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_devices
    ADD CONSTRAINT push_devices_session_fkey FOREIGN KEY (session) REFERENCES public.sessions(token_hash) ON DELETE CASCADE;


--
-- Name: push_devices push_devices_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.push_devices
    ADD CONSTRAINT push_devices_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: recipients recipients_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recipients
    ADD CONSTRAINT recipients_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE SET NULL;


--
-- Name: recovery_codes recovery_codes_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.recovery_codes
    ADD CONSTRAINT recovery_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: search_documents search_documents_conversation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.search_documents
    ADD CONSTRAINT search_documents_conversation_id_fkey FOREIGN KEY (conversation_id) REFERENCES public.conversations(id) ON DELETE CASCADE;


--
-- Name: sessions sessions_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- Name: sms_answers sms_answers_recipient_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_answers
    ADD CONSTRAINT sms_answers_recipient_id_fkey FOREIGN KEY (recipient_id) REFERENCES public.recipients(id) ON DELETE CASCADE;


--
-- Name: sms_choices sms_choices_recipient_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_choices
    ADD CONSTRAINT sms_choices_recipient_id_fkey FOREIGN KEY (recipient_id) REFERENCES public.recipients(id) ON DELETE CASCADE;


--
-- Name: sms_threads sms_threads_recipient_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sms_threads
    ADD CONSTRAINT sms_threads_recipient_id_fkey FOREIGN KEY (recipient_id) REFERENCES public.recipients(id) ON DELETE CASCADE;


--
-- Name: totp totp_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.totp
    ADD CONSTRAINT totp_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--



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
    was_urgent boolean DEFAULT false NOT NULL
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
    landline_phone text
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
    consent_at timestamp with time zone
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
    failing_since timestamp with time zone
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
    kind text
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
20261123000001	2026-12-29 11:39:30.463242
20261218000001	2026-12-29 11:39:30.502473
20261219000001	2026-12-29 11:39:30.504985
20261220000001	2026-12-29 11:39:30.507191
20261220000002	2026-12-29 11:39:30.508996
20261220000003	2026-12-29 11:39:30.512913
20261220000004	2026-12-29 11:39:30.516915
20261220000005	2026-12-29 11:39:30.518139
20261220000006	2026-12-29 11:39:30.519624
20261220000007	2026-12-29 11:39:30.52199
20261220000008	2026-12-29 11:39:30.527417
20261221000001	2026-12-29 11:39:30.5286
20261222000003	2026-12-29 11:39:30.530356
20261222000004	2026-12-29 11:39:30.533315
20261222000005	2026-12-29 11:39:30.536379
20261223000001	2026-12-29 11:39:30.538944
20261223000002	2026-12-29 11:39:30.540305
20261223000003	2026-12-29 11:39:30.542488
20261223000004	2026-12-29 11:39:30.543857
20261225000001	2026-12-29 11:39:30.545681
20261225000002	2026-12-29 11:39:30.553683
20261225000003	2026-12-29 11:39:30.555491
20261225000004	2026-12-29 11:39:30.559277
20261225000005	2026-12-29 11:39:30.561962
20261226000001	2026-12-29 11:39:30.563393
20261226000002	2026-12-29 11:39:30.566892
20261226000003	2026-12-29 11:39:30.570941
20261226000004	2026-12-29 11:39:30.577857
20261226000005	2026-12-29 11:39:30.57976
20261227000001	2026-12-29 11:39:30.583458
20261228000001	2026-12-29 11:39:30.590854
20261228000002	2026-12-29 11:39:30.593198
20261228000003	2026-12-29 11:39:30.594615
20261229000001	2026-12-29 11:39:30.595928
20261229000002	2026-12-29 11:39:30.597438
20261229000003	2026-12-29 11:39:30.598906
20261229000004	2026-12-29 11:39:30.601436
20261229000005	2026-12-29 11:39:30.604803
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
01a2bc3b-ea80-7450-8c11-567cbb3766f0	01a2bc3b-ea7c-76b2-ad35-f7687cba30cd	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/PCWBJT80…	PCWBJT80	1	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:33.023933+00	accepted	SM0fef89656956c4dc33b2740d8a4880c6	delivered	\N	\N
01a2bc3b-ea81-72c7-98b4-0e98bbd9532a	01a2bc3b-ea7c-73cf-9a35-c85e8579b98f	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/DcRZfRdu…	DcRZfRdu	1	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:33.006475+00	accepted	SM6ec89502cdff9aa3ef846158cf4735f1	delivered	\N	\N
01a2bc3b-ea92-739b-bef9-b3f812faf5eb	01a2bc3b-ea7c-7487-89c2-e5681f38b2fa	1	Bright Homes: New chat from Daniel Kim: Hi, do you guys work on heat pumps? We have a 2019 Daikin. http://localhost:8081/r/o10jjeex…	o10jjeex	1	2026-12-28 10:39:33.001423+00	2026-12-28 10:39:33.023938+00	accepted	SM2460de355d10546e31bcd62524bd4009	undelivered	30006	\N
01a2bcd7-91cf-76f6-9a36-4830bbd02d1e	01a2bcd7-9199-7f88-9719-a9c76ca3ebb0	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/nZ6Sg8_6…	nZ6Sg8_6	2	2026-12-28 13:29:33.898138+00	2026-12-28 13:29:33.909503+00	accepted	SM43ca903f5082840f9bc3246c7d5b1f08	undelivered	30006	\N
01a2bc04-f9c3-79ae-929c-d24ee7819367	01a2bc04-f9a3-71ab-985f-ee049fdfae3b	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=8jCuFHwx…	8jCuFHwx	1	2026-12-28 09:39:32.416423+00	2026-12-28 09:39:32.435467+00	accepted	SMb560cd66ff56cbc7637bcda8cac4cfec	failed	30034	\N
01a2bf18-6217-7bd1-984e-56e7fe952d48	01a2bf18-5e7d-7db5-ac66-85c3c7adbc5b	1	Bright Homes: Can't text Shop: bad number. Update it: http://localhost:8081/notifications?w56_F21h…	w56_F21h	1	2026-12-28 23:59:35.95364+00	2026-12-28 23:59:35.965612+00	accepted	SM59f2c15a7041677e9db2506628f4779d	delivered	\N	\N
01a2bc04-f9a5-720d-aab9-d63667b5b5c6	01a2bc04-f9a3-7e42-abf1-5d0a577d7e0b	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=ckWb5bAe…	ckWb5bAe	1	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.400629+00	accepted	SMb0f4d125cc0d694af9681a64d3301861	delivered	\N	\N
01a2bc04-f9a4-7f48-9812-9be48b510e84	01a2bc04-f9a3-720e-a04c-cbd975eaf185	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=1PmeFz3c…	1PmeFz3c	1	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.420962+00	accepted	SM2cf33517376425d36d8fc15a3248c9da	delivered	\N	\N
01a2bc04-f9b3-7bb9-b25f-e38800273565	01a2bc04-f9a3-75fb-b015-aeb23bbb92a0	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=FpkEYlRD…	FpkEYlRD	1	2026-12-28 09:39:32.396425+00	2026-12-28 09:39:32.420967+00	accepted	SMf66d22c18495153b412a4de2c53d7454	undelivered	30006	\N
01a2bc04-f9dd-728f-803e-6a441dc72c0f	01a2bc04-f9a3-78f0-9734-05cebcd3b882	1	Bright Homes: Test notification: It works! You'll be notified of new chats like this. http://localhost:8081/?test=BzOxqUmF…	BzOxqUmF	1	2026-12-28 09:39:32.437018+00	2026-12-28 09:39:32.451442+00	accepted	SM62b019a827e588ea85353f1c1cb3b3a6	delivered	\N	\N
01a2bcde-e6c3-7243-bac0-00a613ce5c90	01a2bcde-e6bf-7eb0-aa9d-2b0e2c32e0ad	1	Bright Homes: Urgent chat with Carmen Ortega: Sofia Reyes claimed it http://localhost:8081/r/y8OKJztx…	y8OKJztx	1	2026-12-28 13:37:34.395646+00	2026-12-28 13:37:34.413012+00	accepted	SM1fd4eedc0b8b41bfa1f53e67f4050d9a	delivered	\N	\N
01a2bcd7-91f8-78d7-9140-5b59dd95c376	01a2bcd7-9199-747f-988e-4eb2d53a24d1	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/vgH4dNpS…	vgH4dNpS	2	2026-12-28 13:29:33.938733+00	2026-12-28 13:29:33.951684+00	accepted	SM9673b3c89ff5814ef28d9bf93eccae03	failed	30034	\N
01a2bcd7-919d-71e5-bc11-94c510d945bf	01a2bcd7-9199-73a5-900c-cda3e6c246a1	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/yJVQWPfw…	yJVQWPfw	2	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:33.86506+00	accepted	SM63f8fe177f55f4a4e46d13fb359a76c9	delivered	\N	\N
01a2bcd7-91b3-704a-a501-98dc334d5318	01a2bcd7-9199-74c2-992d-ea533726115f	1	Bright Homes: URGENT chat from Carmen Ortega: Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano? http://localhost:8081/r/r7a2srYm…	r7a2srYm	2	2026-12-28 13:29:33.861449+00	2026-12-28 13:29:33.889667+00	accepted	SM0b004ced5470d8d9e1c878d84ef132a2	delivered	\N	\N
01a2c0bd-8ec6-7b39-8abc-e8a24da9e2b3	01a2c0bd-8e8d-747e-b274-768369913872	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/sf5C_RwF…	sf5C_RwF	2	2026-12-29 07:39:38.043899+00	2026-12-29 07:39:38.062371+00	accepted	SMdab90e9861b497641f60ae08fdcbb668	failed	30034	\N
01a2bf18-6224-76cd-a7be-1a21b60388a5	01a2bf18-5e7d-70a9-a8f8-2bbc0ecb3de3	1	Bright Homes: Can't text Shop: bad number. Update it: http://localhost:8081/notifications?koKTOgUm…	koKTOgUm	1	2026-12-28 23:59:35.96631+00	2026-12-28 23:59:35.98084+00	accepted	SM3c25aa000c3f0b5d79520305ebd55ac8	failed	30034	\N
01a2bf18-6217-7e70-9472-0aa5df4d44c4	01a2bf18-5e7d-79fb-a8c6-a42ddf134e0d	1	Bright Homes: Can't text Shop: bad number. Update it: http://localhost:8081/notifications?ofF85EF4…	ofF85EF4	1	2026-12-28 23:59:35.95364+00	2026-12-28 23:59:35.96561+00	accepted	SM30ab56b6843ecf224335531e5ff6006a	delivered	\N	\N
01a2c0bd-8e92-707d-b1e8-fe0ec3e0e0a7	01a2c0bd-8e8d-7f15-a747-b5a49eb8950f	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/2Jm34IFK…	2Jm34IFK	2	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:38.015689+00	accepted	SMb0be7efa37b2f21044e75049dd3fe14f	delivered	\N	\N
01a2c018-bd20-7d72-8c98-cb4450dd6bd3	01a2c018-bd1d-72e8-9f20-dc5a63108938	1	Bright Homes: New chat from Olivia Brown: How much do you charge to hook up a dishwasher? http://localhost:8081/r/kIpMvNci…	kIpMvNci	1	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.503553+00	accepted	SMa30339056438200d0d1865b14bc80dbc	delivered	\N	\N
01a2c018-bd20-709f-af2a-d4b3d1f2f8d8	01a2c018-bd1d-76b6-9d9d-42623f973250	1	Bright Homes: New chat from Olivia Brown: How much do you charge to hook up a dishwasher? http://localhost:8081/r/EDn1IIbL…	EDn1IIbL	1	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.488112+00	accepted	SM43bd0a27cb68f270f4c4c9f506cc05a3	delivered	\N	\N
01a2c02c-e55b-7dd6-a2a9-31e4d7ab2806	01a2c02c-e39b-76c1-9732-6c94fc5812a1	1	Bright Homes: Can't text After-hours line: delivery failed. For details: http://localhost:8081/notifications?zwv5hi5C…	zwv5hi5C	1	2026-12-29 05:01:37.493958+00	2026-12-29 05:01:37.505848+00	accepted	SMca965a0bd7e94e48292d78ca331bac9d	delivered	\N	\N
01a2c02c-e55b-7fd0-a177-c2e5fbf20747	01a2c02c-e39b-7817-afb0-c140b603a272	1	Bright Homes: Can't text After-hours line: delivery failed. For details: http://localhost:8081/notifications?sMkQNBjy…	sMkQNBjy	1	2026-12-29 05:01:37.493958+00	2026-12-29 05:01:37.505846+00	accepted	SM72c5497114cb6ba930e8b9424cd39632	delivered	\N	\N
01a2c0bd-8ea3-7271-b3f5-e7c7c818ba51	01a2c0bd-8e8d-701a-af43-81c2e676b19c	1	Bright Homes: URGENT chat from Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. http://localhost:8081/r/lVYK_lys…	lVYK_lys	2	2026-12-29 07:39:38.011359+00	2026-12-29 07:39:38.032348+00	accepted	SMd6051a209be16f1f30636567c90e9460	delivered	\N	\N
01a2c0be-7ae3-7b88-9a74-24d6d21c7a9b	01a2c0be-7ae0-715f-a7f6-8615fe8279c2	1	Bright Homes: Urgent chat with Raj Patel: Alex Bright claimed it http://localhost:8081/r/sLvFc0P8…	sLvFc0P8	1	2026-12-29 07:40:38.491992+00	2026-12-29 07:40:38.50869+00	accepted	SM992dccfc7a6ac630e35f132edcc1e3c7	delivered	\N	\N
01a2c0eb-5948-79ba-b6dd-68530e1e394f	01a2c0eb-5945-79c2-afd4-8e670ef7bdd8	1	Bright Homes: New chat from Lucia Fernandez: Hola, ¿pueden darme un presupuesto para cambiar el calentador de... http://localhost:8081/r/XZBd03eS…	XZBd03eS	1	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.02465+00	accepted	SMb04f3c08f59b309e0e1ef2963832068b	delivered	\N	\N
01a2c142-59cb-7733-9c54-77a05e9222d0	01a2c142-59c8-7c2f-a228-ee9c8dcd2c1e	1	Bright Homes: New chat from Grace Lee: Your tech left his drill here yesterday. Should I hang on to it or drop... http://localhost:8081/r/hKTP5f7K…	hKTP5f7K	1	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:40.802544+00	accepted	SM0e5500e02a0b2328aa3f3c228686edf4	delivered	\N	\N
01a2c0eb-5948-7f41-97cf-4fd67a168969	01a2c0eb-5945-78b1-9592-d41cc9bf55b3	1	Bright Homes: New chat from Lucia Fernandez: Hola, ¿pueden darme un presupuesto para cambiar el calentador de... http://localhost:8081/r/MTldAJFA…	MTldAJFA	1	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.04231+00	accepted	SMb6c190063322237b006556327d54e039	delivered	\N	\N
01a2c0f3-9ab5-7dd1-8be0-3f3211c3e0a2	01a2c0eb-5958-74f9-96c6-82ad08e858b3	1	Bright Homes: Still waiting (55 min): Raj Patel: Found it, water's off. Thank you!! http://localhost:8081/r/e6erxhw7…	e6erxhw7	1	2026-12-29 08:38:40.038784+00	2026-12-29 08:38:40.061178+00	accepted	SMa44312cffec87880437899101443ab41	delivered	\N	\N
01a2c0f3-9ab6-7ea9-8f2d-2faa67180a86	01a2c0eb-5958-7312-b512-daf6cb9308c2	1	Bright Homes: Still waiting (55 min) (claimed by Alex Bright): Raj Patel: Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!! http://localhost:8081/r/7gP_thZn…	7gP_thZn	2	2026-12-29 08:38:40.038784+00	2026-12-29 08:38:40.061181+00	accepted	SM013b9a7bdde06891f3e239fcd34c9f1b	delivered	\N	\N
01a2c17b-2fef-7486-8dab-51ee37ee2b1e	01a2c17b-2fec-741e-b282-2ec5bc919fe8	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/1iP7aJzH…	1iP7aJzH	1	2026-12-29 11:06:45.609828+00	2026-12-29 11:06:45.618769+00	accepted	SMfbcdcb7eec76974ecfca9e0fc8b8f87a	delivered	\N	\N
01a2c148-c77c-7962-b614-70cb3f280b5e	01a2c142-5ada-7a26-b761-8684114d73ef	1	Bright Homes: Still waiting (88 min): Lucia Fernandez: Se la mando esta tarde cuando llegue a casa. http://localhost:8081/r/M9rW8CWZ…	M9rW8CWZ	1	2026-12-29 10:11:42.061631+00	2026-12-29 10:11:42.08105+00	accepted	SM55ca93d653f4fd69c80b4a3fd4024a74	delivered	\N	\N
01a2c148-c77b-7007-98ac-022a7cca6ac6	01a2c142-5ada-7f72-a9b7-28d5cf740348	1	Bright Homes: Still waiting (88 min): Lucia Fernandez: Se la mando esta tarde cuando llegue a casa. http://localhost:8081/r/VU3vlGat…	VU3vlGat	1	2026-12-29 10:11:42.061631+00	2026-12-29 10:11:42.081048+00	accepted	SM88611d6b395bda662a652c7deb82e50b	delivered	\N	\N
01a2c18f-58c4-7acf-9e5b-fdb2e1e39f79	01a2c18f-58c1-75cd-a037-c5e7f2941ae1	1	Bright Homes: New chat from José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy? http://localhost:8081/r/1pD1AmCf…	1pD1AmCf	1	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:46.809536+00	accepted	SMc955f6aae7a2a50e7389515225f52a0e	delivered	\N	\N
01a2c18f-58c3-748a-a991-9544f9712187	01a2c18f-58c1-7392-809d-e57e67b6b43e	1	Bright Homes: New chat from José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy? http://localhost:8081/r/NggP-AM2…	NggP-AM2	1	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:46.794513+00	accepted	SM0b83f0bdca504fd81ed9e5b435b0c8ef	delivered	\N	\N
01a2c16a-abdb-77ae-b287-cc8712de7954	01a2c169-c0d9-7997-86fe-b3ad6ac454e0	1	Bright Homes: Still waiting (29 min): Grace Lee: I'll be home until 2. See you then! http://localhost:8081/r/fFKPJCZl…	fFKPJCZl	1	2026-12-29 10:48:43.215129+00	2026-12-29 10:48:43.238693+00	accepted	SMc2c34eacd449f549ceae1d95ff4d2ed1	delivered	\N	\N
01a2c16a-abda-7631-ae39-b19cfcd23019	01a2c169-c0d9-79c9-a5d7-cc6e6f84f59d	1	Bright Homes: Still waiting (29 min): Grace Lee: I'll be home until 2. See you then! http://localhost:8081/r/FtvJKjpx…	FtvJKjpx	1	2026-12-29 10:48:43.215129+00	2026-12-29 10:48:43.238697+00	accepted	SM4c6c38b8d550e650f49abb8ba17e520c	delivered	\N	\N
01a2c16a-abe9-7099-8d71-81e036912930	01a2c16a-abd2-7dc6-80d4-7ace3e404388	1	Bright Homes: Urgent chat with Miguel Santos: Alex Bright claimed it http://localhost:8081/r/boP0sa0Z…	boP0sa0Z	1	2026-12-29 10:48:43.232492+00	2026-12-29 10:48:43.256388+00	accepted	SM6d837deb49d115fd40e89ad7f77eab69	delivered	\N	\N
01a2c199-7431-7f68-9ac1-dac7378ed5f8	01a2c198-85b2-7c6f-a3fe-67bba4b1d908	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/yhqFpMLQ…	yhqFpMLQ	2	2026-12-29 11:39:49.162478+00	2026-12-29 11:39:49.174064+00	accepted	SMfde23508a54b0ac790ce9bcc0d1d68ba	failed	30034	\N
01a2c142-59cb-72b1-917c-89138d99eab6	01a2c142-59c8-781f-9a59-c1ef96c5e65e	1	Bright Homes: New chat from Grace Lee: Your tech left his drill here yesterday. Should I hang on to it or drop... http://localhost:8081/r/xRnuQzfJ…	xRnuQzfJ	1	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:40.785211+00	accepted	SMfaef227acd3a85e6a48383ee22ec6b69	delivered	\N	\N
01a2c169-bf3b-77fe-afc1-a8c4a09ffa24	01a2c169-bf2a-7d93-8af4-f93eacb18756	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/pgtucdt7…	pgtucdt7	1	2026-12-29 10:47:42.643427+00	2026-12-29 10:47:42.661284+00	accepted	SM2c2d168b22c1e0f5a1961f3c20b8c283	failed	30034	\N
01a2c169-bf2d-786a-bc18-8973c000ebba	01a2c169-bf2a-734b-8f92-06b3667c8c11	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/4DbaOYoC…	4DbaOYoC	1	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:42.661271+00	accepted	SM514d191fcb57c2ca0aebeb56a4dbf589	delivered	\N	\N
01a2c173-d584-765a-93ca-1118b7cf7dcd	01a2c173-d582-7a33-b83e-5802108da178	1	Bright Homes: New chat: Are you open on Saturday? http://localhost:8081/r/p2qBS9bB…	p2qBS9bB	1	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:43.73826+00	accepted	SM37900f32b429cc28144c809c8a1b3231	delivered	\N	\N
01a2c173-d584-7cf0-b4dc-be7236568c2b	01a2c173-d582-7205-9875-f082699721ef	1	Bright Homes: New chat: Are you open on Saturday? http://localhost:8081/r/c6ugnJTS…	c6ugnJTS	1	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:43.72376+00	accepted	SM9919a0f9889ce391ad531f494272ed3c	delivered	\N	\N
01a2c169-bf2d-7359-8acc-e76c5136c0df	01a2c169-bf2a-7f3e-9619-c00b9e7da72e	1	Bright Homes: URGENT chat from Miguel Santos: Huele a gas en la cocina desde hace una hora. http://localhost:8081/r/UqbIovw2…	UqbIovw2	1	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:42.644683+00	accepted	SM520a841574f786c972a447461220673f	delivered	\N	\N
01a2c181-9ae0-7a05-bceb-14c90d53d2ed	01a2c181-9add-7ccb-b1eb-89ab4dfef280	1	Bright Homes: New chat from Emma Wilson: We're looking to put an EV charger in our garage. Can someone come ou... http://localhost:8081/r/VP7pIcxU…	VP7pIcxU	1	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.229429+00	accepted	SM7fc680dd971b0c2a1d052d9e2d9253f0	delivered	\N	\N
01a2c181-9ae0-7644-838b-6c511a18b09b	01a2c181-9add-7bbb-ae74-5484cd52c48b	1	Bright Homes: New chat from Emma Wilson: We're looking to put an EV charger in our garage. Can someone come ou... http://localhost:8081/r/DBUotB9I…	DBUotB9I	1	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.214673+00	accepted	SMb6721fc2d0f3acc8d4ce735df101f8e5	delivered	\N	\N
01a2c198-8490-7afa-8617-47d00fcd75b7	01a2c198-848e-740a-83a2-24c35a278023	1	Bright Homes: New chat: Hi, anyone there? Quick question about your rates. http://localhost:8081/r/m5u6hH0g…	m5u6hH0g	1	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:47.830699+00	accepted	SMd9ada8f59546ac3dcfe73256d8fc1b21	delivered	\N	\N
01a2c198-8490-76a9-ac68-80267c1c4dfc	01a2c198-848e-799a-8e4e-00090df46507	1	Bright Homes: New chat: Hi, anyone there? Quick question about your rates. http://localhost:8081/r/C70cn-uA…	C70cn-uA	1	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:47.845249+00	accepted	SM6f045af375ee127aea3f0a902ef036a8	delivered	\N	\N
01a2c199-741c-7f9c-84d6-9726dbc6eeb9	01a2c198-85b1-7311-96f1-fcfdadbff436	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/snyZIXZH…	snyZIXZH	2	2026-12-29 11:39:49.129759+00	2026-12-29 11:39:49.153884+00	accepted	SM70483f8c39d5512001bdd17208fc6ef9	delivered	\N	\N
01a2c199-7459-7d6d-ae14-0821b8287f16	01a2c198-85b1-7346-a0ea-d6f0981f24da	1	Bright Homes: Still waiting (11 min): José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir... http://localhost:8081/r/NFuig3F6…	NFuig3F6	1	2026-12-29 11:39:49.20219+00	2026-12-29 11:39:49.213939+00	accepted	SM4d724868faad3a22d143d496f44c4dcd	delivered	\N	\N
01a2c199-746e-7289-8077-c18dbdb3e1cc	01a2c198-85b1-713b-91e3-95a5a0260576	1	Bright Homes: Still waiting (11 min): José Navarro: Buenas, la lavadora pierde agua por debajo. ¿Pueden venir... http://localhost:8081/r/PWk3G-Ag…	PWk3G-Ag	1	2026-12-29 11:39:49.222764+00	2026-12-29 11:39:49.2345+00	accepted	SM41e8a808935001360779ececc587fcba	delivered	\N	\N
01a2c176-9a1f-7c0d-a39f-f7ab538c28b3	01a2c173-d6eb-7d26-9459-11eb1df6f657	1	Bright Homes: URGENT, waiting 9 min (claimed by Alex Bright): Miguel Santos: Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/2p1YuvT_…	2p1YuvT_	2	2026-12-29 11:01:45.106094+00	2026-12-29 11:01:45.127808+00	accepted	SM93bd7a8671bed86daa2ff1747db8e846	failed	30034	\N
01a2c176-9a02-7228-bfea-fb52eb3a83ee	01a2c173-d6eb-7792-b4ec-df5e10aca82c	1	Bright Homes: URGENT, waiting 9 min (claimed by Alex Bright): Miguel Santos: Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/d8Vxqrvl…	d8Vxqrvl	2	2026-12-29 11:01:45.074693+00	2026-12-29 11:01:45.097641+00	accepted	SM430af2dc54b1eb51d0d7b7e44b082a20	delivered	\N	\N
01a2c195-c350-7f9e-918a-e0bf4bac8131	01a2c195-c31c-75d6-8156-9b6e95ca42e3	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/GHYF9xCX…	GHYF9xCX	2	2026-12-29 11:35:47.275447+00	2026-12-29 11:35:47.286122+00	accepted	SMaaf2279d50f0804efe15745d9d22346d	failed	30034	\N
01a2c199-7403-76d4-bb80-85748843fb77	01a2c198-85b1-7f97-b42b-f40ef3424596	1	Bright Homes: URGENT, waiting 4 min: Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do? http://localhost:8081/r/AwOvpn2I…	AwOvpn2I	2	2026-12-29 11:39:49.110854+00	2026-12-29 11:39:49.12998+00	accepted	SM34de46962525fb7baacd691a0e05856f	delivered	\N	\N
01a2c176-9a02-7807-9b27-4b48b14b98d4	01a2c173-d6ea-7a17-955d-2baeafa47122	1	Bright Homes: URGENT, waiting 9 min: Miguel Santos: Ya estamos afuera. Ya vienen los bomberos. http://localhost:8081/r/nbn3Yki2…	nbn3Yki2	1	2026-12-29 11:01:45.074693+00	2026-12-29 11:01:45.113361+00	accepted	SMbaff461bf7425dea7fbbb5d0c0663c1d	delivered	\N	\N
01a2c195-c326-75e6-8bf8-9129a5f26138	01a2c195-c31c-72fe-963f-ffe941781799	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/3-ExbEB4…	3-ExbEB4	2	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.247723+00	accepted	SM3da599b199f6d02a24002ec4283024c3	delivered	\N	\N
01a2c195-c336-7e76-abc4-63e04684305e	01a2c195-c31c-7e0b-846c-99f8ca5c2853	1	Bright Homes: URGENT chat from Hannah Schmidt: Emergency! There's water dripping from the ceiling light in our hallway. http://localhost:8081/r/JCBPJqOa…	JCBPJqOa	2	2026-12-29 11:35:47.241855+00	2026-12-29 11:35:47.263295+00	accepted	SMeeec118cc16d559ce000b999beef3190	delivered	\N	\N
01a2c195-c37c-7b5f-b8b5-a8e58adee42f	01a2c18f-59f6-7370-a939-6e03c67942dc	1	Bright Homes: Still waiting (22 min): Emma Wilson: We're looking to put an EV charger in our garage. Can someo... http://localhost:8081/r/IB40UlPr…	IB40UlPr	1	2026-12-29 11:35:47.315359+00	2026-12-29 11:35:47.329614+00	accepted	SM29967c3b61062706648ffebeb14d277c	delivered	\N	\N
01a2c195-c38f-78ac-83a5-283190d66945	01a2c18f-59f6-7f62-84e2-11ce742be224	1	Bright Homes: Still waiting (22 min): Emma Wilson: We're looking to put an EV charger in our garage. Can someo... http://localhost:8081/r/pRcZBbzx…	pRcZBbzx	1	2026-12-29 11:35:47.335524+00	2026-12-29 11:35:47.347794+00	accepted	SM2c595c029ef22bfdb050a2d064106445	delivered	\N	\N
01a2c199-7667-703b-b1eb-7c026b69b56b	01a2c199-7664-7c98-a478-81b867c39365	1	Bright Homes: New chat from Ada: (photo) Here is a photo of the leak. http://localhost:8081/r/XrPkGxhE…	XrPkGxhE	1	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.764511+00	accepted	SM45a85d6931665d182753932703a99865	sent	\N	\N
01a2c199-7668-7168-bb33-533ef1c9e9ca	01a2c199-7664-7d6b-8ce7-46e8aa34d98e	1	Bright Homes: New chat from Ada: (photo) Here is a photo of the leak. http://localhost:8081/r/DOWkv4r_…	DOWkv4r_	1	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.744011+00	accepted	SM48606b48e388f4bdf85006bfa9c7df1d	sent	\N	\N
\.


--
-- Data for Name: audit; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.audit (id, at, actor_id, actor, action, target, detail) FROM stdin;
01a2bc04-f75e-797c-8dce-0e72227873e4	2026-12-28 09:39:31.806366+00	\N	first start	user.create	user:01a2bc04-f70e-77d7-889f-31811750d4f1	{"name": "owner", "role": "admin", "email": "owner@brighthomes.example", "active": true}
01a2bc04-f767-72eb-b5fb-bab8fb3eed4d	2026-12-28 09:39:31.815043+00	\N	first start	recipient.update	recipient:01a2bc04-f704-7504-81ec-a6a858a73630	{"user_id": {"to": "01a2bc04-f70e-77d7-889f-31811750d4f1", "from": null}}
01a2bc04-f8a3-766a-920c-d00330f9cee1	2026-12-28 09:39:32.131931+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	user.log_in	user:01a2bc04-f70e-77d7-889f-31811750d4f1	{"with": "password", "address": "127.0.0.1"}
01a2bc04-f8ae-7831-acbc-3751d90d789d	2026-12-28 09:39:32.142904+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	user.update	user:01a2bc04-f70e-77d7-889f-31811750d4f1	{"name": {"to": "Alex Bright", "from": "owner"}}
01a2bc04-f8f0-7efd-9199-78cc56b2aff6	2026-12-28 09:39:32.208541+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	user.create	user:01a2bc04-f8bc-7690-8215-2d8549e2a814	{"name": "Sofia Reyes", "role": "agent", "email": "sofia@brighthomes.example", "active": true}
01a2bc04-f914-7e48-a087-cb019f28b2d7	2026-12-28 09:39:32.244117+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	user.log_in	user:01a2bc04-f8bc-7690-8215-2d8549e2a814	{"with": "password", "address": "127.0.0.1"}
01a2bc04-f932-7821-af25-71beccf0e105	2026-12-28 09:39:32.274525+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	recipient.update	recipient:01a2bc04-f704-7504-81ec-a6a858a73630	{"name": {"to": "Alex Bright", "from": "Owner"}}
01a2bc04-f93c-7deb-b417-dd55886b5d5d	2026-12-28 09:39:32.284365+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	recipient.create	recipient:01a2bc04-f93c-7e59-a5ab-2dabb539aac3	{"name": "Sofia Reyes", "role": "manager", "email": null, "phone": "+1••••••••72", "types": null, "user_id": "01a2bc04-f8bc-7690-8215-2d8549e2a814", "position": 1, "verified": true, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2bc04-f945-7c01-9e4a-2bd0b87aba24	2026-12-28 09:39:32.29356+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	recipient.create	recipient:01a2bc04-f945-7b76-aa4c-d81844ddac5d	{"name": "Shop", "role": "manager", "email": null, "phone": "+1••••••••73", "types": ["new_chat", "urgent_chat"], "user_id": null, "position": 2, "verified": true, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2bc04-f94f-7880-a044-d50d86c6cc21	2026-12-28 09:39:32.303859+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	recipient.create	recipient:01a2bc04-f94f-7b92-9163-784ad9259f16	{"name": "After-hours line", "role": "manager", "email": null, "phone": "+1••••••••74", "types": ["urgent_chat", "offline_hours"], "user_id": null, "position": 3, "verified": true, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2bc04-f959-78e1-b26d-ac742e07bc8b	2026-12-28 09:39:32.313041+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	recipient.create	recipient:01a2bc04-f958-7dae-9f06-1eaf6c155196	{"name": "Tom (new)", "role": "manager", "email": null, "phone": "+1••••••••75", "types": null, "user_id": null, "position": 4, "verified": false, "email_when": "never", "quiet_hours": null, "text_after_s": 0, "disabled_reason": null}
01a2bc04-f962-7ded-9f15-5fe9154976b6	2026-12-28 09:39:32.322242+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	quick_replies.update	settings:quick_replies	{"titles": ["On my way", "Please send a photo", "What's your address?", "We'll call you shortly", "Prices"]}
01a2bc04-f96c-7c82-86dd-2c4c98a472c5	2026-12-28 09:39:32.332313+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	site.update	settings:site	{"widget": {"to": {"colour": "#0f6b66", "greeting": "Hi there! What can we fix for you?", "position": "end"}, "from": {"colour": "#0f6b66", "position": "end"}}, "allowed_origins": {"to": ["https://www.brighthomes.example"], "from": []}}
01a2bc04-f989-7534-ad13-50d4fa1a3c02	2026-12-28 09:39:32.3615+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	settings.update	settings:notifications	{"customer_texts": {"to": {"enabled": true, "countries": [], "terms_url": "https://www.brighthomes.example/terms", "privacy_url": "https://www.brighthomes.example/privacy", "daily_cap_segments": 100}, "from": {"enabled": true, "countries": [], "terms_url": null, "privacy_url": null, "daily_cap_segments": 100}}}
01a2bc04-f99d-7661-92c7-7214a3bc72e7	2026-12-28 09:39:32.381747+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	notifications.test	event:01a2bc04-f99d-7b97-a95d-3b3ddac6a243	{"event_id": "01a2bc04-f99d-7b97-a95d-3b3ddac6a243", "recipient_id": null}
01a2bc43-3f8c-74e9-9366-f40165059c1b	2026-12-28 10:47:33.516306+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.claim	conversation:01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	{}
01a2bc5b-f8b0-7a47-80c5-fc962a3cc588	2026-12-28 11:14:33.776559+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.close	conversation:01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	{}
01a2bcde-e6a3-73bf-8157-4572d08aecfe	2026-12-28 13:37:34.371685+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	conversation.claim	conversation:01a2bcd7-917d-759f-be84-c4930e17937b	{}
01a2bf18-5e67-7ea9-9547-50bb3598cb3b	2026-12-28 23:59:35.015842+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.close	conversation:01a2bcd7-917d-759f-be84-c4930e17937b	{}
01a2c020-fc46-7dc8-83cc-736a88eae1a5	2026-12-29 04:48:36.93409+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	conversation.claim	conversation:01a2c018-bd13-7adb-93a8-e5f0b487821f	{}
01a2c02c-e38b-7875-9392-a16e6c185f24	2026-12-29 05:01:37.035325+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.close	conversation:01a2c018-bd13-7adb-93a8-e5f0b487821f	{}
01a2c0be-7ace-7f43-8b77-9cda0e30898e	2026-12-29 07:40:38.478705+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.claim	conversation:01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	{}
01a2c0f3-986a-7118-9a37-d8aa0f855115	2026-12-29 08:38:39.466136+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	conversation.claim	conversation:01a2c0eb-593c-783c-b2fd-91f855e31585	{}
01a2c122-4e73-7fe5-86b6-923949dfea7d	2026-12-29 09:29:40.723246+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.close	conversation:01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	{}
01a2c148-c429-7505-9775-30ea5f6c44d8	2026-12-29 10:11:41.225025+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	conversation.claim	conversation:01a2c142-59c2-7037-9e82-daf88e703601	{}
01a2c16a-abc3-7f15-ac63-0427840af9c1	2026-12-29 10:48:43.203678+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.claim	conversation:01a2c169-bf1e-72f8-ae68-242debc6a7b4	{}
01a2c176-96c6-7deb-af85-143a71a27826	2026-12-29 11:01:44.262414+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	conversation.claim	conversation:01a2c173-d57c-7252-8a8e-766f2e78b9fb	{}
01a2c17d-f126-7e15-8aee-3bedcb1c5603	2026-12-29 11:09:46.150015+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	conversation.close	conversation:01a2c173-d57c-7252-8a8e-766f2e78b9fb	{}
01a2c199-771a-7cbc-9ad3-de0d91ef78b8	2026-12-29 11:39:49.914699+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	user.log_in	user:01a2bc04-f70e-77d7-889f-31811750d4f1	{"with": "password", "address": "127.0.0.1"}
01a2c199-7732-736c-a3f1-d5a03cb28623	2026-12-29 11:39:49.938237+00	01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	export.download	export	{"to": null, "file": "everything.jsonl", "from": null}
\.


--
-- Data for Name: blocked_numbers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.blocked_numbers (phone, blocked_at) FROM stdin;
\.


--
-- Data for Name: chat_numbers; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.chat_numbers (recipient_id, number, conversation_id, used_at) FROM stdin;
\.


--
-- Data for Name: conversation_extras; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.conversation_extras (conversation_id, asked_at, is_question_over, rating, rating_words, rated_at, rating_changes, customer_id, customer_name, imported_at, safety_seq, was_urgent) FROM stdin;
01a1804d-3168-71d5-a612-4864461a6d38	\N	f	bad	\N	2026-10-28 04:51:22+00	0	\N	\N	\N	\N	f
01a181d8-6930-7f0d-bf11-39afa4e23be6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a183ca-6d60-7070-9030-6f0d58ce11d5	\N	f	good	\N	2026-10-28 19:24:03+00	0	\N	\N	\N	\N	f
01a183a5-1e98-769f-ab1d-8cb63ee16201	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18497-e6f0-76e7-8879-f09afacd2744	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1836e-a548-7a85-bc70-53d089a156d1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1867b-ae98-70e5-9453-536c83549373	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a186d8-e9c8-7967-9861-5700c3d7f09e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18709-5068-72b9-b304-74ba33c436aa	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18734-0218-7990-a385-47de68a7491c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18848-aa50-7222-bb81-6fb87ae30174	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18efc-d628-717c-a518-e41a505e6a71	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18c13-0478-7182-a46b-b121dfc71780	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18de1-d4f0-76a4-8920-e135fcbf8cf9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a18dbb-edd0-75e6-8cd2-0515e90306b1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19385-2150-77f0-9e98-d4c176eca53c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a197cf-55f0-76e3-8807-46fa5b119fda	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a196b3-6670-7ca3-bfbd-7e431fff2479	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19832-3288-7694-8604-c808e63b3d91	\N	f	good	\N	2026-11-01 18:01:44+00	0	\N	\N	\N	\N	f
01a196ff-3c80-7353-9ebc-16981feb7b13	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19b12-1158-7e3d-8b77-7359f313abfd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19b74-70f0-76ec-8830-44f188ca52d9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19daf-a380-7452-9b73-451ab101ab85	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19b8d-4080-7707-be0a-2524e98db9d9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19b91-a968-71f8-b0a8-c52d2fd828c0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19d63-d928-7177-87c6-06e757d5b6ed	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19c24-19b0-7145-8980-c8fe5b084734	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a19bc7-c8e0-7abf-8f19-ae2f9973d571	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a2b3-3d10-7f41-ab35-e2d66e957219	\N	f	bad	\N	2026-11-03 20:23:03+00	0	\N	\N	\N	\N	f
01a1a1a3-24d0-7615-ac6d-ed59870ad4af	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a028-3500-7747-a474-b3e943183842	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a24b-3440-7a92-b3f9-252c9ee58505	\N	f	good	\N	2026-11-03 17:05:22+00	0	\N	\N	\N	\N	f
01a1a1cd-c2f8-7767-844c-a136b03fc6c2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a37e-3600-72fe-819f-643155b10520	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a0da-5e60-79be-89cd-0b3bb2783e0a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a1f5-2500-7342-9a43-d48179c8c6ef	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a04c-85e0-7c1d-9cf8-b0cb814a4d0b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a6e2-b5f0-713e-acf2-3bad78c9d200	\N	f	good	\N	2026-11-04 14:29:02+00	0	\N	\N	\N	\N	f
01a1a5ac-8f80-700f-9261-d12e78d7fe3f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a550-cf38-7b1c-bc9e-6c206ede9397	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a5cf-ea48-7cba-9a2c-7b8bef22e34f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a636-e1a8-748b-ba6e-b70e18da2618	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a7eb-09e8-70c7-ab84-5b8f4ed437ab	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a6d4-db10-7d32-840a-d8d71a8957da	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1a976-f560-7871-9c3a-83748c2f52f5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1aa6a-7550-7fcd-bdb9-28a77c5e7602	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ac2d-b8c0-794e-9c9f-fa44fb540647	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1aaeb-26a0-7f0f-a672-f812193f9b81	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1aaf1-dd60-7e76-806b-7be0d020db73	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b147-3bb0-7f04-bae4-579154a4fa43	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b308-c5b8-78bb-a885-95cc0280902f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b050-3180-757f-a925-558a9465e06c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b02d-c8e8-7d36-b35a-4b514e0b7f29	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1afd4-b820-70b4-a088-c9abd956066c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1afcb-5d98-7406-8b05-17e35e05f80f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b246-8340-7d77-b46d-0ce5b727b91e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b02a-0fc8-78e8-ad6d-e6a862ca66d9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b534-ecb8-74cf-a3b3-239161aa9fe9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1b915-0548-7d14-8593-eb994211b98e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c158-5ca0-7421-874f-223b7ffb227c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c17d-1ae0-79bb-8556-818b7e0bf54e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c102-c290-719a-ae1b-bb28c8562e95	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1bff1-8558-72c0-9650-f7364d19130d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c073-6b40-7abb-abad-efb352ef2ee2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1bfe5-5440-7c73-b763-78f0876e8fc3	\N	f	good	\N	2026-11-09 11:02:14+00	0	\N	\N	\N	\N	f
01a1bf84-3110-7ff5-9db4-1055cf7f9105	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c34c-4d00-76c7-99b6-a807a7a0d7b3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c4a8-8970-70c6-a554-f4a3a401a0b9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c696-99e8-7226-8b05-1bb5d2ad6ac5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c415-fdd0-7242-a03e-e101f0321356	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c515-e970-717e-bc07-c75663e60b93	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c683-7f48-7cdb-a95f-8620d0b84d51	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c464-96e8-7d2c-81f9-d70f306ab596	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c79e-6910-7586-9733-6294cc669bed	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c5aa-0768-771b-a4ce-632a9317c62f	\N	f	good	\N	2026-11-10 14:05:16+00	0	\N	\N	\N	\N	f
01a1c4bb-1f40-79ac-94c3-f4c43f1d80dd	\N	f	good	\N	2026-11-10 09:37:13+00	0	\N	\N	\N	\N	f
01a1c95e-12a0-7dd4-8e9b-098a50bd3b0d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1cbb1-da28-7fc3-80f9-3f3271d04a60	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c9f1-f9e8-779a-b7d2-d9e9de168cdd	\N	f	good	\N	2026-11-11 09:52:01+00	0	\N	\N	\N	\N	f
01a1ca4c-9150-7605-966d-ae5a09d5575d	\N	f	good	\N	2026-11-11 11:35:18+00	0	\N	\N	\N	\N	f
01a1cc1c-b988-768a-abe7-4cd5b776b1d3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1c87e-5160-768a-9b4a-c1c0d8929da8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1cede-3700-7eeb-a9bb-aa1d805c9b26	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ce9a-a238-7665-bb62-993e6bf28459	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d02c-6d98-7d56-be6b-f3f3d339cc1a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d025-bac0-77c8-8aa1-089ca0f470a6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1cfc0-1f08-72e2-b2b3-9ad8378bfd42	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1cece-c5e0-7f35-98a7-089aa8a4c314	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d016-8438-7eee-b424-e2272c1c4a45	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ceaf-e788-7af4-9f1c-59c9a01b5952	\N	f	good	\N	2026-11-12 08:02:17+00	0	\N	\N	\N	\N	f
01a1d0e5-e228-7eca-8779-b364134e3ed6	\N	f	good	\N	2026-11-12 18:16:31+00	0	\N	\N	\N	\N	f
01a1cef7-77d8-774e-88a3-9b3705579c5a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d5ea-5a60-7754-9fa5-9e5b18d9f527	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d3d1-b778-7614-8799-c08fa1eb49ee	\N	f	good	\N	2026-11-13 07:53:05+00	0	\N	\N	\N	\N	f
01a1d47d-baa0-7f43-befb-853ec7117d55	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d529-cd68-7ba4-b101-8b26c40220c0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d5ed-5be8-71e5-9c22-914873e79bc6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d5f7-7da8-77a2-ba62-012d11b17d35	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d58d-e668-790a-ad4b-09d4741daf5e	\N	f	good	\N	2026-11-13 15:58:43+00	0	\N	\N	\N	\N	f
01a1d47b-0f08-737d-8677-017c5678cad2	\N	f	good	\N	2026-11-13 10:57:28+00	0	\N	\N	\N	\N	f
01a1d433-e448-754f-8b49-a11d2b036a7d	\N	f	good	\N	2026-11-13 09:44:44+00	0	\N	\N	\N	\N	f
01a1db49-23b0-72ea-948d-0d82c5c1827c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1d984-f1f8-7310-b2af-0bc2fc615135	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1dd23-d720-7b68-8ba4-327abcf34194	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1df1f-e1b8-7955-8316-3f7f6efa3e07	\N	f	good	\N	2026-11-15 12:42:28+00	0	\N	\N	\N	\N	f
01a1e5c7-82a0-7473-9d61-49e8021dabcf	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1e66b-6b90-7ca3-b945-e96d0432f3cf	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1e4a8-4760-7bb4-9fe9-24ab5847983c	\N	f	good	\N	2026-11-16 14:30:45+00	0	\N	\N	\N	\N	f
01a1e442-1738-7d88-bc80-095e08affe2f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1e302-0d88-7318-b78e-454f3d18d52c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1eb87-4040-7667-b5b7-6fedc7a137af	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1e859-4d28-7bf0-a7ef-794f48b9cfa2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1e8e7-1608-78c0-ab8d-0bcaefe3b1fc	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ea9e-43b8-7f32-9b66-72600f83634b	\N	f	good	\N	2026-11-17 18:07:16+00	0	\N	\N	\N	\N	f
01a1eacd-fa90-7b93-b7aa-6dea25b6d64f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1eaf7-3540-73bf-8398-10a052d5dea0	\N	f	good	\N	2026-11-17 19:53:28+00	0	\N	\N	\N	\N	f
01a1e974-4e60-7723-9ad3-a91711793923	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ee79-9988-73bc-9432-48929f24fd57	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1efad-5e98-792b-986e-2f7c175a433e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f032-9810-76c0-a4d0-eb45e033bc25	\N	f	good	\N	2026-11-18 20:31:41+00	0	\N	\N	\N	\N	f
01a1f00b-1ab0-78dd-9ba5-d1e2ee6f1144	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1edf9-51b0-77ee-a66d-32d7df93188d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1ec79-1a50-7cd5-a048-9a3749e9465f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f2cb-5fa8-7f22-b6ab-51d0d4537ce6	\N	f	good	\N	2026-11-19 08:14:49+00	0	\N	\N	\N	\N	f
01a1f552-06a0-743f-86c7-0375cc5db860	\N	f	good	\N	2026-11-19 20:12:01+00	0	\N	\N	\N	\N	f
01a1f2e0-f318-7373-8c11-f7d5e781e064	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f4dd-9220-7282-9ebc-4b94987d6c0f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f359-0d30-7634-9069-286e1c522a94	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f7b1-bcd8-71eb-ba45-ad01be5d5c63	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f7fc-3358-7e9b-b032-92bf3966d56a	\N	f	good	\N	2026-11-20 08:29:19+00	0	\N	\N	\N	\N	f
01a1f8a0-2fd0-70c6-af19-4a7617dbf564	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f9c1-7e50-75af-9adc-10b9d2d9c01b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1fa55-2718-7e4e-a021-a79f6df8a1f3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1f861-bb88-7c39-b1f5-af0fa3bb4f93	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a1fd17-e8c8-709e-b9f2-db1e3ba3c029	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20554-3b40-7020-8453-016ae1200df3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a202a5-c0f8-7faa-b0ea-3f2815cedbfe	\N	f	good	\N	2026-11-22 10:08:16+00	0	\N	\N	\N	\N	f
01a20295-cef0-7454-8d12-01ed4d761258	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20858-b140-7384-bfa6-e9b3bbaf61bf	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20937-e9c8-70cb-9d3b-97e9c26f46e1	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a209db-de70-7d17-91a0-6da8a3c53a85	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a209d1-62d8-7bdd-a957-8db5b8d46080	\N	f	good	\N	2026-11-23 19:50:57+00	0	\N	\N	\N	\N	f
01a2075f-af28-7f3f-82d4-efdd1a780b42	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a207a0-61a8-735f-8549-d60cad7f390e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20954-9988-7b08-b4f5-90c6cfe8c319	\N	f	good	\N	2026-11-23 17:16:05+00	0	\N	\N	\N	\N	f
01a20ea1-ee18-7120-9184-41639291a5fe	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20cee-8928-7af4-999f-ed1d4a520a83	\N	f	good	\N	2026-11-24 10:12:12+00	0	\N	\N	\N	\N	f
01a20d2e-1a98-7e86-bea2-c17497b2150a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20d57-bec0-7c95-8608-b36cf8f9b1d4	\N	f	good	\N	2026-11-24 11:58:10+00	0	\N	\N	\N	\N	f
01a20cdc-1e50-7abb-b2f9-e24bc9a8a904	\N	f	good	\N	2026-11-24 09:45:31+00	0	\N	\N	\N	\N	f
01a20d48-5570-766a-94df-e5280c2c5b1f	\N	f	good	\N	2026-11-24 11:51:59+00	0	\N	\N	\N	\N	f
01a20dce-d320-7b08-bf23-6b0793e39424	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20cbe-a758-75cf-840e-6002afe9b820	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20e2e-8ef0-78f7-80c5-37b9b7b86b52	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a20b6f-0d48-7cd0-8233-7b1fccb10275	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2125b-1200-7f4e-972b-75d88f6feb5d	\N	f	good	\N	2026-11-25 11:19:24+00	0	\N	\N	\N	\N	f
01a21294-b3e8-73d9-acd8-fcc12d6e47f5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a212f3-5e48-78ad-a08a-c8be367a1cf7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a213da-8610-70dd-a13d-b27b35d96e8d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2119a-4a70-7c26-880a-f2f30f0084be	\N	f	good	\N	2026-11-25 07:51:20+00	0	\N	\N	\N	\N	f
01a21759-4c90-7a94-afd8-802ce1dfc4b1	\N	f	good	\N	2026-11-26 10:36:38+00	0	\N	\N	\N	\N	f
01a21785-61b8-75c4-94ca-183dd99f17a4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2195b-2388-7850-8915-242f42bf46db	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21789-45d0-7755-ac2d-4cf91157e2b2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a216f8-4c88-7dc9-8c7f-2b3d9c627666	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a217db-26c0-7807-ae41-eb5f199db705	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21842-fcc8-7fbf-af64-01bc716c6827	\N	f	good	\N	2026-11-26 14:51:35+00	0	\N	\N	\N	\N	f
01a216f4-6488-75d8-846e-755ddaff36d7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2172c-29e0-7883-a6f0-cd67930e057c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21c56-4ea0-7c06-ad33-bd0d08ed1787	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21c12-7f40-7745-815d-4cce872f8f7d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21e54-12a0-7278-8777-45128758bf91	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21bc9-9f00-76bd-8f79-f461c820c0ac	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a21ac4-b9f0-7da0-ba13-4ef85629a527	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a22261-74f0-78e6-96a5-2a5f7e0fb681	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2232c-c7b8-79e3-a88e-175386b2d9f3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a221a9-92b8-7bbc-89b4-45adb84254a3	\N	f	good	\N	2026-11-28 10:43:28+00	0	\N	\N	\N	\N	f
01a222c9-1c18-7ffe-9a0a-aa8a2830732b	\N	f	good	\N	2026-11-28 15:53:59+00	0	\N	\N	\N	\N	f
01a226fb-2150-761d-808c-ea23d4b34f35	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2265e-6068-7311-af8e-94977ba4dd7d	\N	f	good	\N	2026-11-29 08:37:40+00	0	\N	\N	\N	\N	f
01a22b1f-d460-7159-9d51-83b1684e2d9a	\N	f	good	\N	2026-11-30 06:44:24+00	0	\N	\N	\N	\N	f
01a22b49-fd58-799e-b352-c5e2bc62a3e9	\N	f	good	\N	2026-11-30 07:38:03+00	0	\N	\N	\N	\N	f
01a22c59-36f0-7f07-a148-791fc88b1831	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a22b32-b850-77f8-8af9-2578b3bce181	\N	f	good	\N	2026-11-30 07:08:58+00	0	\N	\N	\N	\N	f
01a22c29-d220-711c-947f-84e33634c015	\N	f	good	\N	2026-11-30 11:38:40+00	0	\N	\N	\N	\N	f
01a231ba-7910-712b-8e60-5a19e81ac050	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a233a3-a788-72e4-ba95-7b52ee537772	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a232b6-1720-7475-a672-e589003c0fa5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2324c-1a50-739e-bf97-477d97d72b5e	\N	f	good	\N	2026-12-01 16:11:27+00	0	\N	\N	\N	\N	f
01a23041-1b98-71b5-aeea-bd4a4e0c5bbe	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23093-2780-76fe-bbb9-aa787ff79265	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a230bb-7fa0-7cca-ae7e-4569e199357e	\N	f	good	\N	2026-12-01 08:54:38+00	0	\N	\N	\N	\N	f
01a23627-fcc0-735a-800b-08a372cac756	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a237bb-9510-7876-aaac-219e08a2e2fd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a237c7-50f8-79a8-b5ac-d1df1da20024	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23615-c898-7814-935e-35a43d9b23f6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23805-2900-7d28-8bcd-81ddabe68ab9	\N	f	good	\N	2026-12-02 18:59:40+00	0	\N	\N	\N	\N	f
01a23d64-0da8-7650-a13c-e8cfc0efea45	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23d6b-7818-7015-b94d-947d7141adcb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23d70-0bf8-7f87-8e78-b15b4e7ae496	\N	f	good	\N	2026-12-03 20:27:05+00	0	\N	\N	\N	\N	f
01a23aa0-1f30-77f8-bfe5-61d4f6dfbe0c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23bdb-6df0-711b-b1be-3513ed813652	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23af0-db28-7330-9ae7-270fcffc11db	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23c62-8010-7397-9f03-1127e5355bd3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23fe9-1690-7522-85ca-ec9b9e843c78	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a23fc8-adb0-78da-a876-6344af605149	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24164-d950-75fa-a15a-cf9d0b73de5c	\N	f	good	\N	2026-12-04 14:32:18+00	0	\N	\N	\N	\N	f
01a2422b-d2d0-7cd4-aac4-e3bdab372ef2	\N	f	good	\N	2026-12-04 18:09:20+00	0	\N	\N	\N	\N	f
01a246d7-3a40-725a-805e-54be5eca27ed	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24b94-06d0-7387-b660-cfb772eed1f2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24a51-45d0-7a21-8850-da180ff8a1e0	\N	f	good	\N	2026-12-06 08:12:15+00	0	\N	\N	\N	\N	f
01a25024-e160-7682-a201-270e8e8a4466	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25174-9e98-7453-bf47-57c4f2c33f45	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25034-0c30-7850-bfb2-e5c569fb1fbe	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24f7a-1aa0-7941-b0d4-77d99fb0c5c8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a251e6-30d0-70a1-8a31-5952dde6be98	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2514d-1198-712e-96af-17ec897b8d6e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24f95-b508-7e4d-a282-689890c5aae6	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a24f95-8628-79ce-9c25-daceac21d013	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25587-c190-7962-b9c8-c433ca4df13e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2544a-09a0-76dc-a246-5b568c8b390a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a257cc-cf90-7aa5-9694-6a4432d29209	\N	f	good	\N	2026-12-08 22:57:03+00	0	\N	\N	\N	\N	f
01a2565e-8608-75bd-b73e-f81a2038c553	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a256f1-ade8-7ea3-b2cb-2419915cf4ed	\N	f	good	\N	2026-12-08 19:08:07+00	0	\N	\N	\N	\N	f
01a25375-0e30-73b3-9c23-f1306d852277	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25b35-4338-7efd-9421-87feb568e442	\N	f	good	\N	2026-12-09 14:50:23+00	0	\N	\N	\N	\N	f
01a25a61-ab40-7227-b29e-72355395c717	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a259f6-9d00-70d1-a781-9cd3b3809d0f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25978-83c0-7b6e-a07c-66760a4366dd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25a03-2fc0-799b-b3b9-836519a0bb9e	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25be9-b688-7fbf-8f5c-718f23e6672c	\N	f	good	\N	2026-12-09 18:09:29+00	0	\N	\N	\N	\N	f
01a25981-f9a0-7f45-860b-cc3867461967	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a25e8e-41d8-7c5d-9911-6d5f7ce78793	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a260ae-81f8-7f9b-93ee-7d4fc323ea60	\N	f	good	\N	2026-12-10 16:29:06+00	0	\N	\N	\N	\N	f
01a25dc7-cd28-75a1-9e70-f1015b08597a	\N	f	good	\N	2026-12-10 02:59:20+00	0	\N	\N	\N	\N	f
01a25dba-d0f0-7225-9372-cec9f76575eb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2616e-d458-7f88-b299-ffd47882cedf	\N	f	bad	\N	2026-12-10 20:56:26+00	0	\N	\N	\N	\N	f
01a264b8-36e0-75dd-b9eb-4122f4b65cb0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2644a-32d0-78b8-8295-78261505dc78	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2644d-8660-7a4c-a793-d9b35a871a14	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a26727-23a0-76ed-944c-6ee9fa800b8f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a26543-11c0-774e-bc6d-75c3435b9ce5	\N	f	good	\N	2026-12-11 13:44:02+00	0	\N	\N	\N	\N	f
01a2661c-c438-7bf1-81c2-e688a1c795dc	\N	f	good	\N	2026-12-11 17:42:05+00	0	\N	\N	\N	\N	f
01a264bb-7eb8-7db9-aab6-509568ab2481	\N	f	good	\N	2026-12-11 11:13:41+00	0	\N	\N	\N	\N	f
01a26941-6880-7234-a0a1-82fd0754a319	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2690a-9d28-7998-b1b8-cb645fb873e2	\N	f	good	\N	2026-12-12 07:26:41+00	0	\N	\N	\N	\N	f
01a26811-c608-7010-a5d7-fb2adc9cdefb	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a26fcc-de78-79cb-9836-28f0cabc6b73	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a26ef9-c768-7b98-9adb-62a98bcd3366	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a270cd-0898-76c9-83af-70c7773b9699	\N	f	good	\N	2026-12-13 19:52:19+00	0	\N	\N	\N	\N	f
01a27515-e190-7773-9748-31fea5664945	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a273bf-17a8-7446-93ca-aeecb7190771	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2739e-f518-7257-808e-45e83af59778	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27392-6640-7ca5-b3f7-86f9dfc0bf9f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a273ad-b670-70c9-8e3d-b06c6a0d3d32	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a273bc-d588-7d69-afe6-ecfac6733a17	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a273b9-4f30-7844-99d2-0a006def3591	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27425-7a98-7359-ad46-6eb8db7f24a3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27afe-8fa8-7689-a9f8-838c117be068	\N	f	bad	\N	2026-12-15 19:32:23+00	0	\N	\N	\N	\N	f
01a27775-baf0-75a0-81e9-59c53545c1c4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27b19-5338-7a42-bce5-cd8d56dc810b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2788f-7fc0-70b7-9802-847ce601742a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2797a-ce08-707a-bef8-f9f126a96e45	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27937-ecf0-754d-be2b-8c51865330ce	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27919-06c8-70b6-b0a5-3c490b8c4ca5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27eec-c198-72be-b1e4-f17778a34ea3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27df2-34f8-7697-8b38-43177446f8be	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27d7b-3808-7e19-bf12-a832c91966c7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28102-c0b8-7bed-82cc-159fc87312c2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a27dfb-4930-7b69-9559-51387840d4c2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28043-83b0-787e-a9c0-5dce91031696	\N	f	good	\N	2026-12-16 19:48:06+00	0	\N	\N	\N	\N	f
01a28006-bd18-7299-9bf1-5d837f59a084	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28319-15c8-7b95-a7aa-8fd5012e9acb	\N	f	good	\N	2026-12-17 08:48:07+00	0	\N	\N	\N	\N	f
01a282bf-b2f8-79ec-b12e-7e706020d13c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2839b-3e18-7ac7-a6d8-235b9a0fcda7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28367-9b58-75f9-8362-f2759f475798	\N	f	good	\N	2026-12-17 10:10:20+00	0	\N	\N	\N	\N	f
01a283db-9e90-76a0-a675-549ecc3463ef	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a287fb-2568-7edb-a22b-da7e0b017a53	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28b41-1138-7fb3-aec4-68b08e43a2a2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2883f-6de0-7f41-bb04-6d12d735463b	\N	f	good	\N	2026-12-18 08:44:44+00	0	\N	\N	\N	\N	f
01a286e8-6d48-7e7b-b1e8-5e9101dce657	\N	f	good	\N	2026-12-18 02:34:54+00	0	\N	\N	\N	\N	f
01a287ce-06a0-7b83-9ff8-13980bd112f0	\N	f	good	\N	2026-12-18 06:46:08+00	0	\N	\N	\N	\N	f
01a2891b-5aa8-721d-914c-2233dc00cd81	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2889f-6448-7c4a-8031-f1d6eb8a477f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28817-e8b0-722e-a45c-cd48b2b33310	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a289bb-0990-79f5-ba7b-5e1621c0d129	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28d85-0dc8-7409-adae-3debbafa1769	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28f87-0bd0-7a25-b691-b3089c76f26c	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28e88-8790-74f6-ac56-128950c789cf	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a28f41-1d78-727f-928b-a6531b879136	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a293e4-dfe0-726e-925b-0f2a25be4e70	\N	f	good	\N	2026-12-20 15:00:57+00	0	\N	\N	\N	\N	f
01a293cc-00b0-7354-966b-25714df5e3e9	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29470-10b0-7326-a8ef-ca0f1cd1a88b	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29995-a190-7584-a4a6-e34811814024	\N	f	good	\N	2026-12-21 17:31:08+00	0	\N	\N	\N	\N	f
01a297eb-cdd8-7004-b20f-0d4d68f0bac2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a298d5-a138-79e8-b433-16d25c7a1d95	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2978e-d128-76cf-be03-b29b659c8a33	\N	f	good	\N	2026-12-21 08:07:44+00	0	\N	\N	\N	\N	f
01a29825-1200-75fd-a9a9-4d205e31fd97	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a297a5-acb8-7beb-85aa-31267a8a5446	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a299bf-e9c8-76c1-b376-4f8e2686cbc3	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2998b-9358-74c3-aaaa-3f3f310365eb	\N	f	good	\N	2026-12-21 17:21:13+00	0	\N	\N	\N	\N	f
01a29aa5-19a8-7f25-b4c1-9646c168525a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29960-1e58-715c-9b78-681107691408	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29ec7-e088-7a01-a7ce-8667e250a7d4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29ec9-a5a8-72fb-b5c2-751d7a6eb5c4	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29d28-bf18-7ce8-a864-ad036d05d7b5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a29d6a-1990-7e04-bcbd-3ca4cee944e2	\N	f	good	\N	2026-12-22 11:23:16+00	0	\N	\N	\N	\N	f
01a29ff2-e750-765f-9cf2-b2ac7b69b869	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2a3d1-7940-7ba3-a120-3bd7762341db	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2a1e9-c998-780d-83e7-4ab01284fa80	\N	f	good	\N	2026-12-23 08:24:19+00	0	\N	\N	\N	\N	f
01a2a1ac-89e8-7d4f-bedd-81b95b1a8f75	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2a415-63f8-7b22-bdff-6930539d3f05	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2a4f4-4e60-7f40-927d-84c04b91964a	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2aa43-73c8-7a5b-ad1e-2f446d5b490f	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2a956-9328-7e25-ac39-198d5e048814	\N	f	good	\N	2026-12-24 19:02:39+00	0	\N	\N	\N	\N	f
01a2a764-e100-7bbd-9c03-0af5d6151838	\N	f	good	\N	2026-12-24 09:58:19+00	0	\N	\N	\N	\N	f
01a2a971-4718-75d1-9aa4-51c786736510	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2ade6-ba08-778e-8879-4e1a4a771755	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2ac4f-d210-730b-bb05-b9d224346bae	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2ae7a-d030-7e92-a4d3-5db1d0340d38	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2acd3-1788-7e67-be76-dc8bc4a07497	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2ae76-c8f0-7b4e-ad08-318626b770b8	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2ac63-65c8-72b9-a3cf-ad6a0b7a3b2b	\N	f	good	\N	2026-12-25 09:12:45+00	0	\N	\N	\N	\N	f
01a2b2f1-e130-7602-bb8c-eff02fac4ac2	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b337-0850-7295-8489-43a7cb71a0e7	\N	f	good	\N	2026-12-26 17:02:28+00	0	\N	\N	\N	\N	f
01a2b196-2d78-7205-b1ed-0ddf49eeb5f5	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b2f7-4030-75eb-bec5-b2e4d331b9fd	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b7a2-b358-785a-adae-27d32b5cced0	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b569-3648-780e-b2a5-b90fc9260228	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b813-5b30-78d6-b7cc-a044b4b59085	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2b6b5-ced0-7f89-acd2-795687b51e0d	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2bbb0-ec80-772c-9b7f-205351dfb7a7	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
01a2bbc5-9d60-7d49-80da-2e2b2ed87f93	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f
\.


--
-- Data for Name: conversations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.conversations (id, start_client_message_id, token_hash, status, name, email, phone, page_url, locale, created_at, last_seq, last_message_at, waiting_since, urgent_since, assignee_id, taker_id, first_reply_at, closed_at, unassigned_due_at, unassigned_repeat, seen_by_visitor, seen_by_agent, known_email, known_phone, told_seq, added_due_at, unreached_seq, is_blocked, hand_over_id, handed_over_by, auto_due_at, group_id) FROM stdin;
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2c199-34aa-7011-93d0-4939e32d59da	\\x96d255700a9d1ec3f065a2a980e6546900ac8ac78eb9190ec2a88c74f6792586	closed	Daniel Kim	daniel.kim@example.com	\N	https://www.brighthomes.example/services/heating	en	2026-12-28 10:39:32.907333+00	5	2026-12-28 11:08:33.739503+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-28 10:47:33.544214+00	2026-12-28 11:14:33.776559+00	\N	0	4	4	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bcd7-917d-759f-be84-c4930e17937b	01a2c199-383c-70c9-afd8-6c62e27c4896	\\x36d165f7010651f8230faf80304636230179fb0a8c5080caddbb3acab0c3ec69	closed	Carmen Ortega	\N	+1 415 555 0134	https://www.brighthomes.example/es/contacto	es	2026-12-28 13:29:33.821213+00	4	2026-12-28 13:49:34.970185+00	\N	2026-12-28 13:29:33.821213+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-28 13:37:34.430568+00	2026-12-28 23:59:35.015842+00	\N	0	4	4	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c142-59c2-7037-9e82-daf88e703601	01a2c199-5361-7b1e-8a64-c41988c06797	\\xe70217392527ae2174d5f5d358772d77b7885a8e02f0e8130067699619e30d95	open	Grace Lee	\N	+1 415 555 0119	https://www.brighthomes.example/contact	en	2026-12-29 10:04:40.77041+00	3	2026-12-29 10:19:42.588452+00	2026-12-29 10:19:42.588452+00	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-29 10:11:41.251629+00	\N	\N	1	2	2	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2c199-4292-7936-8b05-3ea7fc46a800	\\x684edb275d95000d87f186c1f8d599548e763863f7fa6864cc880a12cb1002ce	closed	Olivia Brown	olivia@example.com	\N	https://www.brighthomes.example/prices	en	2026-12-29 04:39:36.467495+00	3	2026-12-29 04:54:37.004805+00	2026-12-29 04:54:37.004805+00	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-29 04:48:36.955337+00	2026-12-29 05:01:37.035325+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2c199-487d-7287-a75a-d6f7bab63056	\\xdbb2b90d5799b5a0cff8ecb32178795aee6298ebc5cbd1f755d424ac1c403637	closed	Raj Patel	\N	+1 415 555 0177	https://www.brighthomes.example/services/plumbing	en	2026-12-29 07:39:37.982526+00	5	2026-12-29 09:15:40.68791+00	2026-12-29 09:15:40.68791+00	2026-12-29 07:39:37.982526+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-29 07:40:38.523818+00	2026-12-29 09:29:40.723246+00	\N	0	4	4	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2c0eb-593c-783c-b2fd-91f855e31585	01a2c199-4c7b-767c-a016-bdea141c8bbd	\\x387ed397333c844b9276256d9b78b2f6879caf70d03b387072aa23911b486ac0	open	Lucía Fernández	lucia.f@example.com	\N	https://www.brighthomes.example/es/servicios	es	2026-12-29 08:29:39.004709+00	3	2026-12-29 08:43:40.572401+00	2026-12-29 08:43:40.572401+00	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-29 08:38:39.490703+00	\N	\N	1	2	2	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a18709-5068-72b9-b304-74ba33c436aa	cfbeb417-8353-4d3f-8c5b-d4d8c7c502c5	\\x56efb8a9daf03a6a58864db58b14cadd8c29d949c2a7a0da595a78f1764fa77a	closed	Elena Rossi	\N	\N	https://www.brighthomes.example/contact	en	2026-10-29 09:41:37+00	2	2026-10-29 09:43:53+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-29 09:43:53+00	2026-10-29 10:03:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2c199-5a9d-7fe8-85a9-5cb1458f3dd4	\\x4ec273943d708ae98b3b4fcb7b82f30fba28b25078a922ca89de69c958b4a01a	open	Miguel Santos	\N	+1 415 555 0188	https://www.brighthomes.example/es/contacto	es	2026-12-29 10:47:42.622304+00	4	2026-12-29 11:06:45.598368+00	\N	2026-12-29 10:47:42.622304+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-29 10:48:43.250768+00	\N	\N	0	4	4	\N	\N	3	\N	0	f	\N	\N	\N	\N
01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2c199-6895-75ba-bcde-1b7787a233f3	\\x3a3bd651f1feebbb9fe814c12d79d2a9f2392727ad4791372656613602c73ada	waiting	Emma Wilson	emma.wilson@example.com	\N	https://www.brighthomes.example/services/electric	en	2026-12-29 11:13:46.198301+00	2	2026-12-29 11:20:46.747575+00	2026-12-29 11:13:46.198301+00	\N	\N	\N	\N	\N	2026-12-29 11:58:00+00	2	0	0	\N	\N	2	\N	0	f	\N	\N	\N	\N
01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2c199-5edb-7163-b631-165d2d5bb01a	\\x570d2206e10017a3cda57018cbfdf6a766fb752911f64c71431df66da949d51d	closed	\N	\N	\N	https://www.brighthomes.example/	en	2026-12-29 10:58:43.708671+00	3	2026-12-29 11:02:45.556012+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-29 11:01:44.282351+00	2026-12-29 11:09:46.150015+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18734-0218-7990-a385-47de68a7491c	4c079b99-d9d7-4040-80ab-f8fdd0241be7	\\xdc8a8b0d60457c43f3aaa243a8c7edb5b342c822b50518a2376cc4b1420384d1	closed	Chloe Chen	\N	\N	\N	en	2026-10-29 10:28:15+00	2	2026-10-29 10:30:02+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-29 10:30:02+00	2026-10-29 10:50:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2c199-6c8e-7c26-bd34-c2c529dd1216	\\x06920e093795aed353a5901f2c15d417dff74e539ba1409150e85129d529d95a	waiting	Hannah Schmidt	\N	+1 415 555 0142	https://www.brighthomes.example/contact	en	2026-12-29 11:35:47.215662+00	2	2026-12-29 11:37:47.782266+00	2026-12-29 11:35:47.215662+00	2026-12-29 11:35:47.215662+00	\N	\N	\N	\N	2026-12-29 11:45:00+00	1	0	0	\N	\N	2	\N	0	f	\N	\N	2026-12-29 11:40:47.215662+00	\N
01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2c199-6ad9-7035-a16f-8225b5ee6287	\\x5b4de85a13fce475bd3c8b77afa5d3e04a29aa21c14cff1a862aa6b82c9f121d	waiting	José Navarro	\N	+1 415 555 0161	https://www.brighthomes.example/es	es	2026-12-29 11:28:46.778389+00	2	2026-12-29 11:28:46.778389+00	2026-12-29 11:28:46.778389+00	\N	\N	\N	\N	\N	2026-12-29 11:48:00+00	1	0	0	\N	\N	2	\N	0	f	\N	\N	\N	\N
01a1804d-3168-71d5-a612-4864461a6d38	c60c16b6-5a8b-4f2d-bcf8-e83baef8bb42	\\xae9f2238bd3d2034ac785ca09d30797236a867997061858f72da2b63114ec1e8	closed	Irene Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-10-28 02:18:25+00	2	2026-10-28 04:31:22+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-28 04:31:22+00	2026-10-28 04:51:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a181d8-6930-7f0d-bf11-39afa4e23be6	04d8d0ee-86da-4def-9b4d-ab3b9b740749	\\x4c6fddac95d14f578a492eecf62f8cdc0a0f6b40e302d53dfc69420b4f376be3	closed	Kate Garcia	\N	\N	\N	en	2026-10-28 09:30:06+00	2	2026-10-28 09:33:28+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-28 09:33:28+00	2026-10-28 09:53:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a183ca-6d60-7070-9030-6f0d58ce11d5	62babc5a-5ac5-4211-89d5-241277c78295	\\xe6e65de7316e5962040228477cef75aaf96070a517d8a2c1db28543aa5b06eff	closed	Elena Okafor	\N	\N	https://www.brighthomes.example/	en	2026-10-28 18:34:04+00	2	2026-10-28 19:04:03+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-28 19:04:03+00	2026-10-28 19:24:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a183a5-1e98-769f-ab1d-8cb63ee16201	ab5852cb-eafe-42fa-a38a-3cc4b4752610	\\x44232491bfe9a0303e1b2022c8179ccee2b4cd7df272387088dee340ca932358	closed	Frank Chen	\N	\N	\N	en	2026-10-28 17:53:19+00	2	2026-10-28 17:56:15+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-28 17:56:15+00	2026-10-28 18:16:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18497-e6f0-76e7-8879-f09afacd2744	e73ac040-1583-4a7a-8f60-c145428e654d	\\xc547ceb6230dbbd2bcdc6b8a80b7db5c8f26d3ddc0d47e83c91716b95111265a	closed	Gwen Davis	\N	\N	\N	en	2026-10-28 22:18:30+00	2	2026-10-28 23:10:13+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-28 23:10:13+00	2026-10-28 23:30:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1836e-a548-7a85-bc70-53d089a156d1	45676d29-42af-4515-a84e-01c0778c5fe8	\\x93ea99aa68da28e8da5e2f0477c8bd31e54167edcc16bfaf58d5d85d0839dc95	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/	en	2026-10-28 16:53:49+00	2	2026-10-28 17:09:47+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-28 17:09:47+00	2026-10-28 17:29:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1867b-ae98-70e5-9453-536c83549373	a62fd0c2-8f25-47a5-b8a2-e2ae0974f8c1	\\x17fdb5363898816096907005219c2185772f9f6824c258915a94fa63476ef8ef	closed	Hiro Adams	\N	\N	\N	en	2026-10-29 07:06:55+00	2	2026-10-29 07:20:06+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-29 07:20:06+00	2026-10-29 07:40:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a186d8-e9c8-7967-9861-5700c3d7f09e	8138dea6-5367-473a-9dfe-e91dce7d171a	\\xad4b68eca6e4ff78f888a0377e3150e2c2b2762553909d69f82e11f4456d2656	closed	Aisha Walker	\N	\N	\N	en	2026-10-29 08:48:45+00	2	2026-10-29 08:56:40+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-29 08:56:40+00	2026-10-29 09:16:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18848-aa50-7222-bb81-6fb87ae30174	a6b08cab-1955-4c89-9b0f-b5dd8bc3a804	\\x01dd02d574c69608542e29f6339d0b88acf215b5cb3f1b610ae099c1fc2c9a5e	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-10-29 15:30:26+00	2	2026-10-29 15:32:43+00	\N	2026-10-29 15:30:26+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-29 15:32:43+00	2026-10-29 15:52:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18efc-d628-717c-a518-e41a505e6a71	73b18df1-8470-459e-94c1-1887b8bd24c1	\\x628703ff1c0d1885cde2ee53c3aa6aa972f425246f5524f27c3b32da2b7acc84	closed	Luis Adams	\N	\N	\N	en	2026-10-30 22:44:57+00	2	2026-10-30 23:29:01+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-30 23:29:01+00	2026-10-30 23:49:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18c13-0478-7182-a46b-b121dfc71780	6fc80e7c-48fd-4cc1-92e0-6078fcf929f7	\\xcf51e575c541081d7f22e6d06b7df55cb08011ca782a50217fa3ffe4f139a397	closed	Hiro Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-10-30 09:10:19+00	2	2026-10-30 09:12:45+00	\N	2026-10-30 09:10:19+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-10-30 09:12:45+00	2026-10-30 09:32:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18de1-d4f0-76a4-8920-e135fcbf8cf9	c0f61971-0a00-4388-a706-6fc925c40255	\\xe9e85ccf2dcfcee67417cb1b22d9acb504c95eeae440c8ed5112362054762b91	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-10-30 17:35:50+00	2	2026-10-30 17:47:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-30 17:47:15+00	2026-10-30 18:07:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a18dbb-edd0-75e6-8cd2-0515e90306b1	e37d0ea8-3606-40f1-a257-62afd1439165	\\x4ccb9dd5efd75ce0d2e9c2ed2b6cbdca66f9094f1239fe51c51415f407d9fe06	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-10-30 16:54:26+00	2	2026-10-30 17:10:50+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-30 17:10:50+00	2026-10-30 17:30:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19385-2150-77f0-9e98-d4c176eca53c	03be3218-9e92-4c18-8e61-55b43aa5102d	\\x9afd9d1257af71686549992eca4f1aa39a374e33c1e69e45614c495936ced556	closed	Aisha Rossi	\N	\N	\N	en	2026-10-31 19:52:18+00	2	2026-10-31 20:24:19+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-10-31 20:24:19+00	2026-10-31 20:44:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a197cf-55f0-76e3-8807-46fa5b119fda	5d7a98c2-6f3d-4bd6-bdae-62ff14b9a0aa	\\x120f043a807b51c6ff1d4e2e6cb483702cc0fab40ce0c0bafda16c8d949bc9d5	closed	Hiro Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-01 15:51:50+00	2	2026-11-01 15:57:35+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-01 15:57:35+00	2026-11-01 16:17:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c199-765d-7cbf-87ad-c8730aad5689	b692b7fb-b7c5-4341-a3a8-a8d8008846f0	\\x377f3b5dc56a2802aa138985eb8b62ccd7fdbeb309ec0928f7f2a6c99fa3627f	waiting	Ada	\N	\N	\N	\N	2026-12-29 11:39:49.725829+00	1	2026-12-29 11:39:49.725829+00	2026-12-29 11:39:49.725829+00	\N	\N	\N	\N	\N	2026-12-29 11:44:00+00	0	0	0	\N	\N	0	\N	0	f	\N	\N	2026-12-29 11:39:51.725829+00	\N
01a196b3-6670-7ca3-bfbd-7e431fff2479	13b9acf6-3997-4186-8bc2-167f83cb93ad	\\x800a1bb8967dcf922ea3ddaf7dabb159126ead8b1256a3f01ed1ab955adf4822	closed	Frank Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-01 10:41:42+00	2	2026-11-01 10:59:55+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-01 10:59:55+00	2026-11-01 11:19:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19832-3288-7694-8604-c808e63b3d91	9c6e7e80-d15a-4d38-bb1d-cff3f7a112c0	\\x721c224b3d201dba99f3338da3627b0e1ead966ca513269270ce05badbfaad5d	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-01 17:39:49+00	2	2026-11-01 17:41:44+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-01 17:41:44+00	2026-11-01 18:01:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a196ff-3c80-7353-9ebc-16981feb7b13	2551edf5-fd86-4849-90a1-7e3ea00ae6e3	\\x457c33b48f1faee0e89bf4571aad4beb4b4663f5ba38e3d5e355490f3c104d70	closed	Elena Garcia	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-01 12:04:32+00	1	2026-11-01 12:04:32+00	2026-11-01 12:04:32+00	\N	\N	\N	\N	2026-11-01 12:24:32+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19b12-1158-7e3d-8b77-7359f313abfd	dbad2030-41c5-4909-ae20-ee0236dcd8db	\\x07047350153fa11dc8b7ad798095d5b186037ea529fe018b45f4351f2f325ded	closed	Frank Davis	\N	\N	\N	en	2026-11-02 07:03:35+00	2	2026-11-02 07:21:48+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-02 07:21:48+00	2026-11-02 07:41:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19b74-70f0-76ec-8830-44f188ca52d9	c53558c4-8e20-48c7-914e-4bb91908df01	\\x329ebffe87da3df81e15759a59f106acc17341a7c3deb3203b0f657ea2da9292	closed	Elena Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-02 08:51:02+00	2	2026-11-02 08:52:50+00	\N	2026-11-02 08:51:02+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-02 08:52:50+00	2026-11-02 09:12:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19daf-a380-7452-9b73-451ab101ab85	50736d33-d1d6-47b9-b4bf-5fe12744a13b	\\xe9fa500666314691fe086e03734b7666e0ec5e1b98e0fe8c79d1e8af4dbcce7a	closed	Elena Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-11-02 19:14:56+00	2	2026-11-02 21:16:23+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-02 21:16:23+00	2026-11-02 21:36:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19b8d-4080-7707-be0a-2524e98db9d9	9c7efdde-323f-483a-82aa-f2519e9c956d	\\x4e6365e170b1435b575ba60627f8ac9c58fe30650750beabb9a36722eb572c30	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/contact	en	2026-11-02 09:18:08+00	2	2026-11-02 09:21:25+00	\N	2026-11-02 09:18:08+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-02 09:21:25+00	2026-11-02 09:41:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19b91-a968-71f8-b0a8-c52d2fd828c0	209d378c-5b39-4573-a2b2-d78c56f8e56d	\\x716076aaa88af329ea7c3b69fe9a0422140461752d028c26ca898d1e4acf5c38	closed	Jamal Adams	\N	\N	\N	en	2026-11-02 09:22:57+00	2	2026-11-02 09:25:05+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-02 09:25:05+00	2026-11-02 09:45:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19d63-d928-7177-87c6-06e757d5b6ed	a885a7f3-db9b-4056-a300-40be7caaf738	\\xe71878a56e385978844c812a9ec123f8ee4938b6073d2caf32a81ba3167cbf0e	closed	Kate Walker	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-02 17:52:09+00	2	2026-11-02 17:54:30+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-02 17:54:30+00	2026-11-02 18:14:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19c24-19b0-7145-8980-c8fe5b084734	2897c428-f13e-436f-ba61-62e01e4c40ce	\\x8bb7a27821a654fb449620c5724360aac6d3cbf3a98c96df1b644a3060ebe1f8	closed	Chloe Ito	\N	\N	https://www.brighthomes.example/contact	en	2026-11-02 12:02:54+00	2	2026-11-02 12:07:07+00	\N	2026-11-02 12:02:54+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-02 12:07:07+00	2026-11-02 12:27:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a19bc7-c8e0-7abf-8f19-ae2f9973d571	37bed641-e1cd-4c08-8975-4b188c2ba79d	\\x1761c46e9977fd203d5fb8b953d4b78cb4d4ab7f450d2ee5a4605581c6493484	closed	Kate Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-11-02 10:22:04+00	2	2026-11-02 10:24:58+00	\N	2026-11-02 10:22:04+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-02 10:24:58+00	2026-11-02 10:44:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a2b3-3d10-7f41-ab35-e2d66e957219	ff6f20fd-a7f7-49c1-8729-8e69204729d9	\\xd8ea1e4321cbee43b0020dc31435b85fa79fe577cf3fbe941f949bb4e8fd393a	closed	Diego Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-03 18:36:58+00	2	2026-11-03 20:03:03+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-03 20:03:03+00	2026-11-03 20:23:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a1a3-24d0-7615-ac6d-ed59870ad4af	65b754f5-367e-4d25-96ea-6592c448da8d	\\x79bc2d64cfc3d905ac76307680ba9c0f83daf6c2baa44b1d559b8c87d5db7285	closed	Diego Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-03 13:39:46+00	2	2026-11-03 13:42:18+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 13:42:18+00	2026-11-03 14:02:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a028-3500-7747-a474-b3e943183842	0831ef05-c438-459e-a124-d1fa1353a2e8	\\xf01fdf406b477c6d16672cbebc074f2a3752b3f11d36cb37937e1fcabc610bfa	closed	Diego Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-03 06:45:52+00	2	2026-11-03 07:51:23+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-03 07:51:23+00	2026-11-03 08:11:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a24b-3440-7a92-b3f9-252c9ee58505	cca3a26d-d689-479b-9d06-be3d70e4d4a5	\\x1c5c1825664fc57e3cc73acb8c6c4563e143e9c4f81712d815d6630c88c8379f	closed	Aisha Okafor	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-03 16:43:20+00	2	2026-11-03 16:45:22+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 16:45:22+00	2026-11-03 17:05:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a1cd-c2f8-7767-844c-a136b03fc6c2	e2e6178c-3220-42e5-a5ed-4ca2d4d78e2f	\\xd69827c6e45573982a71e2fd01b83c5486a2af726743654f328d4a7c90f852fd	closed	Jamal Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-03 14:26:19+00	2	2026-11-03 14:27:09+00	\N	2026-11-03 14:26:19+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-03 14:27:09+00	2026-11-03 14:47:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a37e-3600-72fe-819f-643155b10520	de269211-0203-44f8-ade6-fe0b690a35f1	\\x6640a4f4b80a098492b20e5eeba4ac4eea0dc9bd686cc22c70b1a39fbcbca137	closed	Frank Adams	\N	\N	\N	en	2026-11-03 22:18:40+00	2	2026-11-03 23:55:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 23:55:15+00	2026-11-04 00:15:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a0da-5e60-79be-89cd-0b3bb2783e0a	55c1b8a1-7951-4d3e-8edc-6f8b2e259898	\\x0d1626b7db28e432b86684fd65ba433556e5889ae0df399db15791a5bddb8a35	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/contact	en	2026-11-03 10:00:28+00	2	2026-11-03 10:04:11+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 10:04:11+00	2026-11-03 10:24:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a1f5-2500-7342-9a43-d48179c8c6ef	232bc4cd-f6f4-49ea-9c66-e0b20eb8cc86	\\xa74a1d9be9abb0398dd1571ec58c2691b787096b4d455289776f60fd41baae0b	closed	Hiro Chen	\N	\N	https://www.brighthomes.example/contact	en	2026-11-03 15:09:20+00	2	2026-11-03 15:27:45+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 15:27:45+00	2026-11-03 15:47:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a04c-85e0-7c1d-9cf8-b0cb814a4d0b	cc33545e-d8d2-469d-9d1f-a73df8b183d7	\\xb4a8ad43b7090dc9b4503d067feb381d6af12b1cd2fedeb76b9f7aa6b76177b2	closed	Irene Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-03 07:25:32+00	2	2026-11-03 07:40:57+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-03 07:40:57+00	2026-11-03 08:00:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a6e2-b5f0-713e-acf2-3bad78c9d200	00ff3363-959b-4c4d-915f-83b1b60630d2	\\xc5dfb21e769241054c2b39b210d434d319eade1aa7d8899ae55219773065af40	closed	Jamal Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-04 14:07:18+00	2	2026-11-04 14:09:02+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-04 14:09:02+00	2026-11-04 14:29:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a5ac-8f80-700f-9261-d12e78d7fe3f	03f1e235-9266-49df-beab-4eb1b4c4d137	\\xb492138e1060fec19a6c204d03214b123dedfc1d507dcd0d438c8d16519c8ee0	closed	Aisha Okafor	\N	\N	\N	en	2026-11-04 08:28:32+00	2	2026-11-04 08:39:40+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-04 08:39:40+00	2026-11-04 08:59:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a550-cf38-7b1c-bc9e-6c206ede9397	92b3c3cb-0e5f-4a39-8b03-af8099937b6c	\\x7614115818d632eb938e1f8a9412fa2fe1214ecbb7db4edc8aba8de6e4e2fd48	closed	Elena Adams	\N	\N	\N	en	2026-11-04 06:48:19+00	2	2026-11-04 08:02:43+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-04 08:02:43+00	2026-11-04 08:22:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a5cf-ea48-7cba-9a2c-7b8bef22e34f	1945e807-c62e-458f-a6f2-eb023eb9939f	\\x3bc340f7cad155c9101b0092740f8c58ff5d22d219101a14e764e5165d51ac22	closed	Irene Garcia	\N	\N	\N	en	2026-11-04 09:07:09+00	2	2026-11-04 09:25:37+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-04 09:25:37+00	2026-11-04 09:45:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a636-e1a8-748b-ba6e-b70e18da2618	296e4f5a-a01d-4540-b131-12f7d49b4ad3	\\x29188acee1becb354c47c87e09086733e8b34e33ca79fd35605ff1f4110e05ea	closed	Luis Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-04 10:59:37+00	2	2026-11-04 11:05:14+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-04 11:05:14+00	2026-11-04 11:25:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a7eb-09e8-70c7-ab84-5b8f4ed437ab	5b6743e0-7399-496b-9e93-3b18952f3b3d	\\x9e0c2fcb60e40050a19a768e57f30c84a42646a5aeac92b1be700de9890ae980	closed	Irene Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-04 18:56:01+00	2	2026-11-04 19:28:34+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-04 19:28:34+00	2026-11-04 19:48:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a6d4-db10-7d32-840a-d8d71a8957da	667a5990-e6db-4117-af8e-d63a63682c54	\\xc12c8e7dc65f04ea0fc2eb07d054ee847586826c49d3e99b1f23a9c444c8a8eb	closed	Irene Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-04 13:52:10+00	2	2026-11-04 13:54:16+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-04 13:54:16+00	2026-11-04 14:14:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1a976-f560-7871-9c3a-83748c2f52f5	8370f6b2-18a6-48af-ad02-cab2392c2004	\\xc3fa4789b54e7de80f8b514e5bd7384e651cb8449996201f674d8927c986cb6e	closed	Ben Davis	\N	\N	\N	en	2026-11-05 02:08:28+00	2	2026-11-05 02:59:58+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-05 02:59:58+00	2026-11-05 03:19:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aa6a-7550-7fcd-bdb9-28a77c5e7602	199e1536-a308-4740-b747-6ace848567f9	\\xf938169710c90769935dcda692ff47720f60d732f89a77282f055c5d30a52c53	closed	Chloe Garcia	\N	\N	https://www.brighthomes.example/	en	2026-11-05 06:34:26+00	2	2026-11-05 06:55:20+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-05 06:55:20+00	2026-11-05 07:15:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ac2d-b8c0-794e-9c9f-fa44fb540647	c656c7e7-f5cd-4409-899c-316b89f5d4c4	\\x3a9cdeed23a988566aa5b1188f7fe8b69e6661a71187075cf1b2e9e733c58070	closed	Irene Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-05 14:47:20+00	2	2026-11-05 15:02:55+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-05 15:02:55+00	2026-11-05 15:22:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aaeb-26a0-7f0f-a672-f812193f9b81	19476c32-b99d-4541-be15-b72d6af4ba8b	\\x8f0f541a33c69ee0f4d6d95ab4c03dbdd7341100e71c55baba5d0d4617897040	closed	Frank Adams	\N	\N	https://www.brighthomes.example/contact	en	2026-11-05 08:55:00+00	2	2026-11-05 09:06:01+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-05 09:06:01+00	2026-11-05 09:26:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1aaf1-dd60-7e76-806b-7be0d020db73	5ef09f7f-3e5a-4644-a861-ead595224e23	\\x1bd9e121e9cb6be3b8a3fdae6a5f37daecfc6b4af4ef32d646bb0b56b8583eec	closed	Gwen Garcia	\N	\N	https://www.brighthomes.example/	en	2026-11-05 09:02:20+00	2	2026-11-05 09:05:07+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-05 09:05:07+00	2026-11-05 09:25:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b147-3bb0-7f04-bae4-579154a4fa43	ab88c7c5-b6f9-46c6-8f8b-ca7c8efc0dab	\\x570f5af0b9e8c7d1329d27235ebdf8d07290b1015464e6f13bd9e750e1f8d900	closed	Luis Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-06 14:33:18+00	2	2026-11-06 14:39:29+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-06 14:39:29+00	2026-11-06 14:59:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b308-c5b8-78bb-a885-95cc0280902f	89cdec07-fe6c-4d64-8392-2be45f4d4145	\\x413a3ae7bcff22744ba1d26c475f1cb71da56b8c32dba18d98ae2b9abaa4e2ab	closed	Gwen Rossi	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-06 22:44:19+00	2	2026-11-06 23:14:16+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-06 23:14:16+00	2026-11-06 23:34:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b050-3180-757f-a925-558a9465e06c	1d521aca-6002-461f-9094-27dad761e367	\\x781913f1e95f3ce7cee5216d00e3b2e30c3caa1f85533ec833f4a2049b8382df	closed	Jamal Davis	\N	\N	\N	en	2026-11-06 10:03:28+00	2	2026-11-06 10:05:08+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-06 10:05:08+00	2026-11-06 10:25:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b02d-c8e8-7d36-b35a-4b514e0b7f29	d72d8b45-942d-4f91-9404-4a832924a518	\\xbc7bfc836fddcc70c7bdc5d4c98485b554372931940293c798d54d77b8ae30b2	closed	Frank Nguyen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-06 09:25:53+00	2	2026-11-06 09:35:14+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-06 09:35:14+00	2026-11-06 09:55:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1afd4-b820-70b4-a088-c9abd956066c	ea5e6a2b-fc59-415a-8ee8-698d684b09a0	\\x99ba4d43dff10da3fcaac7f90152259bb362e5609c6b9a52c668428815cce444	closed	Frank Chen	\N	\N	\N	en	2026-11-06 07:48:36+00	2	2026-11-06 07:56:00+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-06 07:56:00+00	2026-11-06 08:16:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1afcb-5d98-7406-8b05-17e35e05f80f	8c137d85-0fdb-4fe5-bde6-bb4d5b4834b5	\\x3f16911fe218ab8cf98817eb48de723c8b174021eaad5f5a332f61000ec72bdb	closed	Frank Walker	\N	\N	https://www.brighthomes.example/	en	2026-11-06 07:38:23+00	2	2026-11-06 07:42:54+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-06 07:42:54+00	2026-11-06 08:02:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b246-8340-7d77-b46d-0ce5b727b91e	e5aec95e-b593-4911-bffc-fdc5f79be5e9	\\x625e55cc600020087d343e57a0da715e3a8e37848626262bf8b4959effccaffa	closed	Ben Okafor	\N	\N	\N	en	2026-11-06 19:12:08+00	2	2026-11-06 19:34:17+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-06 19:34:17+00	2026-11-06 19:54:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b02a-0fc8-78e8-ad6d-e6a862ca66d9	872e35c8-e7f9-4624-a6f1-ba4197a5a3ef	\\xde2121201229a8861ba5d2a318e64dfa80a2d8faaa7b9ac6448369f532a670e4	closed	Irene Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-06 09:21:49+00	2	2026-11-06 09:24:27+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-06 09:24:27+00	2026-11-06 09:44:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b534-ecb8-74cf-a3b3-239161aa9fe9	813cfb69-e82d-4488-9eb4-5f833f8bacde	\\xdae9190d76cec379c9e39eda8d91ec3fabb7be7541251a96682a4357ad895dd5	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-07 08:51:47+00	2	2026-11-07 08:56:10+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-07 08:56:10+00	2026-11-07 09:16:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1b915-0548-7d14-8593-eb994211b98e	36e5eeaf-105d-4b59-b6d2-7378341960c3	\\x187f28ffa1a63c25364e22724919fac172256fd3901e05c278f9bdb8718921ec	closed	Jamal Ito	\N	\N	\N	en	2026-11-08 02:55:25+00	2	2026-11-08 03:01:08+00	\N	2026-11-08 02:55:25+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-08 03:01:08+00	2026-11-08 03:21:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c158-5ca0-7421-874f-223b7ffb227c	00e5b295-87db-49fd-ba47-8cfc4259f9b7	\\x8d61e287d87d6c95837780b282afd732e92e5a9af21648b632201e79369b0233	closed	Jamal Miller	\N	\N	https://www.brighthomes.example/	en	2026-11-09 17:25:56+00	2	2026-11-09 17:28:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-09 17:28:15+00	2026-11-09 17:48:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c17d-1ae0-79bb-8556-818b7e0bf54e	656d4946-5db0-412a-afea-f0f4a4a92bc0	\\x44d5b9db0fb45ca545ea45258cfc9b526e3fc4459265f17917aee298f8559dec	closed	Hiro Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-09 18:06:04+00	2	2026-11-09 19:27:17+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-09 19:27:17+00	2026-11-09 19:47:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c102-c290-719a-ae1b-bb28c8562e95	77495b32-86ad-4c93-a9af-4320adae091d	\\x085d50beb4f5eaa443d4d2498f069f577b59bbc9e0c20255b8c6ae4f6d012b0e	closed	Luis Chen	\N	\N	\N	en	2026-11-09 15:52:26+00	2	2026-11-09 15:54:10+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-09 15:54:10+00	2026-11-09 16:14:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bff1-8558-72c0-9650-f7364d19130d	3df23d86-c60d-432a-9a0c-b6fb0b7592d7	\\x1738957df2b0ee9393ad76a58d59272bc0038c3c1d2e17b2ab4610dae3f73a09	closed	Frank Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-09 10:53:59+00	2	2026-11-09 10:56:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-09 10:56:20+00	2026-11-09 11:16:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c073-6b40-7abb-abad-efb352ef2ee2	8190fd58-a798-4bf3-b626-4eb5adc8bdce	\\xf75ee129ae4a523610e5870571ea8db1891faf78a9e6a4f681df78d450afe4f7	closed	Diego Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-09 13:15:52+00	2	2026-11-09 13:17:05+00	\N	2026-11-09 13:15:52+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-09 13:17:05+00	2026-11-09 13:37:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bfe5-5440-7c73-b763-78f0876e8fc3	5ecaa88a-7660-4720-9fbe-8eb6ad4cacc3	\\xc3119488b6c7e8877793b1b39f3da4c1273384a4acb6367a15296638fc0b7b97	closed	Irene Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-09 10:40:40+00	2	2026-11-09 10:42:14+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-09 10:42:14+00	2026-11-09 11:02:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1bf84-3110-7ff5-9db4-1055cf7f9105	3f3a6ee1-5783-4f29-b056-b5025357f6b9	\\x90929b7325b25b88923f04afe830894900f38ae2a517028b65035a56300860ab	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-09 08:54:34+00	2	2026-11-09 08:58:47+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-09 08:58:47+00	2026-11-09 09:18:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c34c-4d00-76c7-99b6-a807a7a0d7b3	f50bc73a-bc23-4f5e-b64c-6766491fd717	\\x501c22138bc48f25f2d3846e9b4e2d97037e2b31a36b9d09ccac5cf9f68f1e89	closed	Aisha Walker	\N	\N	\N	en	2026-11-10 02:32:00+00	2	2026-11-10 03:06:03+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 03:06:03+00	2026-11-10 03:26:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c4a8-8970-70c6-a554-f4a3a401a0b9	6a46ac1d-c0a9-40fe-8014-05e1d1a2eeaf	\\xd8f89bf4749029f0cedde0eb2582ab90a3496f34e35b0354441bb1b6a784a101	closed	Luis Okafor	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-10 08:52:22+00	2	2026-11-10 08:54:21+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-10 08:54:21+00	2026-11-10 09:14:21+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c696-99e8-7226-8b05-1bb5d2ad6ac5	2ab95538-3159-4b60-8ef4-e7dbfa6f24e7	\\xeaf528c876808e2b490a093884ab9715f30c3034c8fd5b2dcc186786ca822c85	closed	Luis Rossi	\N	\N	\N	en	2026-11-10 17:52:01+00	2	2026-11-10 17:55:24+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-10 17:55:24+00	2026-11-10 18:15:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c415-fdd0-7242-a03e-e101f0321356	72a2c209-c2a2-4443-9691-061b2bc0a4a5	\\x5a23ced11f0411436ffe7fab79516fd3fd3e4c705194aec81db6b9e639a6929b	closed	Frank Miller	\N	\N	https://www.brighthomes.example/	en	2026-11-10 06:12:18+00	2	2026-11-10 07:27:37+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 07:27:37+00	2026-11-10 07:47:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c515-e970-717e-bc07-c75663e60b93	4ad7fc7e-baf2-4974-92c2-44c17a04ab61	\\xc087b586f040f966b7a9c05a1af55c2376a1e3fa94c1fc406fe5b66b0aaa9c48	closed	Aisha Miller	\N	\N	https://www.brighthomes.example/	en	2026-11-10 10:51:50+00	2	2026-11-10 10:54:06+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-10 10:54:06+00	2026-11-10 11:14:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c683-7f48-7cdb-a95f-8620d0b84d51	53420509-89f1-472f-8e4d-aeff2610bae4	\\x3059ea0e9b4948523b1ce6530ddd8d48e21b245842e651c42abfee68e018bc6f	closed	Hiro Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-10 17:31:09+00	2	2026-11-10 17:43:38+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-10 17:43:38+00	2026-11-10 18:03:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c464-96e8-7d2c-81f9-d70f306ab596	d7dc8105-6de9-4f25-abde-f977291250aa	\\xd08a3d30f1a12dd6360c5dc840e1c5daded5ed587cc280ef445ea00e80598cbb	closed	Jamal Garcia	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-10 07:38:09+00	2	2026-11-10 07:41:10+00	\N	2026-11-10 07:38:09+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 07:41:10+00	2026-11-10 08:01:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c79e-6910-7586-9733-6294cc669bed	2d3932db-35b0-40f1-8efa-2f2ebb055cd1	\\x7a297b40bb728e7c2f59785b07663d843e383f26d0f8d2296507f4c989ad6a83	closed	Chloe Chen	\N	\N	\N	en	2026-11-10 22:40:10+00	2	2026-11-10 23:02:23+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 23:02:23+00	2026-11-10 23:22:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c5aa-0768-771b-a4ce-632a9317c62f	7d4ef69c-5a1a-47a6-b117-f5f1f5e52756	\\x5e30dfdf99cc4e85363e744a17ec6d76be5d2f10f387d43507d8bccedd35c053	closed	Ben Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-10 13:33:37+00	2	2026-11-10 13:45:16+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 13:45:16+00	2026-11-10 14:05:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c4bb-1f40-79ac-94c3-f4c43f1d80dd	b266dab9-14e6-4670-9831-da260e940568	\\xc5a7464f7685ae2c37d67bf9b908c4e909fac7a597080fed50ecddc3d2ce3ec4	closed	Aisha Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-10 09:12:40+00	2	2026-11-10 09:17:13+00	\N	2026-11-10 09:12:40+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-10 09:17:13+00	2026-11-10 09:37:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c95e-12a0-7dd4-8e9b-098a50bd3b0d	e29ea023-fe72-405a-b90c-aa3b0d9b591a	\\x6be6d4be0e2247264acf1a8c5b399fe93f28eca87cf1d23456b34a4546b699ca	closed	Jamal Adams	\N	\N	\N	en	2026-11-11 06:49:08+00	2	2026-11-11 08:42:00+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-11 08:42:00+00	2026-11-11 09:02:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cbb1-da28-7fc3-80f9-3f3271d04a60	aadb7032-e4be-4e97-ad83-bd52cf69f7e0	\\xf659a5ae7a09334a0319bb3a728cd603a8ed7a6273fde77af29995bc333f881a	closed	Chloe Ito	\N	\N	\N	en	2026-11-11 17:39:53+00	2	2026-11-11 17:55:57+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-11 17:55:57+00	2026-11-11 18:15:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c9f1-f9e8-779a-b7d2-d9e9de168cdd	fa25763d-8a16-42f8-b37a-5f066ae59652	\\x30cfe26713d4ce49bfaa8b42ff0f345901ee32262dd3baae92657a0f6e249549	closed	Hiro Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-11 09:30:41+00	2	2026-11-11 09:32:01+00	\N	2026-11-11 09:30:41+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-11 09:32:01+00	2026-11-11 09:52:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ca4c-9150-7605-966d-ae5a09d5575d	58170667-1f01-4c18-bd28-69b0872471d0	\\x605de9a4923cbfc19ef44ab33caaf432a8d21cd22bce7daf8673c01741c1f9eb	closed	Kate Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-11 11:09:38+00	2	2026-11-11 11:15:18+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-11 11:15:18+00	2026-11-11 11:35:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cc1c-b988-768a-abe7-4cd5b776b1d3	c8964cf4-554e-48f4-a7d8-a18b7c3abcd4	\\x1780068881234705c4b4f099685e5f1acbc9b2bb5747f4661b21672300c1429f	closed	Aisha Okafor	\N	\N	\N	en	2026-11-11 19:36:37+00	2	2026-11-11 20:08:05+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-11 20:08:05+00	2026-11-11 20:28:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1c87e-5160-768a-9b4a-c1c0d8929da8	1c09ac1a-f69a-4208-8a9c-94fee04220c6	\\xaacd3d1485710b3fcff17de90492dee04f174368e3e30aaafb789863236540f7	closed	Aisha Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-11 02:44:44+00	2	2026-11-11 02:59:28+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-11 02:59:28+00	2026-11-11 03:19:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cede-3700-7eeb-a9bb-aa1d805c9b26	771c37f5-d546-4bef-b109-06131e542fb3	\\x9924be7bee51fac24cc0d9a6c3583e79cad65575702708a5ce762b0e29bb9191	closed	Aisha Adams	\N	\N	\N	en	2026-11-12 08:27:12+00	2	2026-11-12 08:34:03+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 08:34:03+00	2026-11-12 08:54:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ce9a-a238-7665-bb62-993e6bf28459	da7b5479-89cc-434e-a615-0eaca5b011f8	\\x7a6151c591b235830258d4403e55bba6021e60cafebe2b9e169a14c62b1f0362	closed	Gwen Davis	\N	\N	\N	en	2026-11-12 07:13:23+00	2	2026-11-12 07:20:29+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 07:20:29+00	2026-11-12 07:40:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d02c-6d98-7d56-be6b-f3f3d339cc1a	16ee2f09-20e3-4b61-a536-18124cde63ff	\\x49d14fd230d3e884c30f73ea0957bbc3d5f93b9ad658a31df0c8e69b511dcc38	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-12 14:32:15+00	2	2026-11-12 14:32:55+00	\N	2026-11-12 14:32:15+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 14:32:55+00	2026-11-12 14:52:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d025-bac0-77c8-8aa1-089ca0f470a6	668d7603-467e-4edf-8498-900f72fa9f7e	\\x020f9553bef089091c0a49de3ca5384e70af3f4b34dc7182d40a7a308fe295d0	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-12 14:24:56+00	2	2026-11-12 14:26:43+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 14:26:43+00	2026-11-12 14:46:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cfc0-1f08-72e2-b2b3-9ad8378bfd42	e1232167-6ed2-4784-8b16-9a8965197e53	\\x4cdab8bbb974a9177cf30ca7653814130f2006903ccae19ccdfad1bb64ae32d5	closed	Elena Garcia	\N	\N	\N	en	2026-11-12 12:33:57+00	2	2026-11-12 12:43:07+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 12:43:07+00	2026-11-12 13:03:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cece-c5e0-7f35-98a7-089aa8a4c314	8627b807-57e6-445f-9ddf-f8d592d0d56b	\\x819212297308b0744ef2b11ea1c996e19ecb53ee0e1630fc9cf9740dc20e541d	closed	Gwen Ito	\N	\N	\N	en	2026-11-12 08:10:20+00	2	2026-11-12 08:17:19+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 08:17:19+00	2026-11-12 08:37:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d016-8438-7eee-b424-e2272c1c4a45	617802e2-3907-453d-9ac0-69443bf80684	\\x69f38545d064c507740de364ca18345ab0170c4fa1a7e44bb98b767980aed6a9	closed	Chloe Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-12 14:08:19+00	2	2026-11-12 14:21:04+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-12 14:21:04+00	2026-11-12 14:41:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ceaf-e788-7af4-9f1c-59c9a01b5952	864d0325-085f-4d49-81bf-ed6c3a68c95d	\\x26c96a7d0d8358a68c893b0ff4da0517df5e7585167cbb58e3ab59ef6eb169d9	closed	Gwen Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-12 07:36:37+00	2	2026-11-12 07:42:17+00	\N	2026-11-12 07:36:37+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 07:42:17+00	2026-11-12 08:02:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d0e5-e228-7eca-8779-b364134e3ed6	e67ba070-87d3-4853-a7ba-359dfd01dcfe	\\xd43bec0f5f4bfef32a3bee18809629b8b98887f18aa2cf3a6ebde915fcca4d07	closed	Frank Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-12 17:54:49+00	2	2026-11-12 17:56:31+00	\N	2026-11-12 17:54:49+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-12 17:56:31+00	2026-11-12 18:16:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1cef7-77d8-774e-88a3-9b3705579c5a	09bcba4e-d4fa-45a8-a59e-12bd190d5837	\\x4a305969017dec4f3ddc56db945feb594fbe95d536779ef5ad3a3f3357ab4bb4	closed	Aisha Davis	\N	\N	\N	en	2026-11-12 08:54:47+00	2	2026-11-12 08:56:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-12 08:56:20+00	2026-11-12 09:16:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d5ea-5a60-7754-9fa5-9e5b18d9f527	9452def6-ef2b-4678-b495-b0596c13ebfd	\\xd5f7c3292df091c5f086eb3b5f21841a87aa0f691b80adddaee2f861b5510ad9	closed	Chloe Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-11-13 17:17:48+00	2	2026-11-13 17:35:03+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-13 17:35:03+00	2026-11-13 17:55:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d3d1-b778-7614-8799-c08fa1eb49ee	1551d731-e857-4e67-b870-a5080dc4430a	\\xabe88be34c0abfffc5d4cc2ce70a8f63876545c81dccbfb54f7a856e84029307	closed	Elena Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-11-13 07:31:39+00	2	2026-11-13 07:33:05+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-13 07:33:05+00	2026-11-13 07:53:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d47d-baa0-7f43-befb-853ec7117d55	286e2199-0674-451f-b1ef-20a24a558937	\\xc8b9b517576d178521ea047fb1ec5f8e9f818fdc8cc3e41850a4972b0bc6a614	closed	Gwen Nguyen	\N	\N	\N	en	2026-11-13 10:39:32+00	2	2026-11-13 10:50:27+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-13 10:50:27+00	2026-11-13 11:10:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d529-cd68-7ba4-b101-8b26c40220c0	4d933f5e-6fc1-4d5d-b2e8-0f5439ce648b	\\x265eb3f9de5222c6450e8ea7058e9ce9c8599cbb43f40342e9f6c1ae526fe8f0	closed	Kate Garcia	\N	\N	\N	en	2026-11-13 13:47:29+00	2	2026-11-13 13:58:41+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-13 13:58:41+00	2026-11-13 14:18:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d5ed-5be8-71e5-9c22-914873e79bc6	6edb0a12-4791-428d-b918-8d7775d95399	\\x43b8c781b1749f739451c1cce1aa63399920c7ee9f5dc7b8031d051f418e5f97	closed	Jamal Chen	\N	\N	\N	en	2026-11-13 17:21:05+00	2	2026-11-13 17:30:18+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-13 17:30:18+00	2026-11-13 17:50:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d5f7-7da8-77a2-ba62-012d11b17d35	57d18bd1-ea8b-4245-9ca3-5899bd7d5aa9	\\xd00206823775e06f6cc1464d6a0b3a70af3915e25d1208601e7f3bd7aab2292e	closed	Luis Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-13 17:32:09+00	2	2026-11-13 17:36:25+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-13 17:36:25+00	2026-11-13 17:56:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d58d-e668-790a-ad4b-09d4741daf5e	aff166e7-a78f-4930-a42d-3938e71274fb	\\x8e85f27f8e32c2de15decb8a229126781a0b1137d890c6a5a39cec651f5b0963	closed	Irene Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-11-13 15:36:49+00	2	2026-11-13 15:38:43+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-13 15:38:43+00	2026-11-13 15:58:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d47b-0f08-737d-8677-017c5678cad2	b7f21d23-ffe7-4186-bbbf-11c56302127d	\\x4c823f881e42d48513c70611838e8e87108f712a7db20dbb1952e29401b01e17	closed	Luis Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-13 10:36:37+00	2	2026-11-13 10:37:28+00	\N	2026-11-13 10:36:37+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-13 10:37:28+00	2026-11-13 10:57:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d433-e448-754f-8b49-a11d2b036a7d	ce094ae4-5cfa-491e-8808-145a9ae70fb9	\\xf2b6f0e4a8b14187b93ee03fc8d9287fdddaf56975ac32328060e9e8fb960866	closed	Elena Okafor	\N	\N	https://www.brighthomes.example/contact	en	2026-11-13 09:18:53+00	2	2026-11-13 09:24:44+00	\N	2026-11-13 09:18:53+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-13 09:24:44+00	2026-11-13 09:44:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1db49-23b0-72ea-948d-0d82c5c1827c	56b03927-8acc-46f2-8a5d-387c78ea4583	\\x0050fb97d9cfde6790d18ad2bf62d64bfcf93b3d9205b59eaaa7ddd092c43b83	closed	Jamal Nguyen	\N	\N	\N	en	2026-11-14 18:19:26+00	2	2026-11-14 18:43:46+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-14 18:43:46+00	2026-11-14 19:03:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1d984-f1f8-7310-b2af-0bc2fc615135	97bc5dac-cdd3-4ce0-a93b-db7e2e869d71	\\xcdc457ec9dfaa50a9bc91af1bdc07e6d83e4b9c246784c137226c8878ba5f1a9	closed	Aisha Ito	\N	\N	\N	en	2026-11-14 10:05:31+00	2	2026-11-14 10:07:09+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-14 10:07:09+00	2026-11-14 10:27:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1dd23-d720-7b68-8ba4-327abcf34194	053f0258-f819-4db7-a6f8-97ae900d6a3b	\\x0e055a5ae8bfe042959155823ebbb7c40478699ceed19fc4a715940ed68f7c80	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-15 02:57:56+00	2	2026-11-15 03:42:03+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-15 03:42:03+00	2026-11-15 04:02:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1df1f-e1b8-7955-8316-3f7f6efa3e07	cdc3291f-5702-4fda-911a-c17a5a6f20dc	\\xfb8406eb69f4bea9a7a64e9ceb4be70c0aca02af321a0b3a76e66ce4fa2cccc0	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-15 12:12:51+00	2	2026-11-15 12:22:28+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-15 12:22:28+00	2026-11-15 12:42:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e5c7-82a0-7473-9d61-49e8021dabcf	f9f40429-ba9c-4496-b7fb-60818682a5f4	\\x515186c48a04f91cfe5f8327ad5e33ba6155faa0320107e86a6e5b242f619c2d	closed	Jamal Ito	\N	\N	\N	en	2026-11-16 19:13:40+00	2	2026-11-16 20:01:50+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-16 20:01:50+00	2026-11-16 20:21:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e66b-6b90-7ca3-b945-e96d0432f3cf	2fbf9c0c-1043-47ee-9f25-c96ee6f8a000	\\x798a3b92c9a567edd001670a793662d918d41d4ff7adec5e818548c1b6045e6c	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-16 22:12:42+00	2	2026-11-16 23:11:51+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-16 23:11:51+00	2026-11-16 23:31:51+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e4a8-4760-7bb4-9fe9-24ab5847983c	0cc33db8-a7bc-41b0-8266-841924b67f13	\\x643715079551d0e42d7d8fd68ebdba526708751ad6762360f5b54fa5c348c96f	closed	Diego Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-16 13:59:56+00	2	2026-11-16 14:10:45+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-16 14:10:45+00	2026-11-16 14:30:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e442-1738-7d88-bc80-095e08affe2f	80eaa45f-9472-4d06-a25c-c3f892a396da	\\xd50d0cf10afb1beff2cedfefed419ae3c5f01631aa31c786267e8137f8473957	closed	Chloe Rossi	\N	\N	\N	en	2026-11-16 12:08:19+00	2	2026-11-16 12:19:03+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-16 12:19:03+00	2026-11-16 12:39:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e302-0d88-7318-b78e-454f3d18d52c	235565c8-53a5-4316-bc01-e1629c4c242b	\\x9b7ba5933ec55aeffe6f72df31ba4dbe9784b257b996eddd2c07e28ed56656b5	closed	Diego Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-16 06:18:45+00	2	2026-11-16 07:10:22+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-16 07:10:22+00	2026-11-16 07:30:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eb87-4040-7667-b5b7-6fedc7a137af	8209b0ce-2619-4303-aea2-cd7b472c38aa	\\x1cd0ba81b280b2afb451831beecbaff9cb218bdf29c735fd3ee98184a306e8bd	closed	Ben Adams	\N	\N	\N	en	2026-11-17 22:01:12+00	2	2026-11-17 23:02:48+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-17 23:02:48+00	2026-11-17 23:22:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e859-4d28-7bf0-a7ef-794f48b9cfa2	4140c22d-8bc1-4ab4-af18-f5d8c99b4788	\\x2613f577edff10ff0c559386420db315c239ae2d419809a8e39a336b2fe735be	closed	Ben Adams	\N	\N	\N	en	2026-11-17 07:12:09+00	1	2026-11-17 07:12:09+00	2026-11-17 07:12:09+00	\N	\N	\N	\N	2026-11-17 07:32:09+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e8e7-1608-78c0-ab8d-0bcaefe3b1fc	5828c0fd-f35d-4723-9f26-e93819d8df3c	\\x3302e9c4d732a1db1905fb5fc4049a8f57101df4826742cc32d20b1043bb7f3c	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-17 09:47:01+00	2	2026-11-17 09:48:24+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-17 09:48:24+00	2026-11-17 10:08:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ea9e-43b8-7f32-9b66-72600f83634b	b0af6604-bdb5-46de-8c63-e871dbc2605f	\\xb9caf1be591a2f3f5647feff033eb8de8e7253e7f126e6dc768300807fe1610f	closed	Irene Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-17 17:46:43+00	2	2026-11-17 17:47:16+00	\N	2026-11-17 17:46:43+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-17 17:47:16+00	2026-11-17 18:07:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eacd-fa90-7b93-b7aa-6dea25b6d64f	52adf5d2-f3c5-4896-b05b-77cbf09d3cd4	\\xeeaa3c9c1db19c06011ec9e9b6574200505d6112cf867c233f982211903f1c18	closed	Chloe Rossi	\N	\N	\N	en	2026-11-17 18:38:50+00	2	2026-11-17 18:57:56+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-17 18:57:56+00	2026-11-17 19:17:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1eaf7-3540-73bf-8398-10a052d5dea0	b2712fdb-2ffb-4c9a-83c4-e2b6b052f49d	\\x433277bb2262457ffd920c8791dcad1a10c52adf6a8ab8c7d6f5b944e49d28c7	closed	Elena Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-11-17 19:23:52+00	2	2026-11-17 19:33:28+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-17 19:33:28+00	2026-11-17 19:53:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1e974-4e60-7723-9ad3-a91711793923	dedbccf6-81b4-49a7-9659-a2a8e9ed8ee5	\\x819570e5a7b6c74112d4b9d08f316a110a1ccab3d3d18a2ac17d4d3b13d479af	closed	Irene Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-17 12:21:16+00	2	2026-11-17 12:27:06+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-17 12:27:06+00	2026-11-17 12:47:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ee79-9988-73bc-9432-48929f24fd57	afdc4909-ed27-4cc2-acc6-69f82c1fb1eb	\\x0edd2018601d9adbdc9cb3111669ac67b90136d10f3a6e775741b35e88dfee7e	closed	Jamal Walker	\N	\N	\N	en	2026-11-18 11:45:09+00	2	2026-11-18 11:47:14+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-18 11:47:14+00	2026-11-18 12:07:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1efad-5e98-792b-986e-2f7c175a433e	6d410814-935b-4e04-8a58-e5001a7a6054	\\xedb97ed066035c099fdc6470c33f68f787cd380791b37e1ae4d8fa8d18379e4d	closed	Kate Rossi	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-18 17:21:19+00	2	2026-11-18 17:38:12+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-18 17:38:12+00	2026-11-18 17:58:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f032-9810-76c0-a4d0-eb45e033bc25	3402096d-a49c-477c-99b2-93235826e78a	\\x4a133fb0527b21d41b2647549dc55fad8a005bdb18c9f55ff01c631af79ca248	closed	Hiro Ito	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-18 19:46:50+00	2	2026-11-18 20:11:41+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-18 20:11:41+00	2026-11-18 20:31:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f00b-1ab0-78dd-9ba5-d1e2ee6f1144	1b8d6c7d-bc2b-4564-8d50-a696f1728f55	\\x0bae3698a12820a92d64acd5bccaa7beda46842526b31efaedc88a1d219ae306	closed	Diego Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-18 19:03:42+00	2	2026-11-18 19:41:53+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-18 19:41:53+00	2026-11-18 20:01:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1edf9-51b0-77ee-a66d-32d7df93188d	89321bfe-d908-4baa-a193-710dc37ad2ef	\\x05b3b080ede0da0af798609af47076bb6aa0cb28fc3dc61e7b54e5f6014f98e6	closed	Diego Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-18 09:25:02+00	2	2026-11-18 09:29:54+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-18 09:29:54+00	2026-11-18 09:49:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1ec79-1a50-7cd5-a048-9a3749e9465f	009422b2-16b0-4a06-9824-3b7e66dfd842	\\x705ae8de57483f2a895c47e5a1c4375ec30d0226624416bcea7be25fa79ec356	closed	Gwen Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-18 02:25:22+00	2	2026-11-18 02:37:52+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-18 02:37:52+00	2026-11-18 02:57:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f2cb-5fa8-7f22-b6ab-51d0d4537ce6	2b6d4233-51fb-4b8e-9310-f9b3925bb7a6	\\x03838e17f48dc191299b389ac2c49bec6eaa0ed178a1ee478546d92bc7ec8b68	closed	Diego Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-19 07:52:57+00	2	2026-11-19 07:54:49+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-19 07:54:49+00	2026-11-19 08:14:49+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f552-06a0-743f-86c7-0375cc5db860	87724457-3313-4efd-9931-539574eda0f5	\\x68f642cc38cbc8e68873ae7e047bb68b7dd4bde6282014064459c0466b80471a	closed	Hiro Rossi	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-19 19:39:16+00	2	2026-11-19 19:52:01+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-19 19:52:01+00	2026-11-19 20:12:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f2e0-f318-7373-8c11-f7d5e781e064	5cb18495-14be-4908-a0d0-2484f9b87ab5	\\xf79512f28d34d657f0d888b4485f4ab42876629dd9c75e52d6a47e5f9e0a1a23	closed	Aisha Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-19 08:16:31+00	2	2026-11-19 08:20:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-19 08:20:20+00	2026-11-19 08:40:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f4dd-9220-7282-9ebc-4b94987d6c0f	3b99a7b9-6917-413c-8e42-6405f46849d8	\\x269b042327cb5914090dd5405ced80122207ddaf1054aafa66ed89e06dfbf783	closed	Irene Ito	\N	\N	\N	en	2026-11-19 17:32:04+00	2	2026-11-19 17:43:01+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-19 17:43:01+00	2026-11-19 18:03:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f359-0d30-7634-9069-286e1c522a94	50047874-a3d6-4298-893c-1a2324fdc929	\\xba00204be43da383c2f2bad55b46c3f09fa150f19fe123772864f2f470ae93ab	closed	Irene Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-11-19 10:27:42+00	2	2026-11-19 10:34:36+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-19 10:34:36+00	2026-11-19 10:54:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f7b1-bcd8-71eb-ba45-ad01be5d5c63	5e71b516-19d8-4568-bac6-ca972059f482	\\xc90ea6d4944dbc9156093a2c799ad80f1203ab8910ec0214cbcea7942e0393a7	closed	Frank Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-20 06:43:03+00	2	2026-11-20 07:41:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-20 07:41:20+00	2026-11-20 08:01:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f7fc-3358-7e9b-b032-92bf3966d56a	953cfecc-bd54-40e2-86d5-e295627d0be5	\\x345a92e14b987de98d905f623cdce69b12386f0b10c7f33185f1aeb04eceeb84	closed	Luis Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-20 08:04:23+00	2	2026-11-20 08:09:19+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-20 08:09:19+00	2026-11-20 08:29:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f8a0-2fd0-70c6-af19-4a7617dbf564	5b5f1549-518b-41f6-944d-0c56fec39ef9	\\x002f168abde8f4c376ac52a96557b799c56a9a5ed9f78640d8c6a86d70198eef	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-20 11:03:30+00	1	2026-11-20 11:03:30+00	2026-11-20 11:03:30+00	\N	\N	\N	\N	2026-11-20 11:23:30+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f9c1-7e50-75af-9adc-10b9d2d9c01b	ecef34a3-ac79-43e0-a475-c8b9fb230d85	\\x1be41e5edd41839519f8f426902723db8096082543b03897f5ad9bcd5cec0e15	closed	Diego Adams	\N	\N	\N	en	2026-11-20 16:19:30+00	2	2026-11-20 16:23:53+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-20 16:23:53+00	2026-11-20 16:43:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1fa55-2718-7e4e-a021-a79f6df8a1f3	af0b26b4-ba3c-4b39-b77a-b4c6af11648a	\\xd0dfa1485a24a91d36421c7d7c91ed377dc10a80f5021a828a906e81ebfb5ea8	closed	Ben Chen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-20 19:00:47+00	2	2026-11-20 19:14:38+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-20 19:14:38+00	2026-11-20 19:34:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1f861-bb88-7c39-b1f5-af0fa3bb4f93	cbc2d25d-df9d-4e1b-9b9a-34ec87e6cec3	\\x8aa937fa462e9e2b2f7b43165dbbcdf53825a27aa00ab3c38d3c210728e3fefb	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/	en	2026-11-20 09:55:17+00	1	2026-11-20 09:55:17+00	2026-11-20 09:55:17+00	\N	\N	\N	\N	2026-11-20 10:15:17+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a1fd17-e8c8-709e-b9f2-db1e3ba3c029	acc6b945-8f1b-4d0b-8de7-c14c2a92119c	\\x75c6e2bf47b2c7ebf67289f87cf4b4288924e589c332204ec418005bcff086f5	closed	Hiro Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-21 07:52:45+00	2	2026-11-21 07:54:58+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-21 07:54:58+00	2026-11-21 08:14:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20554-3b40-7020-8453-016ae1200df3	162db6b2-5279-44f0-a655-dcd3b1441bcb	\\x33eb895283530907608fec72ad384ee7f4ed8d03d6bab3a9307a0b79e339a79b	closed	Frank Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-22 22:15:36+00	2	2026-11-22 22:58:58+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-22 22:58:58+00	2026-11-22 23:18:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a202a5-c0f8-7faa-b0ea-3f2815cedbfe	75c4c0d3-db09-4cc8-9f9d-da881585302b	\\xa97180a6902c90a92edc8303f2fe310d13bb70769bb06d7e40d0348f155832c4	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-11-22 09:45:47+00	2	2026-11-22 09:48:16+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-22 09:48:16+00	2026-11-22 10:08:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20295-cef0-7454-8d12-01ed4d761258	ffb23df9-f7ea-4282-9555-4af73db551c2	\\xe28e14a871fbe425d2d485f4f203d901329692ea4debab8abbedaf09b09584fe	closed	Frank Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-22 09:28:22+00	2	2026-11-22 09:35:49+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-22 09:35:49+00	2026-11-22 09:55:49+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20858-b140-7384-bfa6-e9b3bbaf61bf	4b9c4f57-7dcf-4859-bd96-dbf3e5812c8b	\\xdc5bfd1a3b7a39bb378e5e86197d23178f6877aa5c9fd6739805d92372d3570c	closed	Elena Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-23 12:19:20+00	2	2026-11-23 12:23:36+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-23 12:23:36+00	2026-11-23 12:43:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20937-e9c8-70cb-9d3b-97e9c26f46e1	e7825df0-80da-4282-b72d-e04b53f7d665	\\x0b90930ed3d854e7889f97abfd8be26662f9548407813a1d24d2f360718d1988	closed	Aisha Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-23 16:23:09+00	2	2026-11-23 16:33:58+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-23 16:33:58+00	2026-11-23 16:53:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a209db-de70-7d17-91a0-6da8a3c53a85	e52f414e-7a16-4a3e-ae5f-dbe6b7f09cea	\\xad0f1f073ae3ad069a8bd719e0efa90eb052e6fee8bdfbcf95c08320193ce12c	closed	Frank Rossi	\N	\N	\N	en	2026-11-23 19:22:14+00	2	2026-11-23 19:53:26+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-23 19:53:26+00	2026-11-23 20:13:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a209d1-62d8-7bdd-a957-8db5b8d46080	7ef5b9ca-4501-4083-87fd-c2f23ee8ffc8	\\x06495a45656705dbdf144284198e51a6e14c20010d390eb102c80c966dea0015	closed	Aisha Rossi	\N	\N	https://www.brighthomes.example/	en	2026-11-23 19:10:47+00	2	2026-11-23 19:30:57+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-23 19:30:57+00	2026-11-23 19:50:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2075f-af28-7f3f-82d4-efdd1a780b42	52e93123-fdea-496f-9e95-acc37c5f6f4f	\\xefe14baa27adb9e3a7e3ef82d0c16cad218d5907afaf4fe642e2e3bb42901fe6	closed	Luis Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-23 07:47:21+00	2	2026-11-23 07:57:34+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-23 07:57:34+00	2026-11-23 08:17:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a207a0-61a8-735f-8549-d60cad7f390e	19d44f71-0a7f-4351-9355-b8f559b31db1	\\xdb10fe5c64413a2b9391382263f1d14650579c2096548c28432a3bf2fe9e6f46	closed	Kate Chen	\N	\N	\N	en	2026-11-23 08:58:01+00	2	2026-11-23 09:00:46+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-23 09:00:46+00	2026-11-23 09:20:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20954-9988-7b08-b4f5-90c6cfe8c319	832586d3-b385-49d4-8f39-f672b302aab4	\\xdfe316624c9cf70b9c81560b3e7cdd8cea329f19114b345324cfb8ce7216d1ef	closed	Irene Garcia	\N	\N	https://www.brighthomes.example/prices	en	2026-11-23 16:54:29+00	2	2026-11-23 16:56:05+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-23 16:56:05+00	2026-11-23 17:16:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20ea1-ee18-7120-9184-41639291a5fe	1b622ba3-28e8-471c-b3fd-48147ba9d661	\\xd493807ba0d77d98beadf3b5a01aa258b9307eb0c094e4bd213f277750839615	closed	Elena Okafor	\N	\N	\N	en	2026-11-24 17:37:03+00	2	2026-11-24 17:37:34+00	\N	2026-11-24 17:37:03+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-24 17:37:34+00	2026-11-24 17:57:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20cee-8928-7af4-999f-ed1d4a520a83	76d269f8-3c3c-4d3a-aaf5-de9a85d15694	\\xc13da98388751c521029aeeee4528a9865346f59026d8fd39ebe7502a94d7858	closed	Ben Davis	\N	\N	https://www.brighthomes.example/	en	2026-11-24 09:41:29+00	2	2026-11-24 09:52:12+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-24 09:52:12+00	2026-11-24 10:12:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20d2e-1a98-7e86-bea2-c17497b2150a	9eee4b1d-f507-4cc0-97f5-e69bdc21a2ec	\\x122eebd53e8564cab5f8f4446166a7ef821365c94894fff76004277a8571a2df	closed	Frank Ito	\N	\N	\N	en	2026-11-24 10:50:55+00	2	2026-11-24 10:57:07+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-24 10:57:07+00	2026-11-24 11:17:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20d57-bec0-7c95-8608-b36cf8f9b1d4	2d17c7c7-1eda-43de-afd0-856a95a9c417	\\x8c15a4cce6d5906486ff729b63178f587d9038bc2b8b96fcb4df3a5a2189e703	closed	Ben Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-11-24 11:36:24+00	2	2026-11-24 11:38:10+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-24 11:38:10+00	2026-11-24 11:58:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20cdc-1e50-7abb-b2f9-e24bc9a8a904	7c1e0d88-038e-4fb7-b77f-5f38b639bec6	\\x8ad267e19e6f3903d215fdd2dacc1e5e1166fc25a20b46986d1b2c520a3ea7ab	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/contact	en	2026-11-24 09:21:22+00	2	2026-11-24 09:25:31+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-24 09:25:31+00	2026-11-24 09:45:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20d48-5570-766a-94df-e5280c2c5b1f	35332647-56df-4547-88b8-6dc5311d2937	\\x34aac3def6cb707d524427557d6e7e0e428cc0210eceeb12cdb57790bb409e50	closed	Ben Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-11-24 11:19:34+00	2	2026-11-24 11:31:59+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-24 11:31:59+00	2026-11-24 11:51:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20dce-d320-7b08-bf23-6b0793e39424	c7dc489b-fb4a-4e05-9da8-7bd6328d631b	\\x4be7a2e3a0db3fe021c8af4321c74cc29c1a61d35fe1df3cc4b0108ecc3ef1d2	closed	Aisha Rossi	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-24 13:46:28+00	2	2026-11-24 13:59:50+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-24 13:59:50+00	2026-11-24 14:19:50+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20cbe-a758-75cf-840e-6002afe9b820	b792af92-c4a2-46cc-8c44-8c41e7815b6e	\\x97ad2c4ce181ade40b0f8f2b7116ea1349578ed06ac9539e9d7359eac2132028	closed	Kate Walker	\N	\N	\N	en	2026-11-24 08:49:11+00	2	2026-11-24 08:51:25+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-24 08:51:25+00	2026-11-24 09:11:25+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20e2e-8ef0-78f7-80c5-37b9b7b86b52	5ae45451-9fa1-46ac-a923-1b5870ba610d	\\x19134bac79898429e43e4c31f6925cf49e2180ba4202a63e5e459e63333f21c8	closed	Luis Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-24 15:31:02+00	2	2026-11-24 15:33:46+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-24 15:33:46+00	2026-11-24 15:53:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a20b6f-0d48-7cd0-8233-7b1fccb10275	d1100d25-a328-425a-bb8c-ef8c72e72a54	\\xc166d77049fd0fc9d5ec334d440241dbc26ec61ad73255ec08155acd6596205e	closed	Irene Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-24 02:42:37+00	2	2026-11-24 03:29:54+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-24 03:29:54+00	2026-11-24 03:49:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2125b-1200-7f4e-972b-75d88f6feb5d	66e07050-6c95-4706-821e-0e83edcdc6c8	\\x8c1ac91f914a0ce0267e3c445ff33d7667a5495bdfbddcc6e21f61298d36af0d	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-25 10:58:08+00	2	2026-11-25 10:59:24+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-25 10:59:24+00	2026-11-25 11:19:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21294-b3e8-73d9-acd8-fcc12d6e47f5	478b097c-345f-4c85-bfce-65d1a7ea844d	\\x2df47f685296544f7ba9bcab971a26061f2c370def3040d64ee5798dd70970c7	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-25 12:01:05+00	2	2026-11-25 12:03:13+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-25 12:03:13+00	2026-11-25 12:23:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a212f3-5e48-78ad-a08a-c8be367a1cf7	b4975816-9234-4b1f-a644-ad22eec263da	\\xaf7a2c1ebc580a2c798060f44db097fa62937ec6d8c496233ec91e7fe25ee7b3	closed	Hiro Garcia	\N	\N	https://www.brighthomes.example/	en	2026-11-25 13:44:29+00	2	2026-11-25 13:45:53+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-25 13:45:53+00	2026-11-25 14:05:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a213da-8610-70dd-a13d-b27b35d96e8d	ddd33f63-2969-494b-b855-809b16206d16	\\xa1a1f27e06e4fe14e8a2bcaf5d59b2153122a7135d7faab678366707c280dff1	closed	Jamal Chen	\N	\N	\N	en	2026-11-25 17:56:58+00	2	2026-11-25 18:01:38+00	\N	2026-11-25 17:56:58+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-25 18:01:38+00	2026-11-25 18:21:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2119a-4a70-7c26-880a-f2f30f0084be	83df43e9-1ef7-4fca-a2ac-a7e34b79f339	\\xa616f94a4ca2ce087ca8cb9ddcb4215ac686c1c62c7590fa580afb020782d187	closed	Diego Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-11-25 07:27:34+00	2	2026-11-25 07:31:20+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-25 07:31:20+00	2026-11-25 07:51:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21759-4c90-7a94-afd8-802ce1dfc4b1	fc836683-2be5-4392-b2f6-7151d709a21f	\\x3b1ddb86c8149eb91477401853576264cb275ecd3581ae612ba3fb82ac9c5db6	closed	Jamal Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-26 10:14:18+00	2	2026-11-26 10:16:38+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 10:16:38+00	2026-11-26 10:36:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21785-61b8-75c4-94ca-183dd99f17a4	f462e6aa-c1c0-46d4-8afd-2665413fe4e5	\\x0229b529062cc392e72f9f1022925fd1364a95b1260dcc7d8790fba5b0649027	closed	Hiro Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-26 11:02:27+00	2	2026-11-26 11:07:36+00	\N	2026-11-26 11:02:27+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-26 11:07:36+00	2026-11-26 11:27:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2195b-2388-7850-8915-242f42bf46db	d81b359c-33e6-49eb-a60d-59c66e79cbbd	\\x0e42bd81f8d114b9b646def4d8ceba1e6d670d6de39359bada45a8daf6b61176	closed	Frank Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-11-26 19:35:33+00	2	2026-11-26 21:13:34+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-26 21:13:34+00	2026-11-26 21:33:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21789-45d0-7755-ac2d-4cf91157e2b2	ca0c58af-0674-4965-9e21-d291fba11e49	\\x557fba56a5cf330083e3b3a241f8f80fce7aa5fdd5f87785542a4ead4d0450f8	closed	Chloe Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-11-26 11:06:42+00	2	2026-11-26 11:12:38+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 11:12:38+00	2026-11-26 11:32:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a216f8-4c88-7dc9-8c7f-2b3d9c627666	5545e03b-fc1f-4a7e-b4b9-5c7034f55ad4	\\x06b5012a8a8be33eba2b44c99ddf24b81cb253b2596da2a0de6e0c46eabcb08d	closed	Aisha Miller	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-26 08:28:21+00	2	2026-11-26 08:35:52+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-26 08:35:52+00	2026-11-26 08:55:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a217db-26c0-7807-ae41-eb5f199db705	df16dc56-bafa-4237-bd30-100d724734d5	\\x248c50e7e0a861c0e5c4a00663ecb9af90eb97c1faa548083b910ad25b92e6fa	closed	Luis Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-26 12:36:08+00	2	2026-11-26 12:38:17+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 12:38:17+00	2026-11-26 12:58:17+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21842-fcc8-7fbf-af64-01bc716c6827	f7c9c956-6555-45a4-bc55-405f03dbac76	\\x9aae2291ac78bc26297bcb5e4e1432291704aaf61d95ccb32d7df5956ef2370c	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-26 14:29:33+00	2	2026-11-26 14:31:35+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 14:31:35+00	2026-11-26 14:51:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a216f4-6488-75d8-846e-755ddaff36d7	39a45e4d-8118-4cf3-b99c-ac4b17a61d80	\\x6efb4c25b4f07c66a25cd9ff0e2fc211c8f31fed153407ea574140456df16d11	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-26 08:24:05+00	2	2026-11-26 08:25:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 08:25:20+00	2026-11-26 08:45:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2172c-29e0-7883-a6f0-cd67930e057c	8e527425-ec75-402e-86cd-1fc0771ff74a	\\x9eedba774f4be40819cb33442720092091738b7901c82c355aa4711b5d47289e	closed	Frank Nguyen	\N	\N	\N	en	2026-11-26 09:25:00+00	2	2026-11-26 09:26:09+00	\N	2026-11-26 09:25:00+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-26 09:26:09+00	2026-11-26 09:46:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2797a-ce08-707a-bef8-f9f126a96e45	960abefe-7d79-43f6-94c0-680290301ab9	\\x319a8198e4fd1195c8325cd4975551858c382a343dd1eec3b73a6142284d7825	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/	en	2026-12-15 11:33:41+00	1	2026-12-15 11:33:41+00	2026-12-15 11:33:41+00	\N	\N	\N	\N	2026-12-15 11:53:41+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2c198-8487-7874-b812-c1a5fba2ee24	01a2c199-6ee6-761d-a29b-79ac47ea6e7c	\\xfd3a3c716525de82178e53d11946d09c5808cca59e6ee170559b726007214454	waiting	\N	\N	\N	https://www.brighthomes.example/prices	en	2026-12-29 11:38:47.815729+00	1	2026-12-29 11:38:47.815729+00	2026-12-29 11:38:47.815729+00	\N	\N	\N	\N	\N	2026-12-29 11:43:00+00	0	0	0	\N	\N	0	\N	0	f	\N	\N	2026-12-29 11:48:47.815729+00	\N
01a21c56-4ea0-7c06-ad33-bd0d08ed1787	d1ae1eed-e722-42fc-939b-d084f2b9433a	\\x9ef88382a9818eb4021cb1b47cd937bc2d5ea57f54b59924ac853a23a2979b3d	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-11-27 09:29:08+00	2	2026-11-27 09:30:24+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-27 09:30:24+00	2026-11-27 09:50:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21c12-7f40-7745-815d-4cce872f8f7d	8afe0601-d04d-4450-9421-5b39b48282c6	\\xbbdc562ddfa2bb9739876550f0d596199be68c322d76aad7875b515de2190771	closed	Kate Garcia	\N	\N	\N	en	2026-11-27 08:15:04+00	2	2026-11-27 08:15:35+00	\N	2026-11-27 08:15:04+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-27 08:15:35+00	2026-11-27 08:35:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21e54-12a0-7278-8777-45128758bf91	d9d60642-b6d2-491b-bb3b-462d65fe6320	\\x22f22fa61d54d14c79395eb6ef4d0c7c7a4a6474a02a1e0f11cef6cc7fe2e9b1	closed	Irene Nguyen	\N	\N	\N	en	2026-11-27 18:45:56+00	2	2026-11-27 18:46:26+00	\N	2026-11-27 18:45:56+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-27 18:46:26+00	2026-11-27 19:06:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21bc9-9f00-76bd-8f79-f461c820c0ac	6d654212-f5dc-46ff-ba2c-1ea45d0d0c30	\\xf3e77077923289dddcb825f70eb9c55b49a654d1fcfa345218e1511810606010	closed	Elena Garcia	\N	\N	\N	en	2026-11-27 06:55:28+00	2	2026-11-27 07:18:47+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-27 07:18:47+00	2026-11-27 07:38:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a21ac4-b9f0-7da0-ba13-4ef85629a527	b34d07a8-8e03-4cde-89a5-65b13a0f6046	\\x06b8b1e31ddd5bc2460096c5bf54bfa853331ea822c2413135de67272cad7caa	closed	Chloe Miller	\N	\N	https://www.brighthomes.example/	en	2026-11-27 02:10:30+00	2	2026-11-27 02:29:45+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-27 02:29:45+00	2026-11-27 02:49:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22261-74f0-78e6-96a5-2a5f7e0fb681	386a20c8-e5ab-406a-8bd2-bf91c05238c5	\\x2e680a36ad8d8e630d978f8ad1cf81d89dbdfe7589192d4aadbb1a7e4520e93d	closed	Elena Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-11-28 13:39:02+00	1	2026-11-28 13:39:02+00	2026-11-28 13:39:02+00	\N	\N	\N	\N	2026-11-28 13:59:02+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2232c-c7b8-79e3-a88e-175386b2d9f3	d07df4f6-4d66-439d-81b8-0474c03e41fd	\\x256f2b0d14141c9b716a90890eb4cf80880b27cb9f8371bdf03de4b9be76fd6c	closed	Frank Nguyen	\N	\N	\N	en	2026-11-28 17:21:07+00	1	2026-11-28 17:21:07+00	2026-11-28 17:21:07+00	\N	\N	\N	\N	2026-11-28 17:41:07+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a221a9-92b8-7bbc-89b4-45adb84254a3	14d92ab0-d7bb-4e3b-b25b-70f8b02d3e83	\\x62a56f5c8d18d3de7ae0575b343e5e1d5f8a29128f9504d7eadab9b2716e7825	closed	Frank Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-11-28 10:18:11+00	2	2026-11-28 10:23:28+00	\N	2026-11-28 10:18:11+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-28 10:23:28+00	2026-11-28 10:43:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a222c9-1c18-7ffe-9a0a-aa8a2830732b	f5b72155-a571-40ef-9f68-217800c817d7	\\xbbab3865c3c52746840c07d3b96787191e9a68aa725a52a004e4f3ce6a4d5f20	closed	Gwen Garcia	\N	\N	https://www.brighthomes.example/	en	2026-11-28 15:32:15+00	2	2026-11-28 15:33:59+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-28 15:33:59+00	2026-11-28 15:53:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a226fb-2150-761d-808c-ea23d4b34f35	44fcb877-7cad-4956-8f40-3a14acaf3df2	\\x3e37e179b0e7ef62f0967a0ce70ec24e8a0f28d46f8232404a7572025fc097f8	closed	Diego Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-29 11:05:22+00	2	2026-11-29 11:06:48+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-29 11:06:48+00	2026-11-29 11:26:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2265e-6068-7311-af8e-94977ba4dd7d	113cc105-d290-4210-8baf-03a708928254	\\x2b2ab95ce856a8bfab8efffe8e248f6ea1ed616df47e81e4458fad5045860ab7	closed	Kate Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-29 08:14:09+00	2	2026-11-29 08:17:40+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-29 08:17:40+00	2026-11-29 08:37:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22b1f-d460-7159-9d51-83b1684e2d9a	698277aa-f564-4573-be27-1d107ee6ba70	\\x65c70193051c46cdad6bb984f83a3f4d8010bf6694e9215bba50841068aa5afb	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/contact	en	2026-11-30 06:23:56+00	2	2026-11-30 06:24:24+00	\N	2026-11-30 06:23:56+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-11-30 06:24:24+00	2026-11-30 06:44:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22b49-fd58-799e-b352-c5e2bc62a3e9	80da6c71-eaf3-4048-827b-dbafbfd2462b	\\x2cc9e59a0a89c3db4b25ac9fdc687ff40e2c1f56a9943dbbd042a01d8bc78872	closed	Hiro Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-11-30 07:09:59+00	2	2026-11-30 07:18:03+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-30 07:18:03+00	2026-11-30 07:38:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22c59-36f0-7f07-a148-791fc88b1831	c76b00c5-b1ce-4f1d-a4ec-81fb429d018d	\\x59b572f04199942662d61ea6a6a222f9e31fdf4d652251bb353d7f09e4a28789	closed	Gwen Nguyen	\N	\N	\N	en	2026-11-30 12:06:14+00	2	2026-11-30 12:08:28+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-30 12:08:28+00	2026-11-30 12:28:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22b32-b850-77f8-8af9-2578b3bce181	368b9d7b-1af9-483b-8cef-b26a2ced3a7f	\\x43708bf270c5dca3d6c344e8121f28900ac9177434e7276db3e63ac5c512f3aa	closed	Aisha Nguyen	\N	\N	https://www.brighthomes.example/contact	en	2026-11-30 06:44:34+00	2	2026-11-30 06:48:58+00	\N	2026-11-30 06:44:34+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-30 06:48:58+00	2026-11-30 07:08:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a22c29-d220-711c-947f-84e33634c015	5896146a-e21a-4994-8b50-e501ab4a968d	\\x9a3c96e23f5ab3e080ba8f0482d6a33ea98430f85d8e2ff04ba3950fd87c82b4	closed	Aisha Ito	\N	\N	https://www.brighthomes.example/	en	2026-11-30 11:14:28+00	2	2026-11-30 11:18:40+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-11-30 11:18:40+00	2026-11-30 11:38:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a231ba-7910-712b-8e60-5a19e81ac050	e3b270d2-96fd-4121-94ce-30f2c72d18a1	\\xdd3c7e2833ea19742bfeaf1ce09d5f496c81e9f56f3fc3f6654717f850c375a6	closed	Hiro Walker	\N	\N	\N	en	2026-12-01 13:10:34+00	2	2026-12-01 13:13:47+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-01 13:13:47+00	2026-12-01 13:33:47+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a233a3-a788-72e4-ba95-7b52ee537772	b6947369-9f7e-4e0e-9ad7-b1d4f0e8ccfb	\\x6474ac3deae94a02aea430af9c33c670635d6fa3afdff0a815f6b793c09d4615	closed	Luis Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-01 22:04:53+00	2	2026-12-01 23:02:27+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-01 23:02:27+00	2026-12-01 23:22:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a232b6-1720-7475-a672-e589003c0fa5	f929aaa5-a861-47c2-a500-3115a1e39ac3	\\x05d16f840d74e9e92a41da1a6322760193c4db9c889a51c2a7017f12ae7f6d8a	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-01 17:45:24+00	2	2026-12-01 17:52:53+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-01 17:52:53+00	2026-12-01 18:12:53+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2324c-1a50-739e-bf97-477d97d72b5e	199f206b-b043-4e28-a63f-fe09c455da4b	\\xd37626128e2d114569c0589f65b75975202fe9958c903e5b6369a5c1e9ff2387	closed	Frank Davis	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-01 15:49:38+00	2	2026-12-01 15:51:27+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-01 15:51:27+00	2026-12-01 16:11:27+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23041-1b98-71b5-aeea-bd4a4e0c5bbe	2a37ad0c-c51a-4bde-abde-cbd0f9db614a	\\x377958715ff663cbc31eee6557a571bd7446b8ea2a1795bca97090c5be3bb30d	closed	Jamal Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-01 06:18:23+00	2	2026-12-01 06:19:19+00	\N	2026-12-01 06:18:23+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-01 06:19:19+00	2026-12-01 06:39:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23093-2780-76fe-bbb9-aa787ff79265	11594348-8341-41cd-88df-d9be49694055	\\x74251837c4ef63b7d0bbeb123552f3b53531de3f79613a940db2898a62fc82f3	closed	Kate Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-01 07:48:00+00	2	2026-12-01 07:53:13+00	\N	2026-12-01 07:48:00+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-01 07:53:13+00	2026-12-01 08:13:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a230bb-7fa0-7cca-ae7e-4569e199357e	58364075-c1ac-4f8b-aea9-fd2410df5ea5	\\x433603f3cfa02a462aaa7499e6a2ba239dc3a0cc3e479ea31248d394606d5c22	closed	Diego Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-01 08:32:04+00	2	2026-12-01 08:34:38+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-01 08:34:38+00	2026-12-01 08:54:38+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23627-fcc0-735a-800b-08a372cac756	e5046033-b51a-4ae6-9cc8-8c307db530a3	\\x625cf1e8d20cb12fab193b5903e7b157becc8aa1210b5cfa508d962fa60c9d2e	closed	Kate Garcia	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-02 09:48:40+00	2	2026-12-02 09:50:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-02 09:50:15+00	2026-12-02 10:10:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a237bb-9510-7876-aaac-219e08a2e2fd	f3ea6392-6acc-4443-80c0-632c8848772b	\\x5a271838e24d0bdde6b81786a2e8f197fe2f124dd08d720b32956d41ab663f09	closed	Kate Rossi	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-02 17:09:30+00	2	2026-12-02 17:11:48+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-02 17:11:48+00	2026-12-02 17:31:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a237c7-50f8-79a8-b5ac-d1df1da20024	fbd9934f-f7a5-4f9b-b7fa-49496391c289	\\xed142c8df7d8352f1b7965949f34027033bcda5c58805b68e342b3c8a0c8d979	closed	Ben Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-02 17:22:19+00	2	2026-12-02 17:32:44+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-02 17:32:44+00	2026-12-02 17:52:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23615-c898-7814-935e-35a43d9b23f6	659a4fc3-79a0-4e93-9116-188f67581fbe	\\x83d5ebc46b184a788d0d9e5deb3410220c3b58cd46297c67d2aaced0c1746232	closed	Hiro Davis	\N	\N	\N	en	2026-12-02 09:28:47+00	1	2026-12-02 09:28:47+00	2026-12-02 09:28:47+00	\N	\N	\N	\N	2026-12-02 09:48:47+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23805-2900-7d28-8bcd-81ddabe68ab9	e180e518-07fc-47fa-886b-b1ca9d34666e	\\x750b55efa761ec3a0fa9c7b64fef904156afd3fe85d45992277f039a683b61b9	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-02 18:29:52+00	2	2026-12-02 18:39:40+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-02 18:39:40+00	2026-12-02 18:59:40+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23d64-0da8-7650-a13c-e8cfc0efea45	93352544-8e91-4b33-97c4-83cf3a88b941	\\xada5ec162c7e9d5e3146e7f8317e5cf1f91412b496d524cbc80bd460a736ab92	closed	Luis Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-03 19:31:37+00	2	2026-12-03 19:32:58+00	\N	2026-12-03 19:31:37+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-03 19:32:58+00	2026-12-03 19:52:58+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23d6b-7818-7015-b94d-947d7141adcb	17533853-5f11-4407-afc7-5905fd6b7703	\\xc32905c51af735cea134e603fe48fa4096925438c9c3a7908f6ccecb946a9721	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-03 19:39:43+00	2	2026-12-03 20:16:10+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-03 20:16:10+00	2026-12-03 20:36:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23d70-0bf8-7f87-8e78-b15b4e7ae496	dd9a9287-6254-4d87-a8ee-690ffdcbec7d	\\xeb8fd8992387bd9ccdd8ad6e4da0c8a8b6257e433a43f1322b32f738803a3f3c	closed	Hiro Rossi	\N	\N	https://www.brighthomes.example/contact	en	2026-12-03 19:44:43+00	2	2026-12-03 20:07:05+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-03 20:07:05+00	2026-12-03 20:27:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23aa0-1f30-77f8-bfe5-61d4f6dfbe0c	91655a39-7008-4ba6-9a3b-b12bafccb305	\\xc6834bf49ae8d90741b07ee3833d264293b5dbfca311489303046b699e4cd370	closed	Elena Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-12-03 06:38:22+00	2	2026-12-03 07:26:31+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-03 07:26:31+00	2026-12-03 07:46:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23bdb-6df0-711b-b1be-3513ed813652	95843dae-13e5-44b6-965c-26687a4bc2b7	\\xc814acb5b0b0810e46716e57bb1f1da4ae0de89f4e496f54c7fd7e5361d2f6a8	closed	Frank Adams	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-03 12:22:46+00	2	2026-12-03 12:26:08+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-03 12:26:08+00	2026-12-03 12:46:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23af0-db28-7330-9ae7-270fcffc11db	1dcb8ae4-011d-4a0f-a284-d8d836592291	\\x706dee913d1c3d414dbf42aa9a27202d75df6c4add50a3b9664d46ae2eda8df9	closed	Gwen Ito	\N	\N	https://www.brighthomes.example/	en	2026-12-03 08:06:33+00	2	2026-12-03 08:09:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-03 08:09:20+00	2026-12-03 08:29:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23c62-8010-7397-9f03-1127e5355bd3	85f0d188-9e53-4a4f-9934-5009e92a60e9	\\x94e39f4cb501d4c56d00cc97ab0ae230f4ff1237c640a84f831bdb4a3d3e3347	closed	Diego Davis	\N	\N	\N	en	2026-12-03 14:50:18+00	2	2026-12-03 14:51:57+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-03 14:51:57+00	2026-12-03 15:11:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23fe9-1690-7522-85ca-ec9b9e843c78	c96d080b-5ac2-41dd-9445-5b299750ec7f	\\xb6e3c09f911d3f3f8260ffc06a63450565f8461a8695c76cbf72fde0c83ad907	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-04 07:16:10+00	2	2026-12-04 07:16:59+00	\N	2026-12-04 07:16:10+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-04 07:16:59+00	2026-12-04 07:36:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a23fc8-adb0-78da-a876-6344af605149	e2764f5c-bb15-49a4-908a-7e6d8653be03	\\xa38cbe46ae327848fa5f4249f5f469e7b17c456ca6d5e31ee0f53cb1d6fed7e9	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-04 06:40:46+00	2	2026-12-04 06:41:48+00	\N	2026-12-04 06:40:46+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-04 06:41:48+00	2026-12-04 07:01:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24164-d950-75fa-a15a-cf9d0b73de5c	1579cb02-8962-46a8-a4fd-7f8a6ad29f92	\\x1af9e802450f76f8e49267a30411758a8e3af73927f065946d9e5d6f7f154a12	closed	Aisha Chen	\N	\N	https://www.brighthomes.example/	en	2026-12-04 14:10:58+00	2	2026-12-04 14:12:18+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-04 14:12:18+00	2026-12-04 14:32:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2422b-d2d0-7cd4-aac4-e3bdab372ef2	c54fd453-22ac-4f15-af3e-c5733ce300fc	\\xac7ddcd20886e71eefee8b520bed36eea889476c95dc2648a7212b086e781c02	closed	Gwen Garcia	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-04 17:48:18+00	2	2026-12-04 17:49:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-04 17:49:20+00	2026-12-04 18:09:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a246d7-3a40-725a-805e-54be5eca27ed	f873c2a9-6350-48a4-9e93-4ab90c852e6e	\\x14466c4c7663b784e2bacf83ab62550bbff979aaf2f6b565e47edd31f7ec6d02	closed	Elena Davis	\N	\N	\N	en	2026-12-05 15:34:00+00	2	2026-12-05 15:43:29+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-05 15:43:29+00	2026-12-05 16:03:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24b94-06d0-7387-b660-cfb772eed1f2	9d717aa8-f5c9-4b50-b64b-bc31d729e71a	\\x05d48bb2dedd8cc6e65709e9eb5a0d00fde2790972d3242320807a6d7f6bec91	closed	Ben Walker	\N	\N	\N	en	2026-12-06 13:38:42+00	2	2026-12-06 13:40:08+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-06 13:40:08+00	2026-12-06 14:00:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24a51-45d0-7a21-8850-da180ff8a1e0	b000de56-ae5d-45ec-b43f-a7cf6967a745	\\xd7f7940ecac022c7f7d2ac6312a63deda94ead447b7ce0d5315a9b6e59c1d12f	closed	Jamal Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-12-06 07:46:10+00	2	2026-12-06 07:52:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-06 07:52:15+00	2026-12-06 08:12:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25024-e160-7682-a201-270e8e8a4466	a6b6f9ba-ecb5-4f64-9a99-b80e37ff445b	\\x9340076e7b6fe77e0fe94f3739065f8fc9504c975988a59a22e2ac50f17da17b	closed	Irene Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-07 10:55:24+00	2	2026-12-07 10:57:09+00	\N	2026-12-07 10:55:24+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 10:57:09+00	2026-12-07 11:17:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25174-9e98-7453-bf47-57c4f2c33f45	1bd9a762-5711-40be-b755-81e8c3627a16	\\x1b413ad052fdd959bfd9190c66c85550782e841376840f72bf2bc2d520e3619a	closed	Chloe Davis	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-07 17:02:07+00	2	2026-12-07 17:07:08+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 17:07:08+00	2026-12-07 17:27:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25034-0c30-7850-bfb2-e5c569fb1fbe	4f6d165b-5a6c-4067-a9d8-1d7a078d6354	\\x86ad52e7cdb35c5674822fdf3222393370c66d1a05093ae50ab5b9bd3cba85d0	closed	Gwen Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-07 11:11:58+00	2	2026-12-07 11:16:31+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 11:16:31+00	2026-12-07 11:36:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24f7a-1aa0-7941-b0d4-77d99fb0c5c8	136038a9-6901-44c9-8ea9-6005e07296ea	\\x6b261ddde847dff35043097aa3c53cf3f3afc782901d8d968ca72d4ec6deea25	closed	Ben Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-12-07 07:48:52+00	2	2026-12-07 07:49:52+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 07:49:52+00	2026-12-07 08:09:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a251e6-30d0-70a1-8a31-5952dde6be98	dcc15d3f-4de4-40f4-a97b-c132fe1bcd96	\\xf0301a963108561ec7abcda272f11f909d1b835106517427a6d41e4d746a6361	closed	Elena Davis	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-07 19:06:10+00	2	2026-12-07 19:17:45+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-07 19:17:45+00	2026-12-07 19:37:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2514d-1198-712e-96af-17ec897b8d6e	a5d69dda-d8cd-4e51-927e-e124372c8328	\\x6dba8a4a3c9ada730cefb3fc3099e577e3a19159db49874a8384161f04367cdc	closed	Luis Ito	\N	\N	https://www.brighthomes.example/	en	2026-12-07 16:18:55+00	2	2026-12-07 16:20:09+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 16:20:09+00	2026-12-07 16:40:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24f95-b508-7e4d-a282-689890c5aae6	6bd46792-73c6-421e-95fb-7099f05cb988	\\x066135003433f86eb1a81a0792b0eeee4301bde30b445147e8d58aaa7f37ca35	closed	Hiro Chen	\N	\N	\N	en	2026-12-07 08:19:01+00	2	2026-12-07 08:21:23+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-07 08:21:23+00	2026-12-07 08:41:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a24f95-8628-79ce-9c25-daceac21d013	c8e9481e-b25c-45a5-a5a5-a4afb2631955	\\x77d948a361024eac9965496b32d8cd56f1f521b2610b40fbf81af010080fa616	closed	Gwen Garcia	\N	\N	\N	en	2026-12-07 08:18:49+00	2	2026-12-07 08:20:56+00	\N	2026-12-07 08:18:49+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-07 08:20:56+00	2026-12-07 08:40:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25587-c190-7962-b9c8-c433ca4df13e	ab7473ac-fb03-41f6-808b-870e838e8d64	\\x76405055e982bab7d0538d08a6a9de13b509a91efec1a092f7adb1570270a260	closed	Elena Walker	\N	\N	\N	en	2026-12-08 12:01:30+00	2	2026-12-08 12:05:54+00	\N	2026-12-08 12:01:30+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-08 12:05:54+00	2026-12-08 12:25:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2544a-09a0-76dc-a246-5b568c8b390a	848c79d2-defb-4b9f-8e8a-f481d1043db3	\\x73e67e6e035cf3fe215b6398f02ea3a9afc8bbe557f24ec81f78f5cb2f50119e	closed	Frank Ito	\N	\N	\N	en	2026-12-08 06:14:28+00	2	2026-12-08 06:34:12+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-08 06:34:12+00	2026-12-08 06:54:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a257cc-cf90-7aa5-9694-6a4432d29209	594a26e0-a493-49d9-95b8-b1da27fb05e4	\\xe307864c08d628b72452da2eac97e3e7beed3323a3d2427d61b116fbb9d17f12	closed	Irene Okafor	\N	\N	https://www.brighthomes.example/contact	en	2026-12-08 22:36:10+00	2	2026-12-08 22:37:03+00	\N	2026-12-08 22:36:10+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-08 22:37:03+00	2026-12-08 22:57:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2565e-8608-75bd-b73e-f81a2038c553	5c1b4af9-ef83-454c-ae4e-e72e3b11c14d	\\xe628333b205120128a22853e0d65331e6aa2cf0b552c7f0d04eee69413c714b8	closed	Gwen Okafor	\N	\N	\N	en	2026-12-08 15:56:05+00	2	2026-12-08 16:00:44+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-08 16:00:44+00	2026-12-08 16:20:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a256f1-ade8-7ea3-b2cb-2419915cf4ed	81dd8895-a4c7-40ec-8b08-8d8841b76cac	\\xaf41db5d27039ab6e182cb86a2dc035adc0b897490c85ffdc64333cbfd9d7683	closed	Ben Davis	\N	\N	https://www.brighthomes.example/prices	en	2026-12-08 18:36:49+00	2	2026-12-08 18:48:07+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-08 18:48:07+00	2026-12-08 19:08:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25375-0e30-73b3-9c23-f1306d852277	265666d0-fe91-4da5-a285-937b4640dbbc	\\x218aa5d97d4a71b019c09dfb1bc956aec2af190b1feb5511424a16e7f4cd4d19	closed	Irene Adams	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-08 02:21:50+00	2	2026-12-08 02:51:14+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-08 02:51:14+00	2026-12-08 03:11:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25b35-4338-7efd-9421-87feb568e442	17be4f8d-5cdb-41a7-a290-ccbfa5e0c85a	\\x28fc4f103fd21b84f634da7a0dc588b84c267d6922249da2a6aca6fe27517b97	closed	Elena Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-12-09 14:29:07+00	2	2026-12-09 14:30:23+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-09 14:30:23+00	2026-12-09 14:50:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25a61-ab40-7227-b29e-72355395c717	9eca3207-4003-4072-a497-173f7317898f	\\x863923bf7c9e486e07ccc23edb8e6141cccd62b16bf329fe012c47416bc3bda8	closed	Irene Okafor	\N	\N	\N	en	2026-12-09 10:38:00+00	2	2026-12-09 10:39:20+00	\N	2026-12-09 10:38:00+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-09 10:39:20+00	2026-12-09 10:59:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a259f6-9d00-70d1-a781-9cd3b3809d0f	8cfa98db-adc7-4c22-9870-856d76af1b22	\\xbe89d0f74b5dfb528f922841b795fb5ecaa0211ea45e6edfc868215ea856a0f8	closed	Jamal Miller	\N	\N	\N	en	2026-12-09 08:41:04+00	2	2026-12-09 08:49:45+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-09 08:49:45+00	2026-12-09 09:09:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25978-83c0-7b6e-a07c-66760a4366dd	da099925-8cc0-401b-bfae-4aeb2198a2f6	\\x99f66271bb75f29d2da66a3fd6b33f2e08d0dce55a0a8f48bbc56d0f2409d61a	closed	Elena Nguyen	\N	\N	\N	en	2026-12-09 06:23:20+00	2	2026-12-09 06:35:54+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-09 06:35:54+00	2026-12-09 06:55:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25a03-2fc0-799b-b3b9-836519a0bb9e	b757b1a1-9d05-4cf6-8709-f551e354cf44	\\x9d4f9aa9bcd0d4e55ef69ff56bb0b5752b2e6cc85acef8909d97cd32ee06bb03	closed	Aisha Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-09 08:54:48+00	2	2026-12-09 08:56:41+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-09 08:56:41+00	2026-12-09 09:16:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25be9-b688-7fbf-8f5c-718f23e6672c	8db9dd8d-95b4-4139-bd45-6cd55a46d023	\\xb7fb7113dc0c04f238d34b3d2b430726b996a3e499a206eaf3afe0810980d0c9	closed	Irene Rossi	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-09 17:46:13+00	2	2026-12-09 17:49:29+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-09 17:49:29+00	2026-12-09 18:09:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25981-f9a0-7f45-860b-cc3867461967	76ea8345-001f-4a38-af70-dc4e322aa4c8	\\x6010ecc0192e0e2ee1c362c24fbd9013fc6146c6103d31711148e47333d3a5a9	closed	Diego Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-09 06:33:40+00	2	2026-12-09 07:39:36+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-09 07:39:36+00	2026-12-09 07:59:36+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25e8e-41d8-7c5d-9911-6d5f7ce78793	3f7a0aae-8f4a-4ed8-a64d-788befc1d869	\\xbd4ffe6dc39d93d42c9edf8a999f1ebfc1df02526cd5afc8fba45b2a8406f13e	closed	Diego Nguyen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-10 06:05:11+00	2	2026-12-10 06:56:46+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-10 06:56:46+00	2026-12-10 07:16:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a260ae-81f8-7f9b-93ee-7d4fc323ea60	f06379a7-b49b-443b-88cc-82e21d1be69f	\\xb9661dcd3acad2af356b326e17598331b7f89aa62881781eaedf07f80d242cee	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-10 15:59:39+00	2	2026-12-10 16:09:06+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-10 16:09:06+00	2026-12-10 16:29:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25dc7-cd28-75a1-9e70-f1015b08597a	b0bebada-428f-4aad-abfa-e63c213b5a20	\\x5cb50a813882abdf0f4d0bd63b3eefa1c1824a7e0728fbf5c1ea7eef7b325605	closed	Hiro Davis	\N	\N	https://www.brighthomes.example/	en	2026-12-10 02:28:25+00	2	2026-12-10 02:39:20+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-10 02:39:20+00	2026-12-10 02:59:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a25dba-d0f0-7225-9372-cec9f76575eb	34a016c2-ea41-432b-ad7f-060952062983	\\x3fb0623ffe901c95eaa24fa28ca3c5a37d448f6b27738be546f6c7a594c4d861	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-10 02:14:14+00	2	2026-12-10 02:17:12+00	\N	2026-12-10 02:14:14+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-10 02:17:12+00	2026-12-10 02:37:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2616e-d458-7f88-b299-ffd47882cedf	aa500bee-293e-4f3d-8c3c-685bea861958	\\x7b414314f8f849dc6a5e88267e4ad11376011fbcdb19bf7bb145887fa79af53f	closed	Kate Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-12-10 19:29:43+00	2	2026-12-10 20:36:26+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-10 20:36:26+00	2026-12-10 20:56:26+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a264b8-36e0-75dd-b9eb-4122f4b65cb0	0b187401-51e4-465f-a09b-584519d0ebcb	\\xa3e32eee5a9e3782161d257481b9842b8b18300f02907213a5177fdc0359ba83	closed	Ben Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-11 10:48:44+00	2	2026-12-11 10:49:42+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 10:49:42+00	2026-12-11 11:09:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2644a-32d0-78b8-8295-78261505dc78	9acd706e-513f-4ac4-8042-d8652e46d014	\\x57dae58c68f063be4e2a5760493d8ad93e24106049c23e5712bbb51e50c7c37c	closed	Luis Nguyen	\N	\N	\N	en	2026-12-11 08:48:34+00	2	2026-12-11 08:56:29+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 08:56:29+00	2026-12-11 09:16:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2644d-8660-7a4c-a793-d9b35a871a14	229f3d67-e6bb-40b9-a24c-1bcef555fc14	\\x4c5cc4632c9658758729cc34dc203a9d6161e23b468ff816c3360a375c5845b6	closed	Ben Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-11 08:52:12+00	2	2026-12-11 08:54:10+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 08:54:10+00	2026-12-11 09:14:10+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26727-23a0-76ed-944c-6ee9fa800b8f	1112ec4f-5387-4f2a-a1cb-a43a286cac97	\\x445f3183b72074bb963d96ce38a87baa01d79297930da958694f33abf68708f8	closed	Kate Garcia	\N	\N	\N	en	2026-12-11 22:09:08+00	2	2026-12-11 23:21:04+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 23:21:04+00	2026-12-11 23:41:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26543-11c0-774e-bc6d-75c3435b9ce5	a15d73ef-828b-482e-b9c3-7254747433a4	\\x910d5838a6489faf41a937360caaa35e64a3e7dd715208c5a744fdf6ddb40477	closed	Chloe Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-11 13:20:24+00	2	2026-12-11 13:24:02+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 13:24:02+00	2026-12-11 13:44:02+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2661c-c438-7bf1-81c2-e688a1c795dc	dbf2d843-5802-405b-875b-c7cc94b076f5	\\xcb95b8fc4402343b1d4e0e180438a9eb757ef8e7d75f04ef799f3e43696caca9	closed	Chloe Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-12-11 17:18:11+00	2	2026-12-11 17:22:05+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 17:22:05+00	2026-12-11 17:42:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a264bb-7eb8-7db9-aab6-509568ab2481	777af523-05b7-4dc1-9ac1-02b757558143	\\xe0e319f3ff43caced73f902f39ac5ceae9a59a53c0d3e8f42d61836440fc0029	closed	Luis Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-11 10:52:19+00	2	2026-12-11 10:53:41+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-11 10:53:41+00	2026-12-11 11:13:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26941-6880-7234-a0a1-82fd0754a319	fd432088-4983-4265-ab6a-91b3c51f744e	\\xc6bacdc598b4df73dd49dfcf8b8d55daac08126096338686c39618ffb0a0398f	closed	Hiro Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-12 07:57:04+00	2	2026-12-12 07:58:42+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-12 07:58:42+00	2026-12-12 08:18:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2690a-9d28-7998-b1b8-cb645fb873e2	366f7a64-3ce3-4b74-9982-b5918ee56c65	\\x104f51aa820eaad506fe4f6432cf0a3c0dbf99d82826b2f18016d76cb6b39c31	closed	Jamal Chen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-12 06:57:13+00	2	2026-12-12 07:06:41+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-12 07:06:41+00	2026-12-12 07:26:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26811-c608-7010-a5d7-fb2adc9cdefb	2631550e-7f4e-455b-b213-0ce3c1733543	\\x7b3b9283624e95ca785eee91e7d83604ebff5026a39e921b86eaf7970be71797	closed	Luis Ito	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-12 02:25:25+00	2	2026-12-12 02:39:55+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-12 02:39:55+00	2026-12-12 02:59:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26fcc-de78-79cb-9836-28f0cabc6b73	72f58e66-37f2-4884-958a-2100370bc7b7	\\x16aea132b678a65f7ea89538b5af6dba92a35f5cfea383a07364aca5f13eba69	closed	Diego Garcia	\N	\N	\N	en	2026-12-13 14:27:07+00	2	2026-12-13 14:27:30+00	\N	2026-12-13 14:27:07+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-13 14:27:30+00	2026-12-13 14:47:30+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a26ef9-c768-7b98-9adb-62a98bcd3366	8704ea69-d010-41c5-8cd0-900c7786b843	\\x3d549f15826af5c67afa6ea42c8fdc4200527f070ff866fc8faaeac414f88da9	closed	Aisha Miller	\N	\N	\N	en	2026-12-13 10:36:33+00	1	2026-12-13 10:36:33+00	2026-12-13 10:36:33+00	\N	\N	\N	\N	2026-12-13 10:56:33+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a270cd-0898-76c9-83af-70c7773b9699	c44b42c5-2cc5-430a-a5a2-d77a3d70577d	\\x1d450f7f5440a5f8414b522f903dfcdef1aa053e16a3f7694f2c93e745655847	closed	Aisha Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-13 19:06:55+00	2	2026-12-13 19:32:19+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-13 19:32:19+00	2026-12-13 19:52:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27515-e190-7773-9748-31fea5664945	16f1ec92-7dcc-441c-9ae8-b7a608129294	\\x80d10d086b4a2487138c30607f0e6459fe15d8f0c55b482fd2d7cf13f0f7d27d	closed	Chloe Nguyen	\N	\N	\N	en	2026-12-14 15:04:58+00	2	2026-12-14 15:06:03+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-14 15:06:03+00	2026-12-14 15:26:03+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273bf-17a8-7446-93ca-aeecb7190771	51ddae0d-5692-4948-8a70-eac4a73819b3	\\xffc65e00b9c14db456f2019ae4fbd7c285e8b7c15badb06a5231e87d7024b131	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-14 08:50:33+00	2	2026-12-14 08:51:24+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-14 08:51:24+00	2026-12-14 09:11:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2739e-f518-7257-808e-45e83af59778	4df9c276-a296-4123-ae8e-90f64db6df11	\\xcea2375fe85eaf2ada3cb932551ba37bf730c13102619734e841d6aa3c1e4230	closed	Ben Okafor	\N	\N	https://www.brighthomes.example/prices	en	2026-12-14 08:15:27+00	1	2026-12-14 08:15:27+00	2026-12-14 08:15:27+00	\N	\N	\N	\N	2026-12-14 08:35:27+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27392-6640-7ca5-b3f7-86f9dfc0bf9f	914679a2-451f-42a7-98d0-118488f6b704	\\x798935a1ab7ff381844eb260144409207fe1f2d068f16ee0c69fe3ba5e532195	closed	Jamal Rossi	\N	\N	https://www.brighthomes.example/prices	en	2026-12-14 08:01:44+00	2	2026-12-14 08:09:52+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-14 08:09:52+00	2026-12-14 08:29:52+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273ad-b670-70c9-8e3d-b06c6a0d3d32	f99a8f09-95cd-42b7-8be9-ec32ebe3f3fb	\\x0567f9271d8a51db9275e24cc44ac1187ed2446f0aee4f7c87f6bc33ac5fe6a0	closed	Irene Miller	\N	\N	\N	en	2026-12-14 08:31:34+00	2	2026-12-14 08:32:46+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-14 08:32:46+00	2026-12-14 08:52:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273bc-d588-7d69-afe6-ecfac6733a17	ce069a3d-b8c3-4e09-94ff-0aa5b4ffcc4a	\\x6f90a11f6c080ff4547ee48d37ed0fdf43c9fb8e273cb7bf389ca6840c26dbf9	closed	Frank Adams	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-14 08:48:05+00	2	2026-12-14 08:54:29+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-14 08:54:29+00	2026-12-14 09:14:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a273b9-4f30-7844-99d2-0a006def3591	3ecfa3f0-f290-4064-892d-f5cad439d967	\\x8bee2c14e94b4ed25d7dc14a76acac23900027131da8456f68f05ec12438adc2	closed	Gwen Miller	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-14 08:44:14+00	2	2026-12-14 08:45:56+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-14 08:45:56+00	2026-12-14 09:05:56+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27425-7a98-7359-ad46-6eb8db7f24a3	d616e35d-d91f-4d8a-b74a-af19bc4e3de4	\\x8a86be23752b3eea79c800d79b7f87abb07f7ac54ff15edba4bafcc08516d528	closed	Jamal Nguyen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-14 10:42:23+00	2	2026-12-14 10:43:32+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-14 10:43:32+00	2026-12-14 11:03:32+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27afe-8fa8-7689-a9f8-838c117be068	ff02165c-1e82-42ac-92b9-14c901e65975	\\xd8f4dcd0cea13d10b8dff0d4cb0ce7a62dc3e60da94c45228627417ad18453f0	closed	Irene Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-15 18:37:13+00	2	2026-12-15 19:12:23+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-15 19:12:23+00	2026-12-15 19:32:23+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27775-baf0-75a0-81e9-59c53545c1c4	dd1ccd52-96ff-43f6-8809-b9ec4fb43722	\\x86671ad8b58f373165bd1e693122fd8dc957edb2ea60a73778e6f549a31a0d21	closed	Luis Chen	\N	\N	\N	en	2026-12-15 02:08:54+00	2	2026-12-15 02:22:28+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-15 02:22:28+00	2026-12-15 02:42:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27b19-5338-7a42-bce5-cd8d56dc810b	b0ea015b-9d63-4f9f-9d65-573e2fe61cfe	\\xe3b5011ed888b2fa534c059b602165e145a79a5f83e3881bba5a5baba0347e97	closed	Jamal Chen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-15 19:06:27+00	2	2026-12-15 19:22:46+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-15 19:22:46+00	2026-12-15 19:42:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2788f-7fc0-70b7-9802-847ce601742a	7fd0ab01-2e52-402b-bf94-cb5a94ba5567	\\x3cb4e783d3138515e29d612b5624bb0b5568e57510aed14ca60d49763e4e7f5e	closed	Luis Okafor	\N	\N	\N	en	2026-12-15 07:16:40+00	2	2026-12-15 07:21:51+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-15 07:21:51+00	2026-12-15 07:41:51+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27937-ecf0-754d-be2b-8c51865330ce	0d6be1d4-e5a1-477c-8fc0-071ada534a83	\\x3ececb61bb7f59839839b110b822f1e3e090481f49c0e1ed97e18a7a5552e48a	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-15 10:20:38+00	2	2026-12-15 10:30:04+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-15 10:30:04+00	2026-12-15 10:50:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27919-06c8-70b6-b0a5-3c490b8c4ca5	9ffe883d-ce32-4fb1-b531-c1a43009fd17	\\xf462faf2c00cd11dfa93fd4fb783450feca13857dfb87353bc4b360099997361	closed	Elena Miller	\N	\N	\N	en	2026-12-15 09:46:53+00	1	2026-12-15 09:46:53+00	2026-12-15 09:46:53+00	\N	\N	\N	\N	2026-12-15 10:06:53+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27eec-c198-72be-b1e4-f17778a34ea3	f7ce103d-1974-46c2-88cf-c03a0117f700	\\x52f1856eefbf3921fa17af694827a6f350d44543224e8a93c024dcf82b71ef9f	closed	Irene Walker	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-16 12:56:15+00	2	2026-12-16 12:59:04+00	\N	2026-12-16 12:56:15+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-16 12:59:04+00	2026-12-16 13:19:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27df2-34f8-7697-8b38-43177446f8be	5d48770d-1246-45b3-b2af-4bac7e496901	\\x67c1f8fc52f799fb089802eac2f86281f8357f974a620322ac80fa0abc8bf0ea	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-12-16 08:22:35+00	2	2026-12-16 08:29:28+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-16 08:29:28+00	2026-12-16 08:49:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27d7b-3808-7e19-bf12-a832c91966c7	cc316219-8a8e-4cee-af8f-0edd9ff690fb	\\x093ec11860f2e1b34d7f7066ddf9b83370f5b4d80f95ab25e1a9251716b18292	closed	Kate Ito	\N	\N	\N	en	2026-12-16 06:12:37+00	2	2026-12-16 06:59:14+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-16 06:59:14+00	2026-12-16 07:19:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28102-c0b8-7bed-82cc-159fc87312c2	17e4b122-4b0f-4b24-9344-f36549476a80	\\x931eadb6c29cedd6edd76f568cec12abbe952a98971fc254da7fa57e47835b8f	closed	Elena Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-16 22:39:31+00	2	2026-12-16 23:03:04+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-16 23:03:04+00	2026-12-16 23:23:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a27dfb-4930-7b69-9559-51387840d4c2	ef0984ff-e98f-4a98-9b8c-32fc59839406	\\x8dcf13469f641ae678de6141489cc974448092ad688b347486517804d84fbb0d	closed	Hiro Ito	\N	\N	https://www.brighthomes.example/prices	en	2026-12-16 08:32:30+00	2	2026-12-16 08:34:09+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-16 08:34:09+00	2026-12-16 08:54:09+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28043-83b0-787e-a9c0-5dce91031696	3f67387c-506b-499c-841f-93890a78556c	\\x34aad1123e4589a91ac4b6776c9228b5f37ad25b30c423c9677e1b405f270b48	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-12-16 19:10:38+00	2	2026-12-16 19:28:06+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-16 19:28:06+00	2026-12-16 19:48:06+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28006-bd18-7299-9bf1-5d837f59a084	89e4d4cb-c01c-467e-8873-c217e7ef2de1	\\x477986d55c22ea838c9386bf231baad5378b20299e5074f923ae24c14efe4f9e	closed	Kate Davis	\N	\N	\N	en	2026-12-16 18:04:15+00	1	2026-12-16 18:04:15+00	2026-12-16 18:04:15+00	\N	\N	\N	\N	2026-12-16 18:24:15+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28319-15c8-7b95-a7aa-8fd5012e9acb	00d58a95-dcb7-46f7-99eb-2e01ea0ab3d0	\\x3894f5f87aa614efc2ce8e9b9a11e9b76849262845c3e012ea26fdf86ef29746	closed	Ben Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-17 08:23:09+00	2	2026-12-17 08:28:07+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-17 08:28:07+00	2026-12-17 08:48:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a282bf-b2f8-79ec-b12e-7e706020d13c	ecf1b7f1-0c52-4847-bf2a-1395d46ce8de	\\x2cb3f1287fe947d16c6f4a93f0175a6f06a56fdc4697a17b5598cd9fbbb125a8	closed	Chloe Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-17 06:45:31+00	2	2026-12-17 07:00:48+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-17 07:00:48+00	2026-12-17 07:20:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2839b-3e18-7ac7-a6d8-235b9a0fcda7	4f5d8c43-659d-4c70-9fc3-f82af51c640a	\\xf1616e3297b559d43e7229e9d5c619e12dc6994eb15d17e73b2bfe687693c92b	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/	en	2026-12-17 10:45:19+00	2	2026-12-17 10:51:29+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-17 10:51:29+00	2026-12-17 11:11:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28367-9b58-75f9-8362-f2759f475798	683eae4d-3fc6-4596-a76e-a4b5a095ef99	\\xbd644c425cdb26d441dc8fe11c5495a6a6682d1eb420a7864b7a8e4f92846c7e	closed	Jamal Davis	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-17 09:48:55+00	2	2026-12-17 09:50:20+00	\N	2026-12-17 09:48:55+00	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-17 09:50:20+00	2026-12-17 10:10:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a283db-9e90-76a0-a675-549ecc3463ef	be04c8c0-3c2e-4c03-96e2-cb149077bef5	\\x4e6f2c47b74b814ebe703542705c7fba590cb939e35559324289c837e9a59edb	closed	Ben Adams	\N	\N	\N	en	2026-12-17 11:55:38+00	2	2026-12-17 11:56:43+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-17 11:56:43+00	2026-12-17 12:16:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a287fb-2568-7edb-a22b-da7e0b017a53	27da8de1-bc7e-4b52-961a-40393c0ba587	\\x4fb4b408d80e2da1997066f96c042648ebb6c6427d4e5b1a896f046c18d33662	closed	Elena Miller	\N	\N	https://www.brighthomes.example/	en	2026-12-18 07:08:33+00	2	2026-12-18 07:12:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-18 07:12:20+00	2026-12-18 07:32:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28b41-1138-7fb3-aec4-68b08e43a2a2	c9ab5582-b36d-4a04-9488-a44708d5c5e4	\\x9154d443d824be9f6c02c1a438b1f4d8ce9e3aa8f7612843261b195715f4e3be	closed	Ben Walker	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-18 22:23:47+00	2	2026-12-18 23:08:07+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 23:08:07+00	2026-12-18 23:28:07+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2883f-6de0-7f41-bb04-6d12d735463b	78dc4ed9-aad3-45ca-b85f-eb94c68cdc12	\\xe05d62eefc3097b6727d8bb1d149109ef02ba836e9bdb0c73cb91a1011f3f15d	closed	Ben Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-18 08:23:08+00	2	2026-12-18 08:24:44+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-18 08:24:44+00	2026-12-18 08:44:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a286e8-6d48-7e7b-b1e8-5e9101dce657	cacbee22-3a9e-45a8-973e-d8e4c80bfb4d	\\xe5dd64c6021b524fbaa6731f65e3d1c09c408bd0e7537894a22f6027e3778e6d	closed	Ben Chen	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-18 02:08:29+00	2	2026-12-18 02:14:54+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 02:14:54+00	2026-12-18 02:34:54+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a287ce-06a0-7b83-9ff8-13980bd112f0	067253b7-254d-4f65-9d81-08ec4b4e04ed	\\xb6fefe0825fd08286b7dad624a81539a6bf3c22d3b9c84c8028748d66481bc4a	closed	Luis Okafor	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-18 06:19:16+00	2	2026-12-18 06:26:08+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 06:26:08+00	2026-12-18 06:46:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2891b-5aa8-721d-914c-2233dc00cd81	6c5923d9-56dc-4194-b630-52cc120f34f0	\\xb393d31919aa8bb8485bee2fa0f652f0ab3b2956bfc64cdd6bab2f3cb1507765	closed	Ben Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-18 12:23:21+00	2	2026-12-18 12:28:33+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-18 12:28:33+00	2026-12-18 12:48:33+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2889f-6448-7c4a-8031-f1d6eb8a477f	098e263b-b86f-4cf8-b238-ffa4bc6ebaad	\\x3336db278ea731e2846f85e3029368d3558b0274eab082a3b08c481d17d841f9	closed	Hiro Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-18 10:07:57+00	2	2026-12-18 10:09:01+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 10:09:01+00	2026-12-18 10:29:01+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28817-e8b0-722e-a45c-cd48b2b33310	a871f7ce-6e4d-4b33-9c9d-ff63f7fa648b	\\xce3fea5009272ed6fd0ac1438a3b934af83ac411403ada436f20ca0343d9454b	closed	Frank Okafor	\N	\N	\N	en	2026-12-18 07:39:58+00	2	2026-12-18 07:45:16+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 07:45:16+00	2026-12-18 08:05:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a289bb-0990-79f5-ba7b-5e1621c0d129	235e2280-503b-40c1-976f-044362ad6193	\\x7a3373d4b5580dfbbd28f061098c1de57a9dc11aaed4f355cc03a8c9f40a1433	closed	Frank Adams	\N	\N	https://www.brighthomes.example/prices	en	2026-12-18 15:17:46+00	2	2026-12-18 15:23:43+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-18 15:23:43+00	2026-12-18 15:43:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28d85-0dc8-7409-adae-3debbafa1769	2084416d-33bf-4530-9d6d-2e2231fe4dee	\\xda3e4b9b56ab7750f9f7b52aa2846cc15d31f21087518710332245c1cf7314a8	closed	Aisha Miller	\N	\N	\N	en	2026-12-19 08:57:17+00	2	2026-12-19 08:58:15+00	\N	2026-12-19 08:57:17+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-19 08:58:15+00	2026-12-19 09:18:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28f87-0bd0-7a25-b691-b3089c76f26c	515ad353-e2d5-4ebd-863b-e8354a2772c1	\\xeb864483bbdfe3e1d2db16b389fa988812e76c806f6877b5b211cccf0703bb28	closed	Hiro Ito	\N	\N	\N	en	2026-12-19 18:18:42+00	2	2026-12-19 18:54:05+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-19 18:54:05+00	2026-12-19 19:14:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28e88-8790-74f6-ac56-128950c789cf	7bc09397-c8bd-4b5b-99a2-c5734854c1f4	\\x0084e6d80878d829aee5c6dd794d2259ed0cc261eccd9bb0a3039864d8092d7d	closed	Luis Walker	\N	\N	\N	en	2026-12-19 13:40:42+00	2	2026-12-19 13:44:29+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-19 13:44:29+00	2026-12-19 14:04:29+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a28f41-1d78-727f-928b-a6531b879136	5e594cb4-cf45-44b9-8bfa-65ee8554dfc9	\\xe82087922c5be28f4acb12da1bf700109daa08b065be0c2998edd6dac823b4e9	closed	Ben Adams	\N	\N	\N	en	2026-12-19 17:02:19+00	2	2026-12-19 17:03:13+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-19 17:03:13+00	2026-12-19 17:23:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a293e4-dfe0-726e-925b-0f2a25be4e70	796e1843-8d8a-40e9-86fd-93a257475816	\\x1d0cf73c3ec4adefe127f28138454f2a4ad99336eb339fbe1afe80c2904bbadf	closed	Diego Adams	\N	\N	https://www.brighthomes.example/	en	2026-12-20 14:39:40+00	2	2026-12-20 14:40:57+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-20 14:40:57+00	2026-12-20 15:00:57+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a293cc-00b0-7354-966b-25714df5e3e9	5cc0610a-56ec-4506-a958-9e3d2492513a	\\xc971f93cddb833bade645408efa5a7a7e5f966ad8e3990b87c46c4df1d5f8fcb	closed	Kate Rossi	\N	\N	\N	en	2026-12-20 14:12:30+00	2	2026-12-20 14:17:00+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-20 14:17:00+00	2026-12-20 14:37:00+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29470-10b0-7326-a8ef-ca0f1cd1a88b	104ab5dc-79c8-4d23-8eab-fe4b39d4395d	\\xd7caad64ca862c9c5ec98ce482dfdb290c3f8e560c1b522e4590b14700c34397	closed	Irene Walker	\N	\N	\N	en	2026-12-20 17:11:42+00	2	2026-12-20 17:19:14+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-20 17:19:14+00	2026-12-20 17:39:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29995-a190-7584-a4a6-e34811814024	94ef062c-8076-470b-8143-ba3f05240f3b	\\x0ed97ed277c8827da741288ef4434836c94d760430ed4a1a0e283cafa7ca8e62	closed	Luis Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-21 17:10:50+00	2	2026-12-21 17:11:08+00	\N	2026-12-21 17:10:50+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 17:11:08+00	2026-12-21 17:31:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a297eb-cdd8-7004-b20f-0d4d68f0bac2	952e434c-66c0-4dcb-8984-c513e24528d0	\\x7b4a31b6c0d7b7e070628f4b8ad4dd7994fa306200faa012cbe968373b63d575	closed	Hiro Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-21 09:25:43+00	2	2026-12-21 09:34:24+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-21 09:34:24+00	2026-12-21 09:54:24+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a298d5-a138-79e8-b433-16d25c7a1d95	45147156-8403-4536-a500-4339b8876cae	\\x92c31c575b3d21f55f23ef2cd8cdcfc24d514232698133e86193b9d4eb81b2ec	closed	Frank Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-21 13:41:07+00	2	2026-12-21 13:42:05+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 13:42:05+00	2026-12-21 14:02:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2978e-d128-76cf-be03-b29b659c8a33	52a79179-f464-4a0b-bb3e-78fa62188c3c	\\xe2ed8bb6a148761f0d4fa05ec04a6b97f8f33947e99939ef999560ac1048f641	closed	Hiro Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-21 07:44:09+00	2	2026-12-21 07:47:44+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-21 07:47:44+00	2026-12-21 08:07:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29825-1200-75fd-a9a9-4d205e31fd97	5d36765c-ee4c-42e4-9094-4ae4caba653d	\\xf3088dc09d8c0f787e74734ef793ec20e2764c7e5b63efb19179d7539bee76a4	closed	Chloe Nguyen	\N	\N	\N	en	2026-12-21 10:28:16+00	2	2026-12-21 10:29:15+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-21 10:29:15+00	2026-12-21 10:49:15+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a297a5-acb8-7beb-85aa-31267a8a5446	aaba724d-1da9-4c9e-b225-64b2b8e52ea7	\\x318bf5ec2e76e63d256e50e550557489728fd85a72461387e6a72c57fb07219f	closed	Ben Chen	\N	\N	https://www.brighthomes.example/services/heating	en	2026-12-21 08:09:07+00	2	2026-12-21 08:09:34+00	\N	2026-12-21 08:09:07+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 08:09:34+00	2026-12-21 08:29:34+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a299bf-e9c8-76c1-b376-4f8e2686cbc3	b610b398-c69b-49a0-9434-27943a738c4d	\\x694f024c6c687341c76a0e5b9f9d6e1041e16eaab97209523bdf459bc7c80563	closed	Chloe Garcia	\N	\N	https://www.brighthomes.example/contact	en	2026-12-21 17:57:01+00	2	2026-12-21 17:57:55+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 17:57:55+00	2026-12-21 18:17:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2998b-9358-74c3-aaaa-3f3f310365eb	2d143a2d-423e-44c5-bde6-01e81c458905	\\xe7aa5ae297598390c6042b7bf7d5e5500ba51e3c83cc8a208959e5351ddaf8ef	closed	Kate Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-12-21 16:59:51+00	2	2026-12-21 17:01:13+00	\N	2026-12-21 16:59:51+00	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 17:01:13+00	2026-12-21 17:21:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29aa5-19a8-7f25-b4c1-9646c168525a	4228bf30-8d8a-4d09-afb4-d30f63778128	\\xe0d1d427d9eb11922cd5b5ed408d65b5c190a4f6fb2c283641315d63dbf11e6b	closed	Diego Adams	\N	\N	\N	en	2026-12-21 22:07:21+00	2	2026-12-21 22:28:35+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-21 22:28:35+00	2026-12-21 22:48:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29960-1e58-715c-9b78-681107691408	c3d0c4cb-8fd3-4b87-9984-b0a61f9f7b6c	\\x2c58b7776a194eac6ca3537bb1119ba0ff8cadc665a689acf009d484e8660b99	closed	Irene Davis	\N	\N	\N	en	2026-12-21 16:12:23+00	2	2026-12-21 16:15:13+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-21 16:15:13+00	2026-12-21 16:35:13+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29ec7-e088-7a01-a7ce-8667e250a7d4	5ed76637-e159-4875-a253-da4918de8105	\\xf28660808810da3270dc0ba0deb624d7f98b132d10c1bfe547afae8dd847acea	closed	Hiro Miller	\N	\N	https://www.brighthomes.example/prices	en	2026-12-22 17:23:49+00	2	2026-12-22 17:28:20+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-22 17:28:20+00	2026-12-22 17:48:20+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29ec9-a5a8-72fb-b5c2-751d7a6eb5c4	3a0dd125-98ef-4fc7-bb29-23df8dd6bf46	\\xe8efddc15ff83e2a835205ee00c5047ed89638f78b658ea1d617cf46950d53b1	closed	Frank Walker	\N	\N	https://www.brighthomes.example/prices	en	2026-12-22 17:25:45+00	2	2026-12-22 17:26:35+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-22 17:26:35+00	2026-12-22 17:46:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29d28-bf18-7ce8-a864-ad036d05d7b5	b4dd352c-1906-4cf4-a776-a1e7c949999a	\\xb1b7f74cf62569144c5375dd9fb50bdeb09730d74da8fe3c979337883cfbde6e	closed	Ben Nguyen	\N	\N	\N	en	2026-12-22 09:50:23+00	1	2026-12-22 09:50:23+00	2026-12-22 09:50:23+00	\N	\N	\N	\N	2026-12-22 10:10:23+00	\N	0	1	1	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29d6a-1990-7e04-bcbd-3ca4cee944e2	ae331a8e-55ae-4aa8-8789-51765326bc89	\\xaef0fd555eb2bc6378ad13046274f84a50ee2f1c16c821de35332174c15d91e3	closed	Hiro Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-22 11:01:46+00	2	2026-12-22 11:03:16+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-22 11:03:16+00	2026-12-22 11:23:16+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a29ff2-e750-765f-9cf2-b2ac7b69b869	354b372e-d1ac-4d25-b161-e1f1d1fb6657	\\x7fc09ba41016aaff593d611b3f72b41df4486dd03205c8c67afca8e97961c32f	closed	Kate Walker	\N	\N	\N	en	2026-12-22 22:50:26+00	2	2026-12-22 22:56:04+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-22 22:56:04+00	2026-12-22 23:16:04+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a3d1-7940-7ba3-a120-3bd7762341db	8fa131e6-1756-4ad7-bab1-e1d0ad8dca68	\\xe126e475929ce72812d137136172d130cb97257e9a11f32bff3306a64ad2c82b	closed	Ben Ito	\N	\N	\N	en	2026-12-23 16:52:24+00	2	2026-12-23 16:57:08+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-23 16:57:08+00	2026-12-23 17:17:08+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a1e9-c998-780d-83e7-4ab01284fa80	fa5c47fc-c077-4452-947f-ae393622496b	\\x703cd9ab5244e68762f9245a7d5a104be2e11c9489638a541af3449181f1a180	closed	Diego Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-23 07:59:43+00	2	2026-12-23 08:04:19+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-23 08:04:19+00	2026-12-23 08:24:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a1ac-89e8-7d4f-bedd-81b95b1a8f75	197f9f18-9a11-4d3c-b65a-2b75d7c2fa36	\\x58a79fda0ffd10669fb31de293b027f84713ee185b2a5138e94ae83ea4052b57	closed	Hiro Garcia	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-23 06:52:49+00	2	2026-12-23 06:57:31+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-23 06:57:31+00	2026-12-23 07:17:31+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a415-63f8-7b22-bdff-6930539d3f05	e9423cbd-7a0f-419e-8a80-230dfe04a063	\\x7aa670e7f03d9a1bfb77f138d3ff59c55a188b530c435f1b0e00472d58c9d5b3	closed	Ben Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-23 18:06:35+00	2	2026-12-23 18:19:22+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-23 18:19:22+00	2026-12-23 18:39:22+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a4f4-4e60-7f40-927d-84c04b91964a	e5e1d242-1de0-4510-91c4-6228e0621967	\\x8dbf6e23a01260a342f72a654583e487d54e3ce4d9ce798474ce17de8c65ba98	closed	Ben Okafor	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-23 22:10:04+00	2	2026-12-23 22:19:14+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-23 22:19:14+00	2026-12-23 22:39:14+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2aa43-73c8-7a5b-ad1e-2f446d5b490f	9786dae1-49d6-4241-907d-136698fa1231	\\x88f0af6055425dc765e6e2e2fb5f18ab9f3a4818fc00ca675c602b608a7e2720	closed	Jamal Walker	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-24 22:54:37+00	2	2026-12-24 23:10:12+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-24 23:10:12+00	2026-12-24 23:30:12+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a956-9328-7e25-ac39-198d5e048814	aa82c566-2ae5-4870-92dc-f7518a5dc6c5	\\xfa4e4e1c5c1ec0fc0676ddcf4f5483d930ea93fb8c09de53e8f28939c348fafc	closed	Frank Ito	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-24 18:35:53+00	2	2026-12-24 18:42:39+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-24 18:42:39+00	2026-12-24 19:02:39+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a764-e100-7bbd-9c03-0af5d6151838	517eec37-a00a-4381-8eb1-10c6a540e6e3	\\x6e802e64246f81a91dab102f17a7a5cf90416c0c9bbd733909f74bb9a31618fa	closed	Gwen Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-24 09:32:16+00	2	2026-12-24 09:38:19+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-24 09:38:19+00	2026-12-24 09:58:19+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2a971-4718-75d1-9aa4-51c786736510	cc2da702-b488-4d0b-a330-f1f4f5a14a0a	\\xac1f5d6569969dee8fd1b2d63623265cfb3d67f418e22bada09df1fbf8168c67	closed	Luis Chen	\N	\N	\N	en	2026-12-24 19:05:03+00	2	2026-12-24 19:17:41+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-24 19:17:41+00	2026-12-24 19:37:41+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ade6-ba08-778e-8879-4e1a4a771755	86b6d4a2-3759-4610-b752-8fb3324e2e7d	\\xad184fdf4e3e7e453256d616ba985dea9beb426a52186001e99b9f354595d22c	closed	Frank Chen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-25 15:51:49+00	2	2026-12-25 15:55:59+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-25 15:55:59+00	2026-12-25 16:15:59+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ac4f-d210-730b-bb05-b9d224346bae	db47c6d9-ba5b-4fbd-a256-91f9f075b2e2	\\xbf47c5abf8a75b2a92176512392ee512b34856bc79f98c114946e62c5133f5b2	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/contact	en	2026-12-25 08:27:22+00	2	2026-12-25 08:29:11+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-25 08:29:11+00	2026-12-25 08:49:11+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ae7a-d030-7e92-a4d3-5db1d0340d38	e15f55d2-7c75-4d81-b829-e6bf91d2cd07	\\x797adaa3e1f431e8575b954e285763b539f5c985d240ec321d478d7bddb0b42a	closed	Chloe Davis	\N	\N	\N	en	2026-12-25 18:33:34+00	2	2026-12-25 18:45:43+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-25 18:45:43+00	2026-12-25 19:05:43+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2acd3-1788-7e67-be76-dc8bc4a07497	a6f6a203-67d6-4d8a-87ec-b460d640caf3	\\x8539927172333406fa30a5ceaeaacff7951f844d62ed683b779c21d0c2c48981	closed	Kate Nguyen	\N	\N	https://www.brighthomes.example/prices	en	2026-12-25 10:50:45+00	2	2026-12-25 10:58:42+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-25 10:58:42+00	2026-12-25 11:18:42+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ae76-c8f0-7b4e-ad08-318626b770b8	cb9055aa-b294-4f23-bd9c-566cf64bd05c	\\x9478f706cff3bc110c0ea4ede7bb726b61a011d9ca3d60e734427acc9315d290	closed	Gwen Walker	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-25 18:29:10+00	2	2026-12-25 18:42:55+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-25 18:42:55+00	2026-12-25 19:02:55+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2ac63-65c8-72b9-a3cf-ad6a0b7a3b2b	fbab8a23-0c45-4060-b787-e744ae2f871f	\\x7d0658c6aaf0c62aef4eecebe0f772827c95b5c1663fb397bbbd39244a4ed667	closed	Aisha Walker	\N	\N	https://www.brighthomes.example/	en	2026-12-25 08:48:45+00	2	2026-12-25 08:52:45+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-25 08:52:45+00	2026-12-25 09:12:45+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b2f1-e130-7602-bb8c-eff02fac4ac2	debc8fee-3cdf-4805-9c1d-83cfa5f6947c	\\x02479a09e41beed31d5e948068b1dbd652fcd4a28f0be477a0654e21ccd1fb31	closed	Kate Miller	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-26 15:22:06+00	2	2026-12-26 15:25:18+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-26 15:25:18+00	2026-12-26 15:45:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b337-0850-7295-8489-43a7cb71a0e7	59d85d78-be71-4741-82d1-12563a909a12	\\x9b4e73e2c97ef21e31bd141b9e2bb69bf614b8c67f6ab15d3b5c3d77f0777e4b	closed	Gwen Chen	\N	\N	https://www.brighthomes.example/reviews	en	2026-12-26 16:37:38+00	2	2026-12-26 16:42:28+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-26 16:42:28+00	2026-12-26 17:02:28+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b196-2d78-7205-b1ed-0ddf49eeb5f5	990fa5d0-2d4d-42e8-9e3f-5cc045806a0a	\\x115d994b168b230d356dd173d184fa0b286650170be4b20c1fd7a67e346b5ce6	closed	Luis Miller	\N	\N	https://www.brighthomes.example/services/electric	en	2026-12-26 09:02:19+00	2	2026-12-26 09:03:48+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-26 09:03:48+00	2026-12-26 09:23:48+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b2f7-4030-75eb-bec5-b2e4d331b9fd	74daf04d-2010-41fc-b8da-5b09b53b6fe4	\\x4e028cfcfe1a0934ad68a688a824ea8a9f485eb5cfb1c10c2a711e3a69a0f54f	closed	Kate Miller	\N	\N	\N	en	2026-12-26 15:27:58+00	2	2026-12-26 15:30:18+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-26 15:30:18+00	2026-12-26 15:50:18+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b7a2-b358-785a-adae-27d32b5cced0	d39097a2-4936-4516-b3dc-000e3680a44b	\\x1a323704529e6c6c22f75e0d5475da7a7061ddfbed063cfb3c20f7c0ef40570a	closed	Chloe Ito	\N	\N	\N	en	2026-12-27 13:13:43+00	2	2026-12-27 13:19:35+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-27 13:19:35+00	2026-12-27 13:39:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b569-3648-780e-b2a5-b90fc9260228	6554bf5d-fbe2-4c5d-a9ec-7455d87b65e6	\\xffd9d0b0c6c402a982c29cee8226793e39fec027a1fe9595f64ebdf1d773290e	closed	Frank Davis	\N	\N	\N	en	2026-12-27 02:51:41+00	2	2026-12-27 03:00:37+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-27 03:00:37+00	2026-12-27 03:20:37+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b813-5b30-78d6-b7cc-a044b4b59085	b91f50d7-4ff6-4996-ba5e-f3133c4f8852	\\x41bf918e0df7685ac2bed8cd5acbf7d7535f7f0e46b64fbf37678c01e82dca45	closed	Aisha Nguyen	\N	\N	https://www.brighthomes.example/services/plumbing	en	2026-12-27 15:16:46+00	2	2026-12-27 15:18:44+00	\N	\N	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	2026-12-27 15:18:44+00	2026-12-27 15:38:44+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2b6b5-ced0-7f89-acd2-795687b51e0d	062d3819-f26b-4c05-92b7-3de0d98771df	\\x0b17748ad5ab9efdc0911b643d4294eae1c129935582dc4819913f1e99cb1375	closed	Luis Miller	\N	\N	\N	en	2026-12-27 08:54:58+00	2	2026-12-27 08:55:46+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-27 08:55:46+00	2026-12-27 09:15:46+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bbb0-ec80-772c-9b7f-205351dfb7a7	539653f9-bde6-460c-9996-c3f97852db01	\\x4772e2ae5b049ece3a61988fedf98eb3d2fa4c3781fd73d949a5154ad9ddb2c5	closed	Aisha Davis	\N	\N	https://www.brighthomes.example/	en	2026-12-28 08:07:44+00	2	2026-12-28 08:10:05+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-28 08:10:05+00	2026-12-28 08:30:05+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
01a2bbc5-9d60-7d49-80da-2e2b2ed87f93	15bd0516-2079-42af-9d12-55d661fcf5d3	\\x1f677bbfc0abf87165d7f6c1cddd3552d907be35e8c14085fb2b8220c85a301c	closed	Luis Miller	\N	\N	https://www.brighthomes.example/contact	en	2026-12-28 08:30:20+00	2	2026-12-28 08:33:35+00	\N	\N	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	2026-12-28 08:33:35+00	2026-12-28 08:53:35+00	\N	0	2	2	\N	\N	0	\N	0	f	\N	\N	\N	\N
\.


--
-- Data for Name: customer_reach; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.customer_reach (conversation_id, told_seq, look_at, looked_at, delivery_id, unreached_reason, is_untold, phone, texted_at, confirmed_at, corrections, consent_phone, consent_sentence, consent_at, email, has_new_text, phone_since_seq, landline_phone) FROM stdin;
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	1	\N	2026-12-28 13:29:33.877432+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2bcd7-917d-759f-be84-c4930e17937b	1	\N	2026-12-28 23:59:35.412329+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c018-bd13-7adb-93a8-e5f0b487821f	1	\N	2026-12-29 05:01:37.438708+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c0eb-593c-783c-b2fd-91f855e31585	1	\N	2026-12-29 08:38:39.973366+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	1	\N	2026-12-29 10:04:40.987443+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c142-59c2-7037-9e82-daf88e703601	1	\N	2026-12-29 10:11:41.496573+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	1	\N	2026-12-29 11:06:46.042714+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
01a2c173-d57c-7252-8a8e-766f2e78b9fb	1	\N	2026-12-29 11:01:44.528009+00	\N	\N	f	\N	\N	\N	0	\N	\N	\N	\N	f	0	\N
\.


--
-- Data for Name: customer_texts; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.customer_texts (id, phone, body, received_at, files, call_sid, call_state, due_at, consent_at) FROM stdin;
\.


--
-- Data for Name: daily_secrets; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.daily_secrets (ends_at, secret) FROM stdin;
2026-12-29 00:00:00+00	\\xc0e8eff64dbe56fd1a620f3f73b17952aa1963eab028fcd766ddd55b43a8cfe2
2026-12-30 00:00:00+00	\\xe47bc236a67eba3b28d3a8449dc4d7bb4213561e5a7a3a1afe88a965af08aa13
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
01a2bc04-f9a3-71ab-985f-ee049fdfae3b	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	\N	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	failed	carrier_refused	30034	\N	1	2026-12-28 09:39:32.384406+00	\N	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.627008+00	\N	\N	0	\N	\N	\N	\N
01a2bc04-f9a3-7e42-abf1-5d0a577d7e0b	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	\N	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-28 09:39:32.384406+00	\N	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.803528+00	\N	\N	0	\N	\N	\N	\N
01a2bc04-f9a3-720e-a04c-cbd975eaf185	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	\N	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	test_notification	2	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-28 09:39:32.384406+00	\N	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.804339+00	\N	\N	0	\N	\N	\N	\N
01a2bc04-f9a3-75fb-b015-aeb23bbb92a0	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	\N	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	undelivered	bad_number	30006	\N	1	2026-12-28 09:39:32.384406+00	\N	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.814108+00	\N	\N	0	\N	\N	\N	\N
01a2bc04-f9a3-78f0-9734-05cebcd3b882	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	\N	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	test_notification	3	{"preview": "It works! You'll be notified of new chats like this.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-28 09:39:32.384406+00	\N	2026-12-28 09:39:32.384438+00	2026-12-28 09:39:32.85527+00	\N	\N	0	\N	\N	\N	\N
01a2bc3b-ea7c-7b86-97b5-bec0f02b3415	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	suppressed	type_off	\N	\N	0	2026-12-28 10:39:32.979234+00	\N	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:32.979268+00	\N	\N	0	\N	\N	\N	\N
01a2bc3b-ea7c-7b27-83be-8c54a382072b	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	suppressed	unverified	\N	\N	0	2026-12-28 10:39:32.979234+00	\N	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:32.979268+00	\N	\N	0	\N	\N	\N	\N
01a2bc3b-ea7c-76b2-ad35-f7687cba30cd	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-28 10:39:32.979234+00	\N	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:33.409359+00	\N	\N	0	\N	\N	\N	\N
01a2bc3b-ea7c-73cf-9a35-c85e8579b98f	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	delivered	\N	\N	\N	1	2026-12-28 10:39:32.979234+00	\N	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:33.408341+00	\N	\N	0	\N	\N	\N	\N
01a2bc3b-ea7c-7487-89c2-e5681f38b2fa	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Hi, do you guys work on heat pumps? We have a 2019 Daikin.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Daniel Kim"}	undelivered	bad_number	30006	\N	1	2026-12-28 10:39:32.979234+00	\N	2026-12-28 10:39:32.979268+00	2026-12-28 10:39:33.4165+00	\N	\N	0	\N	\N	\N	\N
01a2bcd7-9199-7d4c-b88f-fbeefea7babf	01a2bcd7-9192-7ec5-85c8-509f0b38159d	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	suppressed	unverified	\N	\N	0	2026-12-28 13:29:33.845433+00	\N	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:33.845471+00	\N	\N	0	\N	\N	\N	\N
01a2bcd7-9199-747f-988e-4eb2d53a24d1	01a2bcd7-9192-7ec5-85c8-509f0b38159d	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	failed	carrier_refused	30034	\N	1	2026-12-28 13:29:33.845433+00	\N	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:34.152988+00	\N	\N	0	\N	\N	\N	\N
01a2bcd7-9199-73a5-900c-cda3e6c246a1	01a2bcd7-9192-7ec5-85c8-509f0b38159d	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-28 13:29:33.845433+00	\N	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:34.266358+00	\N	\N	0	\N	\N	\N	\N
01a2bcd7-9199-74c2-992d-ea533726115f	01a2bcd7-9192-7ec5-85c8-509f0b38159d	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-28 13:29:33.845433+00	\N	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:34.29077+00	\N	\N	0	\N	\N	\N	\N
01a2bcd7-9199-7f88-9719-a9c76ca3ebb0	01a2bcd7-9192-7ec5-85c8-509f0b38159d	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "es", "preview": "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	undelivered	bad_number	30006	\N	1	2026-12-28 13:29:33.845433+00	\N	2026-12-28 13:29:33.845471+00	2026-12-28 13:29:34.311343+00	\N	\N	0	\N	\N	\N	\N
01a2bcde-e6bf-7eb0-aa9d-2b0e2c32e0ad	01a2bcd7-9199-73a5-900c-cda3e6c246a1	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	chat_taken	2	{"preview": "Sofia Reyes claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Carmen Ortega"}	delivered	\N	\N	\N	1	2026-12-28 13:37:34.395607+00	\N	2026-12-28 13:37:34.395646+00	2026-12-28 13:37:34.815261+00	\N	\N	0	\N	\N	\N	\N
01a2bf18-5e7d-70a9-a8f8-2bbc0ecb3de3	01a2bf18-5e7d-7133-8e4f-fc85d163fbc9	\N	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	recipient_unreachable	3	{"preview": "bad number. Update it:", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Shop"}	failed	carrier_refused	30034	\N	1	2026-12-28 23:59:35.037379+00	\N	2026-12-28 23:59:35.033664+00	2026-12-28 23:59:36.179107+00	\N	\N	0	\N	\N	\N	\N
01a2bf18-5e7d-79fb-a8c6-a42ddf134e0d	01a2bf18-5e7d-7133-8e4f-fc85d163fbc9	\N	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	recipient_unreachable	2	{"preview": "bad number. Update it:", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Shop"}	delivered	\N	\N	\N	1	2026-12-28 23:59:35.037379+00	\N	2026-12-28 23:59:35.033664+00	2026-12-28 23:59:36.368065+00	\N	\N	0	\N	\N	\N	\N
01a2bf18-5e7d-7db5-ac66-85c3c7adbc5b	01a2bf18-5e7d-7133-8e4f-fc85d163fbc9	\N	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	recipient_unreachable	3	{"preview": "bad number. Update it:", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Shop"}	delivered	\N	\N	\N	1	2026-12-28 23:59:35.037379+00	\N	2026-12-28 23:59:35.033664+00	2026-12-28 23:59:36.368916+00	\N	\N	0	\N	\N	\N	\N
01a2c018-bd1d-72e8-9f20-dc5a63108938	01a2c018-bd16-7f01-940b-dbfdd56ed683	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	delivered	\N	\N	\N	1	2026-12-29 04:39:36.474375+00	\N	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.88956+00	\N	\N	0	\N	\N	\N	\N
01a2c018-bd1d-7e4f-9615-dd8e59aa7708	01a2c018-bd16-7f01-940b-dbfdd56ed683	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 04:39:36.474375+00	\N	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.474415+00	\N	\N	0	\N	\N	\N	\N
01a2c018-bd1d-7c55-98ff-00d18efbaf3a	01a2c018-bd16-7f01-940b-dbfdd56ed683	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	suppressed	type_off	\N	\N	0	2026-12-29 04:39:36.474375+00	\N	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.474415+00	\N	\N	0	\N	\N	\N	\N
01a2c018-bd1d-7c95-aee5-c484329eaac9	01a2c018-bd16-7f01-940b-dbfdd56ed683	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	suppressed	unverified	\N	\N	0	2026-12-29 04:39:36.474375+00	\N	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.474415+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5945-71f7-b52c-986d18993fa4	01a2c0eb-593d-7bea-b802-028664581812	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 08:29:39.008622+00	\N	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.008653+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5945-7c24-a98e-c68de7077680	01a2c0eb-593d-7bea-b802-028664581812	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	type_off	\N	\N	0	2026-12-29 08:29:39.008622+00	\N	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.008653+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5945-7986-9527-40766c3c9122	01a2c0eb-593d-7bea-b802-028664581812	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	unverified	\N	\N	0	2026-12-29 08:29:39.008622+00	\N	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.008653+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5945-78b1-9592-d41cc9bf55b3	01a2c0eb-593d-7bea-b802-028664581812	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-29 08:29:39.008622+00	\N	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.427017+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5945-79c2-afd4-8e670ef7bdd8	01a2c0eb-593d-7bea-b802-028664581812	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-29 08:29:39.008622+00	\N	2026-12-29 08:29:39.008653+00	2026-12-29 08:29:39.426435+00	\N	\N	0	\N	\N	\N	\N
01a2c16a-abd2-7dc6-80d4-7ace3e404388	01a2c169-bf2a-7f3e-9619-c00b9e7da72e	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-29 10:48:43.215095+00	\N	2026-12-29 10:48:43.215129+00	2026-12-29 10:48:43.648388+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d6ea-7a17-955d-2baeafa47122	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "es", "preview": "Ya estamos afuera. Ya vienen los bomberos.", "waiting_s": 360, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 10:58:45.072369+00	\N	2026-12-29 10:58:44.072406+00	2026-12-29 11:01:45.50005+00	\N	\N	0	\N	\N	\N	\N
01a2c181-9add-7493-a1aa-bdc1e380c8b6	01a2c181-9ad6-7c1c-9abc-8aca0661f863	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:13:46.202783+00	\N	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.202814+00	\N	\N	0	\N	\N	\N	\N
01a2c181-9add-7fc9-abfa-06bdc17ce287	01a2c181-9ad6-7c1c-9abc-8aca0661f863	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	type_off	\N	\N	0	2026-12-29 11:13:46.202783+00	\N	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.202814+00	\N	\N	0	\N	\N	\N	\N
01a2c181-9add-73bf-8e82-8164f9816375	01a2c181-9ad6-7c1c-9abc-8aca0661f863	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	unverified	\N	\N	0	2026-12-29 11:13:46.202783+00	\N	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.202814+00	\N	\N	0	\N	\N	\N	\N
01a2c195-c31c-7310-98fb-836dffb62ef9	01a2c195-c314-7ff9-9882-8c8bec616d9d	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:35:47.223474+00	\N	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.223504+00	\N	\N	0	\N	\N	\N	\N
01a2c195-c31c-7a7a-b708-e66af8d0abbe	01a2c195-c314-7ff9-9882-8c8bec616d9d	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	suppressed	unverified	\N	\N	0	2026-12-29 11:35:47.223474+00	\N	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.223504+00	\N	\N	0	\N	\N	\N	\N
01a2c198-848e-7db0-bb9d-efe91ab50c47	01a2c198-8488-78a6-adae-32dbe5eba3b0	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:38:47.818854+00	\N	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:47.818889+00	\N	\N	0	\N	\N	\N	\N
01a2c198-848e-74e9-8f57-6f7c9d073c83	01a2c198-8488-78a6-adae-32dbe5eba3b0	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	type_off	\N	\N	0	2026-12-29 11:38:47.818854+00	\N	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:47.818889+00	\N	\N	0	\N	\N	\N	\N
01a2c198-848e-73a4-8069-90e2ab0c94c0	01a2c198-8488-78a6-adae-32dbe5eba3b0	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	unverified	\N	\N	0	2026-12-29 11:38:47.818854+00	\N	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:47.818889+00	\N	\N	0	\N	\N	\N	\N
01a2c199-7664-7c98-a478-81b867c39365	01a2c199-765e-73be-a91a-753763a16168	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	sent	\N	\N	\N	1	2026-12-29 11:39:49.729671+00	2026-12-29 11:44:49.946729+00	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.946729+00	\N	\N	0	\N	\N	\N	\N
01a2c018-bd1d-76b6-9d9d-42623f973250	01a2c018-bd16-7f01-940b-dbfdd56ed683	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "How much do you charge to hook up a dishwasher?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Olivia Brown"}	delivered	\N	\N	\N	1	2026-12-29 04:39:36.474375+00	\N	2026-12-29 04:39:36.474415+00	2026-12-29 04:39:36.888607+00	\N	\N	0	\N	\N	\N	\N
01a2c02c-e39b-76c1-9732-6c94fc5812a1	01a2c02c-e39a-7bbe-a895-834d24e29cb2	\N	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	recipient_unreachable	2	{"preview": "delivery failed. For details:", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "After-hours line"}	delivered	\N	\N	\N	1	2026-12-29 05:01:37.050914+00	\N	2026-12-29 05:01:37.045473+00	2026-12-29 05:01:37.907779+00	\N	\N	0	\N	\N	\N	\N
01a2c02c-e39b-7817-afb0-c140b603a272	01a2c02c-e39a-7bbe-a895-834d24e29cb2	\N	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	recipient_unreachable	3	{"preview": "delivery failed. For details:", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "After-hours line"}	delivered	\N	\N	\N	1	2026-12-29 05:01:37.050914+00	\N	2026-12-29 05:01:37.045473+00	2026-12-29 05:01:37.908406+00	\N	\N	0	\N	\N	\N	\N
01a2c0bd-8e8d-78b1-8bf7-ae4c173fc799	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 07:39:37.991924+00	\N	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:37.991981+00	\N	\N	0	\N	\N	\N	\N
01a2c0bd-8e8d-7ffa-b092-c472e04c7faf	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	suppressed	unverified	\N	\N	0	2026-12-29 07:39:37.991924+00	\N	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:37.991981+00	\N	\N	0	\N	\N	\N	\N
01a2c0bd-8e8d-747e-b274-768369913872	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	failed	carrier_refused	30034	\N	1	2026-12-29 07:39:37.991924+00	\N	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:38.264618+00	\N	\N	0	\N	\N	\N	\N
01a2c0bd-8e8d-7f15-a747-b5a49eb8950f	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-29 07:39:37.991924+00	\N	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:38.416714+00	\N	\N	0	\N	\N	\N	\N
01a2c0bd-8e8d-701a-af43-81c2e676b19c	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-29 07:39:37.991924+00	\N	2026-12-29 07:39:37.991981+00	2026-12-29 07:39:38.426232+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5958-7710-8b81-4400a6e59fc8	01a2c0eb-594a-7172-b292-a52765989b70	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 08:29:40.028235+00	\N	2026-12-29 08:29:39.02826+00	2026-12-29 08:29:39.02826+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5958-75c4-b2f7-fd11f545e57c	01a2c0eb-594a-7172-b292-a52765989b70	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	suppressed	type_off	\N	\N	0	2026-12-29 08:29:40.028235+00	\N	2026-12-29 08:29:39.02826+00	2026-12-29 08:29:39.02826+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5958-74b8-8d48-13c5704c59af	01a2c0eb-594a-7172-b292-a52765989b70	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	suppressed	unverified	\N	\N	0	2026-12-29 08:29:40.028235+00	\N	2026-12-29 08:29:39.02826+00	2026-12-29 08:29:39.02826+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5958-74f9-96c6-82ad08e858b3	01a2c0eb-594a-7172-b292-a52765989b70	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Found it, water's off. Thank you!!", "waiting_s": 2760, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-29 08:29:40.028235+00	\N	2026-12-29 08:29:39.02826+00	2026-12-29 08:38:40.463009+00	\N	\N	0	\N	\N	\N	\N
01a2c0eb-5958-7312-b512-daf6cb9308c2	01a2c0eb-594a-7172-b292-a52765989b70	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer. / Found it, water's off. Thank you!!", "waiting_s": 2760, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Raj Patel", "urgent_preview": "Burst pipe in the basement! Water is coming up fast, it's almost to the freezer."}	delivered	\N	\N	\N	1	2026-12-29 08:29:40.028235+00	\N	2026-12-29 08:29:39.02826+00	2026-12-29 08:38:40.463991+00	\N	\N	0	\N	\N	\N	\N
01a2c169-bf2a-71ac-b813-3c14ba17806b	01a2c169-bf24-75b9-b8e1-8abac0e40217	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:47:42.631526+00	\N	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:42.631559+00	\N	\N	0	\N	\N	\N	\N
01a2c169-bf2a-7709-bf3a-103cc2f8e9bd	01a2c169-bf24-75b9-b8e1-8abac0e40217	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	suppressed	unverified	\N	\N	0	2026-12-29 10:47:42.631526+00	\N	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:42.631559+00	\N	\N	0	\N	\N	\N	\N
01a2c169-bf2a-734b-8f92-06b3667c8c11	01a2c169-bf24-75b9-b8e1-8abac0e40217	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 10:47:42.631526+00	\N	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:43.046776+00	\N	\N	0	\N	\N	\N	\N
01a2c181-9add-7ccb-b1eb-89ab4dfef280	01a2c181-9ad6-7c1c-9abc-8aca0661f863	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-29 11:13:46.202783+00	\N	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.616414+00	\N	\N	0	\N	\N	\N	\N
01a2c0be-7ae0-715f-a7f6-8615fe8279c2	01a2c0bd-8e8d-701a-af43-81c2e676b19c	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Raj Patel"}	delivered	\N	\N	\N	1	2026-12-29 07:40:38.491925+00	\N	2026-12-29 07:40:38.491992+00	2026-12-29 07:40:38.91051+00	\N	\N	0	\N	\N	\N	\N
01a2c142-5ada-7059-b4a0-0b1d166cddc1	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:04:42.046584+00	\N	2026-12-29 10:04:41.046619+00	2026-12-29 10:04:41.046619+00	\N	\N	0	\N	\N	\N	\N
01a2c142-5ada-740c-99bd-54876f97054d	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	type_off	\N	\N	0	2026-12-29 10:04:42.046584+00	\N	2026-12-29 10:04:41.046619+00	2026-12-29 10:04:41.046619+00	\N	\N	0	\N	\N	\N	\N
01a2c142-5ada-72dc-9b0e-7b58cf4c112f	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	suppressed	unverified	\N	\N	0	2026-12-29 10:04:42.046584+00	\N	2026-12-29 10:04:41.046619+00	2026-12-29 10:04:41.046619+00	\N	\N	0	\N	\N	\N	\N
01a2c142-59c8-7c2f-a228-ee9c8dcd2c1e	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-29 10:04:40.774144+00	\N	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:41.188316+00	\N	\N	0	\N	\N	\N	\N
01a2c142-5ada-7a26-b761-8684114d73ef	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-29 10:04:42.046584+00	\N	2026-12-29 10:04:41.046619+00	2026-12-29 10:11:42.4841+00	\N	\N	0	\N	\N	\N	\N
01a2c142-5ada-7f72-a9b7-28d5cf740348	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Se la mando esta tarde cuando llegue a casa.", "waiting_s": 4860, "business_name": "Bright Homes", "customer_name": "Lucía Fernández"}	delivered	\N	\N	\N	1	2026-12-29 10:04:42.046584+00	\N	2026-12-29 10:04:41.046619+00	2026-12-29 10:11:42.483423+00	\N	\N	0	\N	\N	\N	\N
01a2c169-bf2a-7d93-8af4-f93eacb18756	01a2c169-bf24-75b9-b8e1-8abac0e40217	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	failed	carrier_refused	30034	\N	1	2026-12-29 10:47:42.631526+00	\N	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:42.858009+00	\N	\N	0	\N	\N	\N	\N
01a2c169-c0d9-74b4-9067-0cef29909417	01a2c169-c0d1-7719-b378-4600afdc0e69	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:47:44.062176+00	\N	2026-12-29 10:47:43.062198+00	2026-12-29 10:47:43.062198+00	\N	\N	0	\N	\N	\N	\N
01a2c169-c0d9-738d-8654-77e22e5ddad0	01a2c169-c0d1-7719-b378-4600afdc0e69	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	type_off	\N	\N	0	2026-12-29 10:47:44.062176+00	\N	2026-12-29 10:47:43.062198+00	2026-12-29 10:47:43.062198+00	\N	\N	0	\N	\N	\N	\N
01a2c169-c0d9-75a0-8a52-a4b56ef56504	01a2c169-c0d1-7719-b378-4600afdc0e69	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	unverified	\N	\N	0	2026-12-29 10:47:44.062176+00	\N	2026-12-29 10:47:43.062198+00	2026-12-29 10:47:43.062198+00	\N	\N	0	\N	\N	\N	\N
01a2c169-c0d9-7997-86fe-b3ad6ac454e0	01a2c169-c0d1-7719-b378-4600afdc0e69	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-29 10:47:44.062176+00	\N	2026-12-29 10:47:43.062198+00	2026-12-29 10:48:43.637858+00	\N	\N	0	\N	\N	\N	\N
01a2c169-c0d9-79c9-a5d7-cc6e6f84f59d	01a2c169-c0d1-7719-b378-4600afdc0e69	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "I'll be home until 2. See you then!", "waiting_s": 1680, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-29 10:47:44.062176+00	\N	2026-12-29 10:47:43.062198+00	2026-12-29 10:48:43.638919+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d582-7837-bc6c-98271d7eda92	01a2c173-d57c-79e3-a79b-713b218eb127	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:58:43.711502+00	\N	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:43.711533+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d582-7b02-a253-09d0f9c5c60e	01a2c173-d57c-79e3-a79b-713b218eb127	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	type_off	\N	\N	0	2026-12-29 10:58:43.711502+00	\N	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:43.711533+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d582-7e90-b8c4-4ecb119ad8d0	01a2c173-d57c-79e3-a79b-713b218eb127	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	suppressed	unverified	\N	\N	0	2026-12-29 10:58:43.711502+00	\N	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:43.711533+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d582-7a33-b83e-5802108da178	01a2c173-d57c-79e3-a79b-713b218eb127	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-29 10:58:43.711502+00	\N	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:44.125398+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d582-7205-9875-f082699721ef	01a2c173-d57c-79e3-a79b-713b218eb127	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Are you open on Saturday?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-29 10:58:43.711502+00	\N	2026-12-29 10:58:43.711533+00	2026-12-29 10:58:44.126051+00	\N	\N	0	\N	\N	\N	\N
01a2c142-59c8-7442-abc4-60cba59cc676	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:04:40.774144+00	\N	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:40.774175+00	\N	\N	0	\N	\N	\N	\N
01a2c142-59c8-7dfa-ba9a-0794d8ac70f7	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	type_off	\N	\N	0	2026-12-29 10:04:40.774144+00	\N	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:40.774175+00	\N	\N	0	\N	\N	\N	\N
01a2c142-59c8-748d-97a0-b29937319350	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	suppressed	unverified	\N	\N	0	2026-12-29 10:04:40.774144+00	\N	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:40.774175+00	\N	\N	0	\N	\N	\N	\N
01a2c142-59c8-781f-9a59-c1ef96c5e65e	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Your tech left his drill here yesterday. Should I hang on to it or drop it off?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Grace Lee"}	delivered	\N	\N	\N	1	2026-12-29 10:04:40.774144+00	\N	2026-12-29 10:04:40.774175+00	2026-12-29 10:04:41.187663+00	\N	\N	0	\N	\N	\N	\N
01a2c169-bf2a-7f3e-9619-c00b9e7da72e	01a2c169-bf24-75b9-b8e1-8abac0e40217	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 10:47:42.631526+00	\N	2026-12-29 10:47:42.631559+00	2026-12-29 10:47:43.04725+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-59f6-7e69-87ae-e0c63a576bc2	01a2c18f-59ee-75d1-abb1-664267a136a1	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 900, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:28:48.091004+00	\N	2026-12-29 11:28:47.091035+00	2026-12-29 11:28:47.091035+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-59f6-7f87-925f-f6b1970a87f9	01a2c18f-59ee-75d1-abb1-664267a136a1	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 900, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	type_off	\N	\N	0	2026-12-29 11:28:48.091004+00	\N	2026-12-29 11:28:47.091035+00	2026-12-29 11:28:47.091035+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-59f6-7dfa-8a5b-186d6dcc21fd	01a2c18f-59ee-75d1-abb1-664267a136a1	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 900, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	unverified	\N	\N	0	2026-12-29 11:28:48.091004+00	\N	2026-12-29 11:28:47.091035+00	2026-12-29 11:28:47.091035+00	\N	\N	0	\N	\N	\N	\N
01a2c195-c31c-75d6-8156-9b6e95ca42e3	01a2c195-c314-7ff9-9882-8c8bec616d9d	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	failed	carrier_refused	30034	\N	1	2026-12-29 11:35:47.223474+00	\N	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.487041+00	\N	\N	0	\N	\N	\N	\N
01a2c195-c31c-72fe-963f-ffe941781799	01a2c195-c314-7ff9-9882-8c8bec616d9d	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 11:35:47.223474+00	\N	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.646765+00	\N	\N	0	\N	\N	\N	\N
01a2c195-c31c-7e0b-846c-99f8ca5c2853	01a2c195-c314-7ff9-9882-8c8bec616d9d	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 11:35:47.223474+00	\N	2026-12-29 11:35:47.223504+00	2026-12-29 11:35:47.663679+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-59f6-7370-a939-6e03c67942dc	01a2c18f-59ee-75d1-abb1-664267a136a1	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 900, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-29 11:28:48.091004+00	\N	2026-12-29 11:28:47.091035+00	2026-12-29 11:35:47.731627+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-59f6-7f62-84e2-11ce742be224	01a2c18f-59ee-75d1-abb1-664267a136a1	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 900, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-29 11:28:48.091004+00	\N	2026-12-29 11:28:47.091035+00	2026-12-29 11:35:47.749629+00	\N	\N	0	\N	\N	\N	\N
01a2c198-848e-740a-83a2-24c35a278023	01a2c198-8488-78a6-adae-32dbe5eba3b0	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-29 11:38:47.818854+00	\N	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:48.230989+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7043-897c-78b758853e11	01a2c198-85a4-7aa8-821d-e183fba4aeeb	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1501, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	ready	many_chats	\N	\N	0	2026-12-29 11:40:00+00	2026-12-29 11:40:00+00	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.20219+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d6eb-7e09-9ef9-53d778315774	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 10:58:45.072369+00	\N	2026-12-29 10:58:44.072406+00	2026-12-29 10:58:44.072406+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d6eb-7d3f-831c-e7b4707e73dd	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	suppressed	unverified	\N	\N	0	2026-12-29 10:58:45.072369+00	\N	2026-12-29 10:58:44.072406+00	2026-12-29 10:58:44.072406+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d6eb-7d26-9459-11eb1df6f657	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	failed	carrier_refused	30034	\N	1	2026-12-29 10:58:45.072369+00	\N	2026-12-29 10:58:44.072406+00	2026-12-29 11:01:45.327895+00	\N	\N	0	\N	\N	\N	\N
01a2c173-d6eb-7792-b4ec-df5e10aca82c	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "es", "preview": "Huele a gas en la cocina desde hace una hora. / Ya estamos afuera. Ya vienen los bomberos.", "waiting_s": 360, "claimed_by": "Alex Bright", "business_name": "Bright Homes", "customer_name": "Miguel Santos", "urgent_preview": "Huele a gas en la cocina desde hace una hora.", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 10:58:45.072369+00	\N	2026-12-29 10:58:44.072406+00	2026-12-29 11:01:45.499445+00	\N	\N	0	\N	\N	\N	\N
01a2c17b-2fec-741e-b282-2ec5bc919fe8	01a2c173-d6eb-7792-b4ec-df5e10aca82c	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	chat_taken	3	{"preview": "Alex Bright claimed it", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Miguel Santos"}	delivered	\N	\N	\N	1	2026-12-29 11:06:45.609799+00	\N	2026-12-29 11:06:45.609828+00	2026-12-29 11:06:46.019937+00	\N	\N	0	\N	\N	\N	\N
01a2c181-9add-7bbb-ae74-5484cd52c48b	01a2c181-9ad6-7c1c-9abc-8aca0661f863	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	delivered	\N	\N	\N	1	2026-12-29 11:13:46.202783+00	\N	2026-12-29 11:13:46.202814+00	2026-12-29 11:13:46.618709+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-58c1-7fba-a97f-8c9488ab090c	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:28:46.782243+00	\N	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:46.782277+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-58c1-7450-9f0f-b27825deefe7	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	type_off	\N	\N	0	2026-12-29 11:28:46.782243+00	\N	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:46.782277+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-58c1-7e70-b731-a67d5799156e	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	unverified	\N	\N	0	2026-12-29 11:28:46.782243+00	\N	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:46.782277+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-58c1-75cd-a037-c5e7f2941ae1	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-29 11:28:46.782243+00	\N	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:47.197243+00	\N	\N	0	\N	\N	\N	\N
01a2c18f-58c1-7392-809d-e57e67b6b43e	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	new_chat	2	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-29 11:28:46.782243+00	\N	2026-12-29 11:28:46.782277+00	2026-12-29 11:28:47.197924+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-74b9-84d4-680665f441d6	01a2c198-85a0-7308-8a2c-e64d07abcc83	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 601, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7332-b60f-f83040a71e76	01a2c198-85a0-7308-8a2c-e64d07abcc83	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 601, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	type_off	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-720b-ac34-9d9b2b926807	01a2c198-85a0-7308-8a2c-e64d07abcc83	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 601, "business_name": "Bright Homes", "customer_name": "José Navarro"}	suppressed	unverified	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-848e-799a-8e4e-00090df46507	01a2c198-8488-78a6-adae-32dbe5eba3b0	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "Hi, anyone there? Quick question about your rates.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": null}	delivered	\N	\N	\N	1	2026-12-29 11:38:47.818854+00	\N	2026-12-29 11:38:47.818889+00	2026-12-29 11:38:48.233974+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7346-a0ea-d6f0981f24da	01a2c198-85a0-7308-8a2c-e64d07abcc83	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	unassigned_chat	2	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 601, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.615897+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-713b-91e3-95a5a0260576	01a2c198-85a0-7308-8a2c-e64d07abcc83	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?", "waiting_s": 601, "business_name": "Bright Homes", "customer_name": "José Navarro"}	delivered	\N	\N	\N	1	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.636642+00	\N	\N	0	\N	\N	\N	\N
01a2c199-7664-797e-9436-d5a45049d1ae	01a2c199-765e-73be-a91a-753763a16168	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:39:49.729671+00	\N	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.729707+00	\N	\N	0	\N	\N	\N	\N
01a2c199-7664-745a-a926-338aadbcc146	01a2c199-765e-73be-a91a-753763a16168	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	suppressed	type_off	\N	\N	0	2026-12-29 11:39:49.729671+00	\N	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.729707+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-72f4-ac67-17b337f2b813	01a2c198-85a4-7aa8-821d-e183fba4aeeb	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1501, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7996-8fe2-9a2f4d3b2492	01a2c198-85a4-7aa8-821d-e183fba4aeeb	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1501, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	type_off	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7c28-b4b0-352749322d65	01a2c198-85a4-7aa8-821d-e183fba4aeeb	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1501, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	suppressed	unverified	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b2-73d3-9bc8-a6e5a906973a	01a2c198-85a7-79eb-a5a7-725e6f1a750f	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	manager	+14155552673	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 180, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	suppressed	recipient_disabled	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b2-76e0-ab9f-18ce7ea4c6ae	01a2c198-85a7-79eb-a5a7-725e6f1a750f	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 180, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	suppressed	unverified	\N	\N	0	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:38:48.109477+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b2-7c6f-a3fe-67bba4b1d908	01a2c198-85a7-79eb-a5a7-725e6f1a750f	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	manager	+14155552674	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 180, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	failed	carrier_refused	30034	\N	1	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.375644+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7f97-b42b-f40ef3424596	01a2c198-85a7-79eb-a5a7-725e6f1a750f	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	owner	+14155552671	twilio	urgent_chat	0	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 180, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.53194+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7311-96f1-fcfdadbff436	01a2c198-85a7-79eb-a5a7-725e6f1a750f	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	urgent_chat	1	{"locale": "en", "preview": "Emergency! There's water dripping from the ceiling light in our hallway. / It's getting worse. What should I do?", "waiting_s": 180, "business_name": "Bright Homes", "customer_name": "Hannah Schmidt", "emergency_share": "begun"}	delivered	\N	\N	\N	1	2026-12-29 11:38:49.10943+00	\N	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.555864+00	\N	\N	0	\N	\N	\N	\N
01a2c198-85b1-7354-bbc7-58bfdf38b881	01a2c198-85a4-7aa8-821d-e183fba4aeeb	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	unassigned_chat	3	{"preview": "We're looking to put an EV charger in our garage. Can someone come out and give us a quote? / The garage is about 30 ft from the breaker box, if that helps.", "waiting_s": 1501, "business_name": "Bright Homes", "customer_name": "Emma Wilson"}	ready	many_chats	\N	\N	0	2026-12-29 11:40:00+00	2026-12-29 11:40:00+00	2026-12-29 11:38:48.109477+00	2026-12-29 11:39:49.222764+00	\N	\N	0	\N	\N	\N	\N
01a2c199-7664-7020-990c-df7c469607d3	01a2c199-765e-73be-a91a-753763a16168	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	manager	+14155552675	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	suppressed	unverified	\N	\N	0	2026-12-29 11:39:49.729671+00	\N	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.729707+00	\N	\N	0	\N	\N	\N	\N
01a2c199-7664-7d6b-8ce7-46e8aa34d98e	01a2c199-765e-73be-a91a-753763a16168	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	manager	+14155552672	twilio	new_chat	3	{"preview": "(photo) Here is a photo of the leak.", "waiting_s": 0, "business_name": "Bright Homes", "customer_name": "Ada"}	sent	\N	\N	\N	1	2026-12-29 11:39:49.729671+00	2026-12-29 11:44:49.945506+00	2026-12-29 11:39:49.729707+00	2026-12-29 11:39:49.945506+00	\N	\N	0	\N	\N	\N	\N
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
01a2bcd7-917d-7fa9-b2a0-f357f44bfb40	8158667515869002624	2026-12-28 13:29:33.821213+00
01a2bcd7-917d-7fa9-b2a0-f357f44bfb40	3066900021142288004	2026-12-28 13:29:33.821213+00
01a2bcd7-917d-7fa9-b2a0-f357f44bfb40	-8158667515869002625	2026-12-28 13:29:33.821213+00
01a2bcd7-917d-7fa9-b2a0-f357f44bfb40	-3066900021142288005	2026-12-28 13:29:33.821213+00
01a2c0bd-8e7e-72b9-8303-1d6fd8369b49	-2130854816012141752	2026-12-29 07:39:37.982526+00
01a2c0bd-8e7e-72b9-8303-1d6fd8369b49	-8180316626477211457	2026-12-29 07:39:37.982526+00
01a2c0bd-8e7e-72b9-8303-1d6fd8369b49	2130854816012141751	2026-12-29 07:39:37.982526+00
01a2c0bd-8e7e-72b9-8303-1d6fd8369b49	8180316626477211456	2026-12-29 07:39:37.982526+00
01a2c169-bf1e-7ecb-ad7f-16f6ddf1299e	-2130854816012141752	2026-12-29 10:47:42.622304+00
01a2c169-bf1e-7ecb-ad7f-16f6ddf1299e	-8180316626477211457	2026-12-29 10:47:42.622304+00
01a2c195-c30f-758d-8583-296530a07f57	-2130854816012141752	2026-12-29 11:35:47.215662+00
01a2c195-c30f-758d-8583-296530a07f57	-8180316626477211457	2026-12-29 11:35:47.215662+00
\.


--
-- Data for Name: files; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.files (key, conversation_id, keep_until, seq, "position", kind, secret, media_type, bytes, small_bytes, width, height, duration_ms, removed_at, refused_at, sms_sid, fetch_at) FROM stdin;
01a2c199-76b9-7d21-8b29-0e630d457715	01a2c199-765d-7cbf-87ad-c8730aad5689	\N	1	0	photo	\\x0b84f1bf341798d513fb9e71f1834ee46f33a54c97b1f9c4f2b6611175cb10bd	image/jpeg	25400	9791	390	780	\N	\N	\N	\N	\N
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
admin-api	2026-12-29 11:38:47.899963+00
chat-api	2026-12-29 11:38:47.98177+00
sms-notifier	2026-12-29 11:38:48.097271+00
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
	2026-12-29 11:39:30.536379+00
\.


--
-- Data for Name: inbox; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.inbox (consumer, event_id, received_at) FROM stdin;
sms-notifier	01a2bc04-f96c-7c5a-a570-48ac07e13d91	2026-12-28 09:39:32.33875+00
sms-notifier	01a2bc04-f989-7167-bf3a-5969a8ce0aec	2026-12-28 09:39:32.372967+00
sms-notifier	01a2bc04-f99d-7b97-a95d-3b3ddac6a243	2026-12-28 09:39:32.384438+00
sms-notifier	01a2bc3b-ea6c-771b-87e7-e6d089cefff1	2026-12-28 10:39:32.979268+00
sms-notifier	01a2bcd7-9192-7ec5-85c8-509f0b38159d	2026-12-28 13:29:33.845471+00
sms-notifier	01a2bcd7-9199-73a5-900c-cda3e6c246a1	2026-12-28 13:37:34.395646+00
sms-notifier	01a2c018-bd16-7f01-940b-dbfdd56ed683	2026-12-29 04:39:36.474415+00
sms-notifier	01a2c0bd-8e84-7b95-9cbe-4ad490be2576	2026-12-29 07:39:37.991981+00
sms-notifier	01a2c0bd-8e8d-701a-af43-81c2e676b19c	2026-12-29 07:40:38.491992+00
sms-notifier	01a2c0eb-593d-7bea-b802-028664581812	2026-12-29 08:29:39.008653+00
sms-notifier	01a2c0eb-594a-7172-b292-a52765989b70	2026-12-29 08:29:39.02826+00
sms-notifier	01a2c142-59c2-7c03-8da8-5dcfe6992a7a	2026-12-29 10:04:40.774175+00
sms-notifier	01a2c142-5ad1-7fb4-82ce-a2c3019bb574	2026-12-29 10:04:41.046619+00
sms-notifier	01a2c169-bf24-75b9-b8e1-8abac0e40217	2026-12-29 10:47:42.631559+00
sms-notifier	01a2c169-c0d1-7719-b378-4600afdc0e69	2026-12-29 10:47:43.062198+00
sms-notifier	01a2c169-bf2a-7f3e-9619-c00b9e7da72e	2026-12-29 10:48:43.215129+00
sms-notifier	01a2c173-d57c-79e3-a79b-713b218eb127	2026-12-29 10:58:43.711533+00
sms-notifier	01a2c173-d6e4-77cb-8763-4a2d3fa3958f	2026-12-29 10:58:44.072406+00
sms-notifier	01a2c173-d6eb-7792-b4ec-df5e10aca82c	2026-12-29 11:06:45.609828+00
sms-notifier	01a2c181-9ad6-7c1c-9abc-8aca0661f863	2026-12-29 11:13:46.202814+00
sms-notifier	01a2c18f-58ba-7471-9aeb-5d4984bd0d06	2026-12-29 11:28:46.782277+00
sms-notifier	01a2c18f-59ee-75d1-abb1-664267a136a1	2026-12-29 11:28:47.091035+00
sms-notifier	01a2c195-c314-7ff9-9882-8c8bec616d9d	2026-12-29 11:35:47.223504+00
sms-notifier	01a2c198-8488-78a6-adae-32dbe5eba3b0	2026-12-29 11:38:47.818889+00
sms-notifier	01a2c198-85a0-7308-8a2c-e64d07abcc83	2026-12-29 11:38:48.109477+00
sms-notifier	01a2c198-85a4-7aa8-821d-e183fba4aeeb	2026-12-29 11:38:48.109477+00
sms-notifier	01a2c198-85a7-79eb-a5a7-725e6f1a750f	2026-12-29 11:38:48.109477+00
sms-notifier	01a2c199-765e-73be-a91a-753763a16168	2026-12-29 11:39:49.729707+00
\.


--
-- Data for Name: installations; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.installations (origin, allowed, first_seen_at, last_seen_at) FROM stdin;
https://www.brighthomes.example	t	2026-12-28 10:39:32.903177+00	2026-12-29 11:38:47.813674+00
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
\.


--
-- Data for Name: links; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.links (token_hash, attempt_id, conversation_id, recipient_id, expires_at, spent_at, revoked_at) FROM stdin;
\\x3239521cd96d22f5f1de4ac3dc93716d314e60c9263a62d89d3786628480ffac	01a2bc3b-ea80-7450-8c11-567cbb3766f0	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-30 10:39:32.992913+00	\N	\N
\\x4239b65340ebf0d8e5f63665d04095eac1ff4d2be21ef2e7c9b15bbe147decf1	01a2bc3b-ea81-72c7-98b4-0e98bbd9532a	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-30 10:39:32.993273+00	\N	\N
\\xc724a421e35ed9e10c72ebb94d4a908193ab469ba557a39ff3c80b4be5c44a02	01a2bc3b-ea92-739b-bef9-b3f812faf5eb	01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	01a2bc04-f945-7b76-aa4c-d81844ddac5d	2026-12-30 10:39:33.010176+00	\N	\N
\\x24b2644db2c25d36cc3fa34f476e23592bd97c0a9404027cc2801f91a5749c4e	01a2bcd7-919d-71e5-bc11-94c510d945bf	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-30 13:29:33.853724+00	\N	\N
\\x90ab6b780b263c17055dc14c1b34686bbfe3739f592c4ab0c08e70d57202b3f5	01a2bcd7-91b3-704a-a501-98dc334d5318	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-30 13:29:33.876352+00	\N	\N
\\x3acc60051664484257735244b1ea6773e4c2db25b0a3a1b1d375eb99eddc7fc4	01a2bcd7-91cf-76f6-9a36-4830bbd02d1e	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f945-7b76-aa4c-d81844ddac5d	2026-12-30 13:29:33.903615+00	\N	\N
\\x715bdd31cc49aa1a90cb362a1cb59f647a488eb9fe18afaebe2fa9bb0219c24f	01a2bcd7-91f8-78d7-9140-5b59dd95c376	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-30 13:29:33.944272+00	\N	\N
\\xbc799368de88461716638be8ed97d5564ccf1fd0815d2f333f8c953a22da98cb	01a2bcde-e6c3-7243-bac0-00a613ce5c90	01a2bcd7-917d-759f-be84-c4930e17937b	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-30 13:37:34.403509+00	\N	\N
\\xe56df7c61894d8939efcbee05f57f7f74e633244c6d0c784808e246cf88f8843	01a2c018-bd20-7d72-8c98-cb4450dd6bd3	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 04:39:36.480563+00	\N	\N
\\xd6fa2a6577a217d3cd78d92462d07e7f2321717b0e34fbd8ac72ec6a9a3a0925	01a2c018-bd20-709f-af2a-d4b3d1f2f8d8	01a2c018-bd13-7adb-93a8-e5f0b487821f	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 04:39:36.480958+00	\N	\N
\\x496b3ef45a4a67915cfb59380bc1a65ea90508c5ff533f12f37883a56ea508f7	01a2c0bd-8e92-707d-b1e8-fe0ec3e0e0a7	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 07:39:38.002759+00	\N	\N
\\x24625f38e7ad4d551cd393644e844e0281ec0430b2f25d8685fc35b241be1ae9	01a2c0bd-8ea3-7271-b3f5-e7c7c818ba51	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 07:39:38.019237+00	\N	\N
\\x816f2905d42de44e6e268911882d16b90bb99bb695443eefa48fe7cb626c46c9	01a2c0bd-8ec6-7b39-8abc-e8a24da9e2b3	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-31 07:39:38.054319+00	\N	\N
\\x4af2d88608702cbae1ca027d820fa919bd4728dd4e35ba5be7e3704f9998cfc6	01a2c0be-7ae3-7b88-9a74-24d6d21c7a9b	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 07:40:38.500045+00	\N	\N
\\x9d34fd289a088ea982761231cd3f4246ed482b177e8f591083ea6544c3e948c1	01a2c0eb-5948-7f41-97cf-4fd67a168969	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 08:29:39.016257+00	\N	\N
\\x1276fc5ef6e07bf9ac447db9265e312d6eb9bdff6540b203786c4ca9576c333d	01a2c0eb-5948-79ba-b6dd-68530e1e394f	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 08:29:39.016774+00	\N	\N
\\x0f607ec0e94067c32d5a0798e7f87453cae980913042e2bf118d2940af9e5759	01a2c0f3-9ab5-7dd1-8be0-3f3211c3e0a2	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 08:38:40.053998+00	\N	\N
\\x8b4372d3fb252747e1b0c37d3717b28f919a29ff90ddda37bc18ed3f42077941	01a2c0f3-9ab6-7ea9-8f2d-2faa67180a86	01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 08:38:40.054545+00	\N	\N
\\x45bce592e5ed8e9e38b299c248b0cd306545fc41597332bd770273554315d741	01a2c142-59cb-7733-9c54-77a05e9222d0	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 10:04:40.779144+00	\N	\N
\\xd1aee7ecc4b7d92fcdcab0054fbe269059b8fc9c22562617167cd7d6f6505325	01a2c142-59cb-72b1-917c-89138d99eab6	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:04:40.779448+00	\N	\N
\\x084bfca19c9bba9b3fbadc811976a8a0def5540d2b3377bf855f029f33a451f0	01a2c148-c77b-7007-98ac-022a7cca6ac6	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 10:11:42.07566+00	\N	\N
\\xa9bdfdd79686c917005f8c9331d90b999df82f29ae11bac47cdd34b9c5acbc64	01a2c148-c77c-7962-b614-70cb3f280b5e	01a2c0eb-593c-783c-b2fd-91f855e31585	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:11:42.076049+00	\N	\N
\\x44ebafcd35c8e470ed8279a6eb1554e978493c59625a9c3be5526e4f18ed308b	01a2c169-bf2d-786a-bc18-8973c000ebba	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 10:47:42.637065+00	\N	\N
\\x81fa8de17d4a71451c6f829b3e3a2266a7e542e320f8840caddb4a17c9de55db	01a2c169-bf2d-7359-8acc-e76c5136c0df	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:47:42.637407+00	\N	\N
\\x57ce5c071fd01f1c7b3996f14db320c6d17e2f2de52b5f17bb2a6c48a88bbc78	01a2c169-bf3b-77fe-afc1-a8c4a09ffa24	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-31 10:47:42.65106+00	\N	\N
\\xe0323cb1ab14b3719251e4818c05399555d3f5c5630f0536c0c6b584d0d5e859	01a2c16a-abda-7631-ae39-b19cfcd23019	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 10:48:43.226984+00	\N	\N
\\xe5422ac8b7478359835e828504859d1b550474cd5254d5fd30974a5494ce8d8f	01a2c16a-abdb-77ae-b287-cc8712de7954	01a2c142-59c2-7037-9e82-daf88e703601	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:48:43.227376+00	\N	\N
\\xe2f6734cf6cc0fc8bf7463d28ef7e26efa939593ebd4a5075026352a0abebba9	01a2c16a-abe9-7099-8d71-81e036912930	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:48:43.241835+00	\N	\N
\\x2779de9fad2326da2c3be9d35a1390ae155d73c26c469704051433633904a97b	01a2c173-d584-765a-93ca-1118b7cf7dcd	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 10:58:43.716371+00	\N	\N
\\xcf862fd7947842bea5362a564e8c92b9ace0492e14dddaa80c99c598f9a747f2	01a2c173-d584-7cf0-b4dc-be7236568c2b	01a2c173-d57c-7252-8a8e-766f2e78b9fb	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 10:58:43.716675+00	\N	\N
\\x242fdcdb3fc052289f87512fed7f8e5845947f6b953db192e3c1a3c2d053388d	01a2c176-9a02-7807-9b27-4b48b14b98d4	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:01:45.090467+00	\N	\N
\\x25cb61175f34457f6dc4e9fd6df7ddec516463682787d709b07a1f4ac0f999bf	01a2c176-9a02-7228-bfea-fb52eb3a83ee	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:01:45.090973+00	\N	\N
\\xd7dd3859c4ce0eaf4e4a46a366d3b9e284a79ded9c02dd440543872f1232e816	01a2c176-9a1f-7c0d-a39f-f7ab538c28b3	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-31 11:01:45.119611+00	\N	\N
\\x22bd645b2fb3d39dd8668d02e2375394aad90827dde2eaebbdb86845c7c6b165	01a2c17b-2fef-7486-8dab-51ee37ee2b1e	01a2c169-bf1e-72f8-ae68-242debc6a7b4	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:06:45.615045+00	\N	\N
\\xefa7b8a97e78d7d320f089e3f08d81e1c25c19a3c7dae3aa39a2cf533d8eea55	01a2c181-9ae0-7a05-bceb-14c90d53d2ed	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:13:46.208316+00	\N	\N
\\x4d4329cb2f43c01b4d98b28c57a5ac7d28837b6ab841d40bd542bd20c4d31e6c	01a2c181-9ae0-7644-838b-6c511a18b09b	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:13:46.208812+00	\N	\N
\\x76202e6d8e4220ef83b4f862f253662381cce9e7b79eb4242e57e3af5b17b5b0	01a2c18f-58c3-748a-a991-9544f9712187	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:28:46.788004+00	\N	\N
\\x0e54d66874bc5570078eaa5293e7fb4c2258dc91777ba5497c82a9640220258a	01a2c18f-58c4-7acf-9e5b-fdb2e1e39f79	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:28:46.788623+00	\N	\N
\\x7d162b8e521cd2d3e5de7583de61e12ce21999bcc0f727fa08f1a94466017180	01a2c195-c326-75e6-8bf8-9129a5f26138	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:35:47.238376+00	\N	\N
\\xffb7d9fbfe0873de7270a4152b99b7fb6739f6101aed8909550790af01fdfed4	01a2c195-c336-7e76-abc4-63e04684305e	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:35:47.254545+00	\N	\N
\\x7029e2cada919ff8cbaa2f5b8392e1811a7396328355f0fcb7ee9416e141defd	01a2c195-c350-7f9e-918a-e0bf4bac8131	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-31 11:35:47.280391+00	\N	\N
\\xdefbb090b8d6cb73020dad81dcb1683abd369dc83b7a05827a69ada2a2e819f2	01a2c195-c37c-7b5f-b8b5-a8e58adee42f	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:35:47.324528+00	\N	\N
\\x6dd19b4377a27f246f4b4d2c9efb12de50e2ccda4cc4a2bf82bf826adc43d947	01a2c195-c38f-78ac-83a5-283190d66945	01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:35:47.343573+00	\N	\N
\\x902723260bef19922a94ae165c401232c0627debaa6cf7bf227413cd0c19b67e	01a2c198-8490-7afa-8617-47d00fcd75b7	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:38:47.8244+00	\N	\N
\\x87640ed6fb3302f2be07e59442394b8c415e0c37041df843715e3c88a45ca2c1	01a2c198-8490-76a9-ac68-80267c1c4dfc	01a2c198-8487-7874-b812-c1a5fba2ee24	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:38:47.82471+00	\N	\N
\\x70f1fa8269e99e0a5bdeaf1ceab5d6168af027f9f7040383c10ed2fd50420f35	01a2c199-7403-76d4-bb80-85748843fb77	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:39:49.124014+00	\N	\N
\\xbe50e816382074c54c47b7d781b26f6ce3a80a2faed7f4e2623533e02c8f5d05	01a2c199-741c-7f9c-84d6-9726dbc6eeb9	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:39:49.148213+00	\N	\N
\\x2c52bcbf0eb06a482042a1184854e6ef95237f9b9d492df1fe4757c6cce23459	01a2c199-7431-7f68-9ac1-dac7378ed5f8	01a2c195-c30f-7707-94b0-a4e18b3ba27a	01a2bc04-f94f-7b92-9163-784ad9259f16	2026-12-31 11:39:49.169529+00	\N	\N
\\xfb70e9384cbc9d7720407b923d73af07300c4980b9644e89bdccaecab782ef76	01a2c199-7459-7d6d-ae14-0821b8287f16	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:39:49.209643+00	\N	\N
\\xfbe671117803e8ee911e0af5b95731dacbd40bba524b7338ff7d1eb16839479d	01a2c199-746e-7289-8077-c18dbdb3e1cc	01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:39:49.230395+00	\N	\N
\\xd019299aa2a1e6215bfe2045b8061e47ee60f00ad42c9b0cd844eedad2b73b87	01a2c199-7667-703b-b1eb-7c026b69b56b	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f704-7504-81ec-a6a858a73630	2026-12-31 11:39:49.735709+00	\N	\N
\\x4e4c20c7fd61881a9e94258e4f09cab88ef6a94c4cc7d3751a66cb9a1e14566f	01a2c199-7668-7168-bb33-533ef1c9e9ca	01a2c199-765d-7cbf-87ad-c8730aad5689	01a2bc04-f93c-7e59-a5ab-2dabb539aac3	2026-12-31 11:39:49.736051+00	\N	\N
\.


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.messages (conversation_id, seq, id, author, author_id, recipient_id, client_message_id, body, created_at, via, files, auto) FROM stdin;
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	1	01a2bc3b-ea2b-73ba-8d5b-4886941b76be	visitor	\N	\N	01a2c199-34aa-7011-93d0-4939e32d59da	Hi, do you guys work on heat pumps? We have a 2019 Daikin.	2026-12-28 10:39:32.907333+00	\N	\N	\N
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	2	01a2bc43-3fa8-770f-b8d6-736c435da998	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-3724-70b5-bac5-ff9a13482b60	Hi Daniel, we sure do. Is it acting up, or just due for a tune-up?	2026-12-28 10:47:33.544214+00	\N	\N	\N
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	3	01a2bc46-e973-7df7-8a13-7a55c26a2c94	visitor	\N	\N	01a2c199-3772-7885-8a40-3027f6a191bd	Just the annual tune-up.	2026-12-28 10:51:33.619274+00	\N	\N	\N
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	4	01a2bc4e-3cb0-76ea-8a12-3a9395ff66c7	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-37ad-7fa1-bafa-826b9256fe4a	I've got an opening Thursday at 10. Want me to put you down?	2026-12-28 10:59:33.680696+00	\N	\N	\N
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	5	01a2bc56-7a4b-7c46-a86b-0509fdf6ff4c	visitor	\N	\N	01a2c199-37ea-7b0d-b3f3-2e22ac556283	Perfect, thank you!	2026-12-28 11:08:33.739503+00	\N	\N	\N
01a2bcd7-917d-759f-be84-c4930e17937b	1	01a2bcd7-917d-7fa9-b2a0-f357f44bfb40	visitor	\N	\N	01a2c199-383c-70c9-afd8-6c62e27c4896	Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?	2026-12-28 13:29:33.821213+00	\N	\N	\N
01a2bcd7-917d-759f-be84-c4930e17937b	2	01a2bcde-e6de-7db8-be08-204481e28033	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-3a9a-7e24-8d39-1bafc2b19527	Buenas noches, Carmen. Sí, podemos estar ahí a las 8. ¿Cuál es su dirección?	2026-12-28 13:37:34.430568+00	\N	\N	\N
01a2bcd7-917d-759f-be84-c4930e17937b	3	01a2bce2-922c-71a7-824c-d72a0a732e5c	visitor	\N	\N	01a2c199-3c6b-751f-b2e8-2cb28977a2c0	812 Valencia St, apartamento 3. Muchas gracias.	2026-12-28 13:41:34.892657+00	\N	\N	\N
01a2bcd7-917d-759f-be84-c4930e17937b	4	01a2bce9-e57a-7593-8ce4-decef03bc40f	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-3cb7-7a15-a56f-93dad7326dc5	Listo, nos vemos mañana a las 8.	2026-12-28 13:49:34.970185+00	\N	\N	\N
01a2c018-bd13-7adb-93a8-e5f0b487821f	1	01a2c018-bd13-75e8-bd14-ece59e207cda	visitor	\N	\N	01a2c199-4292-7936-8b05-3ea7fc46a800	How much do you charge to hook up a dishwasher?	2026-12-29 04:39:36.467495+00	\N	\N	\N
01a2c018-bd13-7adb-93a8-e5f0b487821f	2	01a2c020-fc5b-7221-9e03-959d79895680	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-4478-7eb9-b5b5-f350b8d1a595	A service call is $95 and covers the first half hour. That's usually all a dishwasher takes.	2026-12-29 04:48:36.955337+00	\N	\N	\N
01a2c018-bd13-7adb-93a8-e5f0b487821f	3	01a2c026-7acc-7818-a761-acf4e8567213	visitor	\N	\N	01a2c199-44ab-713e-85a2-ac1d4e8bfabb	Great, I'll give you a call once it's delivered.	2026-12-29 04:54:37.004805+00	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	1	01a2c0bd-8e7e-72b9-8303-1d6fd8369b49	visitor	\N	\N	01a2c199-487d-7287-a75a-d6f7bab63056	Burst pipe in the basement! Water is coming up fast, it's almost to the freezer.	2026-12-29 07:39:37.982526+00	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	2	01a2c0be-7afb-7dc5-ae26-574c1def04bb	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-4a98-7f46-b252-8ff3a3c4e109	Raj, shut off the main valve by your water meter. We're on our way, about 20 minutes out.	2026-12-29 07:40:38.523818+00	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	3	01a2c0c1-3bdd-7a3f-a567-04ea502ade5f	visitor	\N	\N	01a2c199-4c5c-7eac-9dbb-906d80f9eed1	Found it, water's off. Thank you!!	2026-12-29 07:43:38.973736+00	\N	\N	\N
01a2c0eb-593c-783c-b2fd-91f855e31585	1	01a2c0eb-593c-7665-b3f3-e6749e1ece3e	visitor	\N	\N	01a2c199-4c7b-767c-a016-bdea141c8bbd	Hola, ¿pueden darme un presupuesto para cambiar el calentador de agua?	2026-12-29 08:29:39.004709+00	\N	\N	\N
01a2c0eb-593c-783c-b2fd-91f855e31585	2	01a2c0f3-9882-7754-9cbc-424f4e32bd1a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-4e5f-7f27-b0d5-58d252f7925c	¡Hola, Lucía! Claro. ¿Nos puede enviar una foto de la etiqueta del calentador?	2026-12-29 08:38:39.490703+00	\N	\N	\N
01a2c0eb-593c-783c-b2fd-91f855e31585	3	01a2c0f8-309c-76e2-b9b1-d17ecfc6ed36	visitor	\N	\N	01a2c199-529b-7a23-bd7a-6b6cc276549b	Se la mando esta tarde cuando llegue a casa.	2026-12-29 08:43:40.572401+00	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	4	01a2c10f-fe9d-7c96-8ca2-a264c77c414c	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-52d9-7dba-b129-0bcbe693dac1	You're all set. We replaced that section of pipe. Just keep an eye on it tonight.	2026-12-29 09:09:40.637425+00	\N	\N	\N
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	5	01a2c115-7d0f-765b-8de8-716a0bddae30	visitor	\N	\N	01a2c199-530e-7e89-b722-7dc78fed234b	Dry so far. You guys are lifesavers.	2026-12-29 09:15:40.68791+00	\N	\N	\N
01a2c142-59c2-7037-9e82-daf88e703601	1	01a2c142-59c2-7d29-9c3a-27be8e377dc4	visitor	\N	\N	01a2c199-5361-7b1e-8a64-c41988c06797	Your tech left his drill here yesterday. Should I hang on to it or drop it off?	2026-12-29 10:04:40.77041+00	\N	\N	\N
01a2c142-59c2-7037-9e82-daf88e703601	2	01a2c148-c443-7818-a014-cbebc0b72eff	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-5540-75f6-bfca-b849270ba67e	Thanks for letting us know, Grace! We can swing by around noon tomorrow if you'll be home.	2026-12-29 10:11:41.251629+00	\N	\N	\N
01a2c142-59c2-7037-9e82-daf88e703601	3	01a2c150-1c7c-7f32-b091-edd8f6369bbd	visitor	\N	\N	01a2c199-5a7b-79cd-bff1-55487ae8b17e	I'll be home until 2. See you then!	2026-12-29 10:19:42.588452+00	\N	\N	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	1	01a2c169-bf1e-7ecb-ad7f-16f6ddf1299e	visitor	\N	\N	01a2c199-5a9d-7fe8-85a9-5cb1458f3dd4	Huele a gas en la cocina desde hace una hora.	2026-12-29 10:47:42.622304+00	\N	\N	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	2	01a2c16a-abf2-7070-b488-15c8adf6a08f	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-5d0f-713f-a238-24c8528b3792	Miguel, salgan de la casa ahora mismo y no enciendan nada. Llame al 911 desde afuera. Vamos en camino.	2026-12-29 10:48:43.250768+00	\N	\N	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	3	01a2c16e-571e-7db8-83b8-c7345f446a6b	visitor	\N	\N	01a2c199-5ebd-7513-a7a2-b0163c610e2b	Ya estamos afuera. Ya vienen los bomberos.	2026-12-29 10:52:43.678063+00	\N	\N	\N
01a2c173-d57c-7252-8a8e-766f2e78b9fb	1	01a2c173-d57c-76e2-ac21-f85f110c4acf	visitor	\N	\N	01a2c199-5edb-7163-b631-165d2d5bb01a	Are you open on Saturday?	2026-12-29 10:58:43.708671+00	\N	\N	\N
01a2c173-d57c-7252-8a8e-766f2e78b9fb	2	01a2c176-96da-78e7-9196-7ad79998fa47	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2c199-6117-71d0-acc6-fd2796aac27e	We are! 9 AM to 1 PM.	2026-12-29 11:01:44.282351+00	\N	\N	\N
01a2c173-d57c-7252-8a8e-766f2e78b9fb	3	01a2c177-8634-706b-8438-f2ac30223632	visitor	\N	\N	01a2c199-6613-7003-94f8-e6a5f1899dbb	ok thx	2026-12-29 11:02:45.556012+00	\N	\N	\N
01a2c169-bf1e-72f8-ae68-242debc6a7b4	4	01a2c17b-2fde-78b4-bfae-61065dd836cd	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2c199-663c-7326-8429-ad33a9234923	Muy bien. Llegamos en 5 minutos.	2026-12-29 11:06:45.598368+00	\N	\N	\N
01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	1	01a2c181-9ad6-7e4e-8a50-f6166d0fd830	visitor	\N	\N	01a2c199-6895-75ba-bcde-1b7787a233f3	We're looking to put an EV charger in our garage. Can someone come out and give us a quote?	2026-12-29 11:13:46.198301+00	\N	\N	\N
01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	2	01a2c188-059b-77c5-ae91-c0f061152e13	visitor	\N	\N	01a2c199-6aba-74bd-9a9d-196316d9ae2a	The garage is about 30 ft from the breaker box, if that helps.	2026-12-29 11:20:46.747575+00	\N	\N	\N
01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	1	01a2c18f-58ba-790e-8a29-d473ab23b8ae	visitor	\N	\N	01a2c199-6ad9-7035-a16f-8225b5ee6287	Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?	2026-12-29 11:28:46.778389+00	\N	\N	\N
01a2c195-c30f-7707-94b0-a4e18b3ba27a	1	01a2c195-c30f-758d-8583-296530a07f57	visitor	\N	\N	01a2c199-6c8e-7c26-bd34-c2c529dd1216	Emergency! There's water dripping from the ceiling light in our hallway.	2026-12-29 11:35:47.215662+00	\N	\N	\N
01a2c195-c30f-7707-94b0-a4e18b3ba27a	2	01a2c197-9a06-7479-90c2-e30dbe95e39e	visitor	\N	\N	01a2c199-6ec5-77ba-9834-eef55e1cca1a	It's getting worse. What should I do?	2026-12-29 11:37:47.782266+00	\N	\N	\N
01a2c198-8487-7874-b812-c1a5fba2ee24	1	01a2c198-8487-7caa-8e84-215dcb0a3cde	visitor	\N	\N	01a2c199-6ee6-761d-a29b-79ac47ea6e7c	Hi, anyone there? Quick question about your rates.	2026-12-29 11:38:47.815729+00	\N	\N	\N
01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	2	01a2c198-8541-72e1-b367-84b0aded7983	agent	\N	\N	01a2c198-8541-74e4-94e8-663110c1612f	Disculpa la espera. Te responderemos lo antes posible.	2026-12-29 11:38:48.000003+00	\N	\N	late
01a1804d-3168-71d5-a612-4864461a6d38	1	01a1804d-3168-72f3-be5d-ef31f626dd8f	visitor	\N	\N	01a1804d-3168-7771-85db-97296e35a39c	The upstairs toilet keeps running.	2026-10-28 02:18:25+00	\N	\N	\N
01a1804d-3168-71d5-a612-4864461a6d38	2	01a180c6-e990-755d-88db-65b4cf840dec	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a180c6-e990-7832-a75a-ecfc63096a1c	That's usually a quick fix. Does Thursday work?	2026-10-28 04:31:22+00	\N	\N	\N
01a181d8-6930-7f0d-bf11-39afa4e23be6	1	01a181d8-6930-727b-bf60-81591b883dff	visitor	\N	\N	01a181d8-6930-71ee-8a77-0e5e423c1860	(Missed call) Do you work in Daly City?	2026-10-28 09:30:06+00	withheld_text	\N	\N
01a181d8-6930-7f0d-bf11-39afa4e23be6	2	01a181db-7e40-7809-858a-b0cd927f3d7b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a181db-7e40-78d4-9c93-1ba6e4a5ffd1	We do. What can we help with?	2026-10-28 09:33:28+00	\N	\N	\N
01a183ca-6d60-7070-9030-6f0d58ce11d5	1	01a183ca-6d60-72b7-8f7b-567baf096d2b	visitor	\N	\N	01a183ca-6d60-78ed-bd44-4ed6e54ca9b0	Do you work in Daly City?	2026-10-28 18:34:04+00	\N	\N	\N
01a183ca-6d60-7070-9030-6f0d58ce11d5	2	01a183e5-e0b8-7ef4-92ac-fa8212cb3f37	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a183e5-e0b8-7a9a-a0cd-41b37d1ffe61	We do. What can we help with?	2026-10-28 19:04:03+00	\N	\N	\N
01a183a5-1e98-769f-ab1d-8cb63ee16201	1	01a183a5-1e98-79c5-941c-b617f864fb1b	visitor	\N	\N	01a183a5-1e98-7275-b6d1-f22fb5238064	Can you add two outlets in a bedroom?	2026-10-28 17:53:19+00	withheld_text	\N	\N
01a183a5-1e98-769f-ab1d-8cb63ee16201	2	01a183a7-ce18-716e-b857-00dbff4fce76	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a183a7-ce18-7e7d-a2d1-84aaf8fe0e25	Yes, that takes about two hours.	2026-10-28 17:56:15+00	\N	\N	\N
01a18497-e6f0-76e7-8879-f09afacd2744	1	01a18497-e6f0-76fc-bc2f-617e17655d19	visitor	\N	\N	01a18497-e6f0-786d-af74-816d7a176bf4	(Missed call) Are estimates free?	2026-10-28 22:18:30+00	withheld_text	\N	\N
01a18497-e6f0-76e7-8879-f09afacd2744	2	01a184c7-4008-78d1-99af-06a3019a431a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a184c7-4008-7500-ac86-26642340b688	They are, for any job over $500.	2026-10-28 23:10:13+00	\N	\N	\N
01a1836e-a548-7a85-bc70-53d089a156d1	1	01a1836e-a548-718a-9653-47fc15e3f12b	visitor	\N	\N	01a1836e-a548-771b-875d-f7f81df51bb4	Can I move my appointment to Friday?	2026-10-28 16:53:49+00	\N	\N	\N
01a1836e-a548-7a85-bc70-53d089a156d1	2	01a1837d-4378-7c18-bc2c-39c6c1a836e3	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1837d-4378-7cef-bbe0-5d32835fa921	Sure. I've moved you to Friday at 10.	2026-10-28 17:09:47+00	\N	\N	\N
01a1867b-ae98-70e5-9453-536c83549373	1	01a1867b-ae98-76d1-809c-c4612430bd74	visitor	\N	\N	01a1867b-ae98-7bf4-a04c-e2e8ea085f8e	Do you work in Daly City?	2026-10-29 07:06:55+00	withheld_text	\N	\N
01a1867b-ae98-70e5-9453-536c83549373	2	01a18687-c070-71db-bfc2-b1ff3da0b5f8	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a18687-c070-7623-9f7d-cb73c3bc8aad	We do. What can we help with?	2026-10-29 07:20:06+00	\N	\N	\N
01a186d8-e9c8-7967-9861-5700c3d7f09e	1	01a186d8-e9c8-7ab4-bbc6-acea0bf3714a	visitor	\N	\N	01a186d8-e9c8-7198-8a60-56e755015dfd	The upstairs toilet keeps running.	2026-10-29 08:48:45+00	withheld_text	\N	\N
01a186d8-e9c8-7967-9861-5700c3d7f09e	2	01a186e0-2940-74b8-b2c5-f625773495da	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a186e0-2940-7f4b-8124-ef4c1aabca7f	That's usually a quick fix. Does Thursday work?	2026-10-29 08:56:40+00	\N	\N	\N
01a18709-5068-72b9-b304-74ba33c436aa	1	01a18709-5068-72e1-9bb8-6154ec7d7a6a	visitor	\N	\N	01a18709-5068-7312-a522-af8cbf373b4f	Could you resend my invoice?	2026-10-29 09:41:37+00	\N	\N	\N
01a18709-5068-72b9-b304-74ba33c436aa	2	01a1870b-63a8-7b2b-891f-173c82710e75	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1870b-63a8-7791-9012-c1604215dabe	It's on its way to your inbox.	2026-10-29 09:43:53+00	\N	\N	\N
01a18734-0218-7990-a385-47de68a7491c	1	01a18734-0218-722a-a41b-999b1a687178	visitor	\N	\N	01a18734-0218-7d9b-a08f-3e46b9269ca9	Do you work in Daly City?	2026-10-29 10:28:15+00	withheld_text	\N	\N
01a18734-0218-7990-a385-47de68a7491c	2	01a18735-a410-7bef-a1e7-22206b2001d7	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a18735-a410-7d6c-8aa9-ef12296608ce	We do. What can we help with?	2026-10-29 10:30:02+00	\N	\N	\N
01a18848-aa50-7222-bb81-6fb87ae30174	1	01a18848-aa50-7fae-bb03-2ed37e435d02	visitor	\N	\N	01a18848-aa50-7c66-963d-46d0dc65fd7a	Our water heater is flooding the garage!	2026-10-29 15:30:26+00	\N	\N	\N
01a18848-aa50-7222-bb81-6fb87ae30174	2	01a1884a-c178-77f4-ab40-9c38f0e9d8ba	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1884a-c178-7168-96b4-636f571ff02e	Shut the valve on top of the tank. We're on our way.	2026-10-29 15:32:43+00	\N	\N	\N
01a18efc-d628-717c-a518-e41a505e6a71	1	01a18efc-d628-791c-976c-03721ecc37f1	visitor	\N	\N	01a18efc-d628-7227-91ba-fbccba3ee13a	(Missed call) Do you work in Daly City?	2026-10-30 22:44:57+00	withheld_text	\N	\N
01a18efc-d628-717c-a518-e41a505e6a71	2	01a18f25-2e48-7647-9149-75e4e662d343	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a18f25-2e48-7c2b-b6c9-12d320ebafe8	We do. What can we help with?	2026-10-30 23:29:01+00	\N	\N	\N
01a18c13-0478-7182-a46b-b121dfc71780	1	01a18c13-0478-7715-aaae-d9f94478b8a8	visitor	\N	\N	01a18c13-0478-756f-860d-07a18feaa372	We have no heat and a newborn at home.	2026-10-30 09:10:19+00	\N	\N	\N
01a18c13-0478-7182-a46b-b121dfc71780	2	01a18c15-3ec8-7908-ac38-f0c41258393d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a18c15-3ec8-74eb-9a32-2b81cd71b808	We'll be there within the hour.	2026-10-30 09:12:45+00	\N	\N	\N
01a18de1-d4f0-76a4-8920-e135fcbf8cf9	1	01a18de1-d4f0-7174-9ba5-91c5b197f532	visitor	\N	\N	01a18de1-d4f0-7bd9-b329-ed7bc7c4b647	Are estimates free?	2026-10-30 17:35:50+00	\N	\N	\N
01a18de1-d4f0-76a4-8920-e135fcbf8cf9	2	01a18dec-48b8-7c95-9316-201cb37e9b63	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a18dec-48b8-7d92-abe0-db9b3e37266f	They are, for any job over $500.	2026-10-30 17:47:15+00	\N	\N	\N
01a18dbb-edd0-75e6-8cd2-0515e90306b1	1	01a18dbb-edd0-774c-82e1-dd2e8b9cd33b	visitor	\N	\N	01a18dbb-edd0-7547-a815-4a1ae6b7b77e	My kitchen sink is draining really slowly.	2026-10-30 16:54:26+00	\N	\N	\N
01a18dbb-edd0-75e6-8cd2-0515e90306b1	2	01a18dca-f190-7079-8a82-31a90f451ba7	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a18dca-f190-79e1-9ef8-a1fc59097c25	We can clear that tomorrow morning.	2026-10-30 17:10:50+00	\N	\N	\N
01a19385-2150-77f0-9e98-d4c176eca53c	1	01a19385-2150-7e35-8544-7ae2a7793c7a	visitor	\N	\N	01a19385-2150-7ed7-8c20-5c14a50cb117	(Missed call) The upstairs toilet keeps running.	2026-10-31 19:52:18+00	withheld_text	\N	\N
01a19385-2150-77f0-9e98-d4c176eca53c	2	01a193a2-7138-7231-b57d-d935e52aed8c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a193a2-7138-7260-b175-f7b0bd14f5a6	That's usually a quick fix. Does Thursday work?	2026-10-31 20:24:19+00	\N	\N	\N
01a197cf-55f0-76e3-8807-46fa5b119fda	1	01a197cf-55f0-7481-b586-0f9fb60810a4	visitor	\N	\N	01a197cf-55f0-7c8f-95d4-9edb0459d6aa	The upstairs toilet keeps running.	2026-11-01 15:51:50+00	\N	\N	\N
01a197cf-55f0-76e3-8807-46fa5b119fda	2	01a197d4-9998-7745-92f4-41c70978fe13	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a197d4-9998-7422-bf6e-a875d27ac0a9	That's usually a quick fix. Does Thursday work?	2026-11-01 15:57:35+00	\N	\N	\N
01a196b3-6670-7ca3-bfbd-7e431fff2479	1	01a196b3-6670-7aec-ba82-6c1879b1b5e5	visitor	\N	\N	01a196b3-6670-7f03-8f26-edda935c8e85	My kitchen sink is draining really slowly.	2026-11-01 10:41:42+00	\N	\N	\N
01a196b3-6670-7ca3-bfbd-7e431fff2479	2	01a196c4-13f8-740f-b692-82107bcfd6cc	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a196c4-13f8-7878-a823-07b5d9441b88	We can clear that tomorrow morning.	2026-11-01 10:59:55+00	\N	\N	\N
01a19832-3288-7694-8604-c808e63b3d91	1	01a19832-3288-72c4-98df-01de2cf09d5a	visitor	\N	\N	01a19832-3288-78ef-aac7-2b4f9f22a62c	The upstairs toilet keeps running.	2026-11-01 17:39:49+00	\N	\N	\N
01a19832-3288-7694-8604-c808e63b3d91	2	01a19833-f3c0-7f72-82e4-3741ee9f5e34	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a19833-f3c0-766e-a981-b7d21ae8bc4c	That's usually a quick fix. Does Thursday work?	2026-11-01 17:41:44+00	\N	\N	\N
01a196ff-3c80-7353-9ebc-16981feb7b13	1	01a196ff-3c80-7eff-ad6a-6c5d65ec499b	visitor	\N	\N	01a196ff-3c80-7f1b-bc69-fd7b2a700e84	Do you guarantee your work?	2026-11-01 12:04:32+00	\N	\N	\N
01a19b12-1158-7e3d-8b77-7359f313abfd	1	01a19b12-1158-7a5a-9917-778702c002b5	visitor	\N	\N	01a19b12-1158-7d41-ad53-a1b8e9d7fe44	My kitchen sink is draining really slowly.	2026-11-02 07:03:35+00	withheld_text	\N	\N
01a19b12-1158-7e3d-8b77-7359f313abfd	2	01a19b22-bee0-7708-9ca3-39c51c17463b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a19b22-bee0-7eb2-81d7-492a19df98dc	We can clear that tomorrow morning.	2026-11-02 07:21:48+00	\N	\N	\N
01a19b74-70f0-76ec-8830-44f188ca52d9	1	01a19b74-70f0-78df-abac-3201c8b45d4c	visitor	\N	\N	01a19b74-70f0-700b-bd3f-73ee421c9921	We have no heat and a newborn at home.	2026-11-02 08:51:02+00	\N	\N	\N
01a19b74-70f0-76ec-8830-44f188ca52d9	2	01a19b76-16d0-7fd0-a804-31eb3855ffc1	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a19b76-16d0-7e99-b4fa-b246555aaab8	We'll be there within the hour.	2026-11-02 08:52:50+00	\N	\N	\N
01a19daf-a380-7452-9b73-451ab101ab85	1	01a19daf-a380-7335-94bd-46febb7800c1	visitor	\N	\N	01a19daf-a380-7edd-a479-8d283f604bf7	How much is it to replace a garbage disposal?	2026-11-02 19:14:56+00	\N	\N	\N
01a19daf-a380-7452-9b73-451ab101ab85	2	01a19e1e-d458-7b7c-82ce-9639dd4e53cf	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a19e1e-d458-7d7e-a9c1-4fbfe23bf7d3	Usually about $320, including the unit.	2026-11-02 21:16:23+00	\N	\N	\N
01a19b8d-4080-7707-be0a-2524e98db9d9	1	01a19b8d-4080-70da-84fb-87711ab98327	visitor	\N	\N	01a19b8d-4080-7ab8-b6a9-621826eaa2a4	An outlet is sparking in the kitchen.	2026-11-02 09:18:08+00	\N	\N	\N
01a19b8d-4080-7707-be0a-2524e98db9d9	2	01a19b90-4208-7b2d-9b5b-59453e7e6f6b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a19b90-4208-740c-8b29-fd4179209bb5	Turn off that breaker. We're 15 minutes away.	2026-11-02 09:21:25+00	\N	\N	\N
01a19b91-a968-71f8-b0a8-c52d2fd828c0	1	01a19b91-a968-7d10-bee5-8c105446e6a8	visitor	\N	\N	01a19b91-a968-7518-944f-69bc097434de	My kitchen sink is draining really slowly.	2026-11-02 09:22:57+00	withheld_text	\N	\N
01a19b91-a968-71f8-b0a8-c52d2fd828c0	2	01a19b93-9d68-7244-8e86-d567bc9a872e	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a19b93-9d68-7766-9bb2-e8426a73053a	We can clear that tomorrow morning.	2026-11-02 09:25:05+00	\N	\N	\N
01a19d63-d928-7177-87c6-06e757d5b6ed	1	01a19d63-d928-7aa8-8263-d287b26c49a9	visitor	\N	\N	01a19d63-d928-73fb-9ad8-8b6108158298	Do you guarantee your work?	2026-11-02 17:52:09+00	\N	\N	\N
01a19d63-d928-7177-87c6-06e757d5b6ed	2	01a19d65-fff0-76eb-bab2-8ad438620cf3	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a19d65-fff0-727d-9034-58aa289a4188	Every repair is covered for a year.	2026-11-02 17:54:30+00	\N	\N	\N
01a19c24-19b0-7145-8980-c8fe5b084734	1	01a19c24-19b0-73c6-9810-c367380738ac	visitor	\N	\N	01a19c24-19b0-7772-9d9e-735d08b61c48	An outlet is sparking in the kitchen.	2026-11-02 12:02:54+00	\N	\N	\N
01a19c24-19b0-7145-8980-c8fe5b084734	2	01a19c27-f5f8-7300-86ad-dee49843f50b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a19c27-f5f8-73c8-82f1-01b09ec01c31	Turn off that breaker. We're 15 minutes away.	2026-11-02 12:07:07+00	\N	\N	\N
01a19bc7-c8e0-7abf-8f19-ae2f9973d571	1	01a19bc7-c8e0-7231-8f5d-50b48794eceb	visitor	\N	\N	01a19bc7-c8e0-75ca-9c57-e7222c7ae23a	An outlet is sparking in the kitchen.	2026-11-02 10:22:04+00	\N	\N	\N
01a19bc7-c8e0-7abf-8f19-ae2f9973d571	2	01a19bca-7090-7a5b-a183-5c9d03188487	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a19bca-7090-703f-807e-eb1cecf2b69e	Turn off that breaker. We're 15 minutes away.	2026-11-02 10:24:58+00	\N	\N	\N
01a1a2b3-3d10-7f41-ab35-e2d66e957219	1	01a1a2b3-3d10-79f0-8de4-5f6bb0e90e58	visitor	\N	\N	01a1a2b3-3d10-7b9a-96f2-81a89a07c9df	The upstairs toilet keeps running.	2026-11-03 18:36:58+00	\N	\N	\N
01a1a2b3-3d10-7f41-ab35-e2d66e957219	2	01a1a302-0cd8-7861-90f3-036edcc6f515	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a302-0cd8-7394-ad81-a180a5f4e2aa	That's usually a quick fix. Does Thursday work?	2026-11-03 20:03:03+00	\N	\N	\N
01a1a1a3-24d0-7615-ac6d-ed59870ad4af	1	01a1a1a3-24d0-7218-a04d-d738aa76b797	visitor	\N	\N	01a1a1a3-24d0-78f9-80b8-f338b23cf886	Do you guarantee your work?	2026-11-03 13:39:46+00	\N	\N	\N
01a1a1a3-24d0-7615-ac6d-ed59870ad4af	2	01a1a1a5-7690-78a4-a118-0742117ba58b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a1a5-7690-72f7-bc78-eb066380294b	Every repair is covered for a year.	2026-11-03 13:42:18+00	\N	\N	\N
01a1a028-3500-7747-a474-b3e943183842	1	01a1a028-3500-7177-9ca5-9e9e78c26c79	visitor	\N	\N	01a1a028-3500-7189-95a7-45f535e505dd	Our furnace rattles when it starts.	2026-11-03 06:45:52+00	\N	\N	\N
01a1a028-3500-7747-a474-b3e943183842	2	01a1a064-3078-7e34-bf95-8fa64ec364ef	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a064-3078-74a2-ae21-ee34a238c8d8	Let's take a look. Is anyone home this afternoon?	2026-11-03 07:51:23+00	\N	\N	\N
01a1a24b-3440-7a92-b3f9-252c9ee58505	1	01a1a24b-3440-7142-83df-c854d13777ae	visitor	\N	\N	01a1a24b-3440-7ac0-a0d3-a576525060eb	Do you guarantee your work?	2026-11-03 16:43:20+00	\N	\N	\N
01a1a24b-3440-7a92-b3f9-252c9ee58505	2	01a1a24d-10d0-7ae4-ab7e-f998e53beaff	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a24d-10d0-70bd-90c3-8ffbd7674efa	Every repair is covered for a year.	2026-11-03 16:45:22+00	\N	\N	\N
01a1a1cd-c2f8-7767-844c-a136b03fc6c2	1	01a1a1cd-c2f8-7284-8a1e-04e3a7a8a8fb	visitor	\N	\N	01a1a1cd-c2f8-7b50-b772-7226db59a383	We have no heat and a newborn at home.	2026-11-03 14:26:19+00	\N	\N	\N
01a1a1cd-c2f8-7767-844c-a136b03fc6c2	2	01a1a1ce-8648-7482-9a41-93ddecb23bce	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a1ce-8648-74f4-b03e-27ee14cde09f	We'll be there within the hour.	2026-11-03 14:27:09+00	\N	\N	\N
01a1a37e-3600-72fe-819f-643155b10520	1	01a1a37e-3600-7695-b8b4-ffd92eb86459	visitor	\N	\N	01a1a37e-3600-7fd9-86ec-55cb11b6c5b4	Are estimates free?	2026-11-03 22:18:40+00	withheld_text	\N	\N
01a1a37e-3600-72fe-819f-643155b10520	2	01a1a3d6-a2b8-7c54-9f52-95afb0ece1d7	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a3d6-a2b8-7ca8-a78f-26d6ec25189f	They are, for any job over $500.	2026-11-03 23:55:15+00	\N	\N	\N
01a1a0da-5e60-79be-89cd-0b3bb2783e0a	1	01a1a0da-5e60-77f2-a827-aff49df67cd4	visitor	\N	\N	01a1a0da-5e60-7e56-bc04-427e28f321ac	Could you resend my invoice?	2026-11-03 10:00:28+00	\N	\N	\N
01a1a0da-5e60-79be-89cd-0b3bb2783e0a	2	01a1a0dd-c578-768c-acac-c8d8035008e9	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a0dd-c578-7161-a6a5-cb41b53e4b44	It's on its way to your inbox.	2026-11-03 10:04:11+00	\N	\N	\N
01a1a1f5-2500-7342-9a43-d48179c8c6ef	1	01a1a1f5-2500-79d5-bd08-f5bcad50ea23	visitor	\N	\N	01a1a1f5-2500-7aff-9392-bad22a9660a6	Could you resend my invoice?	2026-11-03 15:09:20+00	\N	\N	\N
01a1a1f5-2500-7342-9a43-d48179c8c6ef	2	01a1a206-0168-7c18-bd22-c3c4a4fa2902	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a206-0168-7fa6-a459-4f06a7bc2574	It's on its way to your inbox.	2026-11-03 15:27:45+00	\N	\N	\N
01a1a04c-85e0-7c1d-9cf8-b0cb814a4d0b	1	01a1a04c-85e0-737a-b057-0483f5c9e580	visitor	\N	\N	01a1a04c-85e0-7e45-91af-b2abd9cae2e5	How much is it to replace a garbage disposal?	2026-11-03 07:25:32+00	\N	\N	\N
01a1a04c-85e0-7c1d-9cf8-b0cb814a4d0b	2	01a1a05a-a328-72d8-a61b-9602d7de4047	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a05a-a328-7c6b-8de6-92f247331240	Usually about $320, including the unit.	2026-11-03 07:40:57+00	\N	\N	\N
01a1a6e2-b5f0-713e-acf2-3bad78c9d200	1	01a1a6e2-b5f0-7230-bde5-e256593389ae	visitor	\N	\N	01a1a6e2-b5f0-7ede-89e7-51878d572ef0	Do you work in Daly City?	2026-11-04 14:07:18+00	\N	\N	\N
01a1a6e2-b5f0-713e-acf2-3bad78c9d200	2	01a1a6e4-4c30-70fd-a766-4d64f004fdbe	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a6e4-4c30-79e0-bdbd-b4bfc6d8bd33	We do. What can we help with?	2026-11-04 14:09:02+00	\N	\N	\N
01a1a5ac-8f80-700f-9261-d12e78d7fe3f	1	01a1a5ac-8f80-7732-b33e-b5ddefb97818	visitor	\N	\N	01a1a5ac-8f80-7073-9416-0fe3c9e7c84a	(Missed call) Are estimates free?	2026-11-04 08:28:32+00	withheld_text	\N	\N
01a1a5ac-8f80-700f-9261-d12e78d7fe3f	2	01a1a5b6-c0e0-7541-85bd-1f11dcbfad99	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a5b6-c0e0-786c-88d8-a5b67e994010	They are, for any job over $500.	2026-11-04 08:39:40+00	\N	\N	\N
01a1a550-cf38-7b1c-bc9e-6c206ede9397	1	01a1a550-cf38-7339-99c5-d531c975aeea	visitor	\N	\N	01a1a550-cf38-7b04-b8d1-9bcffe20bf89	(Missed call) Do you guarantee your work?	2026-11-04 06:48:19+00	withheld_text	\N	\N
01a1a550-cf38-7b1c-bc9e-6c206ede9397	2	01a1a594-ecb8-7eb7-a1e3-db3399763a1c	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a594-ecb8-771f-ba12-d65532d7ad08	Every repair is covered for a year.	2026-11-04 08:02:43+00	\N	\N	\N
01a1a5cf-ea48-7cba-9a2c-7b8bef22e34f	1	01a1a5cf-ea48-707d-a7ef-a4311feefd48	visitor	\N	\N	01a1a5cf-ea48-75a4-91a7-293234f1d0b4	Do you guarantee your work?	2026-11-04 09:07:09+00	withheld_text	\N	\N
01a1a5cf-ea48-7cba-9a2c-7b8bef22e34f	2	01a1a5e0-d268-74fd-accf-2f37f95e0061	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a5e0-d268-76de-8fae-89906588c0b5	Every repair is covered for a year.	2026-11-04 09:25:37+00	\N	\N	\N
01a1a636-e1a8-748b-ba6e-b70e18da2618	1	01a1a636-e1a8-7fa9-8859-4f17f73a0f2a	visitor	\N	\N	01a1a636-e1a8-7e48-93f7-00db634628d0	Can you add two outlets in a bedroom?	2026-11-04 10:59:37+00	\N	\N	\N
01a1a636-e1a8-748b-ba6e-b70e18da2618	2	01a1a63c-0610-79c8-b897-2fbcb0cbcad4	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a63c-0610-7e1e-b87f-90f305649714	Yes, that takes about two hours.	2026-11-04 11:05:14+00	\N	\N	\N
01a1a7eb-09e8-70c7-ab84-5b8f4ed437ab	1	01a1a7eb-09e8-7faf-ade5-c23a7a51abce	visitor	\N	\N	01a1a7eb-09e8-7d20-b2cc-68ce23d51bf3	The upstairs toilet keeps running.	2026-11-04 18:56:01+00	\N	\N	\N
01a1a7eb-09e8-70c7-ab84-5b8f4ed437ab	2	01a1a808-d6d0-7007-803d-c341daaffd3d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a808-d6d0-78e7-b271-6503fed9cb52	That's usually a quick fix. Does Thursday work?	2026-11-04 19:28:34+00	\N	\N	\N
01a1a6d4-db10-7d32-840a-d8d71a8957da	1	01a1a6d4-db10-7200-af1d-4a50a8b656cc	visitor	\N	\N	01a1a6d4-db10-71a1-84f9-01e6bc3947ac	My kitchen sink is draining really slowly.	2026-11-04 13:52:10+00	\N	\N	\N
01a1a6d4-db10-7d32-840a-d8d71a8957da	2	01a1a6d6-c740-750c-89c5-bd5fb8e1f68e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1a6d6-c740-7c8c-9e58-0993f714a369	We can clear that tomorrow morning.	2026-11-04 13:54:16+00	\N	\N	\N
01a1a976-f560-7871-9c3a-83748c2f52f5	1	01a1a976-f560-7c3e-abc5-3c155c73cd02	visitor	\N	\N	01a1a976-f560-7361-b8a0-1aded3d4fc2d	(Missed call) Are estimates free?	2026-11-05 02:08:28+00	withheld_text	\N	\N
01a1a976-f560-7871-9c3a-83748c2f52f5	2	01a1a9a6-1bb0-7d79-ad83-7ae126d802d0	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1a9a6-1bb0-7f13-ac27-c28b2cbace4c	They are, for any job over $500.	2026-11-05 02:59:58+00	\N	\N	\N
01a1aa6a-7550-7fcd-bdb9-28a77c5e7602	1	01a1aa6a-7550-7250-86d4-abf46f3215d8	visitor	\N	\N	01a1aa6a-7550-7953-85f0-c7bc977e00fe	Do you work in Daly City?	2026-11-05 06:34:26+00	\N	\N	\N
01a1aa6a-7550-7fcd-bdb9-28a77c5e7602	2	01a1aa7d-97c0-7261-b067-ec07f790ccbf	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1aa7d-97c0-7f5b-b85e-5107406044af	We do. What can we help with?	2026-11-05 06:55:20+00	\N	\N	\N
01a1ac2d-b8c0-794e-9c9f-fa44fb540647	1	01a1ac2d-b8c0-78df-aa98-d21836a874fe	visitor	\N	\N	01a1ac2d-b8c0-7ca8-ae7e-562f351bbb22	My kitchen sink is draining really slowly.	2026-11-05 14:47:20+00	\N	\N	\N
01a1ac2d-b8c0-794e-9c9f-fa44fb540647	2	01a1ac3b-fd18-70bb-9569-9be4fe381dd1	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1ac3b-fd18-74fa-ac2c-be84afd92808	We can clear that tomorrow morning.	2026-11-05 15:02:55+00	\N	\N	\N
01a1aaeb-26a0-7f0f-a672-f812193f9b81	1	01a1aaeb-26a0-7635-b345-6f08b3ccb640	visitor	\N	\N	01a1aaeb-26a0-773c-b7e2-88103b998bb9	Could you resend my invoice?	2026-11-05 08:55:00+00	\N	\N	\N
01a1aaeb-26a0-7f0f-a672-f812193f9b81	2	01a1aaf5-3ca8-7c97-a839-58ac202fe04f	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1aaf5-3ca8-7335-855b-219a6f13a0c1	It's on its way to your inbox.	2026-11-05 09:06:01+00	\N	\N	\N
01a1aaf1-dd60-7e76-806b-7be0d020db73	1	01a1aaf1-dd60-7160-8441-d010a7505f44	visitor	\N	\N	01a1aaf1-dd60-7110-8c3f-ac280b336cb5	Can I move my appointment to Friday?	2026-11-05 09:02:20+00	\N	\N	\N
01a1aaf1-dd60-7e76-806b-7be0d020db73	2	01a1aaf4-69b8-7e41-9517-17ea2721eaf0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1aaf4-69b8-7c05-a357-ebf7c5bb7144	Sure. I've moved you to Friday at 10.	2026-11-05 09:05:07+00	\N	\N	\N
01a1b147-3bb0-7f04-bae4-579154a4fa43	1	01a1b147-3bb0-7722-95e5-f10b204f47cf	visitor	\N	\N	01a1b147-3bb0-7946-af7c-0bbfc59b5e3d	Can I move my appointment to Friday?	2026-11-06 14:33:18+00	\N	\N	\N
01a1b147-3bb0-7f04-bae4-579154a4fa43	2	01a1b14c-e4e8-7b42-8afd-0d1b6df51cf4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1b14c-e4e8-77e6-ab0d-27057ce2b711	Sure. I've moved you to Friday at 10.	2026-11-06 14:39:29+00	\N	\N	\N
01a1b308-c5b8-78bb-a885-95cc0280902f	1	01a1b308-c5b8-7823-8407-2ffe4b1a3739	visitor	\N	\N	01a1b308-c5b8-738b-b752-a219013b4e81	Can you add two outlets in a bedroom?	2026-11-06 22:44:19+00	\N	\N	\N
01a1b308-c5b8-78bb-a885-95cc0280902f	2	01a1b324-3140-723f-a502-8f582960a0af	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1b324-3140-702e-81bf-29a66d7d07d5	Yes, that takes about two hours.	2026-11-06 23:14:16+00	\N	\N	\N
01a1b050-3180-757f-a925-558a9465e06c	1	01a1b050-3180-7e4f-97d2-c90ccbbd474b	visitor	\N	\N	01a1b050-3180-74e7-ab94-ac6519612655	Our furnace rattles when it starts.	2026-11-06 10:03:28+00	withheld_text	\N	\N
01a1b050-3180-757f-a925-558a9465e06c	2	01a1b051-b820-7c5c-8574-7ffcb2151abe	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1b051-b820-7faf-ba35-27a16b95d204	Let's take a look. Is anyone home this afternoon?	2026-11-06 10:05:08+00	\N	\N	\N
01a1b02d-c8e8-7d36-b35a-4b514e0b7f29	1	01a1b02d-c8e8-7814-a062-fd6b6625fa79	visitor	\N	\N	01a1b02d-c8e8-729b-9cc4-7ea1abb0d6af	Can you add two outlets in a bedroom?	2026-11-06 09:25:53+00	\N	\N	\N
01a1b02d-c8e8-7d36-b35a-4b514e0b7f29	2	01a1b036-5850-764a-82b1-3862ae665b6a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1b036-5850-7226-8e93-c0d7afc96ae8	Yes, that takes about two hours.	2026-11-06 09:35:14+00	\N	\N	\N
01a1afd4-b820-70b4-a088-c9abd956066c	1	01a1afd4-b820-71f6-92e4-119e82553acb	visitor	\N	\N	01a1afd4-b820-7fcf-96d3-50d7f0f0a492	(Missed call) Our furnace rattles when it starts.	2026-11-06 07:48:36+00	withheld_text	\N	\N
01a1afd4-b820-70b4-a088-c9abd956066c	2	01a1afdb-7e80-70c6-8ffc-7bc5060c7e3e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1afdb-7e80-7882-8b29-69e863f151ae	Let's take a look. Is anyone home this afternoon?	2026-11-06 07:56:00+00	\N	\N	\N
01a1afcb-5d98-7406-8b05-17e35e05f80f	1	01a1afcb-5d98-7a2f-863e-bccbe8ef0e8d	visitor	\N	\N	01a1afcb-5d98-78d1-8ee0-f1eb61fe42b6	Do you work in Daly City?	2026-11-06 07:38:23+00	\N	\N	\N
01a1afcb-5d98-7406-8b05-17e35e05f80f	2	01a1afcf-8030-77d3-bfb4-57481ca7186f	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1afcf-8030-708e-b8f1-b1f3f08bbdd4	We do. What can we help with?	2026-11-06 07:42:54+00	\N	\N	\N
01a1b246-8340-7d77-b46d-0ce5b727b91e	1	01a1b246-8340-762d-8c9c-1f4b6f69fb68	visitor	\N	\N	01a1b246-8340-7f49-80d0-dc4f64385a37	Are estimates free?	2026-11-06 19:12:08+00	withheld_text	\N	\N
01a1b246-8340-7d77-b46d-0ce5b727b91e	2	01a1b25a-caa8-7ed9-b0e3-7f5ca8cbe333	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1b25a-caa8-7f8b-9d86-08d5d600a638	They are, for any job over $500.	2026-11-06 19:34:17+00	\N	\N	\N
01a1b02a-0fc8-78e8-ad6d-e6a862ca66d9	1	01a1b02a-0fc8-7c0e-8e93-5a9109277f36	visitor	\N	\N	01a1b02a-0fc8-702c-878f-3f63176e6dda	Are estimates free?	2026-11-06 09:21:49+00	\N	\N	\N
01a1b02a-0fc8-78e8-ad6d-e6a862ca66d9	2	01a1b02c-78f8-7cca-8e29-80bf42faa6a1	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1b02c-78f8-7827-9bf2-833b89e8cb42	They are, for any job over $500.	2026-11-06 09:24:27+00	\N	\N	\N
01a1b534-ecb8-74cf-a3b3-239161aa9fe9	1	01a1b534-ecb8-7a8a-a238-a1f65057b4b7	visitor	\N	\N	01a1b534-ecb8-70e9-945a-aa04b2d2b524	Our furnace rattles when it starts.	2026-11-07 08:51:47+00	\N	\N	\N
01a1b534-ecb8-74cf-a3b3-239161aa9fe9	2	01a1b538-f010-7956-b755-f64b1c53cce9	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1b538-f010-79b0-9071-2fab1bb4fecb	Let's take a look. Is anyone home this afternoon?	2026-11-07 08:56:10+00	\N	\N	\N
01a1b915-0548-7d14-8593-eb994211b98e	1	01a1b915-0548-7c8f-9b64-18241e8e649b	visitor	\N	\N	01a1b915-0548-7e54-8882-7bc60ff069b0	An outlet is sparking in the kitchen.	2026-11-08 02:55:25+00	withheld_text	\N	\N
01a1b915-0548-7d14-8593-eb994211b98e	2	01a1b91a-4120-797d-b241-5c9625bd82a3	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1b91a-4120-77c3-a48b-525ab3fdb2e7	Turn off that breaker. We're 15 minutes away.	2026-11-08 03:01:08+00	\N	\N	\N
01a1c158-5ca0-7421-874f-223b7ffb227c	1	01a1c158-5ca0-7507-8664-191be762f4ea	visitor	\N	\N	01a1c158-5ca0-77c3-aaa4-36af0d48de53	Do you work in Daly City?	2026-11-09 17:25:56+00	\N	\N	\N
01a1c158-5ca0-7421-874f-223b7ffb227c	2	01a1c15a-7b98-7372-9145-e21b07e46a55	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c15a-7b98-7f2e-b79c-bf12ad41e1a7	We do. What can we help with?	2026-11-09 17:28:15+00	\N	\N	\N
01a1c17d-1ae0-79bb-8556-818b7e0bf54e	1	01a1c17d-1ae0-72da-a01c-c949f27575d9	visitor	\N	\N	01a1c17d-1ae0-7958-bb2d-d07ea179dff3	How much is it to replace a garbage disposal?	2026-11-09 18:06:04+00	\N	\N	\N
01a1c17d-1ae0-79bb-8556-818b7e0bf54e	2	01a1c1c7-7608-78b1-b058-2cb383cd9499	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c1c7-7608-7e20-97e9-dfc2dd42b74a	Usually about $320, including the unit.	2026-11-09 19:27:17+00	\N	\N	\N
01a1c102-c290-719a-ae1b-bb28c8562e95	1	01a1c102-c290-777a-8bc2-6325458838a4	visitor	\N	\N	01a1c102-c290-7506-af66-4051e623934f	Can I move my appointment to Friday?	2026-11-09 15:52:26+00	withheld_text	\N	\N
01a1c102-c290-719a-ae1b-bb28c8562e95	2	01a1c104-58d0-7a69-96f7-0b47faea9d1b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c104-58d0-7eb6-89e5-72d8e6848682	Sure. I've moved you to Friday at 10.	2026-11-09 15:54:10+00	\N	\N	\N
01a1bff1-8558-72c0-9650-f7364d19130d	1	01a1bff1-8558-7f69-a7c4-3b8e8cdba9ae	visitor	\N	\N	01a1bff1-8558-7a71-90b9-aa12c5ff775e	The upstairs toilet keeps running.	2026-11-09 10:53:59+00	\N	\N	\N
01a1bff1-8558-72c0-9650-f7364d19130d	2	01a1bff3-ac20-7289-b9de-136da78100a4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1bff3-ac20-7f93-a767-4ad4099c9af8	That's usually a quick fix. Does Thursday work?	2026-11-09 10:56:20+00	\N	\N	\N
01a1c073-6b40-7abb-abad-efb352ef2ee2	1	01a1c073-6b40-7aec-bea2-d4b6442ebcfc	visitor	\N	\N	01a1c073-6b40-7347-a4d1-fd356527932f	We have no heat and a newborn at home.	2026-11-09 13:15:52+00	\N	\N	\N
01a1c073-6b40-7abb-abad-efb352ef2ee2	2	01a1c074-8868-7287-a1eb-bb5d13bdc7a4	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c074-8868-7b68-863a-c127d248c43c	We'll be there within the hour.	2026-11-09 13:17:05+00	\N	\N	\N
01a1bfe5-5440-7c73-b763-78f0876e8fc3	1	01a1bfe5-5440-7257-bda6-e5171919d9e9	visitor	\N	\N	01a1bfe5-5440-70de-b098-433bc69d0d1a	The upstairs toilet keeps running.	2026-11-09 10:40:40+00	\N	\N	\N
01a1bfe5-5440-7c73-b763-78f0876e8fc3	2	01a1bfe6-c370-773c-9d9b-09adf78c0e26	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1bfe6-c370-7d64-b61e-4681a2c29adc	That's usually a quick fix. Does Thursday work?	2026-11-09 10:42:14+00	\N	\N	\N
01a1bf84-3110-7ff5-9db4-1055cf7f9105	1	01a1bf84-3110-7800-ae13-0f1fb62cd5d6	visitor	\N	\N	01a1bf84-3110-73ca-b0ce-4ea4bf517dd5	Our furnace rattles when it starts.	2026-11-09 08:54:34+00	\N	\N	\N
01a1bf84-3110-7ff5-9db4-1055cf7f9105	2	01a1bf88-0d58-7fd4-85fb-5cf76ff1f7a2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1bf88-0d58-7ff5-a35c-f02ea9479a00	Let's take a look. Is anyone home this afternoon?	2026-11-09 08:58:47+00	\N	\N	\N
01a1c34c-4d00-76c7-99b6-a807a7a0d7b3	1	01a1c34c-4d00-723e-adfc-0477efe31401	visitor	\N	\N	01a1c34c-4d00-79e0-bc6c-88ca6f2857bc	The upstairs toilet keeps running.	2026-11-10 02:32:00+00	withheld_text	\N	\N
01a1c34c-4d00-76c7-99b6-a807a7a0d7b3	2	01a1c36b-7978-763e-8a9b-f35015ff0cca	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c36b-7978-7321-8922-1ce988cea5af	That's usually a quick fix. Does Thursday work?	2026-11-10 03:06:03+00	\N	\N	\N
01a1c4a8-8970-70c6-a554-f4a3a401a0b9	1	01a1c4a8-8970-776e-b24a-f84540b99fce	visitor	\N	\N	01a1c4a8-8970-7ce8-9918-a092a9a1494e	Do you guarantee your work?	2026-11-10 08:52:22+00	\N	\N	\N
01a1c4a8-8970-70c6-a554-f4a3a401a0b9	2	01a1c4aa-5a48-7360-b297-8e3f5bc2b31b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c4aa-5a48-7090-a837-a4ad9bd396c9	Every repair is covered for a year.	2026-11-10 08:54:21+00	\N	\N	\N
01a1c696-99e8-7226-8b05-1bb5d2ad6ac5	1	01a1c696-99e8-7662-8977-9da382cb7d31	visitor	\N	\N	01a1c696-99e8-7427-90ed-266de5b050e4	(Missed call) Do you guarantee your work?	2026-11-10 17:52:01+00	withheld_text	\N	\N
01a1c696-99e8-7226-8b05-1bb5d2ad6ac5	2	01a1c699-b2e0-7df4-8d73-d30d0f4e6f10	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c699-b2e0-7ecb-a72d-b244ec981b51	Every repair is covered for a year.	2026-11-10 17:55:24+00	\N	\N	\N
01a1c415-fdd0-7242-a03e-e101f0321356	1	01a1c415-fdd0-7dac-804d-371b7d38afd3	visitor	\N	\N	01a1c415-fdd0-753c-a6e5-94e20eb57188	Can I move my appointment to Friday?	2026-11-10 06:12:18+00	\N	\N	\N
01a1c415-fdd0-7242-a03e-e101f0321356	2	01a1c45a-f228-7de7-a708-a2ec159c56b8	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c45a-f228-7d61-9dfb-4f14ecc208a0	Sure. I've moved you to Friday at 10.	2026-11-10 07:27:37+00	\N	\N	\N
01a1c515-e970-717e-bc07-c75663e60b93	1	01a1c515-e970-7412-a3c3-a98981e5165b	visitor	\N	\N	01a1c515-e970-7414-99e2-bb81152b8d69	Can I move my appointment to Friday?	2026-11-10 10:51:50+00	\N	\N	\N
01a1c515-e970-717e-bc07-c75663e60b93	2	01a1c517-fcb0-7808-ac36-8fe2ffeb2c24	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c517-fcb0-7b1e-ad3b-375f6de760ad	Sure. I've moved you to Friday at 10.	2026-11-10 10:54:06+00	\N	\N	\N
01a1c683-7f48-7cdb-a95f-8620d0b84d51	1	01a1c683-7f48-744d-9504-fce7c9948ba3	visitor	\N	\N	01a1c683-7f48-7e69-be0d-7223d83205c6	How much is it to replace a garbage disposal?	2026-11-10 17:31:09+00	\N	\N	\N
01a1c683-7f48-7cdb-a95f-8620d0b84d51	2	01a1c68e-ed10-752b-8301-99b021c795c5	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c68e-ed10-781b-a2cd-ac422db8c2f4	Usually about $320, including the unit.	2026-11-10 17:43:38+00	\N	\N	\N
01a1c464-96e8-7d2c-81f9-d70f306ab596	1	01a1c464-96e8-7d20-97b6-9583a36118a8	visitor	\N	\N	01a1c464-96e8-7374-a639-e2df165bfdd5	Our water heater is flooding the garage!	2026-11-10 07:38:09+00	\N	\N	\N
01a1c464-96e8-7d2c-81f9-d70f306ab596	2	01a1c467-59f0-7eae-a94b-3d32979f684a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c467-59f0-7712-a34e-92b0ee744e3a	Shut the valve on top of the tank. We're on our way.	2026-11-10 07:41:10+00	\N	\N	\N
01a1c79e-6910-7586-9733-6294cc669bed	1	01a1c79e-6910-7d9e-8067-d539569b1916	visitor	\N	\N	01a1c79e-6910-711d-b1a9-dcf80ad1b26c	(Missed call) Could you resend my invoice?	2026-11-10 22:40:10+00	withheld_text	\N	\N
01a1c79e-6910-7586-9733-6294cc669bed	2	01a1c7b2-c018-76cd-9aad-6275236e9981	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c7b2-c018-7745-bba9-333dd5149416	It's on its way to your inbox.	2026-11-10 23:02:23+00	\N	\N	\N
01a1c5aa-0768-771b-a4ce-632a9317c62f	1	01a1c5aa-0768-7512-aed2-4ab0f59bff2a	visitor	\N	\N	01a1c5aa-0768-71b7-92ba-884a49ce872c	Our furnace rattles when it starts.	2026-11-10 13:33:37+00	\N	\N	\N
01a1c5aa-0768-771b-a4ce-632a9317c62f	2	01a1c5b4-b1e0-7707-a972-3386cee7d1ee	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c5b4-b1e0-7cde-bee2-c303a2cf432b	Let's take a look. Is anyone home this afternoon?	2026-11-10 13:45:16+00	\N	\N	\N
01a1c4bb-1f40-79ac-94c3-f4c43f1d80dd	1	01a1c4bb-1f40-736d-ac46-84e702a4a325	visitor	\N	\N	01a1c4bb-1f40-7498-b83e-1737ca1ddb89	We have no heat and a newborn at home.	2026-11-10 09:12:40+00	\N	\N	\N
01a1c4bb-1f40-79ac-94c3-f4c43f1d80dd	2	01a1c4bf-49a8-729a-be15-150baea0ddad	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c4bf-49a8-7d8c-bfc1-5a0c344b6d69	We'll be there within the hour.	2026-11-10 09:17:13+00	\N	\N	\N
01a1c95e-12a0-7dd4-8e9b-098a50bd3b0d	1	01a1c95e-12a0-73e2-878f-cbfb6df19870	visitor	\N	\N	01a1c95e-12a0-751e-b660-0e9880df72c3	Can I move my appointment to Friday?	2026-11-11 06:49:08+00	withheld_text	\N	\N
01a1c95e-12a0-7dd4-8e9b-098a50bd3b0d	2	01a1c9c5-67c0-7a58-a86b-55d1959c2ce8	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c9c5-67c0-7cd1-b471-c3c551bfa0a3	Sure. I've moved you to Friday at 10.	2026-11-11 08:42:00+00	\N	\N	\N
01a1cbb1-da28-7fc3-80f9-3f3271d04a60	1	01a1cbb1-da28-7573-adce-560c4ad4fb84	visitor	\N	\N	01a1cbb1-da28-70b9-a559-e8d1c504d064	My kitchen sink is draining really slowly.	2026-11-11 17:39:53+00	withheld_text	\N	\N
01a1cbb1-da28-7fc3-80f9-3f3271d04a60	2	01a1cbc0-8fc8-7be9-ba8c-502117942ce5	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1cbc0-8fc8-7fbf-9459-da02138699ea	We can clear that tomorrow morning.	2026-11-11 17:55:57+00	\N	\N	\N
01a1c9f1-f9e8-779a-b7d2-d9e9de168cdd	1	01a1c9f1-f9e8-753e-b4b1-9cfb84fc6004	visitor	\N	\N	01a1c9f1-f9e8-7ade-9cf9-00da43778b38	We have no heat and a newborn at home.	2026-11-11 09:30:41+00	\N	\N	\N
01a1c9f1-f9e8-779a-b7d2-d9e9de168cdd	2	01a1c9f3-3268-7925-ac64-3b65c98235b1	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1c9f3-3268-74c1-aeb5-f30c74954473	We'll be there within the hour.	2026-11-11 09:32:01+00	\N	\N	\N
01a1ca4c-9150-7605-966d-ae5a09d5575d	1	01a1ca4c-9150-7178-844d-602c0a832b2c	visitor	\N	\N	01a1ca4c-9150-71bc-8d6c-b5cd460262fb	Can you add two outlets in a bedroom?	2026-11-11 11:09:38+00	\N	\N	\N
01a1ca4c-9150-7605-966d-ae5a09d5575d	2	01a1ca51-c170-7851-a16f-0de19f1b4b8e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1ca51-c170-7dfd-a044-0489bc350fdb	Yes, that takes about two hours.	2026-11-11 11:15:18+00	\N	\N	\N
01a1cc1c-b988-768a-abe7-4cd5b776b1d3	1	01a1cc1c-b988-789b-b294-5a0d8d3ab041	visitor	\N	\N	01a1cc1c-b988-7ee6-8b80-8b6528435e68	Can I move my appointment to Friday?	2026-11-11 19:36:37+00	withheld_text	\N	\N
01a1cc1c-b988-768a-abe7-4cd5b776b1d3	2	01a1cc39-8888-7533-9d6c-6c153b6dc7d6	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1cc39-8888-71dd-b4b7-3f470fab39ea	Sure. I've moved you to Friday at 10.	2026-11-11 20:08:05+00	\N	\N	\N
01a1c87e-5160-768a-9b4a-c1c0d8929da8	1	01a1c87e-5160-7782-8b67-249df9fd33ab	visitor	\N	\N	01a1c87e-5160-78ca-a88b-02deea99504f	How much is it to replace a garbage disposal?	2026-11-11 02:44:44+00	\N	\N	\N
01a1c87e-5160-768a-9b4a-c1c0d8929da8	2	01a1c88b-ce80-7972-9797-421b74e862da	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1c88b-ce80-7bed-8c27-a56881b26f62	Usually about $320, including the unit.	2026-11-11 02:59:28+00	\N	\N	\N
01a1cede-3700-7eeb-a9bb-aa1d805c9b26	1	01a1cede-3700-79ac-9d6a-c30bb68e4f20	visitor	\N	\N	01a1cede-3700-7fb9-b4f5-34ce967fb6fa	(Missed call) Are estimates free?	2026-11-12 08:27:12+00	withheld_text	\N	\N
01a1cede-3700-7eeb-a9bb-aa1d805c9b26	2	01a1cee4-7c78-76de-ac4c-7ec4f7303a2d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1cee4-7c78-7148-98c0-afbb18f2efc3	They are, for any job over $500.	2026-11-12 08:34:03+00	\N	\N	\N
01a1ce9a-a238-7665-bb62-993e6bf28459	1	01a1ce9a-a238-7fe6-a173-6148fb8b7e29	visitor	\N	\N	01a1ce9a-a238-7b74-86b3-e7abfcab0025	Are estimates free?	2026-11-12 07:13:23+00	withheld_text	\N	\N
01a1ce9a-a238-7665-bb62-993e6bf28459	2	01a1cea1-2248-728f-b1cb-ce84dfa4a297	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1cea1-2248-73fb-aeb0-19003ea50e7d	They are, for any job over $500.	2026-11-12 07:20:29+00	\N	\N	\N
01a1d02c-6d98-7d56-be6b-f3f3d339cc1a	1	01a1d02c-6d98-737f-907f-bc487043d463	visitor	\N	\N	01a1d02c-6d98-7907-9b45-46fe3052d591	We have no heat and a newborn at home.	2026-11-12 14:32:15+00	\N	\N	\N
01a1d02c-6d98-7d56-be6b-f3f3d339cc1a	2	01a1d02d-09d8-70be-be6d-c9d8bc84260a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d02d-09d8-7383-8736-c8dc2479fd87	We'll be there within the hour.	2026-11-12 14:32:55+00	\N	\N	\N
01a1d025-bac0-77c8-8aa1-089ca0f470a6	1	01a1d025-bac0-7ad8-8689-9a3258a83e72	visitor	\N	\N	01a1d025-bac0-755a-a866-8ca9b252d2b6	Can you add two outlets in a bedroom?	2026-11-12 14:24:56+00	\N	\N	\N
01a1d025-bac0-77c8-8aa1-089ca0f470a6	2	01a1d027-5cb8-74b5-8918-3267be7414ac	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d027-5cb8-7b78-a850-594b42f67c01	Yes, that takes about two hours.	2026-11-12 14:26:43+00	\N	\N	\N
01a1cfc0-1f08-72e2-b2b3-9ad8378bfd42	1	01a1cfc0-1f08-74c5-81a9-50055a43ca42	visitor	\N	\N	01a1cfc0-1f08-7de7-8352-9ba0213b8005	(Missed call) Can you add two outlets in a bedroom?	2026-11-12 12:33:57+00	withheld_text	\N	\N
01a1cfc0-1f08-72e2-b2b3-9ad8378bfd42	2	01a1cfc8-8378-75f1-aec3-1da980388148	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1cfc8-8378-7676-8976-60843ca6e07e	Yes, that takes about two hours.	2026-11-12 12:43:07+00	\N	\N	\N
01a1cece-c5e0-7f35-98a7-089aa8a4c314	1	01a1cece-c5e0-74d4-a93d-b020504af342	visitor	\N	\N	01a1cece-c5e0-7c47-8818-e715f9817807	Our furnace rattles when it starts.	2026-11-12 08:10:20+00	withheld_text	\N	\N
01a1cece-c5e0-7f35-98a7-089aa8a4c314	2	01a1ced5-2a98-7ede-b16b-34480fd80cdb	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1ced5-2a98-78fa-8a7b-49c09cd9a666	Let's take a look. Is anyone home this afternoon?	2026-11-12 08:17:19+00	\N	\N	\N
01a1d016-8438-7eee-b424-e2272c1c4a45	1	01a1d016-8438-74aa-a8cc-d3c83ce9fb00	visitor	\N	\N	01a1d016-8438-7e70-988b-e2aa59ad5f2a	The upstairs toilet keeps running.	2026-11-12 14:08:19+00	\N	\N	\N
01a1d016-8438-7eee-b424-e2272c1c4a45	2	01a1d022-3080-724a-ae46-b10e050efe0b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d022-3080-7803-8f10-4fce57c13109	That's usually a quick fix. Does Thursday work?	2026-11-12 14:21:04+00	\N	\N	\N
01a1ceaf-e788-7af4-9f1c-59c9a01b5952	1	01a1ceaf-e788-7529-8629-46ac02db0ecd	visitor	\N	\N	01a1ceaf-e788-7cf5-a73c-62549ac5aebc	We have no heat and a newborn at home.	2026-11-12 07:36:37+00	\N	\N	\N
01a1ceaf-e788-7af4-9f1c-59c9a01b5952	2	01a1ceb5-17a8-7fe5-9ca9-3387bce73916	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1ceb5-17a8-7d5a-8272-136ca41a6d2b	We'll be there within the hour.	2026-11-12 07:42:17+00	\N	\N	\N
01a1d0e5-e228-7eca-8779-b364134e3ed6	1	01a1d0e5-e228-73eb-a3a2-5cf0b76899a1	visitor	\N	\N	01a1d0e5-e228-7518-8c34-6b849764724c	We have no heat and a newborn at home.	2026-11-12 17:54:49+00	\N	\N	\N
01a1d0e5-e228-7eca-8779-b364134e3ed6	2	01a1d0e7-7098-72f1-a54c-e93518e85f4b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d0e7-7098-7ca3-97f7-5dda2e8f71bc	We'll be there within the hour.	2026-11-12 17:56:31+00	\N	\N	\N
01a1cef7-77d8-774e-88a3-9b3705579c5a	1	01a1cef7-77d8-76ec-8ec6-8ee24b4d64fc	visitor	\N	\N	01a1cef7-77d8-7bcb-8863-03fce4c63fd7	(Missed call) Our furnace rattles when it starts.	2026-11-12 08:54:47+00	withheld_text	\N	\N
01a1cef7-77d8-774e-88a3-9b3705579c5a	2	01a1cef8-e320-750b-93ff-65080418eff1	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1cef8-e320-7759-b36f-2c7c23efe20c	Let's take a look. Is anyone home this afternoon?	2026-11-12 08:56:20+00	\N	\N	\N
01a1d5ea-5a60-7754-9fa5-9e5b18d9f527	1	01a1d5ea-5a60-7ca2-bb2d-a57579446990	visitor	\N	\N	01a1d5ea-5a60-7e7a-bab4-f86c45c142c7	Could you resend my invoice?	2026-11-13 17:17:48+00	\N	\N	\N
01a1d5ea-5a60-7754-9fa5-9e5b18d9f527	2	01a1d5fa-2558-797d-8798-30e97124b90d	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d5fa-2558-7925-a288-330ad986d455	It's on its way to your inbox.	2026-11-13 17:35:03+00	\N	\N	\N
01a1d3d1-b778-7614-8799-c08fa1eb49ee	1	01a1d3d1-b778-7b9a-bc1b-e5943e4d6c4e	visitor	\N	\N	01a1d3d1-b778-78f1-87a1-8c1e470af247	Are estimates free?	2026-11-13 07:31:39+00	\N	\N	\N
01a1d3d1-b778-7614-8799-c08fa1eb49ee	2	01a1d3d3-0768-77de-9c21-d9cbd5357d61	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d3d3-0768-7053-9381-367997243672	They are, for any job over $500.	2026-11-13 07:33:05+00	\N	\N	\N
01a1d47d-baa0-7f43-befb-853ec7117d55	1	01a1d47d-baa0-708f-8cf8-7191adca2f2d	visitor	\N	\N	01a1d47d-baa0-74ab-8c3c-621f7b69c361	Do you guarantee your work?	2026-11-13 10:39:32+00	withheld_text	\N	\N
01a1d47d-baa0-7f43-befb-853ec7117d55	2	01a1d487-b938-72e2-bc9b-3e9af10ca184	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d487-b938-7954-ac73-4eb729a7a7a3	Every repair is covered for a year.	2026-11-13 10:50:27+00	\N	\N	\N
01a1d529-cd68-7ba4-b101-8b26c40220c0	1	01a1d529-cd68-7802-8989-e8817ad49c82	visitor	\N	\N	01a1d529-cd68-7009-89e5-180b997dcf86	(Missed call) Could you resend my invoice?	2026-11-13 13:47:29+00	withheld_text	\N	\N
01a1d529-cd68-7ba4-b101-8b26c40220c0	2	01a1d534-0e68-704e-b260-db898978833e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d534-0e68-7b5f-bb93-45df6b4bd1c3	It's on its way to your inbox.	2026-11-13 13:58:41+00	\N	\N	\N
01a1d5ed-5be8-71e5-9c22-914873e79bc6	1	01a1d5ed-5be8-7157-b719-b57bdc2260f4	visitor	\N	\N	01a1d5ed-5be8-710b-8cfe-220fd6f40d06	How much is it to replace a garbage disposal?	2026-11-13 17:21:05+00	withheld_text	\N	\N
01a1d5ed-5be8-71e5-9c22-914873e79bc6	2	01a1d5f5-cc10-7e84-85dd-7ac50fd654a9	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d5f5-cc10-7a28-ba27-62be6541d6b4	Usually about $320, including the unit.	2026-11-13 17:30:18+00	\N	\N	\N
01a1d5f7-7da8-77a2-ba62-012d11b17d35	1	01a1d5f7-7da8-7f87-9666-b840de8e9569	visitor	\N	\N	01a1d5f7-7da8-7741-b47a-77396b38d4c1	My kitchen sink is draining really slowly.	2026-11-13 17:32:09+00	\N	\N	\N
01a1d5f7-7da8-77a2-ba62-012d11b17d35	2	01a1d5fb-65a8-7ad2-a0e7-1bf5e73a0f50	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d5fb-65a8-7dc3-8c7f-2c699d77fac0	We can clear that tomorrow morning.	2026-11-13 17:36:25+00	\N	\N	\N
01a1d58d-e668-790a-ad4b-09d4741daf5e	1	01a1d58d-e668-787a-9037-06f8301f7b85	visitor	\N	\N	01a1d58d-e668-7770-8158-8238126f04a8	Are estimates free?	2026-11-13 15:36:49+00	\N	\N	\N
01a1d58d-e668-790a-ad4b-09d4741daf5e	2	01a1d58f-a3b8-7297-9563-32224a9b773b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d58f-a3b8-7c24-b3ae-afad47e5e716	They are, for any job over $500.	2026-11-13 15:38:43+00	\N	\N	\N
01a1d47b-0f08-737d-8677-017c5678cad2	1	01a1d47b-0f08-7377-bba3-ed73d77b80f2	visitor	\N	\N	01a1d47b-0f08-7c4a-9edc-143ddaa24273	We have no heat and a newborn at home.	2026-11-13 10:36:37+00	\N	\N	\N
01a1d47b-0f08-737d-8677-017c5678cad2	2	01a1d47b-d640-7e36-b7f0-3fc5d75f4b1e	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d47b-d640-776b-9957-1bd5f16c2424	We'll be there within the hour.	2026-11-13 10:37:28+00	\N	\N	\N
01a1d433-e448-754f-8b49-a11d2b036a7d	1	01a1d433-e448-711e-b745-190bd09de751	visitor	\N	\N	01a1d433-e448-76fd-91cf-0ba16bcc0320	An outlet is sparking in the kitchen.	2026-11-13 09:18:53+00	\N	\N	\N
01a1d433-e448-754f-8b49-a11d2b036a7d	2	01a1d439-3f60-70ef-8031-8d0338e28484	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1d439-3f60-73e1-bea1-3dde0cf78958	Turn off that breaker. We're 15 minutes away.	2026-11-13 09:24:44+00	\N	\N	\N
01a1db49-23b0-72ea-948d-0d82c5c1827c	1	01a1db49-23b0-764b-94e2-eca1a40b3211	visitor	\N	\N	01a1db49-23b0-78e7-b552-07e317160ccc	Are estimates free?	2026-11-14 18:19:26+00	withheld_text	\N	\N
01a1db49-23b0-72ea-948d-0d82c5c1827c	2	01a1db5f-6ad0-7cf8-bb6b-24f55c0616e6	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1db5f-6ad0-7701-9861-b4c6871566ca	They are, for any job over $500.	2026-11-14 18:43:46+00	\N	\N	\N
01a1d984-f1f8-7310-b2af-0bc2fc615135	1	01a1d984-f1f8-780a-b0d0-aefda69772db	visitor	\N	\N	01a1d984-f1f8-76ff-a0cf-95f43453770b	Can I move my appointment to Friday?	2026-11-14 10:05:31+00	withheld_text	\N	\N
01a1d984-f1f8-7310-b2af-0bc2fc615135	2	01a1d986-70c8-7b33-963f-cdf14673e895	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1d986-70c8-7863-b4a2-95576dd02495	Sure. I've moved you to Friday at 10.	2026-11-14 10:07:09+00	\N	\N	\N
01a1dd23-d720-7b68-8ba4-327abcf34194	1	01a1dd23-d720-75c0-9ea5-54e468a291c6	visitor	\N	\N	01a1dd23-d720-7659-bf26-26c3963cc403	Do you guarantee your work?	2026-11-15 02:57:56+00	\N	\N	\N
01a1dd23-d720-7b68-8ba4-327abcf34194	2	01a1dd4c-3af8-7f04-b02d-9369a4757e54	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1dd4c-3af8-7702-9ae0-423c8930cca6	Every repair is covered for a year.	2026-11-15 03:42:03+00	\N	\N	\N
01a1df1f-e1b8-7955-8316-3f7f6efa3e07	1	01a1df1f-e1b8-75e4-9253-918defa585a5	visitor	\N	\N	01a1df1f-e1b8-716c-a7f3-a2cfcc5df5cb	Do you guarantee your work?	2026-11-15 12:12:51+00	\N	\N	\N
01a1df1f-e1b8-7955-8316-3f7f6efa3e07	2	01a1df28-afa0-74a8-bd0c-0bcd749ab863	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1df28-afa0-7f31-b069-e9f6cc1a2c3d	Every repair is covered for a year.	2026-11-15 12:22:28+00	\N	\N	\N
01a1e5c7-82a0-7473-9d61-49e8021dabcf	1	01a1e5c7-82a0-78fe-8b1e-bc133c5b2eec	visitor	\N	\N	01a1e5c7-82a0-7361-9cfc-3b3b6cfed82d	(Missed call) My kitchen sink is draining really slowly.	2026-11-16 19:13:40+00	withheld_text	\N	\N
01a1e5c7-82a0-7473-9d61-49e8021dabcf	2	01a1e5f3-9bb0-7e52-b5b4-40b6cbf5cdba	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1e5f3-9bb0-7f8b-8965-e0cb2d88b2ac	We can clear that tomorrow morning.	2026-11-16 20:01:50+00	\N	\N	\N
01a1e66b-6b90-7ca3-b945-e96d0432f3cf	1	01a1e66b-6b90-7142-a70c-885359fc0e9c	visitor	\N	\N	01a1e66b-6b90-7ed0-91b1-0d8076017301	Are estimates free?	2026-11-16 22:12:42+00	\N	\N	\N
01a1e66b-6b90-7ca3-b945-e96d0432f3cf	2	01a1e6a1-92d8-7ad8-b06e-d0e14cb87e0d	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1e6a1-92d8-7e93-a019-7eea73d4775c	They are, for any job over $500.	2026-11-16 23:11:51+00	\N	\N	\N
01a1e4a8-4760-7bb4-9fe9-24ab5847983c	1	01a1e4a8-4760-79ef-9870-c906816be1aa	visitor	\N	\N	01a1e4a8-4760-77bd-aced-24c5fbda9903	How much is it to replace a garbage disposal?	2026-11-16 13:59:56+00	\N	\N	\N
01a1e4a8-4760-7bb4-9fe9-24ab5847983c	2	01a1e4b2-2e88-7969-bb42-14345a0284e9	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1e4b2-2e88-7f0c-ab54-8f8ec2f6e361	Usually about $320, including the unit.	2026-11-16 14:10:45+00	\N	\N	\N
01a1e442-1738-7d88-bc80-095e08affe2f	1	01a1e442-1738-7509-a869-25713ed29c0c	visitor	\N	\N	01a1e442-1738-74ff-8470-9c0ef3fadae2	(Missed call) Can I move my appointment to Friday?	2026-11-16 12:08:19+00	withheld_text	\N	\N
01a1e442-1738-7d88-bc80-095e08affe2f	2	01a1e44b-ead8-7910-ab1c-63d309cb171a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1e44b-ead8-79d9-ad0b-1adfc709c6b0	Sure. I've moved you to Friday at 10.	2026-11-16 12:19:03+00	\N	\N	\N
01a1e302-0d88-7318-b78e-454f3d18d52c	1	01a1e302-0d88-704e-8eb8-8a2014bb0ba9	visitor	\N	\N	01a1e302-0d88-7e2c-a87c-56d2430c2990	The upstairs toilet keeps running.	2026-11-16 06:18:45+00	\N	\N	\N
01a1e302-0d88-7318-b78e-454f3d18d52c	2	01a1e331-4f30-738f-8c92-211d8f909d3d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1e331-4f30-7be8-97cb-8de71cb07e72	That's usually a quick fix. Does Thursday work?	2026-11-16 07:10:22+00	\N	\N	\N
01a1eb87-4040-7667-b5b7-6fedc7a137af	1	01a1eb87-4040-7185-a212-06ffb377b41d	visitor	\N	\N	01a1eb87-4040-70a4-b74b-1d5a8ab1864d	Can I move my appointment to Friday?	2026-11-17 22:01:12+00	withheld_text	\N	\N
01a1eb87-4040-7667-b5b7-6fedc7a137af	2	01a1ebbf-a5c0-746c-bee9-ffea5c805e57	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1ebbf-a5c0-73eb-9fbb-826877d2928d	Sure. I've moved you to Friday at 10.	2026-11-17 23:02:48+00	\N	\N	\N
01a1e859-4d28-7bf0-a7ef-794f48b9cfa2	1	01a1e859-4d28-7000-b181-787ec89d4f1f	visitor	\N	\N	01a1e859-4d28-7d75-9f9e-016f0d367330	(Missed call) Could you resend my invoice?	2026-11-17 07:12:09+00	withheld_text	\N	\N
01a1e8e7-1608-78c0-ab8d-0bcaefe3b1fc	1	01a1e8e7-1608-745f-9202-323783726402	visitor	\N	\N	01a1e8e7-1608-7223-90f1-47308d04c046	Do you guarantee your work?	2026-11-17 09:47:01+00	\N	\N	\N
01a1e8e7-1608-78c0-ab8d-0bcaefe3b1fc	2	01a1e8e8-5a40-7a7e-b2fb-16114682b932	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1e8e8-5a40-7ffa-b569-f8c5d7f5b256	Every repair is covered for a year.	2026-11-17 09:48:24+00	\N	\N	\N
01a1ea9e-43b8-7f32-9b66-72600f83634b	1	01a1ea9e-43b8-7d5d-86c5-b6217262782e	visitor	\N	\N	01a1ea9e-43b8-7247-bddc-041fbc6eb1e6	We have no heat and a newborn at home.	2026-11-17 17:46:43+00	\N	\N	\N
01a1ea9e-43b8-7f32-9b66-72600f83634b	2	01a1ea9e-c4a0-7349-b3c7-e6b3f13f496a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1ea9e-c4a0-74a2-8a0d-fc4d164d4888	We'll be there within the hour.	2026-11-17 17:47:16+00	\N	\N	\N
01a1eacd-fa90-7b93-b7aa-6dea25b6d64f	1	01a1eacd-fa90-744d-ad4c-93a6891138ef	visitor	\N	\N	01a1eacd-fa90-7443-82e3-d5d03442e0ba	The upstairs toilet keeps running.	2026-11-17 18:38:50+00	withheld_text	\N	\N
01a1eacd-fa90-7b93-b7aa-6dea25b6d64f	2	01a1eadf-7720-773a-9ad6-0dcb7253c97d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1eadf-7720-77c0-b406-2bd18c048e67	That's usually a quick fix. Does Thursday work?	2026-11-17 18:57:56+00	\N	\N	\N
01a1eaf7-3540-73bf-8398-10a052d5dea0	1	01a1eaf7-3540-73e2-9385-800f8bfeab62	visitor	\N	\N	01a1eaf7-3540-7e4a-ba8f-48472eb51da6	How much is it to replace a garbage disposal?	2026-11-17 19:23:52+00	\N	\N	\N
01a1eaf7-3540-73bf-8398-10a052d5dea0	2	01a1eaff-ff40-70cb-aaf3-00f35945c776	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1eaff-ff40-7f2c-b024-1d7b38b6d9b9	Usually about $320, including the unit.	2026-11-17 19:33:28+00	\N	\N	\N
01a1e974-4e60-7723-9ad3-a91711793923	1	01a1e974-4e60-7803-a73b-bca594638207	visitor	\N	\N	01a1e974-4e60-77b9-aaea-793a09596568	How much is it to replace a garbage disposal?	2026-11-17 12:21:16+00	\N	\N	\N
01a1e974-4e60-7723-9ad3-a91711793923	2	01a1e979-a590-7593-918c-77fb3a7ce4c8	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1e979-a590-701d-a5b2-7c4acf6d686b	Usually about $320, including the unit.	2026-11-17 12:27:06+00	\N	\N	\N
01a1ee79-9988-73bc-9432-48929f24fd57	1	01a1ee79-9988-7428-98fb-45074b07b052	visitor	\N	\N	01a1ee79-9988-7f1b-a86b-b785c41a1b68	(Missed call) My kitchen sink is draining really slowly.	2026-11-18 11:45:09+00	withheld_text	\N	\N
01a1ee79-9988-73bc-9432-48929f24fd57	2	01a1ee7b-81d0-75a6-9b94-1b1886abd9eb	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1ee7b-81d0-7772-866d-d3d7cd1a1889	We can clear that tomorrow morning.	2026-11-18 11:47:14+00	\N	\N	\N
01a1efad-5e98-792b-986e-2f7c175a433e	1	01a1efad-5e98-7543-a64e-c0a8ce5b727f	visitor	\N	\N	01a1efad-5e98-749d-bab6-63d0288373be	Do you guarantee your work?	2026-11-18 17:21:19+00	\N	\N	\N
01a1efad-5e98-792b-986e-2f7c175a433e	2	01a1efbc-d3a0-7577-9f41-cf0bca158e06	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1efbc-d3a0-7723-8757-39c637cca450	Every repair is covered for a year.	2026-11-18 17:38:12+00	\N	\N	\N
01a1f032-9810-76c0-a4d0-eb45e033bc25	1	01a1f032-9810-7dfe-9500-2e6753b47c7c	visitor	\N	\N	01a1f032-9810-7d26-ba1f-6ce2ddb43859	Can you add two outlets in a bedroom?	2026-11-18 19:46:50+00	\N	\N	\N
01a1f032-9810-76c0-a4d0-eb45e033bc25	2	01a1f049-5848-7da7-9298-b2a6c01168c7	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1f049-5848-73d7-9285-73de3bd1a53b	Yes, that takes about two hours.	2026-11-18 20:11:41+00	\N	\N	\N
01a1f00b-1ab0-78dd-9ba5-d1e2ee6f1144	1	01a1f00b-1ab0-77de-99ab-64a4b9660a9a	visitor	\N	\N	01a1f00b-1ab0-75e6-b7f1-c34c7475a253	My kitchen sink is draining really slowly.	2026-11-18 19:03:42+00	\N	\N	\N
01a1f00b-1ab0-78dd-9ba5-d1e2ee6f1144	2	01a1f02e-0fe8-7ff9-b72a-eb33228cc804	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f02e-0fe8-78fd-8be9-698412517954	We can clear that tomorrow morning.	2026-11-18 19:41:53+00	\N	\N	\N
01a1edf9-51b0-77ee-a66d-32d7df93188d	1	01a1edf9-51b0-7011-a475-7de0347e53e1	visitor	\N	\N	01a1edf9-51b0-77dd-ade1-d64302e256cd	Our furnace rattles when it starts.	2026-11-18 09:25:02+00	\N	\N	\N
01a1edf9-51b0-77ee-a66d-32d7df93188d	2	01a1edfd-c650-7a3d-aaa1-fb6b1b4b39cd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1edfd-c650-7760-83e3-30c7c12afa57	Let's take a look. Is anyone home this afternoon?	2026-11-18 09:29:54+00	\N	\N	\N
01a1ec79-1a50-7cd5-a048-9a3749e9465f	1	01a1ec79-1a50-7c7b-b410-e8221b948c36	visitor	\N	\N	01a1ec79-1a50-7c05-8fe6-70bf98b66bfa	Our furnace rattles when it starts.	2026-11-18 02:25:22+00	\N	\N	\N
01a1ec79-1a50-7cd5-a048-9a3749e9465f	2	01a1ec84-8c00-77f6-ac44-27cab5cb368b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1ec84-8c00-703d-9872-54e00c3ddeaa	Let's take a look. Is anyone home this afternoon?	2026-11-18 02:37:52+00	\N	\N	\N
01a1f2cb-5fa8-7f22-b6ab-51d0d4537ce6	1	01a1f2cb-5fa8-7712-9f17-1e3457b42089	visitor	\N	\N	01a1f2cb-5fa8-736b-9885-a8fbecae1c09	The upstairs toilet keeps running.	2026-11-19 07:52:57+00	\N	\N	\N
01a1f2cb-5fa8-7f22-b6ab-51d0d4537ce6	2	01a1f2cd-1528-7a85-8a95-a854ccc7b3ef	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1f2cd-1528-70d5-bc88-4a0a5b5db64e	That's usually a quick fix. Does Thursday work?	2026-11-19 07:54:49+00	\N	\N	\N
01a1f552-06a0-743f-86c7-0375cc5db860	1	01a1f552-06a0-7936-acc7-0fd66291c89b	visitor	\N	\N	01a1f552-06a0-79bb-92ee-edb0ab7f5598	Can you add two outlets in a bedroom?	2026-11-19 19:39:16+00	\N	\N	\N
01a1f552-06a0-743f-86c7-0375cc5db860	2	01a1f55d-b2e8-7e49-b06c-4fdc2a8823fb	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f55d-b2e8-7223-871d-7d1a0132a45b	Yes, that takes about two hours.	2026-11-19 19:52:01+00	\N	\N	\N
01a1f2e0-f318-7373-8c11-f7d5e781e064	1	01a1f2e0-f318-700f-b4f2-b41906794f97	visitor	\N	\N	01a1f2e0-f318-7856-8dc5-2b7023db6b06	The upstairs toilet keeps running.	2026-11-19 08:16:31+00	\N	\N	\N
01a1f2e0-f318-7373-8c11-f7d5e781e064	2	01a1f2e4-71a0-7735-b445-f0199b598785	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f2e4-71a0-70ad-b54b-4938d9150c38	That's usually a quick fix. Does Thursday work?	2026-11-19 08:20:20+00	\N	\N	\N
01a1f4dd-9220-7282-9ebc-4b94987d6c0f	1	01a1f4dd-9220-740b-99f7-588a6ce5292e	visitor	\N	\N	01a1f4dd-9220-73f8-bf3b-afdb22628e08	My kitchen sink is draining really slowly.	2026-11-19 17:32:04+00	withheld_text	\N	\N
01a1f4dd-9220-7282-9ebc-4b94987d6c0f	2	01a1f4e7-9888-734b-8c9c-8eef092cb119	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f4e7-9888-7e1e-9864-91d9d4024cb4	We can clear that tomorrow morning.	2026-11-19 17:43:01+00	\N	\N	\N
01a1f359-0d30-7634-9069-286e1c522a94	1	01a1f359-0d30-7007-bf07-ae53aa1e6be7	visitor	\N	\N	01a1f359-0d30-793a-bd92-3902a72494cd	Can I move my appointment to Friday?	2026-11-19 10:27:42+00	\N	\N	\N
01a1f359-0d30-7634-9069-286e1c522a94	2	01a1f35f-5e60-79cb-87c3-7e9175e91714	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f35f-5e60-7389-9a94-404447089575	Sure. I've moved you to Friday at 10.	2026-11-19 10:34:36+00	\N	\N	\N
01a1f7b1-bcd8-71eb-ba45-ad01be5d5c63	1	01a1f7b1-bcd8-753a-adec-78060b0c637f	visitor	\N	\N	01a1f7b1-bcd8-77d1-a63f-3307bc2c4678	Can you add two outlets in a bedroom?	2026-11-20 06:43:03+00	\N	\N	\N
01a1f7b1-bcd8-71eb-ba45-ad01be5d5c63	2	01a1f7e7-1900-74d7-a8c3-1f99c3b3c0a8	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f7e7-1900-7400-8bfa-562594161529	Yes, that takes about two hours.	2026-11-20 07:41:20+00	\N	\N	\N
01a1f7fc-3358-7e9b-b032-92bf3966d56a	1	01a1f7fc-3358-7ad5-aca5-8f676b81ffad	visitor	\N	\N	01a1f7fc-3358-72e9-a2da-ff8ad957356c	Our furnace rattles when it starts.	2026-11-20 08:04:23+00	\N	\N	\N
01a1f7fc-3358-7e9b-b032-92bf3966d56a	2	01a1f800-b798-7028-a7d7-7c27844e0e5c	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a1f800-b798-736b-b2da-659fd249d0c8	Let's take a look. Is anyone home this afternoon?	2026-11-20 08:09:19+00	\N	\N	\N
01a1f8a0-2fd0-70c6-af19-4a7617dbf564	1	01a1f8a0-2fd0-7f1c-a089-b0816ce82ac9	visitor	\N	\N	01a1f8a0-2fd0-75df-8e1d-f5665570fdbd	Do you guarantee your work?	2026-11-20 11:03:30+00	\N	\N	\N
01a1f9c1-7e50-75af-9adc-10b9d2d9c01b	1	01a1f9c1-7e50-7275-a603-a0defde1c111	visitor	\N	\N	01a1f9c1-7e50-7f93-b932-21c4975a09fa	Can you add two outlets in a bedroom?	2026-11-20 16:19:30+00	withheld_text	\N	\N
01a1f9c1-7e50-75af-9adc-10b9d2d9c01b	2	01a1f9c5-81a8-7729-8abd-de68fd40c32d	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1f9c5-81a8-7ad4-9ffc-65a27aea0567	Yes, that takes about two hours.	2026-11-20 16:23:53+00	\N	\N	\N
01a1fa55-2718-7e4e-a021-a79f6df8a1f3	1	01a1fa55-2718-7356-912c-3c1c4b3e14f9	visitor	\N	\N	01a1fa55-2718-7114-a16b-71da87ee33ff	Can you add two outlets in a bedroom?	2026-11-20 19:00:47+00	\N	\N	\N
01a1fa55-2718-7e4e-a021-a79f6df8a1f3	2	01a1fa61-d530-7e27-baf8-8e053e3e2336	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1fa61-d530-73ac-8146-2c03191f2ed6	Yes, that takes about two hours.	2026-11-20 19:14:38+00	\N	\N	\N
01a1f861-bb88-7c39-b1f5-af0fa3bb4f93	1	01a1f861-bb88-75c8-8214-fc222761b10a	visitor	\N	\N	01a1f861-bb88-7ccd-a0d8-a12e792d798d	Do you work in Daly City?	2026-11-20 09:55:17+00	\N	\N	\N
01a1fd17-e8c8-709e-b9f2-db1e3ba3c029	1	01a1fd17-e8c8-7d39-994c-498560bec25c	visitor	\N	\N	01a1fd17-e8c8-708f-803c-8eb461dd9624	How much is it to replace a garbage disposal?	2026-11-21 07:52:45+00	\N	\N	\N
01a1fd17-e8c8-709e-b9f2-db1e3ba3c029	2	01a1fd19-f050-7a2b-8bf5-43c740c19d18	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a1fd19-f050-7af9-aee5-ac4415ec2d8c	Usually about $320, including the unit.	2026-11-21 07:54:58+00	\N	\N	\N
01a20554-3b40-7020-8453-016ae1200df3	1	01a20554-3b40-7c06-9ba8-bcad1310caee	visitor	\N	\N	01a20554-3b40-7959-935b-f35834273324	The upstairs toilet keeps running.	2026-11-22 22:15:36+00	\N	\N	\N
01a20554-3b40-7020-8453-016ae1200df3	2	01a2057b-ef50-73e1-b7fa-6eccc11a6ee2	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2057b-ef50-7fbb-925a-2c03aa5fdfb6	That's usually a quick fix. Does Thursday work?	2026-11-22 22:58:58+00	\N	\N	\N
01a202a5-c0f8-7faa-b0ea-3f2815cedbfe	1	01a202a5-c0f8-77e3-bc93-e9d1c9f06611	visitor	\N	\N	01a202a5-c0f8-7461-b785-85d5b5c2f1ce	Are estimates free?	2026-11-22 09:45:47+00	\N	\N	\N
01a202a5-c0f8-7faa-b0ea-3f2815cedbfe	2	01a202a8-0700-7361-b2dc-a2aec2502685	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a202a8-0700-7099-9e1f-417fde724155	They are, for any job over $500.	2026-11-22 09:48:16+00	\N	\N	\N
01a20295-cef0-7454-8d12-01ed4d761258	1	01a20295-cef0-7712-8561-956aa7213a58	visitor	\N	\N	01a20295-cef0-79a7-9cf7-f7d726ebd6e9	The upstairs toilet keeps running.	2026-11-22 09:28:22+00	\N	\N	\N
01a20295-cef0-7454-8d12-01ed4d761258	2	01a2029c-a108-7564-8cee-2244907e5495	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2029c-a108-73fe-ba4b-2662fb2fd38c	That's usually a quick fix. Does Thursday work?	2026-11-22 09:35:49+00	\N	\N	\N
01a20858-b140-7384-bfa6-e9b3bbaf61bf	1	01a20858-b140-7f49-a28e-999bc8cf93d0	visitor	\N	\N	01a20858-b140-7fea-808c-3e4f72e91462	My kitchen sink is draining really slowly.	2026-11-23 12:19:20+00	\N	\N	\N
01a20858-b140-7384-bfa6-e9b3bbaf61bf	2	01a2085c-9940-7bad-8313-77c278aace7a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2085c-9940-78c7-a045-e23a03f844b3	We can clear that tomorrow morning.	2026-11-23 12:23:36+00	\N	\N	\N
01a20937-e9c8-70cb-9d3b-97e9c26f46e1	1	01a20937-e9c8-7ffc-8927-d1efaddcc907	visitor	\N	\N	01a20937-e9c8-7764-ad02-efc867b4755c	Our furnace rattles when it starts.	2026-11-23 16:23:09+00	\N	\N	\N
01a20937-e9c8-70cb-9d3b-97e9c26f46e1	2	01a20941-d0f0-704a-bce0-31785a6b4004	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20941-d0f0-77b0-8c3d-a1bb0ebdbe24	Let's take a look. Is anyone home this afternoon?	2026-11-23 16:33:58+00	\N	\N	\N
01a209db-de70-7d17-91a0-6da8a3c53a85	1	01a209db-de70-7d09-a9f3-085254f7cd19	visitor	\N	\N	01a209db-de70-73b4-a62c-5741c57df47e	Could you resend my invoice?	2026-11-23 19:22:14+00	withheld_text	\N	\N
01a209db-de70-7d17-91a0-6da8a3c53a85	2	01a209f8-6ef0-7fc8-971f-583b1aac4c8f	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a209f8-6ef0-7479-9b43-6f1329972e18	It's on its way to your inbox.	2026-11-23 19:53:26+00	\N	\N	\N
01a209d1-62d8-7bdd-a957-8db5b8d46080	1	01a209d1-62d8-7860-a772-ec9b13f1b1ba	visitor	\N	\N	01a209d1-62d8-77b7-bd4a-95c2a8d666d0	Do you work in Daly City?	2026-11-23 19:10:47+00	\N	\N	\N
01a209d1-62d8-7bdd-a957-8db5b8d46080	2	01a209e3-d968-7466-8955-6117416f6007	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a209e3-d968-7cbd-8a3c-0a0293c2566f	We do. What can we help with?	2026-11-23 19:30:57+00	\N	\N	\N
01a2075f-af28-7f3f-82d4-efdd1a780b42	1	01a2075f-af28-73bc-9948-933f126de688	visitor	\N	\N	01a2075f-af28-7e98-8b05-616901bbf828	My kitchen sink is draining really slowly.	2026-11-23 07:47:21+00	\N	\N	\N
01a2075f-af28-7f3f-82d4-efdd1a780b42	2	01a20769-09b0-71b6-a9d0-806a87132067	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20769-09b0-70b2-b0e5-6ed94c461790	We can clear that tomorrow morning.	2026-11-23 07:57:34+00	\N	\N	\N
01a207a0-61a8-735f-8549-d60cad7f390e	1	01a207a0-61a8-7ac2-be55-570b7d17b029	visitor	\N	\N	01a207a0-61a8-724a-8d57-c3256990f30c	Our furnace rattles when it starts.	2026-11-23 08:58:01+00	withheld_text	\N	\N
01a207a0-61a8-735f-8549-d60cad7f390e	2	01a207a2-e630-756e-af9f-5e8495f1a614	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a207a2-e630-7d42-9242-f88940f0b339	Let's take a look. Is anyone home this afternoon?	2026-11-23 09:00:46+00	\N	\N	\N
01a20954-9988-7b08-b4f5-90c6cfe8c319	1	01a20954-9988-79a0-929a-d5aa12e2bb46	visitor	\N	\N	01a20954-9988-7742-8e7f-78845629a451	How much is it to replace a garbage disposal?	2026-11-23 16:54:29+00	\N	\N	\N
01a20954-9988-7b08-b4f5-90c6cfe8c319	2	01a20956-1088-7606-a0ea-61e2730ad9fd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20956-1088-7e3e-8381-4df858cd4654	Usually about $320, including the unit.	2026-11-23 16:56:05+00	\N	\N	\N
01a20ea1-ee18-7120-9184-41639291a5fe	1	01a20ea1-ee18-72a9-b93d-077c2fa829f8	visitor	\N	\N	01a20ea1-ee18-78cf-9e05-84bb4abe6383	(Missed call) We have no heat and a newborn at home.	2026-11-24 17:37:03+00	withheld_text	\N	\N
01a20ea1-ee18-7120-9184-41639291a5fe	2	01a20ea2-6730-7fe1-af16-96141bf423f7	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20ea2-6730-7e82-9cb8-3c84f0162335	We'll be there within the hour.	2026-11-24 17:37:34+00	\N	\N	\N
01a20cee-8928-7af4-999f-ed1d4a520a83	1	01a20cee-8928-7c58-9e30-938be9d8fcea	visitor	\N	\N	01a20cee-8928-7d27-ba84-d33fd14d54f7	Do you work in Daly City?	2026-11-24 09:41:29+00	\N	\N	\N
01a20cee-8928-7af4-999f-ed1d4a520a83	2	01a20cf8-58e0-7cea-8e55-969f2ffbbde1	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20cf8-58e0-708f-8b1f-48bae78a8f06	We do. What can we help with?	2026-11-24 09:52:12+00	\N	\N	\N
01a20d2e-1a98-7e86-bea2-c17497b2150a	1	01a20d2e-1a98-78c9-9448-ff2f35a4661f	visitor	\N	\N	01a20d2e-1a98-7584-add5-07884a84639a	(Missed call) Do you guarantee your work?	2026-11-24 10:50:55+00	withheld_text	\N	\N
01a20d2e-1a98-7e86-bea2-c17497b2150a	2	01a20d33-c7b8-72c5-8cc0-fd964e3e9a89	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20d33-c7b8-72b3-a2e2-7e6f0b16eb9e	Every repair is covered for a year.	2026-11-24 10:57:07+00	\N	\N	\N
01a20d57-bec0-7c95-8608-b36cf8f9b1d4	1	01a20d57-bec0-7825-bc5e-cdf8d367efde	visitor	\N	\N	01a20d57-bec0-7608-9f11-cc811b7006a2	How much is it to replace a garbage disposal?	2026-11-24 11:36:24+00	\N	\N	\N
01a20d57-bec0-7c95-8608-b36cf8f9b1d4	2	01a20d59-5cd0-7e7a-8b13-4af0f42e7ea6	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20d59-5cd0-79f9-a257-2fb8d1e0afbc	Usually about $320, including the unit.	2026-11-24 11:38:10+00	\N	\N	\N
01a20cdc-1e50-7abb-b2f9-e24bc9a8a904	1	01a20cdc-1e50-75d2-b3ef-62e44c469486	visitor	\N	\N	01a20cdc-1e50-7f95-a1ee-60c7d154a666	Could you resend my invoice?	2026-11-24 09:21:22+00	\N	\N	\N
01a20cdc-1e50-7abb-b2f9-e24bc9a8a904	2	01a20cdf-eaf8-73cf-8a2a-83497153c3a6	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20cdf-eaf8-7829-ba53-e9ce8f7ddc35	It's on its way to your inbox.	2026-11-24 09:25:31+00	\N	\N	\N
01a20d48-5570-766a-94df-e5280c2c5b1f	1	01a20d48-5570-7992-a92e-d65acc35ffa4	visitor	\N	\N	01a20d48-5570-7be0-9c26-464cfadcbda7	Can you add two outlets in a bedroom?	2026-11-24 11:19:34+00	\N	\N	\N
01a20d48-5570-766a-94df-e5280c2c5b1f	2	01a20d53-b398-711c-b69a-88f8850e32dd	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20d53-b398-7ac8-8e47-d2fa74fa4a2c	Yes, that takes about two hours.	2026-11-24 11:31:59+00	\N	\N	\N
01a20dce-d320-7b08-bf23-6b0793e39424	1	01a20dce-d320-7bb5-bcb4-a5001586ba15	visitor	\N	\N	01a20dce-d320-7c5b-9c17-48843be49def	The upstairs toilet keeps running.	2026-11-24 13:46:28+00	\N	\N	\N
01a20dce-d320-7b08-bf23-6b0793e39424	2	01a20ddb-0ff0-71de-bb3d-2eac91283296	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20ddb-0ff0-722a-865a-6489b84ebb75	That's usually a quick fix. Does Thursday work?	2026-11-24 13:59:50+00	\N	\N	\N
01a20cbe-a758-75cf-840e-6002afe9b820	1	01a20cbe-a758-765a-bad2-9cd9a6059b8c	visitor	\N	\N	01a20cbe-a758-7de3-91a7-f2c18f56a8ce	Can I move my appointment to Friday?	2026-11-24 08:49:11+00	withheld_text	\N	\N
01a20cbe-a758-75cf-840e-6002afe9b820	2	01a20cc0-b2c8-7c48-a066-309bb1d16246	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20cc0-b2c8-745d-9cbc-c3e034c2f8a4	Sure. I've moved you to Friday at 10.	2026-11-24 08:51:25+00	\N	\N	\N
01a20e2e-8ef0-78f7-80c5-37b9b7b86b52	1	01a20e2e-8ef0-79c9-bc1a-17110790c181	visitor	\N	\N	01a20e2e-8ef0-7d86-a13e-bc83133c0065	Our furnace rattles when it starts.	2026-11-24 15:31:02+00	\N	\N	\N
01a20e2e-8ef0-78f7-80c5-37b9b7b86b52	2	01a20e31-0f90-7bba-826c-5e53d2df5b95	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a20e31-0f90-7f5d-a534-be27facd4116	Let's take a look. Is anyone home this afternoon?	2026-11-24 15:33:46+00	\N	\N	\N
01a20b6f-0d48-7cd0-8233-7b1fccb10275	1	01a20b6f-0d48-7176-8206-c46d8a7b2031	visitor	\N	\N	01a20b6f-0d48-78cd-ac99-f3309df40dc4	My kitchen sink is draining really slowly.	2026-11-24 02:42:37+00	\N	\N	\N
01a20b6f-0d48-7cd0-8233-7b1fccb10275	2	01a20b9a-5750-7934-b37a-baa4861f4325	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a20b9a-5750-7617-ba62-ca7392a2f2f9	We can clear that tomorrow morning.	2026-11-24 03:29:54+00	\N	\N	\N
01a2125b-1200-7f4e-972b-75d88f6feb5d	1	01a2125b-1200-72bf-a818-ac8e1baafb88	visitor	\N	\N	01a2125b-1200-7622-8fee-2b85641ad775	Do you work in Daly City?	2026-11-25 10:58:08+00	\N	\N	\N
01a2125b-1200-7f4e-972b-75d88f6feb5d	2	01a2125c-3ae0-718d-ae3f-c56e7a9e321b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2125c-3ae0-7920-8811-cb9b6ea55769	We do. What can we help with?	2026-11-25 10:59:24+00	\N	\N	\N
01a21294-b3e8-73d9-acd8-fcc12d6e47f5	1	01a21294-b3e8-716f-915b-409a8bb9e6e1	visitor	\N	\N	01a21294-b3e8-7da4-b33f-d34884650ff6	Can I move my appointment to Friday?	2026-11-25 12:01:05+00	\N	\N	\N
01a21294-b3e8-73d9-acd8-fcc12d6e47f5	2	01a21296-a7e8-72c3-846a-455934851b17	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a21296-a7e8-7a3c-8f2e-0756477f83fe	Sure. I've moved you to Friday at 10.	2026-11-25 12:03:13+00	\N	\N	\N
01a212f3-5e48-78ad-a08a-c8be367a1cf7	1	01a212f3-5e48-78d1-afc9-ced9a7990291	visitor	\N	\N	01a212f3-5e48-795c-8c6a-94113c725676	Do you work in Daly City?	2026-11-25 13:44:29+00	\N	\N	\N
01a212f3-5e48-78ad-a08a-c8be367a1cf7	2	01a212f4-a668-7225-96f6-898ab0031ed6	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a212f4-a668-7829-80e3-873dc0fdf215	We do. What can we help with?	2026-11-25 13:45:53+00	\N	\N	\N
01a213da-8610-70dd-a13d-b27b35d96e8d	1	01a213da-8610-77a7-9409-032f9848efb8	visitor	\N	\N	01a213da-8610-79db-b4f2-e07d37f755ad	An outlet is sparking in the kitchen.	2026-11-25 17:56:58+00	withheld_text	\N	\N
01a213da-8610-70dd-a13d-b27b35d96e8d	2	01a213de-cbd0-7b55-8a8b-d4622f4fe592	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a213de-cbd0-7855-8542-d6ee221b4d8f	Turn off that breaker. We're 15 minutes away.	2026-11-25 18:01:38+00	\N	\N	\N
01a2119a-4a70-7c26-880a-f2f30f0084be	1	01a2119a-4a70-7814-b58e-66dbde90a286	visitor	\N	\N	01a2119a-4a70-7331-a00e-6fad86c48eb9	Are estimates free?	2026-11-25 07:27:34+00	\N	\N	\N
01a2119a-4a70-7c26-880a-f2f30f0084be	2	01a2119d-bd40-7ce1-b1c8-ba92dcf344aa	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2119d-bd40-75ca-8251-450e36e85a76	They are, for any job over $500.	2026-11-25 07:31:20+00	\N	\N	\N
01a21759-4c90-7a94-afd8-802ce1dfc4b1	1	01a21759-4c90-7641-b7fd-94c76578649f	visitor	\N	\N	01a21759-4c90-7804-b5fa-800aabf105be	Our furnace rattles when it starts.	2026-11-26 10:14:18+00	\N	\N	\N
01a21759-4c90-7a94-afd8-802ce1dfc4b1	2	01a2175b-6f70-7dc2-8610-af97b4e4cecd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2175b-6f70-7748-a967-13199a6e964e	Let's take a look. Is anyone home this afternoon?	2026-11-26 10:16:38+00	\N	\N	\N
01a21785-61b8-75c4-94ca-183dd99f17a4	1	01a21785-61b8-7422-8972-b73078de4c19	visitor	\N	\N	01a21785-61b8-78a5-bdac-ecd43c9cd758	We have no heat and a newborn at home.	2026-11-26 11:02:27+00	\N	\N	\N
01a21785-61b8-75c4-94ca-183dd99f17a4	2	01a2178a-18c0-7e33-94f1-28d0fe750fa7	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2178a-18c0-75c4-9627-18615892ec5c	We'll be there within the hour.	2026-11-26 11:07:36+00	\N	\N	\N
01a2195b-2388-7850-8915-242f42bf46db	1	01a2195b-2388-70ca-835d-2aa68f359f37	visitor	\N	\N	01a2195b-2388-78c0-849a-fca18cdbbad7	Could you resend my invoice?	2026-11-26 19:35:33+00	\N	\N	\N
01a2195b-2388-7850-8915-242f42bf46db	2	01a219b4-e030-78f0-bd88-4e24f8b93dc3	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a219b4-e030-72b4-bf57-778f39a0d5df	It's on its way to your inbox.	2026-11-26 21:13:34+00	\N	\N	\N
01a21789-45d0-7755-ac2d-4cf91157e2b2	1	01a21789-45d0-70e1-b353-4c0f16a502a8	visitor	\N	\N	01a21789-45d0-7b6d-a835-c35ddafe0ea9	How much is it to replace a garbage disposal?	2026-11-26 11:06:42+00	\N	\N	\N
01a21789-45d0-7755-ac2d-4cf91157e2b2	2	01a2178e-b470-75a6-a35c-2ebc58ad77be	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2178e-b470-7e93-afc1-06070114229b	Usually about $320, including the unit.	2026-11-26 11:12:38+00	\N	\N	\N
01a216f8-4c88-7dc9-8c7f-2b3d9c627666	1	01a216f8-4c88-7336-984b-0c94b21d0149	visitor	\N	\N	01a216f8-4c88-73c4-9c0b-abbc441c8dc6	Our furnace rattles when it starts.	2026-11-26 08:28:21+00	\N	\N	\N
01a216f8-4c88-7dc9-8c7f-2b3d9c627666	2	01a216ff-2e40-73e2-999a-566c6f4490bc	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a216ff-2e40-7962-bac8-03e569c48568	Let's take a look. Is anyone home this afternoon?	2026-11-26 08:35:52+00	\N	\N	\N
01a217db-26c0-7807-ae41-eb5f199db705	1	01a217db-26c0-7c5b-b37e-401f46769376	visitor	\N	\N	01a217db-26c0-7779-9cd6-c76a718222f1	The upstairs toilet keeps running.	2026-11-26 12:36:08+00	\N	\N	\N
01a217db-26c0-7807-ae41-eb5f199db705	2	01a217dd-1ea8-7625-9656-18173cd423e3	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a217dd-1ea8-762a-a244-8d2f996d34f9	That's usually a quick fix. Does Thursday work?	2026-11-26 12:38:17+00	\N	\N	\N
01a21842-fcc8-7fbf-af64-01bc716c6827	1	01a21842-fcc8-76ba-9d02-57fd2b3a7404	visitor	\N	\N	01a21842-fcc8-78b7-aa79-ff4bb9513dac	Our furnace rattles when it starts.	2026-11-26 14:29:33+00	\N	\N	\N
01a21842-fcc8-7fbf-af64-01bc716c6827	2	01a21844-d958-75fe-b888-405c5b48cca2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a21844-d958-7613-aaa9-c537570b81d6	Let's take a look. Is anyone home this afternoon?	2026-11-26 14:31:35+00	\N	\N	\N
01a216f4-6488-75d8-846e-755ddaff36d7	1	01a216f4-6488-78c3-b585-dc5ce9f87034	visitor	\N	\N	01a216f4-6488-76ab-bc1d-f9926da198a8	The upstairs toilet keeps running.	2026-11-26 08:24:05+00	\N	\N	\N
01a216f4-6488-75d8-846e-755ddaff36d7	2	01a216f5-8980-7a5e-8958-4796bcbb6c21	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a216f5-8980-7f32-834b-a0b6d93ebc5f	That's usually a quick fix. Does Thursday work?	2026-11-26 08:25:20+00	\N	\N	\N
01a2172c-29e0-7883-a6f0-cd67930e057c	1	01a2172c-29e0-70b6-897f-64d15dd5769f	visitor	\N	\N	01a2172c-29e0-7271-938a-b6144971b2d0	We have no heat and a newborn at home.	2026-11-26 09:25:00+00	withheld_text	\N	\N
01a2172c-29e0-7883-a6f0-cd67930e057c	2	01a2172d-3768-7fd4-aa7e-3b0288c9a120	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2172d-3768-7c08-ba05-f4c12b60af37	We'll be there within the hour.	2026-11-26 09:26:09+00	\N	\N	\N
01a21c56-4ea0-7c06-ad33-bd0d08ed1787	1	01a21c56-4ea0-7c31-9d0c-879367fd59c9	visitor	\N	\N	01a21c56-4ea0-7fc7-959b-dde9bcacaa64	Our furnace rattles when it starts.	2026-11-27 09:29:08+00	\N	\N	\N
01a21c56-4ea0-7c06-ad33-bd0d08ed1787	2	01a21c57-7780-7b91-951a-7def231c6b7a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a21c57-7780-77e5-9860-075ab6d6d107	Let's take a look. Is anyone home this afternoon?	2026-11-27 09:30:24+00	\N	\N	\N
01a21c12-7f40-7745-815d-4cce872f8f7d	1	01a21c12-7f40-7d73-ac49-302fcc20bf87	visitor	\N	\N	01a21c12-7f40-7988-851f-a056cf9604dd	Our water heater is flooding the garage!	2026-11-27 08:15:04+00	withheld_text	\N	\N
01a21c12-7f40-7745-815d-4cce872f8f7d	2	01a21c12-f858-7a38-8ccc-dd649c7ad367	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a21c12-f858-7d69-b8a6-afd86e01d2f8	Shut the valve on top of the tank. We're on our way.	2026-11-27 08:15:35+00	\N	\N	\N
01a21e54-12a0-7278-8777-45128758bf91	1	01a21e54-12a0-7f14-b543-2dd82ffd76e6	visitor	\N	\N	01a21e54-12a0-7b56-89de-2539d1b04bbe	(Missed call) Our water heater is flooding the garage!	2026-11-27 18:45:56+00	withheld_text	\N	\N
01a21e54-12a0-7278-8777-45128758bf91	2	01a21e54-87d0-7a6b-838c-0b555fdd7859	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a21e54-87d0-73cf-aaa1-d4fd18564f40	Shut the valve on top of the tank. We're on our way.	2026-11-27 18:46:26+00	\N	\N	\N
01a21bc9-9f00-76bd-8f79-f461c820c0ac	1	01a21bc9-9f00-71d9-a043-a9f0635430f0	visitor	\N	\N	01a21bc9-9f00-721d-a85a-002a7b90b6c8	How much is it to replace a garbage disposal?	2026-11-27 06:55:28+00	withheld_text	\N	\N
01a21bc9-9f00-76bd-8f79-f461c820c0ac	2	01a21bde-f7d8-79b4-9578-8c4984417e6b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a21bde-f7d8-799c-b97c-1afc1c718f98	Usually about $320, including the unit.	2026-11-27 07:18:47+00	\N	\N	\N
01a21ac4-b9f0-7da0-ba13-4ef85629a527	1	01a21ac4-b9f0-72fe-b604-7969621c49b8	visitor	\N	\N	01a21ac4-b9f0-7588-ba0d-e7f61571918d	Do you work in Daly City?	2026-11-27 02:10:30+00	\N	\N	\N
01a21ac4-b9f0-7da0-ba13-4ef85629a527	2	01a21ad6-59a8-7a4d-84f9-d141b11daffe	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a21ad6-59a8-7c82-84b6-5a95b3bd16f9	We do. What can we help with?	2026-11-27 02:29:45+00	\N	\N	\N
01a22261-74f0-78e6-96a5-2a5f7e0fb681	1	01a22261-74f0-76b1-9142-8819fd9a2fae	visitor	\N	\N	01a22261-74f0-71bc-b7be-2e519a7a62f2	The upstairs toilet keeps running.	2026-11-28 13:39:02+00	\N	\N	\N
01a2232c-c7b8-79e3-a88e-175386b2d9f3	1	01a2232c-c7b8-7cad-8270-626f43e43bff	visitor	\N	\N	01a2232c-c7b8-77e2-ba4d-1c79245f2cd5	Could you resend my invoice?	2026-11-28 17:21:07+00	withheld_text	\N	\N
01a221a9-92b8-7bbc-89b4-45adb84254a3	1	01a221a9-92b8-77eb-97ac-f883e8d77b3a	visitor	\N	\N	01a221a9-92b8-7e55-b8f6-4d8a25282329	An outlet is sparking in the kitchen.	2026-11-28 10:18:11+00	\N	\N	\N
01a221a9-92b8-7bbc-89b4-45adb84254a3	2	01a221ae-6900-7d62-aee2-2d72a68d3e90	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a221ae-6900-782f-99b8-a5be1d2eaf34	Turn off that breaker. We're 15 minutes away.	2026-11-28 10:23:28+00	\N	\N	\N
01a222c9-1c18-7ffe-9a0a-aa8a2830732b	1	01a222c9-1c18-7ea3-b149-73e5fb3c2f94	visitor	\N	\N	01a222c9-1c18-70bf-8f63-fcbd2b9795d5	Do you work in Daly City?	2026-11-28 15:32:15+00	\N	\N	\N
01a222c9-1c18-7ffe-9a0a-aa8a2830732b	2	01a222ca-b258-750d-a051-0acebe057a7f	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a222ca-b258-7c2e-ac9b-43130208441d	We do. What can we help with?	2026-11-28 15:33:59+00	\N	\N	\N
01a226fb-2150-761d-808c-ea23d4b34f35	1	01a226fb-2150-7768-914d-1a9d3388bf14	visitor	\N	\N	01a226fb-2150-7282-814e-bed9795e154a	Can I move my appointment to Friday?	2026-11-29 11:05:22+00	\N	\N	\N
01a226fb-2150-761d-808c-ea23d4b34f35	2	01a226fc-7140-76e2-b7b0-df443f9e4fdd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a226fc-7140-786d-83dd-9b748882c8ec	Sure. I've moved you to Friday at 10.	2026-11-29 11:06:48+00	\N	\N	\N
01a2265e-6068-7311-af8e-94977ba4dd7d	1	01a2265e-6068-7dd9-99bb-4117f31c548d	visitor	\N	\N	01a2265e-6068-7e6e-b9f5-c5a5e79f64b9	Do you guarantee your work?	2026-11-29 08:14:09+00	\N	\N	\N
01a2265e-6068-7311-af8e-94977ba4dd7d	2	01a22661-98a0-76ed-99b9-1d847959f3df	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a22661-98a0-7f76-8cbb-42380e9acb74	Every repair is covered for a year.	2026-11-29 08:17:40+00	\N	\N	\N
01a22b1f-d460-7159-9d51-83b1684e2d9a	1	01a22b1f-d460-7193-a875-9a9106a27a34	visitor	\N	\N	01a22b1f-d460-7da2-8446-b938fc0dce98	An outlet is sparking in the kitchen.	2026-11-30 06:23:56+00	\N	\N	\N
01a22b1f-d460-7159-9d51-83b1684e2d9a	2	01a22b20-41c0-71b2-a688-ffb83dee9341	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a22b20-41c0-7455-a349-fda880afe220	Turn off that breaker. We're 15 minutes away.	2026-11-30 06:24:24+00	\N	\N	\N
01a22b49-fd58-799e-b352-c5e2bc62a3e9	1	01a22b49-fd58-73df-b01b-e952c50e88bd	visitor	\N	\N	01a22b49-fd58-7675-af6c-97fb73eeafb8	Do you guarantee your work?	2026-11-30 07:09:59+00	\N	\N	\N
01a22b49-fd58-799e-b352-c5e2bc62a3e9	2	01a22b51-5ff8-7014-82f5-dafb86bcb519	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a22b51-5ff8-7dd5-b479-108d5db4ad18	Every repair is covered for a year.	2026-11-30 07:18:03+00	\N	\N	\N
01a22c59-36f0-7f07-a148-791fc88b1831	1	01a22c59-36f0-7c09-9eb7-300fb0da871e	visitor	\N	\N	01a22c59-36f0-7b9a-a16d-e059f24c68a5	(Missed call) The upstairs toilet keeps running.	2026-11-30 12:06:14+00	withheld_text	\N	\N
01a22c59-36f0-7f07-a148-791fc88b1831	2	01a22c5b-4260-7757-858a-0544c6ea48a8	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a22c5b-4260-7acc-b86b-22b12e1a58cf	That's usually a quick fix. Does Thursday work?	2026-11-30 12:08:28+00	\N	\N	\N
01a22b32-b850-77f8-8af9-2578b3bce181	1	01a22b32-b850-7504-b66d-8c950acbfbcf	visitor	\N	\N	01a22b32-b850-7b8d-a020-451038587b5a	An outlet is sparking in the kitchen.	2026-11-30 06:44:34+00	\N	\N	\N
01a22b32-b850-77f8-8af9-2578b3bce181	2	01a22b36-bf90-75a2-ba88-889c8ce05ae2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a22b36-bf90-7e9c-b751-71d8ebd30947	Turn off that breaker. We're 15 minutes away.	2026-11-30 06:48:58+00	\N	\N	\N
01a22c29-d220-711c-947f-84e33634c015	1	01a22c29-d220-7e7a-842b-a6262681494c	visitor	\N	\N	01a22c29-d220-71db-9e9c-e6370f3754db	Can I move my appointment to Friday?	2026-11-30 11:14:28+00	\N	\N	\N
01a22c29-d220-711c-947f-84e33634c015	2	01a22c2d-aa80-75d0-9b3b-b9b04a676180	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a22c2d-aa80-7ff9-a6da-a7ce40ebf407	Sure. I've moved you to Friday at 10.	2026-11-30 11:18:40+00	\N	\N	\N
01a231ba-7910-712b-8e60-5a19e81ac050	1	01a231ba-7910-7239-8fa5-e735503a81ce	visitor	\N	\N	01a231ba-7910-7f5c-8e07-24af14104dc7	Are estimates free?	2026-12-01 13:10:34+00	withheld_text	\N	\N
01a231ba-7910-712b-8e60-5a19e81ac050	2	01a231bd-6af8-7e86-99a1-e4eb152a9c20	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a231bd-6af8-7924-89e4-b72c192e888c	They are, for any job over $500.	2026-12-01 13:13:47+00	\N	\N	\N
01a233a3-a788-72e4-ba95-7b52ee537772	1	01a233a3-a788-7699-97d1-9b6c27bf10e1	visitor	\N	\N	01a233a3-a788-7d5a-b582-30c22c42bcfe	How much is it to replace a garbage disposal?	2026-12-01 22:04:53+00	\N	\N	\N
01a233a3-a788-72e4-ba95-7b52ee537772	2	01a233d8-5bb8-7e2b-97cc-000a40efc163	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a233d8-5bb8-728d-97b6-93006e0fa497	Usually about $320, including the unit.	2026-12-01 23:02:27+00	\N	\N	\N
01a232b6-1720-7475-a672-e589003c0fa5	1	01a232b6-1720-794e-bd57-de3e9836bc96	visitor	\N	\N	01a232b6-1720-7177-924a-8473b618ab0f	Are estimates free?	2026-12-01 17:45:24+00	\N	\N	\N
01a232b6-1720-7475-a672-e589003c0fa5	2	01a232bc-f108-7734-9f0e-9e580c46ad8b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a232bc-f108-7fa1-b642-63acb04b3334	They are, for any job over $500.	2026-12-01 17:52:53+00	\N	\N	\N
01a2324c-1a50-739e-bf97-477d97d72b5e	1	01a2324c-1a50-781d-a622-c3183745cc98	visitor	\N	\N	01a2324c-1a50-751f-b80b-d5ea6a4282dd	My kitchen sink is draining really slowly.	2026-12-01 15:49:38+00	\N	\N	\N
01a2324c-1a50-739e-bf97-477d97d72b5e	2	01a2324d-c418-7d69-95b5-50407018024a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2324d-c418-7bf8-afcd-c60e5ced3131	We can clear that tomorrow morning.	2026-12-01 15:51:27+00	\N	\N	\N
01a23041-1b98-71b5-aeea-bd4a4e0c5bbe	1	01a23041-1b98-748f-ad29-03158ce9a93f	visitor	\N	\N	01a23041-1b98-7eef-970a-0a855dd2baf8	We have no heat and a newborn at home.	2026-12-01 06:18:23+00	\N	\N	\N
01a23041-1b98-71b5-aeea-bd4a4e0c5bbe	2	01a23041-f658-7fa3-b4b3-aff1d28b6e94	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23041-f658-74ad-a008-aa02b31a07bc	We'll be there within the hour.	2026-12-01 06:19:19+00	\N	\N	\N
01a23093-2780-76fe-bbb9-aa787ff79265	1	01a23093-2780-70aa-93c3-fdb73ca69439	visitor	\N	\N	01a23093-2780-7fe3-9267-4a4ee094f679	An outlet is sparking in the kitchen.	2026-12-01 07:48:00+00	\N	\N	\N
01a23093-2780-76fe-bbb9-aa787ff79265	2	01a23097-ee28-7a8e-929d-967ee6446c41	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23097-ee28-7964-a217-51543713853a	Turn off that breaker. We're 15 minutes away.	2026-12-01 07:53:13+00	\N	\N	\N
01a230bb-7fa0-7cca-ae7e-4569e199357e	1	01a230bb-7fa0-7d5b-8735-15891903836a	visitor	\N	\N	01a230bb-7fa0-758f-9df7-6ecbefc4c5f5	Do you guarantee your work?	2026-12-01 08:32:04+00	\N	\N	\N
01a230bb-7fa0-7cca-ae7e-4569e199357e	2	01a230bd-d930-7716-8787-028f84ce83aa	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a230bd-d930-758e-9240-fd6d7544a8d1	Every repair is covered for a year.	2026-12-01 08:34:38+00	\N	\N	\N
01a23627-fcc0-735a-800b-08a372cac756	1	01a23627-fcc0-784a-9581-619ca817c62a	visitor	\N	\N	01a23627-fcc0-7792-bdd1-3a9fb8f333ae	Do you guarantee your work?	2026-12-02 09:48:40+00	\N	\N	\N
01a23627-fcc0-735a-800b-08a372cac756	2	01a23629-6fd8-7ca5-a797-3df67734247d	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a23629-6fd8-7428-a305-6a0782e389b5	Every repair is covered for a year.	2026-12-02 09:50:15+00	\N	\N	\N
01a237bb-9510-7876-aaac-219e08a2e2fd	1	01a237bb-9510-7314-a9f2-1fe8f43e1c3b	visitor	\N	\N	01a237bb-9510-74ca-bb3e-e435cd48dab7	Can you add two outlets in a bedroom?	2026-12-02 17:09:30+00	\N	\N	\N
01a237bb-9510-7876-aaac-219e08a2e2fd	2	01a237bd-b020-7489-bd10-4c1d86b02dda	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a237bd-b020-74bd-b631-36f19845a7b1	Yes, that takes about two hours.	2026-12-02 17:11:48+00	\N	\N	\N
01a237c7-50f8-79a8-b5ac-d1df1da20024	1	01a237c7-50f8-75e9-b24d-de29fab8d0d3	visitor	\N	\N	01a237c7-50f8-719f-9bd1-daedb5cbaab0	Do you guarantee your work?	2026-12-02 17:22:19+00	\N	\N	\N
01a237c7-50f8-79a8-b5ac-d1df1da20024	2	01a237d0-da60-7996-9b62-8896ecbd4cf2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a237d0-da60-765a-b281-28e03a5d6be3	Every repair is covered for a year.	2026-12-02 17:32:44+00	\N	\N	\N
01a23615-c898-7814-935e-35a43d9b23f6	1	01a23615-c898-7c67-b7a4-18964becf1a5	visitor	\N	\N	01a23615-c898-76cb-95f7-b292757d1788	The upstairs toilet keeps running.	2026-12-02 09:28:47+00	withheld_text	\N	\N
01a23805-2900-7d28-8bcd-81ddabe68ab9	1	01a23805-2900-7773-ab18-49c58d0817b5	visitor	\N	\N	01a23805-2900-7539-bda9-5228ccadf747	My kitchen sink is draining really slowly.	2026-12-02 18:29:52+00	\N	\N	\N
01a23805-2900-7d28-8bcd-81ddabe68ab9	2	01a2380e-21e0-7506-a455-dc92edac14e6	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2380e-21e0-77f9-84ee-0316ef4b59f0	We can clear that tomorrow morning.	2026-12-02 18:39:40+00	\N	\N	\N
01a23d64-0da8-7650-a13c-e8cfc0efea45	1	01a23d64-0da8-7120-8979-5f1dd6066b17	visitor	\N	\N	01a23d64-0da8-71e1-9261-db2453427b91	Our water heater is flooding the garage!	2026-12-03 19:31:37+00	\N	\N	\N
01a23d64-0da8-7650-a13c-e8cfc0efea45	2	01a23d65-4a10-70fa-95fc-af8e7e1e4229	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23d65-4a10-7952-beef-29364be4de87	Shut the valve on top of the tank. We're on our way.	2026-12-03 19:32:58+00	\N	\N	\N
01a23d6b-7818-7015-b94d-947d7141adcb	1	01a23d6b-7818-72b4-81b4-20ced8b34ddc	visitor	\N	\N	01a23d6b-7818-7fda-8454-1e25bbf7bacf	Can you add two outlets in a bedroom?	2026-12-03 19:39:43+00	\N	\N	\N
01a23d6b-7818-7015-b94d-947d7141adcb	2	01a23d8c-d710-7012-8585-4b8394db21f8	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23d8c-d710-78ed-bc7a-b3343c601cc2	Yes, that takes about two hours.	2026-12-03 20:16:10+00	\N	\N	\N
01a23d70-0bf8-7f87-8e78-b15b4e7ae496	1	01a23d70-0bf8-7aff-8a9f-6a278d62331e	visitor	\N	\N	01a23d70-0bf8-7bd4-b331-e40e2e886edc	Could you resend my invoice?	2026-12-03 19:44:43+00	\N	\N	\N
01a23d70-0bf8-7f87-8e78-b15b4e7ae496	2	01a23d84-8628-79a5-8be6-c4d7b65981ea	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a23d84-8628-721b-b437-67793c8f009a	It's on its way to your inbox.	2026-12-03 20:07:05+00	\N	\N	\N
01a23aa0-1f30-77f8-bfe5-61d4f6dfbe0c	1	01a23aa0-1f30-7ffc-a622-7ab71325ea1e	visitor	\N	\N	01a23aa0-1f30-7327-86cd-7649fd273cfb	Can I move my appointment to Friday?	2026-12-03 06:38:22+00	\N	\N	\N
01a23aa0-1f30-77f8-bfe5-61d4f6dfbe0c	2	01a23acc-3458-7b9b-94e2-342dc5ea8c24	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23acc-3458-765a-943e-4a5fe01f72f2	Sure. I've moved you to Friday at 10.	2026-12-03 07:26:31+00	\N	\N	\N
01a23bdb-6df0-711b-b1be-3513ed813652	1	01a23bdb-6df0-786b-bea1-33f500593b45	visitor	\N	\N	01a23bdb-6df0-733b-abf8-44947bb92ede	My kitchen sink is draining really slowly.	2026-12-03 12:22:46+00	\N	\N	\N
01a23bdb-6df0-711b-b1be-3513ed813652	2	01a23bde-8300-79a0-aadf-dca0dd10087a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23bde-8300-71e0-99e5-933e246c2e13	We can clear that tomorrow morning.	2026-12-03 12:26:08+00	\N	\N	\N
01a23af0-db28-7330-9ae7-270fcffc11db	1	01a23af0-db28-77a5-8abe-0fa83c6b9ccc	visitor	\N	\N	01a23af0-db28-7c0f-b186-e17ece02e658	Do you work in Daly City?	2026-12-03 08:06:33+00	\N	\N	\N
01a23af0-db28-7330-9ae7-270fcffc11db	2	01a23af3-6780-7ac5-9438-5b1a2498b82c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a23af3-6780-7c3c-b1b4-8ac218818518	We do. What can we help with?	2026-12-03 08:09:20+00	\N	\N	\N
01a23c62-8010-7397-9f03-1127e5355bd3	1	01a23c62-8010-79f8-9e0d-376e9977953e	visitor	\N	\N	01a23c62-8010-7f8e-8614-e325abfde957	(Missed call) How much is it to replace a garbage disposal?	2026-12-03 14:50:18+00	withheld_text	\N	\N
01a23c62-8010-7397-9f03-1127e5355bd3	2	01a23c64-02c8-773a-b8dc-59d601a0e954	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a23c64-02c8-74f6-8da3-51b73dda35cf	Usually about $320, including the unit.	2026-12-03 14:51:57+00	\N	\N	\N
01a23fe9-1690-7522-85ca-ec9b9e843c78	1	01a23fe9-1690-71f3-be5f-50e28497d320	visitor	\N	\N	01a23fe9-1690-7189-ba2e-c9fe3cf19d63	Our water heater is flooding the garage!	2026-12-04 07:16:10+00	\N	\N	\N
01a23fe9-1690-7522-85ca-ec9b9e843c78	2	01a23fe9-d5f8-7ce6-b79c-378bd27e609c	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23fe9-d5f8-72f3-ace9-b539e0276219	Shut the valve on top of the tank. We're on our way.	2026-12-04 07:16:59+00	\N	\N	\N
01a23fc8-adb0-78da-a876-6344af605149	1	01a23fc8-adb0-7828-9e21-0a94c77a68a6	visitor	\N	\N	01a23fc8-adb0-7e30-85d2-1ddcfdc20c27	Our water heater is flooding the garage!	2026-12-04 06:40:46+00	\N	\N	\N
01a23fc8-adb0-78da-a876-6344af605149	2	01a23fc9-9fe0-7806-ba66-c3db909913d5	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a23fc9-9fe0-7be5-90dc-0b8cffcdee41	Shut the valve on top of the tank. We're on our way.	2026-12-04 06:41:48+00	\N	\N	\N
01a24164-d950-75fa-a15a-cf9d0b73de5c	1	01a24164-d950-7478-b492-33ce98b33297	visitor	\N	\N	01a24164-d950-70ce-90bc-49b8f827e3ff	Do you work in Daly City?	2026-12-04 14:10:58+00	\N	\N	\N
01a24164-d950-75fa-a15a-cf9d0b73de5c	2	01a24166-11d0-7730-bce2-18e32c9ec538	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a24166-11d0-7d80-91bd-0da2425c473f	We do. What can we help with?	2026-12-04 14:12:18+00	\N	\N	\N
01a2422b-d2d0-7cd4-aac4-e3bdab372ef2	1	01a2422b-d2d0-730c-acf6-25c11cee2755	visitor	\N	\N	01a2422b-d2d0-7bbd-8d51-7a546438361c	Our furnace rattles when it starts.	2026-12-04 17:48:18+00	\N	\N	\N
01a2422b-d2d0-7cd4-aac4-e3bdab372ef2	2	01a2422c-c500-7714-87c8-6a250ade45fe	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2422c-c500-7858-9db5-1fd748cf98a4	Let's take a look. Is anyone home this afternoon?	2026-12-04 17:49:20+00	\N	\N	\N
01a246d7-3a40-725a-805e-54be5eca27ed	1	01a246d7-3a40-7551-8029-7dd6464631cc	visitor	\N	\N	01a246d7-3a40-713b-8e9a-b26b487283e1	(Missed call) Do you work in Daly City?	2026-12-05 15:34:00+00	withheld_text	\N	\N
01a246d7-3a40-725a-805e-54be5eca27ed	2	01a246df-e8e8-7974-b305-7ebb4047691e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a246df-e8e8-745b-aa68-4e48ec51c3a7	We do. What can we help with?	2026-12-05 15:43:29+00	\N	\N	\N
01a24b94-06d0-7387-b660-cfb772eed1f2	1	01a24b94-06d0-770d-8290-0728a5608759	visitor	\N	\N	01a24b94-06d0-7f7d-8124-aa926fe312e1	Could you resend my invoice?	2026-12-06 13:38:42+00	withheld_text	\N	\N
01a24b94-06d0-7387-b660-cfb772eed1f2	2	01a24b95-56c0-7566-8ad3-48d06a782d7d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a24b95-56c0-71c9-a09d-59db879969cf	It's on its way to your inbox.	2026-12-06 13:40:08+00	\N	\N	\N
01a24a51-45d0-7a21-8850-da180ff8a1e0	1	01a24a51-45d0-7875-9e73-6887d632eb45	visitor	\N	\N	01a24a51-45d0-7f1f-90bb-3475b0b4f4fc	Do you work in Daly City?	2026-12-06 07:46:10+00	\N	\N	\N
01a24a51-45d0-7a21-8850-da180ff8a1e0	2	01a24a56-d798-7d9f-88a0-d5e90eaf6e14	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a24a56-d798-7da8-a796-4319126646d6	We do. What can we help with?	2026-12-06 07:52:15+00	\N	\N	\N
01a25024-e160-7682-a201-270e8e8a4466	1	01a25024-e160-7b6d-a50f-851732c3059b	visitor	\N	\N	01a25024-e160-7e0d-93f0-ee4c85a7be5e	Our water heater is flooding the garage!	2026-12-07 10:55:24+00	\N	\N	\N
01a25024-e160-7682-a201-270e8e8a4466	2	01a25026-7b88-767d-bf13-950824b34129	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25026-7b88-7475-811e-ba3303017d6f	Shut the valve on top of the tank. We're on our way.	2026-12-07 10:57:09+00	\N	\N	\N
01a25174-9e98-7453-bf47-57c4f2c33f45	1	01a25174-9e98-773a-8630-ddece630fd48	visitor	\N	\N	01a25174-9e98-7089-8e8f-3d7277d43749	Can you add two outlets in a bedroom?	2026-12-07 17:02:07+00	\N	\N	\N
01a25174-9e98-7453-bf47-57c4f2c33f45	2	01a25179-3660-7f56-8336-f0b4c5062c60	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25179-3660-73f5-8540-d1cc1963d309	Yes, that takes about two hours.	2026-12-07 17:07:08+00	\N	\N	\N
01a25034-0c30-7850-bfb2-e5c569fb1fbe	1	01a25034-0c30-7110-bba1-3a45be797b4c	visitor	\N	\N	01a25034-0c30-7f0f-8d93-cd99e9215fa3	How much is it to replace a garbage disposal?	2026-12-07 11:11:58+00	\N	\N	\N
01a25034-0c30-7850-bfb2-e5c569fb1fbe	2	01a25038-3698-70f9-b2df-a3e44e94a113	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25038-3698-788c-b88c-ae3c72f33f8a	Usually about $320, including the unit.	2026-12-07 11:16:31+00	\N	\N	\N
01a24f7a-1aa0-7941-b0d4-77d99fb0c5c8	1	01a24f7a-1aa0-7162-ae56-35a21d9424cf	visitor	\N	\N	01a24f7a-1aa0-79fc-85b9-b75fa425a733	How much is it to replace a garbage disposal?	2026-12-07 07:48:52+00	\N	\N	\N
01a24f7a-1aa0-7941-b0d4-77d99fb0c5c8	2	01a24f7b-0500-7d94-abb0-8ead9768505c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a24f7b-0500-7302-a05d-866db563289d	Usually about $320, including the unit.	2026-12-07 07:49:52+00	\N	\N	\N
01a251e6-30d0-70a1-8a31-5952dde6be98	1	01a251e6-30d0-76d8-9e09-650bf6e7682f	visitor	\N	\N	01a251e6-30d0-736c-b5c6-3d1cdfb6128c	Do you guarantee your work?	2026-12-07 19:06:10+00	\N	\N	\N
01a251e6-30d0-70a1-8a31-5952dde6be98	2	01a251f0-cba8-7a2e-9ac3-93bf78cfa7c9	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a251f0-cba8-79c4-87dc-4119b305f0b0	Every repair is covered for a year.	2026-12-07 19:17:45+00	\N	\N	\N
01a2514d-1198-712e-96af-17ec897b8d6e	1	01a2514d-1198-7c78-9d3e-19414381a516	visitor	\N	\N	01a2514d-1198-7acf-b06d-b46201fc1037	Can I move my appointment to Friday?	2026-12-07 16:18:55+00	\N	\N	\N
01a2514d-1198-712e-96af-17ec897b8d6e	2	01a2514e-32a8-78f0-9932-786d6acc3064	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2514e-32a8-7e62-9164-4de7a16a7d2c	Sure. I've moved you to Friday at 10.	2026-12-07 16:20:09+00	\N	\N	\N
01a24f95-b508-7e4d-a282-689890c5aae6	1	01a24f95-b508-77ff-b9c2-81accf39f680	visitor	\N	\N	01a24f95-b508-7b6d-8897-18cb818b07ab	Are estimates free?	2026-12-07 08:19:01+00	withheld_text	\N	\N
01a24f95-b508-7e4d-a282-689890c5aae6	2	01a24f97-dfb8-7e15-a33c-bcb84ddd97bb	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a24f97-dfb8-7528-ac84-6b4866fd9617	They are, for any job over $500.	2026-12-07 08:21:23+00	\N	\N	\N
01a24f95-8628-79ce-9c25-daceac21d013	1	01a24f95-8628-75b0-87f4-cf9cb21629fa	visitor	\N	\N	01a24f95-8628-7d36-8e99-89a1b69304e1	Our water heater is flooding the garage!	2026-12-07 08:18:49+00	withheld_text	\N	\N
01a24f95-8628-79ce-9c25-daceac21d013	2	01a24f97-7640-735a-93f1-64efaec8f278	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a24f97-7640-77a7-9de3-43efb2188a49	Shut the valve on top of the tank. We're on our way.	2026-12-07 08:20:56+00	\N	\N	\N
01a25587-c190-7962-b9c8-c433ca4df13e	1	01a25587-c190-7db8-8438-4d6c0349636e	visitor	\N	\N	01a25587-c190-76cc-b1a9-ced25909b02d	An outlet is sparking in the kitchen.	2026-12-08 12:01:30+00	withheld_text	\N	\N
01a25587-c190-7962-b9c8-c433ca4df13e	2	01a2558b-c8d0-7cbc-a6ad-c4e991ee77a0	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2558b-c8d0-720e-8948-165cbe0e548f	Turn off that breaker. We're 15 minutes away.	2026-12-08 12:05:54+00	\N	\N	\N
01a2544a-09a0-76dc-a246-5b568c8b390a	1	01a2544a-09a0-7280-b582-03705fa8ec58	visitor	\N	\N	01a2544a-09a0-7d7a-9bae-daf2e4769405	The upstairs toilet keeps running.	2026-12-08 06:14:28+00	withheld_text	\N	\N
01a2544a-09a0-76dc-a246-5b568c8b390a	2	01a2545c-1aa0-71db-b7fd-132eb5e21789	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2545c-1aa0-7207-9e21-bbff5d5f653c	That's usually a quick fix. Does Thursday work?	2026-12-08 06:34:12+00	\N	\N	\N
01a257cc-cf90-7aa5-9694-6a4432d29209	1	01a257cc-cf90-7d1c-aff1-4ea1dbbd77fd	visitor	\N	\N	01a257cc-cf90-7992-8f84-ef834f15625a	An outlet is sparking in the kitchen.	2026-12-08 22:36:10+00	\N	\N	\N
01a257cc-cf90-7aa5-9694-6a4432d29209	2	01a257cd-9e98-7750-9609-16fb9a1319f7	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a257cd-9e98-7fce-87f4-d4346f6bdd14	Turn off that breaker. We're 15 minutes away.	2026-12-08 22:37:03+00	\N	\N	\N
01a2565e-8608-75bd-b73e-f81a2038c553	1	01a2565e-8608-77ca-87d9-a45a5efea29e	visitor	\N	\N	01a2565e-8608-7a4e-bdc3-2c0dae56cbaa	Do you guarantee your work?	2026-12-08 15:56:05+00	withheld_text	\N	\N
01a2565e-8608-75bd-b73e-f81a2038c553	2	01a25662-c7e0-7441-a7e5-6d26b4030c3e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25662-c7e0-7f6e-bbe2-15be9ffad310	Every repair is covered for a year.	2026-12-08 16:00:44+00	\N	\N	\N
01a256f1-ade8-7ea3-b2cb-2419915cf4ed	1	01a256f1-ade8-7ba4-b5b7-12fca61a16b4	visitor	\N	\N	01a256f1-ade8-7baa-bdd3-c671665194f6	How much is it to replace a garbage disposal?	2026-12-08 18:36:49+00	\N	\N	\N
01a256f1-ade8-7ea3-b2cb-2419915cf4ed	2	01a256fc-0658-7eab-ac62-ad9ceca7a67d	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a256fc-0658-75f6-b12b-bc6f3e80994b	Usually about $320, including the unit.	2026-12-08 18:48:07+00	\N	\N	\N
01a25375-0e30-73b3-9c23-f1306d852277	1	01a25375-0e30-7443-8d70-367225eb3c78	visitor	\N	\N	01a25375-0e30-7786-8c3a-33e2c4623f9d	Can you add two outlets in a bedroom?	2026-12-08 02:21:50+00	\N	\N	\N
01a25375-0e30-73b3-9c23-f1306d852277	2	01a2538f-f8d0-732f-9a4a-cba7428ba939	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2538f-f8d0-7379-831b-c8857df1a058	Yes, that takes about two hours.	2026-12-08 02:51:14+00	\N	\N	\N
01a25b35-4338-7efd-9421-87feb568e442	1	01a25b35-4338-71d4-b1e7-07cc9404cb8d	visitor	\N	\N	01a25b35-4338-7644-9272-31802b019e26	Are estimates free?	2026-12-09 14:29:07+00	\N	\N	\N
01a25b35-4338-7efd-9421-87feb568e442	2	01a25b36-6c18-7fb3-ad1b-d335167d9c19	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25b36-6c18-7c29-be59-252f86a726ba	They are, for any job over $500.	2026-12-09 14:30:23+00	\N	\N	\N
01a25a61-ab40-7227-b29e-72355395c717	1	01a25a61-ab40-7d44-a160-98fca4ab38bd	visitor	\N	\N	01a25a61-ab40-73eb-af28-2b9abccb26fd	Our water heater is flooding the garage!	2026-12-09 10:38:00+00	withheld_text	\N	\N
01a25a61-ab40-7227-b29e-72355395c717	2	01a25a62-e3c0-79fb-952d-c0e9d6495036	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a25a62-e3c0-7cfd-8033-0e6424b84c25	Shut the valve on top of the tank. We're on our way.	2026-12-09 10:39:20+00	\N	\N	\N
01a259f6-9d00-70d1-a781-9cd3b3809d0f	1	01a259f6-9d00-7db4-8282-10c619c4c8a2	visitor	\N	\N	01a259f6-9d00-7b34-9bf3-07ecaf1bbfc1	(Missed call) Can I move my appointment to Friday?	2026-12-09 08:41:04+00	withheld_text	\N	\N
01a259f6-9d00-70d1-a781-9cd3b3809d0f	2	01a259fe-9028-74ff-a292-c99d37514499	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a259fe-9028-79be-92a7-9797c3b965b2	Sure. I've moved you to Friday at 10.	2026-12-09 08:49:45+00	\N	\N	\N
01a25978-83c0-7b6e-a07c-66760a4366dd	1	01a25978-83c0-7602-b38b-8fe8571caeae	visitor	\N	\N	01a25978-83c0-70a0-b5fc-cf4f5c247a97	Our furnace rattles when it starts.	2026-12-09 06:23:20+00	withheld_text	\N	\N
01a25978-83c0-7b6e-a07c-66760a4366dd	2	01a25984-0510-7093-85ef-aafec74dcf68	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a25984-0510-744c-9787-844d04f5fb6a	Let's take a look. Is anyone home this afternoon?	2026-12-09 06:35:54+00	\N	\N	\N
01a25a03-2fc0-799b-b3b9-836519a0bb9e	1	01a25a03-2fc0-7ae4-a85b-73a9dafa9c25	visitor	\N	\N	01a25a03-2fc0-7b78-9924-dd8655dc99c9	My kitchen sink is draining really slowly.	2026-12-09 08:54:48+00	\N	\N	\N
01a25a03-2fc0-799b-b3b9-836519a0bb9e	2	01a25a04-e928-72cd-b76a-ace52cfd52c0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25a04-e928-78e6-b3ee-e0a8aa46d821	We can clear that tomorrow morning.	2026-12-09 08:56:41+00	\N	\N	\N
01a25be9-b688-7fbf-8f5c-718f23e6672c	1	01a25be9-b688-73de-b65b-e6f2d4ae6c76	visitor	\N	\N	01a25be9-b688-7b26-ae48-28a3d5214083	Do you guarantee your work?	2026-12-09 17:46:13+00	\N	\N	\N
01a25be9-b688-7fbf-8f5c-718f23e6672c	2	01a25bec-b428-79c0-afd8-14541068decd	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a25bec-b428-7266-a64f-c5e6d89c486d	Every repair is covered for a year.	2026-12-09 17:49:29+00	\N	\N	\N
01a25981-f9a0-7f45-860b-cc3867461967	1	01a25981-f9a0-71d1-af89-559acea00875	visitor	\N	\N	01a25981-f9a0-71d1-ae47-f32dba2aa64a	The upstairs toilet keeps running.	2026-12-09 06:33:40+00	\N	\N	\N
01a25981-f9a0-7f45-860b-cc3867461967	2	01a259be-56c0-7ad8-8c37-77611e3185e8	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a259be-56c0-75a5-ad05-8d0bfa049630	That's usually a quick fix. Does Thursday work?	2026-12-09 07:39:36+00	\N	\N	\N
01a25e8e-41d8-7c5d-9911-6d5f7ce78793	1	01a25e8e-41d8-7b54-9f48-3312a2a5a71b	visitor	\N	\N	01a25e8e-41d8-755b-bcc2-7fd2a0d53519	Can you add two outlets in a bedroom?	2026-12-10 06:05:11+00	\N	\N	\N
01a25e8e-41d8-7c5d-9911-6d5f7ce78793	2	01a25ebd-7bb0-77e9-a71f-259915e9fc2f	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a25ebd-7bb0-7cfe-bd5d-5881e0553399	Yes, that takes about two hours.	2026-12-10 06:56:46+00	\N	\N	\N
01a260ae-81f8-7f9b-93ee-7d4fc323ea60	1	01a260ae-81f8-7afb-a0d5-46181f687ae3	visitor	\N	\N	01a260ae-81f8-7154-818b-d1a0fff4999f	How much is it to replace a garbage disposal?	2026-12-10 15:59:39+00	\N	\N	\N
01a260ae-81f8-7f9b-93ee-7d4fc323ea60	2	01a260b7-28d0-7140-a8be-4d8845c5af50	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a260b7-28d0-7aae-a63d-82d297af7f78	Usually about $320, including the unit.	2026-12-10 16:09:06+00	\N	\N	\N
01a25dc7-cd28-75a1-9e70-f1015b08597a	1	01a25dc7-cd28-7ee2-9c2d-3a073ebd0ca5	visitor	\N	\N	01a25dc7-cd28-7358-aaef-25a888d81e48	Do you work in Daly City?	2026-12-10 02:28:25+00	\N	\N	\N
01a25dc7-cd28-75a1-9e70-f1015b08597a	2	01a25dd1-cbc0-79d7-babf-3a1a8daa3f67	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a25dd1-cbc0-7605-907e-aea82d32af50	We do. What can we help with?	2026-12-10 02:39:20+00	\N	\N	\N
01a25dba-d0f0-7225-9372-cec9f76575eb	1	01a25dba-d0f0-7429-83c6-5fe7a11c1db7	visitor	\N	\N	01a25dba-d0f0-750d-bca1-9ef5bc5033d8	Our water heater is flooding the garage!	2026-12-10 02:14:14+00	\N	\N	\N
01a25dba-d0f0-7225-9372-cec9f76575eb	2	01a25dbd-8840-7d02-bcb6-a5f5ff2eff21	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a25dbd-8840-7d73-b082-eed2422018d3	Shut the valve on top of the tank. We're on our way.	2026-12-10 02:17:12+00	\N	\N	\N
01a2616e-d458-7f88-b299-ffd47882cedf	1	01a2616e-d458-779a-875d-f833867e8b18	visitor	\N	\N	01a2616e-d458-7eb0-accd-791cd3efd0b3	How much is it to replace a garbage disposal?	2026-12-10 19:29:43+00	\N	\N	\N
01a2616e-d458-7f88-b299-ffd47882cedf	2	01a261ab-e910-7468-a102-ed1dc5be69b8	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a261ab-e910-754b-9e98-a84992a0230f	Usually about $320, including the unit.	2026-12-10 20:36:26+00	\N	\N	\N
01a264b8-36e0-75dd-b9eb-4122f4b65cb0	1	01a264b8-36e0-7545-9b58-8c833ad5c7b2	visitor	\N	\N	01a264b8-36e0-7b44-8fa0-aabb73231dcb	The upstairs toilet keeps running.	2026-12-11 10:48:44+00	\N	\N	\N
01a264b8-36e0-75dd-b9eb-4122f4b65cb0	2	01a264b9-1970-77f6-a86a-d9fff3d3c09f	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a264b9-1970-73b6-a72c-48dd37287625	That's usually a quick fix. Does Thursday work?	2026-12-11 10:49:42+00	\N	\N	\N
01a2644a-32d0-78b8-8295-78261505dc78	1	01a2644a-32d0-7277-859e-cd6af91c1dae	visitor	\N	\N	01a2644a-32d0-731e-8dd2-92a6766fcc08	Can you add two outlets in a bedroom?	2026-12-11 08:48:34+00	withheld_text	\N	\N
01a2644a-32d0-78b8-8295-78261505dc78	2	01a26451-7248-7ffd-af9c-71f2ba15c439	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a26451-7248-7cec-8b76-76932059e686	Yes, that takes about two hours.	2026-12-11 08:56:29+00	\N	\N	\N
01a2644d-8660-7a4c-a793-d9b35a871a14	1	01a2644d-8660-72ce-a1de-78b2b2224297	visitor	\N	\N	01a2644d-8660-7cf7-82d9-9b4b4365c6ef	Do you guarantee your work?	2026-12-11 08:52:12+00	\N	\N	\N
01a2644d-8660-7a4c-a793-d9b35a871a14	2	01a2644f-5350-77c8-8838-edd9e9ed78dd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2644f-5350-7759-862e-93066f64797c	Every repair is covered for a year.	2026-12-11 08:54:10+00	\N	\N	\N
01a26727-23a0-76ed-944c-6ee9fa800b8f	1	01a26727-23a0-79d2-8cf2-4ee5cab6ac91	visitor	\N	\N	01a26727-23a0-7da4-96a9-0ca4c5a8350a	Can I move my appointment to Friday?	2026-12-11 22:09:08+00	withheld_text	\N	\N
01a26727-23a0-76ed-944c-6ee9fa800b8f	2	01a26768-ff00-75fc-bd9e-7530e2afc3f0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a26768-ff00-7aab-837a-80f14de8dad9	Sure. I've moved you to Friday at 10.	2026-12-11 23:21:04+00	\N	\N	\N
01a26543-11c0-774e-bc6d-75c3435b9ce5	1	01a26543-11c0-7084-bcfb-7e2279650a80	visitor	\N	\N	01a26543-11c0-7fc1-817b-a6db4d55479b	Are estimates free?	2026-12-11 13:20:24+00	\N	\N	\N
01a26543-11c0-774e-bc6d-75c3435b9ce5	2	01a26546-6550-72e5-a42a-4f85ea138bb9	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a26546-6550-7f69-943e-3b0459955bf1	They are, for any job over $500.	2026-12-11 13:24:02+00	\N	\N	\N
01a2661c-c438-7bf1-81c2-e688a1c795dc	1	01a2661c-c438-7bb2-94e0-6298f1d89ff2	visitor	\N	\N	01a2661c-c438-7349-9b80-613abced5ef0	Are estimates free?	2026-12-11 17:18:11+00	\N	\N	\N
01a2661c-c438-7bf1-81c2-e688a1c795dc	2	01a26620-5648-7531-a33b-c8d3f0b12e9d	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a26620-5648-7ed9-b1d4-777ad47edff5	They are, for any job over $500.	2026-12-11 17:22:05+00	\N	\N	\N
01a264bb-7eb8-7db9-aab6-509568ab2481	1	01a264bb-7eb8-7013-a0cf-82bb28f9781b	visitor	\N	\N	01a264bb-7eb8-7815-a30d-168fdba07060	Our furnace rattles when it starts.	2026-12-11 10:52:19+00	\N	\N	\N
01a264bb-7eb8-7db9-aab6-509568ab2481	2	01a264bc-bf08-79c2-b006-d52886c32359	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a264bc-bf08-7337-926c-371f0c00f95c	Let's take a look. Is anyone home this afternoon?	2026-12-11 10:53:41+00	\N	\N	\N
01a26941-6880-7234-a0a1-82fd0754a319	1	01a26941-6880-7b5d-8c80-9943179d9e91	visitor	\N	\N	01a26941-6880-7dcd-88b4-e9ebbcf629cb	My kitchen sink is draining really slowly.	2026-12-12 07:57:04+00	\N	\N	\N
01a26941-6880-7234-a0a1-82fd0754a319	2	01a26942-e750-747b-9d11-946a7de35f48	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a26942-e750-7632-8ae9-9733e52f138f	We can clear that tomorrow morning.	2026-12-12 07:58:42+00	\N	\N	\N
01a2690a-9d28-7998-b1b8-cb645fb873e2	1	01a2690a-9d28-722c-a7d6-0171dc139fda	visitor	\N	\N	01a2690a-9d28-7ff5-8b54-62c770fbee85	My kitchen sink is draining really slowly.	2026-12-12 06:57:13+00	\N	\N	\N
01a2690a-9d28-7998-b1b8-cb645fb873e2	2	01a26913-47e8-701e-82ba-61955fdd712b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a26913-47e8-7cdf-9485-0093643a7f1d	We can clear that tomorrow morning.	2026-12-12 07:06:41+00	\N	\N	\N
01a26811-c608-7010-a5d7-fb2adc9cdefb	1	01a26811-c608-7e4d-a5e3-f81ac712ab0a	visitor	\N	\N	01a26811-c608-758f-9684-342aaeef48da	Our furnace rattles when it starts.	2026-12-12 02:25:25+00	\N	\N	\N
01a26811-c608-7010-a5d7-fb2adc9cdefb	2	01a2681f-0c78-7ccc-9519-20c197654142	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2681f-0c78-7ba7-b5be-42df885ecbd9	Let's take a look. Is anyone home this afternoon?	2026-12-12 02:39:55+00	\N	\N	\N
01a26fcc-de78-79cb-9836-28f0cabc6b73	1	01a26fcc-de78-7f0b-a85b-4c1f8d81872e	visitor	\N	\N	01a26fcc-de78-7787-828a-357abf410d27	(Missed call) Our water heater is flooding the garage!	2026-12-13 14:27:07+00	withheld_text	\N	\N
01a26fcc-de78-79cb-9836-28f0cabc6b73	2	01a26fcd-3850-7d49-bebb-7911e54bf40b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a26fcd-3850-7784-8c4a-c137acd0d266	Shut the valve on top of the tank. We're on our way.	2026-12-13 14:27:30+00	\N	\N	\N
01a26ef9-c768-7b98-9adb-62a98bcd3366	1	01a26ef9-c768-71a1-9d92-daa6cb941175	visitor	\N	\N	01a26ef9-c768-7748-a152-29c57c3b9d2a	(Missed call) Can you add two outlets in a bedroom?	2026-12-13 10:36:33+00	withheld_text	\N	\N
01a270cd-0898-76c9-83af-70c7773b9699	1	01a270cd-0898-7aad-bc39-1d17da52ac94	visitor	\N	\N	01a270cd-0898-7615-8932-0beff24ed2d2	The upstairs toilet keeps running.	2026-12-13 19:06:55+00	\N	\N	\N
01a270cd-0898-76c9-83af-70c7773b9699	2	01a270e4-49b8-741d-bfcc-7a08aa432891	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a270e4-49b8-7bcd-94c0-dc6890dc7ef9	That's usually a quick fix. Does Thursday work?	2026-12-13 19:32:19+00	\N	\N	\N
01a27515-e190-7773-9748-31fea5664945	1	01a27515-e190-72f5-a3e8-ed2819d94d29	visitor	\N	\N	01a27515-e190-7dc4-805f-8cd7850abd3b	(Missed call) My kitchen sink is draining really slowly.	2026-12-14 15:04:58+00	withheld_text	\N	\N
01a27515-e190-7773-9748-31fea5664945	2	01a27516-df78-708b-9560-d66655c28e8b	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27516-df78-7e5c-87fd-6e66b8d80ad4	We can clear that tomorrow morning.	2026-12-14 15:06:03+00	\N	\N	\N
01a273bf-17a8-7446-93ca-aeecb7190771	1	01a273bf-17a8-71da-a2a1-de8aabfc7ddb	visitor	\N	\N	01a273bf-17a8-76e8-be47-4cbda3eea433	Are estimates free?	2026-12-14 08:50:33+00	\N	\N	\N
01a273bf-17a8-7446-93ca-aeecb7190771	2	01a273bf-dee0-72b1-82e6-914abbd14225	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a273bf-dee0-772a-b359-41d6e3e2c400	They are, for any job over $500.	2026-12-14 08:51:24+00	\N	\N	\N
01a2739e-f518-7257-808e-45e83af59778	1	01a2739e-f518-79ed-9a6a-f62dd0cc743b	visitor	\N	\N	01a2739e-f518-7ccd-a835-cae2eddb33ef	How much is it to replace a garbage disposal?	2026-12-14 08:15:27+00	\N	\N	\N
01a27392-6640-7ca5-b3f7-86f9dfc0bf9f	1	01a27392-6640-7aa5-bf33-ae4994268087	visitor	\N	\N	01a27392-6640-72db-91af-5794c0588d2d	How much is it to replace a garbage disposal?	2026-12-14 08:01:44+00	\N	\N	\N
01a27392-6640-7ca5-b3f7-86f9dfc0bf9f	2	01a27399-d880-7a6f-9241-535fff22b6b3	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27399-d880-7510-801f-dd72c93191b0	Usually about $320, including the unit.	2026-12-14 08:09:52+00	\N	\N	\N
01a273ad-b670-70c9-8e3d-b06c6a0d3d32	1	01a273ad-b670-79a1-bd3c-868c6b61e22d	visitor	\N	\N	01a273ad-b670-7209-8ea7-8d8f6b13d3ef	Do you work in Daly City?	2026-12-14 08:31:34+00	withheld_text	\N	\N
01a273ad-b670-70c9-8e3d-b06c6a0d3d32	2	01a273ae-cfb0-7c51-8c9a-abb7aa793dc4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a273ae-cfb0-727d-82c3-0a45de65548e	We do. What can we help with?	2026-12-14 08:32:46+00	\N	\N	\N
01a273bc-d588-7d69-afe6-ecfac6733a17	1	01a273bc-d588-77b3-9f33-41d4af7fc89a	visitor	\N	\N	01a273bc-d588-7a25-a6a5-86bc7092380e	Our furnace rattles when it starts.	2026-12-14 08:48:05+00	\N	\N	\N
01a273bc-d588-7d69-afe6-ecfac6733a17	2	01a273c2-b188-7913-bb3c-dc7c77705450	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a273c2-b188-7e59-b6fa-69ce4fdbca45	Let's take a look. Is anyone home this afternoon?	2026-12-14 08:54:29+00	\N	\N	\N
01a273b9-4f30-7844-99d2-0a006def3591	1	01a273b9-4f30-70de-98a7-0aac7bc01e4b	visitor	\N	\N	01a273b9-4f30-70ab-9808-c1be5b66cf3e	Do you guarantee your work?	2026-12-14 08:44:14+00	\N	\N	\N
01a273b9-4f30-7844-99d2-0a006def3591	2	01a273ba-dda0-7750-990e-d0e5f927302f	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a273ba-dda0-756c-a87e-d27e9a076879	Every repair is covered for a year.	2026-12-14 08:45:56+00	\N	\N	\N
01a27425-7a98-7359-ad46-6eb8db7f24a3	1	01a27425-7a98-751c-b253-081d923e8aa9	visitor	\N	\N	01a27425-7a98-76c1-9b01-9dac0a0360a9	Do you guarantee your work?	2026-12-14 10:42:23+00	\N	\N	\N
01a27425-7a98-7359-ad46-6eb8db7f24a3	2	01a27426-8820-7ab0-9cca-f2915b0d8831	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27426-8820-71a5-8207-fca4e89b0d9a	Every repair is covered for a year.	2026-12-14 10:43:32+00	\N	\N	\N
01a27afe-8fa8-7689-a9f8-838c117be068	1	01a27afe-8fa8-724b-a7c4-42cf2c2e1263	visitor	\N	\N	01a27afe-8fa8-7cf0-a66e-547624ff9f57	Are estimates free?	2026-12-15 18:37:13+00	\N	\N	\N
01a27afe-8fa8-7689-a9f8-838c117be068	2	01a27b1e-c1d8-7d5b-b891-2e3534f210a2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27b1e-c1d8-77de-8424-339b755aaf1d	They are, for any job over $500.	2026-12-15 19:12:23+00	\N	\N	\N
01a27775-baf0-75a0-81e9-59c53545c1c4	1	01a27775-baf0-74b3-a87f-e08403efe6bd	visitor	\N	\N	01a27775-baf0-7e23-a4b2-c02582bb2560	(Missed call) Can you add two outlets in a bedroom?	2026-12-15 02:08:54+00	withheld_text	\N	\N
01a27775-baf0-75a0-81e9-59c53545c1c4	2	01a27782-26a0-73af-a1e9-b26974272b75	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a27782-26a0-79c4-b655-9c9740f81dc7	Yes, that takes about two hours.	2026-12-15 02:22:28+00	\N	\N	\N
01a27b19-5338-7a42-bce5-cd8d56dc810b	1	01a27b19-5338-70b2-8af3-551fcd21f75e	visitor	\N	\N	01a27b19-5338-70e3-9c58-1aab5a8a117b	Can you add two outlets in a bedroom?	2026-12-15 19:06:27+00	\N	\N	\N
01a27b19-5338-7a42-bce5-cd8d56dc810b	2	01a27b28-4370-7dcf-825d-c1d3bd77e6e3	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a27b28-4370-763d-96e8-9ca608d51343	Yes, that takes about two hours.	2026-12-15 19:22:46+00	\N	\N	\N
01a2788f-7fc0-70b7-9802-847ce601742a	1	01a2788f-7fc0-79b4-b077-7e2429df8d3a	visitor	\N	\N	01a2788f-7fc0-7b01-a08c-dcb7c80d65d0	My kitchen sink is draining really slowly.	2026-12-15 07:16:40+00	withheld_text	\N	\N
01a2788f-7fc0-70b7-9802-847ce601742a	2	01a27894-3e98-7c24-9dbf-9413e0b99cda	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27894-3e98-70bb-8622-3b59177d6b13	We can clear that tomorrow morning.	2026-12-15 07:21:51+00	\N	\N	\N
01a2797a-ce08-707a-bef8-f9f126a96e45	1	01a2797a-ce08-7526-9aba-b9ee5593707d	visitor	\N	\N	01a2797a-ce08-7f7f-85a5-6a9ad8f6f976	Can I move my appointment to Friday?	2026-12-15 11:33:41+00	\N	\N	\N
01a27937-ecf0-754d-be2b-8c51865330ce	1	01a27937-ecf0-7230-9666-7b11860c2886	visitor	\N	\N	01a27937-ecf0-7d02-b1a2-3a666b04de54	Do you guarantee your work?	2026-12-15 10:20:38+00	\N	\N	\N
01a27937-ecf0-754d-be2b-8c51865330ce	2	01a27940-8fe0-72ec-aff5-da708f456fd5	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a27940-8fe0-749c-90fd-53212b5af7c9	Every repair is covered for a year.	2026-12-15 10:30:04+00	\N	\N	\N
01a27919-06c8-70b6-b0a5-3c490b8c4ca5	1	01a27919-06c8-7102-9107-0f65e99bb471	visitor	\N	\N	01a27919-06c8-7970-95a9-e6e6f891f669	Could you resend my invoice?	2026-12-15 09:46:53+00	withheld_text	\N	\N
01a27eec-c198-72be-b1e4-f17778a34ea3	1	01a27eec-c198-71b8-a591-f6c979e80d5a	visitor	\N	\N	01a27eec-c198-7376-8bfb-bb1757c028cb	We have no heat and a newborn at home.	2026-12-16 12:56:15+00	\N	\N	\N
01a27eec-c198-72be-b1e4-f17778a34ea3	2	01a27eef-55c0-721d-abcc-8caa4d3615b4	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a27eef-55c0-738e-95ba-3a19b9853a5c	We'll be there within the hour.	2026-12-16 12:59:04+00	\N	\N	\N
01a27df2-34f8-7697-8b38-43177446f8be	1	01a27df2-34f8-73a8-9d1f-cdbb267375a3	visitor	\N	\N	01a27df2-34f8-7a20-ac0e-b6510f6aaa22	Could you resend my invoice?	2026-12-16 08:22:35+00	\N	\N	\N
01a27df2-34f8-7697-8b38-43177446f8be	2	01a27df8-8240-7834-858b-b7490c606b50	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27df8-8240-7a38-ab25-968e01ab200b	It's on its way to your inbox.	2026-12-16 08:29:28+00	\N	\N	\N
01a27d7b-3808-7e19-bf12-a832c91966c7	1	01a27d7b-3808-79af-b82a-10def6274f7b	visitor	\N	\N	01a27d7b-3808-7a7d-a587-4fe0c3fc80ec	(Missed call) Could you resend my invoice?	2026-12-16 06:12:37+00	withheld_text	\N	\N
01a27d7b-3808-7e19-bf12-a832c91966c7	2	01a27da5-e5d0-7314-a1c5-a303a7eb5a77	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a27da5-e5d0-7519-b618-94cfe57be1f0	It's on its way to your inbox.	2026-12-16 06:59:14+00	\N	\N	\N
01a28102-c0b8-7bed-82cc-159fc87312c2	1	01a28102-c0b8-7dfd-9ff9-5407b31ace9b	visitor	\N	\N	01a28102-c0b8-7ac6-ab58-35822cc62ab0	Are estimates free?	2026-12-16 22:39:31+00	\N	\N	\N
01a28102-c0b8-7bed-82cc-159fc87312c2	2	01a28118-5040-76a8-92a8-19c8bf75ff70	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a28118-5040-7f50-8309-c8a9942d7b5d	They are, for any job over $500.	2026-12-16 23:03:04+00	\N	\N	\N
01a27dfb-4930-7b69-9559-51387840d4c2	1	01a27dfb-4930-76f5-ac78-5c15e3043a57	visitor	\N	\N	01a27dfb-4930-7898-9a25-d0ee87d1017b	How much is it to replace a garbage disposal?	2026-12-16 08:32:30+00	\N	\N	\N
01a27dfb-4930-7b69-9559-51387840d4c2	2	01a27dfc-cbe8-7b12-bd44-f36687aaabf4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a27dfc-cbe8-7601-9513-5fa4654275c8	Usually about $320, including the unit.	2026-12-16 08:34:09+00	\N	\N	\N
01a28043-83b0-787e-a9c0-5dce91031696	1	01a28043-83b0-7a5b-a2a9-07fc49ec72ea	visitor	\N	\N	01a28043-83b0-7e37-970e-980fe846045c	Could you resend my invoice?	2026-12-16 19:10:38+00	\N	\N	\N
01a28043-83b0-787e-a9c0-5dce91031696	2	01a28053-8170-7628-a857-ba41e0cf1f2c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a28053-8170-7e80-851f-bbfdca82cb2c	It's on its way to your inbox.	2026-12-16 19:28:06+00	\N	\N	\N
01a28006-bd18-7299-9bf1-5d837f59a084	1	01a28006-bd18-720b-a3c6-fa3f18446ee9	visitor	\N	\N	01a28006-bd18-7ec4-a484-33284edaa575	(Missed call) Our furnace rattles when it starts.	2026-12-16 18:04:15+00	withheld_text	\N	\N
01a28319-15c8-7b95-a7aa-8fd5012e9acb	1	01a28319-15c8-7ee5-94a4-5fc81e312c7b	visitor	\N	\N	01a28319-15c8-7fb3-b237-c39fb58c5954	Could you resend my invoice?	2026-12-17 08:23:09+00	\N	\N	\N
01a28319-15c8-7b95-a7aa-8fd5012e9acb	2	01a2831d-a1d8-7866-9363-0bb4519c74f9	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2831d-a1d8-74e4-9486-cd73f3257e8c	It's on its way to your inbox.	2026-12-17 08:28:07+00	\N	\N	\N
01a282bf-b2f8-79ec-b12e-7e706020d13c	1	01a282bf-b2f8-7ad2-ae41-293d06e4f88d	visitor	\N	\N	01a282bf-b2f8-76b6-91b5-ebdb63bf8215	The upstairs toilet keeps running.	2026-12-17 06:45:31+00	\N	\N	\N
01a282bf-b2f8-79ec-b12e-7e706020d13c	2	01a282cd-b100-7dd1-a9d2-204f9d155743	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a282cd-b100-701d-97df-f25bd9d5520e	That's usually a quick fix. Does Thursday work?	2026-12-17 07:00:48+00	\N	\N	\N
01a2839b-3e18-7ac7-a6d8-235b9a0fcda7	1	01a2839b-3e18-7e0b-9b80-eb4470f0ea84	visitor	\N	\N	01a2839b-3e18-7cf6-8d7d-d27ebe5f529d	Can I move my appointment to Friday?	2026-12-17 10:45:19+00	\N	\N	\N
01a2839b-3e18-7ac7-a6d8-235b9a0fcda7	2	01a283a0-e368-7d88-93c8-bcd548c72d25	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a283a0-e368-7dc9-bd2a-fed2a06ed2e1	Sure. I've moved you to Friday at 10.	2026-12-17 10:51:29+00	\N	\N	\N
01a28367-9b58-75f9-8362-f2759f475798	1	01a28367-9b58-7de1-ac74-8ef9f42a9eab	visitor	\N	\N	01a28367-9b58-7703-9451-346088ed1793	We have no heat and a newborn at home.	2026-12-17 09:48:55+00	\N	\N	\N
01a28367-9b58-75f9-8362-f2759f475798	2	01a28368-e760-7eb9-afdf-39900cdb5aba	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a28368-e760-753f-b222-7772ff281276	We'll be there within the hour.	2026-12-17 09:50:20+00	\N	\N	\N
01a283db-9e90-76a0-a675-549ecc3463ef	1	01a283db-9e90-7410-92a9-5b81219d0966	visitor	\N	\N	01a283db-9e90-72f6-989e-495921bf9e48	Our furnace rattles when it starts.	2026-12-17 11:55:38+00	withheld_text	\N	\N
01a283db-9e90-76a0-a675-549ecc3463ef	2	01a283dc-9c78-7556-a728-63a1ea204b4f	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a283dc-9c78-7f15-a0d0-feb4469e12de	Let's take a look. Is anyone home this afternoon?	2026-12-17 11:56:43+00	\N	\N	\N
01a287fb-2568-7edb-a22b-da7e0b017a53	1	01a287fb-2568-7db6-af13-a53c129e531c	visitor	\N	\N	01a287fb-2568-754c-82eb-7c2b9045e539	Can I move my appointment to Friday?	2026-12-18 07:08:33+00	\N	\N	\N
01a287fb-2568-7edb-a22b-da7e0b017a53	2	01a287fe-9c20-7355-bdc8-cb1091b441de	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a287fe-9c20-7712-9829-35603e503271	Sure. I've moved you to Friday at 10.	2026-12-18 07:12:20+00	\N	\N	\N
01a28b41-1138-7fb3-aec4-68b08e43a2a2	1	01a28b41-1138-7054-b7a5-5958986f19d8	visitor	\N	\N	01a28b41-1138-72d6-9ffc-d4b2d330cb11	Can you add two outlets in a bedroom?	2026-12-18 22:23:47+00	\N	\N	\N
01a28b41-1138-7fb3-aec4-68b08e43a2a2	2	01a28b69-a7d8-784d-8829-3a9627512fab	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a28b69-a7d8-711f-a99d-f75cdac266cc	Yes, that takes about two hours.	2026-12-18 23:08:07+00	\N	\N	\N
01a2883f-6de0-7f41-bb04-6d12d735463b	1	01a2883f-6de0-723b-8324-c711ba9804c5	visitor	\N	\N	01a2883f-6de0-7249-86db-2bf837833f65	Are estimates free?	2026-12-18 08:23:08+00	\N	\N	\N
01a2883f-6de0-7f41-bb04-6d12d735463b	2	01a28840-e4e0-7cd2-8456-a867145001ba	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a28840-e4e0-79d1-8505-ad27b7e3a166	They are, for any job over $500.	2026-12-18 08:24:44+00	\N	\N	\N
01a286e8-6d48-7e7b-b1e8-5e9101dce657	1	01a286e8-6d48-7614-b21c-cf7a2875bf91	visitor	\N	\N	01a286e8-6d48-7d89-97be-d7b2a83971a5	Can you add two outlets in a bedroom?	2026-12-18 02:08:29+00	\N	\N	\N
01a286e8-6d48-7e7b-b1e8-5e9101dce657	2	01a286ee-4d30-7e9a-b8dd-dbca4d0f948e	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a286ee-4d30-7bbd-b608-174214524d8a	Yes, that takes about two hours.	2026-12-18 02:14:54+00	\N	\N	\N
01a287ce-06a0-7b83-9ff8-13980bd112f0	1	01a287ce-06a0-7621-aeba-3a9737eead8a	visitor	\N	\N	01a287ce-06a0-7ab8-b6f3-26af866b350b	Our furnace rattles when it starts.	2026-12-18 06:19:16+00	\N	\N	\N
01a287ce-06a0-7b83-9ff8-13980bd112f0	2	01a287d4-5000-7e52-8f90-7f0406f147be	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a287d4-5000-75ea-afaa-9ea8534d9f6c	Let's take a look. Is anyone home this afternoon?	2026-12-18 06:26:08+00	\N	\N	\N
01a2891b-5aa8-721d-914c-2233dc00cd81	1	01a2891b-5aa8-7498-bf43-160aff4ad488	visitor	\N	\N	01a2891b-5aa8-7792-9eee-5f8de390cf08	Are estimates free?	2026-12-18 12:23:21+00	\N	\N	\N
01a2891b-5aa8-721d-914c-2233dc00cd81	2	01a28920-1d68-766c-8ed9-ee67a676bd79	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a28920-1d68-7d96-b18b-c3552c912a63	They are, for any job over $500.	2026-12-18 12:28:33+00	\N	\N	\N
01a2889f-6448-7c4a-8031-f1d6eb8a477f	1	01a2889f-6448-7750-b71a-eae8fbb7d566	visitor	\N	\N	01a2889f-6448-7783-b882-70251a2f99e5	Are estimates free?	2026-12-18 10:07:57+00	\N	\N	\N
01a2889f-6448-7c4a-8031-f1d6eb8a477f	2	01a288a0-5e48-7de0-ba34-2fc54a41b003	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a288a0-5e48-765d-b97c-d4c8bcef22bc	They are, for any job over $500.	2026-12-18 10:09:01+00	\N	\N	\N
01a28817-e8b0-722e-a45c-cd48b2b33310	1	01a28817-e8b0-74b2-bf30-623a87ed2a72	visitor	\N	\N	01a28817-e8b0-7b2f-800d-85651b5b9537	(Missed call) Do you guarantee your work?	2026-12-18 07:39:58+00	withheld_text	\N	\N
01a28817-e8b0-722e-a45c-cd48b2b33310	2	01a2881c-c2e0-761c-a6e2-455030d7d7d1	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2881c-c2e0-7470-939d-8329f2d8249d	Every repair is covered for a year.	2026-12-18 07:45:16+00	\N	\N	\N
01a289bb-0990-79f5-ba7b-5e1621c0d129	1	01a289bb-0990-79c7-9e39-512049f611c9	visitor	\N	\N	01a289bb-0990-78c6-9a01-62a68cf6aac2	How much is it to replace a garbage disposal?	2026-12-18 15:17:46+00	\N	\N	\N
01a289bb-0990-79f5-ba7b-5e1621c0d129	2	01a289c0-7c18-7570-917d-5beee8eafd05	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a289c0-7c18-74bf-8345-0f5da91affac	Usually about $320, including the unit.	2026-12-18 15:23:43+00	\N	\N	\N
01a28d85-0dc8-7409-adae-3debbafa1769	1	01a28d85-0dc8-7347-aaef-6fcfeab4b6fa	visitor	\N	\N	01a28d85-0dc8-7b1c-a1e3-eb83e5f1d2f7	(Missed call) We have no heat and a newborn at home.	2026-12-19 08:57:17+00	withheld_text	\N	\N
01a28d85-0dc8-7409-adae-3debbafa1769	2	01a28d85-f058-7a64-883b-38832dcd50be	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a28d85-f058-78fd-bf44-b0a8e043192a	We'll be there within the hour.	2026-12-19 08:58:15+00	\N	\N	\N
01a28f87-0bd0-7a25-b691-b3089c76f26c	1	01a28f87-0bd0-7e2c-8ae6-e2ec6f167ca6	visitor	\N	\N	01a28f87-0bd0-7688-b60f-45a3d0bb1f1f	How much is it to replace a garbage disposal?	2026-12-19 18:18:42+00	withheld_text	\N	\N
01a28f87-0bd0-7a25-b691-b3089c76f26c	2	01a28fa7-70c8-7aae-82a5-e3c629489c8b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a28fa7-70c8-72a1-97cd-5a816383d46f	Usually about $320, including the unit.	2026-12-19 18:54:05+00	\N	\N	\N
01a28e88-8790-74f6-ac56-128950c789cf	1	01a28e88-8790-7214-8971-ded44cc39c14	visitor	\N	\N	01a28e88-8790-7945-9ef5-c7a44a31710d	(Missed call) Could you resend my invoice?	2026-12-19 13:40:42+00	withheld_text	\N	\N
01a28e88-8790-74f6-ac56-128950c789cf	2	01a28e8b-fe48-7a2a-b4cc-71a015af5721	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a28e8b-fe48-7d98-a4ba-3b4e04fb51ec	It's on its way to your inbox.	2026-12-19 13:44:29+00	\N	\N	\N
01a28f41-1d78-727f-928b-a6531b879136	1	01a28f41-1d78-767d-991b-88823bbe0666	visitor	\N	\N	01a28f41-1d78-744b-9a28-6edcd252a50b	Can you add two outlets in a bedroom?	2026-12-19 17:02:19+00	withheld_text	\N	\N
01a28f41-1d78-727f-928b-a6531b879136	2	01a28f41-f068-79bf-9a20-d8bd4a62cf52	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a28f41-f068-767b-85f7-b73007468e51	Yes, that takes about two hours.	2026-12-19 17:03:13+00	\N	\N	\N
01a293e4-dfe0-726e-925b-0f2a25be4e70	1	01a293e4-dfe0-7682-9be7-d8eb8227181a	visitor	\N	\N	01a293e4-dfe0-7034-bfda-1ec00c82db24	Do you work in Daly City?	2026-12-20 14:39:40+00	\N	\N	\N
01a293e4-dfe0-726e-925b-0f2a25be4e70	2	01a293e6-0ca8-7b8c-b902-c305cf4c86d5	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a293e6-0ca8-7f5e-9a76-b304687afe8c	We do. What can we help with?	2026-12-20 14:40:57+00	\N	\N	\N
01a293cc-00b0-7354-966b-25714df5e3e9	1	01a293cc-00b0-7e02-9be1-85d911b05c76	visitor	\N	\N	01a293cc-00b0-7934-b065-3c14416bc09a	(Missed call) Do you guarantee your work?	2026-12-20 14:12:30+00	withheld_text	\N	\N
01a293cc-00b0-7354-966b-25714df5e3e9	2	01a293d0-1f60-71be-ad8b-a5acfc8d35f4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a293d0-1f60-7c72-b272-194194b95f6a	Every repair is covered for a year.	2026-12-20 14:17:00+00	\N	\N	\N
01a29470-10b0-7326-a8ef-ca0f1cd1a88b	1	01a29470-10b0-751c-9a9e-e34bed3031d1	visitor	\N	\N	01a29470-10b0-79cb-b1e9-16ebf297ad37	Are estimates free?	2026-12-20 17:11:42+00	withheld_text	\N	\N
01a29470-10b0-7326-a8ef-ca0f1cd1a88b	2	01a29476-f650-70a6-821c-76ba3e015d17	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29476-f650-7a69-8a7b-bf40fbad4032	They are, for any job over $500.	2026-12-20 17:19:14+00	\N	\N	\N
01a29995-a190-7584-a4a6-e34811814024	1	01a29995-a190-7143-9620-ceaf8600526d	visitor	\N	\N	01a29995-a190-7c3a-abc8-16a9f237682e	Our water heater is flooding the garage!	2026-12-21 17:10:50+00	\N	\N	\N
01a29995-a190-7584-a4a6-e34811814024	2	01a29995-e7e0-7000-a07a-0e96ef2e96db	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a29995-e7e0-70a3-97ce-01298892dfff	Shut the valve on top of the tank. We're on our way.	2026-12-21 17:11:08+00	\N	\N	\N
01a297eb-cdd8-7004-b20f-0d4d68f0bac2	1	01a297eb-cdd8-71a3-b6a9-7a70585ef2f8	visitor	\N	\N	01a297eb-cdd8-7818-b342-d3f2d02f5e5b	My kitchen sink is draining really slowly.	2026-12-21 09:25:43+00	\N	\N	\N
01a297eb-cdd8-7004-b20f-0d4d68f0bac2	2	01a297f3-c100-735e-8e9e-4c73863a5968	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a297f3-c100-71ed-81b4-191e924616c2	We can clear that tomorrow morning.	2026-12-21 09:34:24+00	\N	\N	\N
01a298d5-a138-79e8-b433-16d25c7a1d95	1	01a298d5-a138-7375-bc1c-111e1143ec38	visitor	\N	\N	01a298d5-a138-720c-b311-5bf4679029b1	Do you work in Daly City?	2026-12-21 13:41:07+00	\N	\N	\N
01a298d5-a138-79e8-b433-16d25c7a1d95	2	01a298d6-83c8-7b24-b1ea-baed1c808204	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a298d6-83c8-7c02-959e-5c0550963651	We do. What can we help with?	2026-12-21 13:42:05+00	\N	\N	\N
01a2978e-d128-76cf-be03-b29b659c8a33	1	01a2978e-d128-74f7-82f1-e1b849cef31d	visitor	\N	\N	01a2978e-d128-7bb1-800d-59a63fd211a9	The upstairs toilet keeps running.	2026-12-21 07:44:09+00	\N	\N	\N
01a2978e-d128-76cf-be03-b29b659c8a33	2	01a29792-1900-740f-9ce3-4253ab92a62c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29792-1900-7f9a-915f-f352a7874c9d	That's usually a quick fix. Does Thursday work?	2026-12-21 07:47:44+00	\N	\N	\N
01a29825-1200-75fd-a9a9-4d205e31fd97	1	01a29825-1200-729d-9e4a-8311dacb9135	visitor	\N	\N	01a29825-1200-7b81-a6d7-179dcd177dca	Do you work in Daly City?	2026-12-21 10:28:16+00	withheld_text	\N	\N
01a29825-1200-75fd-a9a9-4d205e31fd97	2	01a29825-f878-73f2-b57b-9cac8e7b3df7	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29825-f878-7feb-8085-2d31d07522cf	We do. What can we help with?	2026-12-21 10:29:15+00	\N	\N	\N
01a297a5-acb8-7beb-85aa-31267a8a5446	1	01a297a5-acb8-7b60-90bc-135345303133	visitor	\N	\N	01a297a5-acb8-7a11-9b72-e343360607ff	We have no heat and a newborn at home.	2026-12-21 08:09:07+00	\N	\N	\N
01a297a5-acb8-7beb-85aa-31267a8a5446	2	01a297a6-1630-7f33-9c92-4380edbdc04b	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a297a6-1630-75cc-9931-bdaba320d4c2	We'll be there within the hour.	2026-12-21 08:09:34+00	\N	\N	\N
01a299bf-e9c8-76c1-b376-4f8e2686cbc3	1	01a299bf-e9c8-7fe2-a604-9d804f562cf8	visitor	\N	\N	01a299bf-e9c8-73da-8f15-8ec40c3f021e	Could you resend my invoice?	2026-12-21 17:57:01+00	\N	\N	\N
01a299bf-e9c8-76c1-b376-4f8e2686cbc3	2	01a299c0-bcb8-74ce-8123-ab9769e0e9ba	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a299c0-bcb8-72e4-a7b4-c47e8ee8bbb1	It's on its way to your inbox.	2026-12-21 17:57:55+00	\N	\N	\N
01a2998b-9358-74c3-aaaa-3f3f310365eb	1	01a2998b-9358-7ecb-a2cb-b062f6ab779f	visitor	\N	\N	01a2998b-9358-7a81-9345-05c7955520a6	An outlet is sparking in the kitchen.	2026-12-21 16:59:51+00	\N	\N	\N
01a2998b-9358-74c3-aaaa-3f3f310365eb	2	01a2998c-d3a8-7122-b3be-ac4f8c70d882	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2998c-d3a8-7de9-a0ac-cda1a4a2516e	Turn off that breaker. We're 15 minutes away.	2026-12-21 17:01:13+00	\N	\N	\N
01a29aa5-19a8-7f25-b4c1-9646c168525a	1	01a29aa5-19a8-706c-a1b5-01d7a8053e0e	visitor	\N	\N	01a29aa5-19a8-78ab-a168-0f5597476323	Do you work in Daly City?	2026-12-21 22:07:21+00	withheld_text	\N	\N
01a29aa5-19a8-7f25-b4c1-9646c168525a	2	01a29ab8-8a38-7375-9740-66df2fb0cac9	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a29ab8-8a38-71b5-aed5-0408191a0662	We do. What can we help with?	2026-12-21 22:28:35+00	\N	\N	\N
01a29960-1e58-715c-9b78-681107691408	1	01a29960-1e58-7fa4-a836-6a18719a58a2	visitor	\N	\N	01a29960-1e58-7081-8700-e5aa99c8a1ef	Can you add two outlets in a bedroom?	2026-12-21 16:12:23+00	withheld_text	\N	\N
01a29960-1e58-715c-9b78-681107691408	2	01a29962-b668-7dbc-acfb-4d517d35be94	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29962-b668-7bbb-bf2a-1798f33ae95b	Yes, that takes about two hours.	2026-12-21 16:15:13+00	\N	\N	\N
01a29ec7-e088-7a01-a7ce-8667e250a7d4	1	01a29ec7-e088-7626-8324-26eeeaeac731	visitor	\N	\N	01a29ec7-e088-76ae-a271-2d4063d9a3da	Are estimates free?	2026-12-22 17:23:49+00	\N	\N	\N
01a29ec7-e088-7a01-a7ce-8667e250a7d4	2	01a29ecc-0320-71c2-9afa-0e4c769fc515	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29ecc-0320-75bf-afac-cd583e41676c	They are, for any job over $500.	2026-12-22 17:28:20+00	\N	\N	\N
01a29ec9-a5a8-72fb-b5c2-751d7a6eb5c4	1	01a29ec9-a5a8-7757-b37e-6010af6c0fb0	visitor	\N	\N	01a29ec9-a5a8-75b4-b488-0741115b7a44	Are estimates free?	2026-12-22 17:25:45+00	\N	\N	\N
01a29ec9-a5a8-72fb-b5c2-751d7a6eb5c4	2	01a29eca-68f8-7d2c-be2a-984f86207fc2	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29eca-68f8-725e-8445-32e544813fff	They are, for any job over $500.	2026-12-22 17:26:35+00	\N	\N	\N
01a29d28-bf18-7ce8-a864-ad036d05d7b5	1	01a29d28-bf18-77bc-8804-6222ae439c79	visitor	\N	\N	01a29d28-bf18-7bc8-bf5a-180c15d077fe	Could you resend my invoice?	2026-12-22 09:50:23+00	withheld_text	\N	\N
01a29d6a-1990-7e04-bcbd-3ca4cee944e2	1	01a29d6a-1990-7854-910b-95925cdcd35d	visitor	\N	\N	01a29d6a-1990-71df-b80c-3767e41bc9ff	Could you resend my invoice?	2026-12-22 11:01:46+00	\N	\N	\N
01a29d6a-1990-7e04-bcbd-3ca4cee944e2	2	01a29d6b-7920-78ce-8926-85a53ffb3b68	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29d6b-7920-7065-9d0f-d3170e57f78b	It's on its way to your inbox.	2026-12-22 11:03:16+00	\N	\N	\N
01a29ff2-e750-765f-9cf2-b2ac7b69b869	1	01a29ff2-e750-7117-9223-a5af0c8e218b	visitor	\N	\N	01a29ff2-e750-72d9-98c0-b26440c39177	Can I move my appointment to Friday?	2026-12-22 22:50:26+00	withheld_text	\N	\N
01a29ff2-e750-765f-9cf2-b2ac7b69b869	2	01a29ff8-0fa0-7957-996a-b8e8182c6ac9	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a29ff8-0fa0-7478-8ec9-4233e4ebf144	Sure. I've moved you to Friday at 10.	2026-12-22 22:56:04+00	\N	\N	\N
01a2a3d1-7940-7ba3-a120-3bd7762341db	1	01a2a3d1-7940-7c44-8565-539a49c99731	visitor	\N	\N	01a2a3d1-7940-7121-a788-b7891ff11224	(Missed call) My kitchen sink is draining really slowly.	2026-12-23 16:52:24+00	withheld_text	\N	\N
01a2a3d1-7940-7ba3-a120-3bd7762341db	2	01a2a3d5-cea0-73f7-b036-64d14724f704	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2a3d5-cea0-70cd-832a-d73ea8bb13de	We can clear that tomorrow morning.	2026-12-23 16:57:08+00	\N	\N	\N
01a2a1e9-c998-780d-83e7-4ab01284fa80	1	01a2a1e9-c998-7507-a33d-39e50c7b1dec	visitor	\N	\N	01a2a1e9-c998-7898-af65-a366ce725759	My kitchen sink is draining really slowly.	2026-12-23 07:59:43+00	\N	\N	\N
01a2a1e9-c998-780d-83e7-4ab01284fa80	2	01a2a1ed-ffb8-7dae-8145-3a563efbd9f0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2a1ed-ffb8-75f9-95e2-26fe9946c146	We can clear that tomorrow morning.	2026-12-23 08:04:19+00	\N	\N	\N
01a2a1ac-89e8-7d4f-bedd-81b95b1a8f75	1	01a2a1ac-89e8-7b5e-a482-666f98cfd200	visitor	\N	\N	01a2a1ac-89e8-70bd-8152-410def72e66f	Can you add two outlets in a bedroom?	2026-12-23 06:52:49+00	\N	\N	\N
01a2a1ac-89e8-7d4f-bedd-81b95b1a8f75	2	01a2a1b0-d778-7076-9199-96bf528a7c00	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2a1b0-d778-7e3b-883e-73f1dcbd6788	Yes, that takes about two hours.	2026-12-23 06:57:31+00	\N	\N	\N
01a2a415-63f8-7b22-bdff-6930539d3f05	1	01a2a415-63f8-739e-948f-4c2bca47719a	visitor	\N	\N	01a2a415-63f8-774d-ab56-c6eaec5adfad	Do you guarantee your work?	2026-12-23 18:06:35+00	\N	\N	\N
01a2a415-63f8-7b22-bdff-6930539d3f05	2	01a2a421-1810-74d5-93e8-f79ef087fe81	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2a421-1810-7097-a556-c75698073e4f	Every repair is covered for a year.	2026-12-23 18:19:22+00	\N	\N	\N
01a2a4f4-4e60-7f40-927d-84c04b91964a	1	01a2a4f4-4e60-76ea-8cf2-9802f3ff7f94	visitor	\N	\N	01a2a4f4-4e60-765e-941c-1e04587afacf	The upstairs toilet keeps running.	2026-12-23 22:10:04+00	\N	\N	\N
01a2a4f4-4e60-7f40-927d-84c04b91964a	2	01a2a4fc-b2d0-72ad-aeb3-aef343f9b779	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2a4fc-b2d0-7812-be1f-4a2bdbe29acd	That's usually a quick fix. Does Thursday work?	2026-12-23 22:19:14+00	\N	\N	\N
01a2aa43-73c8-7a5b-ad1e-2f446d5b490f	1	01a2aa43-73c8-767b-98f6-17ea0b5018c8	visitor	\N	\N	01a2aa43-73c8-745c-a41d-511d5d08e16f	The upstairs toilet keeps running.	2026-12-24 22:54:37+00	\N	\N	\N
01a2aa43-73c8-7a5b-ad1e-2f446d5b490f	2	01a2aa51-b820-7928-b8f2-0503de65a3ca	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2aa51-b820-71e5-b9cc-6042e8b17c79	That's usually a quick fix. Does Thursday work?	2026-12-24 23:10:12+00	\N	\N	\N
01a2a956-9328-7e25-ac39-198d5e048814	1	01a2a956-9328-7d0f-ad70-12f607be22e0	visitor	\N	\N	01a2a956-9328-73fb-bbc1-ea1e1f8761d8	My kitchen sink is draining really slowly.	2026-12-24 18:35:53+00	\N	\N	\N
01a2a956-9328-7e25-ac39-198d5e048814	2	01a2a95c-c518-7157-8280-7e023d00ed89	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2a95c-c518-7b2c-8ffd-eb39b8015f02	We can clear that tomorrow morning.	2026-12-24 18:42:39+00	\N	\N	\N
01a2a764-e100-7bbd-9c03-0af5d6151838	1	01a2a764-e100-7981-bf71-4e97218ce091	visitor	\N	\N	01a2a764-e100-74a0-90da-db2ee4b58fcf	My kitchen sink is draining really slowly.	2026-12-24 09:32:16+00	\N	\N	\N
01a2a764-e100-7bbd-9c03-0af5d6151838	2	01a2a76a-6af8-74b4-9a29-3474c7629f60	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2a76a-6af8-7a01-93ad-b321f803a08c	We can clear that tomorrow morning.	2026-12-24 09:38:19+00	\N	\N	\N
01a2a971-4718-75d1-9aa4-51c786736510	1	01a2a971-4718-70b5-be15-31ed1733cb2e	visitor	\N	\N	01a2a971-4718-7473-b765-4860815a88ba	The upstairs toilet keeps running.	2026-12-24 19:05:03+00	withheld_text	\N	\N
01a2a971-4718-75d1-9aa4-51c786736510	2	01a2a97c-d808-7369-bbda-a7a950046480	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2a97c-d808-7077-92a8-2485c61e2485	That's usually a quick fix. Does Thursday work?	2026-12-24 19:17:41+00	\N	\N	\N
01a2ade6-ba08-778e-8879-4e1a4a771755	1	01a2ade6-ba08-745b-974b-56e8307e4240	visitor	\N	\N	01a2ade6-ba08-773e-b46f-0dbe1ffc38e7	How much is it to replace a garbage disposal?	2026-12-25 15:51:49+00	\N	\N	\N
01a2ade6-ba08-778e-8879-4e1a4a771755	2	01a2adea-8a98-7491-bb63-149b584c3ff0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2adea-8a98-72b2-8867-0098c15c30be	Usually about $320, including the unit.	2026-12-25 15:55:59+00	\N	\N	\N
01a2ac4f-d210-730b-bb05-b9d224346bae	1	01a2ac4f-d210-704f-ba61-7b9f842dc5d7	visitor	\N	\N	01a2ac4f-d210-735f-95a1-ad86991c03fd	Could you resend my invoice?	2026-12-25 08:27:22+00	\N	\N	\N
01a2ac4f-d210-730b-bb05-b9d224346bae	2	01a2ac51-7bd8-7672-a515-f334adad7124	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2ac51-7bd8-7888-b9aa-1f0ffbfe1ef7	It's on its way to your inbox.	2026-12-25 08:29:11+00	\N	\N	\N
01a2ae7a-d030-7e92-a4d3-5db1d0340d38	1	01a2ae7a-d030-7119-b06e-2f6c39d233fd	visitor	\N	\N	01a2ae7a-d030-732c-b501-d3581e6f7acc	(Missed call) Do you guarantee your work?	2026-12-25 18:33:34+00	withheld_text	\N	\N
01a2ae7a-d030-7e92-a4d3-5db1d0340d38	2	01a2ae85-efd8-79f6-9b5c-dcb85e23d31a	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2ae85-efd8-7657-985f-277128e7fabb	Every repair is covered for a year.	2026-12-25 18:45:43+00	\N	\N	\N
01a2acd3-1788-7e67-be76-dc8bc4a07497	1	01a2acd3-1788-7c5e-a69b-475d20211089	visitor	\N	\N	01a2acd3-1788-7338-a573-02be89ada103	How much is it to replace a garbage disposal?	2026-12-25 10:50:45+00	\N	\N	\N
01a2acd3-1788-7e67-be76-dc8bc4a07497	2	01a2acda-5ed0-7655-bae3-3497518acfc4	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2acda-5ed0-75e8-9195-dedf47d1f7c0	Usually about $320, including the unit.	2026-12-25 10:58:42+00	\N	\N	\N
01a2ae76-c8f0-7b4e-ad08-318626b770b8	1	01a2ae76-c8f0-7c45-97c9-d3f533314697	visitor	\N	\N	01a2ae76-c8f0-7fcf-bc1e-73dbfc56a4c1	Do you guarantee your work?	2026-12-25 18:29:10+00	\N	\N	\N
01a2ae76-c8f0-7b4e-ad08-318626b770b8	2	01a2ae83-5f98-7a21-9382-fa8c3b577589	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2ae83-5f98-71e4-881a-0491832bc804	Every repair is covered for a year.	2026-12-25 18:42:55+00	\N	\N	\N
01a2ac63-65c8-72b9-a3cf-ad6a0b7a3b2b	1	01a2ac63-65c8-7fc7-b44a-71cf2f8aff01	visitor	\N	\N	01a2ac63-65c8-7150-b986-29a5a2319d41	Can I move my appointment to Friday?	2026-12-25 08:48:45+00	\N	\N	\N
01a2ac63-65c8-72b9-a3cf-ad6a0b7a3b2b	2	01a2ac67-0f48-7992-85d7-bf3e461fe60a	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2ac67-0f48-7d7c-beee-da3e6fbb7148	Sure. I've moved you to Friday at 10.	2026-12-25 08:52:45+00	\N	\N	\N
01a2b2f1-e130-7602-bb8c-eff02fac4ac2	1	01a2b2f1-e130-7e60-9178-f8823b490733	visitor	\N	\N	01a2b2f1-e130-722c-86fe-1b37043324d4	The upstairs toilet keeps running.	2026-12-26 15:22:06+00	\N	\N	\N
01a2b2f1-e130-7602-bb8c-eff02fac4ac2	2	01a2b2f4-cf30-7ad1-93d1-e127483b6fac	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b2f4-cf30-7644-897b-16ff304c533b	That's usually a quick fix. Does Thursday work?	2026-12-26 15:25:18+00	\N	\N	\N
01a2b337-0850-7295-8489-43a7cb71a0e7	1	01a2b337-0850-7e78-861a-47e9004271b6	visitor	\N	\N	01a2b337-0850-7109-829c-4f77af415887	Do you guarantee your work?	2026-12-26 16:37:38+00	\N	\N	\N
01a2b337-0850-7295-8489-43a7cb71a0e7	2	01a2b33b-7520-70ef-8708-12c6090b1ee0	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b33b-7520-7b9a-98e8-8d80da75b720	Every repair is covered for a year.	2026-12-26 16:42:28+00	\N	\N	\N
01a2b196-2d78-7205-b1ed-0ddf49eeb5f5	1	01a2b196-2d78-7e04-aa20-38bfa24a3a5d	visitor	\N	\N	01a2b196-2d78-7134-8673-dfb95037cec9	Can you add two outlets in a bedroom?	2026-12-26 09:02:19+00	\N	\N	\N
01a2b196-2d78-7205-b1ed-0ddf49eeb5f5	2	01a2b197-8920-798a-9c7b-76e2c85e0dbd	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b197-8920-7984-b527-58ceb30986f9	Yes, that takes about two hours.	2026-12-26 09:03:48+00	\N	\N	\N
01a2b2f7-4030-75eb-bec5-b2e4d331b9fd	1	01a2b2f7-4030-74d7-b245-1bf91bdd6fd4	visitor	\N	\N	01a2b2f7-4030-7049-bf97-f763059edd2b	The upstairs toilet keeps running.	2026-12-26 15:27:58+00	withheld_text	\N	\N
01a2b2f7-4030-75eb-bec5-b2e4d331b9fd	2	01a2b2f9-6310-7de2-b24e-3f1560b30fd4	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b2f9-6310-73d0-ae33-61814848a03e	That's usually a quick fix. Does Thursday work?	2026-12-26 15:30:18+00	\N	\N	\N
01a2b7a2-b358-785a-adae-27d32b5cced0	1	01a2b7a2-b358-7f9e-b75e-d4049673c3ff	visitor	\N	\N	01a2b7a2-b358-79c0-88ec-2108ba14958a	(Missed call) Can you add two outlets in a bedroom?	2026-12-27 13:13:43+00	withheld_text	\N	\N
01a2b7a2-b358-785a-adae-27d32b5cced0	2	01a2b7a8-1258-7014-beba-a572a82c96d9	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2b7a8-1258-7549-8e0d-cd98d3fd3377	Yes, that takes about two hours.	2026-12-27 13:19:35+00	\N	\N	\N
01a2b569-3648-780e-b2a5-b90fc9260228	1	01a2b569-3648-7c41-95c7-f0c97e9a11ae	visitor	\N	\N	01a2b569-3648-767a-94db-e7f4eec4c40b	Do you guarantee your work?	2026-12-27 02:51:41+00	withheld_text	\N	\N
01a2b569-3648-780e-b2a5-b90fc9260228	2	01a2b571-6408-7524-a92c-695f76e0544c	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b571-6408-791d-abd3-397c0834a3e3	Every repair is covered for a year.	2026-12-27 03:00:37+00	\N	\N	\N
01a2b813-5b30-78d6-b7cc-a044b4b59085	1	01a2b813-5b30-745f-8cbf-34c2b5a4b8ab	visitor	\N	\N	01a2b813-5b30-75c6-8a02-53600815f01d	My kitchen sink is draining really slowly.	2026-12-27 15:16:46+00	\N	\N	\N
01a2b813-5b30-78d6-b7cc-a044b4b59085	2	01a2b815-2820-75d7-b1c2-c1916b493e04	agent	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	01a2b815-2820-77ba-8113-3ecb36d08555	We can clear that tomorrow morning.	2026-12-27 15:18:44+00	\N	\N	\N
01a2b6b5-ced0-7f89-acd2-795687b51e0d	1	01a2b6b5-ced0-7702-91fb-579918594a3c	visitor	\N	\N	01a2b6b5-ced0-702f-8962-be200c0093ed	My kitchen sink is draining really slowly.	2026-12-27 08:54:58+00	withheld_text	\N	\N
01a2b6b5-ced0-7f89-acd2-795687b51e0d	2	01a2b6b6-8a50-7b71-85d7-8b048ccde0cb	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2b6b6-8a50-7f03-a75e-3a5931395f00	We can clear that tomorrow morning.	2026-12-27 08:55:46+00	\N	\N	\N
01a2bbb0-ec80-772c-9b7f-205351dfb7a7	1	01a2bbb0-ec80-7247-b33d-1f061f9c5392	visitor	\N	\N	01a2bbb0-ec80-7e93-98db-f2d359fe0901	Can I move my appointment to Friday?	2026-12-28 08:07:44+00	\N	\N	\N
01a2bbb0-ec80-772c-9b7f-205351dfb7a7	2	01a2bbb3-1348-7afc-8199-3d4b8c28339e	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2bbb3-1348-7987-8311-0b7df9788d1d	Sure. I've moved you to Friday at 10.	2026-12-28 08:10:05+00	\N	\N	\N
01a2bbc5-9d60-7d49-80da-2e2b2ed87f93	1	01a2bbc5-9d60-7f01-b0aa-b3a955a6ea04	visitor	\N	\N	01a2bbc5-9d60-7100-8592-dc66967eeb27	Could you resend my invoice?	2026-12-28 08:30:20+00	\N	\N	\N
01a2bbc5-9d60-7d49-80da-2e2b2ed87f93	2	01a2bbc8-9718-7016-8dbf-0f3814653bbe	agent	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	01a2bbc8-9718-7ad3-8bde-818dea650556	It's on its way to your inbox.	2026-12-28 08:33:35+00	\N	\N	\N
01a2c199-765d-7cbf-87ad-c8730aad5689	1	01a2c199-765d-79e2-a21d-c0838397a1f9	visitor	\N	\N	b692b7fb-b7c5-4341-a3a8-a8d8008846f0	Here is a photo of the leak.	2026-12-29 11:39:49.725829+00	\N	[{"id":"b692b7fb-b7c5-4341-a3a8-a8d8008846f0","kind":"photo"}]	\N
\.


--
-- Data for Name: notes; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.notes (id, conversation_id, client_note_id, author_id, body, created_at) FROM stdin;
01a2bce4-670e-77c0-8bde-33b37beb5469	01a2bcd7-917d-759f-be84-c4930e17937b	01a2c199-3c8b-74ff-bb44-7d7375c4938f	01a2bc04-f8bc-7690-8215-2d8549e2a814	Older building, panel's in the basement. Bring the extension ladder.	2026-12-28 13:43:34.926548+00
01a2c14a-9e1a-7655-975d-ad4bccf191da	01a2c142-59c2-7037-9e82-daf88e703601	01a2c199-5a56-7b26-9ebf-dd371b6e3abf	01a2bc04-f8bc-7690-8215-2d8549e2a814	It's Tom's drill. He'll be in her neighborhood tomorrow anyway.	2026-12-29 10:13:42.554573+00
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
01a2c199-765e-73be-a91a-753763a16168	new_chat	\\x0a2430316132633139392d373635652d373362652d613931612d373533373633613136313638120c0885b8ced90610888b8dda021a3730302d64646263613963306361633461386462303030303030303030303030303164662d646462636139633063616334616162612d30318201790a2430316132633139392d373635642d376362662d383761642d633837333061616435363839122430316132633139392d373635642d373965322d613231642d633038333833393761316639180122034164612a242870686f746f29204865726520697320612070686f746f206f6620746865206c65616b2e	2026-12-29 11:39:49.725829+00	2026-12-29 11:40:19.725829+00	2026-12-29 11:39:49.729394+00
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

COPY public.push_devices (id, user_id, session, endpoint, p256dh, auth, name, created_at, shown_at, failing_since) FROM stdin;
\.


--
-- Data for Name: push_keys; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.push_keys (id, private_key, public_key, created_at) FROM stdin;
1	\\x72df72ff8ab290f8b78b75fd7c48e7279e5fd46fdd82fd6a9621bf09c7b2a566	\\x04fcab797da5c15bbe37e2ac2df422ae96e0354a3fedb0fd788e91aa8f786b2064a7d06267b766c069aae45265181d8857ccbcb716d3dde4755c52b319a3ce04da	2026-12-28 09:39:32.029733+00
\.


--
-- Data for Name: recipients; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.recipients (id, name, phone, role, types, quiet_hours, "position", verified_at, disabled_reason, created_at, texts_fail, unreachable_told, user_id, opted_at, email, email_when, text_after_s) FROM stdin;
01a2bc04-f704-7504-81ec-a6a858a73630	Alex Bright	+14155552671	owner	null	null	0	2026-12-28 09:39:31.71624+00	\N	2026-12-28 09:39:31.716327+00	f	f	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	\N	never	0
01a2bc04-f93c-7e59-a5ab-2dabb539aac3	Sofia Reyes	+14155552672	manager	null	null	1	2026-12-28 09:39:32.284293+00	\N	2026-12-28 09:39:32.284312+00	f	f	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	\N	never	0
01a2bc04-f958-7dae-9f06-1eaf6c155196	Tom (new)	+14155552675	manager	null	null	4	\N	\N	2026-12-28 09:39:32.312997+00	f	f	\N	\N	\N	never	0
01a2bc04-f945-7b76-aa4c-d81844ddac5d	Shop	+14155552673	manager	["new_chat", "urgent_chat"]	null	2	2026-12-28 09:39:32.293477+00	bad_number	2026-12-28 09:39:32.293515+00	t	t	\N	\N	\N	never	0
01a2bc04-f94f-7b92-9163-784ad9259f16	After-hours line	+14155552674	manager	["urgent_chat", "offline_hours"]	null	3	2026-12-28 09:39:32.303785+00	\N	2026-12-28 09:39:32.303805+00	t	t	\N	\N	\N	never	0
\.


--
-- Data for Name: recovery_codes; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.recovery_codes (user_id, code_hash) FROM stdin;
\.


--
-- Data for Name: sender_budgets; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sender_budgets (sender, next_free_at, day, segments, circuit_until, circuit_code, told_segments, kind) FROM stdin;
call	1970-01-01 00:00:00+00	0	0	\N	\N	0	calls_with_keys
push	1970-01-01 00:00:00+00	0	0	\N	\N	0	\N
+15005550006	2026-12-29 11:39:49.769707+00	20816	58	\N	\N	0	two_way
\.


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.sessions (token_hash, user_id, conversation_id, recipient_id, created_at, expires_at, confirmed_at) FROM stdin;
\\x47f9e45ac2bf72144b3fd2b30e9f2b19b693aa76499413c722334babbf7cd2b5	01a2bc04-f8bc-7690-8215-2d8549e2a814	\N	\N	2026-12-28 09:39:32.244017+00	2027-01-12 11:01:44.249922+00	\N
\\x3a1bc9fdf4e5157219c30382df3bfa7f9adb87d3b4403cee3ef40b90cb408d97	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	\N	2026-12-28 09:39:32.131873+00	2027-01-12 11:38:47.821341+00	\N
\\x707bc4d14d70a707687b44413af9890df7f960a023606d2078618d0963e6bf6b	01a2bc04-f70e-77d7-889f-31811750d4f1	\N	\N	2026-12-29 11:39:49.91463+00	2027-01-12 11:39:49.91463+00	\N
\.


--
-- Data for Name: settings; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.settings (section, value, version, updated_at) FROM stdin;
epoch	{"epoch": "8c30c71b-d4da-43c3-a27b-20ee637220b2"}	1	2026-12-29 11:39:30.463242+00
quick_replies	[{"id": "01a2bc04-f704-7579-8d22-0bd0cfbc6839", "body": "We're on our way.", "title": "On my way"}, {"id": "01a2bc04-f704-79e6-a7eb-e39d3e467e2b", "body": "Could you send us a photo of the problem?", "title": "Please send a photo"}, {"id": "01a2bc04-f704-715e-9137-4ae07824d047", "body": "What's your address?", "title": "What's your address?"}, {"id": "01a2bc04-f704-71cf-9f2b-f0cc23479234", "body": "Thanks! We'll call you shortly.", "title": "We'll call you shortly"}, {"id": "01a2c199-3260-770d-9fb4-c9338eab03e2", "body": "A service call is $95 and covers the first half hour. We'll give you a quote before we start.", "title": "Prices"}]	2	2026-12-28 09:39:32.322242+00
site	{"widget": {"colour": "#0f6b66", "greeting": "Hi there! What can we fix for you?", "position": "end"}, "allowed_origins": ["https://www.brighthomes.example"]}	1	2026-12-28 09:39:32.332313+00
staff_reach	{"urgent": true}	1	2026-12-28 09:39:32.360522+00
notifications	{"types": ["new_chat", "urgent_chat", "offline_hours", "customer_reply", "unassigned_chat"], "country": "US", "enabled": true, "currency": "USD", "business_name": "Bright Homes", "other_scripts": "as_written", "customer_texts": {"enabled": true, "countries": [], "terms_url": "https://www.brighthomes.example/terms", "privacy_url": "https://www.brighthomes.example/privacy", "daily_cap_segments": 100}, "mail_customers": true, "acknowledge_texts": true, "price_per_segment": "0.0083", "daily_cap_segments": 500, "unassigned_after_s": 300, "require_text_consent": true, "customer_reply_after_s": 30, "visitor_may_mark_urgent": true}	2	2026-12-28 09:39:32.361538+00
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
-- Data for Name: totp; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.totp (user_id, secret, created_at, confirmed_at, last_step) FROM stdin;
\.


--
-- Data for Name: users; Type: TABLE DATA; Schema: public; Owner: -
--

COPY public.users (id, email, name, role, password_hash, created_at, disabled_at, away_until, browser_key) FROM stdin;
01a2bc04-f70e-77d7-889f-31811750d4f1	owner@brighthomes.example	Alex Bright	admin	$argon2id$v=19$m=19456,t=2,p=1$y36fvDtFobs8EwpXr64B+A$00uN1mnIZxn7AG18BkJVlps24wkvQ2Awwjo88yikkc4	2026-12-28 09:39:31.806243+00	\N	\N	\N
01a2bc04-f8bc-7690-8215-2d8549e2a814	sofia@brighthomes.example	Sofia Reyes	agent	$argon2id$v=19$m=19456,t=2,p=1$eRaA89tPk6ikSQu+AAvXUQ$6/eOg8iAk/BlC/XqL1U1AFbFRXktHQtsVkNWupJWsVc	2026-12-28 09:39:32.208466+00	\N	\N	\N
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
01a2bc3b-ea2b-7809-ae11-d97ab24f9eba	2026-12-28 11:08:33+00
01a2bcd7-917d-759f-be84-c4930e17937b	2026-12-28 13:49:34+00
01a2c018-bd13-7adb-93a8-e5f0b487821f	2026-12-29 04:54:37+00
01a2c0eb-593c-783c-b2fd-91f855e31585	2026-12-29 08:43:40+00
01a2c0bd-8e7e-72d7-a64b-fe616a51b5e5	2026-12-29 09:15:40+00
01a2c142-59c2-7037-9e82-daf88e703601	2026-12-29 10:50:42.895185+00
01a2c173-d57c-7252-8a8e-766f2e78b9fb	2026-12-29 11:04:44.598937+00
01a2c169-bf1e-72f8-ae68-242debc6a7b4	2026-12-29 11:09:45.860304+00
01a2c181-9ad6-77e9-96e4-cec1c6f8e1f5	2026-12-29 11:31:47.052343+00
01a2c18f-58ba-7f1a-8a24-29e7c3bf42dc	2026-12-29 11:31:47.052343+00
01a2c195-c30f-7707-94b0-a4e18b3ba27a	2026-12-29 11:38:47.358059+00
01a2c198-8487-7874-b812-c1a5fba2ee24	2026-12-29 11:41:48.087259+00
01a2c199-765d-7cbf-87ad-c8730aad5689	2026-12-29 11:42:50.030333+00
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
-- Name: messages_by_word; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX messages_by_word ON public.messages USING gin (to_tsvector('simple'::regconfig, body)) WITH (gin_pending_list_limit='16384');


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
-- Name: sessions_by_user; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_by_user ON public.sessions USING btree (user_id) WHERE (user_id IS NOT NULL);


--
-- Name: sessions_expiry; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX sessions_expiry ON public.sessions USING btree (expires_at);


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
-- Name: totp totp_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.totp
    ADD CONSTRAINT totp_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--



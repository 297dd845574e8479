// @generated from openapi/admin-api.json by `npm run generate`. Do not edit.

export interface paths {
    "/api/v1/audit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the audit log
         * @description For admins.
         */
        get: operations["list_audit"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List conversations
         * @description For agents and admins.
         */
        get: operations["list_conversations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show a conversation
         * @description For agents and admins.
         */
        get: operations["show_conversation"];
        put?: never;
        post?: never;
        /**
         * Delete a conversation
         * @description Its messages, notes, texts and links go with it, and events about it that are on their way or were set aside. Texts that wait
         *     are not sent. It cannot be undone. What was texted stays on the phones, and in the provider's log.
         *
         *     For admins.
         */
        delete: operations["delete_conversation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/assign": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Assign a conversation
         * @description A colleague is texted: at once, or after two minutes if they have the panel open and do not claim it. Quiet hours hold.
         *
         *     For agents and admins.
         */
        post: operations["assign_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/block": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Block a conversation
         * @description It is closed, and what the visitor writes later is kept and rings nobody. If it began by text, that number is blocked too.
         *     Reopening, claiming, assigning or answering it undoes both.
         *
         *     For agents and admins.
         */
        post: operations["block_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/claim": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Claim a conversation
         * @description For agents and admins.
         */
        post: operations["claim_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Close a conversation
         * @description For agents and admins.
         */
        post: operations["close_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/contact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Correct a customer's details
         * @description The next answer goes to the new number; earlier ones are not sent again. Links that the old one got open nothing any more.
         *
         *     For agents and admins.
         */
        put: operations["edit_contact"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/end-wait": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Say that a customer need not be answered
         * @description The conversation stays open; the customer waits again as soon as they write again.
         *
         *     For agents and admins.
         */
        post: operations["end_wait"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Withdraw the links to a conversation
         * @description For agents and admins.
         */
        delete: operations["revoke_links"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/messages": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a conversation's messages
         * @description For agents and admins.
         */
        get: operations["list_messages"];
        put?: never;
        /**
         * Answer a customer
         * @description For agents and admins.
         */
        post: operations["reply"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/notes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a conversation's notes
         * @description For agents and admins.
         */
        get: operations["list_notes"];
        put?: never;
        /**
         * Note something for the other agents
         * @description The visitor never sees it.
         *
         *     For agents and admins.
         */
        post: operations["add_note"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/reopen": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reopen a conversation
         * @description For agents and admins.
         */
        post: operations["reopen_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/same-customer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a customer's other conversations
         * @description Those with the same mail address or phone number.
         *
         *     For admins.
         */
        get: operations["list_same_customer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/send-now": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Text unseen answers now
         * @description Nothing is sent a second time.
         *
         *     For agents and admins.
         */
        post: operations["send_now"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{id}/timeline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show a conversation's timeline
         * @description For agents and admins.
         */
        get: operations["show_timeline"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/counts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Count conversations
         * @description For agents and admins.
         */
        get: operations["count_conversations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/dead-letters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List dead letters
         * @description For admins.
         */
        get: operations["list_dead_letters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/dead-letters/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Dismiss a dead letter
         * @description For admins.
         */
        delete: operations["dismiss_dead_letter"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/dead-letters/{id}/replay": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replay a dead letter
         * @description For admins.
         */
        post: operations["replay_dead_letter"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/doctor": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Look at everything an installation needs
         * @description For admins.
         */
        get: operations["run_doctor"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/health": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show whether notices get out
         * @description For agents and admins.
         */
        get: operations["show_health"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List invitations
         * @description For admins.
         */
        get: operations["list_invitations"];
        put?: never;
        /**
         * Invite somebody
         * @description For admins.
         */
        post: operations["invite"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Withdraw an invitation
         * @description For admins.
         */
        delete: operations["withdraw_invitation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations/accept": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Accept an invitation
         * @description Open to everybody.
         */
        post: operations["accept_invitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitations/show": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Show an invitation
         * @description Open to everybody.
         */
        post: operations["show_invitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/live": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Follow everything that happens
         * @description A WebSocket: JSON in text frames, `ClientFrame` one way and `ServerFrame` the other. `hello` is said first. The server
         *     pings every 25 s and hangs up on a client that is silent for 60 s. After a lost connection the panel reads its lists
         *     again and follows its conversations after the last number that it has; nothing is missed or repeated then.
         *
         *     Close codes: 1003 binary frame, 1007 not UTF-8, 1008 no `hello`, 1009 too big, 1012 the server restarts (come back
         *     after a random time of up to 5 s), 1013 something is away (come back later), 4401 the session has ended (log in),
         *     4408 too slow (resume at once), 4429 too many frames or connections (come back after 30 s).
         *
         *     For agents and admins.
         */
        get: operations["live"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show who is logged in
         * @description For agents and admins.
         */
        get: operations["show_me"];
        /**
         * Change one's name
         * @description For agents and admins.
         */
        put: operations["edit_me"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/availability": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Say until when one is away
         * @description For agents and admins.
         */
        put: operations["set_availability"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/passkeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List one's passkeys
         * @description For agents and admins.
         */
        get: operations["list_passkeys"];
        put?: never;
        /**
         * Add a passkey
         * @description For agents and admins.
         */
        post: operations["add_passkey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/passkeys/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Remove a passkey
         * @description For agents and admins.
         */
        delete: operations["remove_passkey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/passkeys/begin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to add a passkey
         * @description For agents and admins.
         */
        post: operations["begin_passkey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Change one's password
         * @description For agents and admins.
         */
        put: operations["change_password"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List one's sessions
         * @description For agents and admins.
         */
        get: operations["list_sessions"];
        put?: never;
        post?: never;
        /**
         * Log out everywhere
         * @description For agents and admins.
         */
        delete: operations["log_out_everywhere"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/sessions/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Log out one browser
         * @description For agents and admins.
         */
        delete: operations["end_session"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/totp": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to use an authenticator app
         * @description For agents and admins.
         */
        post: operations["begin_totp"];
        /**
         * Stop using the authenticator app
         * @description For agents and admins.
         */
        delete: operations["end_totp"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/totp/confirm": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Confirm the authenticator app
         * @description For agents and admins.
         */
        post: operations["confirm_totp"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/default-urgent-words": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show the urgent words that Deskbell brings along
         * @description By language. For whoever has changed theirs and wants to go back.
         *
         *     For agents and admins.
         */
        get: operations["show_default_urgent_words"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/deliveries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List deliveries
         * @description For agents and admins.
         */
        get: operations["list_deliveries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/deliveries/{id}/acknowledge": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Acknowledge a text that may not have arrived
         * @description For agents and admins.
         */
        post: operations["acknowledge_delivery"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview the text of a notice
         * @description For agents and admins.
         */
        post: operations["preview_notice"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/recipients": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List recipients
         * @description For agents and admins.
         */
        get: operations["list_recipients"];
        put?: never;
        /**
         * Add a recipient
         * @description For admins.
         */
        post: operations["add_recipient"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/recipients/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Remove a recipient
         * @description For admins.
         */
        delete: operations["remove_recipient"];
        options?: never;
        head?: never;
        /**
         * Change a recipient
         * @description For admins.
         */
        patch: operations["edit_recipient"];
        trace?: never;
    };
    "/api/v1/notifications/recipients/order": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Order the recipients
         * @description For admins.
         */
        put: operations["order_recipients"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/recipients/parse-phone": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Read a phone number
         * @description For admins.
         */
        post: operations["parse_phone"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show the notification settings
         * @description For agents and admins.
         */
        get: operations["show_settings"];
        /**
         * Change the notification settings
         * @description For admins.
         */
        put: operations["save_settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/spend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show what was spent
         * @description For agents and admins.
         */
        get: operations["show_spend"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a test notification
         * @description For admins.
         */
        post: operations["send_test"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/test/{event_id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show how far a test notification has come
         * @description For admins.
         */
        get: operations["show_test"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/quick-replies": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show the quick replies
         * @description For agents and admins.
         */
        get: operations["show_quick_replies"];
        /**
         * Change the quick replies
         * @description For admins.
         */
        put: operations["save_quick_replies"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Log in
         * @description Open to everybody.
         */
        post: operations["log_in"];
        /**
         * Log out
         * @description For agents and admins.
         */
        delete: operations["log_out"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session/confirm": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Confirm who one is
         * @description For agents and admins.
         */
        post: operations["confirm_session"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session/passkey": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Log in with a passkey
         * @description Open to everybody.
         */
        post: operations["log_in_with_passkey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/session/passkey/begin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to log in with a passkey
         * @description Open to everybody.
         */
        post: operations["begin_passkey_login"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/setup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show whether the first user is still to be made
         * @description Open to everybody.
         */
        get: operations["show_setup"];
        put?: never;
        /**
         * Make the first user
         * @description Open to everybody.
         */
        post: operations["finish_setup"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/silenced": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List blocked numbers
         * @description For agents and admins.
         */
        get: operations["list_blocked_numbers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/silenced/{number}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Block a number
         * @description The chats that it began are blocked too. It begins no new one, and gets no texts.
         *
         *     For agents and admins.
         */
        put: operations["block_number"];
        post?: never;
        /**
         * Unblock a number
         * @description Its chats ring again. If it has sent STOP, that still holds.
         *
         *     For agents and admins.
         */
        delete: operations["unblock_number"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/site": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show the chat on websites
         * @description For agents and admins.
         */
        get: operations["show_site"];
        /**
         * Change the chat on websites
         * @description For admins.
         */
        put: operations["save_site"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/site/installations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List where the chat was seen
         * @description For agents and admins.
         */
        get: operations["list_installations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/site/snippet": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Show what puts the chat on a website
         * @description For agents and admins.
         */
        get: operations["show_snippet"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List users
         * @description For agents and admins.
         */
        get: operations["list_users"];
        put?: never;
        /**
         * Add a user
         * @description For admins.
         */
        post: operations["add_user"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change a user
         * @description For admins.
         */
        patch: operations["edit_user"];
        trace?: never;
    };
    "/api/v1/users/{id}/reset": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Let a user choose a new password
         * @description For admins.
         */
        post: operations["reset_user"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description Who comes. */
        AcceptInvitation: {
            /** @description If the one in the invitation is wrong. A reset leaves the name as it is. */
            name?: string | null;
            /**
             * Format: password
             * @description 8 characters to 256 bytes, and none of the first that are guessed.
             */
            password: string;
            /** @description What stands behind `/invite#`. */
            token: string;
        };
        /** @description A note. */
        AddNote: {
            /** @description 1 to 4,000 characters. */
            body: string;
            /** @description Chosen by the client, so that a repeated request is recognised. */
            client_note_id: components["schemas"]["ClientNoteId"];
        };
        /** @description The answer of `navigator.credentials.create()`. */
        AddPasskey: {
            challenge_id: components["schemas"]["ChallengeId"];
            /** @description `RegistrationResponseJSON` (WebAuthn, level 3): `credential.toJSON()`. */
            credential: Record<string, never>;
            /**
             * @description What to call it.
             * @example Phone
             */
            name: string;
        };
        /** @description A recipient to add. */
        AddRecipient: {
            /** @description Where mails go. They hold the same links as texts. */
            email?: string | null;
            email_when?: components["schemas"]["MailWhen"];
            name: string;
            /**
             * @description As people write it; without + it is a number of the default country.
             * @example +1 415 555 2671
             */
            phone: string;
            quiet_hours?: components["schemas"]["QuietHours"] | null;
            role: components["schemas"]["RecipientRole"];
            /** @description The types they want; null is all that are switched on. */
            types?: components["schemas"]["NoticeType"][] | null;
            user_id?: components["schemas"]["UserId"] | null;
            /** @description Whether you confirm that the number is theirs. */
            verified?: boolean;
        };
        /**
         * @description What they are to the company.
         * @enum {string}
         */
        AddresseeRole: "owner" | "manager" | "customer";
        /** @description A user to add. */
        AddUser: {
            email: string;
            name: string;
            /**
             * Format: password
             * @description 8 characters to 256 bytes, and none of the first that are guessed.
             */
            password: string;
            role: components["schemas"]["UserRole"];
        };
        /** @description Who is to have it. */
        Assign: {
            recipient_id?: components["schemas"]["RecipientId"] | null;
            user_id?: components["schemas"]["UserId"] | null;
        };
        /** @description One request to the provider. */
        Attempt: {
            /** Format: int32 */
            code?: number | null;
            ended_at?: components["schemas"]["Timestamp"] | null;
            id: components["schemas"]["AttemptId"];
            /**
             * Format: int32
             * @description From 1.
             */
            number: number;
            outcome?: components["schemas"]["AttemptOutcome"] | null;
            /**
             * Format: int32
             * @description How many segments it is billed as.
             */
            segments: number;
            /** @description The provider's id. */
            sid?: string | null;
            started_at: components["schemas"]["Timestamp"];
            /** @description The provider's last word. */
            status?: string | null;
            /** @description The text, for an admin; absent too when one of its customers was deleted. */
            text?: string | null;
        };
        /**
         * Format: uuid
         * @description One request to the SMS provider on behalf of a delivery.
         */
        AttemptId: string;
        /**
         * @description How an attempt ended, as its row in the log says it.
         * @enum {string}
         */
        AttemptOutcome: "accepted" | "not_sent" | "rate_limited" | "rejected" | "ambiguous" | "interrupted" | "simulated";
        /**
         * Format: uuid
         * @description One line of the audit log.
         */
        AuditId: string;
        /** @description A line of the audit log. */
        AuditLine: {
            /** @example settings.update */
            action: string;
            /** @description A mail address, or what it was instead of a user. */
            actor: string;
            actor_id?: components["schemas"]["UserId"] | null;
            at: components["schemas"]["Timestamp"];
            /** @description What changed; never a secret. */
            detail: Record<string, never>;
            id: components["schemas"]["AuditId"];
            /** @example settings:notifications */
            target: string;
        };
        /** @description A page of the audit log. */
        AuditPage: {
            entries: components["schemas"]["AuditLine"][];
            /** @description Leads to the next page; null on the last. */
            next_cursor?: string | null;
        };
        /**
         * @description Who wrote a message.
         * @enum {string}
         */
        Author: "visitor" | "agent";
        /** @description One's password. */
        BeginPasskey: {
            /** Format: password */
            password: string;
        };
        BlockedNumber: {
            blocked_at: components["schemas"]["Timestamp"];
            /** @example +14155550199 */
            phone: string;
        };
        BlockedNumbers: {
            numbers: components["schemas"]["BlockedNumber"][];
        };
        /**
         * Format: uuid
         * @description A challenge that a passkey is to answer.
         */
        ChallengeId: string;
        /** @description Both passwords. */
        ChangePassword: {
            /** Format: password */
            current: string;
            /**
             * Format: password
             * @description 8 characters to 256 bytes, and none of the first that are guessed.
             */
            new: string;
        };
        /** @description What was found about one thing. */
        Check: {
            /** @example Twilio account */
            name: string;
            /** @description What to do about it. */
            remedy?: string | null;
            status: components["schemas"]["CheckStatus"];
            /** @description What was found. */
            title: string;
        };
        /**
         * @description How a thing stands.
         * @enum {string}
         */
        CheckStatus: "ok" | "warning" | "failed";
        /** @description What a panel sends. */
        ClientFrame: {
            /** @enum {string} */
            type: "hello";
        } | {
            /**
             * Format: int64
             * @description The number of the last message that the panel has; 0 for none.
             */
            after_seq: number;
            /** @description Which. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "follow";
        } | {
            /** @description Which. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "unfollow";
        } | {
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "typing";
        } | {
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /**
             * Format: int64
             * @description The number.
             */
            seq: number;
            /** @enum {string} */
            type: "seen";
        } | {
            conversation_id: components["schemas"]["ConversationId"] | null;
            /** @enum {string} */
            type: "looking";
        };
        /**
         * Format: uuid
         * @description Chosen by the client that sends a message, so that a repeated request is recognised.
         */
        ClientMessageId: string;
        /**
         * Format: uuid
         * @description Chosen by the client that writes a note, so that a repeated request is recognised.
         */
        ClientNoteId: string;
        /** @description One of the two. */
        ConfirmSession: {
            passkey?: components["schemas"]["LogInWithPasskey"] | null;
            /**
             * Format: password
             * @description One's password.
             */
            password?: string | null;
        };
        /** @description A code of the app. */
        ConfirmTotp: {
            /** @example 287082 */
            code: string;
        };
        /** @description A conversation. */
        Conversation: {
            assignee?: components["schemas"]["Person"] | null;
            /** @description Whether it stays closed and rings nobody, whatever the visitor writes. */
            blocked: boolean;
            closed_at?: components["schemas"]["Timestamp"] | null;
            created_at: components["schemas"]["Timestamp"];
            /** @description As the customer wrote it; unchecked. */
            email?: string | null;
            /**
             * @description To write to them: the mail address in `email`.
             * @example mailto:ada@example.com
             */
            email_uri?: string | null;
            first_reply_at?: components["schemas"]["Timestamp"] | null;
            /** @description There from when a colleague hands it over until whoever got it claims it. */
            hand_over?: components["schemas"]["HandOver"];
            /** @description In the results of a search: the latest message that has the text, else the latest note. */
            hit?: components["schemas"]["Hit"];
            id: components["schemas"]["ConversationId"];
            last_message_at: components["schemas"]["Timestamp"];
            /**
             * Format: int64
             * @description Number of the last message.
             */
            last_seq: number;
            /** @description BCP 47. */
            locale?: string | null;
            /** @description What the customer calls themselves; a stranger's text, to be shown as text. */
            name?: string | null;
            /** @description Where they wrote from; a stranger's text. */
            page_url?: string | null;
            /** @description As the customer wrote it; unchecked. */
            phone?: string | null;
            /**
             * @description To call them: the number in `phone`, in E.164 form where it is known which one is meant, without an extension.
             * @example tel:+14155552671
             */
            phone_uri?: string | null;
            preview?: components["schemas"]["Preview"] | null;
            reach: components["schemas"]["Reach"];
            /**
             * Format: int32
             * @description How often people were told again that the customer waits.
             */
            reminders: number;
            /**
             * Format: int64
             * @description Number of the last message that the company has seen; 0 for none.
             */
            seen_by_agent: number;
            /**
             * Format: int64
             * @description Number of the last message that the visitor has seen; 0 for none.
             */
            seen_by_visitor: number;
            status: components["schemas"]["ConversationStatus"];
            /** @description Who looks after it by the link in a text message, by name, while no user has it. */
            taker?: string | null;
            urgent_since?: components["schemas"]["Timestamp"] | null;
            visitor_left_at?: components["schemas"]["Timestamp"] | null;
            /** @description Whether the customer has a page of the website open, and so reads an answer as it comes. */
            visitor_online: boolean;
            waiting_since?: components["schemas"]["Timestamp"] | null;
        };
        /** @description How many conversations there are that are not closed. */
        ConversationCounts: {
            /**
             * Format: int64
             * @description All others.
             */
            answered: number;
            /**
             * Format: int64
             * @description That the caller has.
             */
            mine: number;
            /**
             * Format: int64
             * @description That nobody has.
             */
            unassigned: number;
            /** Format: int64 */
            urgent: number;
            /**
             * Format: int64
             * @description Whose customer waits for an answer.
             */
            waiting: number;
        };
        /**
         * Format: uuid
         * @description A chat between one visitor and the company.
         */
        ConversationId: string;
        /** @description A page of the inbox. */
        ConversationPage: {
            conversations: components["schemas"]["Conversation"][];
            /** @description Leads to the next page; null on the last. */
            next_cursor?: string | null;
        };
        /**
         * @description Where a conversation stands.
         * @enum {string}
         */
        ConversationStatus: "waiting" | "open" | "closed";
        /** @description An amount of money. */
        Cost: {
            /**
             * @description As a decimal number.
             * @example 0.0083
             */
            amount: string;
            /** @example USD */
            currency: string;
        };
        /** @description Texts to customers who have not seen an answer. */
        CustomerTexts: {
            /** @description Countries (ISO 3166) whose numbers are texted beside the company's own; at most 50. */
            countries: string[];
            /**
             * Format: int32
             * @description Most segments a day, counted apart from those to recipients; at most 10,000.
             */
            daily_cap_segments: number;
            /** @description Whether they are sent. */
            enabled: boolean;
            /** @description Its privacy policy, likewise. */
            privacy_url?: string | null;
            /** @description The company's terms. Carriers in the United States and Canada want them linked where a number is asked for. */
            terms_url?: string | null;
        };
        /** @description A message that could not be handled. */
        DeadLetter: {
            event_id?: components["schemas"]["EventId"] | null;
            id: components["schemas"]["DeadLetterId"];
            /** @description The event's name, as the broker knew it. */
            name: string;
            /** @description Why it could not be handled. */
            reason: string;
            received_at: components["schemas"]["Timestamp"];
            size_bytes: number;
        };
        /**
         * Format: uuid
         * @description A message from the broker that could not be handled.
         */
        DeadLetterId: string;
        /** @description The latest of them. */
        DeadLetters: {
            dead_letters: components["schemas"]["DeadLetter"][];
        };
        /** @description Who was told, as known then. */
        DeliveredTo: {
            id?: components["schemas"]["RecipientId"] | null;
            name: string;
            /** @description E.164, or the address of a mail; masked for an agent. */
            phone: string;
            role: components["schemas"]["AddresseeRole"];
        };
        /** @description A notice to one recipient. */
        Delivery: {
            acknowledged_at?: components["schemas"]["Timestamp"] | null;
            attempts: components["schemas"]["Attempt"][];
            /**
             * Format: int32
             * @description The provider's error code, where there is one for the reason.
             * @example 30034
             */
            code?: number | null;
            conversation_id?: components["schemas"]["ConversationId"] | null;
            created_at: components["schemas"]["Timestamp"];
            due_at: components["schemas"]["Timestamp"];
            event_id: components["schemas"]["EventId"];
            explanation?: components["schemas"]["Explanation"] | null;
            id: components["schemas"]["DeliveryId"];
            kind: components["schemas"]["NoticeKind"];
            /** @description `twilio`, `dry_run` or `mail`. */
            provider: string;
            reason?: components["schemas"]["DeliveryReason"] | null;
            recipient?: components["schemas"]["DeliveredTo"] | null;
            resend?: components["schemas"]["Resend"] | null;
            state: components["schemas"]["DeliveryState"];
            /** @description How far it came, in one word for people. */
            step: components["schemas"]["Step"];
            /** @description When it came to stand where it stands. */
            updated_at: components["schemas"]["Timestamp"];
        };
        /**
         * Format: uuid
         * @description One notice that is due to one recipient.
         */
        DeliveryId: string;
        /** @description A page of the log. */
        DeliveryPage: {
            deliveries: components["schemas"]["Delivery"][];
            /** @description Leads to the next page; null on the last. */
            next_cursor?: string | null;
        };
        /**
         * @description Why a notice was not sent, is not sent yet, or did not arrive.
         * @enum {string}
         */
        DeliveryReason: "no_recipients" | "same_number" | "recipient_disabled" | "switched_off" | "unverified" | "type_off" | "recipient_removed" | "answered" | "overtaken" | "taken_up" | "many_chats" | "daily_cap" | "too_old" | "not_sent" | "rate_limited" | "configuration" | "provider_daily_limit" | "bad_number" | "opted_out" | "not_allowed" | "refused" | "no_clear_answer" | "interrupted" | "looking_up" | "not_found" | "never_found" | "provider_silent" | "carrier_busy" | "carrier_refused" | "seen" | "no_number" | "not_textable" | "country" | "own_number" | "silenced" | "wrong_number" | "number_limit" | "new_numbers_limit" | "customer_cap" | "customer_texts_off" | "text_arrived" | "mail_off" | "bad_address" | "wrong_address" | "unsubscribed" | "mail_limit" | "blocked" | "kept_for_answers" | "chat_number_failed";
        /**
         * @description Where a delivery stands.
         * @enum {string}
         */
        DeliveryState: "ready" | "sending" | "ambiguous" | "accepted" | "sent" | "delivered" | "undelivered" | "failed" | "unknown" | "suppressed" | "simulated";
        /** @description What was found. */
        Diagnosis: {
            checks: components["schemas"]["Check"][];
        };
        /**
         * @description Why a number cannot be texted any more.
         * @enum {string}
         */
        DisabledReason: "opted_out" | "bad_number";
        /** @description What is absent stays as it is; an empty text removes it. */
        EditContact: {
            email?: string | null;
            name?: string | null;
            phone?: string | null;
        };
        /** @description What one may change about oneself. */
        EditMe: {
            /** @description As colleagues and visitors see it. */
            name: string;
        };
        /** @description What to change. */
        EditRecipient: {
            /** @description null switches the recipient on again; nothing else can be written. */
            disabled_reason?: string | null;
            /** @description null removes it. Replacing or removing an address withdraws the links that were sent to this recipient. */
            email?: string | null;
            email_when?: components["schemas"]["MailWhen"] | null;
            name?: string | null;
            phone?: string | null;
            /** Format: int32 */
            position?: number | null;
            quiet_hours?: components["schemas"]["QuietHours"] | null;
            role?: components["schemas"]["RecipientRole"] | null;
            /** @description null is all that are switched on. */
            types?: components["schemas"]["NoticeType"][] | null;
            user_id?: components["schemas"]["UserId"] | null;
            /** @description Whether you confirm that the number is theirs. */
            verified?: boolean | null;
        };
        /** @description What to change; what is left out stays. */
        EditUser: {
            /** @description False: they may not log in, and are logged out everywhere. */
            active?: boolean | null;
            name?: string | null;
            role?: components["schemas"]["UserRole"] | null;
            /**
             * @description True: their phone is not texted any more until its number is confirmed again, and its links are withdrawn. Left out,
             *     that is so for whoever may not log in any more.
             */
            stop_texts?: boolean | null;
        };
        /** @description One's password. */
        EndTotp: {
            /** Format: password */
            password: string;
        };
        /**
         * Format: uuid
         * @description Something that happened and that somebody may have to be told about.
         */
        EventId: string;
        /** @description Plain words. */
        Explanation: {
            /** @description What can be done about it. */
            remedy: string;
            /** @description What happened. */
            title: string;
        };
        /** @description What is wrong with one field of a request. */
        FieldProblem: {
            /**
             * @description What is expected of it.
             * @example must have 1 to 4000 characters
             */
            message: string;
            /**
             * @description Where the field stands: a JSON pointer (RFC 6901) into the body, or the parameter's name.
             * @example /body
             */
            pointer: string;
        };
        /** @description The first user and the business. */
        FinishSetup: {
            /** @example Acme Plumbing */
            business_name: string;
            /** @description What stands behind `/setup#` in the log of the service. */
            code: string;
            /**
             * @description The country of telephone numbers that are written without one: two letters (ISO 3166).
             * @example US
             */
            country?: string | null;
            /** @example owner@example.com */
            email: string;
            name: string;
            /**
             * Format: password
             * @description 8 characters to 256 bytes, and none of the first that are guessed.
             */
            password: string;
            /**
             * @description Where the company is, as an IANA name.
             * @example America/New_York
             */
            time_zone?: string | null;
        };
        HandOver: {
            by: components["schemas"]["Person"];
            /** @description Another one for each handing over. */
            id: components["schemas"]["EventId"];
        };
        /** @description How the notices stand. */
        Health: {
            /** @description Whether the broker takes events. */
            broker_ready: boolean;
            circuit_open_until?: components["schemas"]["Timestamp"] | null;
            /**
             * Format: int64
             * @description Messages that could not be handled: `GET /api/v1/dead-letters`.
             */
            dead_letters: number;
            /** Format: double */
            oldest_due_age_s?: number | null;
            oldest_due_at?: components["schemas"]["Timestamp"] | null;
            /**
             * Format: int64
             * @description Notices that wait for the next day, as the daily cap is reached.
             */
            over_cap: number;
            /**
             * @description `ok`, or `alarm` when the database takes nothing new, a service is missing, a due notice is too old, sms-notifier takes up no events, texts are held back, nobody can be texted, no phone can open the links in texts, or the broker is away.
             * @example ok
             */
            status: string;
            /**
             * Format: int64
             * @description Notices of which nobody knows whether they arrived.
             */
            unknown: number;
            /**
             * Format: int64
             * @description Events that the broker has not taken yet.
             */
            unpublished: number;
            /**
             * Format: int64
             * @description Notices that are due and not settled.
             */
            unsettled: number;
            /** @description The same for people: a sentence for each part. */
            words: components["schemas"]["HealthItem"][];
        };
        /** @description How one part stands, in words for people. */
        HealthItem: {
            part: components["schemas"]["Part"];
            /** @description What to do about it. */
            remedy?: string | null;
            status: components["schemas"]["HealthStatus"];
            title: string;
        };
        /**
         * @description How a part stands.
         * @enum {string}
         */
        HealthStatus: "ok" | "warning" | "alarm";
        /** @description Where a text was found. All of it is to be shown as text. */
        Hit: {
            /** @description The words after it. */
            after: string;
            /** @description A few words before it. */
            before: string;
            /** @description What was found, as it is written there. */
            found: string;
            /** @description Whether it stands in a note, and not in a message. */
            in_note: boolean;
        };
        /** @description A website that has loaded the chat. */
        Installation: {
            /** @description Whether its pages could use the chat when it was last seen. */
            allowed: boolean;
            first_seen_at: components["schemas"]["Timestamp"];
            /** @description To the minute. */
            last_seen_at: components["schemas"]["Timestamp"];
            /** @example https://www.example.com */
            origin: string;
        };
        /** @description Where the chat was seen; at most 100 websites. */
        Installations: {
            installations: components["schemas"]["Installation"][];
        };
        /** @description Somebody who may become a user. */
        Invitation: {
            created_at: components["schemas"]["Timestamp"];
            email: string;
            /** @description May lie in the past; then invite them again. */
            expires_at: components["schemas"]["Timestamp"];
            id: components["schemas"]["InvitationId"];
            name: string;
            role: components["schemas"]["UserRole"];
        };
        /**
         * Format: uuid
         * @description A link that makes a user of the panel, or gives one a new password.
         */
        InvitationId: string;
        /** @description A link to hand to the one who is invited. */
        InvitationLink: {
            expires_at: components["schemas"]["Timestamp"];
            id: components["schemas"]["InvitationId"];
            /**
             * @description Shown this once.
             * @example https://panel.example/invite#…
             */
            url: string;
        };
        /**
         * @description What using the link does.
         * @enum {string}
         */
        InvitationPurpose: "invitation" | "reset";
        /** @description Those who have not come yet. */
        Invitations: {
            /** @description The newest first. */
            invitations: components["schemas"]["Invitation"][];
        };
        /** @description Whom the link is for. */
        InvitationShown: {
            business_name: string;
            email: string;
            name: string;
            purpose: components["schemas"]["InvitationPurpose"];
        };
        /** @description Whom to invite. */
        Invite: {
            /** @example ada@example.com */
            email: string;
            name: string;
            role: components["schemas"]["UserRole"];
        };
        /** @description Who wants to log in. */
        LogIn: {
            /**
             * @description Of the authenticator app, or a recovery code. Asked for by a 401 with the code `code_required`.
             * @example 287082
             */
            code?: string | null;
            /** @example admin@localhost */
            email: string;
            /** Format: password */
            password: string;
        };
        /** @description The answer of `navigator.credentials.get()`. */
        LogInWithPasskey: {
            challenge_id: components["schemas"]["ChallengeId"];
            /** @description `AuthenticationResponseJSON` (WebAuthn, level 3): `credential.toJSON()`. */
            credential: Record<string, never>;
        };
        /**
         * @description When a recipient is told by mail.
         * @enum {string}
         */
        MailWhen: "never" | "at_once" | "if_text_fails";
        /** @description The user who is logged in. */
        Me: {
            away_until?: components["schemas"]["Timestamp"] | null;
            email: string;
            id: components["schemas"]["UserId"];
            name: string;
            /**
             * Format: int64
             * @description How many passkeys they have.
             */
            passkeys: number;
            role: components["schemas"]["UserRole"];
            /** @description Whether logging in asks for the code of an authenticator app. */
            totp: boolean;
        };
        /** @description A message. */
        Message: {
            agent?: components["schemas"]["Person"] | null;
            author: components["schemas"]["Author"];
            /** @description To be shown as text, whoever wrote it. */
            body: string;
            /** @description Who wrote it by the link in a text message, by name; absent for everything else. */
            by_link?: string | null;
            client_message_id: components["schemas"]["ClientMessageId"];
            created_at: components["schemas"]["Timestamp"];
            id: components["schemas"]["MessageId"];
            /**
             * Format: int64
             * @description Its number in the conversation, from 1, without gaps.
             */
            seq: number;
            /** @description How it came; absent for the chat window and for answers. The sender of an SMS can be forged. */
            via?: components["schemas"]["Via"];
        };
        /**
         * Format: uuid
         * @description One message of a conversation.
         */
        MessageId: string;
        /** @description A page of messages. */
        Messages: {
            /** @description Whether more follow. */
            has_more: boolean;
            messages: components["schemas"]["Message"][];
        };
        /** @description A note. Visitors never see it. */
        Note: {
            author: components["schemas"]["Person"];
            /** @description To be shown as text. */
            body: string;
            client_note_id: components["schemas"]["ClientNoteId"];
            created_at: components["schemas"]["Timestamp"];
            id: components["schemas"]["NoteId"];
        };
        /**
         * Format: uuid
         * @description What agents note about a conversation among themselves.
         */
        NoteId: string;
        /** @description The latest notes. */
        Notes: {
            /** @description The latest 500, oldest first. */
            notes: components["schemas"]["Note"][];
        };
        /**
         * @description A type of notice, or a test.
         * @enum {string}
         */
        NoticeKind: "new_chat" | "urgent_chat" | "offline_hours" | "customer_reply" | "unassigned_chat" | "test_notification" | "new_link" | "chat_taken" | "daily_limit" | "recipient_unreachable" | "answer_receipt" | "customer_answer" | "customer_unreached" | "customer_receipt" | "handed_over";
        /** @description What to word; what is left out is taken from the settings, or made up. */
        NoticeToPreview: {
            body?: string | null;
            business_name?: string | null;
            customer?: string | null;
            other_scripts?: components["schemas"]["OtherScripts"] | null;
            type?: components["schemas"]["NoticeKind"] | null;
        };
        /**
         * @description A type of notice that can be switched on and off, for everyone and for each recipient.
         * @enum {string}
         */
        NoticeType: "new_chat" | "urgent_chat" | "offline_hours" | "customer_reply" | "unassigned_chat";
        /** @description Who is told what, when, and for how much. */
        NotificationSettings: {
            /** @description Whether somebody who texts the company is told "We have it", once a day. Absent: it stays as it is. */
            acknowledge_texts?: boolean;
            /** @description The company's name, as texts begin with it; 1 to 60 characters. */
            business_name: string;
            /**
             * @description The country (ISO 3166, two letters) of telephone numbers that are written without one. Absent: `DEFAULT_COUNTRY`.
             * @example US
             */
            country?: string | null;
            /**
             * @description The currency of that price (ISO 4217); `USD` if absent.
             * @example USD
             */
            currency?: string;
            /**
             * Format: int32
             * @description Seconds in which a customer's further message can be read, until people are told of it; at most 3,600, and 30 if
             *     absent. Whoever answered last from their phone is told at once.
             * @example 30
             */
            customer_reply_after_s?: number;
            /** @description Texts to customers who have not seen an answer. Absent: they stay as they are. */
            customer_texts?: components["schemas"]["CustomerTexts"];
            /**
             * Format: int32
             * @description Most segments sent in a day (UTC); at most 100,000.
             */
            daily_cap_segments: number;
            /** @description Whether anybody is texted at all. */
            enabled: boolean;
            /**
             * @description The zone in which times are said, wherever it is known from; absent: it is not, and they are said in UTC. What is written
             *     here is passed over.
             * @example America/New_York
             */
            local_time_zone?: string | null;
            /** @description Whether customers whom no text reaches get the answer by mail. Absent: it stays as it is. */
            mail_customers?: boolean;
            /**
             * @description Whether no customer is texted until terms and privacy policy are given, as in the United States and Canada. What is written
             *     here is passed over.
             */
            needs_text_terms?: boolean;
            opening_hours?: components["schemas"]["OpeningHours"] | null;
            /**
             * @description What texts say of words that are not in the Latin script: `as_written`, which may take two segments, or `named` ("New
             *     chat in Arabic"), which takes one. `as_written` if absent.
             */
            other_scripts?: components["schemas"]["OtherScripts"];
            /**
             * @description What a segment costs, from 0 to 1,000 with at most 6 digits behind the point; null: costs are not shown. At first
             *     what Twilio lists for a text within the United States, without the carriers' fees.
             * @example 0.0083
             */
            price_per_segment?: string | null;
            quiet_hours?: components["schemas"]["QuietHours"] | null;
            /**
             * @description Where the company is, as an IANA name: in this zone texts and the pages that they open say times. Absent: where the
             *     opening hours are, or else the country.
             * @example America/New_York
             */
            time_zone?: string | null;
            /** @description The types that are switched on. */
            types: components["schemas"]["NoticeType"][];
            /**
             * Format: int32
             * @description Seconds until an unanswered conversation counts as unassigned; 60 to 86,400.
             */
            unassigned_after_s: number;
            /**
             * @description Words that make a message urgent, by language. While they are those of `default-urgent-words`, a new release brings
             *     its own.
             * @example {
             *       "en": [
             *         "burst pipe"
             *       ],
             *       "es": [
             *         "fuga de gas"
             *       ]
             *     }
             */
            urgent_words: {
                [key: string]: string[];
            };
            /**
             * Format: int64
             * @description Counts changes. Write back the one you have read: if somebody was faster, nothing is changed.
             */
            version: number;
            /** @description Whether a visitor may mark a message as urgent. */
            visitor_may_mark_urgent: boolean;
        };
        /** @description Slots of local time. */
        OpeningHours: {
            /**
             * @description Dates on which no slot begins.
             * @example [
             *       "2026-12-25"
             *     ]
             */
            holidays?: string[];
            /**
             * @description An IANA name.
             * @example Europe/Berlin
             */
            time_zone: string;
            weekly: components["schemas"]["Weekly"];
        };
        /** @description All recipients, in the order wanted. */
        OrderRecipients: {
            ids: components["schemas"]["RecipientId"][];
        };
        /**
         * @description What is sent of words that are not in the Latin script.
         * @enum {string}
         */
        OtherScripts: "as_written" | "named";
        /** @description The number that is meant. */
        ParsedPhone: {
            /**
             * @description Two letters; null for numbers of no single country.
             * @example US
             */
            country?: string | null;
            /** @example +14155552671 */
            e164: string;
            /**
             * @description As its country writes it.
             * @example (415) 555-2671
             */
            national: string;
        };
        /**
         * @description A part of the system.
         * @enum {string}
         */
        Part: "database" | "broker" | "sms" | "mail" | "chat_numbers" | "notices" | "dead_letters" | "settings" | "services";
        /** @description A passkey, as its user sees it. */
        Passkey: {
            created_at: components["schemas"]["Timestamp"];
            id: components["schemas"]["PasskeyId"];
            last_used_at?: components["schemas"]["Timestamp"] | null;
            name: string;
        };
        /** @description A ceremony for `navigator.credentials`. */
        PasskeyChallenge: {
            /** @description Goes back with the answer. Good once, for five minutes. */
            challenge_id: components["schemas"]["ChallengeId"];
            /** @description `PublicKeyCredentialCreationOptionsJSON` or `PublicKeyCredentialRequestOptionsJSON` (WebAuthn, level 3). */
            options: Record<string, never>;
        };
        /**
         * Format: uuid
         * @description A passkey of a user.
         */
        PasskeyId: string;
        /** @description One's passkeys. */
        PasskeyList: {
            /** @description The first one first. */
            passkeys: components["schemas"]["Passkey"][];
        };
        /** @description A user by name. */
        Person: {
            id: components["schemas"]["UserId"];
            name: string;
        };
        /** @description Somebody who has the panel open. */
        PresentAgent: {
            away_until?: components["schemas"]["Timestamp"] | null;
            id: components["schemas"]["UserId"];
            looking_at?: components["schemas"]["ConversationId"] | null;
            name: string;
        };
        /** @description The beginning of a message. */
        Preview: {
            author: components["schemas"]["Author"];
            /** @description Up to 120 characters; to be shown as text. */
            body: string;
            /** @description Who wrote it, by name; null for customers. */
            by?: string | null;
        };
        /** @description A text as it would be sent. */
        Previewed: {
            cost?: components["schemas"]["Cost"] | null;
            encoding: components["schemas"]["SmsEncoding"];
            /**
             * Format: int32
             * @description As many fit into each of its segments.
             */
            max_in_segment: number;
            /**
             * Format: int32
             * @description How many segments it is billed as.
             */
            segments: number;
            /**
             * Format: int32
             * @description Septets in GSM-7, UTF-16 code units in UCS-2.
             */
            septets_or_units: number;
            /** @description With an example of a link. */
            text: string;
        };
        /** @description The JSON of an error answer (RFC 9457). */
        Problem: {
            /**
             * @description The kind of problem for programs; never changes its meaning.
             * @example invalid_body
             */
            code: string;
            /** @description What is wrong this time. */
            detail?: string | null;
            /** @description The fields at fault. */
            errors?: components["schemas"]["FieldProblem"][];
            /**
             * Format: int32
             * @description The HTTP status of this answer.
             * @example 422
             */
            status: number;
            /**
             * @description The kind of problem in words; the same for every problem of the kind.
             * @example The request's body is not valid
             */
            title: string;
            /**
             * @description Identifies the kind of problem: `urn:deskbell:problem:` and the code.
             * @example urn:deskbell:problem:invalid_body
             */
            type: string;
        };
        /** @description All quick replies, in their order. */
        QuickReplies: {
            /** @description At most 50. */
            replies: components["schemas"]["QuickReply"][];
            /**
             * Format: int64
             * @description Counts changes. Write back the one you have read: if somebody was faster, nothing is changed.
             */
            version: number;
        };
        /** @description A text that agents answer with at one tap. */
        QuickReply: {
            /** @description 1 to 1,000 characters. */
            body: string;
            /** @description Chosen by whoever adds it. */
            id: components["schemas"]["QuickReplyId"];
            /**
             * @description 1 to 40 characters.
             * @example On my way
             */
            title: string;
        };
        /**
         * Format: uuid
         * @description A text that agents answer with at one tap.
         */
        QuickReplyId: string;
        /** @description Slots of local time in which only urgent notices are sent. */
        QuietHours: {
            /**
             * @description An IANA name.
             * @example Europe/Berlin
             */
            time_zone: string;
            weekly: components["schemas"]["Weekly"];
        };
        /** @description Whether and how far answers follow the customer. */
        Reach: {
            at?: components["schemas"]["Timestamp"] | null;
            by?: components["schemas"]["Via"] | null;
            /** @description Whether an answer that they do not see is texted to them. */
            can_text: boolean;
            state?: components["schemas"]["ReachState"] | null;
            /** @description Why they were not reached, or cannot be, in a sentence. */
            why?: string | null;
        };
        /**
         * @description `follows`: a text or mail does, unless they read it first; `night`: it waits for the morning; `not_reached`: somebody has to call.
         * @enum {string}
         */
        ReachState: "follows" | "night" | "sending" | "sent" | "delivered" | "simulated" | "not_reached";
        /** @description Someone whose phone is texted. */
        Recipient: {
            away_until?: components["schemas"]["Timestamp"] | null;
            created_at: components["schemas"]["Timestamp"];
            disabled_reason?: components["schemas"]["DisabledReason"] | null;
            /** @description Masked for an agent. */
            email?: string | null;
            email_when: components["schemas"]["MailWhen"];
            id: components["schemas"]["RecipientId"];
            name: string;
            /**
             * @description E.164 for an admin, masked for an agent.
             * @example +14155552671
             */
            phone: string;
            /**
             * Format: int32
             * @description Place in the list.
             */
            position: number;
            quiet_hours?: components["schemas"]["QuietHours"] | null;
            role: components["schemas"]["RecipientRole"];
            /** @description Whether texts to them do not arrive: three failed, or one is held up. They are texted all the same; one that arrives ends this. */
            texts_fail: boolean;
            /** @description The types they want; null is all that are switched on. */
            types?: components["schemas"]["NoticeType"][] | null;
            user_id?: components["schemas"]["UserId"] | null;
            /** @description Whether the number was shown to be theirs. Nobody is texted before, except with a test. */
            verified: boolean;
            verified_at?: components["schemas"]["Timestamp"] | null;
        };
        /**
         * Format: uuid
         * @description Someone whose phone is texted.
         */
        RecipientId: string;
        /**
         * @description What a recipient is to the company; the owner is texted first.
         * @enum {string}
         */
        RecipientRole: "owner" | "manager";
        /** @description All recipients. */
        Recipients: {
            /** @description Whether a mail server is set up. This and what follows is absent after a change of order. */
            can_mail?: boolean;
            /** @description Whether texts are sent, and not only shown. */
            can_text?: boolean;
            /** @description The number that customers can text (E.164), if it is known. */
            company_number?: string | null;
            recipients: components["schemas"]["Recipient"][];
        };
        /** @description What to keep for the day on which the phone is lost. */
        RecoveryCodes: {
            /** @description Each logs in once in place of the app's code. Shown this once. */
            recovery_codes: string[];
        };
        /** @description An answer. */
        Reply: {
            /** @description 1 to 4,000 characters. */
            body: string;
            /** @description Chosen by the client, so that a repeated request is recognised. */
            client_message_id: components["schemas"]["ClientMessageId"];
        };
        /**
         * @description Why a notice was sent once more although an earlier message for it may exist.
         * @enum {string}
         */
        Resend: "possible_duplicate" | "after_carrier_failure";
        /** @description A link to hand to the one who has lost their password. */
        ResetLink: {
            expires_at: components["schemas"]["Timestamp"];
            /**
             * @description Shown this once.
             * @example https://panel.example/invite#…
             */
            url: string;
        };
        /** @description What was withdrawn. */
        RevokedLinks: {
            /** @description How many links were still good. */
            revoked: number;
        };
        /** @description Other conversations of the same customer. */
        SameCustomer: {
            /** @description The latest first, up to 200. */
            conversations: components["schemas"]["Conversation"][];
        };
        /** @description Whom to test. */
        SendTest: {
            recipient_id?: components["schemas"]["RecipientId"] | null;
        };
        /** @description What the server sends. */
        ServerFrame: {
            /** @description The epoch of the numbers. */
            epoch: string;
            /** @description Who is logged in. */
            me: components["schemas"]["Person"];
            /** @enum {string} */
            type: "welcome";
        } | {
            /** @description As it is now. */
            conversation: components["schemas"]["Conversation"];
            /** @enum {string} */
            type: "conversation";
        } | {
            /** @description Which. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "deleted";
        } | {
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @description The message. */
            message: components["schemas"]["Message"];
            /** @enum {string} */
            type: "message";
        } | {
            agent?: components["schemas"]["Person"] | null;
            /** @description Who. */
            author: components["schemas"]["Author"];
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "typing";
        } | {
            /** @description Which side. */
            author: components["schemas"]["Author"];
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /**
             * Format: int64
             * @description The number.
             */
            seq: number;
            /** @enum {string} */
            type: "seen";
        } | {
            conversation_id?: components["schemas"]["ConversationId"] | null;
            /** @description The event that it tells of. */
            event_id: components["schemas"]["EventId"];
            /** @enum {string} */
            type: "delivery";
        } | {
            /** @description Where. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @enum {string} */
            type: "note";
        } | {
            /** @description Each once, by name. */
            agents: components["schemas"]["PresentAgent"][];
            /** @enum {string} */
            type: "presence";
        } | {
            /** @description The kind of problem, as over HTTP. */
            code: string;
            conversation_id?: components["schemas"]["ConversationId"] | null;
            /** @description What is wrong this time. */
            detail: string;
            /** @enum {string} */
            type: "error";
        };
        /** @description A browser that is logged in. */
        Session: {
            created_at: components["schemas"]["Timestamp"];
            /** @description Whether it is the one that asks. */
            current: boolean;
            /**
             * Format: uuid
             * @description Names the session; opens nothing.
             */
            id: string;
            /** @description To a minute or so. */
            last_seen_at: components["schemas"]["Timestamp"];
        };
        /** @description Where one is logged in. */
        Sessions: {
            /** @description The newest first. */
            sessions: components["schemas"]["Session"][];
        };
        /** @description Until when. */
        SetAvailability: {
            away_until: components["schemas"]["Timestamp"] | null;
        };
        /** @description Whether there is something to set up. */
        SetupState: {
            business_name: string;
            /** @description There is no user yet. */
            needed: boolean;
        };
        /** @description What stands behind `/invite#`. */
        ShowInvitation: {
            token: string;
        };
        /** @description The chat on the company's websites. */
        Site: {
            /**
             * @description Websites whose pages may hold the chat, beside those of `ALLOWED_ORIGINS`; at most 50.
             * @example [
             *       "https://www.example.com"
             *     ]
             */
            allowed_origins: string[];
            /** @description The company's name, as customers read it and texts begin with it; 1 to 60 characters. */
            business_name: string;
            /**
             * @description The number that customers call in an emergency, as they are to read it; null: none is shown.
             * @example (415) 555-2671
             */
            emergency_phone?: string | null;
            /**
             * Format: int64
             * @description Grows with every change. Write back the one you have read: if somebody was faster, nothing is changed.
             */
            version: number;
            widget: components["schemas"]["WidgetLook"];
        };
        /** @description One slot; an end that is not after the start lies on the next day. */
        Slot: {
            /** @example 08:00 */
            from: string;
            /** @example 18:00 */
            to: string;
        };
        /**
         * @description How the characters are sent.
         * @enum {string}
         */
        SmsEncoding: "GSM-7" | "UCS-2";
        /** @description The same chat for two kinds of websites. */
        Snippet: {
            /**
             * @description One line for any page.
             * @example <script src="https://chat.example.com/widget.js" async></script>
             */
            html: string;
            /** @description Whether it works on the server's own computer only, because `PUBLIC_CHAT_URL` is `localhost`. */
            local_only: boolean;
            /** @description The chat on a page of its own: for mails, QR codes, and websites without scripts. */
            page_url: string;
            /** @description For React and Next.js. */
            react: string;
            /** @description The commands that put the package for it into a project. */
            react_install: string;
        };
        /** @description What was sent. */
        Spend: {
            /** @description The last 30 days, today among them; the earliest first. */
            days: components["schemas"]["SpentOnDay"][];
            month: components["schemas"]["SpentInMonth"];
            price_per_segment?: components["schemas"]["Cost"] | null;
            today: components["schemas"]["SpentToday"];
        };
        /** @description Since the month began. */
        SpentInMonth: {
            cost?: components["schemas"]["Cost"] | null;
            /**
             * Format: int64
             * @description Those of them that went to customers.
             */
            customer_segments: number;
            /** Format: int64 */
            segments: number;
        };
        /** @description From midnight to midnight. */
        SpentOnDay: {
            cost?: components["schemas"]["Cost"] | null;
            /**
             * Format: date
             * @example 2026-05-28
             */
            date: string;
            /** Format: int64 */
            segments: number;
        };
        /** @description Since midnight. */
        SpentToday: {
            /**
             * Format: int32
             * @description Most segments sent to recipients in a day.
             */
            cap_segments: number;
            cost?: components["schemas"]["Cost"] | null;
            /**
             * Format: int32
             * @description Most sent to customers.
             */
            customer_cap_segments: number;
            /**
             * Format: int64
             * @description Those of them that went to customers.
             */
            customer_segments: number;
            /** Format: int64 */
            segments: number;
        };
        /**
         * @description How far a notice came, as people follow it.
         * @enum {string}
         */
        Step: "queued" | "sending" | "sent" | "delivered" | "failed" | "unknown" | "not_sent" | "simulated";
        /** @description A test that is under way. */
        TestSent: {
            /** @description Names the test: see `GET /api/v1/notifications/test/{event_id}`. */
            event_id: components["schemas"]["EventId"];
        };
        /** @description How far a test has come. */
        TestStatus: {
            /** @description A text for each recipient, and their mails; none while the notifier has not heard of the test yet. */
            deliveries: components["schemas"]["Delivery"][];
            /** @description Whether nothing more is expected. Without delivery receipts a text stays `sent`, and this false. */
            done: boolean;
            event_id: components["schemas"]["EventId"];
        };
        /** @description What happened. */
        Timeline: {
            entries: components["schemas"]["TimelineEntry"][];
            /** @description Whether there is more than is shown: earlier messages and notes, or later notices and changes. */
            truncated: boolean;
        };
        /** @description Something that happened. */
        TimelineEntry: components["schemas"]["TimelineEvent"] & {
            at: components["schemas"]["Timestamp"];
        };
        TimelineEvent: {
            message: components["schemas"]["Message"];
            /** @enum {string} */
            type: "message";
        } | {
            note: components["schemas"]["Note"];
            /** @enum {string} */
            type: "note";
        } | {
            delivery: components["schemas"]["Delivery"];
            /** @enum {string} */
            type: "notice";
        } | {
            /** @example conversation.claim */
            action: string;
            /** @description A mail address, or the recipient who opened a link. */
            actor: string;
            detail: Record<string, never>;
            /** @enum {string} */
            type: "change";
        };
        /**
         * Format: date-time
         * @description An instant in UTC, written as RFC 3339, to the microsecond.
         */
        Timestamp: string;
        /** @description What an authenticator app has to know. */
        TotpSecret: {
            /** @description The same as an address, to be shown as a QR code. */
            otpauth_url: string;
            /**
             * @description In Base32, to be typed.
             * @example GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ
             */
            secret: string;
        };
        /** @description A number, as it is being typed. */
        TypedPhone: {
            /**
             * @description Without + it is a number of the default country.
             * @example (415) 555-2671
             */
            phone: string;
        };
        /** @description A user, as other users see them. */
        User: {
            /** @description Whether they may log in. */
            active: boolean;
            away_until?: components["schemas"]["Timestamp"] | null;
            created_at: components["schemas"]["Timestamp"];
            email: string;
            id: components["schemas"]["UserId"];
            last_seen_at?: components["schemas"]["Timestamp"] | null;
            name: string;
            /**
             * Format: int64
             * @description How many passkeys they have. Null to an agent.
             */
            passkeys?: number | null;
            role: components["schemas"]["UserRole"];
            /** @description Whether logging in asks for a code. Null to an agent. */
            totp?: boolean | null;
        };
        /**
         * Format: uuid
         * @description An agent or admin of the panel.
         */
        UserId: string;
        /**
         * @description What a user may do.
         * @enum {string}
         */
        UserRole: "agent" | "admin";
        /** @description All users. */
        Users: {
            users: components["schemas"]["User"][];
        };
        /**
         * @description How a customer's message came, if not through the chat window.
         * @enum {string}
         */
        Via: "text" | "mail";
        /** @description Slots by day; a day that is left out has none. */
        Weekly: {
            friday?: components["schemas"]["Slot"][];
            monday?: components["schemas"]["Slot"][];
            saturday?: components["schemas"]["Slot"][];
            sunday?: components["schemas"]["Slot"][];
            thursday?: components["schemas"]["Slot"][];
            tuesday?: components["schemas"]["Slot"][];
            wednesday?: components["schemas"]["Slot"][];
        };
        /** @description How the chat looks and speaks. */
        WidgetLook: {
            /**
             * @description The accent.
             * @example #0f6b66
             */
            colour: string;
            /** @description Whether customers are asked for their name and number before they write; false if absent: afterwards. */
            contact_first?: boolean;
            /** @description What is said before the customer has written, at most 200 characters; null: the chat's own words. */
            greeting?: string | null;
            /**
             * @description A language tag; null: the page's language.
             * @example en
             */
            locale?: string | null;
            position: components["schemas"]["WidgetPosition"];
        };
        /**
         * @description A corner of the page.
         * @enum {string}
         */
        WidgetPosition: "left" | "right" | "end";
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    list_audit: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description 1 to 200; 50 if absent. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AuditPage"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_conversations: {
        parameters: {
            query?: {
                /**
                 * @description Only those of one user: `me`, `none` (nobody's) or a user's id.
                 * @example me
                 */
                assignee?: string;
                /** @description `next_cursor` of the page before; leads on in the same order. */
                cursor?: string;
                /** @description 1 to 200; 50 if absent. */
                limit?: number;
                /**
                 * @description `true`: only those whose customer waits for an answer, also while somebody has the conversation. `false`: only the
                 *     others that are not closed.
                 */
                needs_answer?: boolean;
                /** @description `waiting` goes with `needs_answer=true` only. */
                order?: "recent" | "waiting";
                /**
                 * @description Only those whose customer's name, mail address or phone contains this, or a message or a note. Capitals and
                 *     accents do not matter.
                 */
                q?: string;
                /** @description Only those that stand there. */
                status?: components["schemas"]["ConversationStatus"];
                /** @description `true`: only urgent ones. */
                urgent?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ConversationPage"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    delete_conversation: {
        parameters: {
            query?: {
                /** @description `true`: also all other conversations of the customer, of which `/same-customer` lists the latest. */
                same_customer?: boolean;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    assign_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Assign"];
            };
        };
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    block_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    claim_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is yours. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description `already_claimed`: the detail says by whom. */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    close_conversation: {
        parameters: {
            query?: {
                /**
                 * @description Number of the last message that you have read. If the customer has written another one since and waits, nothing is
                 *     changed. Absent: it is closed whatever was written.
                 */
                seen?: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    edit_contact: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditContact"];
            };
        };
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    end_wait: {
        parameters: {
            query: {
                /** @description Number of the last message that you have read. If the customer has written another one since, nothing is changed. */
                seen: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    revoke_links: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Withdrawn. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RevokedLinks"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_messages: {
        parameters: {
            query?: {
                /** @description Only those after this number; 0 if absent. */
                after_seq?: number;
                /** @description 1 to 200; 50 if absent. */
                limit?: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Messages by number. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Messages"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    reply: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Reply"];
            };
        };
        responses: {
            /** @description It had been stored before. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Message"];
                };
            };
            /** @description Stored. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Message"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_notes: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The latest notes, oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Notes"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    add_note: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddNote"];
            };
        };
        responses: {
            /** @description It had been stored before. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Note"];
                };
            };
            /** @description Stored. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Note"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    reopen_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_same_customer: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SameCustomer"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    send_now: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The conversation, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Conversation"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_timeline: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What happened, oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Timeline"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    count_conversations: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How many are not closed. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ConversationCounts"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_dead_letters: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Those that were not replayed, newest first; at most 200. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeadLetters"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    dismiss_dead_letter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is gone. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    replay_dead_letter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description On its way once more. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    run_doctor: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What was found. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Diagnosis"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_health: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How the notices stand. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_invitations: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Those that have not been used. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitations"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    invite: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Invite"];
            };
        };
        responses: {
            /** @description The link, good for 7 days. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvitationLink"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    withdraw_invitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Withdrawn. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    accept_invitation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AcceptInvitation"];
            };
        };
        responses: {
            /** @description Logged in; the session is the cookie. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_invitation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowInvitation"];
            };
        };
        responses: {
            /** @description Whom it is for. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvitationShown"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    live: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The connection speaks WebSocket from here on. */
            101: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_me: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The user. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    edit_me: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditMe"];
            };
        };
        responses: {
            /** @description The user, as they are now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    set_availability: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetAvailability"];
            };
        };
        responses: {
            /** @description The user, as they are now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_passkeys: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PasskeyList"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    add_passkey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddPasskey"];
            };
        };
        responses: {
            /** @description Added. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Passkey"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    remove_passkey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    begin_passkey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BeginPasskey"];
            };
        };
        responses: {
            /** @description For navigator.credentials.create(). */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PasskeyChallenge"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    change_password: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangePassword"];
            };
        };
        responses: {
            /** @description Changed; log in again. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_sessions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Where one is logged in. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sessions"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    log_out_everywhere: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Logged out everywhere, here too. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    end_session: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Logged out there. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    begin_totp: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The secret; confirm it with a code. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TotpSecret"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    end_totp: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EndTotp"];
            };
        };
        responses: {
            /** @description No code is asked for; the recovery codes are void. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    confirm_totp: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ConfirmTotp"];
            };
        };
        responses: {
            /** @description From now on logging in asks for a code. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_default_urgent_words: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Words and phrases, by language. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        [key: string]: string[];
                    };
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_deliveries: {
        parameters: {
            query?: {
                /** @description Only those about this conversation. */
                conversation_id?: components["schemas"]["ConversationId"];
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description Only those of this type, or tests. */
                kind?: components["schemas"]["NoticeKind"];
                /** @description 1 to 200; 50 if absent. */
                limit?: number;
                /** @description Only those to this recipient. */
                recipient_id?: components["schemas"]["RecipientId"];
                /** @description Only those that stand there. */
                status?: components["schemas"]["DeliveryState"];
                /** @description Only those that have come this far; not together with `status`. */
                step?: components["schemas"]["Step"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeliveryPage"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    acknowledge_delivery: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Nobody is reminded of it any more. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    preview_notice: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NoticeToPreview"];
            };
        };
        responses: {
            /** @description The text. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Previewed"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_recipients: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All recipients, the owner first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Recipients"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    add_recipient: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddRecipient"];
            };
        };
        responses: {
            /** @description Added. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Recipient"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    remove_recipient: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    edit_recipient: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditRecipient"];
            };
        };
        responses: {
            /** @description The recipient, as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Recipient"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    order_recipients: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrderRecipients"];
            };
        };
        responses: {
            /** @description All recipients, as they are ordered now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Recipients"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    parse_phone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TypedPhone"];
            };
        };
        responses: {
            /** @description The number that is meant. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ParsedPhone"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_settings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The settings in force. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationSettings"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    save_settings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NotificationSettings"];
            };
        };
        responses: {
            /** @description The settings, with their new version. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationSettings"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_spend: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Today, this month and the last 30 days. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Spend"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    send_test: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SendTest"];
            };
        };
        responses: {
            /** @description Under way. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TestSent"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_test: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                event_id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How far it has come. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TestStatus"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_quick_replies: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The quick replies, in their order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QuickReplies"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    save_quick_replies: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["QuickReplies"];
            };
        };
        responses: {
            /** @description The quick replies, with their new version. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QuickReplies"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    log_in: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LogIn"];
            };
        };
        responses: {
            /** @description Logged in; the session is the cookie. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    log_out: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Logged out. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    confirm_session: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ConfirmSession"];
            };
        };
        responses: {
            /** @description For the next 10 minutes nobody asks again. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    log_in_with_passkey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LogInWithPasskey"];
            };
        };
        responses: {
            /** @description Logged in; the session is the cookie. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    begin_passkey_login: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description For navigator.credentials.get(). */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PasskeyChallenge"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_setup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Whether, and for which business. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SetupState"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    finish_setup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FinishSetup"];
            };
        };
        responses: {
            /** @description Made, and logged in; the session is the cookie. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_blocked_numbers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description At most 5,000, the latest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockedNumbers"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    block_number: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Without + it is a number of the company's country. */
                number: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Blocked. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    unblock_number: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Without + it is a number of the company's country. */
                number: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Unblocked. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_site: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The settings in force. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Site"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    save_site: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Site"];
            };
        };
        responses: {
            /** @description The settings, with their new version. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Site"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_installations: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Websites, the one seen last first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Installations"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_snippet: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description To be copied into a page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Snippet"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    list_users: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All users, the first one first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Users"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    add_user: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddUser"];
            };
        };
        responses: {
            /** @description Added. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["User"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    edit_user: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EditUser"];
            };
        };
        responses: {
            /** @description The user, as they are now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["User"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    reset_user: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The link, shown this once. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ResetLink"];
                };
            };
            /** @description Refused; the code says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
}

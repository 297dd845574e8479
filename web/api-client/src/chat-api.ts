// @generated from openapi/chat-api.json by `npm run generate`. Do not edit.

export interface paths {
    "/api/v1/conversations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Begins a conversation. */
        post: operations["start_conversation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{conversation_id}/contact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Tells how the visitor is reached. */
        get: operations["show_contact"];
        /** Gives or corrects the visitor's details. */
        put: operations["change_contact"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{conversation_id}/live": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Follows a conversation over a WebSocket: JSON in text frames, `ClientFrame` one way and `ServerFrame` the other.
         * @description `hello` is said first; then everything after its `after_seq` comes in order, without gap or repeat, and goes on as it
         *     happens. The server pings every 25 s and hangs up on a client that is silent for 60 s.
         *
         *     Close codes: 1003 binary frame, 1007 not UTF-8, 1008 no or a malformed `hello`, 1009 too big, 1012 the server
         *     restarts (come back after a random time of up to 5 s), 1013 something is away (come back later), 4401 the token does
         *     not open this conversation (do not come back), 4408 too slow (resume at once), 4429 too many frames or connections
         *     (come back after 30 s).
         */
        get: operations["follow_conversation"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/conversations/{conversation_id}/messages": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Reads the visitor's conversation. */
        get: operations["list_messages"];
        put?: never;
        /** Adds a message to the visitor's conversation. */
        post: operations["send_message"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/links/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Opens the conversation of a link. */
        post: operations["open_link"];
        /** Ends texts to the number, or mails to the address, that got a link. */
        delete: operations["decline_link"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/widget": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Tells about the company. */
        get: operations["show_widget"];
        put?: never;
        post?: never;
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
        /** @description Read as with a first message. What is absent or blank stays as it is. */
        ChangeContact: {
            /** @description Whether the sentence about texts stood under the number; kept as proof. */
            agrees_to_texts?: boolean;
            email?: string | null;
            name?: string | null;
            phone?: string | null;
        };
        /** @description What a client sends. */
        ClientFrame: {
            /**
             * Format: int64
             * @description The number of the last message that the client has; 0 for none.
             */
            after_seq: number;
            /** @description The epoch in which it got them. */
            epoch?: string | null;
            /** @description The conversation's `visitor_token`. */
            token: string;
            /** @enum {string} */
            type: "hello";
        } | {
            /** @description The text: 1 to 4,000 characters after trimming, without NUL. */
            body: string;
            /** @description Chosen by the client. */
            client_message_id: components["schemas"]["ClientMessageId"];
            /** @enum {string} */
            type: "send";
            /** @description Whether the visitor says that it is urgent. */
            urgent?: boolean;
        } | {
            /** @enum {string} */
            type: "typing";
        } | {
            /**
             * Format: int64
             * @description The number.
             */
            seq: number;
            /** @enum {string} */
            type: "seen";
        };
        /**
         * Format: uuid
         * @description Chosen by the client that sends a message, so that a repeated request is recognised.
         */
        ClientMessageId: string;
        /** @description What is known of the visitor, as it was typed. */
        Contact: {
            /**
             * @description The number to which unseen answers are texted; null if they are not.
             * @example (415) 555-2671
             */
            answers_to: string | null;
            email: string | null;
            /** @description The address to which they are mailed where no text arrives; null if they are not. */
            mails_to: string | null;
            name: string | null;
            phone: string | null;
        };
        /**
         * Format: uuid
         * @description A chat between one visitor and the company.
         */
        ConversationId: string;
        /** @description The conversation that the message began. */
        ConversationStarted: {
            /** @description Identifies the conversation. */
            conversation_id: components["schemas"]["ConversationId"];
            /** @description The message as it is stored. */
            message: components["schemas"]["Message"];
            /** @description Opens the conversation; whoever has it can read and write there. Only its hash is stored. */
            visitor_token: string;
        };
        /** @description A telephone number. */
        EmergencyPhone: {
            /**
             * @description As the company writes it.
             * @example (415) 555-2671
             */
            text: string;
            /**
             * @description To call it (RFC 3966).
             * @example tel:+14155552671
             */
            uri: string;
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
        /** @description The conversation that a link leads to. */
        LinkOpened: {
            conversation_id: components["schemas"]["ConversationId"];
            /** @description The language in which it began, a BCP 47 tag. */
            locale: string | null;
            /** @description Opens the conversation, as its first token does. The latest 20 that its links gave are good. */
            visitor_token: string;
        };
        /** @description A message of a conversation. */
        Message: {
            /** @enum {string} */
            author: "visitor" | "agent";
            /**
             * @description The text. Only ever text: show it as such.
             * @example My sink is leaking, can you come today?
             */
            body: string;
            /** @description The id that the visitor's client chose; only of the visitor's messages. */
            client_message_id?: components["schemas"]["ClientMessageId"];
            /** @description When it was stored (RFC 3339, UTC). */
            created_at: components["schemas"]["Timestamp"];
            /** @description Identifies the message. */
            id: components["schemas"]["MessageId"];
            /**
             * Format: int64
             * @description Its number in the conversation, from 1, without gaps.
             * @example 1
             */
            seq: number;
            /** @description How it came, if not through the window. `body` is empty then, unless the chat began that way. */
            via?: components["schemas"]["Via"];
        };
        /**
         * Format: uuid
         * @description One message of a conversation.
         */
        MessageId: string;
        /** @description A page of messages, ordered by `seq`. */
        MessagePage: {
            /** @description Whether there are more after the last of these. */
            has_more: boolean;
            /** @description The messages. */
            messages: components["schemas"]["Message"][];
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
        /** @description A further message. */
        SendMessage: {
            /**
             * @description The text: 1 to 4,000 characters after trimming, without NUL.
             * @example It is getting worse.
             */
            body: string;
            /** @description Chosen by the client; sent again, it means the same message. */
            client_message_id: components["schemas"]["ClientMessageId"];
            /** @description Whether the visitor says that it is urgent. */
            urgent?: boolean;
        };
        /** @description What the server sends. */
        ServerFrame: {
            /** @description The epoch of the numbers. */
            epoch: string;
            /**
             * Format: int64
             * @description The number of the last message.
             */
            last_seq: number;
            /**
             * Format: int64
             * @description Up to which number the company has seen the messages.
             */
            seen_by_agent: number;
            /**
             * Format: int64
             * @description Up to which number the visitor has.
             */
            seen_by_visitor: number;
            /** @enum {string} */
            type: "welcome";
        } | {
            /** @enum {string} */
            author: "visitor" | "agent";
            /** @description The text. Only ever text: show it as such. */
            body: string;
            /** @description The id that the visitor's client chose; only of the visitor's messages. */
            client_message_id?: components["schemas"]["ClientMessageId"];
            /** @description When it was stored (RFC 3339, UTC). */
            created_at: components["schemas"]["Timestamp"];
            /** @description Identifies the message. */
            id: components["schemas"]["MessageId"];
            /**
             * Format: int64
             * @description Its number in the conversation, from 1, without gaps.
             */
            seq: number;
            /** @enum {string} */
            type: "message";
            /** @description How it came, if not through the window. `body` is empty then, unless the chat began that way. */
            via?: components["schemas"]["Via"];
        } | {
            /** @description The id that the client chose. */
            client_message_id: components["schemas"]["ClientMessageId"];
            /** @description When it was stored (RFC 3339, UTC). */
            created_at: components["schemas"]["Timestamp"];
            /** @description Identifies the message. */
            id: components["schemas"]["MessageId"];
            /**
             * Format: int64
             * @description Its number in the conversation.
             */
            seq: number;
            /** @enum {string} */
            type: "ack";
        } | {
            /** @enum {string} */
            author: "visitor" | "agent";
            /** @enum {string} */
            type: "typing";
        } | {
            /** @enum {string} */
            author: "visitor" | "agent";
            /**
             * Format: int64
             * @description The number.
             */
            seq: number;
            /** @enum {string} */
            type: "seen";
        } | {
            /** @description Who answers. */
            agent?: string | null;
            /** @description Whether the company's phones ring for this conversation, also while it is closed. */
            alerted: boolean;
            /** @description Whether the conversation was ended; a further message opens it again. */
            closed: boolean;
            /** @description Whether the company is open. */
            open: boolean;
            open_again_at?: components["schemas"]["Timestamp"] | null;
            /** @enum {string} */
            type: "status";
        } | {
            client_message_id?: components["schemas"]["ClientMessageId"] | null;
            /** @description The kind of problem, as over HTTP. */
            code: string;
            /** @description What is wrong this time. */
            detail: string;
            /** @enum {string} */
            type: "error";
        };
        /**
         * @description A first message and what its writer says of themselves. No message is refused for such a detail: what a person typed is
         *     kept as text, within limits, and what a browser says and nobody can use is left out.
         */
        StartConversation: {
            /**
             * @description The text: 1 to 4,000 characters after trimming, without NUL.
             * @example My sink is leaking, can you come today?
             */
            body: string;
            /** @description Chosen by the client; sent again, it means the same message. */
            client_message_id: components["schemas"]["ClientMessageId"];
            /**
             * @description Where the visitor can be written to; the first 254 characters count.
             * @example maria@example.com
             */
            email?: string | null;
            /**
             * @description The visitor's language, a BCP 47 tag.
             * @example en-US
             */
            locale?: string | null;
            /**
             * @description What the visitor wants to be called; the first 100 characters count.
             * @example Maria
             */
            name?: string | null;
            /**
             * @description The page the visitor writes from: an http or https address of at most 2,048 characters.
             * @example https://example.com/plumbing
             */
            page_url?: string | null;
            /**
             * @description Where the visitor can be called, as they write it; the first 100 characters count.
             * @example (415) 555-2671, after five
             */
            phone?: string | null;
            /** @description Whether the visitor says that it is urgent. */
            urgent?: boolean;
            /** @description 32 random bytes in base64url, if the client chooses the token itself in order to retry safely. */
            visitor_token?: string | null;
        };
        /** @description Pages of the company. */
        TextTerms: {
            privacy_url: string;
            terms_url: string;
        };
        /**
         * Format: date-time
         * @description An instant in UTC, written as RFC 3339, to the microsecond.
         */
        Timestamp: string;
        /**
         * @description How a customer's message came, if not through the chat window.
         * @enum {string}
         */
        Via: "text" | "mail";
        /** @description What the chat window shows before there is a conversation. */
        WidgetInfo: {
            /** @description The ways by which an answer can follow a customer who has left. Promise no other. */
            answers_by: components["schemas"]["Via"][];
            /**
             * Format: int64
             * @description How long a first answer took lately (the median, in seconds); null when too few were given to tell.
             */
            answers_within_s: number | null;
            /**
             * @description The company's name.
             * @example Miller Plumbing
             */
            business_name: string;
            /** @description Whether name and number are asked for before the first message, and not after it. */
            contact_first: boolean;
            emergency_phone: components["schemas"]["EmergencyPhone"] | null;
            /** @description What is said before the customer has written; null: the window's own words. */
            greeting: string | null;
            /** @description Whether it is open. */
            open: boolean;
            open_again_at: components["schemas"]["Timestamp"] | null;
            /**
             * @description Digits of the shortest full telephone number in the company's country. Whoever leaves one with fewer should be asked
             *     whether it is complete, and be believed.
             * @example 10
             */
            phone_digits_min: number;
            text_terms: components["schemas"]["TextTerms"] | null;
            /** @description Whether a visitor may say that a message is urgent. */
            urgent_allowed: boolean;
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    start_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StartConversation"];
            };
        };
        responses: {
            /** @description It had been stored before; nothing changed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ConversationStarted"];
                };
            };
            /** @description Stored */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ConversationStarted"];
                };
            };
            /** @description `invalid_json`, `broken_body`: the body is not JSON in UTF-8 */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `client_message_id_conflict`: the id was used for another text or by another visitor */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `body_too_large`: more bytes than any message needs */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unsupported_media_type`: not `application/json`, or compressed */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `invalid_body`: `errors` names the fields */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`, `overloaded`: not stored as far as is known; send it again with the same ids */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_contact: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The conversation */
                conversation_id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The details */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Contact"];
                };
            };
            /** @description `invalid_query`: `errors` names the parameters */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unauthorized`: no well-formed visitor token */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `conversation_not_found`: no conversation with this id and token */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`: come again after `Retry-After` seconds */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    change_contact: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The conversation */
                conversation_id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangeContact"];
            };
        };
        responses: {
            /** @description Stored */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Contact"];
                };
            };
            /** @description `invalid_json`, `broken_body`: the body is not JSON in UTF-8 */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unauthorized`: no well-formed visitor token */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `conversation_not_found`: no conversation with this id and token */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_corrections`: number and address were replaced three times, or the number has texted */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `body_too_large`: more bytes than any message needs */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unsupported_media_type`: not `application/json`, or compressed */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `invalid_body`: `errors` names the fields */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`, `overloaded`: not stored as far as is known; send it again with the same ids */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    follow_conversation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The conversation */
                conversation_id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The connection speaks WebSocket from here on */
            101: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description `bad_handshake`: no proper WebSocket handshake (RFC 6455) */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `websocket_required`: the request asks for no WebSocket */
            426: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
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
                /** @description Only messages with a higher number. */
                after_seq?: number;
                /** @description Most messages on the page. */
                limit?: number;
                /**
                 * @description Number of the last message that the visitor has looked at. If absent, the answers on the page count as seen. Those
                 *     that are not seen are sent after the visitor.
                 */
                seen_seq?: number;
            };
            header?: never;
            path: {
                /** @description The conversation */
                conversation_id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of messages */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MessagePage"];
                };
            };
            /** @description `invalid_query`: `errors` names the parameters */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unauthorized`: no well-formed visitor token */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `conversation_not_found`: no conversation with this id and token */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`: come again after `Retry-After` seconds */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    send_message: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The conversation */
                conversation_id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SendMessage"];
            };
        };
        responses: {
            /** @description It had been stored before; nothing changed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Message"];
                };
            };
            /** @description Stored */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Message"];
                };
            };
            /** @description `invalid_json`, `broken_body`: the body is not JSON in UTF-8 */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unauthorized`: no well-formed visitor token */
            401: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `conversation_not_found`: no conversation with this id and token */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `client_message_id_conflict`: the id was used for another text or by another visitor */
            409: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `body_too_large`: more bytes than any message needs */
            413: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `unsupported_media_type`: not `application/json`, or compressed */
            415: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `invalid_body`: `errors` names the fields */
            422: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`, `overloaded`: not stored as far as is known; send it again with the same ids */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    open_link: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description What follows `/c/` in the link */
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Opened */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LinkOpened"];
                };
            };
            /** @description `invalid_query`: `errors` names the parameters */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `link_not_found`: too old, cut off, or withdrawn */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`: come again after `Retry-After` seconds */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    decline_link: {
        parameters: {
            query: {
                /** @description With `not_theirs` the number or address is also taken out of the conversation, and its links end. */
                reason: "stopped" | "not_theirs";
            };
            header?: never;
            path: {
                /** @description What follows `/c/` in the link */
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description No more texts, until it sends START */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description `invalid_query`: `errors` names the parameters */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `link_not_found`: too old, cut off, or withdrawn */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `too_many_requests`: come again after `Retry-After` seconds */
            429: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`: come again after `Retry-After` seconds */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
        };
    };
    show_widget: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The company, its hours and how fast it answers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WidgetInfo"];
                };
            };
            /** @description `origin_not_allowed`: this website may not use the chat */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            /** @description `storage_unavailable`: come again after `Retry-After` seconds */
            503: {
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

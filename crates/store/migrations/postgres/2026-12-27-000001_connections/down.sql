DROP TABLE api_tokens;
DROP TABLE outgoing;
DROP TABLE hooks;
DROP TABLE conversation_extras;

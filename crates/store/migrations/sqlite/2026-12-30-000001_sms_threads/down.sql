DROP TABLE reply_topics;
DROP INDEX sms_answers_held;
DROP TABLE sms_threads;

-- What a customer's message said about urgency: guessed, certain, withdrawn, or can_wait.
ALTER TABLE messages ADD COLUMN urgency text;

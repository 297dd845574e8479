# Copy it, fill it in, keep it out of the repository. One secret each, so that no service holds another's.
apiVersion: v1
kind: Secret
metadata:
  name: deskbell-owner
stringData:
  # The database's owner, for the migration.
  DATABASE_URL: postgres://deskbell:PASSWORD@postgres.example.internal/deskbell
---
apiVersion: v1
kind: Secret
metadata:
  name: chat-api
stringData:
  DATABASE_URL: postgres://chat_api:PASSWORD@postgres.example.internal/deskbell
  AMQP_URL: amqps://chat-api:PASSWORD@rabbitmq.example.internal/deskbell
---
apiVersion: v1
kind: Secret
metadata:
  name: admin-api
stringData:
  DATABASE_URL: postgres://admin_api:PASSWORD@postgres.example.internal/deskbell
  AMQP_URL: amqps://admin-api:PASSWORD@rabbitmq.example.internal/deskbell
  # The first start's content of the database; afterwards the panel rules.
  ADMIN_EMAIL: owner@example.com
  ADMIN_PASSWORD: PASSWORD
  OWNER_PHONE_NUMBER: "+14155552671"
---
apiVersion: v1
kind: Secret
metadata:
  name: sms-notifier
stringData:
  DATABASE_URL: postgres://sms_notifier:PASSWORD@postgres.example.internal/deskbell
  AMQP_URL: amqps://sms-notifier:PASSWORD@rabbitmq.example.internal/deskbell
  TWILIO_ACCOUNT_SID: ""
  TWILIO_AUTH_TOKEN: ""
  TWILIO_PHONE_NUMBER: ""
  MAIL_URL: ""
  MAIL_FROM: ""
---
# For all three. Without it, chats are text only.
apiVersion: v1
kind: Secret
metadata:
  name: deskbell-files
stringData:
  DESKBELL__FILES__STORE: s3://bucket/prefix
  DESKBELL__FILES__S3_ENDPOINT: https://s3.us-east-1.amazonaws.com
  DESKBELL__FILES__S3_REGION: us-east-1
  DESKBELL__FILES__S3_ACCESS_KEY: KEY
  DESKBELL__FILES__S3_SECRET_KEY: SECRET

# Copy this file to my-secrets.yaml, which Git ignores, and fill it in. Each service has its own Secret, so it can't
# read another service's credentials.
apiVersion: v1
kind: Secret
metadata:
  name: deskbell-owner
stringData:
  # The database owner, used for migrations.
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
  # For alerts, password resets, and transcripts.
  MAIL_URL: ""
  MAIL_FROM: ""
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
# To turn on attachments, create a bucket and uncomment this Secret. All three services share it.
# ---
# apiVersion: v1
# kind: Secret
# metadata:
#   name: deskbell-files
# stringData:
#   DESKBELL__FILES__STORE: s3://bucket/prefix
#   DESKBELL__FILES__S3_ENDPOINT: https://s3.us-east-1.amazonaws.com
#   DESKBELL__FILES__S3_REGION: us-east-1
#   DESKBELL__FILES__S3_ACCESS_KEY: KEY
#   DESKBELL__FILES__S3_SECRET_KEY: SECRET

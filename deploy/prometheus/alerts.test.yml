# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 5s

tests:
  - name: notification and event alerts
    interval: 5s
    input_series:
      - { series: 'notices_oldest_due_seconds{job="sms-notifier", instance="a"}', values: "0x5 6x20" }
      - { series: 'notices_oldest_due_seconds{job="sms-notifier", instance="b"}', values: "0x5 6x20" }
      - { series: 'mails_oldest_due_seconds{job="sms-notifier", instance="a"}', values: "300x5 960x20" }
      - { series: 'sms_circuit_open{job="sms-notifier", instance="a"}', values: "0x5 1x20" }
      - { series: 'notices_over_cap{job="sms-notifier", instance="a"}', values: "0x5 7x20" }
      - { series: 'recipients_none_reachable{job="sms-notifier", instance="a"}', values: "0x5 1x20" }
      - { series: 'notices_unknown{job="sms-notifier", instance="a"}', values: "0x5 2x20" }
      - { series: 'dead_letters{job="sms-notifier", instance="a"}', values: "0x5 1x20" }
      - { series: 'outbox_unpublished{job="sms-notifier", instance="a"}', values: "0x5 3x20" }
      - { series: 'events_oldest_unrecorded_seconds{job="chat-api", instance="b"}', values: "0x5 75x20" }
    alert_rule_test:
      - { eval_time: 20s, alertname: NoticeIsLate, exp_alerts: [] }
      - { eval_time: 35s, alertname: NoticeIsLate, exp_alerts: [] }
      - eval_time: 50s
        alertname: NoticeIsLate
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: A text is overdue by 6s
              action: Check that sms-notifier is running and can reach Twilio. If sending is paused, the admin panel shows why.
      - { eval_time: 20s, alertname: MailIsLate, exp_alerts: [] }
      - eval_time: 50s
        alertname: MailIsLate
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: An email is overdue by 16m 0s
              action: See the SMTP error under Settings > Health. Run `deskbell doctor` to test the login.
      - { eval_time: 30s, alertname: SmsCircuitIsOpen, exp_alerts: [] }
      - eval_time: 50s
        alertname: SmsCircuitIsOpen
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Texts are paused because Twilio rejected the account or sender
              action: See the reason in the admin panel, then fix the credentials, phone number, or account balance.
      - { eval_time: 30s, alertname: DailyLimitIsReached, exp_alerts: [] }
      - eval_time: 50s
        alertname: DailyLimitIsReached
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Daily text limit reached (7 on hold until tomorrow)
              action: Reply to the chats in Live Chat, or raise the limit under Mobile Notifications > Usage.
      - { eval_time: 30s, alertname: NobodyIsReachable, exp_alerts: [] }
      - eval_time: 50s
        alertname: NobodyIsReachable
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: No recipient can receive texts
              action: Add a phone number or fix the problems shown under Mobile Notifications > Recipients.
      - { eval_time: 20s, alertname: SendsAreUnknown, exp_alerts: [] }
      - eval_time: 50s
        alertname: SendsAreUnknown
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: Texts have an unknown status (2 unresolved)
              action: Find them under Mobile Notifications > Log and compare with the Twilio Console. Contact the recipients, then select "Mark as resolved".
      - { eval_time: 20s, alertname: DeadLettersToReplay, exp_alerts: [] }
      - eval_time: 50s
        alertname: DeadLettersToReplay
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: Events couldn't be processed (1 waiting for replay)
              action: Run `deskbell dead-letters list`, fix the cause, then run `deskbell dead-letters replay`.
      - { eval_time: 50s, alertname: EventsAreUnpublished, exp_alerts: [] }
      - eval_time: 70s
        alertname: EventsAreUnpublished
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Events aren't reaching the broker (3 waiting)
              action: Check that RabbitMQ is running and has free disk space and memory. The events are saved and will be published when it recovers.
      - { eval_time: 50s, alertname: EventsAreNotTakenUp, exp_alerts: [] }
      - eval_time: 70s
        alertname: EventsAreNotTakenUp
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: sms-notifier hasn't consumed an event from 1m 15s ago
              action: Fix any broker outage first. Then check that sms-notifier is running, and look for errors in its log.

  - name: service and broker alerts
    interval: 5s
    input_series:
      - { series: 'up{job="chat-api", instance="a"}', values: "1x60" }
      - { series: 'up{job="chat-api", instance="b"}', values: "1x5 0x60" }
      - { series: 'up{job="sms-notifier", instance="c"}', values: "1x60" }
      - { series: 'bus_connected{job="chat-api", instance="a"}', values: "1x5 0x60" }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="deskbell", queue="sms-notifier.dead"}', values: "0x5 1x60" }
      - { series: 'rabbitmq_detailed_queue_messages{vhost="deskbell", queue="sms-notifier.events"}', values: "9x60" }
      - { series: 'http_requests_total{job="chat-api", route="/api/v1/conversations", status="2xx"}', values: "0+100x60" }
      - { series: 'http_requests_total{job="chat-api", route="/api/v1/conversations", status="5xx"}', values: "0+5x60" }
      - { series: 'http_requests_total{job="sms-notifier", route="/readyz", status="5xx"}', values: "0+5x60" }
      - { series: 'http_requests_total{job="sms-notifier", route="/readyz", status="2xx"}', values: "0+5x60" }
      - { series: 'twilio_callbacks_refused_total{job="sms-notifier"}', values: "0x20 20x40" }
    alert_rule_test:
      - { eval_time: 50s, alertname: ServiceIsDown, exp_alerts: [] }
      - eval_time: 70s
        alertname: ServiceIsDown
        exp_alerts:
          - exp_labels: { severity: page, job: chat-api, instance: b }
            exp_annotations:
              summary: chat-api at b isn't responding
              action: Check the service's log.
      - { eval_time: 50s, alertname: ServiceIsMissing, exp_alerts: [] }
      - eval_time: 70s
        alertname: ServiceIsMissing
        exp_alerts:
          - exp_labels: { severity: page, job: admin-api }
            exp_annotations:
              summary: No admin-api instances are running
              action: Start the service.
      - eval_time: 70s
        alertname: BrokerIsAway
        exp_alerts:
          - exp_labels: { severity: page, job: chat-api, instance: a }
            exp_annotations:
              summary: chat-api at a is disconnected from the broker
              action: Check that RabbitMQ is running and AMQP_URL is correct.
      - { eval_time: 20s, alertname: DeadLettersWait, exp_alerts: [] }
      - eval_time: 40s
        alertname: DeadLettersWait
        exp_alerts:
          - exp_labels: { severity: ticket, vhost: deskbell, queue: sms-notifier.dead }
            exp_annotations:
              summary: The broker's dead-letter queue isn't empty (1 waiting)
              action: Run `deskbell dead-letters list`, fix the cause, then run `deskbell dead-letters replay`.
      - eval_time: 2m
        alertname: RequestsFail
        exp_alerts:
          - exp_labels: { severity: page, job: chat-api }
            exp_annotations:
              summary: 0.40 requests per second to chat-api are failing with server errors
              action: Check the service's log for errors. The database is the most common cause.
      - { eval_time: 90s, alertname: CallbacksAreRefused, exp_alerts: [] }
      - eval_time: 2m
        alertname: CallbacksAreRefused
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: Twilio callbacks have invalid signatures
              action: Check that PUBLIC_NOTIFIER_URL and TWILIO_AUTH_TOKEN match your Twilio settings. If they do, the requests may be forged.

# Alerting rules, documented in README.md and tested in alerts.test.yml.
#
# Notification gauges come from the database and are the same on every replica, so the rules use max().
groups:
  - name: notices
    rules:
      - alert: NoticeIsLate
        expr: max(notices_oldest_due_seconds) > 5
        for: 10s
        labels: { severity: page }
        annotations:
          summary: A text is overdue by {{ $value | humanizeDuration }}
          action: Check that sms-notifier is running and can reach Twilio. If sending is paused, the admin panel shows why.

      # Greylisting can delay the first email by several minutes.
      - alert: MailIsLate
        expr: max(mails_oldest_due_seconds) > 900
        labels: { severity: ticket }
        annotations:
          summary: An email is overdue by {{ $value | humanizeDuration }}
          action: See the SMTP error under Settings > Health. Run `deskbell doctor` to test the login.

      - alert: SmsCircuitIsOpen
        expr: max(sms_circuit_open) == 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: Texts are paused because Twilio rejected the account or sender
          action: See the reason in the admin panel, then fix the credentials, phone number, or account balance.

      - alert: DailyLimitIsReached
        expr: max(notices_over_cap) > 0
        for: 15s
        labels: { severity: page }
        annotations:
          summary: Daily text limit reached ({{ $value }} on hold until tomorrow)
          action: Reply to the chats in Live Chat, or raise the limit under Mobile Notifications > Usage.

      - alert: NobodyIsReachable
        expr: max(recipients_none_reachable) == 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: No recipient can receive texts
          action: Add a phone number or fix the problems shown under Mobile Notifications > Recipients.

      - alert: SendsAreUnknown
        expr: max(notices_unknown) > 0
        labels: { severity: ticket }
        annotations:
          summary: Texts have an unknown status ({{ $value }} unresolved)
          action: Find them under Mobile Notifications > Log and compare with the Twilio Console. Contact the recipients, then select "Mark as resolved".

      - alert: CallbacksAreRefused
        expr: sum(increase(twilio_callbacks_refused_total[5m])) > 10
        labels: { severity: ticket }
        annotations:
          summary: Twilio callbacks have invalid signatures
          action: Check that PUBLIC_NOTIFIER_URL and TWILIO_AUTH_TOKEN match your Twilio settings. If they do, the requests may be forged.

  - name: events
    rules:
      - alert: EventsAreUnpublished
        expr: max(outbox_unpublished) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: Events aren't reaching the broker ({{ $value }} waiting)
          action: Check that RabbitMQ is running and has free disk space and memory. The events are saved and will be published when it recovers.

      - alert: EventsAreNotTakenUp
        expr: max(events_oldest_unrecorded_seconds) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: sms-notifier hasn't consumed an event from {{ $value | humanizeDuration }} ago
          action: Fix any broker outage first. Then check that sms-notifier is running, and look for errors in its log.

      - alert: DeadLettersToReplay
        expr: max(dead_letters) > 0
        labels: { severity: ticket }
        annotations:
          summary: Events couldn't be processed ({{ $value }} waiting for replay)
          action: Run `deskbell dead-letters list`, fix the cause, then run `deskbell dead-letters replay`.

      - alert: DeadLettersWait
        expr: rabbitmq_detailed_queue_messages{queue="sms-notifier.dead"} > 0
        labels: { severity: ticket }
        annotations:
          summary: The broker's dead-letter queue isn't empty ({{ $value }} waiting)
          action: Run `deskbell dead-letters list`, fix the cause, then run `deskbell dead-letters replay`.

      - alert: BrokerIsAway
        expr: bus_connected == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} is disconnected from the broker"
          action: Check that RabbitMQ is running and AMQP_URL is correct.

  - name: services
    rules:
      - alert: ServiceIsDown
        expr: up == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} isn't responding"
          action: Check the service's log.

      # A removed replica has no `up` series, so this rule detects when none are left.
      - alert: ServiceIsMissing
        expr: |
          absent(up{job="chat-api"}) or absent(up{job="admin-api"}) or absent(up{job="sms-notifier"})
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No {{ $labels.job }} instances are running
          action: Start the service.

      - alert: RequestsFail
        expr: |
          sum by (job) (rate(http_requests_total{status="5xx", route!~"/readyz|/statusz"}[5m]))
            > 0.01 * sum by (job) (rate(http_requests_total[5m]))
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | printf `%.2f` }} requests per second to {{ $labels.job }} are failing with server errors"
          action: Check the service's log for errors. The database is the most common cause.

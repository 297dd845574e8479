# When a person must look. Each rule is tried out in alerts.test.yml.
#
# What sms-notifier says about notices is read from the database and the same on every replica, hence max().
groups:
  - name: notices
    rules:
      - alert: NoticeIsLate
        expr: max(notices_oldest_due_seconds) > 5
        for: 10s
        labels: { severity: page }
        annotations:
          summary: An SMS has been due for {{ $value | humanizeDuration }} and was not sent
          action: Is sms-notifier up, is its circuit open (the panel says why), does Twilio answer?

      # Greylisting holds a first mail back for some minutes.
      - alert: MailIsLate
        expr: max(mails_oldest_due_seconds) > 900
        labels: { severity: ticket }
        annotations:
          summary: A mail has been due for {{ $value | humanizeDuration }} and was not sent
          action: Health in the panel has the mail server's words; deskbell doctor tries its login.

      - alert: SmsCircuitIsOpen
        expr: max(sms_circuit_open) == 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: Twilio refuses this account or sender, so no SMS goes out
          action: Read the reason in the panel; mend the credentials, the number or the account's balance.

      - alert: DailyLimitIsReached
        expr: max(notices_over_cap) > 0
        for: 15s
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} SMS wait for tomorrow, as the company's daily limit is reached"
          action: Answer the chats in the panel, or raise the limit there under Mobile Notifications.

      - alert: NobodyIsReachable
        expr: max(recipients_none_reachable) == 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: Nobody can be texted, so nobody hears of customers
          action: Add a number in the panel under Mobile Notifications; it also says what is wrong with those it has.

      - alert: SendsAreUnknown
        expr: max(notices_unknown) > 0
        labels: { severity: ticket }
        annotations:
          summary: Of {{ $value }} SMS nobody can say whether Twilio took them
          action: Look them up in Twilio's console by the time in the panel's log, and tell the recipients yourself. "Mark as settled" there ends this.

      - alert: CallbacksAreRefused
        expr: sum(increase(twilio_callbacks_refused_total[5m])) > 10
        labels: { severity: ticket }
        annotations:
          summary: Callbacks arrive with a wrong signature
          action: Does PUBLIC_NOTIFIER_URL say what Twilio calls, and TWILIO_AUTH_TOKEN what it signs with? Else somebody forges them.

  - name: events
    rules:
      - alert: EventsAreUnpublished
        expr: max(outbox_unpublished) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} events wait for the broker"
          action: Is RabbitMQ up, and has it disk and memory left? Nothing is lost; they go out when it is back.

      - alert: EventsAreNotTakenUp
        expr: max(events_oldest_unrecorded_seconds) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: A customer wrote {{ $value | humanizeDuration }} ago and sms-notifier does not know of it
          action: Is sms-notifier up, and does its log say that it takes up events? If the broker is away, that comes first.

      - alert: DeadLettersToReplay
        expr: max(dead_letters) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} events could not be read and were put aside"
          action: deskbell dead-letters list, mend the cause, deskbell dead-letters replay

      - alert: DeadLettersWait
        expr: rabbitmq_detailed_queue_messages{queue="sms-notifier.dead"} > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} events were given up on"
          action: deskbell dead-letters list, mend the cause, deskbell dead-letters replay

      - alert: BrokerIsAway
        expr: bus_connected == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} has no connection to the broker"
          action: Is RabbitMQ up, and are the user's name and password right?

  - name: services
    rules:
      - alert: ServiceIsDown
        expr: up == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} does not answer"
          action: Read its log.

      # A replica that is gone leaves no `up` behind; this sees when none is left.
      - alert: ServiceIsMissing
        expr: |
          absent(up{job="chat-api"}) or absent(up{job="admin-api"}) or absent(up{job="sms-notifier"})
        for: 1m
        labels: { severity: page }
        annotations:
          summary: There is no {{ $labels.job }} at all
          action: Start it.

      - alert: RequestsFail
        expr: |
          sum by (job) (rate(http_requests_total{status="5xx", route!="/readyz"}[5m]))
            > 0.01 * sum by (job) (rate(http_requests_total[5m]))
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | printf `%.2f` }} answers a second of {{ $labels.job }} are errors of its own"
          action: Read its log for error lines; the database is the usual cause.

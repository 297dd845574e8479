# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 5s

tests:
  - name: what sms-notifier measures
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
              summary: An SMS has been due for 6s and was not sent
              action: Is sms-notifier up, is its circuit open (the panel says why), does Twilio answer?
      - { eval_time: 20s, alertname: MailIsLate, exp_alerts: [] }
      - eval_time: 50s
        alertname: MailIsLate
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: A mail has been due for 16m 0s and was not sent
              action: Health in the panel has the mail server's words; deskbell doctor tries its login.
      - { eval_time: 30s, alertname: SmsCircuitIsOpen, exp_alerts: [] }
      - eval_time: 50s
        alertname: SmsCircuitIsOpen
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Twilio refuses this account or sender, so no SMS goes out
              action: Read the reason in the panel; mend the credentials, the number or the account's balance.
      - { eval_time: 30s, alertname: DailyLimitIsReached, exp_alerts: [] }
      - eval_time: 50s
        alertname: DailyLimitIsReached
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 7 SMS wait for tomorrow, as the company's daily limit is reached
              action: Answer the chats in the panel, or raise the limit there under Mobile Notifications.
      - { eval_time: 30s, alertname: NobodyIsReachable, exp_alerts: [] }
      - eval_time: 50s
        alertname: NobodyIsReachable
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Nobody can be texted, so nobody hears of customers
              action: Add a number in the panel under Mobile Notifications; it also says what is wrong with those it has.
      - { eval_time: 20s, alertname: SendsAreUnknown, exp_alerts: [] }
      - eval_time: 50s
        alertname: SendsAreUnknown
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: Of 2 SMS nobody can say whether Twilio took them
              action: Look them up in Twilio's console by the time in the panel's log, and tell the recipients yourself. "Mark as settled" there ends this.
      - { eval_time: 20s, alertname: DeadLettersToReplay, exp_alerts: [] }
      - eval_time: 50s
        alertname: DeadLettersToReplay
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 1 events could not be read and were put aside
              action: deskbell dead-letters list, mend the cause, deskbell dead-letters replay
      - { eval_time: 50s, alertname: EventsAreUnpublished, exp_alerts: [] }
      - eval_time: 70s
        alertname: EventsAreUnpublished
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 3 events wait for the broker
              action: Is RabbitMQ up, and has it disk and memory left? Nothing is lost; they go out when it is back.
      - { eval_time: 50s, alertname: EventsAreNotTakenUp, exp_alerts: [] }
      - eval_time: 70s
        alertname: EventsAreNotTakenUp
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: A customer wrote 1m 15s ago and sms-notifier does not know of it
              action: Is sms-notifier up, and does its log say that it takes up events? If the broker is away, that comes first.

  - name: a service that is down, one that is missing, one that fails, a broker that is away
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
              summary: chat-api at b does not answer
              action: Read its log.
      - { eval_time: 50s, alertname: ServiceIsMissing, exp_alerts: [] }
      - eval_time: 70s
        alertname: ServiceIsMissing
        exp_alerts:
          - exp_labels: { severity: page, job: admin-api }
            exp_annotations:
              summary: There is no admin-api at all
              action: Start it.
      - eval_time: 70s
        alertname: BrokerIsAway
        exp_alerts:
          - exp_labels: { severity: page, job: chat-api, instance: a }
            exp_annotations:
              summary: chat-api at a has no connection to the broker
              action: Is RabbitMQ up, and are the user's name and password right?
      - { eval_time: 20s, alertname: DeadLettersWait, exp_alerts: [] }
      - eval_time: 40s
        alertname: DeadLettersWait
        exp_alerts:
          - exp_labels: { severity: ticket, vhost: deskbell, queue: sms-notifier.dead }
            exp_annotations:
              summary: 1 events were given up on
              action: deskbell dead-letters list, mend the cause, deskbell dead-letters replay
      - eval_time: 2m
        alertname: RequestsFail
        exp_alerts:
          - exp_labels: { severity: page, job: chat-api }
            exp_annotations:
              summary: 0.40 answers a second of chat-api are errors of its own
              action: Read its log for error lines; the database is the usual cause.
      - { eval_time: 90s, alertname: CallbacksAreRefused, exp_alerts: [] }
      - eval_time: 2m
        alertname: CallbacksAreRefused
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: Callbacks arrive with a wrong signature
              action: Does PUBLIC_NOTIFIER_URL say what Twilio calls, and TWILIO_AUTH_TOKEN what it signs with? Else somebody forges them.

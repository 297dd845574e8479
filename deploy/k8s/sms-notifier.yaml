# Sends notifications. Replicas share the work. More than two improve availability but not throughput, which is limited
# by the sender's rate.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sms-notifier
  labels: { app.kubernetes.io/name: sms-notifier, app.kubernetes.io/part-of: deskbell }
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: sms-notifier }
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: sms-notifier, app.kubernetes.io/part-of: deskbell }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9000"
    spec:
      automountServiceAccountToken: false
      # Must exceed process.shutdown_timeout_ms plus the preStop delay.
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: sms-notifier }
      containers:
        - name: sms-notifier
          image: deskbell:local
          args: [sms-notifier]
          ports: [{ name: http, containerPort: 8082 }]
          env: [{ name: DESKBELL_CONFIG, value: /etc/deskbell/deskbell.toml }]
          envFrom: [{ secretRef: { name: sms-notifier } }, { secretRef: { name: deskbell-files, optional: true } }]
          volumeMounts: [{ name: settings, mountPath: /etc/deskbell, readOnly: true }, { name: uploads, mountPath: /tmp }]
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 1
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            # Give the ingress time to stop routing to this pod.
            preStop: { sleep: { seconds: 5 } }
          resources:
            requests: { cpu: 50m, memory: 48Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
      volumes:
        - name: settings
          configMap: { name: deskbell-settings }
        - name: uploads
          emptyDir: { sizeLimit: 200Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: sms-notifier
spec:
  selector: { app.kubernetes.io/name: sms-notifier }
  ports: [{ name: http, port: 8082, targetPort: http }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sms-notifier
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: sms-notifier }

# The customer-facing chat API.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: chat-api
  labels: { app.kubernetes.io/name: chat-api, app.kubernetes.io/part-of: deskbell }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: chat-api }
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: chat-api, app.kubernetes.io/part-of: deskbell }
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
            matchLabels: { app.kubernetes.io/name: chat-api }
      containers:
        - name: chat-api
          image: deskbell:local
          args: [chat-api]
          ports: [{ name: http, containerPort: 8080 }]
          env: [{ name: DESKBELL_CONFIG, value: /etc/deskbell/deskbell.toml }]
          envFrom: [{ secretRef: { name: chat-api } }, { secretRef: { name: deskbell-files, optional: true } }]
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
          emptyDir: { sizeLimit: 1600Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: chat-api
spec:
  selector: { app.kubernetes.io/name: chat-api }
  ports: [{ name: http, port: 8080, targetPort: http }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: chat-api
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: chat-api }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: chat-api
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: chat-api }
  minReplicas: 2
  maxReplicas: 8
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: AverageValue, averageValue: 500m } }

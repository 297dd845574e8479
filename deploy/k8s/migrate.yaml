# Migrates the database. Run it with migrate.sh.
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  namespace: deskbell
spec:
  backoffLimit: 0
  template:
    spec:
      # A restarted pod is deleted when the Job fails, along with the log that says why.
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: migrate
          image: deskbell:local
          args: [migrate]
          envFrom: [{ secretRef: { name: deskbell-owner } }]
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }

# For any ingress controller with cert-manager beside it.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    nginx.ingress.kubernetes.io/proxy-body-size: 30m
spec:
  tls:
    - hosts: [chat.example.com, sms.example.com]
      secretName: deskbell-tls
  rules:
    - host: chat.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: chat-api, port: { name: http } } } }
    - host: sms.example.com
      http:
        paths:
          - { path: /twilio/, pathType: Prefix, backend: { service: { name: sms-notifier, port: { name: http } } } }
---
# The panel by itself, without an access log: who has the address that stands in an SMS can read the chat. The annotation is
# ingress-nginx's; other controllers have their own. Its error log still names the addresses of requests that failed.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell-panel
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    nginx.ingress.kubernetes.io/proxy-body-size: 30m
    nginx.ingress.kubernetes.io/enable-access-log: "false"
spec:
  tls:
    - hosts: [desk.example.com]
      secretName: deskbell-panel-tls
  rules:
    - host: desk.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: admin-api, port: { name: http } } } }

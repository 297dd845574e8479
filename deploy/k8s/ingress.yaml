# Works with any ingress controller. Requires cert-manager.
#
# Access logs are off because anyone with the link from a text can read that chat. The annotation is specific to
# ingress-nginx, whose error log still includes the URLs of failed requests. For other controllers, use the equivalent
# setting.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    nginx.ingress.kubernetes.io/proxy-body-size: 110m
    nginx.ingress.kubernetes.io/enable-access-log: "false"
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
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell-panel
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    nginx.ingress.kubernetes.io/proxy-body-size: 110m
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
